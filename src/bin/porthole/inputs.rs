//! Paths → named inputs, read from disk as needed. Knows files and folders, not their content.

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use porthole::base::i18n::Phrase;
use porthole::ingest::origin::Origin;
use porthole::phrase;

use crate::origins::{Files, stdin};

/// One input.
pub struct Input {
    /// A name that no other input has.
    pub name: String,
    /// Its content.
    pub origin: Box<dyn Origin>,
    /// Whether the user named it, and not a folder above it.
    pub is_named: bool,
}

impl Input {
    /// Its first bytes, at most `max_len`.
    pub fn bytes(&self, max_len: u64) -> Result<Vec<u8>, Phrase> {
        let mut bytes = vec![0; usize::try_from(self.origin.size().min(max_len)).unwrap_or_default()];
        let mut filled = 0;
        while let Some(rest) = bytes.get_mut(filled..).filter(|rest| !rest.is_empty()) {
            match self.origin.read_at(filled as u64, rest).map_err(|error| unreadable(Path::new(&self.name), &error))? {
                0 => bytes.truncate(filled),
                count => filled += count,
            }
        }
        Ok(bytes)
    }
}

/// Reads files, folders with everything below them, and standard input (`-`), in the given order.
pub fn read(paths: &[PathBuf]) -> Result<Vec<Input>, Phrase> {
    let mut names = BTreeSet::new();
    let mut inputs = Vec::new();
    let on_disk = Files::default();
    for path in paths {
        if path.as_os_str() == "-" {
            let origin = stdin().map_err(|error| unreadable(path, &error))?;
            inputs.push(Input { name: unique(&mut names, "stdin", path), origin, is_named: true });
            continue;
        }
        for (name, file) in files(path).map_err(|error| unreadable(path, &error))? {
            let is_named = file == *path;
            // The session skips and counts a hidden entry by its name alone.
            let is_skipped = !is_named && is_hidden(&file);
            let origin = if is_skipped { Box::new(Vec::new()) } else { on_disk.open(&file).map_err(|error| unreadable(&file, &error))? };
            inputs.push(Input { name: unique(&mut names, &name, &file), origin, is_named });
        }
    }
    Ok(inputs)
}

/// The files behind a path, each named by its file name or, in a folder, by its path including that folder.
fn files(path: &Path) -> io::Result<Vec<(String, PathBuf)>> {
    if !fs::metadata(path)?.is_dir() {
        return Ok(vec![(own_name(path), path.to_owned())]);
    }
    // `.` and `..` have no name of their own.
    let named = if path.file_name().is_some() { path.to_owned() } else { fs::canonicalize(path)? };
    let mut found = Vec::new();
    walk(path, &own_name(&named), &mut found)?;
    Ok(found)
}

/// All files below a folder, sorted by name, without links to folders, which may form a loop. A hidden folder counts as one file.
fn walk(folder: &Path, prefix: &str, found: &mut Vec<(String, PathBuf)>) -> io::Result<()> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_cached_key(fs::DirEntry::file_name);
    for entry in entries {
        let path = entry.path();
        let name = format!("{prefix}/{}", own_name(&path));
        if is_hidden(&path) {
            found.push((name, path));
        } else if entry.file_type()?.is_dir() {
            walk(&path, &name, found)?;
        } else if entry.file_type()?.is_file() || fs::metadata(&path).is_ok_and(|it| it.is_file()) {
            found.push((name, path));
        }
    }
    Ok(())
}

fn is_hidden(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b".") || name == "node_modules")
}

fn own_name(path: &Path) -> String {
    path.file_name().unwrap_or(path.as_os_str()).to_string_lossy().into_owned()
}

/// `name` if it is free, else the path as it was given, else that with a number.
fn unique(names: &mut BTreeSet<String>, name: &str, path: &Path) -> String {
    let full = path.to_string_lossy();
    let numbered = (2_u32..).map(|n| format!("{full} ({n})"));
    let free = [name.to_owned(), full.to_string()].into_iter().chain(numbered).find(|it| !names.contains(it)).unwrap_or_default();
    names.insert(free.clone());
    free
}

fn unreadable(path: &Path, error: &io::Error) -> Phrase {
    phrase!("cannot read {path}: {why}", "无法读取 {path}：{why}", path = path.display(), why = error)
}
