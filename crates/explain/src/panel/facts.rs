//! Collects the facts of pods, nodes and other objects for the inspector.

mod containers;
pub(crate) mod node;
pub(crate) mod object;
pub(crate) mod pod;
mod records;
mod relations;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::order::SharedSort;
use porthole_base::span::Seen;
use porthole_base::{phrase, text};
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::{Condition, Pod};
use porthole_model::query::pods::{on_lost_node, pod_status};

use crate::inspection::{FactSection, Tone, Value};
use crate::panel::sentences;
use crate::panel::tone::{pod_tone, tone};

/// Maximum number of items in a list.
const MAX_ITEMS: usize = 60;

/// A list under a heading, the worst first.
pub(crate) fn list(title: impl Into<Phrase>, items: impl IntoIterator<Item = Value>) -> FactSection {
    let mut items: Vec<Value> = items.into_iter().collect();
    items.order_by_key(|it| it.tone);
    let more = items.len().saturating_sub(MAX_ITEMS);
    items.truncate(MAX_ITEMS);
    if more > 0 {
        items.push(Value::default().with_note(phrase!("and {more} more", "另有 {more} 个", more = more)));
    }
    FactSection { items, ..FactSection::new(title) }
}

/// A list of pods with their states.
pub(crate) fn pod_list<'a>(cluster: &Cluster, title: impl Into<Phrase>, pods: impl IntoIterator<Item = &'a Pod>) -> FactSection {
    list(title, pods.into_iter().map(|pod| pod_link(cluster, pod)))
}

/// A link to an object.
pub(crate) fn link(id: &ObjectRef) -> Value {
    let part = if id.kind == Kind::Node { PartId::Node(id.name.clone()) } else { PartId::Pod(id.clone()) };
    Value::plain(&id.name).with_link(part)
}

/// A link to an object, with its kind as a note.
pub(crate) fn link_with_kind(id: &ObjectRef) -> Value {
    link(id).with_note(Phrase::untranslated(id.kind.name()))
}

/// A link to a namespace.
pub(crate) fn namespace_link(name: &str) -> Value {
    Value::plain(name).with_link(PartId::Group { by: "namespace".to_owned(), name: name.to_owned() })
}

/// The name of a node with its STATUS.
pub(crate) fn node_link(node: &Node) -> Value {
    let status = node.status.as_ref().map_or("", |it| it.value.as_str());
    link(&node.id).with_note(Phrase::untranslated(status)).with_tone(tone(node.is_ready()))
}

fn pod_link(cluster: &Cluster, pod: &Pod) -> Value {
    let ready = pod.ready.as_ref().map_or_default(|it| format!("{}/{}", it.value.ready, it.value.total));
    let lost = if on_lost_node(cluster, pod) { phrase!("node not ready", "节点未就绪") } else { Phrase::default() };
    let note = sentences::join_with_dots([Phrase::untranslated(ready), Phrase::untranslated(pod_status(pod)), lost]);
    link(&pod.id).with_note(note).with_tone(pod_tone(cluster, pod))
}

/// "2/3 ready".
fn readiness(ready: u64, wanted: u64) -> Value {
    let tone = match ready {
        _ if wanted == 0 => Tone::Plain,
        0 => Tone::Bad,
        _ if ready < wanted => Tone::Warning,
        _ => Tone::Good,
    };
    Value::new(phrase!("{ready}/{wanted} ready", "{ready}/{wanted} 就绪", ready = ready, wanted = wanted)).with_tone(tone)
}

fn seen(value: Option<&Seen<String>>) -> Option<Value> {
    value.filter(|it| !it.value.is_empty()).map(|it| Value::plain(&it.value))
}

fn pair(key: &str, value: &str) -> Value {
    if value.is_empty() { Value::plain(key) } else { Value::plain(&format!("{key}={value}")) }
}

fn labels(labels: &Map<String, String>) -> FactSection {
    list(text!("Labels", "标签"), labels.iter().map(|(key, value)| pair(key, value)))
}

/// `judge` gets the type of a condition and its status.
fn conditions(all: &Map<String, Seen<Condition>>, judge: &dyn Fn(&str, &str) -> Tone) -> FactSection {
    let item = |(name, seen): (&String, &Seen<Condition>)| {
        let Condition { status, reason, .. } = &seen.value;
        let reason = Phrase::untranslated(reason.clone().unwrap_or_default());
        pair(name, status).with_note(reason).with_tone(judge(name, status))
    };
    list(text!("Conditions", "状况"), all.iter().map(item))
}

/// The fields below a path, as `cpu=500m`.
fn below(fields: &Map<String, Seen<String>>, path: &str) -> Vec<Value> {
    fields.iter().filter_map(|(key, seen)| Some(pair(key.strip_prefix(path)?, &seen.value))).collect()
}
