//! The builder of a [`Finding`], which rules used before they returned candidates.

use crate::base::i18n::Phrase;
use crate::base::span::Span;
use crate::diagnose::finding::{Confidence, Finding, Proof, Severity, Step};
use crate::model::object_ref::ObjectRef;

impl Finding {
    /// Starts a critical finding. By default it is certain and about the cluster.
    pub fn critical(title: Phrase) -> Draft {
        Self::with_severity(Severity::Critical, title)
    }

    /// Starts a warning.
    pub fn warning(title: Phrase) -> Draft {
        Self::with_severity(Severity::Warning, title)
    }

    /// Starts an informational finding.
    pub fn info(title: Phrase) -> Draft {
        Self::with_severity(Severity::Info, title)
    }

    /// Starts a finding with the given severity.
    pub fn with_severity(severity: Severity, title: Phrase) -> Draft {
        let evidence = Proof::new(Span::default(), Phrase::default());
        Draft(Self {
            rule: String::new(),
            severity,
            confidence: Confidence::Certain,
            subject: ObjectRef::cluster(),
            also: Vec::new(),
            title,
            why: Phrase::default(),
            fix: Phrase::default(),
            next: Vec::new(),
            evidence,
        })
    }
}

/// A finding that still lacks its evidence.
#[must_use]
pub struct Draft(Finding);

impl Draft {
    pub fn confidence(mut self, confidence: Confidence) -> Self {
        self.0.confidence = confidence;
        self
    }

    /// Sets the confidence to [`Confidence::Likely`].
    pub fn likely(self) -> Self {
        self.confidence(Confidence::Likely)
    }

    /// Sets the confidence to [`Confidence::Possible`].
    pub fn possible(self) -> Self {
        self.confidence(Confidence::Possible)
    }

    /// The main object concerned.
    pub fn about(mut self, subject: &ObjectRef) -> Self {
        self.0.subject = subject.clone();
        self
    }

    /// The other objects it affects.
    pub fn also(mut self, objects: Vec<ObjectRef>) -> Self {
        self.0.also = objects;
        self
    }

    /// Why it matters, or how it is known.
    pub fn why(mut self, why: Phrase) -> Self {
        self.0.why = why;
        self
    }

    /// What to do.
    pub fn fix(mut self, fix: Phrase) -> Self {
        self.0.fix = fix;
        self
    }

    /// Adds a command that confirms or fixes it.
    pub fn run(mut self, step: Step) -> Self {
        self.0.next.push(step);
        self
    }

    /// Adds several commands.
    pub fn steps(mut self, steps: Vec<Step>) -> Self {
        self.0.next.extend(steps);
        self
    }

    /// Completes the finding with the lines that prove it.
    pub fn proof(mut self, evidence: Proof) -> Finding {
        self.0.evidence = evidence;
        self.0
    }
}
