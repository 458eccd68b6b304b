//! The findings of a diagnosis by object. Both diagnoses of a follow-up can have thousands.

use std::collections::BTreeMap;

use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;

use crate::recovery::matcher::Matcher;
use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Finding;

pub(super) struct Index<'a> {
    pub diagnosis: &'a Diagnosis,
    matcher: Matcher<'a>,
    /// The root of each effect.
    roots: BTreeMap<usize, usize>,
}

impl<'a> Index<'a> {
    pub(super) fn new(diagnosis: &'a Diagnosis) -> Self {
        let roots = diagnosis.incidents.iter().flat_map(|it| it.effects.iter().map(|effect| (effect.finding, it.root))).collect();
        Self { diagnosis, matcher: Matcher::of_findings(&diagnosis.findings, WorkloadId::of), roots }
    }

    /// Its finding that is the same as one of the other diagnosis, with its index.
    pub(super) fn counterpart(&self, other: &Finding) -> Option<(usize, &'a Finding)> {
        let at = self.matcher.counterpart(&self.diagnosis.findings, other, WorkloadId::of)?;
        Some((at, self.diagnosis.findings.get(at)?))
    }

    pub(super) fn contains(&self, other: &Finding) -> bool {
        self.counterpart(other).is_some()
    }

    /// The findings about an object or its workload, with their indices.
    pub(super) fn about<'s>(&'s self, object: &'s ObjectRef) -> impl Iterator<Item = (usize, &'s Finding)> {
        self.matcher.about(WorkloadId::of(object)).filter_map(|at| Some((at, self.diagnosis.findings.get(at)?)))
    }

    /// The root of the incident in which a finding is an effect.
    pub(super) fn cause_of(&self, at: usize) -> Option<&'a Finding> {
        self.diagnosis.findings.get(*self.roots.get(&at)?)
    }
}
