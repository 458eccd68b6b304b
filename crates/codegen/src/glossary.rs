//! Converts `crates/explain/src/glossary.yaml`.

use serde::Deserialize;

use crate::code::{File, Result, joined, required, slice, text, variant};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Group {
    /// A variant of `TermKind`, in lower case.
    category: String,
    entries: Vec<Entry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    words: Vec<String>,
    en: String,
    zh: String,
}

/// A slice of tuples: category, words and definition.
pub fn entries(file: &File) -> Result {
    file.convert(|groups: Vec<Group>| {
        let entries = groups.iter().flat_map(|group| group.entries.iter().map(|entry| (variant(&group.category), entry)));
        slice(entries, |(category, entry)| {
            required("words", &entry.words.concat())?;
            Ok(format!("(TermKind::{category}, {}, {})", joined(&entry.words, ", ")?, text(&entry.en, &entry.zh)?))
        })
    })
}
