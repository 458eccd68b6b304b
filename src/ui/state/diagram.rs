//! Builds the request for the architecture from its size, the open incident, the namespace filter and the opened chips.

use std::collections::BTreeSet;

use crate::layout::diagram::level::Level;
use crate::layout::diagram::{DiagramRequest, close_chip};
use crate::layout::request::{ONLY, Picture, only_namespace};
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::ui::state::AppState;
use crate::ui::state::view::View;

/// A comparison unfolds this many of the objects that changed.
const MAX_CHANGED: usize = 24;

/// The prefix of architecture chips among the toggled groups. Other views have groups with the same ids.
const OPENED: &str = "open-";

/// The architecture chip that a toggled group refers to.
fn opened_chip(toggled: &PartId) -> Option<PartId> {
    let PartId::Group { by, name } = toggled else { return None };
    Some(PartId::Group { by: by.strip_prefix(OPENED)?.to_owned(), name: name.clone() })
}

impl AppState {
    /// The request for the architecture; `None` if it is not shown or its size is not known yet.
    pub fn diagram_request(&self) -> Option<DiagramRequest> {
        let (width, height) = self.room.filter(|_| self.class.is_some() || self.view.picture() == Some(Picture::Architecture))?;
        let request = DiagramRequest { width, height, ..DiagramRequest::default() };
        if let Some(class) = &self.class {
            return Some(DiagramRequest { parts: self.lit_parts(), only_focus: !class.whole, ..request });
        }
        let changes = self.analysis.iter().flat_map(|it| it.brief.compared.iter().take(1)).flat_map(|it| &it.differences);
        let changed = changes.flat_map(|it| it.objects.iter().take(3)).take(MAX_CHANGED).cloned();
        Some(DiagramRequest {
            incident: self.drawn_incident(),
            objects: if self.whatif.is_some() { self.failed_objects() } else { changed.collect() },
            moves: self.moves(),
            parts: self.choice_parts(),
            namespace: self.namespace().map(str::to_owned),
            opened: self.toggled.iter().filter_map(opened_chip).collect(),
            ..request
        })
    }

    /// The incident that the architecture unfolds and numbers. There is none in a lesson, which must not give it away, in
    /// what-if, or in a comparison until the user chooses one.
    pub fn drawn_incident(&self) -> Option<usize> {
        let compares =
            self.analysis.as_ref().is_some_and(|it| it.brief.compared.iter().any(|comparison| !comparison.differences.is_empty()));
        let is_hidden = self.view == View::Lesson || self.whatif.is_some() || compares && !self.tracing;
        (!is_hidden).then(|| self.shown_incident().map_or(0, |(at, _)| at))
    }

    /// The incident that the selected part belongs to, the open one first.
    pub(super) fn incident_of_selected(&self) -> Option<usize> {
        let (analysis, selected) = (self.analysis.as_ref()?, self.selected.as_ref()?);
        let mut objects = self.objects_of_selected();
        match selected {
            PartId::Group { .. } | PartId::Section { .. } => return None,
            PartId::Pod(id) => objects.push(id.clone()),
            PartId::Node(name) => objects.push(ObjectRef::node(name.as_str())),
            _ => {}
        }
        let (objects, incidents) = (objects.into_iter().collect::<BTreeSet<_>>(), &analysis.brief.diagnosis.incidents);
        let touches = |at: &usize| {
            let mut findings = incidents.get(*at).into_iter().flat_map(|it| it.findings()).filter_map(|it| analysis.finding(it));
            findings.any(|it| it.objects().any(|id| objects.contains(id)))
        };
        self.incident.into_iter().chain(0..incidents.len()).find(touches)
    }

    /// The namespace that the diagrams are filtered to.
    pub fn namespace(&self) -> Option<&str> {
        only_namespace(&self.toggled)
    }

    /// The namespaces to choose from.
    pub fn namespaces(&self) -> Vec<&str> {
        self.analysis.iter().flat_map(|it| &it.brief.namespaces).map(String::as_str).collect()
    }

    /// Lets the next diagram open at the level of its incident.
    pub(super) fn forget_level(&mut self) {
        self.toggled.retain(|chip| opened_chip(chip).is_none_or(|chip| Level::of_chip(&chip).is_none()));
    }

    pub(super) fn filter(&mut self, namespace: Option<String>) {
        self.toggled = namespace.map(|name| PartId::Group { by: ONLY.to_owned(), name }).into_iter().collect();
        self.look = None;
    }

    pub(super) fn toggle(&mut self, group: PartId) {
        match Level::of_chip(&group) {
            Some(Level::Cluster) => self.toggled.clear(),
            // The namespace stays chosen.
            Some(_) => self.toggled.retain(|chip| opened_chip(chip).is_none()),
            None => {}
        }
        let group = match group {
            _ if group == close_chip() => {
                self.look = None;
                return self.toggled.retain(|it| opened_chip(it).is_none_or(|chip| Level::of_chip(&chip).is_some()));
            }
            PartId::Group { by, name } if self.view.picture() == Some(Picture::Architecture) => {
                self.look = None;
                PartId::Group { by: [OPENED, &by].concat(), name }
            }
            other => other,
        };
        match self.toggled.iter().position(|it| *it == group) {
            Some(at) => drop(self.toggled.remove(at)),
            None => self.toggled.push(group),
        }
    }
}
