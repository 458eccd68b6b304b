//! Checks the catalogue against its schema, and writes it as the JSON that the programs embed. Samples and sources are left out: no program
//! reads them.

use std::path::Path;
use std::process::ExitCode;
use std::{env, fs};

use serde_json::Value;

#[path = "src/catalogue/schema.rs"]
mod schema;
#[path = "src/catalogue/source.rs"]
mod source;
#[path = "src/catalogue/texts.rs"]
mod texts;

const CATALOGUE: &str = "src/catalogue/entries";

fn main() -> ExitCode {
    println!("cargo::rerun-if-changed={CATALOGUE}");
    println!("cargo::rerun-if-changed={}", texts::FOLDER);
    match write_catalogue().and_then(|()| write_texts()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            println!("cargo::error={error}");
            ExitCode::FAILURE
        }
    }
}

#[expect(clippy::disallowed_methods, reason = "cargo passes the output folder in a variable")]
fn write_catalogue() -> Result<(), Box<dyn std::error::Error>> {
    let mut entries = Vec::new();
    for definition in read_catalogue()? {
        let mut entry = serde_json::to_value(definition)?;
        if let Value::Object(fields) = &mut entry {
            fields.retain(|key, value| !matches!(key.as_str(), "samples" | "source") && !is_default(value));
        }
        entries.push(entry);
    }
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("catalogue.json"), serde_json::to_vec(&entries)?)?)
}

#[expect(clippy::disallowed_methods, reason = "cargo passes the output folder in a variable")]
fn write_texts() -> Result<(), Box<dyn std::error::Error>> {
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("texts.rs"), texts::modules()?)?)
}

/// The entries of all files, in the order of the files' names.
fn read_catalogue() -> Result<Vec<schema::Definition>, Box<dyn std::error::Error>> {
    let mut paths = fs::read_dir(CATALOGUE)?.map(|file| Ok(file?.path())).collect::<std::io::Result<Vec<_>>>()?;
    paths.sort();
    let mut definitions = Vec::new();
    for path in paths {
        definitions.extend(source::parse(&fs::read_to_string(&path)?).map_err(|error| format!("{}: {error}", path.display()))?);
    }
    Ok(definitions)
}

fn is_default(value: &Value) -> bool {
    matches!(value, Value::Null | Value::Bool(false)) || value == "" || value.as_array().is_some_and(Vec::is_empty)
}
