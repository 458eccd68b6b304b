//! Rules for the source code that the compiler does not check.

mod diagnosis;
mod exports;
mod files;
mod isolation;
mod owners;

/// Fails with all violations at once, one per line.
fn report(rule: &str, violations: Vec<String>) {
    assert!(violations.is_empty(), "\n{rule}:\n  {}\n", violations.join("\n  "));
}

/// The offsets at which `word` occurs as a whole identifier.
fn words<'a>(code: &'a str, word: &'a str) -> impl Iterator<Item = usize> + 'a {
    let part = |c: char| c.is_alphanumeric() || c == '_';
    code.match_indices(word).map(|(at, _)| at).filter(move |at| !code[..*at].ends_with(part) && !code[at + word.len()..].starts_with(part))
}

fn first_word(text: &str) -> &str {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default()
}
