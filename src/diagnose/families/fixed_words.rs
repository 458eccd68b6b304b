//! The fixed words of a message, without the names that users chose. Rules that sort messages by their words use only these, so that an
//! image tag such as `1.401` or a claim called `taints` changes nothing.

/// The message without quoted names, `{key: value}` pairs, paths, URLs and image references. Words are separated by single spaces.
pub(crate) fn fixed_words(message: &str) -> String {
    let is_name = |word: &str| {
        let word = word.trim_end_matches([':', ',', '.', ';']);
        let is_quoted = word.len() > 1 && word.trim_start_matches('\\').starts_with('"') && word.ends_with('"');
        let is_reference = word.contains(['/', ':', '{']) && !matches!(word, "i/o" | "affinity/selector" | "affinity/anti-affinity");
        is_quoted || is_reference || word.ends_with('}')
    };
    message.split_whitespace().filter(|word| !is_name(word)).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_left_out() {
        for (message, expected) in [
            ("manifest for tea:1.401 not found", "manifest for not found"),
            ("Failed to pull image \"unauthorized\": dial tcp 10.0.0.1:443: i/o timeout", "Failed to pull image dial tcp i/o timeout"),
            ("node(s) had untolerated taint {unbound: volume}", "node(s) had untolerated taint"),
        ] {
            assert_eq!(fixed_words(message), expected);
        }
    }
}
