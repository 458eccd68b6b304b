//! What the browser stores for the page, as far as the page shows it, and the way back to what was removed.

use std::rc::Rc;

use crate::base::i18n::{Phrase, Text};
use crate::ui::input::Input;
use crate::ui::lines::Lines;
use crate::ui::saved::session_file;
use crate::ui::state::on_demand::Answers;
use crate::ui::state::{AppState, Run};

/// What is known of the browser's storage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Keeping {
    /// The sessions that the reader saved, the newest first; `None` until they are listed.
    pub saved: Option<Rc<[Saved]>>,
    /// What became of the last that was asked for.
    pub outcome: Option<Text>,
    /// What a reload would lose, and why; until it was read.
    pub unkept: Option<Phrase>,
    /// Whether that was said already.
    pub warned: bool,
}

/// A session that the reader saved under a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Saved {
    /// By what the browser finds it.
    pub key: String,
    /// As the reader called it.
    pub name: String,
    /// When, in the reader's own way of writing it.
    pub made: String,
    /// How much room it takes.
    pub bytes: u64,
}

/// What can happen to it.
#[derive(Clone, Debug, PartialEq)]
pub enum KeepMsg {
    /// These are there.
    Listed(Rc<[Saved]>),
    /// Something was done, or could not be.
    Done(Text),
    /// Something would not outlive a reload.
    Unkept(Phrase),
    /// That was read.
    UnkeptRead,
    /// What was removed earlier is to come back, beside what there is now.
    BringBack,
    /// A saved session is to be shown: its memo, and the number for its first input.
    Open(Rc<str>, u32),
}

impl AppState {
    pub(crate) fn keep(&mut self, msg: KeepMsg) {
        match msg {
            KeepMsg::Listed(saved) => self.keeping.saved = Some(saved),
            KeepMsg::Done(outcome) => self.keeping.outcome = Some(outcome),
            KeepMsg::Unkept(why) if !self.keeping.warned => {
                self.keeping.unkept = Some(why);
                self.keeping.warned = true;
            }
            KeepMsg::Unkept(_) => {}
            KeepMsg::BringBack => self.bring_back(),
            KeepMsg::UnkeptRead => self.keeping.unkept = None,
            KeepMsg::Open(memo, first) => {
                let opened = session_file::read(&memo, first);
                let before = (!self.inputs.is_empty()).then(|| Rc::new(self.remembered()));
                self.become_session(opened);
                self.before = before;
                self.start();
            }
        }
    }

    /// Takes over another session; what is the page's own stays.
    fn become_session(&mut self, other: Self) {
        let Self { lang, theme, run_no, keeping, .. } = std::mem::take(self);
        *self = Self { lang, theme, keeping, run_no, ..other };
    }

    /// What is needed to bring this session back.
    pub(crate) fn remembered(&self) -> Self {
        Self { analysis: None, told: Answers::default(), lines: Lines::default(), run: Run::Idle, overlay: None, ..self.clone() }
    }

    /// Forgets the session, but for the way back.
    pub(crate) fn leave(&mut self) {
        let before = self.before.take();
        self.become_session(Self { before, ..Self::default() });
    }

    /// Whether nothing was read since something was removed, so that undo leads back exactly.
    pub fn can_undo(&self) -> bool {
        self.before.as_ref().is_some_and(|before| before.run_no.wrapping_add(1) == self.run_no)
    }

    /// Brings back what was removed. If all of it was, and nothing has come since, then with everything as it was; else beside
    /// what there is now.
    pub(crate) fn bring_back(&mut self) {
        let Some(before) = self.before.take() else { return };
        let present = |id: u32| self.inputs.iter().any(|it| it.id == id);
        let replaced = !before.inputs.iter().any(|it| present(it.id));
        if replaced && before.run_no.wrapping_add(1) == self.run_no {
            self.become_session((*before).clone());
        } else {
            for input in before.inputs.iter().filter(|it| !present(it.id)).cloned().collect::<Vec<_>>() {
                let name = self.free_name(&input.name);
                // What was said of it is said of a source by its name.
                let said = before.wish.corrections.iter().filter(|it| name == input.name && input.contains_source(&it.source));
                self.wish.corrections.retain(|it| !input.contains_source(&it.source));
                self.wish.corrections.extend(said.cloned());
                self.inputs.push(Input { name, ..input });
            }
            if replaced {
                self.wish.dismissals.extend(before.wish.dismissals.iter().cloned());
            }
            self.inputs.sort_by_key(|input| input.id);
            self.before = before.before.clone();
        }
        self.go_on(before.can_undo());
    }

    /// Has everything read; whether undo then leads on, to what was removed before.
    fn go_on(&mut self, undo: bool) {
        self.start();
        if let Some(before) = self.before.as_mut().filter(|_| undo) {
            Rc::make_mut(before).run_no = self.run_no.wrapping_sub(1);
        }
    }

    /// The session of a memo, about to be read, with those inputs whose text is there.
    pub fn from_memo(memo: &str, is_held: &dyn Fn(u32) -> bool) -> Self {
        let mut state = session_file::read(memo, 0);
        state.inputs.retain(|it| is_held(it.id));
        state.beside.retain(|it| is_held(it.id));
        state.go_on(state.can_undo());
        state
    }
}
