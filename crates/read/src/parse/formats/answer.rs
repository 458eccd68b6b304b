//! The user's yes or no to a question that no output settles. It is written below the command like any output, so that saving, sharing and
//! undo need no special case.
//!
//! ```text
//! $ ls /var/lib/etcd/member
//! Porthole: no
//! ```

use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};

pub(crate) const FORMAT: Answer = Answer;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Answer;

/// Whether the answer is yes; `None` if the line is not an answer.
fn parse_answer(line: &str) -> Option<bool> {
    match line.trim().strip_prefix("Porthole: ")? {
        "yes" => Some(true),
        "no" => Some(false),
        _ => None,
    }
}

impl Format for Answer {
    fn matches(&self, look: Lookahead<'_>, _context: &Context) -> bool {
        parse_answer(look.text(0)).is_some()
    }

    fn open(&self, look: Lookahead<'_>, _context: &Context) -> Opened {
        Opened::Lines(Box::new(Word { yes: parse_answer(look.text(0)) == Some(true), read: false }))
    }
}

struct Word {
    yes: bool,
    read: bool,
}

impl Reading for Word {
    fn read_lines(&mut self, _look: Lookahead<'_>, _sink: &mut dyn Sink) -> usize {
        usize::from(!std::mem::replace(&mut self.read, true))
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        let words =
            if self.yes { phrase!("your answer: yes", "你的回答：是") } else { phrase!("your answer: no", "你的回答：否") };
        Part::new("answer", u32::from(self.yes), words)
    }
}
