//! Who controls an object: its `ownerReferences`, or else the tool that delivers it.

use porthole_base::kind::Kind;
use porthole_base::span::Seen;
use porthole_base::strings::without_ordinal;

use crate::cluster::{Cluster, Other};
use crate::graph::operators::{PARTS, is_operated, resolved};
use crate::graph::{Graph, Reference, Relation};
use crate::identity::{runs_pods, whole_of};
use crate::object_ref::ObjectRef;
use crate::spec::Spec;
use crate::status::State;

/// Operators nest a few levels deep. The limit also ends a cycle.
const MAX_OWNERS: usize = 8;

impl Other {
    /// The kind and name of its owner, from a description or an API object.
    pub fn owner(&self) -> Option<(Kind, &str)> {
        if let Some((kind, name)) = self.label("metadata.ownerReferences").and_then(|field| field.value.split_once('/')) {
            return Some((Kind::parse(kind), name));
        }
        if let Some((_, field, whole)) = PARTS.iter().find(|(part, ..)| *part == self.id.kind.name()) {
            return Some((Kind::parse(whole), &self.at(field)?.value));
        }
        Some((Kind::parse(&self.owner_field("kind")?.value), self.owner_field("name")?.value.as_str()))
    }

    /// In a description, a list with one item looks like a map.
    fn owner_field(&self, key: &str) -> Option<&Seen<String>> {
        self.field(&[&format!("metadata.ownerReferences.0.{key}"), &format!("metadata.ownerReferences.{key}")])
    }
}

/// The references from pasted custom resources to the workloads and resources that they control.
pub(super) fn references(cluster: &Cluster, graph: &Graph) -> Vec<Reference> {
    let mut references = Vec::new();
    for object in cluster.others.values().filter(|object| object.id.kind.is_custom() || runs_pods(&object.id.kind)) {
        let named = match object.owner() {
            Some((kind, name)) => {
                let field = object.owner_field("name").or(object.label("metadata.ownerReferences")).filter(|_| is_operated(&kind));
                field.map(|field| Seen::new(ObjectRef { kind, namespace: object.id.namespace.clone(), name: name.to_owned() }, field.span))
            }
            None => graph.release_of(&object.id),
        };
        if let Some(named) = named
            && let Some(owner) = graph.operators.resource(&named.value).filter(|owner| **owner != object.id)
        {
            references.push(resolved(owner, Relation::Controls, named.span, &object.id));
        }
    }
    references
}

impl Graph {
    /// The release or application that delivers an object.
    fn release_of(&self, id: &ObjectRef) -> Option<Seen<ObjectRef>> {
        let marked = self.spec(id).and_then(Spec::delivered_by).map(|(_, release)| release);
        marked.or_else(|| self.operators.application(id).cloned()).or_else(|| self.by_instance_label(id))
    }

    /// Argo CD before version 3 tracks objects by a label that Helm charts set too, so it counts only beside an Application of that name.
    fn by_instance_label(&self, id: &ObjectRef) -> Option<Seen<ObjectRef>> {
        let label = self.spec(id)?.labels()?.get("app.kubernetes.io/instance")?;
        let application = self.operators.resource(&ObjectRef::cluster_scoped(Kind::parse("Application"), label.text()?))?;
        Some(Seen::new(application.clone(), label.span))
    }
}

impl Cluster {
    /// The owner of an object, then the owner's owner, and so on.
    pub fn owners<'a>(&'a self, id: &ObjectRef) -> impl Iterator<Item = ObjectRef> + use<'a> {
        std::iter::successors(self.owner(id), |owner| self.owner(owner)).take(MAX_OWNERS)
    }

    /// The pasted custom resource that stands for a workload, its pods or its Services: by a reference, or else by its name.
    pub fn server_of(&self, id: &ObjectRef) -> Option<&ObjectRef> {
        let operators = &self.graph.operators;
        if operators.servers.is_empty() {
            return None;
        }
        if let Some(server) =
            std::iter::once(self.as_pasted(id.clone())).chain(self.owners(id)).find_map(|owner| operators.servers.get(&owner))
        {
            return Some(server);
        }
        let whole = match without_ordinal(&id.name) {
            Some(set) if id.kind == Kind::Pod => {
                ObjectRef { kind: Kind::StatefulSet, namespace: id.namespace.clone(), name: set.to_owned() }
            }
            _ => whole_of(self, id),
        };
        // An object in YAML or JSON would have the reference.
        let is_independent = self.others.get(&whole).is_some_and(Other::is_structured);
        operators.servers.get(operators.producer(&whole).filter(|_| !is_independent)?)
    }

    /// Whether a controller that works keeps a workload, or the pods of a Service, at zero replicas.
    pub fn is_kept_idle(&self, workload: &ObjectRef) -> bool {
        let scalers = self
            .graph
            .references_to(workload)
            .filter(|reference| reference.relation == Relation::Scales)
            .map(|reference| reference.from.clone());
        let owner = self.others.get(workload).and_then(Other::owner).and_then(|_| self.owner(workload));
        let mut controllers = scalers.chain(owner).filter(|id| id.kind.is_custom()).filter_map(|id| self.others.get(&id));
        controllers.any(|controller| match controller.status().state {
            State::Good => controller.condition_status("Active").is_some_and(|(status, _)| status == "False"),
            state => state == State::Idle,
        })
    }

    fn owner(&self, id: &ObjectRef) -> Option<ObjectRef> {
        let reference = match self.pods.get(id) {
            Some(pod) => pod.owner.as_ref().map(|owner| (owner.value.kind.clone(), owner.value.name.as_str())),
            None => self.others.get(id).and_then(Other::owner),
        };
        let Some((kind, name)) = reference else {
            let whole = whole_of(self, id);
            let owner = if whole == *id { self.as_pasted(self.graph.release_of(id)?.value) } else { whole };
            return (owner != *id).then_some(owner);
        };
        // A reference has no namespace: the owner is beside its object, or cluster-scoped.
        let owner = ObjectRef::cluster_scoped(kind, name);
        Some(if self.others.contains_key(&owner) { owner } else { self.as_pasted(ObjectRef { namespace: id.namespace.clone(), ..owner }) })
    }

    /// The id under which the text has a custom resource. Its kind can have the name of a built-in one.
    fn as_pasted(&self, id: ObjectRef) -> ObjectRef {
        match self.graph.operators.resource(&id) {
            Some(pasted) if is_operated(&id.kind) || id.kind == Kind::Service || !self.others.contains_key(&id) => pasted.clone(),
            _ if id.kind == Kind::Cluster => ObjectRef { kind: Kind::Other(id.kind.name().to_owned()), ..id },
            _ => id,
        }
    }
}
