//! Describes a selector that matches nothing: what it requires, which labels the likely target has, and the edit that fixes it.

use crate::base::span::Span;
use crate::diagnose::families::wiring::described;
use crate::diagnose::rule::prelude::*;
use crate::model::graph::{Break, Link as Reference};
use crate::model::spec::{Node, Selector};

/// How a broken selector differs from its target.
pub(crate) struct Mismatch {
    /// The selector as `kubectl -l` takes it.
    pub wanted: String,
    /// Completes "it selects `wanted`, but …".
    pub but: Phrase,
    pub target: Option<ObjectRef>,
    pub confidence: Confidence,
    pub proof: Proof,
}

/// `None` unless the selector is broken.
pub(crate) fn mismatch(cluster: &Cluster, holder: &Spec, link: &Reference) -> Option<Mismatch> {
    let selector = Selector::new(&link.field);
    let is_listed = holder.form != Form::Manifest && cluster.scope.covering(&link.wanted.kind, holder.namespace()).is_some();
    let note = || phrase!("its selector", "它的选择算符");
    let own_line = selector.pairs.first().map_or(link.field.span, |it| it.span);
    let (but, target, proof) = match link.broken()? {
        Break::NearMiss(id) => {
            let labels = labels_of(cluster, id);
            let differing: Vec<&Node> = selector.pairs.iter().copied().filter(|it| label(&labels, &it.key) != it.text()).collect();
            let is_relevant = |it: &&Label<'_>| selector.pairs.iter().any(|pair| pair.key == it.key || pair.text() == Some(it.value));
            let relevant: Vec<&Label<'_>> = labels.iter().filter(is_relevant).collect();
            let shown = if relevant.is_empty() { labels.iter().take(3).collect() } else { relevant };
            let other_line = shown.iter().find(|it| differing.iter().any(|pair| pair.key == it.key)).or(shown.first()).map(|it| it.span);
            let other_line = other_line.or(cluster.graph.spec(id).map(|it| it.span))?;
            let proof = Proof::new(differing.first().map_or(own_line, |it| it.span), note())
                .and(other_line, phrase!("the labels that it should match", "它本应匹配的标签"));
            let proof = edits(holder, &differing, &labels).into_iter().fold(proof, |proof, edit| proof.with_edit(Some(edit)));
            (has_labels(id, &shown), Some(id), proof)
        }
        Break::OtherNamespace(id) => {
            let line =
                cluster.graph.spec(id).map_or_else(|| cluster.pods.get(id)?.sightings.first().copied(), |it| Some(namespace_line(it)))?;
            let but = phrase!(
                "only looks in namespace {own}, while {target} is in {other}",
                "只在命名空间 {own} 中查找，而 {target} 位于 {other}",
                own = holder.namespace().unwrap_or("default"),
                target = described(id),
                other = id.namespace.as_deref().unwrap_or("default")
            );
            (but, Some(id), Proof::new(own_line, note()).and(line, phrase!("the other namespace", "另一个命名空间")))
        }
        Break::Missing(_) => {
            let kind = link.wanted.kind.name();
            let but = phrase!("no {kind} in its namespace has these labels", "其命名空间中没有带这些标签的 {kind}", kind = kind);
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

fn has_labels(id: &ObjectRef, labels: &[&Label<'_>]) -> Phrase {
    let target = described(id);
    let labels = labels.iter().map(|it| format!("{}={}", it.key, it.value)).collect::<Vec<_>>().join(",");
    match (matches!(id.kind, Kind::Pod | Kind::Service), labels.is_empty()) {
        (true, true) => phrase!("{target} has no labels", "{target} 没有标签", target = target),
        (true, false) => phrase!("{target} has {labels}", "{target} 的标签是 {labels}", target = target, labels = labels),
        (false, true) => phrase!("the pods of {target} have no labels", "{target} 的 Pod 没有标签", target = target),
        (false, false) => {
            phrase!("the pods of {target} have {labels}", "{target} 的 Pod 标签是 {labels}", target = target, labels = labels)
        }
    }
}

/// The edits that make a selector match, if each differing label has a counterpart. The selector must change, not the labels: the labels of
/// a template are tied to its workload's own selector, which is immutable.
fn edits(holder: &Spec, differing: &[&Node], labels: &[Label<'_>]) -> Vec<Edit> {
    let edit = |pair: &&Node| match label(labels, &pair.key) {
        Some(value) => Edit::set(holder, pair, value),
        None => Edit::rename(holder, pair, labels.iter().find(|it| pair.text() == Some(it.value))?.key),
    };
    differing.iter().map(edit).collect::<Option<Vec<Edit>>>().unwrap_or_default()
}
