//! What the pictures and the short answer need to know about a finding, beyond its objects and its lines.

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::recovery::PastIncident;
use crate::result::finding::Step;
use crate::result::fix::Fix;
use crate::views::moments::KeyMoment;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the finding")]
pub struct Marks {
    pub call: Option<Call>,
    /// The first line of its proof that is in a log.
    pub(crate) log_line: Option<Span>,
    /// Seconds from its first message to the end of the text.
    pub first_seen_secs: Option<i64>,
    /// The last rollout of its workload: its age in seconds, and a sentence.
    pub rollout: Option<(i64, Phrase)>,
    /// What the text dates about it.
    pub(crate) moments: Vec<KeyMoment>,
    /// The sentence about the impact that says the same as its title.
    pub as_impact: Option<Phrase>,
    /// Whether it is a program's report of a failed call or request.
    pub(crate) is_relay: bool,
    /// Whether the text only suggests that it follows from its cause.
    pub is_inferred: bool,
    /// Whether its cause is merely the usual one.
    pub(crate) is_possible_effect: bool,
    /// What happens in a few words, if it follows from another finding.
    pub effect_brief: Option<Phrase>,
    /// The id of the article about the part of the cluster whose absence it reports.
    pub(crate) absent_part: Option<String>,
    /// Only an alert or the user's failed request has one.
    pub(crate) reported: Option<Reported>,
    /// For an effect on a pod, whether another pod of its workload is ready.
    pub(crate) has_ready_replica: bool,
    /// Whether it is about a part that every namespace needs.
    pub(crate) is_of_platform: bool,
    /// Only a finding that follows from no other has it.
    pub(crate) fix: Option<Fix>,
    /// Whether it is the note that the diagnosis gives as its doubt.
    pub(crate) is_doubt: bool,
    /// Only the root of an incident has them.
    pub(crate) essentials: Option<Essentials>,
    /// The commands of its incident's check that need not be run again.
    pub(crate) answered_checks: Vec<String>,
    /// Only the note about an incident that is no longer open has one.
    pub(crate) past: Option<PastIncident>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reported {
    /// The namespace of the failing application, if the symptom shows it.
    pub(crate) namespace: Option<String>,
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

/// The parts of a finding that belong in the short answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the finding")]
pub struct Essentials {
    /// The sentence that says why, and what else the input shows about the cause.
    pub facts: Phrase,
    /// The best lines first, each by its place in the evidence.
    pub proofs: Vec<(usize, Gist)>,
    /// Whether it only shows that something fails.
    pub is_bare_symptom: bool,
    /// Whether it is a bare symptom whose title neither quotes a reason nor guesses one.
    pub names_no_cause: bool,
    /// Whether its reason is known only in general terms, such as a refused connection.
    pub is_general: bool,
    /// Whether its title has a reason after the state.
    pub has_reason_in_title: bool,
    /// The caller that the first sentence of the impact is about.
    pub affected_caller: Option<ObjectRef>,
    /// Whether its evidence is certain, even if that leaves the cause open.
    pub(crate) is_observed: bool,
    /// Whether it is observed, but only guessed to be the cause of its effects.
    pub(crate) needs_confirmation: bool,
    /// Whether its fix is needed before the cause is known.
    pub has_warning: bool,
    pub leads: Leads,
    /// The commands whose output shows whether a fix has worked.
    pub(crate) check: Vec<Step>,
    /// Whether the check is the command that failed, which Porthole does not print.
    pub needs_own_command: bool,
    /// Whether its objects were restarted or changed, so that the check is the next step.
    pub awaits_check: bool,
    pub trouble: Option<Trouble>,
    /// The reason in a few words.
    pub brief: Option<Phrase>,
    /// Where its pods fail, if it is about one step before their program runs.
    pub failed_step: Option<StartStep>,
    /// The other objects, or one pod of each other workload, that fail just as its subject does. None of them is the cause of the others.
    pub(crate) peers: Vec<ObjectRef>,
}

/// A step that a pod takes before its program runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StartStep {
    Schedule,
    Mount,
    Sandbox,
    Pull,
    Configure,
    Start,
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

/// How the pods of a workload fail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trouble {
    /// Follows "5 workloads".
    pub(crate) predicate: Phrase,
    /// The id of the reason that the catalogue has read.
    pub reason: String,
    /// Its namespace, node and registry, which other workloads may share.
    pub(crate) circumstances: Vec<Phrase>,
}

/// A call that fails.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Call {
    pub from: ObjectRef,
    pub to: ObjectRef,
    /// Why, in two or three words.
    pub label: Phrase,
    pub is_callee_at_fault: bool,
}
