//! Spreads out an object in YAML whose line ends were replaced by spaces.

use crate::ingest::repair::Line;
use crate::ingest::repair::fields::is_known;
use crate::ingest::repair::indentation::indent_flat;
use crate::ingest::repair::section::yaml_key;

/// Spreads out the first line of a section if it holds a whole object from a cluster.
pub(super) fn spread(lines: &mut [Line<'_>]) {
    let Some(line) = lines.first_mut().filter(|line| [" metadata: ", " status: "].iter().all(|key| line.text.contains(key))) else {
        return;
    };
    let flat = split(&line.text);
    if let Some(indented) = indent_flat(&flat.iter().map(String::as_str).collect::<Vec<_>>()) {
        line.text = indented.join(&["\n", line.margin].concat()).into();
    }
}

/// Starts a line at each key and each list item.
fn split(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut words = text.split_whitespace().peekable();
    let mut quote = None;
    let mut open_braces = 0_usize;
    // A message has words with colons of its own.
    let mut in_message = false;
    while let Some(word) = words.next() {
        let is_key = |word: &str| yaml_key(word).is_some_and(|(key, _)| !in_message || is_known(key));
        let is_item = word == "-" && (!in_message || words.peek().is_some_and(|next| is_key(next)));
        let starts_line = quote.is_none() && open_braces == 0 && (is_item || word == "---" || is_key(word));
        if starts_line {
            in_message = word == "message:";
        }
        match lines.last_mut() {
            Some(line) if !starts_line || line == "-" => {
                let starts_value = line == "-" || line.ends_with(':') && line.matches(' ').nth(1).is_none();
                if starts_value && quote.is_none() {
                    quote = word.chars().next().filter(|first| matches!(first, '"' | '\''));
                }
                line.extend([" ", word]);
            }
            _ => lines.push(word.to_owned()),
        }
        if quote.is_none() && !in_message {
            open_braces = (open_braces + word.matches('{').count()).saturating_sub(word.matches('}').count());
        }
        quote = quote.filter(|quote| !word.ends_with(*quote) || word.ends_with("\\\""));
    }
    lines
}
