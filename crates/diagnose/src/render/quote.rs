//! Shortens a long line around its decisive words: those that the catalogue matches, the innermost reason, and the clauses that say
//! what is wrong with which value.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

use porthole_base::failure::{Strength, has_phrase};
use porthole_base::order::SharedSort;
use porthole_base::strings::cells_of;
use porthole_catalogue::fixed_words;
use porthole_catalogue::schema::Role;

use crate::read::innermost_error::innermost;

const GAP: &str = " … ";
/// A longer clause is split between words.
const MAX_CLAUSE_BYTES: usize = 80;
/// A clause of up to this length after an error phrase is treated as its value.
const MAX_VALUE_BYTES: usize = 40;
/// A clause that appears this often is boilerplate: in a list, the item that differs has the reason.
const MIN_REPEATS: usize = 3;

/// Parts of a stack trace.
const TRACES: &[&str] = &["stacktrace", "\\n\\t", "\\tat "];

/// How much a clause matters, the least first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Boilerplate,
    Other,
    /// The subject or the details of a complaint, or the end of the line.
    Context,
    Complaint,
    /// Has words of a catalogue entry that says what failed.
    KnownFailure,
    Reason,
    /// Has words of a catalogue entry that says why.
    KnownCause,
    /// The start of the line, which names the reporter and the subject.
    Beginning,
}

/// The line in at most `max_bytes`, with ` … ` for what is left out.
pub fn shorten_quote(line: &str, max_bytes: usize) -> String {
    if line.len() <= max_bytes {
        return line.to_owned();
    }
    let line = without_padding(line);
    if line.len() <= max_bytes {
        return line;
    }
    let clauses = clauses(&line);
    let text = |clause: &Range<usize>| line.get(clause.clone()).unwrap_or_default();
    let weights = weights(&line, &clauses);
    // Of two errors, the later one is closer to the cause. Plain text is kept from the beginning.
    let mut by_weight: Vec<(Weight, usize)> = weights.into_iter().zip(0..).filter(|(weight, _)| *weight > Weight::Boilerplate).collect();
    by_weight.order_by_key(|&(weight, at)| (Reverse(weight), if weight == Weight::Other { at } else { usize::MAX - at }));
    let mut kept = vec![false; clauses.len()];
    let mut length = GAP.len();
    for (_, at) in by_weight {
        let is_open = |at: Option<usize>| at.and_then(|at| kept.get(at)).is_some_and(|is_kept| !is_kept);
        // A clause splits a gap, shortens it or closes it.
        let gaps = usize::from(is_open(at.checked_sub(1))) + usize::from(is_open(Some(at + 1)));
        let longer = (length + clauses.get(at).map_or(0, ExactSizeIterator::len) + gaps * GAP.len()).saturating_sub(GAP.len());
        if let Some(is_kept) = kept.get_mut(at).filter(|_| longer <= max_bytes) {
            (*is_kept, length) = (true, longer);
        }
    }
    let mut short = String::with_capacity(length);
    for (clause, is_kept) in clauses.iter().zip(kept) {
        if is_kept {
            short.push_str(text(clause));
        } else if !short.trim_end().ends_with('…') {
            short.truncate(short.trim_end().len());
            short.push_str(GAP);
        }
    }
    short.trim().to_owned()
}

/// The line with at most two spaces between the columns of a table.
pub fn without_padding(line: &str) -> String {
    cells_of(line).collect::<Vec<_>>().join("  ")
}

/// Consecutive parts that make up the line, each with the punctuation and the space at its end.
fn clauses(line: &str) -> Vec<Range<usize>> {
    let mut clauses = Vec::new();
    let (mut start, mut last_space, mut previous) = (0, 0, ' ');
    for (at, character) in line.char_indices() {
        let end = at + character.len_utf8();
        if end - start > MAX_CLAUSE_BYTES {
            let cut = if last_space > start { last_space } else { at };
            clauses.push(start..cut);
            start = cut;
        }
        if character == ' ' {
            last_space = end;
        }
        if matches!((previous, character), (',' | ';' | ':' | '.', ' ') | ('"', ',') | (_, '，' | '；' | '：' | '。')) {
            clauses.push(start..end);
            start = end;
        }
        previous = character;
    }
    clauses.extend((start < line.len()).then_some(start..line.len()));
    clauses
}

fn weights(line: &str, clauses: &[Range<usize>]) -> Vec<Weight> {
    let texts: Vec<&str> = clauses.iter().map(|clause| line.get(clause.clone()).unwrap_or_default()).collect();
    let shapes: Vec<String> = texts.iter().copied().map(shape).collect();
    let mut counts: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
    for (at, shape) in shapes.iter().enumerate().filter(|(_, shape)| !shape.is_empty()) {
        counts.entry(shape).or_insert((at, 0)).1 += 1;
    }
    let repeats = |at: usize| counts.get(shapes.get(at)?.as_str()).copied().filter(|(_, count)| *count >= MIN_REPEATS);
    let is_trace = |text: &str| TRACES.iter().any(|part| text.contains(part));
    let complains: Vec<bool> =
        texts.iter().enumerate().map(|(at, text)| repeats(at).is_none() && !is_trace(text) && has_phrase(text, Strength::Clue)).collect();
    let complains = |at: Option<usize>| at.and_then(|at| complains.get(at)).is_some_and(|it| *it);
    let reason = innermost(line).filter(|it| it.len() <= 2 * MAX_CLAUSE_BYTES).and_then(|it| line.rfind(it).map(|at| at..at + it.len()));
    let known = fixed_words(line);
    let weight = |(at, (clause, text)): (usize, (&Range<usize>, &&str))| {
        let is_reason = reason.as_ref().is_some_and(|reason| reason.start < clause.end && clause.start < reason.end);
        let follows = |distance: usize| complains(at.checked_sub(distance));
        let matched = known.iter().filter(|(_, words)| words.start < clause.end && clause.start < words.end);
        let has_cause = matched.clone().any(|(entry, _)| matches!(entry.role(), Role::Cause | Role::Generic));
        match repeats(at) {
            _ if at == 0 => Weight::Beginning,
            _ if has_cause => Weight::KnownCause,
            _ if !is_reason && matched.count() > 0 => Weight::KnownFailure,
            Some((first, _)) if first == at => Weight::Context,
            Some(_) => Weight::Boilerplate,
            None if is_trace(text) => Weight::Boilerplate,
            None if is_reason => Weight::Reason,
            None if complains(Some(at)) || (follows(1) || follows(2)) && text.len() <= MAX_VALUE_BYTES => Weight::Complaint,
            None if follows(1) || complains(Some(at + 1)) || at + 1 == clauses.len() => Weight::Context,
            None => Weight::Other,
        }
    };
    clauses.iter().zip(&texts).enumerate().map(weight).collect()
}

/// The letters of a clause without quoted names, so that the items of a list compare equal. Empty for a bare value.
fn shape(clause: &str) -> String {
    let unquoted = clause.split('"').step_by(2);
    unquoted.flat_map(str::chars).filter(|character| character.is_alphabetic()).collect()
}

/// Three rows of a terminal. A shorter quote is often cut into fragments.
pub const MAX_PROOF_BYTES: usize = 190;
const MAX_LONG_PROOF_BYTES: usize = 300;

/// A line as short as it can be without losing words that the catalogue has read.
pub fn shorten_proof(line: &str) -> String {
    let short = shorten_quote(line, MAX_PROOF_BYTES);
    let is_kept = |words: Range<usize>| line.get(words).is_none_or(|words| short.contains(words.trim()));
    if !short.contains('…') || fixed_words(line).into_iter().all(|(_, words)| is_kept(words)) {
        return short;
    }
    shorten_quote(line, MAX_LONG_PROOF_BYTES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_item_that_differs_is_kept() {
        let refusals =
            |names: &str| names.split(' ').map(|name| format!("policy \"{name}\": Forbidden: not granted, ")).collect::<Vec<_>>().concat();
        let line =
            format!("Error creating: [{}spec.replicas: Invalid value: 77: must be below 9, {}]", refusals("a b c d"), refusals("e f g h"));
        let short = shorten_quote(&line, 160);
        assert!(short.starts_with("Error creating: ") && short.contains("spec.replicas: Invalid value: 77: must be below 9"), "{short}");
    }

    #[test]
    fn the_error_between_fields_and_a_stack_trace_is_kept() {
        let fields = ('a'..='t').map(|name| format!("\"{name}\":\"some value\",")).collect::<Vec<_>>().concat();
        let trace = "main.run\\n\\t/src/main.go:12\\n".repeat(20);
        let short = shorten_quote(&format!("{{{fields}\"error\":\"open /etc/key: permission denied\",\"stacktrace\":\"{trace}\"}}"), 160);
        assert!(short.contains("open /etc/key: permission denied"), "{short}");
    }

    #[test]
    fn the_words_of_a_known_cause_are_kept() {
        let steps = ('a'..='t').map(|name| format!("failed to run step {name}: ")).collect::<Vec<_>>().concat();
        let line = format!("Failed to create pod sandbox: {steps}dial unix /run/ovn-cni-server.sock: connect: connection refused");
        let short = shorten_quote(&line, 160);
        assert!(short.contains("ovn-cni-server.sock: connect: connection refused"), "{short}");
    }

    #[test]
    fn any_line_fits() {
        for line in ["x".repeat(999), "节点，".repeat(200), "a: ".repeat(300), "failed to do it: word ".repeat(40), " ".repeat(500)] {
            assert!(shorten_quote(&line, 200).len() <= 200, "{line}");
        }
        assert_eq!(shorten_quote("a    b", 200), "a    b");
    }
}
