//! What keeps a text without faults from being known to be healthy. "No fault found" needs a positive sign, and nothing against it.

use std::collections::BTreeSet;

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::base::span::Seen;
use crate::base::strings::truncate;
use crate::catalogue::entry::Harm;
use crate::diagnose::candidate::workload_key;
use crate::diagnose::diagnosis::{Gap, Limit};
use crate::diagnose::families::wiring::{can_be_described, describe, described, manifests};
use crate::diagnose::finding::Finding;
use crate::diagnose::read::standing::{Resolution, Standing, is_leftover_pod};
use crate::diagnose::read::{Message, Record};
use crate::diagnose::render::Reasoned;
use crate::diagnose::wording::Worded;
use crate::model::cluster::{Cluster, Other};
use crate::model::health::Health;
use crate::model::object_ref::ObjectRef;
use crate::model::query::pods::{list_names, pod_status};
use crate::model::statement::Carrier;
use crate::phrase;

/// Columns and fields that hold the state of an object as a word.
const STATE_PATHS: [&str; 3] = ["status.phase", "status.state", "status.health.status"];
/// States that mean that an object works, or has done its work.
const GOOD_STATES: [&str; 14] = [
    "active",
    "available",
    "bound",
    "complete",
    "completed",
    "deployed",
    "established",
    "healthy",
    "ok",
    "ready",
    "running",
    "succeeded",
    "true",
    "valid",
];
/// Conditions besides `Ready` and `Available` that say the same when they are True. Tables show them in capitals.
const GOOD_CONDITIONS: [&str; 6] = ["Established", "Healthy", "Programmed", "ReadyToUse", "Succeeded", "Updated"];
/// Longest message in a headline.
const MAX_MESSAGE_CHARS: usize = 160;

/// The limit, with the sentence that names what is in doubt if the limit is about one object or event.
pub(super) fn limit(reasoned: &Reasoned<'_>, findings: &[Finding]) -> (Option<Limit>, Option<Phrase>) {
    let cluster = reasoned.messages.cluster;
    if cluster.messages.iter().any(|it| it.is_collection_gap()) {
        return (Some(Limit::NotCollected), None);
    }
    if cluster.provenance.unread_lines > 0 {
        return (Some(Limit::PartlyRead), None);
    }
    if let Some(spec) = cluster.graph.specs().iter().find(|it| it.is_cut) {
        let object = described(&spec.id);
        let doubt = phrase!("{object} is too large to be checked completely", "{object} 过大，无法完整检查", object = object);
        return (Some(Limit::TooLarge), Some(doubt));
    }
    // Beside an incident, a doubt adds nothing.
    let doubt = || open_warning(reasoned, findings).or_else(|| unsettled_object(reasoned, findings));
    if let Some(doubt) = reasoned.incidents.is_empty().then(doubt).flatten() {
        return (Some(Limit::Unsettled), Some(doubt));
    }
    let is_checked = manifests(cluster).any(|it| !it.is_partial);
    ((!has_positive_sign(reasoned)).then_some(if is_checked { Limit::OnlyManifests } else { Limit::NoState }), None)
}

fn state(it: &Other) -> Option<&Seen<String>> {
    STATE_PATHS.iter().find_map(|path| it.at(path))
}

/// Counts the objects that have a state which is neither known to be good nor known to be bad.
pub(super) fn not_understood(cluster: &Cluster) -> Option<Gap> {
    let has_state = |it: &&Other| state(it).or(it.at("status")).is_some();
    let custom = cluster.others.values().filter(|it| matches!(it.id.kind, Kind::Other(_))).filter(has_state);
    let objects: Vec<&ObjectRef> = custom.filter(|it| !is_good(cluster, it)).map(|it| &it.id).collect();
    let first = objects.iter().find(|id| can_be_described(id))?;
    let kinds: BTreeSet<&str> = objects.iter().map(|id| id.kind.name()).collect();
    Some(Gap {
        what: phrase!(
            "{n} ‹object|objects› whose state is not known to be good: {kinds}.",
            "{n} 个无法确认状态正常的对象：{kinds}。",
            n = objects.len(),
            kinds = list_names(kinds.into_iter())
        ),
        step: describe(first, phrase!("status and recent events", "状态和最近的事件").wording()).step(),
    })
}

fn has_positive_sign(reasoned: &Reasoned<'_>) -> bool {
    let cluster = reasoned.messages.cluster;
    let mut pods_and_nodes = cluster.nodes.values().map(|it| &it.id).chain(cluster.pods.values().map(|it| &it.id));
    pods_and_nodes.any(|id| cluster.health(id) == Health::Healthy)
        || cluster.others.values().any(|it| is_good(cluster, it))
        || cluster.checks.iter().any(|it| it.passed)
        || reasoned.messages.all.iter().any(|it| it.standing == Standing::Resolved(Resolution::Succeeded))
        || !reasoned.dismissed.is_empty()
}

fn is_good(cluster: &Cluster, it: &Other) -> bool {
    let is_good_word = |state: &str| GOOD_STATES.iter().any(|good| state.eq_ignore_ascii_case(good));
    match cluster.health(&it.id) {
        // Endpoints count as healthy unless they are known to be empty, and people also write them by hand.
        Health::Healthy => {
            it.id.kind != Kind::Endpoints || it.at("summary.age").or(it.label("subsets")).or(it.at("metadata.uid")).is_some()
        }
        Health::Unknown => {
            let is_met = |name: &&str| it.condition_status(name).is_some_and(|(status, _)| status == "True");
            state(it).is_some_and(|state| is_good_word(&state.value)) || GOOD_CONDITIONS.iter().any(is_met)
        }
        Health::Harmed | Health::Gone => false,
    }
}

/// A Warning event, or the error of a command that the user ran, if nothing shows that it is over.
fn open_warning(reasoned: &Reasoned<'_>, findings: &[Finding]) -> Option<Phrase> {
    let cluster = reasoned.messages.cluster;
    let dismissed: BTreeSet<usize> = reasoned.dismissed.iter().flat_map(|(it, _)| &it.messages).copied().collect();
    let is_open = |message: &Message<'_>| {
        let is_healthy = message.statement.object.as_ref().is_some_and(|id| cluster.health(id) == Health::Healthy);
        let is_harmless = message.chain.as_ref().is_some_and(|it| it.harm() == Harm::None);
        match message.standing {
            Standing::Resolved(resolution) => resolution == Resolution::Isolated && !is_healthy,
            _ => !(is_healthy && is_harmless),
        }
    };
    let mut messages = reasoned.messages.all.iter().enumerate().rev().filter(|(at, _)| !dismissed.contains(at));
    let is_warning = |it: &Message<'_>| matches!(it.record, Record::Event(event) if event.kind == "Warning");
    let is_refusal = |it: &Message<'_>| {
        let is_harmful = it.chain.as_ref().is_some_and(|chain| chain.harm() != Harm::None);
        it.statement.carrier == Carrier::Answer && is_harmful && it.is_open() && !it.is_collected()
    };
    let (at, message) = messages.find(|(_, it)| is_warning(it) && is_open(it) || is_refusal(it))?;
    let note = reasoned.candidates.iter().zip(findings).find(|(candidate, _)| candidate.messages.contains(&at));
    let said = truncate(message.statement.text, MAX_MESSAGE_CHARS);
    let quoted = || phrase!("A warning that may be temporary: {said}", "有一条可能是暂时的警告：{said}", said = said);
    Some(note.map_or_else(quoted, |(_, finding)| finding.title.clone()))
}

/// A pod, node or workload that has a state, but not a good one.
fn unsettled_object(reasoned: &Reasoned<'_>, findings: &[Finding]) -> Option<Phrase> {
    let cluster = reasoned.messages.cluster;
    let dismissed: BTreeSet<_> = reasoned.dismissed.iter().flat_map(|(it, _)| it.workloads(cluster)).collect();
    let is_harmed = |id: &&ObjectRef| cluster.health(id) == Health::Harmed && !is_leftover_pod(cluster, id);
    // A row of `kubectl get nodes` has a version, and so must have a state.
    let nodes = cluster.nodes.values().filter(|it| it.is_ready().map_or(it.version.is_some() && it.age_secs.is_some(), |ready| !ready));
    let is_workload = |kind: &Kind| {
        matches!(kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicaSet | Kind::ReplicationController | Kind::Job)
    };
    let workloads = cluster.others.keys().filter(|id| is_workload(&id.kind));
    let harmed = cluster.noteworthy_pods().map(|it| &it.id).chain(workloads).filter(is_harmed);
    let id = nodes.map(|it| &it.id).chain(harmed).find(|id| !dismissed.contains(&workload_key(cluster, id)))?;
    let mut notes = reasoned.candidates.iter().zip(findings).filter(|(it, _)| !it.rule.is_some_and(|rule| rule.posture));
    let note = notes.find(|(_, it)| it.objects().any(|own| own == id) && (it.subject.kind != Kind::Cluster || id.kind != Kind::Node));
    Some(note.map_or_else(|| state_in_words(cluster, id), |(_, finding)| finding.title.clone()))
}

fn state_in_words(cluster: &Cluster, id: &ObjectRef) -> Phrase {
    let object = described(id);
    match cluster.pods.get(id).map(pod_status) {
        Some("" | "Running") => phrase!("{object} is not ready", "{object} 未就绪", object = object),
        Some(status) => phrase!("{object} has the status {status}", "{object} 的状态为 {status}", object = object, status = status),
        None if id.kind == Kind::Node => phrase!("{object} is not known to be Ready", "无法确认 {object} 是否为 Ready", object = object),
        None => phrase!("Some pods of {object} are not ready", "{object} 有 Pod 未就绪", object = object),
    }
}
