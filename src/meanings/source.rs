//! Reads and validates the catalogue's YAML files. Only `build.rs` and the tests compile this file.

use std::fs;
use std::path::{Path, PathBuf};

use super::schema::Definition;

/// The entries of every file in a folder, with the file's name without its extension, sorted by that name.
pub(crate) fn read_folder(folder: &Path) -> Result<Vec<(String, Vec<Definition>)>, String> {
    let listed = fs::read_dir(folder).and_then(|files| files.map(|file| Ok(file?.path())).collect());
    let mut paths: Vec<PathBuf> = listed.map_err(|error| format!("{}: {error}", folder.display()))?;
    paths.sort();
    let read = |path: &PathBuf| {
        let definitions = fs::read_to_string(path).map_err(|error| error.to_string()).and_then(|text| parse(&text));
        let area = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        Ok((area, definitions.map_err(|error| format!("{}: {error}", path.display()))?))
    };
    paths.iter().map(read).collect()
}

/// The entries of one file.
pub(crate) fn parse(text: &str) -> Result<Vec<Definition>, String> {
    let definitions: Vec<Definition> = serde_yaml_ng::from_str(text).map_err(|error| error.to_string())?;
    for (index, definition) in definitions.iter().enumerate() {
        if definition.id.is_empty() && definition.signal.is_empty() {
            return Err(format!("entry {} needs an `id` or a `signal`", index + 1));
        }
        if !definition.id.is_empty() && definition.severity.is_none() {
            return Err(format!("{} needs a `severity`", definition.id));
        }
    }
    Ok(definitions)
}
