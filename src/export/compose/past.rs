//! The check of a repair, and the story of an incident that is no longer open, as blocks.

use crate::diagnose::finding::{Finding, Step};
use crate::export::composer::Composer;
use crate::export::document::Block;
use crate::export::past_incident::sections;
use crate::export::words;

impl Composer<'_> {
    /// A check is printed even if the text has an older output of its command.
    pub(super) fn check(&mut self, steps: &[Step]) {
        if !steps.is_empty() {
            self.label(words::CHECK_REPAIR);
            self.commands(steps.iter());
        }
    }

    pub(super) fn past_incident(&mut self, note: &Finding, is_full: bool) {
        let Some(past) = note.past_incident() else { return };
        let text = self.translate(&note.title);
        self.blocks.push(Block::Heading { severity: None, text });
        for section in sections(note, past) {
            self.label(section.label);
            for sentence in section.sentences {
                self.item(0, sentence);
            }
            if is_full || !section.is_proof {
                self.quotes(section.lines.into_iter(), usize::MAX);
            }
        }
        if is_full && !note.why.en.is_empty() {
            self.label(words::WHY);
            self.paragraph(&note.why);
        }
        self.check(&note.next);
    }
}
