//! The name and size of each input. The contents stay in the browser until the worker needs them.

/// From this size on, the page warns that reading takes a while.
pub const LARGE: u64 = 200 << 20;
/// From this size on, an input is rejected, because offsets are 32 bits wide.
pub const TOO_LARGE: u64 = 1 << 32;

/// One input of the session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    /// Unique in this session, and the key of the input's contents.
    pub id: u32,
    /// File name, or the name of the paste.
    pub name: String,
    /// Size in bytes.
    pub bytes: u64,
    pub origin: Origin,
}

impl Input {
    /// The top-level folder, if the input was dropped as part of one.
    pub fn folder(&self) -> Option<&str> {
        self.name.split_once('/').map(|(folder, _)| folder)
    }

    /// Whether a source is this input or a file inside it, as in an archive.
    pub fn contains_source(&self, source: &str) -> bool {
        source.strip_prefix(&self.name).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// Pasted or typed.
    Paste,
    File,
    /// One of the page's examples.
    Example,
    /// A diagnosis that someone shared.
    Shared,
}

pub fn ids(inputs: &[Input]) -> Vec<u32> {
    inputs.iter().map(|it| it.id).collect()
}

/// `3.4 MB`, in powers of ten as file managers show it.
pub fn human_size(bytes: u64) -> String {
    const UNITS: [(u64, &str); 3] = [(1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "KB")];
    for (unit, name) in UNITS {
        if bytes >= unit {
            let tenths = bytes.saturating_mul(10) / unit;
            return format!("{}.{} {name}", tenths / 10, tenths % 10);
        }
    }
    format!("{bytes} B")
}

/// Formats progress in one unit, which only the total shows: `12` and `147 MB`.
pub(crate) fn size_range(part: u64, whole: u64) -> (String, String) {
    let (unit, name) = if whole >= 2_000_000 { (1_000_000, "MB") } else { (1_000, "KB") };
    ((part / unit).to_string(), format!("{} {name}", whole / unit))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_archive_contains_its_files() {
        let input = Input { id: 0, name: "dump.tar".to_owned(), bytes: 0, origin: Origin::File };
        for (source, holds) in [("dump.tar", true), ("dump.tar/nodes.json", true), ("dump.tar.gz", false), ("other", false)] {
            assert_eq!(input.contains_source(source), holds, "{source}");
        }
    }

    #[test]
    fn sizes_read_like_a_file_manager() {
        for (bytes, text) in [(0, "0 B"), (999, "999 B"), (1_000, "1.0 KB"), (52_428_800, "52.4 MB"), (1 << 30, "1.0 GB")] {
            assert_eq!(human_size(bytes), text);
        }
    }
}
