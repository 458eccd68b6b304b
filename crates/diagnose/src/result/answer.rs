//! The answer for one incident, open or past. `render` makes it. The page, the terminal and the exports print its parts.

use porthole_base::i18n::Phrase;
use porthole_model::identity::Basis;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::result::finding::{Confidence, Evidence, Step};
use crate::result::fix::Fix;
use crate::views::moments::KeyMoment;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    pub state: State,
    pub headline: Phrase,
    pub label: Label,
    /// The sentence that says why, and what else the input shows about the cause.
    pub reason: Phrase,
    /// The best lines first. For a past incident, one line for each of [`Recovery::proofs`], and then one of its cause.
    pub proof: Vec<(Evidence, Gist)>,
    pub fix: Fix,
    pub urgency: FixUrgency,
    /// Whether the text proves the cause, so that the fix comes before any further check.
    pub is_proved: bool,
    /// Whether the text shows only a symptom, a guess, or a general error that has several possible causes.
    pub lacks_cause: bool,
    pub leads: Leads,
    pub check: Check,
    /// Who loses what, the worst first.
    pub impact: Vec<Phrase>,
    /// The first sentence of the impact, unless the headline says it.
    pub short_impact: Option<Phrase>,
    /// What one more failure would do.
    pub risk: Option<Phrase>,
    /// The steps that follow from the cause, in the order of their numbers.
    pub effects: Vec<EffectStep>,
    /// The last rollout of its workload: its age in seconds, and a sentence.
    pub rollout: Option<(i64, Phrase)>,
    /// The error of a pod whose headline gives only its state.
    pub unnamed_error: Option<String>,
    /// Empty while it is open.
    pub recovery: Recovery,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum State {
    #[default]
    Open,
    /// It is open, but its objects were restarted or changed, so that the check is the next step.
    AwaitsCheck,
    /// Its objects may have been changed and look well, but the proof is missing.
    Unconfirmed,
    /// Its object has vanished.
    Gone,
    Resolved,
}

impl State {
    /// Its name in the JSON report.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Open | Self::AwaitsCheck => "open",
            Self::Unconfirmed => "unconfirmed",
            Self::Gone => "gone",
            Self::Resolved => "resolved",
        }
    }
}

/// What is said beside the headline. A bare symptom names no cause in which one could have confidence.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Label {
    Confidence(Confidence),
    /// Its effects are joined to it only because that is usual.
    PossibleCommonCause,
    /// The end of the log was read, and has no known cause.
    CauseNotRecognised,
    #[default]
    CauseNotShown,
}

/// When the short answer shows the fix.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum FixUrgency {
    /// There is none.
    #[default]
    Never,
    /// Only a pod's symptom is known, so the fix waits while the pod's description or log can give the reason.
    AfterReason,
    Now,
}

/// The commands that would show a repair.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    pub open: Vec<Step>,
    /// Those whose newer output has shown what it had to.
    pub answered: Vec<String>,
    /// Whether it needs a command of the user that Porthole must not print.
    pub needs_own_command: bool,
}

/// The effects that one rule reports for one cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EffectStep {
    /// The index of the finding that stands for them. `None` if the impact says the same.
    pub finding: Option<usize>,
    pub count: usize,
    /// How it is known that they follow from the cause.
    pub basis: Basis,
    /// Whether the shortest answer lists it. The impact sums up the callers that only pass the failure on.
    pub adds_to_impact: bool,
}

/// What newer outputs have shown about an incident that is no longer open.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recovery {
    /// The rule of its root.
    pub rule: String,
    /// The title of its root.
    pub fault: Phrase,
    /// The impact and the times.
    pub course: Vec<Phrase>,
    pub moments: Vec<KeyMoment>,
    /// What shows that it is over.
    pub proofs: Vec<Phrase>,
    /// Whether requests had failed, and later ones succeed.
    pub requests_succeed: bool,
    /// For how many seconds it had lasted at least, if it is over and the text dates its first sign.
    pub lasted_secs: Option<i64>,
    /// What the text does not show yet.
    pub missing: Vec<Phrase>,
    /// The headline that the rest of the text would have without it, if that is no all-clear.
    pub remark: Option<Phrase>,
    /// The titles of the effects that no newer output covers.
    pub not_checked: Vec<Phrase>,
    /// The rule and subject of each of its findings, with whether that is proved to be over.
    pub(crate) members: Vec<(String, ObjectRef, bool)>,
}

impl Answer {
    /// For a past incident, its cause, its impact and its times.
    pub fn happened(&self) -> impl Iterator<Item = &Phrase> {
        std::iter::once(&self.reason).filter(|reason| !reason.en.is_empty()).chain(&self.recovery.course)
    }

    /// Whether the cause is proved, and the fix does not offer several.
    pub fn is_settled(&self) -> bool {
        self.is_proved && self.fix.open_causes() < 2
    }
}

/// Which outputs of its namespace could still change the cause of an incident.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Leads {
    #[default]
    None,
    /// No further log can explain it.
    Objects,
    /// The program has given its own reason, so the nodes and the ingress controller cannot explain it.
    Namespace,
    All,
}

/// What the model knows about a quoted line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Gist {
    /// Its message, without times, columns and other fields.
    Message(String),
    /// The name of its field, which the line does not show.
    Field(String),
    Unknown,
}
