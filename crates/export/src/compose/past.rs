//! The check of a repair, and the story of an incident that is no longer open, as blocks.

use porthole_base::phrase;
use porthole_diagnose::result::answer::Answer;
use porthole_diagnose::result::finding::{Finding, Step};

use crate::composer::Composer;
use crate::document::Block;
use crate::past_incident::sections;
use crate::words;

impl Composer<'_> {
    /// A check is printed even if the text has an older output of its command.
    pub(super) fn check(&mut self, steps: &[Step]) {
        if !steps.is_empty() {
            self.label(words::CHECK_REPAIR);
            self.commands(steps.iter());
        }
    }

    /// The commands of a check that need not be run again.
    pub(super) fn answered_checks(&mut self, answer: &Answer) {
        if !answer.check.answered.is_empty() {
            self.label(words::ALREADY_CHECKED);
        }
        for command in &answer.check.answered {
            self.item(0, &phrase!("`{command}`", "`{command}`", command = command));
        }
    }

    pub(super) fn past_incident(&mut self, note: &Finding, answer: &Answer, is_full: bool) {
        let text = self.translate(&answer.headline);
        self.blocks.push(Block::Heading { severity: None, text });
        for section in sections(answer) {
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
        self.answered_checks(answer);
        self.check(&answer.check.open);
    }
}
