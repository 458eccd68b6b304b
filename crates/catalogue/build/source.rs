//! Parses and validates a YAML file of the catalogue. Only `build.rs` and the tests compile this file.

use super::schema::Definition;

/// The entries of one file.
pub(crate) fn parse(text: &str) -> Result<Vec<Definition>, String> {
    let definitions: Vec<Definition> = serde_yaml_ng::from_str(text).map_err(|error| error.to_string())?;
    for (index, definition) in definitions.iter().enumerate() {
        if definition.id.is_empty() && definition.signal.is_empty() {
            return Err(format!("entry {} needs an `id` or a `signal`", index + 1));
        }
        if !definition.id.is_empty() && definition.severity.is_none() {
            return Err(format!("{} needs a `severity`", definition.id));
        }
        if definition.site.len() > 2 {
            return Err(format!("the `site` of {} has more than two parts", definition.id));
        }
    }
    Ok(definitions)
}
