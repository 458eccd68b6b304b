//! A quick test for the keys of YAML maps, used before a document is parsed.

/// Splits a line of a map into key and value, if the key is a simple one.
pub(crate) fn split_yaml_key(inner: &str) -> Option<(&str, &str)> {
    let (key, value) = inner.split_once(':')?;
    let plain = !key.is_empty() && key.chars().all(|c| c.is_ascii_alphanumeric() || "-_./\"'".contains(c));
    (plain && (value.is_empty() || value.starts_with([' ', '\t', '\r']))).then_some((key, value))
}
