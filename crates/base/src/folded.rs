//! Joins the lines of a YAML value that kubectl has folded at column 80.

/// A shorter line was not folded: its next word would have fitted.
const MIN_FOLDED_LEN: usize = 72;
/// How many further lines of a value are joined.
pub const MAX_FOLDED_LINES: u32 = 12;

/// The indentation that the further lines would have, if a line is a long `key: value`.
pub fn continuation_indent(line: &str) -> Option<usize> {
    let field = line.trim_start_matches([' ', '-']);
    let (key, _) = field.split_once(": ")?;
    let is_key = key.starts_with(|it: char| it.is_ascii_lowercase()) && key.bytes().all(|it| it.is_ascii_alphanumeric());
    (is_key && line.len() >= MIN_FOLDED_LEN).then(|| line.len() - field.len() + 2)
}

/// A line with the rest of its value from the lines that follow it.
pub fn unfold(line: &str, following: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let mut whole = line.trim_end().to_owned();
    let Some(indent) = continuation_indent(line) else { return whole };
    for next in following {
        let Some(text) = next.as_ref().strip_prefix(&" ".repeat(indent)).filter(|it| !it.is_empty() && !it.starts_with(' ')) else { break };
        whole = [&whole, " ", text.trim_end()].concat();
    }
    whole
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_rest_of_a_value_is_joined() {
        let message = "  - message: 'Readiness probe failed: Get \"http://10.244.2.62:8080/healthz\": dial tcp";
        assert_eq!(unfold(message, ["      connection refused'", "    reason: x"]), format!("{message} connection refused'"));
        assert_eq!(unfold(message, ["    reason: x", "      y"]), message);
        assert_eq!(unfold("spec: ", ["  replicas: 1"]), "spec:");
        let described = format!("State: {}", "x".repeat(80));
        assert_eq!(unfold(&described, ["  Reason: Error"]), described);
    }
}
