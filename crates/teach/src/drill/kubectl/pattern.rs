//! Translates `grep` patterns for `regex-lite`. The translation is lenient: a misplaced operator is a literal, and unclosed groups and
//! bracket expressions end with the pattern.

use std::str::Chars;

use regex_lite::{Regex, RegexBuilder};

/// Maximum size of a compiled pattern. Matching time is proportional to it.
const MAX_COMPILED_BYTES: usize = 256 * 1024;
/// Parentheses that are nested more deeply are literals.
const MAX_GROUP_DEPTH: u32 = 20;
/// An expression that never matches.
const NEVER: &str = r"(?:\b\B)";

/// The dialect of a pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Syntax {
    /// `grep -F`: a fixed string.
    Plain,
    /// `grep`: `|`, `+`, `?`, parentheses and braces are operators only after a backslash.
    Basic,
    /// `grep -E`: they are operators unless they follow a backslash.
    Extended,
}

/// The options of `grep` that affect matching.
#[derive(Clone, Copy, Debug)]
pub(super) struct Options {
    pub syntax: Syntax,
    /// `-i`
    pub ignore_case: bool,
    /// `-w`
    pub whole_word: bool,
}

/// A compiled pattern.
#[derive(Debug)]
pub(super) struct Pattern {
    regex: Regex,
    options: Options,
}

impl Pattern {
    /// Compiles a pattern; `None` if it exceeds the size limit.
    pub(crate) fn new(text: &str, options: Options) -> Option<Self> {
        // `regex-lite` knows only ASCII case and word boundaries, so both are also handled here.
        let text = if options.ignore_case { text.to_lowercase() } else { text.to_owned() };
        let body = match options.syntax {
            Syntax::Plain => regex_lite::escape(&text),
            syntax => alternatives(&mut text.chars(), syntax == Syntax::Extended, 0),
        };
        let source = if options.whole_word && text.is_ascii() { format!(r"\b(?:{body})\b") } else { body };
        // A group nests up to three levels: repetition, alternation and concatenation.
        let nest_limit = 4 * MAX_GROUP_DEPTH;
        let regex = RegexBuilder::new(&source).dot_matches_new_line(true).size_limit(MAX_COMPILED_BYTES).nest_limit(nest_limit).build();
        Some(Self { regex: regex.ok()?, options })
    }

    pub(crate) fn is_match(&self, line: &str) -> bool {
        let lowercase = self.options.ignore_case.then(|| line.to_lowercase());
        let line = lowercase.as_deref().unwrap_or(line);
        if !self.options.whole_word {
            return self.regex.is_match(line);
        }
        self.regex.find_iter(line).any(|it| !it.is_empty() && is_word_boundary(line, it.start()) && is_word_boundary(line, it.end()))
    }
}

fn is_word_boundary(line: &str, offset: usize) -> bool {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    line.split_at_checked(offset).is_some_and(|(before, after)| before.ends_with(is_word) != after.starts_with(is_word))
}

/// Translates alternatives up to the end of the current group.
fn alternatives(rest: &mut Chars<'_>, extended: bool, depth: u32) -> String {
    let mut out = String::new();
    // The last atom of the current alternative and its offset in `out`, for a quantifier to rewrite.
    let mut last: Option<(usize, String)> = None;
    while let Some(next) = rest.next() {
        let escaped = next == '\\';
        let c = if escaped { rest.next().unwrap_or(next) } else { next };
        let is_operator = if "|()+?{}".contains(c) { escaped != extended } else { !escaped };
        if is_operator
            && let Some((start, atom)) = &last
            && let Some(repeated) = quantified(atom, c, rest)
        {
            out.replace_range(*start.., &repeated);
            continue;
        }
        let atom = match (c, is_operator) {
            ('|', true) => {
                out.push('|');
                last = None;
                continue;
            }
            (')', true) if depth > 0 => break,
            ('(', true) if depth < MAX_GROUP_DEPTH => format!("(?:{})", alternatives(rest, extended, depth + 1)),
            ('[', true) => bracket_expression(rest),
            ('.', true) => ".".to_owned(),
            ('^', true) if extended || last.is_none() => "^".to_owned(),
            ('$', true) if extended || rest.as_str().is_empty() || rest.as_str().starts_with('\\') => "$".to_owned(),
            ('b' | '<' | '>', false) => r"(?:\b)".to_owned(),
            ('d' | 'w', false) => format!(r"\{c}"),
            ('s', false) => r"[ \t]".to_owned(),
            ('S', false) => r"[^ \t]".to_owned(),
            _ => literal(c),
        };
        let start = out.len();
        out.push_str(&atom);
        last = Some((start, atom));
    }
    out
}

/// Applies the quantifier that starts with `operator`, if there is one, to an atom.
fn quantified(atom: &str, operator: char, rest: &mut Chars<'_>) -> Option<String> {
    if operator != '{' {
        return matches!(operator, '*' | '+' | '?').then(|| format!("{atom}{operator}"));
    }
    let bounds: String = rest.take_while(|c| *c != '}').filter(|c| *c != '\\').collect();
    let (min, max) = bounds.split_once(',').unwrap_or((&bounds, &bounds));
    let min: usize = min.parse().unwrap_or(0);
    Some(match max.parse::<usize>().ok() {
        Some(max) if max < min => NEVER.to_owned(),
        Some(max) => format!("{atom}{{{min},{max}}}"),
        None => format!("{atom}{{{min},}}"),
    })
}

/// Translates what follows the `[` of `[a-z_]`, `[^ ]` or `[[:space:]]`. A backslash is a literal here.
fn bracket_expression(rest: &mut Chars<'_>) -> String {
    let negated = rest.as_str().starts_with('^');
    if negated {
        rest.next();
    }
    let mut members = String::new();
    let mut is_first = true;
    while let Some(c) = rest.next() {
        let mut ahead = rest.clone();
        match (c, ahead.next(), ahead.next()) {
            (']', ..) if !is_first => break,
            ('[', Some(':'), _) => {
                let name: String = rest.take_while(|c| *c != ']').collect();
                members.push_str(named_class(name.trim_matches(':')));
            }
            (_, Some('-'), Some(end)) if end != ']' => {
                *rest = ahead;
                if c <= end {
                    members.push_str(&format!("{}-{}", literal(c), literal(end)));
                }
            }
            _ => members.push_str(&literal(c)),
        }
        is_first = false;
    }
    match (members.is_empty(), negated) {
        (true, true) => ".".to_owned(),
        (true, false) => NEVER.to_owned(),
        (false, true) => format!("[^{members}]"),
        (false, false) => format!("[{members}]"),
    }
}

/// The members of a POSIX class. Any other name is treated as `blank`.
fn named_class(name: &str) -> &'static str {
    match name {
        "digit" => "0-9",
        "alpha" => "a-zA-Z",
        "alnum" => "a-zA-Z0-9",
        "upper" => "A-Z",
        "lower" => "a-z",
        _ => r" \t",
    }
}

fn literal(c: char) -> String {
    regex_lite::escape(c.encode_utf8(&mut [0; 4]))
}

#[cfg(test)]
mod tests {
    use super::*;

    const BASIC: Options = Options { syntax: Syntax::Basic, ignore_case: false, whole_word: false };
    const EXTENDED: Options = Options { syntax: Syntax::Extended, ..BASIC };
    const WORD: Options = Options { whole_word: true, ..EXTENDED };

    #[test]
    fn patterns_match_as_in_grep() {
        for (options, pattern, matching, other) in [
            (BASIC, r"cart\|web", "web-1", "db-0"),
            (BASIC, "a|b(c)+", "a|b(c)+", "a"),
            (BASIC, r"^\(ab\)\{2\}$", "abab", "ababab"),
            (BASIC, "*a^b$c", "*a^b$c", "abc"),
            (EXTENDED, "(cart|web)-[0-9]+$", "cart-12", "cart-12x"),
            (EXTENDED, r"a\|b\.", "a|b.", "a|bc"),
            (EXTENDED, r"[]\][[:digit:]][^ -]", r"\1x", r"\1-"),
            (EXTENDED, r"\<web\>\s", "a web ", "cobweb "),
            (EXTENDED, "(unclosed[ab", "unclosedb", "unclosed"),
            (WORD, "web|web1", "a web1", "web12"),
            (WORD, "错误", "一个 错误。", "没有错误"),
            (Options { syntax: Syntax::Plain, ..BASIC }, "a.*", "a.*", "ab"),
            (Options { ignore_case: true, ..BASIC }, "Échec", "éCHEC", "echec"),
        ] {
            let compiled = Pattern::new(pattern, options).unwrap();
            assert!(compiled.is_match(matching) && !compiled.is_match(other), "{pattern}");
        }
    }

    #[test]
    fn nested_repetition_does_not_hide_a_match() {
        let pattern = Pattern::new("(a*)*b|c", EXTENDED).unwrap();
        assert!(pattern.is_match(&("a".repeat(200) + "c")));
    }

    #[test]
    fn only_size_is_limited() {
        assert!(Pattern::new("(a{1000}){1000}", EXTENDED).is_none());
        assert!(Pattern::new(&("(a|b".repeat(50) + &")*".repeat(50)), WORD).is_some());
    }
}
