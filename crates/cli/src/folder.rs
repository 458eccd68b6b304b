//! Lists the files below a folder. A support bundle has thousands of subfolders, so several threads share them.

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::thread;

const MAX_THREADS: usize = 4;
/// Fewer folders take less time to list than a thread takes to start.
const MIN_FOLDERS_PER_THREAD: usize = 16;

pub(crate) struct Entry {
    /// Its path from the folder that the user gave, including that folder.
    pub name: String,
    pub path: PathBuf,
    /// `None` if only reading it shows its size, or why it cannot be read.
    pub size: Option<u64>,
    is_folder: bool,
}

/// The files behind a path, sorted by name, without links to folders, which may form a loop.
pub(crate) fn files(path: &Path) -> io::Result<Vec<Entry>> {
    let is_folder = fs::metadata(path)?.is_dir();
    // `.` and `..` have no name of their own.
    let named = if path.file_name().is_some() { path.to_owned() } else { fs::canonicalize(path)? };
    let mut level = vec![Entry { name: own_name(&named), path: path.to_owned(), size: None, is_folder }];
    let mut files = Vec::new();
    while !level.is_empty() {
        files.extend(level.extract_if(.., |entry| !entry.is_folder));
        level = list_on_threads(&level)?;
    }
    files.sort_by(|one, other| one.path.cmp(&other.path));
    Ok(files)
}

fn list_on_threads(folders: &[Entry]) -> io::Result<Vec<Entry>> {
    if folders.len() <= MIN_FOLDERS_PER_THREAD {
        return list(folders);
    }
    let shares = folders.chunks(folders.len().div_ceil(MAX_THREADS).max(MIN_FOLDERS_PER_THREAD));
    thread::scope(|scope| {
        let started: Vec<_> = shares.map(|share| (share, thread::Builder::new().spawn_scoped(scope, || list(share)))).collect();
        let mut entries = Vec::new();
        for (share, thread) in started {
            let listed = thread.ok().and_then(|thread| thread.join().ok());
            entries.extend(listed.unwrap_or_else(|| list(share))?);
        }
        Ok(entries)
    })
}

fn list(folders: &[Entry]) -> io::Result<Vec<Entry>> {
    let mut entries = Vec::new();
    for folder in folders {
        for child in fs::read_dir(&folder.path)? {
            let child = child?;
            let (path, kind) = (child.path(), child.file_type()?);
            let name = format!("{}/{}", folder.name, own_name(&path));
            if is_hidden(&path) {
                // The session skips and counts a hidden file or folder by its name alone.
                entries.push(Entry { name, path, size: Some(0), is_folder: false });
            } else if kind.is_dir() {
                entries.push(Entry { name, path, size: None, is_folder: true });
            } else if kind.is_file() || path.is_file() {
                entries.push(Entry { name, size: readable_size(&path), path, is_folder: false });
            }
        }
    }
    Ok(entries)
}

/// The files of `/proc` report a size of 0 although they have content.
fn readable_size(path: &Path) -> Option<u64> {
    let mut file = fs::File::open(path).ok()?;
    let size = file.metadata().ok()?.len();
    (size > 0 || file.read(&mut [0]).ok()? == 0).then_some(size)
}

fn is_hidden(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b".") || name == "node_modules")
}

fn own_name(path: &Path) -> String {
    path.file_name().unwrap_or(path.as_os_str()).to_string_lossy().into_owned()
}
