//! What a rule found, with its evidence.

use serde::{Deserialize, Serialize};

use crate::base::i18n::Phrase;
use crate::base::span::Span;
use crate::diagnose::edit::Edit;
use crate::diagnose::hazard::{Hazard, LastResort};
use crate::model::object_ref::{NODE, ObjectRef};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Severity {
    /// Worth knowing.
    Info,
    /// Needs attention.
    Warning,
    /// Broken now, or one failure away from it.
    Critical,
}

/// The confidence in a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Confidence {
    /// One of several explanations.
    Possible,
    /// The evidence fits, and nothing contradicts it.
    Likely,
    /// A line states it directly.
    Certain,
}

/// A line of the user's text that proves something.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Evidence {
    pub span: Span,
    /// What the line shows.
    pub note: Phrase,
}

/// A command to run next.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Step {
    /// The command, with real names filled in.
    pub command: String,
    /// Where to run it.
    pub place: Place,
    /// What it shows or does.
    pub purpose: Phrase,
    /// Whether it only reads.
    pub safe: bool,
}

/// Where a command is run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Place {
    /// Wherever kubectl works.
    Kubectl,
    /// In a shell on that node.
    Node(String),
}

/// How a sentence names the node of a [`Place`]. `NODE` stands for one whose name the text does not show.
pub(crate) fn node_in_words(node: &str) -> Phrase {
    if node == NODE { crate::phrase!("the affected node", "相关节点") } else { Phrase::untranslated(node) }
}

/// Evidence that cannot be empty, so that no finding lacks it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof {
    first: Evidence,
    rest: Vec<Evidence>,
    edits: Vec<Edit>,
    /// What the fix still needs proof for. Empty in a diagnosis.
    #[serde(skip)]
    pub(super) hazards: Vec<Hazard>,
}

impl Proof {
    /// A proof that starts with one line.
    pub fn new(span: Span, note: Phrase) -> Self {
        Self { first: Evidence { span, note }, rest: Vec::new(), edits: Vec::new(), hazards: Vec::new() }
    }

    /// Adds a line, unless the proof already has it.
    #[must_use]
    pub fn and(mut self, span: Span, note: Phrase) -> Self {
        self.add(span, note);
        self
    }

    /// Adds a line, unless it is already there.
    pub(crate) fn add(&mut self, span: Span, note: Phrase) {
        if self.iter().all(|have| have.span != span) {
            self.rest.push(Evidence { span, note });
        }
    }

    /// Moves a line that the proof already has to the front.
    #[must_use]
    pub fn led_by(mut self, span: Span) -> Self {
        if let Some(at) = self.rest.iter().position(|it| it.span == span) {
            let lead = self.rest.remove(at);
            self.rest.insert(0, std::mem::replace(&mut self.first, lead));
        }
        self
    }

    /// Attaches an edit that fixes the fault. Use it only for an edit that is clearly right.
    #[must_use]
    pub(crate) fn with_edit(mut self, edit: Option<Edit>) -> Self {
        self.edits.extend(edit);
        self
    }

    /// The lines, the strongest first.
    pub fn iter(&self) -> impl Iterator<Item = &Evidence> {
        std::iter::once(&self.first).chain(&self.rest)
    }
}

/// A statement about the cluster with its evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The rule's id.
    pub rule: String,
    pub severity: Severity,
    pub confidence: Confidence,
    /// The main object concerned.
    pub subject: ObjectRef,
    /// The other objects it affects.
    pub also: Vec<ObjectRef>,
    /// One line: what is wrong.
    pub title: Phrase,
    /// Why it matters, or how it is known.
    pub why: Phrase,
    pub fix: Phrase,
    /// Commands that confirm or fix it, in order.
    pub next: Vec<Step>,
    /// The lines that prove it.
    pub evidence: Proof,
}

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

    /// Its fix as changes to the user's lines; empty unless they are evidently right.
    pub fn edits(&self) -> &[Edit] {
        &self.evidence.edits
    }

    /// All objects of the finding, the subject first.
    pub fn objects(&self) -> impl Iterator<Item = &ObjectRef> + Clone {
        std::iter::once(&self.subject).chain(&self.also)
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

    /// Adds advice that erases data, resets a node or forces a deletion. Of several, the first that the text proves safe is given.
    pub(crate) fn last_resort(mut self, advice: impl Into<Option<LastResort>>) -> Self {
        self.0.evidence.hazards.extend(advice.into().map(Hazard::LastResort));
        self
    }

    /// Marks the fix as a grant of permissions to a service account.
    pub(crate) fn grants_to(mut self, account: Option<&str>) -> Self {
        self.0.evidence.hazards.extend(account.map(|it| Hazard::Grant(Some(it.to_owned()))));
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
        self.0.evidence = Proof { hazards: self.0.evidence.hazards, ..evidence };
        self.0
    }
}
