//! Compares an object that both texts show: what differs, and whether it is better or worse.

use std::cmp::Ordering;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::{Seen, Span};
use porthole_diagnose::result::finding::Evidence;
use porthole_model::change::{Change, node_changes, object_changes, pod_changes};
use porthole_model::cluster::Other;
use porthole_model::fields::is_name_of;
use porthole_model::node::Node;
use porthole_model::pod::Pod;

use crate::compare::comparison::{Difference, Field, ObjectChange, Trend};
use crate::compare::side::AnyObject;
use crate::compare::words;

/// Maximum number of lines quoted for each side.
const MAX_LINES: usize = 3;

/// The difference between two observations of an object, without fields that always change.
pub(super) fn changed(old: AnyObject<'_>, new: AnyObject<'_>) -> Option<Difference> {
    let (changes, trend) = match (old, new) {
        (AnyObject::Pod(old), AnyObject::Pod(new)) => (pod(old, new), trend_of_pod(old, new)),
        (AnyObject::Node(old), AnyObject::Node(new)) => (node(old, new), trend(node_health(old), node_health(new))),
        (AnyObject::Other(old), AnyObject::Other(new)) => (other(old, new), trend_of_other(old, new)),
        _ => return None,
    };
    let id = new.id();
    let what = words::fields(&changes);
    (!changes.is_empty()).then(|| Difference {
        fate: ObjectChange::Changed,
        trend,
        is_of_spec: matches!((old, new), (AnyObject::Other(old), AnyObject::Other(new)) if has_other_spec(old, new, &changes)),
        name: words::name(&id.kind, id.namespace.as_deref(), &id.name),
        objects: vec![id.clone()],
        what,
        before: lines(changes.iter().map(|it| it.from.span)),
        after: lines(changes.iter().map(|it| it.to.span)),
        fields: changes.into_iter().map(field).collect(),
    })
}

pub(super) fn field(it: Change) -> Field {
    Field { name: it.field, from: it.from.value, to: it.to.value }
}

/// The lines of some spans, each once.
pub(super) fn lines(spans: impl Iterator<Item = Span>) -> Vec<Evidence> {
    let mut found: Vec<Evidence> = Vec::new();
    for span in spans {
        let same = |it: &Evidence| (it.span.source, it.span.line) == (span.source, span.line);
        if found.len() < MAX_LINES && !found.iter().any(same) {
            found.push(Evidence { span, note: Phrase::default() });
        }
    }
    found
}

fn trend<T: PartialOrd>(old: T, new: T) -> Trend {
    match new.partial_cmp(&old) {
        Some(Ordering::Greater) => Trend::Better,
        Some(Ordering::Less) => Trend::Worse,
        Some(Ordering::Equal) | None => Trend::Neutral,
    }
}

fn pod(old: &Pod, new: &Pod) -> Vec<Change> {
    // A pod that was recreated with the same name gets a new address.
    let mut changes: Vec<Change> = pod_changes(old, new).into_iter().filter(|it| it.field != "IP").collect();
    changes.extend(images(old, new));
    changes
}

/// The containers whose image changed.
pub(super) fn images(old: &Pod, new: &Pod) -> Vec<Change> {
    let image = |pod: &Pod, name: &str| pod.containers.iter().find(|it| it.name == name).and_then(|it| it.image.clone());
    let both = new.containers.iter().filter_map(|it| Some((it, image(old, &it.name)?, it.image.clone()?)));
    let differ = both.filter(|(_, from, to)| from.value != to.value);
    differ.map(|(it, from, to)| Change { object: new.id.clone(), field: format!("{} image", it.name), from, to }).collect()
}

/// By readiness, then by restarts. Neutral if the pod failed before and still does.
fn trend_of_pod(old: &Pod, new: &Pod) -> Trend {
    let share = |pod: &Pod| pod.ready.as_ref().map(|it| u64::from(it.value.ready) * 1_000 / u64::from(it.value.total.max(1)));
    if new.is_over() || old.is_over() {
        return Trend::Neutral;
    }
    let (Some(was), Some(is)) = (old.is_well(), new.is_well()) else { return Trend::Neutral };
    match trend((was, share(old)), (is, share(new))) {
        Trend::Neutral if is && restarts_more(old, new) => Trend::Worse,
        other => other,
    }
}

/// Whether it restarts more than twice as often as before.
fn restarts_more(old: &Pod, new: &Pod) -> bool {
    let age = |pod: &Pod| pod.age_secs.as_ref().map_or(0, |it| it.value.unsigned_abs());
    let (grown, passed) = (new.restart_count().saturating_sub(old.restart_count()), age(new).saturating_sub(age(old)));
    grown > 0 && u128::from(grown) * u128::from(age(old).max(1)) > 2 * u128::from(old.restart_count()) * u128::from(passed)
}

fn node(old: &Node, new: &Node) -> Vec<Change> {
    let mut changes = node_changes(old, new);
    let mut note = |field: &str, from: Seen<String>, to: Seen<String>| {
        if from.value != to.value {
            changes.push(Change { object: new.id.clone(), field: field.to_owned(), from, to });
        }
    };
    for (kind, was) in old.conditions.iter().filter(|(kind, _)| *kind != "Ready") {
        if let Some(is) = new.conditions.get(kind) {
            note(kind, Seen::new(was.value.status.clone(), was.span), Seen::new(is.value.status.clone(), is.span));
        }
    }
    for (path, was) in old.fields.iter().filter(|(path, _)| path.starts_with("status.capacity.") || path.starts_with("status.allocatable."))
    {
        if let Some(is) = new.fields.get(path) {
            note(path, was.clone(), is.clone());
        }
    }
    let roles = |it: &Node| Some(Seen::new(it.roles.iter().map(String::as_str).collect::<Vec<_>>().join(","), it.roles_seen?));
    if let Some((was, is)) = roles(old).zip(roles(new)) {
        note("ROLES", was, is);
    }
    // Without taints, quote the line of the node.
    let taints = |node: &Node| {
        let all = node.taints.as_ref()?;
        let place = all.first().map_or_else(|| AnyObject::Node(node).line(), |it| it.span);
        let mut names: Vec<&str> = all.iter().map(|it| it.value.as_str()).collect();
        names.sort_unstable();
        Some(Seen::new(if names.is_empty() { "<none>".to_owned() } else { names.join(",") }, place))
    };
    if let Some((was, is)) = taints(old).zip(taints(new)) {
        note("Taints", was, is);
    }
    changes
}

/// A node's health as a sort key, where greater is better: ready, schedulable, fewer bad conditions.
fn node_health(node: &Node) -> Option<(bool, bool, usize)> {
    let ready = node.is_ready()?;
    let cordoned = node.status.as_ref().is_some_and(|it| it.value.contains("SchedulingDisabled"));
    let trouble = node.conditions.iter().filter(|(kind, it)| *kind != "Ready" && it.value.status == "True").count();
    Some((ready, !cordoned, usize::MAX - trouble))
}

/// Columns and fields about usage, which always change, or that repeat the state of the pods.
const VOLATILE_FIELDS: &str = " CPU(cores) CPU(%) CPU% MEMORY(bytes) MEMORY(%) MEMORY% TARGETS LAST-SEEN metadata.uid ";

fn other(old: &Other, new: &Other) -> Vec<Change> {
    if matches!(new.id.kind, Kind::EndpointSlice | Kind::Event) {
        return Vec::new();
    }
    let is_relevant = |change: &Change| {
        let field = change.field.as_str();
        let empty = |value: &str| matches!(value, "" | "<none>");
        let addresses = is_name_of(field, "summary.endpoints");
        !VOLATILE_FIELDS.split(' ').any(|it| it == field)
            && !field.starts_with("metadata.annotations.")
            && !field.starts_with("Annotations")
            && (!addresses || empty(&change.from.value) != empty(&change.to.value))
    };
    let mut changes: Vec<Change> = object_changes(old, new).into_iter().chain(list_changes(old, new)).filter(is_relevant).collect();
    changes.order_by_key(|it| (!is_declared(it), !["summary.ready", "status.phase"].iter().any(|path| is_name_of(&it.field, path))));
    changes
}

/// The changed fields in the lists of a spec, such as `spec.ports.0.targetPort`. Items with different names are not compared.
fn list_changes(old: &Other, new: &Other) -> Vec<Change> {
    let mut changes = Vec::new();
    for (path, to) in new.fields.iter().filter(|(path, _)| path.starts_with("spec.")) {
        let Some(from) = old.fields.get(path).filter(|from| from.value != to.value) else { continue };
        let prefixes = path.match_indices('.').filter_map(|(at, _)| path.get(..at)).chain([path.as_str()]);
        let items: Vec<&str> =
            prefixes.filter(|prefix| prefix.rsplit('.').next().is_some_and(|last| last.parse::<usize>().is_ok())).collect();
        let is_same_item = |item: &&str| old.text_at(&format!("{item}.name")) == new.text_at(&format!("{item}.name"));
        if !items.is_empty() && items.iter().all(is_same_item) {
            changes.push(Change { object: new.id.clone(), field: path.clone(), from: from.clone(), to: to.clone() });
        }
    }
    changes
}

fn is_declared(change: &Change) -> bool {
    change.field.starts_with("spec.")
}

/// Controllers write the specs of the excepted kinds themselves.
fn has_other_spec(old: &Other, new: &Other, changes: &[Change]) -> bool {
    let is_scaled = old.replicas().zip(new.replicas()).is_some_and(|(was, is)| was.wanted != is.wanted);
    !matches!(new.id.kind, Kind::ReplicaSet | Kind::Job | Kind::Lease) && (is_scaled || changes.iter().any(is_declared))
}

/// By its missing replicas, else by its STATUS.
fn trend_of_other(old: &Other, new: &Other) -> Trend {
    let lacks = |object: &Other| object.replicas().map(|it| it.wanted.saturating_sub(it.ready));
    if let Some((was, is)) = lacks(old).zip(lacks(new)) {
        // Scaling down removes the missing replicas without repairing any.
        let ready = |object: &Other| object.replicas().map(|it| it.ready);
        return if is < was && ready(new) <= ready(old) { Trend::Neutral } else { trend(is, was) };
    }
    let grade = |it: &Other| {
        let word = it.at("status.phase")?;
        Some(match word.value.as_str() {
            "Bound" | "Active" | "Available" | "Ready" | "Complete" | "Completed" | "Running" | "Healthy" | "Succeeded" | "True" => 2,
            "Pending" | "Released" | "Terminating" => 1,
            "Lost" | "Failed" | "Unhealthy" | "NotReady" | "Error" | "False" => 0,
            _ => return None,
        })
    };
    grade(old).zip(grade(new)).map_or(Trend::Neutral, |(was, is)| trend(was, is))
}
