//! Finds names inside the classes and migrations that a shared text keeps: `clinic` in `ClinicS3Client`.

use std::borrow::Cow;
use std::ops::Range;

use crate::aliases::Aliases;
use crate::identifier::is_migration_id;
use crate::personal::private_values;
use crate::replace_ranges;

/// Longer names are not looked for.
const MAX_WORDS: usize = 4;

impl Aliases {
    /// Names of objects have no capitals, so they are not changed here.
    pub(super) fn replace_in_camel_case<'a>(&mut self, text: &'a str) -> Cow<'a, str> {
        if self.names.is_empty() {
            return text.into();
        }
        let mut edits = Vec::new();
        for value in private_values(text) {
            let identifier = text.get(value.clone()).unwrap_or_default();
            if !identifier.bytes().any(|byte| byte.is_ascii_uppercase()) || !is_migration_id(identifier) {
                continue;
            }
            let words = words_of(identifier);
            let mut rest = words.as_slice();
            while let Some((first, others)) = rest.split_first() {
                let Some((count, at)) = self.leading_name(identifier, rest) else {
                    rest = others;
                    continue;
                };
                let (name, after) = rest.split_at(count);
                if let (Some(replacement), Some(last)) = (self.all.get_mut(at), name.last()) {
                    replacement.count += 1;
                    edits.push((value.start + first.start..value.start + last.end, replacement.is.replace('-', "").into()));
                }
                rest = after;
            }
        }
        replace_ranges(text, edits)
    }

    /// The number of words in the longest name at the start of `words`, and its index. A name that stands apart is left to the caller.
    fn leading_name(&self, identifier: &str, words: &[Range<usize>]) -> Option<(usize, usize)> {
        (1..=words.len().min(MAX_WORDS)).rev().find_map(|count| {
            let words = words.get(..count)?;
            let (start, end) = (words.first()?.start, words.last()?.end);
            let (before, written, after) = (identifier.get(..start)?, identifier.get(start..end)?, identifier.get(end..)?);
            let is_apart = !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric);
            if is_apart && self.names.contains_key(written) {
                return None;
            }
            let parts: Vec<String> = words.iter().filter_map(|word| identifier.get(word.clone())).map(str::to_lowercase).collect();
            let at = self.names.get(&parts.join("-")).or_else(|| self.names.get(&parts.concat()))?;
            Some((count, *at))
        })
    }
}

/// `AWSClinic2_db` has the words `AWS`, `Clinic`, `2` and `db`.
fn words_of(identifier: &str) -> Vec<Range<usize>> {
    let bytes = identifier.as_bytes();
    let mut words: Vec<Range<usize>> = Vec::new();
    for (at, byte) in bytes.iter().enumerate().filter(|(_, byte)| byte.is_ascii_alphanumeric()) {
        let is_before_lowercase = bytes.get(at + 1).is_some_and(u8::is_ascii_lowercase);
        let continues = at.checked_sub(1).and_then(|before| bytes.get(before)).is_some_and(|previous| match byte {
            b'0'..=b'9' => previous.is_ascii_digit(),
            b'a'..=b'z' => previous.is_ascii_alphabetic(),
            _ => previous.is_ascii_uppercase() && !is_before_lowercase,
        });
        match words.last_mut() {
            Some(word) if continues => word.end = at + 1,
            _ => words.push(at..at + 1),
        }
    }
    words
}
