//! An edge of the dependency graph.

use crate::base::span::Span;
use crate::model::object_ref::ObjectRef;
use crate::model::spec::Node;

/// One reference from an object to others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Link {
    /// The object that holds it. For a reference in a pod template, the workload.
    pub from: ObjectRef,
    pub relation: Relation,
    /// The field with the name or the address, or the selector.
    pub field: Node,
    /// The object that it names. For a selector, only the kind is set.
    pub wanted: ObjectRef,
    /// The port of the target that it names, by number or name.
    pub port: Option<Node>,
    /// The keys of the target that it reads.
    pub keys: Vec<Node>,
    /// Whether the holder works without the target.
    pub is_optional: bool,
    /// The objects that it leads to. A selector of pods leads to pods and to the workloads whose templates match.
    pub targets: Vec<ObjectRef>,
    pub state: State,
}

/// What the holder of a reference does with its target.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Relation {
    /// An Ingress, a route, a webhook or an `APIService` sends requests to a Service.
    Routes,
    /// A route attaches to a Gateway.
    Attaches,
    /// A Service, budget, policy or monitor selects objects by their labels.
    Selects,
    /// A workload has an address in a variable, an argument or a ConfigMap.
    Calls,
    /// A pod cannot start without this ConfigMap, Secret, claim or service account.
    Needs,
    /// An autoscaler scales a workload.
    Scales,
    /// Any other use: a certificate, a pull secret, a Role, a volume, a governing Service.
    Uses,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum State {
    Resolved,
    /// The target is not in the text, which proves nothing.
    NotPasted,
    /// One end is a placeholder.
    Undecided,
    Broken(Break),
}

/// Why a reference leads nowhere.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Break {
    /// A complete list, which begins at this line, does not have the target.
    Missing(Span),
    /// The target is not in the text, but this evident counterpart is, and nothing else refers to it.
    NearMiss(ObjectRef),
    /// The target exists, but not in the namespace in which it is looked up.
    OtherNamespace(ObjectRef),
    /// The target lacks this one of [`Link::keys`].
    NoKey(Node),
    /// The target lacks [`Link::port`].
    NoPort,
}

impl Link {
    /// A reference that has not been resolved yet.
    pub(super) fn new(from: &ObjectRef, relation: Relation, field: &Node, wanted: ObjectRef) -> Self {
        Self {
            from: from.clone(),
            relation,
            field: field.clone(),
            wanted,
            port: None,
            keys: Vec::new(),
            is_optional: false,
            targets: Vec::new(),
            state: State::NotPasted,
        }
    }

    /// Why it is broken, if it is.
    pub(crate) fn broken(&self) -> Option<&Break> {
        match &self.state {
            State::Broken(why) => Some(why),
            _ => None,
        }
    }
}
