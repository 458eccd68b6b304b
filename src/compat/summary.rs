//! The summary of an incident as earlier releases offered it, without access to the input.

use crate::base::i18n::Lang;
use crate::export::line::Line;
use crate::export::summary::summary_text;
use crate::report::Report;

/// Summarises the incident with this index, without its proof. Without incidents, gives the verdict.
#[deprecated(note = "it has no proof; `export::compose::summary::summary` gives the blocks of the whole short report")]
pub fn summary(report: &Report, incident: usize, lang: Lang) -> String {
    summary_text(report, incident, lang, &|span| Line { source: String::new(), number: span.line, text: String::new() })
}
