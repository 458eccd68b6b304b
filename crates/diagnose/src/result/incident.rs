//! An incident: findings joined by cause and effect.

use porthole_base::i18n::Phrase;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::result::answer::Answer;
use crate::result::finding::{Confidence, Finding, Severity, Step};

/// A root cause with its effects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Incident {
    /// Index of the root finding in the report.
    pub root: usize,
    /// Its effects, cause before effect.
    pub effects: Vec<Effect>,
    /// The highest severity in it.
    pub severity: Severity,
    /// The confidence that the root is the cause.
    pub confidence: Confidence,
    pub headline: Phrase,
    /// The impact on namespaces, workloads and Services.
    pub hit: Vec<Phrase>,
    /// The workloads and routes whose calls fail because of it, the nearest first.
    #[serde(default)]
    pub affected: Vec<ObjectRef>,
    /// What still works, and why.
    pub still_works: Vec<Phrase>,
    /// What one more failure would do.
    pub at_risk: Vec<Phrase>,
    /// Other possible causes, each with the command to check it.
    pub alternatives: Vec<Phrase>,
    /// Commands that confirm the cause, in order.
    pub settle: Vec<Step>,
    #[doc(hidden)]
    pub answer: Box<Answer>,
    /// The caller that the first sentence of the impact is about.
    pub(crate) affected_caller: Option<ObjectRef>,
    pub(crate) trouble: Option<Trouble>,
}

/// An incident that is resolved, gone or not confirmed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastIncident {
    /// The index of the finding that stands for it in lists of findings.
    pub note: usize,
    pub answer: Answer,
}

/// How the pods of a workload fail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Trouble {
    /// Follows "5 workloads".
    pub predicate: Phrase,
    /// The id of the reason that the catalogue has read.
    pub reason: String,
    /// Its namespace, node and registry, which other workloads may share.
    pub circumstances: Vec<Phrase>,
}

impl Incident {
    /// An incident that says only what its root says. `at` is the index of the root.
    #[doc(hidden)]
    pub fn new(at: usize, root: &Finding) -> Self {
        Self {
            root: at,
            effects: Vec::new(),
            severity: root.severity,
            confidence: root.confidence,
            headline: root.title.clone(),
            hit: Vec::new(),
            affected: Vec::new(),
            still_works: Vec::new(),
            at_risk: Vec::new(),
            alternatives: Vec::new(),
            settle: Vec::new(),
            answer: Box::default(),
            affected_caller: None,
            trouble: None,
        }
    }

    /// Follows its findings to their new indices.
    pub(crate) fn renumber(&mut self, new_index: &dyn Fn(&usize) -> Option<usize>) {
        let effects = self.effects.iter_mut().flat_map(|effect| [&mut effect.finding, &mut effect.cause]);
        for at in effects.chain([&mut self.root]) {
            *at = new_index(at).unwrap_or_default();
        }
    }

    /// Its findings by their indices, cause before effect.
    pub fn findings(&self) -> impl Iterator<Item = usize> + '_ {
        std::iter::once(self.root).chain(self.effects.iter().map(|it| it.finding))
    }
}

/// A finding that follows from another of the same incident.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Effect {
    /// Index of the finding in the report.
    pub finding: usize,
    /// Index of the finding it follows from.
    pub cause: usize,
    /// Why it follows.
    pub because: Phrase,
    /// For an effect on a pod, whether another pod of its workload is ready.
    pub(crate) has_ready_replica: bool,
}

impl Effect {
    #[doc(hidden)]
    pub const fn new(finding: usize, cause: usize, because: Phrase) -> Self {
        Self { finding, cause, because, has_ready_replica: false }
    }
}
