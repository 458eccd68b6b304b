//! Messages in any form: an event, a log line, the message of a condition or container, an error of kubectl. This lets the catalogue
//! explain a message without knowing where it comes from.

mod reported_state;

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::span::{Seen, Span};
use porthole_base::strings::is_name;
use porthole_catalogue::level::Level;

use crate::cluster::{Cluster, KubectlMessage, MessageClass};
use crate::event::Event;
use crate::log_fact::LogFact;
use crate::node::Node;
use crate::object_ref::ObjectRef;
use crate::pod::{Condition, Container, Pod};
use crate::pod_in::pod_in;
use crate::provenance::Origin;
use crate::status::State;
use crate::status::words::polarity;

/// Where a message comes from. It decides which command would reveal more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Carrier {
    Event,
    /// A condition, or the state of a container.
    Status,
    /// A log line, or a sentence in a text.
    Log,
    /// An error of kubectl.
    Answer,
}

/// A message of a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement<'a> {
    pub text: &'a str,
    /// The program, if known.
    pub program: Option<&'a str>,
    /// The reason of the event or condition.
    pub reason: Option<&'a str>,
    /// The field of the object's own state that it comes from, with its value: the condition `Ready`, the column `PHASE`.
    pub state: Option<(&'a str, &'a str)>,
    pub level: Level,
    pub object: Option<ObjectRef>,
    /// The namespace of the command, if the message may name an object in it.
    pub namespace: Option<&'a str>,
    /// How often it occurred.
    pub count: u64,
    /// How many seconds before the latest time in the text, if known.
    pub age_secs: Option<i64>,
    /// Where it comes from.
    pub carrier: Carrier,
    pub span: Span,
}

impl Statement<'_> {
    /// The namespace that it names, or else the one in the command that has printed it.
    pub fn stated_namespace<'s>(&'s self, origin: Option<&'s Origin>) -> Option<&'s str> {
        let quoted = ["in the namespace \"", "in namespace \""].iter().find_map(|words| self.text.split_once(words)?.1.split('"').next());
        let command = origin.map(|origin| &origin.typed).filter(|typed| typed.is_kubectl() || typed.program == "helm");
        quoted.or_else(|| command?.option("namespace")).filter(|name| is_name(name))
    }

    /// Whether it is reported as a problem.
    pub fn is_loud(&self) -> bool {
        self.level >= Level::Warning
    }
}

/// Built-in conditions that only follow from others, or report progress or a choice.
const SILENT: &[&str] = &[
    "Progressing",
    "Suspended",
    "ContainersReady",
    "PodScheduled",
    "Initialized",
    "PodReadyToStartContainers",
    "DisruptionTarget",
    "Complete",
    "ScalingLimited",
    "SuccessCriteriaMet",
    "FailureTarget",
    "Terminating",
];

/// The condition of a pod whose node cannot give it the resources of a resize. The pod stays ready.
pub const RESIZE_PENDING: &str = "PodResizePending";

const MIN_SURVEY_KINDS: usize = 5;

/// Every message in the text, in order within each carrier.
pub fn statements(cluster: &Cluster) -> Vec<Statement<'_>> {
    let mut all: Vec<Statement<'_>> = cluster.events.iter().map(event).collect();
    all.extend(cluster.noteworthy_pods().flat_map(states));
    all.extend(cluster.noteworthy_pods().flat_map(pod_conditions));
    all.extend(cluster.nodes.values().flat_map(of_node));
    all.extend(cluster.others.values().flat_map(reported_state::statements));
    all.extend(cluster.logs.iter().map(|it| log(cluster, it)));
    all.extend(cluster.observations.recovered.iter().map(|line| recovered(cluster, line)));
    let is_survey = is_survey(cluster);
    let is_only_gap = |it: &KubectlMessage| it.is_collection_gap() || is_survey && it.is_refused_read();
    let errors = cluster.messages.iter().filter(|it| it.class != MessageClass::Empty && !is_only_gap(it));
    all.extend(errors.map(|it| Statement {
        text: &it.text,
        program: Some("kubectl"),
        reason: None,
        state: None,
        level: Level::Error,
        object: None,
        namespace: it.namespace.as_deref(),
        count: 1,
        age_secs: None,
        carrier: Carrier::Answer,
        span: it.span,
    }));
    all
}

/// A recovered message is about the object of its first piece, or else about the pod that it names.
fn recovered<'a>(cluster: &Cluster, line: &'a Seen<String>) -> Statement<'a> {
    let is_piece = |span: Span| (span.source, span.line) == (line.span.source, line.span.line);
    let of_event = cluster.events.iter().find(|event| is_piece(event.span)).and_then(|event| event.object.clone());
    let of_log = || subject_of_log(cluster, cluster.logs.iter().find(|fact| is_piece(fact.span))?);
    let object = of_event.or_else(of_log).or_else(|| pod_in(&line.value));
    Statement { object, level: Level::Unknown, carrier: Carrier::Log, ..of_state(&ObjectRef::cluster(), &line.value, line.span) }
}

/// Whether the text requests many kinds, as a collection does. Its author did not choose a refused request as the problem to explain.
fn is_survey(cluster: &Cluster) -> bool {
    let listed: BTreeSet<_> = cluster.scope.listings.iter().map(|it| &it.kind).collect();
    listed.len() + cluster.messages.iter().filter(|it| it.is_refused_read()).count() >= MIN_SURVEY_KINDS
}

/// Those of [`statements`] that are about one object, in the same order.
pub fn statements_about<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Vec<Statement<'a>> {
    let mut all: Vec<Statement<'_>> = cluster.events_about(id).map(event).collect();
    if let Some(pod) = cluster.pods.get(id) {
        all.extend(states(pod).chain(pod_conditions(pod)));
    }
    all.extend(cluster.nodes.get(&id.name).filter(|node| node.id == *id).into_iter().flat_map(of_node));
    all.extend(cluster.others.get(id).into_iter().flat_map(reported_state::statements));
    all.extend(cluster.logs_about(id).map(|it| log(cluster, it)));
    all
}

fn pod_conditions(pod: &Pod) -> impl Iterator<Item = Statement<'_>> {
    pod.conditions.iter().filter_map(|(name, it)| condition(&pod.id, name, it))
}

fn of_node(node: &Node) -> impl Iterator<Item = Statement<'_>> {
    let conditions = node.conditions.iter().filter_map(|(name, it)| condition(&node.id, name, it));
    let taints = node.taints.iter().flatten().filter(|it| awaited(&it.value)).map(|it| taint(&node.id, it));
    let usage = node.fields.get("usage.CPU(cores)").filter(|it| it.value == "<unknown>").map(|it| unmeasured(&node.id, it));
    conditions.chain(taints).chain(usage)
}

/// Whether a taint is removed once a controller or agent has done its work. As long as it exists, that has not happened.
fn awaited(taint: &str) -> bool {
    let key = taint.split(['=', ':']).next().unwrap_or_default();
    key.ends_with("/uninitialized") || key.ends_with("/agent-not-ready")
}

fn taint<'a>(id: &ObjectRef, it: &'a Seen<String>) -> Statement<'a> {
    Statement { level: Level::Info, ..of_state(id, &it.value, it.span) }
}

/// A row of `kubectl top nodes` without values.
fn unmeasured<'a>(id: &ObjectRef, it: &'a Seen<String>) -> Statement<'a> {
    Statement { state: Some(("usage", &it.value)), ..of_state(id, &it.value, it.span) }
}

/// The messages in an object's state.
fn of_state<'a>(id: &ObjectRef, text: &'a str, span: Span) -> Statement<'a> {
    Statement {
        text,
        program: None,
        reason: None,
        state: None,
        level: Level::Warning,
        object: Some(id.clone()),
        namespace: None,
        count: 1,
        age_secs: None,
        carrier: Carrier::Status,
        span,
    }
}

fn event(it: &Event) -> Statement<'_> {
    Statement {
        // OpenShift's operators report `… changed from "OLD" to "NEW"`. Only the new text is true.
        text: it
            .message
            .split_once(" changed from \"")
            .and_then(|(_, both)| both.rsplit_once("\" to \""))
            .map_or(&it.message, |(_, new)| new.trim_end_matches('"')),
        program: it.source.as_deref().and_then(|it| it.split([',', ' ']).next()),
        reason: Some(it.reason.as_str()).filter(|it| !it.is_empty()),
        state: None,
        // Old releases of Flux report errors as Normal events.
        level: if it.kind == "Normal" && !it.reason.eq_ignore_ascii_case("error") { Level::Info } else { Level::Warning },
        object: it.object.clone(),
        namespace: None,
        count: it.count.unwrap_or(1),
        age_secs: it.age_secs,
        carrier: Carrier::Event,
        span: it.span,
    }
}

fn log<'a>(cluster: &Cluster, it: &'a LogFact) -> Statement<'a> {
    let age = cluster.now.as_ref().zip(it.last).map(|(now, last)| now.value.0.saturating_sub(last.0));
    Statement {
        text: &it.message,
        program: it.program.as_deref(),
        reason: None,
        state: None,
        level: it.level,
        object: subject_of_log(cluster, it),
        namespace: None,
        count: it.count,
        age_secs: age,
        carrier: Carrier::Log,
        span: it.last_span,
    }
}

/// The pod that a log line names, else the object that wrote it.
pub(super) fn subject_of_log(cluster: &Cluster, it: &LogFact) -> Option<ObjectRef> {
    pod_in(&it.message).map(|id| shown(cluster, id)).or_else(|| owner(cluster, it))
}

/// The pod in the cluster, for outputs that lack its namespace.
fn shown(cluster: &Cluster, id: ObjectRef) -> ObjectRef {
    let bare = ObjectRef::pod(None, id.name.as_str());
    if !cluster.pods.contains_key(&id) && cluster.pods.contains_key(&bare) { bare } else { id }
}

/// The object of a log: a node, or the pod in the cluster.
fn owner(cluster: &Cluster, it: &LogFact) -> Option<ObjectRef> {
    if it.namespace.is_none() && (it.is_of_node_service() || it.name.as_ref().is_some_and(|name| cluster.nodes.contains_key(name))) {
        return Some(it.node(cluster)).filter(|it| it.kind == Kind::Node);
    }
    let name = it.name.as_deref()?;
    let known = cluster.pod_named(it.namespace.as_deref(), name);
    Some(known.map_or_else(|| ObjectRef::pod(it.namespace.as_deref(), name), |pod| pod.id.clone()))
}

/// The runtime's messages about the containers of a pod.
fn states(pod: &Pod) -> impl Iterator<Item = Statement<'_>> {
    // The kubelet has stopped the containers for the pod's reason, so it means nothing that it then cannot find them.
    let has_own_reason = pod.stated_reason().is_some();
    let is_lost = |container: &Container| container.reason.as_ref().is_some_and(|reason| reason.value == "ContainerStatusUnknown");
    pod.containers.iter().filter(move |it| !(has_own_reason && is_lost(it))).flat_map(move |it| {
        let now = it.message.as_ref().map(|message| (message, &it.reason));
        let last = it.last_message.as_ref().map(|message| (message, &it.last_reason));
        now.into_iter().chain(last).map(|(message, reason)| Statement {
            reason: reason.as_ref().map(|reason| reason.value.as_str()),
            level: Level::Error,
            ..of_state(&pod.id, &message.value, message.span)
        })
    })
}

/// Whether a condition of a built-in kind reports a problem.
fn is_bad(kind: &Kind, name: &str, status: &str) -> bool {
    // Apart from Ready, the conditions of a node report a problem when they are True. Sources: node-problem-detector, k3s.
    let bad = match kind {
        Kind::Node => !["Ready", "Ok", "IsVoter"].iter().any(|it| name.ends_with(it)),
        _ => polarity(name) == State::Bad,
    };
    !SILENT.contains(&name) && if bad { status.eq_ignore_ascii_case("true") } else { status.eq_ignore_ascii_case("false") }
}

fn condition<'a>(id: &ObjectRef, name: &'a str, it: &'a Seen<Condition>) -> Option<Statement<'a>> {
    // A pod's description shows only the type and the status.
    let text = it.value.message.as_deref().filter(|it| !it.is_empty()).or((name == RESIZE_PENDING).then_some(name))?;
    let loud = is_bad(&id.kind, name, &it.value.status) || it.value.status == "Unknown" && id.kind == Kind::Node;
    // "Not ready because its containers are not ready" adds nothing.
    let follows = it.value.reason.as_deref().is_some_and(|it| it.starts_with("Containers") || it == "PodCompleted" || it == "PodFailed");
    // This keeps the reason why a pod was not scheduled after its events have expired.
    let unscheduled = name == "PodScheduled" && it.value.status == "False";
    let is_true = it.value.status == "True";
    // The pod's own message repeats the kubelet's reason, and an eviction through the API is routine.
    let is_routine = matches!(it.value.reason.as_deref(), Some("TerminationByKubelet" | "EvictionByEvictionAPI"));
    let disrupted = name == "DisruptionTarget" && is_true && !is_routine;
    (unscheduled || disrupted || name == RESIZE_PENDING && is_true || loud && !follows).then(|| Statement {
        reason: it.value.reason.as_deref(),
        state: Some((name, &it.value.status)),
        ..of_state(id, text, it.span)
    })
}
