//! What the diagram highlights: the parts of the open incident, or the results of a search.

use std::collections::BTreeSet;
use std::rc::Rc;

use porthole_export::picture::changes::Marks;
use porthole_layout::scene::{Edge, Health, Scene};
use porthole_layout::steps::Step;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

/// What to highlight. Everything else is dimmed, unless there is nothing to highlight.
#[derive(Clone, Debug, Default)]
pub struct Emphasis {
    /// The parts of the open incident.
    pub highlighted: Vec<PartId>,
    /// The objects to highlight, usually search results.
    pub found: Option<Rc<BTreeSet<ObjectRef>>>,
    /// Whether a search is active. A search without results dims everything.
    pub searched: bool,
    /// The steps of the open incident, cause first.
    pub steps: Vec<Step>,
    /// The marks of a comparison or a what-if.
    pub marks: Rc<Marks>,
    /// The object that fails in a what-if. The camera moves to it.
    pub failed: Option<ObjectRef>,
}

impl PartialEq for Emphasis {
    /// Compares pointers first, because the sets can be large.
    fn eq(&self, other: &Self) -> bool {
        let same = match (&self.found, &other.found) {
            (Some(a), Some(b)) => Rc::ptr_eq(a, b) || a == b,
            (None, None) => true,
            _ => false,
        };
        same && self.searched == other.searched
            && self.highlighted == other.highlighted
            && self.steps == other.steps
            && self.failed == other.failed
            && Rc::ptr_eq(&self.marks, &other.marks)
    }
}

impl Emphasis {
    /// Whether an object is dimmed because it is not among the results.
    pub fn dims(&self, object: &ObjectRef) -> bool {
        self.found.as_ref().is_some_and(|found| !found.contains(object))
    }

    /// For each part, whether it or one of its descendants is highlighted. Empty if nothing should be dimmed.
    pub fn lifted(&self, scene: &Scene) -> Vec<bool> {
        let mut lifted = vec![false; scene.parts.len()];
        let mut any = false;
        let hangs = scene.edges.iter().any(|it| it.to == PartId::Quorum && self.lifts(&it.from));
        for (at, part) in scene.parts.iter().enumerate() {
            let wanted = match &self.found {
                Some(found) => {
                    let of_cells = part.cells.iter().flat_map(|cells| &cells.of).map(|(object, _)| object);
                    part.objects.iter().chain(of_cells).any(|object| found.contains(object))
                }
                None => self.lifts(&part.id) || (part.id == PartId::Quorum && hangs),
            };
            let mut up = wanted.then_some(at);
            while let Some(index) = up {
                any = true;
                if let Some(it) = lifted.get_mut(index) {
                    *it = true;
                }
                up = scene.parts.get(index).and_then(|it| it.parent);
            }
        }
        // A search without results dims everything, while an incident that is not drawn dims nothing.
        if any || self.searched { lifted } else { Vec::new() }
    }

    /// Whether the part itself is highlighted.
    pub fn lifts(&self, id: &PartId) -> bool {
        self.highlighted.contains(id)
    }

    /// Whether an edge is highlighted: it joins two highlighted parts, leads from one to the etcd ring, or is broken at one.
    pub fn highlights_edge(&self, edge: &Edge) -> bool {
        let (from, to) = (self.lifts(&edge.from), self.lifts(&edge.to));
        from && (to || edge.to == PartId::Quorum) || (from || to) && edge.health == Health::Broken
    }
}
