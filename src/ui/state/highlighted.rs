//! What the picture lifts out, and which part of it stands for what.

use std::rc::Rc;

use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::ui::diagram::emphasis::Emphasis;
use crate::ui::state::AppState;

impl AppState {
    /// The parts that belong to the incident that is traced.
    pub fn highlighted(&self) -> Vec<PartId> {
        let (Some(analysis), Some(incident), true) = (&self.analysis, self.incident, self.tracing) else { return Vec::new() };
        analysis.parts_of_incident(incident)
    }

    /// What the picture lifts out: what was found, else the incident that is traced.
    pub fn emphasis(&self) -> Emphasis {
        // What goes on looks as ever.
        if let Some((marks, failed)) = self.fates() {
            return Emphasis { marks, failed, ..Emphasis::default() };
        }
        let is_architecture = self.layout_request().is_none();
        // The architecture is folded around the incident, so nothing needs to be dimmed there.
        let highlighted = if is_architecture { Vec::new() } else { self.highlighted() };
        let elsewhere = !is_architecture && self.tracing;
        let traced = self.analysis.as_ref().zip(self.incident).filter(|_| elsewhere);
        // In another picture than the architecture the objects of the incident stand at other parts.
        let found = self.found().or_else(|| traced.map(|(analysis, incident)| Rc::new(analysis.objects_of_incident(incident))));
        let numbered = if is_architecture { self.drawn_incident() } else { self.incident.filter(|_| self.tracing) };
        let steps = self.analysis.as_ref().zip(numbered).map(|(analysis, incident)| analysis.chain(incident));
        let marks = self.analysis.as_ref().map(|it| it.marks.clone()).unwrap_or_default();
        Emphasis { highlighted, found, searched: self.query().is_some(), steps: steps.unwrap_or_default(), marks, failed: None }
    }

    /// The part that stands for an object in the picture.
    pub fn part_of(&self, object: &ObjectRef) -> Option<PartId> {
        self.analysis.as_ref()?.part_of(object)
    }

    /// The objects for which the selected part stands in the architecture: in another picture those are looked up.
    pub fn objects_of_selected(&self) -> Vec<ObjectRef> {
        let part = self.selected.as_ref().zip(self.analysis.as_ref());
        let fitted = self.told.diagram.iter().flat_map(|(_, scene)| &scene.parts);
        let drawn = part.and_then(|(id, analysis)| fitted.chain(&analysis.scene.parts).find(|it| it.id == *id));
        drawn.map(|it| it.objects.clone()).unwrap_or_default()
    }
}
