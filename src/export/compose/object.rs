//! One object as blocks: its state, facts, events and log.

use std::collections::BTreeSet;

use crate::base::i18n::{Lang, Phrase};
use crate::base::kind::Kind;
use crate::explain::inspection::Value;
use crate::explain::panel::explain;
use crate::export::clean::printable;
use crate::export::compose::assistant::Source;
use crate::export::composer::{Composer, MAX_QUOTED_CHARS};
use crate::export::document::{Block, Quotation};
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::report::Report;
use crate::{phrase, text};

/// Events in the context of an error.
const MAX_WARNINGS: usize = 5;
/// Events of one object.
const MAX_EVENTS: usize = 20;
/// The last lines of each log.
const MAX_LOG_LINES: u32 = 40;

/// What the inspector shows of an object.
pub fn object_blocks(report: &Report, id: &ObjectRef, lang: Lang, source: &Source<'_>) -> Vec<Block> {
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
    let events = inspection.events.iter().take(MAX_EVENTS).map(|it| format!("{}: {} ({})", it.reason, it.message, it.details.get(lang)));
    composer.quoted_lines(&text!("Events", "事件").phrase(), &events.collect::<Vec<_>>());
    for (log, lines) in inspection.logs.iter().filter_map(|log| Some((log, source.lines?))) {
        let from = log.first.max(log.last.saturating_sub(MAX_LOG_LINES - 1));
        let title = phrase!("End of the log {name}", "日志末尾 {name}", name = log.title);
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
    composer.blocks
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
