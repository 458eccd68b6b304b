//! Inputs that come and go; each change asks for an analysis.

use std::rc::Rc;

use crate::diagnose::dismissal::Dismissal;
use crate::link::notes::Notes;
use crate::parse;
use crate::parse::correction::Correction;
use crate::ui::input::{Input, Origin, TOO_LARGE};
use crate::ui::lines::Lines;
use crate::ui::state::msg::Opened;
use crate::ui::state::on_demand::Answers;
use crate::ui::state::view::View;
use crate::ui::state::{AppState, Overlay, Run};
use crate::ui::worker::state::AnalysisOptions;

impl AppState {
    /// Shows what was shared in place of what there is; that can be brought back.
    pub(super) fn open_shared(&mut self, opened: Opened) {
        // Back and Forward lead past the link again, while more may have been added to what it brought.
        let known = self.shared_by.as_ref().and_then(|(_, payload)| payload.as_ref());
        if known.is_some() && known == opened.payload.as_ref() {
            if self.inputs.len() == 1 {
                self.payload = opened.payload;
            }
            return;
        }
        self.before = (!self.inputs.is_empty()).then(|| Rc::new(self.remembered()));
        self.inputs = vec![opened.input];
        let by = self.look_as(opened.notes);
        let view = (self.view, self.selected.take(), self.find.clone());
        self.forget();
        (self.view, self.selected, self.find) = view;
        self.start();
        self.payload = opened.payload.clone();
        self.shared_by = Some((by, opened.payload));
    }

    /// Looks at what was shared as notes say, unless there are texts of the reader's own beside it.
    pub(super) fn take_notes(&mut self, input: u32, notes: Notes) {
        if self.inputs.iter().all(|it| it.id == input) {
            let by = self.look_as(notes);
            self.start();
            self.shared_by = Some((by, None));
        }
    }

    /// Takes over how texts are looked at; gives the version that noted it.
    fn look_as(&mut self, notes: Notes) -> String {
        let Notes { version, corrections, dismissals, cluster } = notes;
        self.wish = AnalysisOptions { corrections, dismissals, cluster, ..AnalysisOptions::default() };
        version
    }

    pub(super) fn offer(&mut self, inputs: Vec<Input>) {
        let (large, fit): (Vec<_>, Vec<_>) = inputs.into_iter().partition(|input| input.bytes >= TOO_LARGE);
        self.refused = large;
        self.dropping = false;
        if fit.is_empty() {
            return;
        }
        self.drill = None;
        if self.overlay == Some(Overlay::Compare) {
            return self.compare(fit);
        }
        if self.inputs.is_empty() {
            self.beside.clear();
            // It was looked for in the reference.
            self.find.clear();
        }
        // What was said of an input that is gone is not said of a new one that gets its name.
        let Self { wish, inputs: present, .. } = self;
        wish.corrections.retain(|it| present.iter().any(|input| input.contains_source(&it.source)));
        if !self.inputs.is_empty() {
            self.rounds.extend(fit.first().map(|input| input.id));
        }
        if let (Some(command), [input]) = (self.asked.take(), fit.as_slice()) {
            self.ran.push((input.id, command));
        }
        for mut input in fit {
            input.name = self.free_name(&input.name);
            self.inputs.push(input);
        }
        // Another text has come: only what was removed last can still be brought back, beside it.
        if let Some(before) = &mut self.before {
            Rc::make_mut(before).before = None;
        }
        self.overlay = None;
        self.wish.cluster = 0;
        self.start();
    }

    /// Takes more to compare with; ends the comparison, if there is nothing.
    pub(super) fn compare(&mut self, inputs: Vec<Input>) {
        if inputs.is_empty() {
            self.beside.clear();
        }
        if self.beside.is_empty() {
            (self.wish.older, self.wish.turned) = (false, false);
        }
        for mut input in inputs {
            input.name = self.free_name(&input.name);
            self.beside.push(input);
        }
        self.overlay = None;
        self.wish.cluster = 0;
        self.start();
    }

    /// Has the inputs looked at in another way.
    pub(super) fn look_again(&mut self, change: impl FnOnce(&mut AnalysisOptions)) {
        change(&mut self.wish);
        self.start();
    }

    /// `name`, with a number where another input has it.
    pub(crate) fn free_name(&self, name: &str) -> String {
        let taken = |name: &str| self.inputs.iter().chain(&self.beside).any(|input| input.name == name);
        let mut free = name.to_owned();
        let mut number = 2;
        while taken(&free) {
            free = format!("{name} ({number})");
            number += 1;
        }
        free
    }

    pub(super) fn remove(&mut self, gone: impl Fn(&Input) -> bool) {
        let (removed, kept): (Vec<_>, Vec<_>) = self.inputs.iter().cloned().partition(gone);
        if !removed.is_empty() {
            self.before = Some(Rc::new(self.remembered()));
            self.inputs = kept;
            self.wish.cluster = 0;
            if self.inputs.is_empty() {
                self.leave();
            }
            self.start();
        }
    }

    /// Sets a finding aside, in place of what was said of it before.
    pub(super) fn dismiss(&mut self, dismissal: Dismissal) {
        let dismissals = &mut self.wish.dismissals;
        dismissals.retain(|it| (&it.rule, &it.subject) != (&dismissal.rule, &dismissal.subject));
        dismissals.push(dismissal);
        self.start();
    }

    /// Takes a dismissal back, by its place among them.
    pub(super) fn restore(&mut self, place: usize) {
        if place < self.wish.dismissals.len() {
            self.wish.dismissals.remove(place);
            self.start();
        }
    }

    /// Takes what the user says of a block in place of what was said of it before; nothing said takes it back.
    pub(super) fn correct(&mut self, correction: Correction) {
        let corrections = &mut self.wish.corrections;
        corrections.retain(|it| (&it.source, it.line) != (&correction.source, correction.line));
        if correction.told != parse::correction::CorrectedFields::default() {
            corrections.push(correction);
        }
        self.start();
    }

    /// Asks for an analysis of what there is.
    pub(crate) fn start(&mut self) {
        self.run_no += 1;
        self.payload = None;
        if !self.inputs.iter().any(|it| it.origin == Origin::Shared) {
            self.shared_by = None;
        }
        if self.inputs.is_empty() {
            self.run = Run::Idle;
            self.forget();
        } else {
            self.run = Run::Busy;
        }
    }

    /// Drops all that belongs to a result.
    pub(super) fn forget(&mut self) {
        self.analysis = None;
        self.told = Answers::default();
        self.selected = None;
        self.incident = None;
        self.tracing = false;
        self.drawer = None;
        self.homework.answers.clear();
        self.unfolded.clear();
        self.toggled.clear();
        self.dismissing = None;
        self.lines = Lines::default();
        self.look = None;
        self.view = View::default();
    }
}
