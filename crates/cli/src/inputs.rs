//! Paths → named inputs, read from disk as needed. Knows files and folders, not their content.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_read::ingest::origin::Origin;
use porthole_share::contents::NAME;
use porthole_share::message::find_link;

use crate::folder::{Entry, files};
use crate::origins::{Files, stdin};

/// One input.
pub(crate) struct Input {
    /// A name that no other input has.
    pub name: String,
    /// Its content.
    pub origin: Box<dyn Origin>,
    /// Whether the user named it, and not a folder above it.
    pub is_named: bool,
}

impl Input {
    /// Its first bytes, at most `max_len`.
    pub(crate) fn bytes(&self, max_len: u64) -> Result<Vec<u8>, Phrase> {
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

/// Reads files, folders with everything below them, links, and standard input (`-`), in the given order.
pub(crate) fn read(paths: &[PathBuf]) -> Result<Vec<Input>, Phrase> {
    let mut names = BTreeSet::new();
    let mut inputs = Vec::new();
    let on_disk = Files::default();
    for path in paths {
        if path.as_os_str() == "-" {
            let origin = stdin().map_err(|error| unreadable(path, &error))?;
            inputs.push(Input { name: unique(&mut names, "stdin", path), origin, is_named: true });
            continue;
        }
        if let Some(link) = find_link(&path.to_string_lossy()).filter(|_| !path.exists()) {
            let origin = Box::new(link.fragment().into_bytes());
            inputs.push(Input { name: unique(&mut names, NAME, Path::new(NAME)), origin, is_named: true });
            continue;
        }
        for Entry { name, path: file, size, .. } in files(path).map_err(|error| unreadable(path, &error))? {
            let is_named = file == *path;
            let origin = match size {
                Some(size) => on_disk.with_size(&file, size),
                None => on_disk.open(&file).map_err(|error| unreadable(&file, &error))?,
            };
            inputs.push(Input { name: unique(&mut names, &name, &file), origin, is_named });
        }
    }
    Ok(inputs)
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
