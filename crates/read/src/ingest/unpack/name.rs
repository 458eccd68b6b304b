//! Checks names in archives. Nothing is written to disk, but a name that only an attack or an error can produce should not be shown
//! as if it were a file.

use encoding_rs::GB18030;

/// Maximum length of a name, in bytes.
const MAX_NAME_LEN: usize = 4096;

/// Maximum length of a name in a message, in characters.
const MAX_SHOWN_CHARS: usize = 200;

/// What a name in an archive refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Name {
    /// A file, by its path with `/` and without `.`.
    File(String),
    /// A folder, or a file that an operating system adds for itself.
    Nothing,
    /// A path that escapes the archive or is invalid.
    Trick,
}

/// Classifies a name.
pub(crate) fn name(name: &str) -> Name {
    if name.ends_with('/') {
        return Name::Nothing;
    }
    let drive = matches!(name.as_bytes(), [letter, b':', ..] if letter.is_ascii_alphabetic());
    // A backslash is allowed in a name, but counts as a separator in these checks.
    if name.len() > MAX_NAME_LEN
        || name.contains('\0')
        || name.starts_with(['/', '\\'])
        || drive
        || name.split(['/', '\\']).any(|it| it == "..")
    {
        return Name::Trick;
    }
    let mut path = String::with_capacity(name.len());
    let mut last = "";
    for part in name.split('/').filter(|it| !matches!(*it, "" | ".")) {
        if part == "__MACOSX" {
            return Name::Nothing;
        }
        if !path.is_empty() {
            path.push('/');
        }
        push(&mut path, part);
        last = part;
    }
    if matches!(last, "" | ".DS_Store") || last.starts_with("._") { Name::Nothing } else { Name::File(path) }
}

/// A refused name that can safely be shown in a message.
pub(crate) fn printable_name(name: &str) -> String {
    let mut out = String::new();
    match name.char_indices().nth(MAX_SHOWN_CHARS).and_then(|(end, _)| name.get(..end)) {
        Some(begin) => {
            push(&mut out, begin);
            out.push('…');
        }
        None => push(&mut out, name),
    }
    out
}

/// Appends a name without control characters.
fn push(out: &mut String, name: &str) {
    out.extend(name.chars().map(|c| if c.is_control() { char::REPLACEMENT_CHARACTER } else { c }));
}

/// A zip's name as text. Windows uses the local code page without saying which one, and a name is too short for a guess.
pub(crate) fn decoded(bytes: &[u8]) -> String {
    let text = std::str::from_utf8(bytes).map_or_else(|_| GB18030.decode(bytes).0.into_owned(), str::to_owned);
    // Old versions of .NET separate folders with backslashes.
    if text.contains('/') { text } else { text.replace('\\', "/") }
}

/// Whether a file of this name would be read if it were not a link: text, or a log, possibly rotated.
pub(crate) fn looks_readable(name: &str) -> bool {
    let endings = name.rsplit('/').next().unwrap_or_default().split('.').skip(1);
    let known = ["txt", "json", "yaml", "yml", "log", "out"];
    endings.into_iter().any(|ending| known.iter().any(|it| ending.eq_ignore_ascii_case(it)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_files_or_nothing_or_tricks() {
        let long = "x".repeat(MAX_NAME_LEN + 1);
        for trick in ["../a", "a/../b", "a/..", "..\\a", "/etc/passwd", "\\\\host\\a", "C:/a", "c:\\a", "a\0b", &long] {
            assert_eq!(name(trick), Name::Trick, "{trick:?}");
        }
        for nothing in ["", ".", "./", "a/", "../", "__MACOSX/._a", "a/.DS_Store", "a/._b", "//"] {
            assert!(matches!(name(nothing), Name::Nothing | Name::Trick), "{nothing:?}");
        }
        for (given, path) in
            [("./a//b", "a/b"), ("..a/b..", "..a/b.."), ("a\\x2db", "a\\x2db"), ("a\x1b[1m", "a\u{FFFD}[1m"), ("日志.txt", "日志.txt")]
        {
            assert_eq!(name(given), Name::File(path.to_owned()));
        }
    }

    #[test]
    fn names_are_in_utf8_or_in_the_code_page_of_chinese_windows() {
        assert_eq!(decoded("节点/日志.txt".as_bytes()), "节点/日志.txt");
        assert_eq!(decoded(b"\xC8\xD5\xD6\xBE.txt"), "日志.txt");
        assert_eq!(decoded(b"logs\\pod.log"), "logs/pod.log");
    }

    #[test]
    fn links_to_texts_matter() {
        for (name, readable) in
            [("a/current.LOG", true), ("kubelet.log.1", true), ("pods.yaml", true), ("bin/sh", false), ("a.txt/b", false), ("log", false)]
        {
            assert_eq!(looks_readable(name), readable, "{name}");
        }
    }

    #[test]
    fn a_long_name_is_shown_by_its_beginning() {
        assert_eq!(printable_name("a\0b"), "a\u{FFFD}b");
        assert_eq!(printable_name(&"日".repeat(5000)).chars().count(), MAX_SHOWN_CHARS + 1);
    }
}
