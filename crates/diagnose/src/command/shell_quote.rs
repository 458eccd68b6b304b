//! Quotes values for a shell, including the names in a command that is part of a sentence.

use porthole_model::cluster::is_plain;

/// A text as one shell word.
pub fn quote_word(word: &str) -> String {
    if is_plain(word) && !word.is_empty() { word.to_owned() } else { quoted(word) }
}

/// A value from the input as one shell word. One that looks like an option gets quotes too, by which its command is later refused.
pub(crate) fn quote_value(value: &str) -> String {
    if value.starts_with('-') { quoted(value) } else { quote_word(value) }
}

fn quoted(word: &str) -> String {
    format!("'{}'", word.replace('\'', "'\\''"))
}

/// A file path as one shell word, with a leading `~` left for the shell to expand.
pub(crate) fn quote_path(value: &str) -> String {
    let in_home = ["~/", "$HOME/", "${HOME}/"].iter().find_map(|home| value.strip_prefix(home));
    in_home.map_or_else(|| quote_value(value), |rest| format!("~/{}", quote_word(rest)))
}

/// Quotes all `names` in a command that are not quoted yet. The longest must come first: one can be part of another.
pub(crate) fn quote_name(command: &str, names: &[String]) -> String {
    if names.is_empty() {
        return command.to_owned();
    }
    let mut out = String::with_capacity(command.len() + 2);
    let quoted: Vec<String> = names.iter().map(|name| quote_value(name)).collect();
    let (mut rest, mut open) = (command, false);
    while let Some(c) = rest.chars().next() {
        let name =
            names.iter().zip(&quoted).find(|(name, word)| rest.starts_with(name.as_str()) || !open && rest.starts_with(word.as_str()));
        if let Some((_, word)) = name.filter(|(_, word)| !open && rest.starts_with(word.as_str())) {
            out += word;
            rest = rest.get(word.len()..).unwrap_or_default();
            continue;
        }
        let name = name.map(|(name, _)| name);
        let mut used = name.map_or(c.len_utf8(), |it| it.len());
        match (name, open) {
            (Some(name), false) => out += &quote_value(name),
            (Some(name), true) => out += &name.replace('\'', "'\\''"),
            (None, false) if c == '\\' => {
                used += rest.chars().nth(1).map_or(0, char::len_utf8);
                out += rest.get(..used).unwrap_or_default();
            }
            (None, _) => {
                open ^= c == '\'';
                out.push(c);
            }
        }
        rest = rest.get(used..).unwrap_or_default();
    }
    out
}

#[cfg(test)]
mod tests {
    use super::{quote_name, quote_word};

    #[test]
    fn a_name_is_one_word_whatever_it_holds() {
        let names = ["a;b;c", "a;b", "it's"].map(str::to_owned);
        assert_eq!(quote_name("kubectl describe pod a;b;c -n a;b; df", &names), "kubectl describe pod 'a;b;c' -n 'a;b'; df");
        assert_eq!(quote_name("kubectl get node it's", &names), "kubectl get node 'it'\\''s'");
        assert_eq!(quote_name("节点 a | b", &names), "节点 a | b");
        // Text that is already quoted is not quoted again.
        assert_eq!(quote_name("grep 'x a;b'; get a;b", &names), "grep 'x a;b'; get 'a;b'");
        assert_eq!(quote_name("grep 'it's'", &names), "grep 'it'\\''s'");
        let twice = quote_word("it's a;b");
        assert_eq!(quote_name(&twice, &names), twice);
        let with_quotes = "';id;'".to_owned();
        let once = quote_word(&with_quotes);
        assert_eq!(quote_name(&once, &[with_quotes]), once);
    }

    #[test]
    fn a_value_is_one_word() {
        for (value, expected) in
            [("oidc:anna@example.com", "oidc:anna@example.com"), ("Anna Smith", "'Anna Smith'"), ("$(id)", "'$(id)'"), ("", "''")]
        {
            assert_eq!(quote_word(value), expected);
        }
    }
}
