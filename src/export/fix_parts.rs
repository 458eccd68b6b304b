//! Splits the text of a fix at its commands, so that the page can show each one in full, with a button that copies it.

use crate::diagnose::command::Command;
use crate::diagnose::commands::CHANGES_MARK;

/// A shorter command that only reads stays in its sentence.
const MIN_OWN_LINE_LEN: usize = 32;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum FixPart<'a> {
    Prose(&'a str),
    Command { line: &'a str, makes_changes: bool },
}

pub(crate) fn fix_parts(fix: &str) -> Vec<FixPart<'_>> {
    let ticks: Vec<usize> = fix.match_indices('`').map(|(at, _)| at).collect();
    let (mut parts, mut start) = (Vec::new(), 0);
    // An unpaired backtick comes from the user's text.
    for [open, close] in ticks.as_chunks().0.iter().filter(|_| ticks.len().is_multiple_of(2)) {
        let (line, after) = (fix.get(open + 1..*close).unwrap_or_default(), fix.get(close + 1..).unwrap_or_default());
        let unmarked = after.strip_prefix(CHANGES_MARK.en()).or_else(|| after.strip_prefix(CHANGES_MARK.zh()));
        let ends_sentence = after.is_empty() || after.starts_with(['.', '。']);
        if unmarked.is_some() || ends_sentence && line.len() >= MIN_OWN_LINE_LEN && Command::parse(line).is_known() {
            parts.push(FixPart::Prose(fix.get(start..*open).unwrap_or_default().trim_end()));
            parts.push(FixPart::Command { line, makes_changes: unmarked.is_some() });
            start = fix.len() - unmarked.unwrap_or(after).trim_start_matches([' ', '.', ',', ';', '。', '，', '；']).len();
        }
    }
    parts.push(FixPart::Prose(fix.get(start..).unwrap_or_default()));
    parts.retain(|it| *it != FixPart::Prose(""));
    parts
}

#[cfg(test)]
mod tests {
    use super::FixPart::{Command, Prose};
    use super::*;

    #[test]
    fn a_command_that_makes_changes_gets_its_own_line() {
        let uncordon = || Command { line: "kubectl uncordon a", makes_changes: true };
        for (fix, expected) in [
            ("Set `port`. Run `kubectl uncordon a` (makes changes). Wait.", vec![Prose("Set `port`. Run"), uncordon(), Prose("Wait.")]),
            ("可执行 `kubectl uncordon a`（会做出更改）。", vec![Prose("可执行"), uncordon()]),
            ("Check `kubectl get pods` first.", vec![Prose("Check `kubectl get pods` first.")]),
            ("A ` and `kubectl uncordon a` (makes changes)", vec![Prose("A ` and `kubectl uncordon a` (makes changes)")]),
        ] {
            assert_eq!(fix_parts(fix), expected);
        }
    }
}
