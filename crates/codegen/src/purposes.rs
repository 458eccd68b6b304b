//! Converts `crates/explain/src/purposes.yaml`.

use serde::Deserialize;

use crate::code::{File, Result, Text, joined, text};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Purpose {
    of: Vec<String>,
    en: String,
    zh: String,
    without: Option<Text>,
}

/// A slice of tuples: the names, their purpose, and what fails without them.
pub fn rows(file: &File) -> Result {
    file.rows(|it: &Purpose| {
        let without = it.without.as_ref().map(Text::code).transpose()?.map_or_else(|| "None".to_owned(), |code| format!("Some({code})"));
        Ok(format!("({}, {}, {without})", joined(&it.of, " ")?, text(&it.en, &it.zh)?))
    })
}
