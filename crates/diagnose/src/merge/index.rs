//! Candidates by message, workload and id. There can be thousands of each.

use std::collections::BTreeMap;

use porthole_model::cluster::Cluster;
use porthole_model::identity::whole_of;
use porthole_model::object_ref::ObjectRef;

use crate::candidate::Candidate;

/// The indices of candidates, ascending in each list.
#[derive(Default)]
pub(crate) struct Index {
    messages: BTreeMap<usize, Vec<usize>>,
    workloads: BTreeMap<ObjectRef, Vec<usize>>,
    ids: BTreeMap<&'static str, Vec<usize>>,
    /// For each id and name of an object, only the first candidate.
    names: BTreeMap<&'static str, BTreeMap<String, usize>>,
}

impl Index {
    pub(crate) fn new(cluster: &Cluster, candidates: &[Candidate]) -> Self {
        let mut index = Self::default();
        for (at, candidate) in candidates.iter().enumerate() {
            let add = |list: &mut Vec<usize>| list.extend(Some(at).filter(|at| list.last() != Some(at)));
            candidate.messages.iter().for_each(|message| add(index.messages.entry(*message).or_default()));
            candidate.wholes(cluster).for_each(|workload| add(index.workloads.entry(workload).or_default()));
            add(index.ids.entry(candidate.id).or_default());
            let names = index.names.entry(candidate.id).or_default();
            for object in candidate.objects() {
                names.entry(object.name.clone()).or_insert(at);
            }
        }
        index
    }

    pub(crate) fn quoting(&self, message: usize) -> &[usize] {
        self.messages.get(&message).map_or(&[], Vec::as_slice)
    }

    /// The candidates about an object or its workload.
    pub(crate) fn about(&self, cluster: &Cluster, object: &ObjectRef) -> &[usize] {
        self.workloads.get(&whole_of(cluster, object)).map_or(&[], Vec::as_slice)
    }

    /// The first candidate with an id that is about an object of that name.
    pub(crate) fn first_naming(&self, id: &str, name: &str) -> Option<usize> {
        self.names.get(id)?.get(name).copied()
    }

    pub(crate) fn with_id(&self, id: &str) -> &[usize] {
        self.ids.get(id).map_or(&[], Vec::as_slice)
    }
}
