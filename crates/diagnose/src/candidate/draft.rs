//! The builder of a candidate, which cannot be completed without a line that proves it.

use porthole_base::span::Span;
use porthole_model::object_ref::ObjectRef;

use crate::candidate::depth::Depth;
use crate::candidate::hazard::{Hazard, LastResort};
use crate::candidate::{Candidate, FailingCall, FixCommands};
use crate::command::{Command, Suggestion};
use crate::result::finding::{Confidence, Proof, Severity};
use crate::wording::Wording;

impl Candidate {
    /// Starts a critical candidate. By default it is certain and about the cluster.
    pub(crate) fn critical(title: Wording) -> Draft {
        Self::with_severity(Severity::Critical, title)
    }

    /// Starts a warning.
    pub(crate) fn warning(title: Wording) -> Draft {
        Self::with_severity(Severity::Warning, title)
    }

    /// Starts an informational candidate.
    pub(crate) fn info(title: Wording) -> Draft {
        Self::with_severity(Severity::Info, title)
    }

    /// Starts a candidate with the given severity.
    pub(crate) fn with_severity(severity: Severity, title: Wording) -> Draft {
        let evidence = Proof::new(Span::default(), Wording::default());
        Draft(Self {
            id: "",
            severity,
            confidence: Confidence::Certain,
            subject: ObjectRef::cluster(),
            also: Vec::new(),
            title,
            why: Wording::default(),
            fix: Wording::default(),
            next: Vec::new(),
            other_causes: Vec::new(),
            evidence,
            fix_commands: None,
            hazards: Vec::new(),
            depth: Depth::Cause,
            rule: None,
            reading: None,
            messages: Vec::new(),
            call: None,
            meant: None,
            is_settled: false,
            has_open_causes: false,
            may_be_needed: false,
        })
    }
}

/// A candidate that still lacks its evidence.
#[must_use]
pub(crate) struct Draft(Candidate);

impl Draft {
    pub(crate) fn confidence(mut self, confidence: Confidence) -> Self {
        self.0.confidence = confidence;
        self
    }

    /// Sets the confidence to [`Confidence::Likely`].
    pub(crate) fn likely(self) -> Self {
        self.confidence(Confidence::Likely)
    }

    /// Sets the confidence to [`Confidence::Possible`].
    pub(crate) fn possible(self) -> Self {
        self.confidence(Confidence::Possible)
    }

    /// The main object concerned.
    pub(crate) fn about(mut self, subject: &ObjectRef) -> Self {
        self.0.subject = subject.clone();
        self
    }

    /// The other objects it affects.
    pub(crate) fn also(mut self, objects: Vec<ObjectRef>) -> Self {
        self.0.also = objects;
        self
    }

    /// The call that fails. Whatever stops its target then explains the candidate.
    pub(crate) fn calls(mut self, from: &ObjectRef, to: &ObjectRef) -> Self {
        self.0.call = Some(FailingCall { from: from.clone(), to: vec![to.clone()] });
        self
    }

    /// Why it matters, or how it is known.
    pub(crate) fn why(mut self, why: Wording) -> Self {
        self.0.why = why;
        self
    }

    /// What to do.
    pub(crate) fn fix(mut self, fix: Wording) -> Self {
        self.0.fix = fix;
        self
    }

    /// The command that carries out the fix, and the object that it changes.
    pub(crate) fn fix_commands(mut self, object: &ObjectRef, command: impl Into<Option<Command>>) -> Self {
        self.0.fix_commands = Some(FixCommands { object: object.clone(), commands: command.into().into_iter().collect() });
        self
    }

    /// Adds advice that erases data, resets a node or forces a deletion. Of several, the first that the text proves safe is given.
    pub(crate) fn last_resort(mut self, advice: impl Into<Option<LastResort>>) -> Self {
        self.0.hazards.extend(advice.into().map(Hazard::LastResort));
        self
    }

    /// Marks the fix as a grant of permissions to a service account.
    pub(crate) fn grants_to(mut self, account: Option<&str>) -> Self {
        self.0.hazards.extend(account.map(|it| Hazard::Grant(Some(it.to_owned()))));
        self
    }

    /// Adds a command that confirms or fixes it.
    pub(crate) fn run(mut self, step: Suggestion) -> Self {
        self.0.next.push(step);
        self
    }

    /// Adds several commands.
    pub(crate) fn steps(mut self, steps: Vec<Suggestion>) -> Self {
        self.0.next.extend(steps);
        self
    }

    /// Completes the candidate with the lines that prove it.
    pub(crate) fn proof(mut self, evidence: Proof<Wording>) -> Candidate {
        self.0.evidence = evidence;
        self.0
    }
}
