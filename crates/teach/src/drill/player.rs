//! Serves requests about drills, which are identified by their link payload.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;

use crate::drill::Drill;
use crate::drill::exercise::{Exercise, Reply};
use crate::drill::sheet::{Opened, Sheet};

/// Caches the most recently used exercise.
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

    /// Returns the drill's sheet, or the reason why it cannot be played.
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

    /// Runs a command line in the drill.
    pub fn ask(&mut self, payload: &str, command: &str) -> Reply {
        self.exercise(payload).map_or_else(|note| Reply { note, failed: true, ..Reply::default() }, |it| it.ask(command))
    }

    /// Completions for the last word of a command.
    pub fn complete(&mut self, payload: &str, command: &str) -> Vec<String> {
        self.exercise(payload).map_or_default(|it| it.complete(command))
    }
}
