//! Recognises other programs' output by the signatures in `signs.yaml`.

use crate::ingest::window::Lookahead;

/// A signature and the program that prints it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sign {
    /// The program with its subcommand: `docker ps`.
    pub program: &'static str,
    /// A pattern for the first line, and for each line below it.
    lines: &'static [&'static str],
    /// Its first character, to rule out most lines quickly.
    first: char,
    /// Whether prose can begin like this too.
    uncertain: bool,
    through_blanks: bool,
    /// Whether it never begins an output, but only continues one.
    continuation_only: bool,
}

/// Every signature, in the order in which they are tried.
static SIGNS: &[Sign] = include!(concat!(env!("OUT_DIR"), "/signs.rs"));

/// The signature that matches at the first line ahead.
pub(crate) fn find_sign(look: Lookahead<'_>) -> Option<Sign> {
    let first = bare(look.text(0)).chars().next()?;
    // The first character rules out nearly every signature.
    let may_match = |sign: &Sign| sign.first == first || matches!(sign.first, '…' | '~') || sign.first == '#' && first.is_ascii_digit();
    SIGNS.iter().find(|sign| may_match(sign) && !sign.continuation_only && sign.matches_at(look)).copied()
}

impl Sign {
    /// Whether no other output begins like this.
    pub(crate) fn certain(self) -> bool {
        !self.uncertain
    }

    /// Whether the output continues after blank lines.
    pub(crate) fn through_blanks(self) -> bool {
        self.through_blanks
    }

    /// Whether another signature of the same program matches at the first line ahead.
    pub(crate) fn continues(self, look: Lookahead<'_>) -> bool {
        SIGNS.iter().any(|sign| sign.program == self.program && sign.matches_at(look))
    }

    fn matches_at(self, look: Lookahead<'_>) -> bool {
        // The last line first: on the first line, some signatures match anything.
        self.lines.iter().enumerate().rev().all(|(at, sign)| matches_sign(sign, look.text(at)))
    }
}

/// A line without the characters before its first word.
fn bare(line: &str) -> &str {
    line.trim_start_matches([' ', '\t', '|', '│', '┃'])
}

/// Whether a line begins with one line of a signature.
pub(crate) fn matches_sign(sign: &str, line: &str) -> bool {
    let line = bare(line);
    if sign == "~" {
        return line.len() > 9
            && line
                .chars()
                .all(|c| matches!(c, '-' | '+' | '=' | '|' | '─' | '│' | ' ' | '┌' | '┬' | '┐' | '├' | '┼' | '┤' | '╞' | '╪' | '╡'));
    }
    // Nearly every line differs in its first letter.
    if sign.as_bytes().first().is_some_and(|first| first.is_ascii_alphabetic() && line.as_bytes().first() != Some(first)) {
        return false;
    }
    let mut pieces = sign.split('…');
    let Some(mut rest) = pieces.next().and_then(|first| after(line, first)) else { return false };
    pieces.all(|piece| {
        let (literal, tail) = piece.split_at(piece.find('#').unwrap_or(piece.len()));
        let found = after_literal(rest, literal).and_then(|it| after(it, tail));
        found.is_some_and(|found| {
            rest = found;
            true
        })
    })
}

/// The text after the first occurrence of a literal. Both are short, so building a searcher would take longer than the search.
fn after_literal<'a>(text: &'a str, literal: &str) -> Option<&'a str> {
    let Some(first) = literal.bytes().next() else { return Some(text) };
    memchr::memchr_iter(first, text.as_bytes()).find_map(|at| text.get(at..)?.strip_prefix(literal))
}

/// The text after a piece of a signature, in which `#` stands for a number.
fn after<'a>(text: &'a str, piece: &str) -> Option<&'a str> {
    let mut literals = piece.split('#');
    let mut rest = text.strip_prefix(literals.next()?)?;
    for literal in literals {
        rest = rest.strip_prefix(|c: char| c.is_ascii_digit())?.trim_start_matches(|c: char| c.is_ascii_digit()).strip_prefix(literal)?;
    }
    Some(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_grammar_of_signs() {
        for (sign, line, fits) in [
            ("NAME…STATUS…CHART", "NAME   REVISION   STATUS   CHART", true),
            ("NAME…STATUS…CHART", "| NAME | STATUS | CHART |", true),
            ("NAME…STATUS…CHART", "NAME   CHART   STATUS", false),
            ("NAME…STATUS", "THE NAME   STATUS", false),
            ("…: Pulling from ", "17: Pulling from library/x", true),
            ("#: …: <…> mtu ", "2: eth0: <BROADCAST,UP> mtu 1500", true),
            ("#: …: <", ": eth0: <BROADCAST", false),
            ("# bytes from …time=", "64 bytes from 10.0.0.1: seq=0 time=1 ms", true),
            ("Plan: # to add, # to", "Plan: 12 to add, 0 to change", true),
            ("curl: (#", "curl: (x", false),
            ("", "anything", true),
            ("~", "+------+------+", true),
            ("~", "----- and words", false),
        ] {
            assert_eq!(matches_sign(sign, line), fits, "{sign} {line}");
        }
    }

    #[test]
    fn no_signature_is_too_short() {
        for sign in SIGNS {
            assert!(sign.lines.concat().len() >= 4, "{sign:?}");
        }
    }
}
