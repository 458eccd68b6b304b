//! Details of a result that are fetched from the worker only when the page shows them.

use std::collections::BTreeSet;
use std::rc::Rc;

use porthole_explain::explanation::Explanation;
use porthole_explain::incident::Group;
use porthole_explain::whatif::Course;
use porthole_explain::whatif::failure::Failure;
use porthole_layout::diagram::DiagramRequest;
use porthole_layout::request::{LayoutRequest, Picture};
use porthole_layout::table::{Rows, RowsRequest};
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_teach::drill::sheet::Made;
use porthole_teach::lesson::{Question, Step};

use crate::ui::diagram::sheet::Sheet;
use crate::ui::lesson::excerpts::Excerpt;
use crate::ui::lesson::homework::without_states;
use crate::ui::state::view::View;
use crate::ui::state::{AppState, Overlay, Run};
use crate::ui::worker::sharing::DrillOrder;

/// The details fetched for the current result. Most are stored with their request, and stay until the next response so that
/// nothing flickers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answers {
    /// The explanation of the selected part.
    pub explanation: Option<Rc<Explanation>>,
    /// The stages of an incident, with its index.
    pub fault: Option<(usize, Rc<[Group]>)>,
    /// The course of a what-if, with its failures.
    pub course: Option<(Vec<Failure>, Rc<Course>)>,
    /// The questions of the lesson.
    pub questions: Option<Rc<[Question]>>,
    /// The output that each of them is about.
    pub excerpts: Option<Rc<[Vec<Excerpt>]>>,
    /// The steps of the guided lesson.
    pub steps: Option<Rc<[Step]>>,
    /// The scene of a view other than the architecture.
    pub picture: Option<(LayoutRequest, Sheet)>,
    /// The architecture, laid out for the available space.
    pub diagram: Option<(DiagramRequest, Sheet)>,
    /// The same scene without states, if it arrived during the homework.
    pub quiet_diagram: Option<Sheet>,
    /// The search results, with their query.
    pub found: Option<(String, Rc<BTreeSet<ObjectRef>>)>,
    /// Rows of the table.
    pub rows: Option<(RowsRequest, Rc<Rows>)>,
    /// A drill made from this cluster, with the choices for it.
    pub drill: Option<(DrillOrder, Rc<Made>)>,
}

/// The details that the page needs and has not received yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Queries {
    /// The part to explain.
    pub part: Option<PartId>,
    /// The incident whose stages are needed.
    pub fault: Option<usize>,
    /// The failures to simulate.
    pub course: Option<Vec<Failure>>,
    /// The question set of the lesson.
    pub lesson: Option<u32>,
    /// Whether the steps of the guided lesson are needed.
    pub steps: bool,
    /// The scene of a view other than the architecture.
    pub picture: Option<LayoutRequest>,
    /// The architecture.
    pub diagram: Option<DiagramRequest>,
    /// The search query.
    pub find: Option<String>,
    /// Rows of the table.
    pub rows: Option<RowsRequest>,
    pub drill: Option<DrillOrder>,
}

impl AppState {
    /// The details that are still missing.
    pub fn wanted(&self) -> Queries {
        let explained = self.answers.explanation.as_ref().map(|it| &it.part);
        Queries {
            part: self.selected.clone().filter(|part| explained != Some(part)),
            fault: self.incident_of_selected().filter(|it| self.answers.fault.as_ref().is_none_or(|(of, _)| of != it)),
            course: self.whatif.as_ref().map(|it| it.failures.clone()).filter(|it| !it.is_empty() && self.course().is_none()),
            lesson: (self.view == View::Lesson && self.answers.questions.is_none()).then_some(self.homework.question_set().seed),
            // The lesson view needs the steps to print the teaching notes.
            steps: (self.class.is_some() || self.view == View::Lesson && self.answers.questions.is_some()) && self.answers.steps.is_none(),
            find: self.query().filter(|it| self.answers.found.as_ref().is_none_or(|(of, _)| of != it)).map(str::to_owned),
            picture: self.layout_request().filter(|it| self.answers.picture.as_ref().is_none_or(|(of, _)| of != it)),
            diagram: self.diagram_request().filter(|it| self.answers.diagram.as_ref().is_none_or(|(of, _)| of != it)),
            drill: (self.overlay == Some(Overlay::Drill))
                .then(|| DrillOrder { question: self.drill_question.settled.clone(), struck: self.struck.clone() })
                .filter(|it| self.answers.drill.as_ref().is_none_or(|(of, _)| of != it)),
            rows: self.rows_request().filter(|it| self.answers.rows.as_ref().is_none_or(|(of, _)| of != it)),
        }
    }

    /// Whether the stage has its first picture. The worker answers in order, so work that can wait is requested only after that.
    pub(crate) fn has_drawn(&self) -> bool {
        let is_covered = self.drill.is_some() || self.class.is_some();
        let has_stage = !is_covered && self.analysis.as_ref().is_some_and(|analysis| analysis.summary.understood());
        !has_stage || self.picture() != Some(Picture::Architecture) || self.answers.diagram.is_some()
    }

    /// The search query, unless it is blank.
    pub fn query(&self) -> Option<&str> {
        Some(self.find.trim()).filter(|it| !it.is_empty())
    }

    /// The search results; `None` without a query, or until the first results arrive.
    pub fn found(&self) -> Option<Rc<BTreeSet<ObjectRef>>> {
        self.query()?;
        self.answers.found.as_ref().map(|(_, found)| found.clone())
    }

    /// The request for the current view's scene; `None` for the architecture and the table.
    pub fn layout_request(&self) -> Option<LayoutRequest> {
        let picture = self.picture().filter(|it| *it != Picture::Architecture)?;
        Some(LayoutRequest { picture, grouping: self.grouping, toggled: self.toggled.clone(), narrow: false })
    }

    /// The request for the table's rows; `None` in other views.
    pub fn rows_request(&self) -> Option<RowsRequest> {
        (self.view == View::Table).then(|| self.table.request())
    }

    /// The scene to show; `None` until it has arrived.
    pub fn scene(&self) -> Option<Sheet> {
        match self.layout_request() {
            None => {
                let fitted = self.answers.diagram.as_ref().map(|(_, scene)| scene);
                match (fitted, self.hides_states()) {
                    (Some(scene), true) => self.answers.quiet_diagram.clone().or_else(|| Some(Sheet(without_states(scene)))),
                    (Some(scene), false) => Some(scene.clone()),
                    (None, _) if self.room.is_some() && self.run == Run::Idle => None,
                    (None, quiet) => self.analysis.as_ref().map(|it| Sheet(if quiet { it.quiet_scene() } else { it.scene.clone() })),
                }
            }
            Some(request) => self.answers.picture.as_ref().filter(|(of, _)| of.picture == request.picture).map(|(_, scene)| scene.clone()),
        }
    }

    /// The run and the queries to send to the worker now; `None` if there are none, or if the worker is busy or stopped.
    pub fn question(&self) -> Option<(u32, Queries)> {
        let run = self.analysis.as_ref().filter(|_| self.run == Run::Idle)?.run;
        Some((run, self.wanted())).filter(|(_, wanted)| *wanted != Queries::default())
    }

    /// Stores fetched details, unless they belong to another run or, for an explanation, to another selection.
    pub(super) fn receive_answer(&mut self, run: u32, answers: Answers) {
        if self.analysis.as_ref().is_none_or(|analysis| analysis.run != run) {
            return;
        }
        if let Some(it) = answers.explanation.filter(|it| Some(&it.part) == self.selected.as_ref()) {
            self.answers.explanation = Some(it);
        }
        if answers.found.is_some() {
            self.answers.found = answers.found;
        }
        if answers.picture.is_some() {
            self.answers.picture = answers.picture;
        }
        if let Some((request, scene)) = answers.diagram {
            self.answers.quiet_diagram = (self.view == View::Lesson).then(|| Sheet(without_states(&scene)));
            self.answers.diagram = Some((request, scene));
        }
        if answers.rows.is_some() {
            self.answers.rows = answers.rows;
        }
        self.answers.drill = answers.drill.or(self.answers.drill.take());
        self.answers.fault = answers.fault.or(self.answers.fault.take());
        self.answers.course = answers.course.or(self.answers.course.take());
        self.answers.steps = answers.steps.or(self.answers.steps.take());
        self.answers.questions = answers.questions.or(self.answers.questions.take());
        self.answers.excerpts = answers.excerpts.or(self.answers.excerpts.take());
    }
}

#[cfg(test)]
mod tests;
