//! The events, logs and source lines of an object.

use std::collections::BTreeSet;

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_model::cluster::Cluster;
use porthole_model::event::Event;
use porthole_model::log_fact::LogText;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::spec::Node;

use crate::inspection::{EventRow, Excerpt};
use crate::panel::draft::Draft;
use crate::panel::sentences;
use crate::words::ago;

const MAX_EVENTS: usize = 50;
const MAX_EXCERPTS: usize = 4;
/// Only the last lines of a log are shown.
const MAX_LOG_LINES: u32 = 40;
/// Only the first lines of an object are shown.
const MAX_SOURCE_LINES: u32 = 150;

/// Adds the records of an object and of its pods.
pub(crate) fn add(draft: &mut Draft<'_>, id: &ObjectRef, sightings: &[Span], pods: &[&Pod]) {
    let cluster = draft.cluster();
    let inspection = draft.inspection();
    inspection.objects.push(id.clone());
    inspection.objects.extend(pods.iter().map(|it| it.id.clone()));
    inspection.events = events(cluster, id, pods);
    inspection.logs = logs(cluster, id, pods);
    inspection.sources = sources(cluster, id, sightings);
}

fn events(cluster: &Cluster, id: &ObjectRef, pods: &[&Pod]) -> Vec<EventRow> {
    let own = cluster.events.iter().filter(|it| it.object.as_ref() == Some(id));
    let mut seen = BTreeSet::new();
    let mut all: Vec<&Event> = own.chain(pods.iter().flat_map(|it| &it.events)).filter(|it| seen.insert(it.span)).collect();
    all.order_by_key(|it| (it.kind != "Warning", it.age_secs, std::cmp::Reverse(it.span)));
    let row = |event: &Event| {
        let count = event.count.filter(|it| *it > 1).map(|it| format!("×{}", thousands(it)));
        let object = event.object.as_ref().filter(|it| *it != id).map(|it| it.name.clone());
        let words = [count, event.source.clone(), object].into_iter().flatten().map(Phrase::untranslated);
        EventRow {
            is_warning: event.kind == "Warning",
            reason: event.reason.clone(),
            details: sentences::join_with_dots(event.age_secs.map(ago).into_iter().chain(words)),
            message: event.message.clone(),
            span: event.span,
        }
    };
    all.into_iter().take(MAX_EVENTS).map(row).collect()
}

fn logs(cluster: &Cluster, id: &ObjectRef, pods: &[&Pod]) -> Vec<Excerpt> {
    let names: BTreeSet<_> = pods.iter().map(|it| it.id.name.as_str()).collect();
    let is_own = |log: &LogText| {
        let mut facts = cluster.logs.iter().filter(|it| log.contains_line(it.span));
        let name = log.name.as_deref().unwrap_or_default();
        if id.kind == Kind::Node {
            return name == id.name || facts.any(|it| it.is_of_node_service() && it.node(cluster) == *id);
        }
        names.contains(&name) && cluster.may_share_namespace(log, id)
    };
    let excerpt = |log: &LogText| {
        let last = log.span.last.max(log.span.line);
        let title = [log.name.as_deref(), log.program.as_deref()].into_iter().flatten().collect::<Vec<_>>().join(" · ");
        Excerpt { title, first: last.saturating_sub(MAX_LOG_LINES - 1).max(log.span.line), last, span: log.span }
    };
    cluster.log_texts.iter().filter(|it| is_own(it)).take(MAX_EXCERPTS).map(excerpt).collect()
}

/// A sighting is the line with the name. The fields of the spec show where the object begins and ends.
fn sources(cluster: &Cluster, id: &ObjectRef, sightings: &[Span]) -> Vec<Excerpt> {
    let spec = cluster.graph.spec(id);
    let excerpt = |span: &Span| {
        let mut lines = (span.line, span.last.max(span.line));
        if let Some(spec) = spec.filter(|it| it.span == *span) {
            widen(&mut lines, &spec.root, *span);
        }
        let (first, last) = lines;
        Excerpt { title: String::new(), first, last: last.min(first.saturating_add(MAX_SOURCE_LINES - 1)), span: *span }
    };
    sightings.iter().rev().filter(|it| it.line > 0).take(MAX_EXCERPTS).map(excerpt).collect()
}

fn widen(lines: &mut (u32, u32), node: &Node, within: Span) {
    if node.span.source == within.source && node.span.line > 0 {
        *lines = (lines.0.min(node.span.line), lines.1.max(node.span.line).max(node.span.last));
    }
    for child in node.children() {
        widen(lines, child, within);
    }
}
