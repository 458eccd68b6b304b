//! JSON as text that is safe to print in a terminal.

use porthole_base::visible::hides;
use serde::Serialize;

/// Indented JSON with a final newline. Characters that control a terminal or hide text are escaped, so the values stay exact.
pub fn json_text(value: &impl Serialize) -> serde_json::Result<String> {
    let json = serde_json::to_string_pretty(value)?;
    let mut escaped = String::with_capacity(json.len() + 1);
    for c in json.chars().chain(['\n']) {
        if hides(c) && c != '\n' {
            escaped.extend(c.encode_utf16(&mut [0; 2]).iter().map(|unit| format!("\\u{unit:04x}")));
        } else {
            escaped.push(c);
        }
    }
    Ok(escaped)
}

#[cfg(test)]
mod tests {
    use super::json_text;

    #[test]
    fn hidden_characters_are_escaped_and_read_back() {
        let value = "节点\u{9b}2J\u{202e}\u{e0041}\u{1b}";
        let text = json_text(&value).unwrap();
        assert_eq!(text, "\"节点\\u009b2J\\u202e\\udb40\\udc41\\u001b\"\n");
        assert_eq!(serde_json::from_str::<String>(&text).unwrap(), value);
    }
}
