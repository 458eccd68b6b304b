//! Converts the catalogue to the JSON and the index that the programs embed. Samples and sources are left out: no program reads them.

use serde_json::Value;

use super::code::{File, Result};
use super::index::Index;
use super::literals::Literals;
use super::schema::Definition;
use super::source;
use super::syntax::Pattern;

/// Longer anchors are hardly more selective, and would miss a line that was cut.
const MAX_ANCHOR_LEN: usize = 20;

/// The entries of all files, one JSON object after the other, and their encoded [`Index`].
pub(crate) fn compile(files: &[File]) -> Result<(String, Vec<u8>)> {
    let mut definitions = Vec::new();
    for file in files {
        definitions.extend(source::parse(&file.text).map_err(|error| file.error(error))?);
    }
    let (mut json, mut index, mut anchors) = (String::new(), Index::default(), Vec::new());
    // A pattern borrows its text for the life of the program.
    for (at, definition) in definitions.leak().iter().enumerate() {
        let start = json.len();
        json += &to_json(definition)?;
        index.entries.push(start..json.len());
        index.ids.extend(std::iter::once(&definition.id).chain(&definition.aliases).map(|id| (id.as_str(), at)));
        for (nth, pattern) in definition.patterns.iter().enumerate() {
            let mut anchor = Pattern::new(pattern).anchor().to_owned();
            anchor.truncate(anchor.floor_char_boundary(MAX_ANCHOR_LEN));
            anchors.push((anchor, definition.matches_info || definition.level.is_some()));
            index.patterns.push((at, nth));
        }
    }
    index.ids.sort_unstable();
    index.ids.dedup_by_key(|(id, _)| *id);
    index.anchors = Literals::new(anchors.iter().map(|(anchor, _)| anchor.as_str()));
    index.anchors_for_info = Literals::new(anchors.iter().map(|(anchor, matches_info)| if *matches_info { anchor } else { "" }));
    Ok((json, postcard::to_allocvec(&index).map_err(|error| error.to_string())?))
}

fn to_json(definition: &Definition) -> Result {
    let mut entry = serde_json::to_value(definition)?;
    if let Value::Object(fields) = &mut entry {
        fields.retain(|key, value| !matches!(key.as_str(), "samples" | "source" | "stated") && !is_default(value));
    }
    Ok(entry.to_string())
}

fn is_default(value: &Value) -> bool {
    matches!(value, Value::Null | Value::Bool(false)) || value == "" || value.as_array().is_some_and(Vec::is_empty)
}
