//! Checks the YAML files below `src/` and converts them to what the library embeds, so that no program parses them at run time. Each job
//! has a module in `src/build/`; only this file reads and writes files.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

use crate::code::{File, Result};

#[path = "src/build/articles.rs"]
mod articles;
#[path = "src/build/catalogue.rs"]
mod catalogue;
#[path = "src/diagnose/cause.rs"]
mod cause;
#[path = "src/build/causes.rs"]
mod causes;
#[path = "src/build/code.rs"]
mod code;
#[path = "src/build/components.rs"]
mod components;
#[expect(dead_code, reason = "only the library evaluates facts")]
#[path = "src/catalogue/fact.rs"]
mod fact;
#[path = "src/build/flags.rs"]
mod flags;
#[path = "src/build/glossary.rs"]
mod glossary;
#[path = "src/catalogue/index.rs"]
mod index;
#[path = "src/build/lesson.rs"]
mod lesson;
#[expect(dead_code, reason = "only the library searches")]
#[path = "src/catalogue/literals.rs"]
mod literals;
#[path = "src/build/purposes.rs"]
mod purposes;
#[path = "src/build/recognition.rs"]
mod recognition;
#[path = "src/catalogue/schema.rs"]
mod schema;
#[path = "crates/base/src/sentences.rs"]
mod sentences;
#[path = "src/catalogue/source.rs"]
mod source;
#[expect(dead_code, reason = "only the library matches patterns")]
#[path = "src/catalogue/syntax.rs"]
mod syntax;
#[path = "src/build/texts.rs"]
mod texts;

fn main() -> ExitCode {
    match generate() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            println!("cargo::error={error}");
            ExitCode::FAILURE
        }
    }
}

fn generate() -> Result<()> {
    let (definitions, mut texts) = (catalogue::parse(&read_folder("src/catalogue/entries")?)?, read_tree(Path::new("src/diagnose"))?);
    texts.retain(|file| !file.path.starts_with("src/diagnose/causes"));
    write("causes.bin", causes::compile(&read_folder("src/diagnose/causes")?, &definitions, &texts)?)?;
    let (entries, index) = catalogue::compile(definitions)?;
    write("catalogue.json", entries)?;
    write("catalogue.index", index)?;
    write("texts.rs", texts::modules("src/diagnose", &texts)?)?;
    write("articles.rs", articles::articles(&read_folder("src/explain/articles")?)?)?;
    write("flags.rs", flags::tables(&read_folder("src/explain/flags/tables")?)?)?;
    write("fields.rs", flags::fields(&read("src/explain/flags/fields.yaml")?)?)?;
    write("glossary.rs", glossary::entries(&read("src/explain/glossary.yaml")?)?)?;
    write("purposes.rs", purposes::rows(&read("src/explain/purposes.yaml")?)?)?;
    write("questions.rs", lesson::questions(&read("src/teach/lesson/questions.yaml")?)?)?;
    write("steps.rs", lesson::steps(&read("src/teach/lesson/steps.yaml")?)?)?;
    let (products, records) = components::compile(&read_folder("src/model/components")?)?;
    write("products.rs", products)?;
    write("records.rs", records)?;
    write("signs.rs", recognition::signs(&read("src/parse/formats/foreign/signs.yaml")?)?)?;
    write("columns.rs", recognition::columns(&read("src/parse/table/columns.yaml")?)?)
}

fn read(path: impl Into<PathBuf>) -> Result<File> {
    let path = path.into();
    println!("cargo::rerun-if-changed={}", path.display());
    let text = fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
    Ok(File { path, text })
}

/// The files of a folder, sorted by name without the extension. Hidden files, such as an editor's, are skipped.
fn read_folder(folder: &str) -> Result<Vec<File>> {
    println!("cargo::rerun-if-changed={folder}");
    let mut paths = fs::read_dir(folder)?.map(|file| Ok(file?.path())).collect::<Result<Vec<_>>>()?;
    paths.retain(|path| path.file_name().is_some_and(|name| !name.as_encoded_bytes().starts_with(b".")));
    paths.sort_by_key(|path| path.with_extension(""));
    paths.into_iter().map(read).collect()
}

/// The YAML files in and below a folder, sorted by path.
fn read_tree(folder: &Path) -> Result<Vec<File>> {
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut paths = fs::read_dir(folder)?.map(|file| Ok(file?.path())).collect::<Result<Vec<_>>>()?;
    paths.sort();
    let mut files = Vec::new();
    for path in paths {
        if path.is_dir() {
            files.extend(read_tree(&path)?);
        } else if path.extension().is_some_and(|it| it == "yaml") {
            files.push(read(path)?);
        }
    }
    Ok(files)
}

#[expect(clippy::disallowed_methods, reason = "cargo passes the output folder in a variable")]
fn write(name: &str, contents: impl AsRef<[u8]>) -> Result<()> {
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join(name), contents)?)
}
