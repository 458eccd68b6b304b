//! Builds the blocks of a report or a comparison from printable text.

use std::rc::Rc;

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_diagnose::render::quote::shorten_quote;
use porthole_diagnose::result::finding::{Finding, Place, Step};
use porthole_diagnose::views::search::Search;
use porthole_session::report::SourceReport;
use porthole_session::report::outputs::Outputs;

use crate::clean::printable;
use crate::diff::{Hunk, hunks};
use crate::document::{Block, Command, Quotation};
use crate::line::Quote;
use crate::words;

/// Longest quoted line: a wide table fits, a log line of JSON is shortened.
pub(super) const MAX_QUOTED_CHARS: usize = 300;
/// Longest running text. Only a name from a hostile paste is longer.
pub(super) const MAX_PROSE_CHARS: usize = 2_000;

/// The blocks so far, in one language.
pub(super) struct Composer<'a> {
    pub lang: Lang,
    pub quote: Quote<'a>,
    pub blocks: Vec<Block>,
    pub inputs: &'a [SourceReport],
    /// What the inputs contain, which is not suggested again.
    pub outputs: Outputs<'a>,
    /// That of the cluster which is being written.
    pub search: Rc<Search>,
    /// Whether the next step is the only command to print.
    pub is_short: bool,
}

impl<'a> Composer<'a> {
    pub(crate) fn new(lang: Lang, quote: Quote<'a>) -> Self {
        Self::with_inputs(lang, quote, &[])
    }

    pub(crate) fn with_inputs(lang: Lang, quote: Quote<'a>, inputs: &'a [SourceReport]) -> Self {
        Self { lang, quote, blocks: Vec::new(), inputs, outputs: Outputs::new(inputs), search: Rc::default(), is_short: false }
    }

    pub(crate) fn translate(&self, phrase: &Phrase) -> String {
        printable(phrase.get(self.lang), MAX_PROSE_CHARS)
    }

    pub(crate) fn heading(&mut self, text: Text) {
        self.blocks.push(Block::Heading { severity: None, text: text.get(self.lang).to_owned() });
    }

    pub(crate) fn label(&mut self, text: Text) {
        self.blocks.push(Block::Label(text.get(self.lang).to_owned()));
    }

    pub(crate) fn paragraph(&mut self, phrase: &Phrase) {
        let text = self.translate(phrase);
        if !text.is_empty() {
            self.blocks.push(Block::Paragraph(text));
        }
    }

    pub(crate) fn item(&mut self, depth: usize, phrase: &Phrase) {
        let text = self.translate(phrase);
        self.blocks.push(Block::Item { depth, text });
    }

    /// Ends a list that shows only the first of its items.
    pub(crate) fn count_rest(&mut self, all: usize, shown: usize) {
        if all > shown {
            self.item(0, &phrase!("… and {n} more", "……还有 {n} 项", n = all - shown));
        }
    }

    /// The fix of a finding as a diff, if it has one.
    pub(crate) fn diff(&mut self, finding: &Finding) {
        let quotation = |hunk: &Hunk| {
            let rows = hunk.rows().into_iter().map(|(sign, text)| printable(&format!("{sign} {text}"), MAX_PROSE_CHARS) + "\n");
            Quotation { place: printable(&hunk.place(), MAX_QUOTED_CHARS), text: rows.collect(), note: String::new() }
        };
        let quotations: Vec<Quotation> = hunks(finding, self.quote).iter().map(quotation).collect();
        if !quotations.is_empty() {
            self.blocks.push(Block::Quotes(quotations));
        }
    }

    /// The line at which a span begins; `note` is printable already.
    pub(crate) fn quotation(&self, span: Span, note: String) -> Quotation {
        let line = (self.quote)(span);
        let place = printable(&format!("{}:{}", line.source, line.number), MAX_QUOTED_CHARS);
        Quotation { place, text: printable(&shorten_quote(line.text.trim_end(), MAX_QUOTED_CHARS), MAX_QUOTED_CHARS), note }
    }
}

/// A step as it is printed, with a mark if it makes changes.
pub(super) fn command(step: &Step, lang: Lang) -> Command {
    let purpose = printable(step.purpose.get(lang), MAX_PROSE_CHARS);
    let purpose = match (step.safe, lang) {
        (true, _) => purpose,
        (false, Lang::En) => format!("{purpose} ({})", words::CHANGES.en()),
        (false, Lang::Zh) => format!("{purpose}（{}）", words::CHANGES.zh()),
    };
    let node = match &step.place {
        Place::Kubectl => None,
        Place::Node(name) => Some(printable(name, MAX_QUOTED_CHARS)),
    };
    Command { node, command: printable(&step.command, MAX_PROSE_CHARS), purpose }
}
