//! `porthole diff`: two paths → the changes between them.

use std::path::{Path, PathBuf};

use anstream::ColorChoice;
use porthole::base::i18n::{Lang, Phrase};
use porthole::base::span::Span;
use porthole::compare::compare;
use porthole::compare::comparison::{Comparison, Turn};
use porthole::diagnose::finding::Severity;
use porthole::export::compared::compose_comparison;
use porthole::export::json::compared::compared_json;
use porthole::export::line::Line;
use porthole::export::markdown::markdown;
use porthole::export::text::text;
use porthole::report::Report;
use porthole::session::Session;

use crate::options::{Diagnose, Format};
use crate::{
    FOUND, NOT_KUBECTL, WIDTH, analyze_with_progress, apply_masks, fail, gb18030, inputs, paint, print, unknown_rule, warn_of_stops,
    warn_of_unused_masks,
};

/// Compares the two paths.
pub fn diff(options: &Diagnose, lang: Lang) -> u8 {
    if let Some(what) = unknown_rule(options) {
        return fail(&what, lang);
    }
    let [before, after] = options.paths.as_slice() else { return fail(&Phrase::default(), lang) };
    let sides = read(before, 0, options).and_then(|one| {
        let beyond = u32::try_from(one.1.sources.len()).unwrap_or(u32::MAX);
        Ok((one, read(after, beyond, options)?))
    });
    let ((one, first, masked_in_first), (other, second, masked_in_second)) = match sides {
        Ok(sides) => sides,
        Err(problem) => return fail(&problem, lang),
    };
    warn_of_unused_masks(&masked_in_first.iter().zip(masked_in_second).map(|(a, b)| a + b).collect::<Vec<_>>(), lang);
    warn_of_stops(&first, lang);
    warn_of_stops(&second, lang);
    let comparison = compare(&first, &second, false);
    let quote = |span: Span| {
        let of = if (span.source.0 as usize) < first.sources.len() { &one } else { &other };
        let (source, number, text) = of.line_text(span);
        Line { source, number, text }
    };
    let (before, after) = (before.to_string_lossy(), after.to_string_lossy());
    let (before, after) = (options.masks.apply(&before), options.masks.apply(&after));
    let names = if comparison.swapped { (&*after, &*before) } else { (&*before, &*after) };
    let blocks = || compose_comparison(&comparison, names, lang, &quote);
    let (page, color) = match options.format {
        Format::Json => match serde_json::to_string_pretty(&compared_json(&comparison, names, lang, &quote)) {
            Ok(page) => (page + "\n", ColorChoice::Never),
            Err(error) => return fail(&Phrase::untranslated(error.to_string()), lang),
        },
        Format::Markdown => (markdown(&blocks(), lang), ColorChoice::Never),
        Format::Text => (paint::paint(&text(&blocks(), lang, WIDTH)), options.color),
    };
    let understood = first.understood() && second.understood();
    print(&page, color, if understood { verdict(&comparison, options.fail_on) } else { NOT_KUBECTL })
}

/// Reads one side of the comparison, and counts the occurrences of each mask. Sources are numbered from `from`, so that spans of the two
/// sides never collide.
fn read(path: &Path, from: u32, options: &Diagnose) -> Result<(Session, Report, Vec<usize>), Phrase> {
    let mut session = Session::with_gb18030(gb18030::decoder);
    session.number_from(from);
    session.dismiss(options.dismissals.clone());
    for input in inputs::read(&[PathBuf::from(path)])? {
        session.add_origin(&input.name, input.origin);
    }
    let counts = apply_masks(&mut session, &options.masks);
    let report = analyze_with_progress(&mut session);
    Ok((session, report, counts))
}

/// The exit code of a comparison.
fn verdict(it: &Comparison, fail_on: Option<Severity>) -> u8 {
    let worse = |least: Severity| it.story.iter().any(|it| matches!(it.fate, Turn::New | Turn::Grown) && it.severity >= least);
    if fail_on.is_some_and(worse) { FOUND } else { 0 }
}
