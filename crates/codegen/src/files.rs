//! Reads the data of the crate that is being built, and writes into its output folder.
#![expect(clippy::print_stdout, reason = "cargo reads the output of a build script")]

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::code::{File, Result};

pub fn read(path: impl Into<PathBuf>) -> Result<File> {
    let path = path.into();
    println!("cargo::rerun-if-changed={}", path.display());
    let text = fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
    Ok(File { path, text })
}

/// The files of a folder, sorted by name without the extension. Hidden files, such as an editor's, are skipped.
pub fn read_folder(folder: &str) -> Result<Vec<File>> {
    println!("cargo::rerun-if-changed={folder}");
    let mut paths = fs::read_dir(folder)?.map(|file| Ok(file?.path())).collect::<Result<Vec<_>>>()?;
    paths.retain(|path| path.file_name().is_some_and(|name| !name.as_encoded_bytes().starts_with(b".")));
    paths.sort_by_key(|path| path.with_extension(""));
    paths.into_iter().map(read).collect()
}

/// The YAML files in and below a folder, sorted by path.
pub fn read_tree(folder: &Path) -> Result<Vec<File>> {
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
pub fn write(name: &str, contents: impl AsRef<[u8]>) -> Result<()> {
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join(name), contents)?)
}
