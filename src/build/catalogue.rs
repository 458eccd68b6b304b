//! Converts the catalogue to the JSON that the programs embed. Samples and sources are left out: no program reads them.

use serde_json::Value;

use super::code::{File, Result};
use super::source;

/// The entries of all files, in order.
pub(crate) fn json(files: &[File]) -> Result<String> {
    let mut entries = Vec::new();
    for file in files {
        for definition in source::parse(&file.text).map_err(|error| file.error(error))? {
            let mut entry = serde_json::to_value(definition)?;
            if let Value::Object(fields) = &mut entry {
                fields.retain(|key, value| !matches!(key.as_str(), "samples" | "source" | "stated") && !is_default(value));
            }
            entries.push(entry);
        }
    }
    Ok(serde_json::to_string(&entries)?)
}

fn is_default(value: &Value) -> bool {
    matches!(value, Value::Null | Value::Bool(false)) || value == "" || value.as_array().is_some_and(Vec::is_empty)
}
