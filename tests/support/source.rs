//! A minimal Rust lexer for the tests that scan source files. It separates code from comments and string literals.

use std::fs;
use std::path::{Path, PathBuf};

pub struct Source {
    /// Path from the package's root, with `/`.
    pub path: String,
    /// The unmodified contents.
    pub text: String,
    /// The contents with comments and literals blanked out. Lines and offsets are preserved.
    pub code: String,
    /// String literals outside comments: offset of the opening quote, and the value.
    pub literals: Vec<(usize, String)>,
}

impl Source {
    fn read(root: &Path, path: &Path) -> Self {
        let text = fs::read_to_string(path).expect("a source file is UTF-8");
        let path = path.strip_prefix(root).expect("below the root").to_string_lossy().replace('\\', "/");
        let (code, literals) = split(&text);
        Self { path, text, code, literals }
    }

    /// The 1-based line of a byte.
    pub fn line(&self, at: usize) -> usize {
        self.text[..at].matches('\n').count() + 1
    }

    /// The code without its unit tests, which are at the end of the file.
    pub fn product_code(&self) -> &str {
        let end = self.code.find("#[cfg(test)]\nmod ").unwrap_or(self.code.len());
        &self.code[..end]
    }
}

/// The sources of the page and of every crate. Code that only runs during the build is left out.
pub fn product() -> Vec<Source> {
    let mut all = sources("src");
    all.extend(sources("crates").into_iter().filter(|it| it.path.contains("/src/") && !it.path.starts_with("crates/codegen/")));
    all
}

/// Every `.rs` file below a folder of the package, in order.
pub fn sources(folder: &str) -> Vec<Source> {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    let mut found: Vec<Source> = files(folder, "rs").iter().map(|path| Source::read(&root, path)).collect();
    found.sort_by(|a, b| a.path.cmp(&b.path));
    found
}

/// Every file with this extension below a folder of the package.
pub fn files(folder: &str, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut folders = vec![PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(folder)];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("a folder") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|it| it == extension) {
                found.push(path);
            }
        }
    }
    found
}

fn split(text: &str) -> (String, Vec<(usize, String)>) {
    let bytes = text.as_bytes();
    let mut code = String::with_capacity(text.len());
    let mut literals = Vec::new();
    let mut at = 0;
    let word = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
    while at < bytes.len() {
        let rest = &text[at..];
        let fresh = at == 0 || !word(bytes[at - 1]);
        let end = if rest.starts_with("//") {
            at + rest.find('\n').unwrap_or(rest.len())
        } else if rest.starts_with("/*") {
            at + comment(rest)
        } else if let Some(hashes) = raw(rest).filter(|_| fresh) {
            let open = at + rest.find('"').expect("a raw string has a quote") + 1;
            let close = format!("\"{}", "#".repeat(hashes));
            let end = open + text[open..].find(&close).expect("a raw string ends");
            literals.push((open - 1, text[open..end].to_owned()));
            end + close.len()
        } else if rest.starts_with('"') {
            let (value, length) = string(rest);
            literals.push((at, value));
            at + length
        } else if rest.starts_with('\'') && character(rest).is_some() {
            at + character(rest).expect("just seen")
        } else {
            let c = rest.chars().next().expect("not at the end");
            code.push(c);
            at += c.len_utf8();
            continue;
        };
        // Keep the quotes, so that a blanked literal can be told from a blanked comment.
        let quoted = !rest.starts_with('/');
        for (offset, byte) in bytes[at..end].iter().enumerate() {
            let edge = quoted && (offset == 0 || at + offset + 1 == end);
            code.push(if *byte == b'\n' {
                '\n'
            } else if edge {
                '"'
            } else {
                ' '
            });
        }
        at = end;
    }
    assert_eq!(code.len(), text.len());
    (code, literals)
}

/// The number of hashes if a raw string begins here.
fn raw(rest: &str) -> Option<usize> {
    let after = rest.strip_prefix("br").or_else(|| rest.strip_prefix('r'))?;
    let hashes = after.bytes().take_while(|byte| *byte == b'#').count();
    after[hashes..].starts_with('"').then_some(hashes)
}

fn comment(rest: &str) -> usize {
    let mut depth = 0;
    let mut at = 0;
    while at < rest.len() {
        match &rest.as_bytes()[at..(at + 2).min(rest.len())] {
            b"/*" => (depth, at) = (depth + 1, at + 2),
            b"*/" => (depth, at) = (depth - 1, at + 2),
            _ => at += 1,
        }
        if depth == 0 {
            break;
        }
    }
    at
}

/// The value and length of the string literal that begins here.
fn string(rest: &str) -> (String, usize) {
    let mut value = String::new();
    let mut chars = rest.char_indices().skip(1).peekable();
    while let Some((at, c)) = chars.next() {
        match c {
            '"' => return (value, at + 1),
            '\\' => match chars.next().map(|(_, c)| c) {
                Some('\n') => while chars.next_if(|(_, c)| c.is_whitespace()).is_some() {},
                Some('n') => value.push('\n'),
                Some('t') => value.push('\t'),
                Some(other) => value.push(other),
                None => break,
            },
            c => value.push(c),
        }
    }
    panic!("a string literal does not end: {rest:.60}");
}

/// The length of the character literal that begins here; `None` for a lifetime.
fn character(rest: &str) -> Option<usize> {
    let inner = &rest[1..];
    let first = inner.chars().next()?;
    if first == '\\' {
        return inner[2..].find('\'').map(|at| at + 4);
    }
    inner[first.len_utf8()..].starts_with('\'').then_some(first.len_utf8() + 2)
}
