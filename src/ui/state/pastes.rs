//! The user's pastes and drops as steps: what each was taken for, and Undo and Redo.

use porthole_base::i18n::Phrase;

use crate::ui::input::{Input, Origin, ids};
use crate::ui::state::AppState;
use crate::ui::worker::further_input::{Examined, Screen};

/// The receipt offers this many other commands.
const MAX_ALTERNATIVES: usize = 2;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pastes {
    /// The ids of the inputs of each paste that the worker has yet to examine, with the screen at that time.
    pub unexamined: Vec<(Vec<u32>, Screen)>,
    /// The command that an input is taken to be the output of, by its id.
    pub commands: Vec<(u32, String)>,
    /// The input that was examined last, and all commands whose output has its form.
    pub candidates: (u32, Vec<String>),
    /// The pastes that Undo has removed, the latest last.
    pub undone: Vec<Vec<Input>>,
    /// Why the last paste or drop was not added.
    pub refusal: Option<Phrase>,
    /// Whether the notice about the last removal is shown.
    pub has_notice: bool,
    /// Whether the last paste went into the field of a command.
    pub is_from_field: bool,
    /// The ids of the inputs when the session was last saved or opened.
    pub saved: Vec<u32>,
}

impl Pastes {
    pub fn command_of(&self, input: u32) -> Option<&str> {
        self.commands.iter().find(|(id, _)| *id == input).map(|(_, command)| command.as_str())
    }

    /// The commands that an input may be the output of, beside the one that it is taken for.
    pub fn alternatives(&self, input: u32) -> impl Iterator<Item = &str> {
        let all = self.candidates.1.iter().map(String::as_str).filter(move |_| self.candidates.0 == input);
        all.filter(move |command| Some(*command) != self.command_of(input)).take(MAX_ALTERNATIVES)
    }
}

impl AppState {
    /// The ids of the inputs that were added last, together.
    pub(crate) fn last_paste(&self) -> Vec<u32> {
        let start = self.inputs.iter().rposition(|input| self.rounds.contains(&input.id)).unwrap_or_default();
        self.inputs.iter().skip(start).map(|input| input.id).collect()
    }

    /// Notes that these inputs follow others, so that the worker examines them first.
    pub(super) fn begin_round(&mut self, inputs: &[Input], chosen: Option<String>) {
        self.rounds.extend(inputs.first().map(|input| input.id));
        if inputs.iter().all(|input| matches!(input.origin, Origin::Paste | Origin::File)) {
            let (incident, namespace) = (self.shown_incident().map(|(at, _)| at), self.incident_filter().map(str::to_owned));
            self.pastes.unexamined.push((ids(inputs), Screen { chosen, incident, namespace }));
        }
    }

    /// Takes the worker's answer about the first unexamined paste.
    pub(super) fn take_examined(&mut self, run: u32, examined: Examined) {
        if run != self.run_no || self.pastes.unexamined.is_empty() {
            return;
        }
        let (ids, _) = self.pastes.unexamined.remove(0);
        match (examined, ids.as_slice()) {
            (Examined::Unusable(why), _) => {
                self.inputs.retain(|input| !ids.contains(&input.id));
                self.rounds.retain(|id| !ids.contains(id));
                self.pastes.refusal = Some(why);
            }
            (Examined::Output(commands), [id]) => {
                self.pastes.commands.extend(commands.first().map(|command| (*id, command.clone())));
                self.pastes.candidates = (*id, commands);
            }
            (Examined::Output(_), _) => {}
        }
        self.start();
    }

    /// Takes an input for the output of another command, or of none.
    pub(super) fn take_for(&mut self, input: u32, command: Option<String>) {
        let before = self.pastes.commands.extract_if(.., |(id, _)| *id == input).map(|(_, command)| command).collect();
        if self.pastes.candidates.0 != input || self.pastes.candidates.1.is_empty() {
            self.pastes.candidates = (input, before);
        }
        self.pastes.commands.extend(command.map(|command| (input, command)));
        self.start();
    }

    /// Whether Undo would remove a paste. An example or a link that the session began with is none.
    pub fn can_undo_paste(&self) -> bool {
        let is_own = |input: &Input| matches!(input.origin, Origin::Paste | Origin::File);
        self.last_paste().len() < self.inputs.len() || self.inputs.first().is_some_and(is_own)
    }

    /// Undoes the last step, which is a removal or a paste.
    pub(super) fn undo(&mut self) {
        if self.can_undo() {
            self.pastes.has_notice = false;
            return self.bring_back();
        }
        if self.can_undo_paste() {
            let removed = self.inputs.split_off(self.inputs.len() - self.last_paste().len());
            self.pastes.undone.push(removed);
            (self.pastes.has_notice, self.wish.cluster) = (self.inputs.is_empty(), 0);
            self.start();
        }
    }

    pub(super) fn redo(&mut self) {
        let Some(inputs) = self.pastes.undone.pop() else { return };
        if let Some(first) = inputs.first().filter(|first| !self.inputs.is_empty() && !self.rounds.contains(&first.id)) {
            self.rounds.push(first.id);
        }
        self.inputs.extend(inputs);
        self.pastes.has_notice = false;
        self.start();
    }

    /// Whether closing the tab would lose several pastes.
    pub fn has_unsaved_pastes(&self) -> bool {
        let pastes = self.inputs.iter().chain(&self.beside).filter(|input| input.origin == Origin::Paste);
        pastes.clone().count() > 1 && pastes.into_iter().any(|input| self.saved_as.is_none() || !self.pastes.saved.contains(&input.id))
    }
}
