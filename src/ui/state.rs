//! What the page shows, and the one pure function that changes it. Touches no browser: effects read this and act.

mod address;
pub mod analysis;
mod diagram;
pub mod headline;
mod highlighted;
mod inputs;
pub mod msg;
pub mod on_demand;
pub mod view;
mod walk;

#[cfg(test)]
mod tests;

#[doc(hidden)]
pub use crate::compat::paths::ui_state::*;

use std::rc::Rc;

use crate::base::i18n::{Lang, Phrase};
use crate::layout::request::Grouping;
use crate::model::part::PartId;
use crate::redact::aliases::HideOptions;
use crate::redact::hit::Tally;
use crate::ui::drill::state::{Drilling, Question};
use crate::ui::input::Input;
use crate::ui::lesson::class_state::Class;
use crate::ui::lesson::homework::Homework;
use crate::ui::lines::Lines;
use crate::ui::route::Look;
use crate::ui::saved::state::Keeping;
use crate::ui::state::analysis::Analysis;
use crate::ui::state::msg::Msg;
use crate::ui::state::on_demand::Answers;
use crate::ui::state::view::View;
use crate::ui::table::state::TableState;
use crate::ui::theme::Theme;
use crate::ui::whatif::state::WhatIf;
use crate::ui::worker::fault::Fault;
use crate::ui::worker::state::AnalysisOptions;

/// All that the page shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AppState {
    /// The reader's language.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// What the user gave, in order.
    pub inputs: Vec<Input>,
    /// What they are compared with.
    pub beside: Vec<Input>,
    /// The inputs with which a later round of the conversation began, by number.
    pub rounds: Vec<u32>,
    /// The session before the last removal, to be brought back by undo.
    pub before: Option<Rc<Self>>,
    /// What the browser stores for the page.
    pub keeping: Keeping,
    /// Inputs that were too large to take.
    pub refused: Vec<Input>,
    /// The payload of the link that was opened, as long as nothing was added or taken away since.
    pub payload: Option<Rc<str>>,
    /// Which version shared one of the inputs, and the payload of the link that it came in.
    pub shared_by: Option<(String, Option<Rc<str>>)>,
    /// What is hidden in all that leaves the page, beside secrets.
    pub hide: HideOptions,
    /// The secrets that each text holds, once they were looked for.
    pub secrets: Rc<[Vec<Tally>]>,
    /// So many secrets in the text the reader knows of.
    pub secrets_known: u32,
    /// How the inputs are to be looked at.
    pub wish: AnalysisOptions,
    /// Whether an analysis runs.
    pub run: Run,
    /// Number of the newest analysis asked for; results of older ones are dropped.
    pub run_no: u32,
    /// The newest result.
    pub analysis: Option<Rc<Analysis>>,
    /// What else the worker has told of it.
    pub told: Answers,
    /// What fills the page.
    pub view: View,
    /// By what nodes are grouped.
    pub grouping: Grouping,
    /// What is looked for.
    pub find: String,
    /// Where the camera stands, once the reader has moved it.
    pub look: Option<Look>,
    /// The width and height of the room for the architecture, in CSS pixels, once it was measured.
    pub room: Option<(u32, u32)>,
    /// Groups that are not folded as they begin.
    pub toggled: Vec<PartId>,
    /// Which rows of the table are looked at.
    pub table: TableState,
    /// The selected part.
    pub selected: Option<PartId>,
    /// The entry of the reference that is looked at, by name; empty for its list.
    pub reference: Option<String>,
    /// The incident whose card is open.
    pub incident: Option<usize>,
    /// Whether the reader chose that incident, so that the picture points it out.
    pub tracing: bool,
    /// The drawer with the user's own text, when open.
    pub drawer: Option<Place>,
    /// Lines of the user's text that have come.
    pub lines: Lines,
    /// The questions of the lesson, and what was answered.
    pub homework: Homework,
    /// The class that is being given.
    pub class: Option<Class>,
    /// The failure that is played through.
    pub whatif: Option<WhatIf>,
    /// The drill that is played, in the place of everything else.
    pub drill: Option<Drilling>,
    /// What the reader asks in a drill about this cluster.
    pub drill_question: Question,
    /// The finding that is about to be set aside, by its place in the report, and what was typed so far of the reason.
    pub dismissing: Option<(usize, String)>,
    /// The findings that are unfolded, by column and place in the report.
    pub unfolded: Vec<(Column, usize)>,
    /// The command that was copied a moment ago.
    pub copied: Option<Rc<str>>,
    /// What was copied last: the next paste most likely is what it prints.
    pub asked: Option<Rc<str>>,
    /// Pastes that came after a command was copied, by number, with that command.
    pub ran: Vec<(u32, Rc<str>)>,
    /// What became of the last file that was asked for.
    pub exported: Option<Phrase>,
    /// The layer on top of the page.
    pub overlay: Option<Overlay>,
    /// Whether files hang over the page.
    pub dropping: bool,
    /// Whether the browser prints.
    pub printing: bool,
}

/// Whether an analysis runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Run {
    /// Nothing to do, or done.
    #[default]
    Idle,
    /// In the worker.
    Busy,
    /// Ended by the user.
    Cancelled,
    /// Ended by a fault.
    Failed(Fault),
}

/// A layer on top of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overlay {
    /// The keys of the keyboard.
    Keys,
    /// Adding more output.
    Add,
    /// Handing on what is shown.
    Share,
    /// What the browser stores.
    Saved,
    /// Giving the output to compare with.
    Compare,
    /// What Porthole is, and the licences.
    About,
    /// Clusters to practise on.
    Gallery,
    /// Making a drill of this cluster.
    Drill,
}

/// A column that lists findings; one of them can stand in both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    /// On the left: all that belong to no incident.
    Findings,
    /// On the right: those about the selected part.
    Details,
}

/// What the drawer points at.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// Which source.
    pub source: u32,
    /// First and last line to mark, 1-based; `None` for the top.
    pub lines: Option<(u32, u32)>,
    /// Counts up with each request, so that asking for the same line scrolls there again.
    pub asked: u32,
}

/// The state after a message.
pub fn update(state: &AppState, msg: Msg) -> AppState {
    let mut next = state.clone();
    match msg {
        Msg::Lang(lang) => next.lang = lang,
        Msg::Theme(theme) => next.theme = theme,
        Msg::Offered(inputs) => next.offer(inputs),
        Msg::Opened(opened) => next.open_shared(*opened),
        Msg::Noted(input, notes) => next.take_notes(input, *notes),
        Msg::Remove(ids) => next.remove(|input| ids.contains(&input.id)),
        Msg::Clear => next.remove(|_| true),
        Msg::Undo if next.can_undo() => next.bring_back(),
        Msg::Undo => {}
        Msg::Keep(msg) => next.keep(msg),
        Msg::Compare(inputs) => next.compare(inputs),
        Msg::Older(older) => next.look_again(|wish| wish.older = older),
        Msg::Turn => next.look_again(|wish| wish.turned = !wish.turned),
        Msg::DismissRefusals => next.refused.clear(),
        Msg::Hide(hide) => next.hide = hide,
        Msg::Secrets(run, secrets) if next.analysis.as_ref().is_some_and(|it| it.run == run) => next.secrets = secrets.into(),
        Msg::Secrets(..) => {}
        Msg::SecretsKnown(count) => next.secrets_known = count,
        Msg::Cancel if next.run == Run::Busy => {
            next.run = Run::Cancelled;
            next.run_no += 1;
        }
        Msg::Cancel => {}
        Msg::Again => next.start(),
        Msg::Cluster(cluster) => next.look_again(|wish| wish.cluster = cluster),
        Msg::Correct(correction) => next.correct(correction),
        Msg::Dismissing(finding) => next.dismissing = finding,
        Msg::Dismiss(dismissal) => next.dismiss(dismissal),
        Msg::Restore(place) => next.restore(place),
        Msg::Analysed(analysis, told) => next.receive(analysis, told),
        Msg::Told(run, told) => next.receive_answer(run, told),
        Msg::Failed(run, fault) if run == next.run_no => next.run = Run::Failed(fault),
        Msg::Failed(..) => {}
        Msg::View(view) => {
            next.view = view;
            next.look = None;
        }
        Msg::Look(look) => next.look = look,
        Msg::Find(words) => next.find = words,
        Msg::Group(grouping) => {
            next.grouping = grouping;
            next.toggled.clear();
        }
        Msg::Toggle(group) => next.toggle(group),
        Msg::Room(width, height) => next.room = Some((width, height)),
        Msg::Namespace(name) => next.filter(name),
        Msg::Table(msg) => next.table.apply(msg),
        Msg::Refer(name) => {
            next.reference = name;
            next.find.clear();
        }
        Msg::Select(part) => next.point_at(part),
        Msg::Incident(incident) => {
            next.look = None;
            next.incident = incident;
            next.tracing = incident.is_some();
        }
        Msg::Walk(turn) => next.walk(turn),
        Msg::Show(span) => next.show(span),
        Msg::Open(source, lines) => next.open(source, lines),
        Msg::CloseDrawer => next.drawer = None,
        Msg::Lines { run, came } => {
            if next.analysis.as_ref().is_some_and(|analysis| analysis.run == run) {
                for (source, from, lines) in came {
                    next.lines.add(source, from, lines);
                }
            }
        }
        Msg::Homework(msg) => next.work(msg),
        Msg::Class(msg) => next.teach(msg),
        Msg::WhatIf(msg) => next.play(msg),
        Msg::Drill(msg) => next.investigate(*msg),
        Msg::Fold(column, index) => next.fold(column, index),
        Msg::Copied(command) => {
            next.asked = Some(command.clone());
            next.copied = Some(command);
        }
        Msg::CopyTold(command) => {
            if next.copied == Some(command) {
                next.copied = None;
            }
        }
        Msg::Exported(said) => next.exported = Some(said),
        Msg::Overlay(overlay) => next.overlay = overlay,
        Msg::Dropping(dropping) => next.dropping = dropping,
        Msg::Printing(printing) => next.printing = printing,
        Msg::Escape => next.escape(),
        Msg::Routed(route) => next.follow(route),
    }
    // Whoever gives more output wants to see what it says.
    if next.inputs != state.inputs {
        next.reference = None;
    }
    next.settle_view();
    next.draw_course();
    // A column that shows something else begins folded.
    if next.view != state.view {
        next.unfolded.retain(|(column, _)| *column != Column::Findings);
    }
    if next.selected != state.selected {
        next.unfolded.retain(|(column, _)| *column != Column::Details);
    }
    if next.selected.is_none() {
        next.told.explanation = None;
    }
    next
}

impl AppState {
    fn fold(&mut self, column: Column, index: usize) {
        match self.unfolded.iter().position(|it| *it == (column, index)) {
            Some(at) => drop(self.unfolded.swap_remove(at)),
            None => self.unfolded.push((column, index)),
        }
    }

    fn receive(&mut self, analysis: Rc<Analysis>, told: Answers) {
        if analysis.run != self.run_no || self.run != Run::Busy {
            return;
        }
        self.run = Run::Idle;
        self.lines = Lines::default();
        self.secrets = Rc::default();
        let sources = |analysis: &Analysis| analysis.brief.sources.iter().map(|it| (it.name.clone(), it.lines)).collect::<Vec<_>>();
        if self.analysis.as_ref().is_none_or(|before| sources(before) != sources(&analysis)) {
            self.drawer = None;
        }
        self.wish.cluster = analysis.brief.shown;
        self.unfolded.clear();
        self.drill_question = Question::default();
        self.dismissing =
            self.dismissing.take().and_then(|(at, reason)| Some((analysis.find_same(self.analysis.as_ref()?.finding(at)?)?, reason)));
        if let Some(part) = &self.selected
            && !analysis.knows(part)
        {
            self.selected = None;
        }
        self.incident = self.same_incident(&analysis);
        let run = analysis.run;
        self.analysis = Some(analysis);
        // What was told of the result before points into that one.
        self.told = Answers::default();
        self.receive_answer(run, told);
    }

    /// A part outside of the traced incident ends the tracing: the reader has turned to something else.
    pub(crate) fn select(&mut self, part: Option<PartId>) {
        if part.as_ref().is_none_or(|part| !self.highlighted().contains(part)) {
            self.tracing = false;
        }
        if part.is_some() {
            self.reference = None;
        }
        self.selected = part;
    }

    /// Closes the topmost thing.
    fn escape(&mut self) {
        if self.overlay.take().is_some() || self.drawer.take().is_some() || self.reference.take().is_some() {
            return;
        }
        if self.drill.is_some() {
            return;
        }
        if self.selected.is_none() {
            self.whatif = None;
        }
        self.select(None);
    }
}
