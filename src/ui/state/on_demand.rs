//! What the worker tells of a result only when it is to be shown, and what of that is still wanted.

use std::rc::Rc;

use crate::base::order::Set;
use crate::explain::explanation::Explanation;
use crate::explain::incident::Group;
use crate::layout::diagram::DiagramRequest;
use crate::layout::request::{LayoutRequest, Picture};
use crate::layout::table::{Rows, RowsRequest};
use crate::link::Handover;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::redact::aliases::HideOptions;
use crate::teach::drill::sheet::Made;
use crate::teach::lesson::{Question, Step};
use crate::ui::diagram::sheet::Sheet;
use crate::ui::lesson::homework::without_states;
use crate::ui::state::view::View;
use crate::ui::state::{AppState, Overlay, Run};
use crate::whatif::Course;
use crate::whatif::failure::Failure;

/// What has been told of the newest result.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answers {
    /// On the selected part; until that comes, on the one selected before, so that nothing flickers.
    pub explanation: Option<Rc<Explanation>>,
    /// What an incident looks like, and which; until the next comes, the one before.
    pub fault: Option<(usize, Rc<[Group]>)>,
    /// What follows from a failure, and from which.
    pub course: Option<(Vec<Failure>, Rc<Course>)>,
    /// The questions of the lesson.
    pub questions: Option<Rc<[Question]>>,
    /// The steps of the guided lesson.
    pub steps: Option<Rc<[Step]>>,
    /// Another picture than the architecture, and what was asked for; until the next comes, the one before.
    pub picture: Option<(LayoutRequest, Sheet)>,
    /// The architecture for a room, and what was asked for; until the next comes, the one before.
    pub diagram: Option<(DiagramRequest, Sheet)>,
    /// The same without states, for the homework.
    pub quiet_diagram: Option<Sheet>,
    /// What the search has found, and what was looked for.
    pub found: Option<(String, Rc<Set<ObjectRef>>)>,
    /// Rows of the table, and what was asked for; until the next come, those before.
    pub rows: Option<(RowsRequest, Rc<Rows>)>,
    /// What a link carries, and what was to be hidden in it; until the next comes, the one before.
    pub shared: Option<(HideOptions, Rc<Handover>)>,
    /// A drill about this cluster, and with which question.
    pub drill: Option<(String, Rc<Made>)>,
}

/// What is shown, or would be, and has not been told.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Queries {
    /// The part to be explained.
    pub part: Option<PartId>,
    /// The incident that is looked at.
    pub fault: Option<usize>,
    /// What would follow from that.
    pub course: Option<Vec<Failure>>,
    /// The questions of the lesson, of that set.
    pub lesson: Option<u32>,
    /// The steps of the guided lesson.
    pub steps: bool,
    /// Another picture.
    pub picture: Option<LayoutRequest>,
    /// The architecture for a room.
    pub diagram: Option<DiagramRequest>,
    /// Objects to look for.
    pub find: Option<String>,
    /// Rows of the table.
    pub rows: Option<RowsRequest>,
    /// What a link carries, with that hidden.
    pub shared: Option<HideOptions>,
    /// A drill, with that question.
    pub drill: Option<String>,
}

impl AppState {
    /// What has not been told yet.
    pub fn wanted(&self) -> Queries {
        let told = self.told.explanation.as_ref().map(|it| &it.part);
        Queries {
            part: self.selected.clone().filter(|part| told != Some(part)),
            fault: self.fault_wanted().filter(|it| self.told.fault.as_ref().is_none_or(|(of, _)| of != it)),
            course: self.whatif.as_ref().map(|it| it.failures.clone()).filter(|it| !it.is_empty() && self.course().is_none()),
            lesson: Some(self.homework.set).filter(|_| self.view == View::Lesson && self.told.questions.is_none()),
            // Beside the questions they are there for paper.
            steps: (self.class.is_some() || self.view == View::Lesson && self.told.questions.is_some()) && self.told.steps.is_none(),
            find: self.query().filter(|it| self.told.found.as_ref().is_none_or(|(of, _)| of != it)).map(str::to_owned),
            picture: self.layout_request().filter(|it| self.told.picture.as_ref().is_none_or(|(of, _)| of != it)),
            diagram: self.diagram_request().filter(|it| self.told.diagram.as_ref().is_none_or(|(of, _)| of != it)),
            shared: Some(self.hide)
                .filter(|hide| self.overlay == Some(Overlay::Share) && self.told.shared.as_ref().is_none_or(|(of, _)| of != hide)),
            drill: Some(self.drill_question.settled.clone())
                .filter(|it| self.overlay == Some(Overlay::Drill) && self.told.drill.as_ref().is_none_or(|(of, _)| of != it)),
            rows: self.rows_request().filter(|it| self.told.rows.as_ref().is_none_or(|(of, _)| of != it)),
        }
    }

    /// The incident whose stages are shown: that of the selected part, or the open one in [`View::Fault`].
    pub fn fault_wanted(&self) -> Option<usize> {
        self.incident_of_selected().or((self.view == View::Fault).then(|| self.incident.unwrap_or(0)))
    }

    /// What is looked for, if anything.
    pub fn query(&self) -> Option<&str> {
        Some(self.find.trim()).filter(|it| !it.is_empty())
    }

    /// What was found; `None` while nothing is looked for, or until it has come.
    pub fn found(&self) -> Option<Rc<Set<ObjectRef>>> {
        self.query()?;
        self.told.found.as_ref().map(|(_, found)| found.clone())
    }

    /// The picture that the view shows, if it is another than the architecture.
    pub fn layout_request(&self) -> Option<LayoutRequest> {
        let picture = self.view.picture().filter(|it| *it != Picture::Architecture)?;
        Some(LayoutRequest { picture, grouping: self.grouping, toggled: self.toggled.clone(), narrow: false })
    }

    /// The rows that the view shows, if it shows any.
    pub fn rows_request(&self) -> Option<RowsRequest> {
        (self.view == View::Table).then(|| self.table.request())
    }

    /// The picture that is shown now; `None` until it has come.
    pub fn scene(&self) -> Option<Sheet> {
        match self.layout_request() {
            None => {
                let fitted = self.told.diagram.as_ref().map(|(_, scene)| scene);
                match (fitted, self.hides_states()) {
                    (Some(_), true) => self.told.quiet_diagram.clone(),
                    (Some(scene), false) => Some(scene.clone()),
                    (None, _) if self.room.is_some() && self.run == Run::Idle => None,
                    (None, quiet) => self.analysis.as_ref().map(|it| Sheet(if quiet { it.quiet_scene() } else { it.scene.clone() })),
                }
            }
            Some(request) => self.told.picture.as_ref().filter(|(of, _)| of.picture == request.picture).map(|(_, scene)| scene.clone()),
        }
    }

    /// What to ask the worker now, and of which run; nothing while it reads, or after it was ended.
    pub fn question(&self) -> Option<(u32, Queries)> {
        let run = self.analysis.as_ref().filter(|_| self.run == Run::Idle)?.run;
        Some((run, self.wanted())).filter(|(_, wanted)| *wanted != Queries::default())
    }

    /// Takes an answer, unless the reader has turned to something else meanwhile.
    pub(super) fn receive_answer(&mut self, run: u32, told: Answers) {
        if self.analysis.as_ref().is_none_or(|analysis| analysis.run != run) {
            return;
        }
        if let Some(it) = told.explanation.filter(|it| Some(&it.part) == self.selected.as_ref()) {
            self.told.explanation = Some(it);
        }
        if told.found.is_some() {
            self.told.found = told.found;
        }
        if told.picture.is_some() {
            self.told.picture = told.picture;
        }
        if let Some((request, scene)) = told.diagram {
            self.told.quiet_diagram = Some(Sheet(without_states(&scene)));
            self.told.diagram = Some((request, scene));
        }
        if told.rows.is_some() {
            self.told.rows = told.rows;
        }
        self.told.shared = told.shared.or(self.told.shared.take());
        self.told.drill = told.drill.or(self.told.drill.take());
        self.told.fault = told.fault.or(self.told.fault.take());
        self.told.course = told.course.or(self.told.course.take());
        self.told.steps = told.steps.or(self.told.steps.take());
        self.told.questions = told.questions.or(self.told.questions.take());
    }
}

#[cfg(test)]
mod tests;
