//! The parts of one line of YAML. The texts start after the indentation.

/// Whether a text is blank or a comment.
pub(super) fn is_filler(text: &str) -> bool {
    text.trim_start().chars().next().is_none_or(|first| first == '#')
}

pub(super) fn is_dash(text: &str) -> bool {
    text.strip_prefix('-').is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '\t']))
}

/// A plain text up to its comment.
pub(super) fn without_comment(text: &str) -> &str {
    let comment = text.match_indices('#').map(|(at, _)| at).find(|at| text.get(..*at).is_some_and(|it| it.ends_with([' ', '\t'])));
    comment.and_then(|at| text.get(..at)).unwrap_or(text).trim_end()
}

/// A text after its anchor and tag.
pub(super) fn without_properties(mut text: &str) -> &str {
    while text.starts_with(['&', '!']) {
        text = text.trim_start_matches(|c: char| !c.is_whitespace()).trim_start();
    }
    text
}

/// The key and the rest of the line, if the text starts with a key.
pub(super) fn split_key(text: &str) -> Option<(&str, &str)> {
    let (from, to) = match text.chars().next()? {
        '[' | '{' | '|' | '>' => return None,
        quote @ ('"' | '\'') => {
            let end = text.get(1..)?.find(quote)? + 2;
            let colon = text.len() - text.get(end..)?.trim_start().len();
            (colon, colon + 1)
        }
        _ => (0, without_comment(text).len()),
    };
    let ends_key = |at: &usize| text.get(at + 1..).is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '\t']));
    let colon = text.get(from..to)?.match_indices(':').map(|(at, _)| from + at).find(ends_key)?;
    Some((text.get(..colon)?.trim_end(), text.get(colon + 1..)?.trim_start()))
}
