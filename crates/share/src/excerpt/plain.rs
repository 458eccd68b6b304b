//! Reduces pods without findings to table rows.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use porthole_base::span::{Seen, Span};
use porthole_base::time::Stamp;
use porthole_base::time::duration::human_duration;
use porthole_model::component::Placement;
use porthole_model::pod::Pod;
use porthole_read::ingest::link_format::named::Named;
use porthole_session::report::Report;

/// The command for the pod rows. Its filter keeps the list from counting as complete.
const PODS: &str = "$ kubectl get pods -A -o wide --show-labels --field-selector=status.phase!=Failed";
const POD_COLUMNS: [&str; 9] = ["NAMESPACE", "NAME", "READY", "STATUS", "RESTARTS", "AGE", "IP", "NODE", "LABELS"];
/// The gap between columns of `kubectl get`.
const GAP: usize = 3;

/// The lines that name the objects to be reduced.
#[derive(Default)]
pub(crate) struct Plain {
    /// By source and line.
    lines: BTreeSet<(u32, u32)>,
}

impl Plain {
    /// The objects of the shown cluster for which a row is enough.
    pub(crate) fn new(report: &Report) -> Self {
        Self { lines: pods(report).flat_map(|it| &it.sightings).map(|span| (span.source.0, span.line)).collect() }
    }

    /// Whether a line names one of these objects.
    pub(crate) fn names(&self, source: u32, line: u32) -> bool {
        self.lines.contains(&(source, line))
    }

    /// A table of the reduced pods that no existing table lists.
    pub(crate) fn rows(&self, report: &Report) -> Option<Named> {
        self.lines.first()?;
        let now = report.cluster.now.as_ref().map(|it| it.value);
        let pods = pods(report).filter(|it| !listed(report, &it.sightings)).map(|it| pod_row(it, now)).collect();
        Some(Named { name: "pods.txt".to_owned(), text: table(PODS, POD_COLUMNS, pods)? })
    }
}

/// Pods without findings, except static control-plane pods, whose flags are explained.
fn pods(report: &Report) -> impl Iterator<Item = &Pod> {
    let index = report.diagnosis.by_object();
    let is_static = |pod: &Pod| pod.component.as_ref().is_some_and(|it| it.placement == Placement::Static);
    report.cluster.pods.values().filter(move |pod| index.findings_about(&pod.id).next().is_none() && !is_static(pod))
}

/// Whether an existing table already lists the object.
fn listed(report: &Report, sightings: &[Span]) -> bool {
    sightings.iter().any(|span| is_row(report, *span))
}

fn is_row(report: &Report, span: Span) -> bool {
    let blocks = report.sources.get(span.source.0 as usize).map_or(&[][..], |it| &it.blocks);
    let rest = blocks.get(blocks.partition_point(|it| it.lines.1 < span.line)..).unwrap_or_default();
    rest.iter().take_while(|it| it.lines.0 <= span.line).any(|it| it.format == "table")
}

/// Whether rows would replace anything. Pods that only appear in tables are unaffected.
pub(crate) fn has_detailed_pods(report: &Report) -> bool {
    pods(report).any(|pod| !pod.sightings.iter().all(|span| is_row(report, *span)))
}

/// A command with the table that it prints; `None` without rows.
fn table<const N: usize>(command: &str, header: [&str; N], rows: Vec<[String; N]>) -> Option<String> {
    if rows.is_empty() {
        return None;
    }
    let rows: Vec<[String; N]> = std::iter::once(header.map(str::to_owned)).chain(rows).collect();
    let widest = |at: usize| rows.iter().filter_map(|row| row.get(at)).map(String::len).max().unwrap_or_default();
    let widths: Vec<usize> = (0..N).map(|at| widest(at) + GAP).collect();
    let mut text = format!("{command}\n");
    for row in &rows {
        for (cell, width) in row.iter().zip(&widths) {
            let _ = write!(text, "{cell:width$}");
        }
        text.truncate(text.trim_end().len());
        text.push('\n');
    }
    Some(text)
}

fn or_none(it: Option<&Seen<String>>) -> String {
    it.map_or_else(|| "<none>".to_owned(), |it| it.value.clone())
}

fn pod_row(pod: &Pod, now: Option<Stamp>) -> [String; POD_COLUMNS.len()] {
    let labels: Vec<String> = pod.labels.iter().map(|(key, value)| format!("{key}={value}")).collect();
    [
        pod.id.namespace.clone().unwrap_or_default(),
        pod.id.name.clone(),
        pod.ready.as_ref().map_or_else(|| "0/0".to_owned(), |it| format!("{}/{}", it.value.ready, it.value.total)),
        pod.status.as_ref().map_or_else(|| "Unknown".to_owned(), |it| it.value.clone()),
        pod.restarts.as_ref().map_or_else(|| "0".to_owned(), |it| it.value.count.to_string()),
        age(pod.age_secs.as_ref(), pod.created.as_ref(), now),
        or_none(pod.ip.as_ref()),
        or_none(pod.node.as_ref()),
        if labels.is_empty() { "<none>".to_owned() } else { labels.join(",") },
    ]
}

fn age(shown: Option<&Seen<i64>>, created: Option<&Seen<Stamp>>, now: Option<Stamp>) -> String {
    let secs = shown.map(|it| it.value).or_else(|| Some(now?.0 - created?.value.0));
    secs.map_or_else(|| "<unknown>".to_owned(), human_duration)
}
