//! Answers calls about a drill, each of which names it by its payload. The last one stays read.

use crate::base::i18n::Phrase;
use crate::phrase;
use crate::teach::drill::Drill;
use crate::teach::drill::exercise::{Exercise, Reply};
use crate::teach::drill::sheet::{Opened, Sheet};

/// See the module.
#[derive(Debug, Default)]
pub struct Player {
    last: Option<(String, Exercise)>,
}

impl Player {
    fn exercise(&mut self, payload: &str) -> Result<&Exercise, Phrase> {
        let exercise = match self.last.take().filter(|(of, _)| of == payload) {
            Some((_, exercise)) => exercise,
            None => Exercise::new(Drill::of_link(payload).map_err(|flaw| flaw.phrase())?),
        };
        Ok(&self.last.insert((payload.to_owned(), exercise)).1)
    }

    /// What there is to say about the drill, or why it cannot be played.
    pub fn open(&mut self, payload: &str) -> Opened {
        match self.exercise(payload) {
            Err(why) => Opened::flawed(why),
            Ok(it) if !it.is_playable() => Opened::flawed(phrase!(
                "This drill contains no kubectl output, so there is nothing to investigate.",
                "这个演练中没有 kubectl 输出，因此没有可供排查的内容。",
            )),
            Ok(it) => Opened { flaw: None, sheet: Some(Sheet::new(it)) },
        }
    }

    /// The answer to a command.
    pub fn ask(&mut self, payload: &str, command: &str) -> Reply {
        self.exercise(payload).map_or_else(|note| Reply { note, failed: true, ..Reply::default() }, |it| it.ask(command))
    }

    /// What may stand in the place of the last word of a command.
    pub fn complete(&mut self, payload: &str, command: &str) -> Vec<String> {
        self.exercise(payload).map(|it| it.complete(command)).unwrap_or_default()
    }
}
