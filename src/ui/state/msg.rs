//! All that can happen to the page.

use std::rc::Rc;

use crate::base::i18n::{Lang, Phrase};
use crate::base::span::Span;
use crate::diagnose::dismissal::Dismissal;
use crate::layout::request::Grouping;
use crate::link::notes::Notes;
use crate::model::part::PartId;
use crate::parse::correction::Correction;
use crate::redact::aliases::HideOptions;
use crate::redact::hit::Tally;
use crate::ui::drill::state::DrillMsg;
use crate::ui::input::Input;
use crate::ui::lesson::class_state::ClassMsg;
use crate::ui::lesson::homework::HomeworkMsg;
use crate::ui::route::{Look, Route};
use crate::ui::saved::state::KeepMsg;
use crate::ui::state::analysis::Analysis;
use crate::ui::state::on_demand::Answers;
use crate::ui::state::view::View;
use crate::ui::state::{Column, Overlay};
use crate::ui::table::state::TableMsg;
use crate::ui::theme::Theme;
use crate::ui::whatif::state::WhatIfMsg;
use crate::ui::worker::fault::Fault;

/// One thing that happened.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// The reader chose a language.
    Lang(Lang),
    /// The reader chose light or dark.
    Theme(Theme),
    /// Output was pasted, dropped or chosen.
    Offered(Vec<Input>),
    /// Something that was shared takes the place of all inputs.
    Opened(Box<Opened>),
    /// How the texts of that input are to be looked at, as whoever shared them did.
    Noted(u32, Box<Notes>),
    /// What is to be hidden in all that leaves the page.
    Hide(HideOptions),
    /// These inputs are to go.
    Remove(Vec<u32>),
    /// All inputs are to go.
    Clear,
    /// What was removed last is to come back.
    Undo,
    /// Something happened to what the browser stores.
    Keep(KeepMsg),
    /// Compare with these as well; with nothing, if there are none.
    Compare(Vec<Input>),
    /// Of two outputs that are compared, show the older, or the newer.
    Older(bool),
    /// What was taken for the older output is the newer.
    Turn,
    /// The notice about inputs that are too large was read.
    DismissRefusals,
    /// The texts of that run hold these secrets.
    Secrets(u32, Vec<Vec<Tally>>),
    /// The notice about secrets was read, when there were so many.
    SecretsKnown(u32),
    /// The running analysis is to end.
    Cancel,
    /// The analysis is to run again.
    Again,
    /// Another cluster of the text is to be shown, by its place among them.
    Cluster(usize),
    /// The user says what a block is, or takes that back.
    Correct(Correction),
    /// The user asks to set a finding aside, by its place in the report, and types why; or thinks better of it.
    Dismissing(Option<(usize, String)>),
    /// The user sets a finding aside.
    Dismiss(Dismissal),
    /// The user takes a dismissal back, by its place among them.
    Restore(usize),
    /// The worker has read everything, and told this of it.
    Analysed(Rc<Analysis>, Answers),
    /// The worker has told more of the result of that run.
    Told(u32, Answers),
    /// The worker did not answer; the number is that of the run.
    Failed(u32, Fault),
    /// A tab was chosen.
    View(View),
    /// Something is looked for.
    Find(String),
    /// The reader has moved the camera; `None`: it stands as at first.
    Look(Option<Look>),
    /// Nodes are to be grouped by something else.
    Group(Grouping),
    /// A group is to fold, or to unfold.
    Toggle(PartId),
    /// The room for the architecture has this width and height, in CSS pixels.
    Room(u32, u32),
    /// The pictures are to show only this namespace, or all.
    Namespace(Option<String>),
    /// Something happened to the table.
    Table(TableMsg),
    /// An entry of the reference was chosen by name; empty for the list, `None` to close it.
    Refer(Option<String>),
    /// A part was chosen, or none.
    Select(Option<PartId>),
    /// An incident was chosen, or none.
    Incident(Option<usize>),
    /// To the next or previous incident.
    Walk(Turn),
    /// These bytes are to be shown in the text.
    Show(Span),
    /// A source is to be shown, with these lines marked.
    Open(u32, Option<(u32, u32)>),
    /// The text is to be hidden.
    CloseDrawer,
    /// Lines of the text have come.
    Lines {
        /// The run they belong to.
        run: u32,
        /// Lines that follow each other: of which source, the number of the first, and they.
        came: Vec<(u32, u32, Vec<String>)>,
    },
    /// Something happens to the homework.
    Homework(HomeworkMsg),
    /// Something happens in a class.
    Class(ClassMsg),
    /// Something happens to a failure that is played through.
    WhatIf(WhatIfMsg),
    /// Something happens in a drill, or to one that is being made.
    Drill(Box<DrillMsg>),
    /// A finding in a column is to unfold, or to fold again.
    Fold(Column, usize),
    /// That command is on the clipboard.
    Copied(Rc<str>),
    /// It was said for long enough that this command was copied.
    CopyTold(Rc<str>),
    /// A file was made, or could not be; in words.
    Exported(Phrase),
    /// A layer opens or closes.
    Overlay(Option<Overlay>),
    /// Files came over the page, or left it.
    Dropping(bool),
    /// The browser begins to print, or has done so.
    Printing(bool),
    /// The topmost thing is to close.
    Escape,
    /// The address changed.
    Routed(Route),
}

/// What was shared with the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opened {
    /// Its texts.
    pub input: Input,
    /// The payload, where it came in a link.
    pub payload: Option<Rc<str>>,
    /// How they are to be looked at.
    pub notes: Notes,
}

/// A direction through the incidents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// Onwards.
    Next,
    /// Back.
    Previous,
}
