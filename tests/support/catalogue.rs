//! The catalogue's source files, including samples, parsed by the same code as in the build script.

#[path = "../../crates/catalogue/src/fact.rs"]
mod fact;
#[path = "../../crates/catalogue/src/schema.rs"]
mod schema;
#[path = "../../crates/catalogue/build/source.rs"]
mod source;

use std::sync::LazyLock;

pub(crate) use schema::{Definition, Group, Next, Role, Severity, Speaker, Speakers, Tag};
pub(crate) use source::parse;

pub const FOLDER: &str = "crates/catalogue/src/entries";

/// The entries of each file, with the file's name without its extension.
pub(crate) fn areas() -> Vec<(String, Vec<Definition>)> {
    static AREAS: LazyLock<Vec<(String, Vec<Definition>)>> = LazyLock::new(read_areas);
    AREAS.clone()
}

fn read_areas() -> Vec<(String, Vec<Definition>)> {
    let mut paths: Vec<_> = std::fs::read_dir(FOLDER).unwrap().map(|file| file.unwrap().path()).collect();
    paths.sort();
    let read = |path: &std::path::PathBuf| parse(&std::fs::read_to_string(path).unwrap()).unwrap();
    paths.iter().map(|path| (path.file_stem().unwrap().to_string_lossy().into_owned(), read(path))).collect()
}

pub(crate) fn definitions() -> impl Iterator<Item = Definition> {
    areas().into_iter().flat_map(|(_, definitions)| definitions)
}
