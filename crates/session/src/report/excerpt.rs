//! Recognises an excerpt, and the totals of the text that it was cut from.
//!
//! Both are written as a filter after a command. Every release therefore opens an excerpt, and takes none of its lists for complete.

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::phrase;
use porthole_model::cluster::Cluster;

use crate::report::{BlockReport, Report, SourceReport};

/// Ends the command of a cut list; `290 of 10048 lines` follows.
pub const FILTER: &str = " | grep -f incidents # ";

/// The size of the text behind an excerpt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Totals {
    pub(crate) lines: u64,
    pub(crate) pods: u64,
    pub(crate) nodes: u64,
    /// 0 if the excerpt does not say.
    pub(crate) incidents: u64,
    /// 0 if the excerpt does not say.
    pub(crate) namespaces: u64,
}

impl Totals {
    /// The totals of a report, or those that it carries if it is an excerpt itself.
    pub fn of(report: &Report) -> Self {
        Self::carried_by(&report.sources).unwrap_or_else(|| Self {
            lines: report.lines(),
            pods: report.cluster.pods.len() as u64,
            nodes: report.cluster.nodes.len() as u64,
            incidents: report.diagnosis.incidents.len() as u64,
            namespaces: report.cluster.namespaces().len() as u64,
        })
    }

    pub fn carried_by(sources: &[SourceReport]) -> Option<Self> {
        sources.iter().flat_map(|it| &it.blocks).find_map(Self::in_block)
    }

    pub fn in_block(block: &BlockReport) -> Option<Self> {
        let number = |words: Option<&str>, unit: &str| words?.strip_suffix(unit)?.parse().ok();
        let mut parts = remark(block)?.strip_prefix("of ")?.split(", ");
        let (lines, pods, nodes) = (number(parts.next(), " lines")?, number(parts.next(), " pods")?, number(parts.next(), " nodes")?);
        let optional = |unit| parts.clone().find_map(|part| number(Some(part), unit)).unwrap_or_default();
        Some(Self { lines, pods, nodes, incidents: optional(" incidents"), namespaces: optional(" namespaces") })
    }

    /// A command with an empty output that carries the totals. It has the context of the other commands, so that it is of their cluster.
    pub fn to_text(self, cluster: &Cluster) -> String {
        let flags = cluster.access.iter().filter(|(flag, _)| flag != "--kubeconfig");
        let context: String = flags.flat_map(|(flag, name)| [" ", flag, " ", name]).collect();
        let Self { lines, pods, nodes, incidents, namespaces } = self;
        let mut several = String::new();
        for (count, unit) in [(incidents, "incidents"), (namespaces, "namespaces")] {
            if count > 1 {
                several += &format!(", {count} {unit}");
            }
        }
        format!("$ kubectl get events{context}{FILTER}of {lines} lines, {pods} pods, {nodes} nodes{several}\nNo resources found\n")
    }

    pub fn notice(self) -> Phrase {
        let size = match (self.pods, self.nodes) {
            (0, _) => Phrase::default(),
            (pods, 0) => phrase!(" and {pods} ‹pod|pods›", "、{pods} 个 Pod", pods = pods),
            (pods, nodes) => {
                phrase!(", {pods} ‹pod|pods› and {nodes} ‹node|nodes›", "、{pods} 个 Pod、{nodes} 个节点", pods = pods, nodes = nodes)
            }
        };
        let incidents = match self.incidents {
            0 | 1 => Phrase::default(),
            n => phrase!(" It shows {n} incidents.", "其中有 {n} 起故障。", n = n),
        };
        phrase!(
            "This is an excerpt. The sender's text has {lines} lines{size}.{incidents} Other objects and fields are left out.",
            "这是节选。发送方的文本共有 {lines} 行{size}。{incidents}其他对象和字段已略去。",
            incidents = incidents,
            lines = thousands(self.lines),
            size = size
        )
    }
}

/// The kept and the original number of lines of the cut lists.
pub fn cut_lines(sources: &[SourceReport]) -> Option<(u64, u64)> {
    let counts = remarks(sources).filter_map(|it| it.strip_suffix(" lines")?.split_once(" of "));
    let counts = counts.filter_map(|(kept, all)| Some((kept.parse().ok()?, all.parse().ok()?)));
    counts.reduce(|a: (u64, u64), b| (a.0.saturating_add(b.0), a.1.saturating_add(b.1)))
}

/// Whether these inputs are the link for some incidents.
pub fn is_incident_excerpt(sources: &[SourceReport]) -> bool {
    Totals::carried_by(sources).is_some()
}

/// Whether objects were left out before the text was shared, so that counting them would mislead.
pub fn is_excerpt(sources: &[SourceReport]) -> bool {
    remarks(sources).next().is_some()
}

/// The command of a block as the sender ran it: without the mark of a cut list, and none for the block that carries the totals.
pub fn typed_command(block: &BlockReport) -> Option<&str> {
    let command = block.command.as_deref().filter(|_| Totals::in_block(block).is_none())?;
    Some(command.rsplit_once(FILTER).map_or(command, |(typed, _)| typed))
}

fn remarks(sources: &[SourceReport]) -> impl Iterator<Item = &str> {
    sources.iter().flat_map(|it| &it.blocks).filter_map(remark)
}

fn remark(block: &BlockReport) -> Option<&str> {
    Some(block.command.as_deref()?.rsplit_once(FILTER)?.1)
}
