//! The `ownerReferences` of objects of every kind.

use crate::base::kind::Kind;
use crate::model::cluster::{Cluster, Other};
use crate::model::identity::whole_of;
use crate::model::object_ref::ObjectRef;

/// Operators nest a few levels deep. The limit also ends a cycle.
const MAX_OWNERS: usize = 8;

impl Other {
    /// The kind and name of its owner, from a description or an API object.
    pub(crate) fn owner(&self) -> Option<(Kind, &str)> {
        if let Some((kind, name)) = self.label("metadata.ownerReferences").and_then(|field| field.value.split_once('/')) {
            return Some((Kind::parse(kind), name));
        }
        let kind = &self.fields.get("metadata.ownerReferences.0.kind")?.value;
        Some((Kind::parse(kind), self.fields.get("metadata.ownerReferences.0.name")?.value.as_str()))
    }
}

impl Cluster {
    /// The owner of an object, then the owner's owner, and so on.
    pub(crate) fn owners<'a>(&'a self, id: &ObjectRef) -> impl Iterator<Item = ObjectRef> + use<'a> {
        std::iter::successors(self.owner(id), |owner| self.owner(owner)).take(MAX_OWNERS)
    }

    /// Flux marks what it installs with labels, because a reference cannot cross namespaces.
    fn helm_release_of(&self, id: &ObjectRef) -> Option<ObjectRef> {
        let labels = self.graph.spec(id)?.root.at("metadata.labels")?;
        let [namespace, name] = ["namespace", "name"].map(|key| labels.get(&format!("helm.toolkit.fluxcd.io/{key}"))?.text());
        Some(ObjectRef::namespaced(Kind::parse("HelmRelease"), namespace?, name?))
    }

    fn owner(&self, id: &ObjectRef) -> Option<ObjectRef> {
        let reference = match self.pods.get(id) {
            Some(pod) => pod.owner.as_ref().map(|owner| (owner.value.kind.clone(), owner.value.name.as_str())),
            None => self.others.get(id).and_then(Other::owner),
        };
        let Some((kind, name)) = reference else {
            let whole = whole_of(self, id);
            return if whole == *id { self.helm_release_of(id) } else { Some(whole) };
        };
        // A reference has no namespace: the owner is beside its object, or cluster-scoped.
        let owner = ObjectRef::cluster_scoped(kind, name);
        Some(if self.others.contains_key(&owner) { owner } else { ObjectRef { namespace: id.namespace.clone(), ..owner } })
    }
}
