//! Estimates how much memory the model needs. The sizes are those of a 64-bit program, so the page stops at the same place as the terminal.

use porthole_base::order::Map;
use porthole_base::span::Seen;

use crate::build::observed::Observation;
use crate::details::Fields;
use crate::object_ref::ObjectRef;
use crate::pod::{Condition, Container, Pod};
use crate::spec::{Node, Spec};

/// An output with its command, its origin and its entry in the report.
pub(super) const PART: usize = 2_000;
/// The candidate and the finding that the diagnosis makes of a fault, in both languages.
pub(super) const FAULT: usize = 10_000;

/// A pod, a container, an event or any other object with its short values and its places in the indexes.
const OBJECT: usize = 1_100;
/// A spec with a pod template, which also gets references and a card, and often a finding.
const WORKLOAD: usize = 8_000;
/// An entry of a map or a list, without the bytes of its key and value.
const ENTRY: usize = 130;

pub(super) fn of_observation(what: &Observation) -> usize {
    let own = match what {
        Observation::Pod(it) => of_pod(it),
        Observation::Node(it) => {
            of_labels(&it.labels)
                + of_labels(&it.annotations)
                + of_conditions(&it.conditions)
                + of_fields(&it.fields)
                + it.pods.len() * ENTRY
        }
        // A row also gets a spec.
        Observation::Other(it) => OBJECT + of_fields(&it.fields),
        // The event's pod has a copy, and the diagnosis two more.
        Observation::Event(it) => 4 * (it.message.len() + it.reason.len()),
        Observation::Message(it) => 4 * it.text.len(),
        _ => 0,
    };
    OBJECT + what.object().map_or(0, of_id) + own
}

pub(super) fn of_spec(spec: &Spec) -> usize {
    of_node(&spec.root) + spec.stored_template.as_ref().map_or(0, of_node) + if spec.pod_spec().is_some() { WORKLOAD } else { OBJECT }
}

fn of_node(node: &Node) -> usize {
    ENTRY + node.key.len() + node.text().map_or(0, str::len) + node.children().iter().map(of_node).sum::<usize>()
}

/// Indexes, references and cards copy the id.
fn of_id(id: &ObjectRef) -> usize {
    4 * (id.name.len() + id.namespace.as_ref().map_or(0, String::len))
}

fn of_pod(pod: &Pod) -> usize {
    let kept = pod.containers.iter().map(|it| it.probes.kept_len()).fold(pod.fields.kept_len(), usize::max);
    let maps = of_labels(&pod.labels) + of_labels(&pod.annotations) + of_conditions(&pod.conditions) + of_extracted(&pod.fields);
    kept + maps + of_texts([&pod.status, &pod.node, &pod.ip]) + pod.containers.iter().map(of_container).sum::<usize>()
}

fn of_container(it: &Container) -> usize {
    let mounts = it.mounts.iter().map(|it| it.value.path.len() + it.value.volume.len());
    let lists = of_entries(it.command.iter().map(|it| it.value.len()).chain(mounts));
    let texts = it.name.len() + of_texts([&it.image, &it.reason, &it.message, &it.last_reason, &it.last_message]);
    OBJECT + lists + texts + of_extracted(&it.fields) + of_extracted(&it.probes)
}

fn of_texts<const N: usize>(texts: [&Option<Seen<String>>; N]) -> usize {
    texts.into_iter().flatten().map(|it| it.value.len()).sum()
}

fn of_extracted(fields: &Fields) -> usize {
    fields.made().map_or(0, of_fields) + of_entries(fields.added().iter().map(|(key, it)| key.len() + it.value.len()))
}

fn of_fields(fields: &Map<String, Seen<String>>) -> usize {
    of_entries(fields.iter().map(|(key, it)| key.len() + it.value.len()))
}

fn of_labels(labels: &Map<String, String>) -> usize {
    of_entries(labels.iter().map(|(key, value)| key.len() + value.len()))
}

fn of_conditions(conditions: &Map<String, Seen<Condition>>) -> usize {
    of_entries(conditions.iter().map(|(key, it)| ENTRY + key.len() + it.value.message.as_ref().map_or(0, String::len)))
}

fn of_entries(lengths: impl Iterator<Item = usize>) -> usize {
    lengths.map(|it| ENTRY + it).sum()
}
