//! One object as blocks: its state, facts, events and log.

use std::collections::BTreeSet;

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_base::{phrase, text};
use porthole_diagnose::advise::change::describe_rollout;
use porthole_explain::inspection::Value;
use porthole_explain::panel::explain;
use porthole_model::cluster::Cluster;
use porthole_model::identity::whole_of;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::rollout::Rollouts;
use porthole_model::spec::Node;
use porthole_session::report::Report;

use crate::clean::printable;
use crate::compose::assistant::Source;
use crate::composer::{Composer, MAX_QUOTED_CHARS};
use crate::document::{Block, Quotation};

/// Events in the context of an error.
const MAX_WARNINGS: usize = 5;
/// Events of one object.
const MAX_EVENTS: usize = 20;
/// The last lines of each log.
const MAX_LOG_LINES: u32 = 40;

/// What the inspector shows of an object, with its last change and its spec.
pub fn object_blocks(report: &Report, id: &ObjectRef, lang: Lang, source: &Source<'_>, has_whole_logs: bool) -> Vec<Block> {
    let explanation = explain(report, &if id.kind == Kind::Node { PartId::Node(id.name.clone()) } else { PartId::Pod(id.clone()) });
    let mut composer = Composer::new(lang, source.quote);
    composer.blocks.push(Block::Heading { severity: None, text: composer.translate(&explanation.title) });
    let inspection = &explanation.inspection;
    let status = inspection.status.iter().map(|it| &it.text);
    for sentence in std::iter::once(&explanation.subtitle).chain(status).chain(&explanation.state) {
        composer.paragraph(sentence);
    }
    for finding in explanation.findings.iter().filter_map(|at| report.diagnosis.findings.get(*at)) {
        composer.statement(finding);
    }
    let cluster = &report.cluster;
    if let Some(rollout) = Rollouts::new(cluster).of(&whole_of(cluster, id)) {
        composer.paragraph(&describe_rollout(rollout).phrase());
    }
    let events = inspection.events.iter().take(MAX_EVENTS).map(|it| format!("{}: {} ({})", it.reason, it.message, it.details.get(lang)));
    composer.quoted_lines(&text!("Events", "事件").phrase(), &events.collect::<Vec<_>>());
    for (log, lines) in inspection.logs.iter().filter_map(|log| Some((log, source.lines?))) {
        let from = log.first.max(log.last.saturating_sub(MAX_LOG_LINES - 1));
        let title = if has_whole_logs {
            phrase!("End of the log {name}", "日志末尾 {name}", name = log.title)
        } else {
            phrase!(
                "Selected lines of the log {name}; later lines may be withheld",
                "日志 {name} 的部分行；其后的行可能未提供",
                name = log.title
            )
        };
        composer.quoted_lines(&title, &lines(log.span.source.0, from, log.last.saturating_add(1)));
    }
    let joined = |values: &[Value]| values.iter().map(|it| it.text.get(lang)).collect::<Vec<_>>().join(", ");
    for section in &inspection.sections {
        composer.blocks.push(Block::Label(composer.translate(&section.title)));
        for field in &section.fields {
            composer.pair(0, field.name.get(lang), &joined(&field.values));
        }
        if !section.items.is_empty() {
            composer.item(0, &Phrase::untranslated(joined(&section.items)));
        }
    }
    let mut fields = Vec::new();
    let spec = cluster.graph.spec(id).or_else(|| cluster.graph.workload_of(cluster, id));
    for part in spec.into_iter().flat_map(|spec| spec.root.select("spec|data")) {
        add_fields(part, &part.key, &mut fields);
    }
    composer.quoted_lines(&text!("Spec, with secrets masked", "配置（已脱敏）").phrase(), &fields);
    composer.blocks
}

/// Adds a line such as `spec.ports.0.port: 80` for each line of each value.
fn add_fields(node: &Node, path: &str, fields: &mut Vec<String>) {
    fields.extend(node.text().into_iter().flat_map(str::lines).map(|line| format!("{path}: {line}")));
    for (at, child) in node.children().iter().enumerate() {
        let key = if child.key.is_empty() { at.to_string() } else { child.key.clone() };
        add_fields(child, &format!("{path}.{key}"), fields);
    }
}

/// The object whose log, event or spec has a line.
pub fn object_of_line(cluster: &Cluster, source: u32, line: u32) -> Option<&ObjectRef> {
    let has_line = |span: Span| span.source.0 == source && (span.line..=span.last.max(span.line)).contains(&line);
    if let Some(log) = cluster.log_texts.iter().find(|log| has_line(log.span)) {
        return Some(&cluster.pod_named(None, log.name.as_deref()?)?.id);
    }
    let event = cluster.events.iter().find(|event| has_line(event.span)).and_then(|event| event.object.as_ref());
    event.or_else(|| Some(&cluster.graph.specs().iter().find(|spec| has_value_at(&spec.root, &has_line))?.id))
}

fn has_value_at(node: &Node, has_line: &dyn Fn(Span) -> bool) -> bool {
    node.text().is_some() && has_line(node.span) || node.children().iter().any(|child| has_value_at(child, has_line))
}

impl Composer<'_> {
    /// The status, images and warnings of the object that an error is about.
    pub(super) fn state(&mut self, cluster: &Cluster, id: &ObjectRef) {
        let mut lines = Vec::new();
        if let Some(pod) = cluster.pods.get(id) {
            lines.extend(pod.status.iter().map(|it| format!("status: {}", it.value)));
            lines.extend(pod.restarts.iter().map(|it| format!("restarts: {}", it.value.count)));
            lines.extend(pod.node.iter().map(|it| format!("node: {}", it.value)));
            lines.extend(pod.containers.iter().filter_map(|it| Some(format!("image of {}: {}", it.name, it.image.as_ref()?.value))));
        }
        let warnings = cluster.events.iter().rev().filter(|it| it.kind == "Warning" && it.object.as_ref() == Some(id));
        let mut seen = BTreeSet::new();
        let distinct = warnings.filter(|it| seen.insert(&it.message)).take(MAX_WARNINGS);
        lines.extend(distinct.map(|it| format!("Warning {}: {}", it.reason, it.message)));
        let name = ObjectRef::path(id.namespace.as_deref(), &id.name);
        self.quoted_lines(&phrase!("State of {kind} {name}", "{kind} {name} 的状态", kind = id.kind.name(), name = name), &lines);
    }

    /// Lines of the user's text under a title, in one code block.
    pub(super) fn quoted_lines(&mut self, title: &Phrase, lines: &[String]) {
        let lines: Vec<String> = lines.iter().filter(|it| !it.trim().is_empty()).map(|it| printable(it, MAX_QUOTED_CHARS)).collect();
        if !lines.is_empty() {
            let quotation = Quotation { place: self.translate(title), text: lines.join("\n  "), note: String::new() };
            self.blocks.push(Block::Quotes(vec![quotation]));
        }
    }
}
