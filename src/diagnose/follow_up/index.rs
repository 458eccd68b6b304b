//! The findings of a diagnosis by object. Both diagnoses of a follow-up can have thousands.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::finding::Finding;
use crate::model::object_ref::ObjectRef;

pub(super) struct Index<'a> {
    pub diagnosis: &'a Diagnosis,
    subjects: BTreeSet<(&'a str, &'a ObjectRef)>,
    by_object: BTreeMap<&'a ObjectRef, Vec<(usize, &'a Finding)>>,
    /// The root of each effect.
    roots: BTreeMap<usize, usize>,
}

impl<'a> Index<'a> {
    pub(super) fn new(diagnosis: &'a Diagnosis) -> Self {
        let mut by_object: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (at, finding) in diagnosis.findings.iter().enumerate() {
            for object in finding.objects() {
                by_object.entry(object).or_default().push((at, finding));
            }
        }
        let subjects = diagnosis.findings.iter().map(|it| (it.rule.as_str(), &it.subject)).collect();
        let roots = diagnosis.incidents.iter().flat_map(|it| it.effects.iter().map(|effect| (effect.finding, it.root))).collect();
        Self { diagnosis, subjects, by_object, roots }
    }

    /// Whether it has a finding with the same rule and subject.
    pub(super) fn contains(&self, finding: &Finding) -> bool {
        self.subjects.contains(&(finding.rule.as_str(), &finding.subject))
    }

    /// The findings about an object, in order and with their indices.
    pub(super) fn about(&self, object: &ObjectRef) -> impl Iterator<Item = (usize, &'a Finding)> + use<'_, 'a> {
        self.by_object.get(object).into_iter().flatten().copied()
    }

    /// The root of the incident in which a finding is an effect.
    pub(super) fn cause_of(&self, at: usize) -> Option<&'a Finding> {
        self.diagnosis.findings.get(*self.roots.get(&at)?)
    }
}
