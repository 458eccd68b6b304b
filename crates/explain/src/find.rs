//! Searches the objects of a report.

use std::collections::BTreeSet;

use porthole_base::strings::contains_word;
use porthole_model::cluster::{Cluster, Other};
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::topology::Presence;
use porthole_session::report::Report;

/// The objects that match every word of a query, in order.
///
/// A word matches part of an object's name, kind, namespace, label (`key=value`), node, image or status, or part of the id of a rule with a
/// finding about it. Case does not matter. The prefixes `ns:`, `kind:`, `name:`, `node:`, `image:`, `status:`, `label:` and `rule:` restrict
/// a word to one of these. An empty query finds nothing.
pub fn find(report: &Report, query: &str) -> Vec<ObjectRef> {
    let words: Vec<Word> = query.split_whitespace().map(Word::parse).collect();
    if words.is_empty() {
        return Vec::new();
    }
    let Report { cluster, diagnosis, .. } = report;
    // For each word, the objects with findings of a rule that it matches.
    let by_rule: Vec<BTreeSet<&ObjectRef>> = words
        .iter()
        .map(|word| {
            let findings = diagnosis.findings.iter().filter(|it| word.matches_field("rule", &it.rule));
            findings.flat_map(|it| it.objects()).collect()
        })
        .collect();
    let fits = |id: &ObjectRef, has: &dyn Fn(&Word) -> bool| {
        let general = |word: &Word| {
            word.matches_field("name", &id.name)
                || word.matches_field("kind", id.kind.name())
                || id.namespace.as_ref().is_some_and(|it| word.matches_field("ns", it))
        };
        words.iter().zip(&by_rule).all(|(word, ruled)| general(word) || has(word) || ruled.contains(&id))
    };
    let pods = cluster.pods.values().filter(|pod| fits(&pod.id, &|word| pod_has(cluster, pod, word))).map(|it| &it.id);
    let nodes = cluster.nodes.values().filter(|node| fits(&node.id, &|word| node_has(node, word))).map(|it| &it.id);
    let others = cluster.others.values().filter(|other| fits(&other.id, &|word| other_has(other, word))).map(|it| &it.id);
    // Also search the control-plane pods that are missing.
    let control_plane =
        cluster.topology.control_plane.iter().flat_map(|it| [&it.api_server, &it.etcd, &it.controller_manager, &it.scheduler]);
    let absent = control_plane.filter_map(|it| match it {
        Presence::Absent { expected, .. } => Some(expected),
        Presence::Seen(_) | Presence::NotShown => None,
    });
    nodes.chain(pods).chain(others).chain(absent.filter(|id| fits(id, &|_| false))).cloned().collect()
}

/// A word of a query, in lower case, with the field that it is restricted to.
struct Word {
    of: Option<&'static str>,
    text: String,
}

const FIELDS: [&str; 8] = ["ns", "kind", "name", "node", "image", "status", "label", "rule"];

impl Word {
    fn parse(word: &str) -> Self {
        let lower = word.to_lowercase();
        let field = FIELDS.into_iter().find_map(|field| Some((field, lower.strip_prefix(field)?.strip_prefix(':')?)));
        match field {
            Some((of, text)) => Self { of: Some(of), text: text.to_owned() },
            None => Self { of: None, text: lower },
        }
    }

    /// Whether it may search this field, and the field's value contains it.
    fn matches_field(&self, field: &str, value: &str) -> bool {
        self.of.is_none_or(|it| it == field) && contains_word(value, &self.text)
    }
}

fn pod_has(cluster: &Cluster, pod: &Pod, word: &Word) -> bool {
    let node = pod.node.as_ref().map(|it| it.value.as_str());
    node.is_some_and(|it| word.matches_field("node", it) && (word.of.is_some() || cluster.nodes.contains_key(it)))
        || pod.status.as_ref().is_some_and(|it| word.matches_field("status", &it.value))
        || pod.containers.iter().filter_map(|it| it.image.as_ref()).any(|it| word.matches_field("image", &it.value))
        || pod.labels.iter().any(|(key, value)| label(word, key, value))
}

fn node_has(node: &Node, word: &Word) -> bool {
    word.matches_field("node", &node.id.name)
        || node.status.as_ref().is_some_and(|it| word.matches_field("status", &it.value))
        || node.labels.iter().any(|(key, value)| label(word, key, value))
        || [&node.version, &node.internal_ip, &node.runtime]
            .into_iter()
            .flatten()
            .any(|it| word.of.is_none() && contains_word(&it.value, &word.text))
}

fn other_has(other: &Other, word: &Word) -> bool {
    other.all_at("status.phase").any(|it| word.matches_field("status", &it.value))
        || other.column("spec.template.spec.containers.0.image").is_some_and(|it| word.matches_field("image", &it.value))
        || other.printed("metadata.labels").is_some_and(|it| word.matches_field("label", &it.value))
        || other.below("metadata.labels").any(|(key, seen)| label(word, key, &seen.value))
}

/// Whether a word matches a label: as `key=value`, or by the value. A bare word never matches the key, or every pod would match `app`.
fn label(word: &Word, key: &str, value: &str) -> bool {
    match word.text.split_once('=') {
        Some((wanted, of)) => word.of.is_none_or(|it| it == "label") && contains_word(key, wanted) && contains_word(value, of),
        None => word.matches_field("label", value) || (word.of == Some("label") && contains_word(key, &word.text)),
    }
}
