//! Describes a selector that matches nothing: what it requires, which labels the likely target has, and the edit that fixes it.

use porthole_base::span::Span;
use porthole_model::graph::{Break, Reference, is_sibling, words};
use porthole_model::spec::{Node, Selector};

use crate::families::wiring::described;
use crate::prelude::*;
use crate::texts::families_selection as texts;

/// How a broken selector differs from its target.
pub(crate) struct Mismatch {
    /// The selector as `kubectl -l` takes it.
    pub wanted: String,
    /// Completes "it selects `wanted`, but …".
    pub but: Wording,
    pub target: Option<ObjectRef>,
    pub confidence: Confidence,
    pub proof: Proof<Wording>,
}

/// `None` unless the selector is broken.
pub(crate) fn mismatch(cluster: &Cluster, holder: &Spec, reference: &Reference) -> Option<Mismatch> {
    let selector = Selector::new(&reference.field);
    let is_listed = holder.form != Form::Manifest && cluster.scope.covering(&reference.wanted.kind, holder.namespace()).is_some();
    let note = || say!(note_selector);
    let own_line = selector.pairs.first().map_or(reference.field.span, |it| it.span);
    let (but, target, proof) = match reference.broken()? {
        Break::NearMiss(id) => {
            let labels = labels_of(cluster, id);
            let differing: Vec<&Node> = selector.pairs.iter().copied().filter(|it| label(&labels, &it.key) != it.text()).collect();
            let is_relevant = |it: &&Label<'_>| selector.pairs.iter().any(|pair| pair.key == it.key || pair.text() == Some(it.value));
            let relevant: Vec<&Label<'_>> = labels.iter().filter(is_relevant).collect();
            let shown = if relevant.is_empty() { labels.iter().take(3).collect() } else { relevant };
            let other_line = shown.iter().find(|it| differing.iter().any(|pair| pair.key == it.key)).or(shown.first()).map(|it| it.span);
            let other_line = other_line.or(cluster.graph.spec(id).map(|it| it.span))?;
            let proof = Proof::new(differing.first().map_or(own_line, |it| it.span), note()).and(other_line, say!(note_labels_should));
            let proof = edits(holder, id, &differing, &labels).into_iter().fold(proof, |proof, edit| proof.with_edit(Some(edit)));
            (has_labels(id, &shown), Some(id), proof)
        }
        Break::OtherNamespace(id) => {
            let line =
                cluster.graph.spec(id).map_or_else(|| cluster.pods.get(id)?.sightings.first().copied(), |it| Some(namespace_line(it)))?;
            let but = say!(
                only_looks_namespace,
                own = holder.namespace().unwrap_or("default"),
                target = described(id),
                other = id.namespace.as_deref().unwrap_or("default")
            );
            (but, Some(id), Proof::new(own_line, note()).and(line, say!(note_other_namespace)))
        }
        Break::Missing(_) => {
            let kind = reference.wanted.kind.name();
            let but = say!(no_namespace_labels, kind);
            (but, None, Proof::new(own_line, note()))
        }
        Break::NoKey(_) | Break::NoPort => return None,
    };
    let confidence = if is_listed { Confidence::Certain } else { Confidence::Likely };
    Some(Mismatch { wanted: selector.to_string(), but, target: target.cloned(), confidence, proof })
}

/// The line with an object's namespace, else with its name.
pub(crate) fn namespace_line(spec: &Spec) -> Span {
    spec.root.at("metadata.namespace").map_or(spec.span, |it| it.span)
}

struct Label<'a> {
    key: &'a str,
    value: &'a str,
    span: Span,
}

/// The labels by which an object is selected: those of its pods if it is a workload.
fn labels_of<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Vec<Label<'a>> {
    if let Some(spec) = cluster.graph.spec(id) {
        let labels = if id.kind == Kind::Service { spec.labels() } else { spec.pod_labels() };
        let labels = labels.into_iter().flat_map(Node::children);
        return labels.filter_map(|it| Some(Label { key: &it.key, value: it.text()?, span: it.span })).collect();
    }
    let Some(pod) = cluster.pods.get(id) else { return Vec::new() };
    let span = pod.sightings.last().copied().unwrap_or_default();
    pod.labels.iter().map(|(key, value)| Label { key, value, span }).collect()
}

fn label<'a>(labels: &[Label<'a>], key: &str) -> Option<&'a str> {
    labels.iter().find(|it| it.key == key).map(|it| it.value)
}

fn has_labels(id: &ObjectRef, labels: &[&Label<'_>]) -> Wording {
    let target = described(id);
    let labels = labels.iter().map(|it| format!("{}={}", it.key, it.value)).collect::<Vec<_>>().join(",");
    match (matches!(id.kind, Kind::Pod | Kind::Service), labels.is_empty()) {
        (true, true) => say!(no_labels, target),
        (true, false) => say!(target_labels, target, labels),
        (false, true) => say!(pods_no_labels, target),
        (false, false) => {
            say!(pods, target, labels)
        }
    }
}

/// The edits that make a selector match, if each differing label has a counterpart. The selector must change, not the labels: the labels of
/// a template are tied to its workload's own selector, which is immutable.
fn edits(holder: &Spec, target: &ObjectRef, differing: &[&Node], labels: &[Label<'_>]) -> Vec<Edit> {
    let is_own_workload = words(holder.name()) == words(target.workload().1);
    let edit = |pair: &&Node| match label(labels, &pair.key) {
        Some(value) if !is_own_workload && is_sibling(pair.text()?, value) => None,
        Some(value) => Edit::set(holder, pair, value),
        None => Edit::rename(holder, pair, labels.iter().find(|it| pair.text() == Some(it.value))?.key),
    };
    differing.iter().map(edit).collect::<Option<Vec<Edit>>>().unwrap_or_default()
}
