//! Damage: runs of spaces, a lost closing quote, or a line cut after its decisive words do not lose a known message.

use porthole_catalogue::{Circumstances, find};

use super::*;

fn meaning(text: &str) -> Option<&'static str> {
    find(text, Circumstances::default()).map(|it| it.entry.id)
}

#[test]
fn runs_of_spaces_do_not_change_the_meaning() {
    check(&samples(), select(&["  ", "   ", "\t"][..]), |sample, gap| {
        let (whole, damaged) = (meaning(sample)?, meaning(&sample.replace(' ', gap)));
        (damaged != Some(whole)).then(|| format!("{damaged:?}"))
    });
}

#[test]
fn a_lost_closing_mark_does_not_change_the_first_answer() {
    let closed: Vec<_> = samples().into_iter().filter(|(_, sample)| sample.ends_with(['"', '\'', '`', ')', ']'])).collect();
    check(&closed, Just(()), |sample, ()| {
        let first = |text: &str| diagnose(&[text]).findings.first().map(|it| it.rule.clone());
        let (whole, damaged) = (first(sample)?, first(&sample[..sample.len() - 1]));
        (damaged != Some(whole)).then(|| format!("{damaged:?}"))
    });
}

#[test]
fn a_line_that_a_pager_cut_in_its_last_words_keeps_a_meaning() {
    let ends_with_long_literal = |entry: Definition| {
        let endings = entry.patterns.iter().filter_map(|it| it.rsplit(['}', '…']).next()).filter(|it| it.len() >= 40 && it.is_ascii());
        // Without its status code, a message could mean something else.
        let endings = endings.filter(|it| !it.ends_with(char::is_numeric));
        let sample =
            entry.samples.iter().find(|sample| endings.clone().any(|it| sample.ends_with(it) && !it.contains(['"', '\'', '`'])))?;
        Some((entry.id.clone(), sample.clone()))
    };
    let inputs: Vec<_> = definitions().filter(is_alarm).filter_map(ends_with_long_literal).collect();
    check(&inputs, 2..8_usize, |sample, lost| {
        meaning(sample)?;
        let cut = format!("{}>", &sample[..sample.len() - lost]);
        meaning(&cut).is_none().then_some(cut)
    });
}

#[test]
fn a_message_that_was_wrapped_at_a_space_keeps_its_answer() {
    check(&carriers::distinct_causes(), 72..90_usize, |sample, width| {
        let (mut copy, mut column) = (String::new(), 0);
        for word in sample.split_inclusive(' ') {
            if column > 0 && column + word.len() > width {
                copy.push('\n');
                column = 0;
            }
            copy += word;
            column += word.len();
        }
        carriers::changed_answer(sample, &copy)
    });
}
