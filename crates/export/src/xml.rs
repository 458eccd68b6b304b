//! Escapes text for XML content and attributes.

use porthole_base::visible::reveal_hidden;

/// The escaped text. Hidden characters, also those that XML does not allow, become visible.
pub fn xml(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in reveal_hidden(text).chars() {
        match c {
            '<' => escaped += "&lt;",
            // `]]>` would be an error.
            '>' => escaped += "&gt;",
            '&' => escaped += "&amp;",
            '"' => escaped += "&quot;",
            c => escaped.push(c),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::xml;

    #[test]
    fn nothing_of_it_is_markup() {
        assert_eq!(xml("</script>]]>&\"'\u{0}"), "&lt;/script&gt;]]&gt;&amp;&quot;'␀");
    }
}
