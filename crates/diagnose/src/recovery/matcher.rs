//! Pairs the findings of an earlier state with those of a later one, for the verdict, the receipts, `diff` and Compare.
//!
//! Two findings are the same if one rule reports them for one workload. A repair or a restart gives its pods other names.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;

use crate::result::finding::Finding;

/// Thousands of Jobs can have a finding each, so only this many of one workload are compared in detail.
const MAX_COMPARED: usize = 64;

/// The findings of one state. It answers with their indices.
#[derive(Default)]
pub struct Matcher<'a> {
    by_workload: BTreeMap<WorkloadId<'a>, BTreeMap<&'a str, BTreeSet<usize>>>,
    by_object: BTreeMap<(&'a str, &'a ObjectRef), Vec<usize>>,
}

impl<'a> Matcher<'a> {
    /// `workload_of` can add a namespace that the text lacks.
    pub fn of_findings(findings: impl IntoIterator<Item = &'a Finding>, workload_of: impl Fn(&'a ObjectRef) -> WorkloadId<'a>) -> Self {
        let mut matcher = Self::default();
        for (at, finding) in findings.into_iter().enumerate() {
            for id in finding.objects() {
                matcher.add(at, &finding.rule, id, workload_of(id));
            }
        }
        matcher
    }

    pub(crate) fn add(&mut self, at: usize, rule: &'a str, id: &'a ObjectRef, workload: WorkloadId<'a>) {
        self.by_workload.entry(workload).or_default().entry(rule).or_default().insert(at);
        self.by_object.entry((rule, id)).or_default().push(at);
    }

    /// The findings of any rule about a workload.
    pub fn about(&'a self, workload: WorkloadId<'a>) -> impl Iterator<Item = usize> {
        workload.values_in(&self.by_workload).flat_map(BTreeMap::values).flatten().copied()
    }

    /// The findings of one rule about a workload.
    pub(crate) fn same(&'a self, rule: &'a str, workload: WorkloadId<'a>) -> impl Iterator<Item = usize> {
        workload.values_in(&self.by_workload).filter_map(move |by_rule| by_rule.get(rule)).flatten().copied()
    }

    /// The one among its own `findings` that is most like a finding of the other state: by its object, then by its title.
    pub fn counterpart(
        &'a self,
        findings: &[Finding],
        other: &'a Finding,
        workload_of: impl Fn(&'a ObjectRef) -> WorkloadId<'a>,
    ) -> Option<usize> {
        let of_subject = self.by_object.get(&(other.rule.as_str(), &other.subject)).into_iter().flatten().copied();
        let of_workloads = other.objects().flat_map(|id| self.same(&other.rule, workload_of(id)));
        let has_title = |at: &usize| findings.get(*at).is_some_and(|own| (own.severity, &own.title) == (other.severity, &other.title));
        let mut near: Vec<usize> = of_subject.take(MAX_COMPARED).collect();
        if near.is_empty() {
            near.extend(of_workloads.take(MAX_COMPARED));
        }
        near.iter().copied().find(has_title).or(near.first().copied())
    }
}
