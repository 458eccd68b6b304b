//! Plain (unquoted) scalars.

use crate::tree::node::{Slice, Sort};
use crate::tree::yaml::parser::{Name, Parser};

impl Parser<'_> {
    /// Parses the plain scalar at `at`, including continuation lines, which are indented by at least `min_indent`.
    pub(super) fn plain(&mut self, name: Name, min_indent: usize) {
        let (from, line) = (self.at, name.line.unwrap_or(self.line));
        let to = self.plain_end(from);
        let begin = self.tree.scratch.len();
        let (mut folded, mut last) = (false, to);
        loop {
            self.last = last;
            // A comment ends the scalar.
            if last < self.end {
                self.next();
                break;
            }
            let Some(blank) = self.continuation(min_indent) else { break };
            if !folded {
                self.push(from, to);
                folded = true;
            }
            self.fold(blank);
            last = self.plain_end(self.at);
            self.push(self.at, last);
        }
        if folded {
            let value = self.tree.resolve(begin, from);
            self.tree.open(name.key, value, Sort::Text, line);
        } else {
            let sort = plain_sort(self.text.get(from..to).unwrap_or_default());
            self.tree.open(name.key, Slice::new(from, to), sort, line);
        }
    }

    /// Advances to the next non-blank line. If it continues a plain scalar, returns the number of blank lines skipped. A line with a key
    /// never continues a scalar, but a line with a dash does.
    fn continuation(&mut self, min_indent: usize) -> Option<usize> {
        let mut blank = 0;
        while self.step() {
            if self.at < self.end {
                let text = self.indent >= min_indent && self.peek() != Some(b'#') && !self.dots() && self.colon(self.at).is_none();
                if !text {
                    self.seek_content();
                }
                return text.then_some(blank);
            }
            blank += 1;
        }
        None
    }
}

/// The type of a plain scalar. `yes`, `no`, `on` and `off` are strings.
pub(super) fn plain_sort(word: &str) -> Sort {
    match word {
        "" | "~" | "null" | "Null" | "NULL" => Sort::Null,
        "true" | "True" | "TRUE" | "false" | "False" | "FALSE" => Sort::Plain,
        _ if number(word) => Sort::Plain,
        _ => Sort::Text,
    }
}

fn number(word: &str) -> bool {
    let digits = word.strip_prefix(['-', '+']).unwrap_or(word);
    if matches!(digits, ".inf" | ".Inf" | ".INF") || matches!(word, ".nan" | ".NaN" | ".NAN") {
        return true;
    }
    if let Some(hex) = digits.strip_prefix("0x") {
        return !hex.is_empty() && hex.bytes().all(|byte| byte.is_ascii_hexdigit());
    }
    if let Some(octal) = digits.strip_prefix("0o") {
        return !octal.is_empty() && octal.bytes().all(|byte| matches!(byte, b'0'..=b'7'));
    }
    let bytes = digits.as_bytes();
    let run = |from: usize| bytes.get(from..).unwrap_or_default().iter().take_while(|byte| byte.is_ascii_digit()).count();
    let whole = run(0);
    let mut at = whole;
    let mut decimals = 0;
    if bytes.get(at) == Some(&b'.') {
        decimals = run(at + 1);
        at += 1 + decimals;
    }
    if whole + decimals == 0 {
        return false;
    }
    if matches!(bytes.get(at), Some(b'e' | b'E')) {
        at += 1 + usize::from(matches!(bytes.get(at + 1), Some(b'-' | b'+')));
        let exponent = run(at);
        at += exponent;
        return exponent > 0 && at == bytes.len();
    }
    at == bytes.len()
}
