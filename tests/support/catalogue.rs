//! The catalogue as it is written, samples included, through the reader that the build uses.

#[path = "../../src/meanings/schema.rs"]
mod schema;
#[path = "../../src/meanings/source.rs"]
mod source;

pub(crate) use schema::Definition;
pub(crate) use source::parse;

pub const FOLDER: &str = "src/meanings/catalogue";

/// The entries of each file, with the file's name without its extension.
pub(crate) fn areas() -> Vec<(String, Vec<Definition>)> {
    source::read_folder(FOLDER.as_ref()).unwrap()
}

/// All entries.
pub(crate) fn definitions() -> impl Iterator<Item = Definition> {
    areas().into_iter().flat_map(|(_, definitions)| definitions)
}
