//! The levels of the diagram: Cluster › namespace or product › workload, and Cluster › nodes.
//!
//! The level that the user has chosen is stored among the opened chips of a request, which makes it part of the page's address.

use porthole_base::kind::Kind;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::diagram::chips::group;
use crate::diagram::{DiagramRequest, overview};
use crate::objects::object_ref;
use crate::scene::{Content, Part, Scene};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Level {
    Cluster,
    Nodes,
    /// Its name is empty if the text does not show it.
    Namespace(String),
    Product(String),
    /// Any object on the workload's card.
    Workload(ObjectRef),
}

fn word_of(id: &ObjectRef) -> String {
    format!("{}:{}", id.kind.name(), ObjectRef::path(id.namespace.as_deref(), &id.name))
}

fn object_of(word: &str) -> Option<ObjectRef> {
    let (kind, path) = word.split_once(':')?;
    let (namespace, name) = path.split_once('/').unwrap_or(("", path));
    Some(object_ref(Kind::parse(kind), Some(namespace).filter(|name| !name.is_empty()), name))
}

/// The chip that keeps an object from being folded, because the user is searching for it.
pub fn found_chip(id: &ObjectRef) -> PartId {
    group("found", &word_of(id))
}

pub(super) fn found_object(chip: &PartId) -> Option<ObjectRef> {
    let PartId::Group { by, name } = chip else { return None };
    object_of(name).filter(|_| by == "found")
}

impl Level {
    pub fn chip(&self) -> PartId {
        match self {
            Self::Cluster => group("level", "cluster"),
            Self::Nodes => group("level", "nodes"),
            Self::Namespace(name) => group("namespace", name),
            Self::Product(id) => group("product", id),
            Self::Workload(id) => group("card", &word_of(id)),
        }
    }

    pub fn of_chip(chip: &PartId) -> Option<Self> {
        let PartId::Group { by, name } = chip else { return None };
        Some(match (by.as_str(), name.as_str()) {
            ("level", "cluster") | ("namespace" | "services", "+") | ("services", "-") => Self::Cluster,
            ("level", "nodes") => Self::Nodes,
            ("namespace", _) => Self::Namespace(name.clone()),
            ("product", _) => Self::Product(name.clone()),
            ("card", _) => Self::Workload(object_of(name)?),
            _ => return None,
        })
    }

    fn workload(kind: &str, namespace: &str, name: &str) -> Self {
        Self::Workload(object_ref(Kind::parse(kind), Some(namespace).filter(|name| !name.is_empty()), name))
    }

    /// The level on which a folded chip unfolds.
    pub fn of_fold(chip: &PartId) -> Option<Self> {
        let PartId::Group { by, name } = chip else { return None };
        match by.as_str() {
            "control-plane" | "nodes" => Some(Self::Nodes),
            "workloads" | "victims" => Some(Self::Namespace(name.clone())),
            _ => overview::is_fold(chip).then_some(Self::Cluster),
        }
    }

    /// `None` if the request leaves the level open.
    pub(super) fn of_request(request: &DiagramRequest) -> Option<Self> {
        let opened = || request.opened.iter().rev();
        opened()
            .find_map(Self::of_chip)
            .or_else(|| request.namespace.clone().map(Self::Namespace))
            .or_else(|| opened().find_map(Self::of_fold))
    }

    /// `None` for the generic diagram, which shows no real cluster, and for the timeline.
    pub fn of_scene(scene: &Scene) -> Option<Self> {
        if scene.parts.iter().any(|part| part.id == group("services", "")) || !scene.is_fitted() {
            return None;
        }
        let of_band = |band: &Part| match &band.id {
            id if *id == overview::middle() => Some(Self::Cluster),
            PartId::Group { by, name } if by == "pod" => {
                let mut steps = name.split('/');
                Some(Self::workload(steps.next()?, steps.next()?, steps.next()?))
            }
            id => Self::of_chip(id),
        };
        scene.parts.iter().filter(|part| part.is_band() && part.parent.is_none()).find_map(of_band).or(Some(Self::Nodes))
    }

    /// The level that a part of this one opens into.
    pub fn below(&self, part: &Part) -> Option<Self> {
        let level = match (&part.id, &part.content) {
            (id @ PartId::Group { .. }, Content::Band(_)) if part.parent.is_some() => Self::of_chip(id)?,
            (PartId::Node(_), _) => Self::Nodes,
            (PartId::Product(id), _) if porthole_model::products::product(id)?.role.is_core() => Self::Nodes,
            (PartId::Product(id), _) => Self::Product(id.clone()),
            (PartId::Pod(id), Content::Card(face, _)) if face.symbol.is_workload() && part.presence == crate::scene::Drawn::Seen => {
                Self::Workload(id.clone())
            }
            (PartId::Pod(id), Content::Chip(_)) if id.kind == Kind::Pod => Self::Workload(id.clone()),
            _ => return None,
        };
        let is_open = matches!(self, Self::Workload(id) if part.objects.contains(id));
        (level != *self && !is_open).then_some(level)
    }
}
