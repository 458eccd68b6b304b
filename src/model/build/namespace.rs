//! Finds namespaces that a table does not print: from the same object in another output, or because some pods exist only in kube-system.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::kind::Kind;
use crate::base::order::SharedSort;
use crate::model::build::observed::{Observation, Observed};
use crate::model::object_ref::ObjectRef;
use crate::model::scope::Reach;

/// Static pods of the control plane. They are named `<component>-<node>` and run in kube-system.
const STATIC: &[&str] = &["kube-apiserver-", "kube-controller-manager-", "kube-scheduler-"];

/// Namespaces known from other parts of the text, and the objects of parts without namespaces.
#[derive(Default)]
pub(super) struct Namespaces {
    /// Kind and name of objects whose namespace is known.
    known: Vec<(Kind, String, String)>,
    /// Objects without a namespace, by part.
    open: BTreeMap<u32, Vec<(Kind, String)>>,
}

impl Namespaces {
    /// Adds an object. Objects without a namespace must come first, because only their names are looked up.
    pub(super) fn add_object(&mut self, part: u32, id: &ObjectRef) {
        if id.namespace.is_none() && id.kind.namespaced() != Some(false) {
            self.open.entry(part).or_default().push((id.kind.clone(), id.name.clone()));
        }
    }

    /// Adds an object with a known namespace.
    pub(super) fn add_namespaced(&mut self, id: &ObjectRef) {
        if let Some(namespace) = &id.namespace
            && !self.open.is_empty()
        {
            self.known.push((id.kind.clone(), id.name.clone(), namespace.clone()));
        }
    }

    /// The namespace of each part that does not print one: the one on which all its known objects agree, or kube-system if it shows
    /// static pods of the control plane.
    pub(super) fn resolve(mut self) -> BTreeMap<u32, String> {
        self.known.order();
        self.known.dedup();
        let mut res = BTreeMap::new();
        for (part, objects) in &self.open {
            if let Some(namespace) = self.of(objects) {
                res.insert(*part, namespace);
            }
        }
        res
    }

    fn of(&self, objects: &[(Kind, String)]) -> Option<String> {
        let mut found: BTreeSet<&str> = BTreeSet::new();
        for (kind, name) in objects {
            if *kind == Kind::Pod && STATIC.iter().any(|prefix| name.starts_with(prefix)) {
                return Some("kube-system".to_owned());
            }
            let from = self.known.partition_point(|(have, have_name, _)| (have, have_name) < (kind, name));
            for (have, have_name, namespace) in self.known.get(from..).unwrap_or_default() {
                if (have, have_name) != (kind, name) {
                    break;
                }
                found.insert(namespace);
            }
        }
        let mut found = found.into_iter();
        found.next().filter(|_| found.next().is_none()).map(str::to_owned)
    }
}

/// Sets the namespace of an observation from its part, if it has none.
pub(super) fn fill_namespace(seen: &mut Observed, of_parts: &BTreeMap<u32, String>) {
    let Some(namespace) = of_parts.get(&seen.part) else { return };
    if let Observation::Listing(listing) = &mut seen.what
        && listing.reach == Reach::Unknown
    {
        listing.reach = Reach::Namespace(namespace.clone());
    }
    if let Some(id) = seen.what.id_mut()
        && id.namespace.is_none()
        && id.kind.namespaced() != Some(false)
    {
        id.namespace = Some(namespace.clone());
    }
}
