//! [`Report`] → JSON for programs, schema 1. Fields may be added, but never changed.

pub mod compared;
pub mod handbook;
mod observations;
mod schema;

use porthole_base::i18n::Lang;
use porthole_base::span::Seen;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::{Evidence, Finding, Place, Step};
use porthole_diagnose::result::verdict::Verdict;
use porthole_diagnose::views::search::Search;
use porthole_model::change::Change;
use porthole_model::cluster::{Cluster, Inference};
use porthole_model::object_ref::ObjectRef;
use porthole_session::next_step::{Case, NextStep};
use porthole_session::report::outputs::Outputs;
use porthole_session::report::{BlockReport, Report, SourceReport, stop_notices};

use crate::counts::{NodeCounts, objects_by_kind, pods_by_status};
use crate::diff::hunks;
pub(crate) use crate::json::schema::Document;
use crate::json::schema::{
    BlockJson, ChangeJson, ClusterJson, EarlierJson, EvidenceJson, FindingJson, GapJson, HunkJson, IncidentJson, IssueJson, NextJson,
    ObjectJson, PodsJson, ResolvedJson, SourceJson, StepJson, UnexplainedJson, ValueJson,
};
use crate::line::Quote;
use crate::words::{confidence_id, severity_id};

/// The JSON Schema of the JSON report. A test compares it with the types.
pub const REPORT_SCHEMA: &str = include_str!("json/report.schema.json");

/// Longest quoted line: a whole object can be on one line.
const MAX_QUOTED_CHARS: usize = 2_000;

/// The report in one language, ready to be serialised.
pub fn json<'a>(report: &'a Report, lang: Lang, quote: Quote<'_>) -> Document<'a> {
    let all = report.clusters();
    let several = all.len() > 1;
    let mut document = Document {
        schema: 1,
        stopped: stop_notices(&report.sources).map(|it| it.get(lang)).collect(),
        sources: report.sources.iter().filter(|it| it.stop_notice().is_none()).map(|it| source(it, lang)).collect(),
        cluster: cluster(all.first().map_or(&report.cluster, |(first, _)| first), lang, several),
        clusters: all.iter().filter(|_| several).map(|(it, _)| cluster(it, lang, several)).collect(),
        findings: Vec::new(),
        incidents: Vec::new(),
        not_judged: Vec::new(),
        changes: Vec::new(),
        verdict: Verdict::from_diagnosis(&report.diagnosis).id(),
        unexplained: Vec::new(),
        headline: report.diagnosis.headline().title.get(lang).to_owned(),
        next: next(report, lang),
        history: Vec::new(),
        earlier: Vec::new(),
        failing_requests: Vec::new(),
        rollouts: Vec::new(),
        note: None,
        dismissed: Some(report.dismissed_count()).filter(|count| *count > 0),
    };
    for (at, (cluster, diagnosis)) in all.into_iter().enumerate() {
        let of = several.then_some(at);
        let before = document.findings.len();
        document.findings.extend(diagnosis.findings.iter().enumerate().map(|(at, it)| finding(before + at, of, it, lang, quote)));
        document.incidents.extend(incidents(diagnosis, before, of, lang));
        document.unexplained.extend(diagnosis.unexplained.iter().map(|it| UnexplainedJson {
            cluster: of,
            subject: object(&it.subject),
            count: it.count,
            next: it.next.iter().map(|step| step.command.as_str()).collect(),
            evidence: [evidence(&it.evidence, lang, quote)],
        }));
        document.history.extend(diagnosis.history.iter().map(|it| ResolvedJson {
            cluster: of,
            subject: object(&it.subject),
            count: it.count,
            evidence: [evidence(&it.evidence, lang, quote)],
        }));
        document.earlier.extend(diagnosis.past_incidents().map(|(note, past)| EarlierJson {
            cluster: of,
            state: past.state.id(),
            rule: &past.recovery.rule,
            subject: object(&note.subject),
            headline: past.recovery.fault.get(lang),
            evidence: note.evidence.iter().map(|line| evidence(line, lang, quote)).collect(),
            check: past.check.open.iter().map(|step| step.command.as_str()).collect(),
        }));
        // After a repair, the logs that were not read again still end in their failures.
        if diagnosis.leading_past_incident().is_none() {
            document.failing_requests.extend(observations::failing_requests(cluster, of));
        }
        document.rollouts.extend(observations::rollouts(cluster, of));
        document.changes.extend(cluster.changes.iter().map(|it| change(it, of, quote)));
        document.not_judged.extend(diagnosis.not_judged.iter().map(|gap| GapJson {
            cluster: of,
            what: gap.what.get(lang),
            command: &gap.step.command,
        }));
    }
    document
}

fn next(report: &Report, lang: Lang) -> Vec<NextJson> {
    let entry = |choice: Option<&str>, step: &Step| NextJson {
        command: step.command.clone(),
        purpose: step.purpose.get(lang).to_owned(),
        choice: choice.map(str::to_owned),
        node: if let Place::Node(name) = &step.place { Some(name.clone()) } else { None },
        safe: step.safe,
    };
    let (search, outputs) = (Search::new(&report.cluster, &report.diagnosis), Outputs::new(&report.sources));
    match Case::new(&report.diagnosis, &search, &outputs).next_step(report.diagnosis.incidents.first()) {
        NextStep::Choose(choices) => choices.into_iter().map(|(namespace, step)| entry(Some(namespace), step)).collect(),
        next => next.first().map(|step| entry(None, step)).into_iter().collect(),
    }
}

fn change<'a>(change: &'a Change, cluster: Option<usize>, quote: Quote<'_>) -> ChangeJson<'a> {
    let value = |seen: &'a Seen<String>| {
        let line = quote(seen.span);
        ValueJson { value: &seen.value, source: line.source, line: line.number, text: line.text.chars().take(MAX_QUOTED_CHARS).collect() }
    };
    ChangeJson { cluster, object: object(&change.object), field: &change.field, from: value(&change.from), to: value(&change.to) }
}

fn source(source: &SourceReport, lang: Lang) -> SourceJson<'_> {
    SourceJson {
        name: &source.name,
        blocks: source.blocks.iter().map(|it| block(it, lang)).collect(),
        issues: source.problem.iter().map(|it| IssueJson { line: None, message: it.get(lang) }).collect(),
    }
}

fn block(block: &BlockReport, lang: Lang) -> BlockJson<'_> {
    BlockJson {
        format: &block.format,
        resource: block.resource.as_deref(),
        command: block.command.as_deref(),
        namespace: block.namespace.as_deref(),
        lines: block.lines,
        rows: block.rows,
        issues: block.issues.iter().map(|it| IssueJson { line: Some(it.line), message: it.message.get(lang) }).collect(),
    }
}

fn cluster(cluster: &Cluster, lang: Lang, named: bool) -> ClusterJson<'_> {
    fn value(inference: Option<&Inference>) -> Option<&str> {
        inference.map(|it| it.value.as_str())
    }
    ClusterJson {
        name: named.then(|| cluster.label().get(lang).to_owned()),
        distribution: value(cluster.distribution.as_ref()),
        version: cluster.version.as_ref().map(|it| it.value.as_str()),
        cni: value(cluster.cni.as_ref()),
        runtime: value(cluster.runtime.as_ref()),
        nodes: NodeCounts::new(cluster),
        pods: PodsJson { total: cluster.pods.len(), by_status: pods_by_status(cluster) },
        objects: objects_by_kind(cluster),
    }
}

fn finding<'a>(at: usize, cluster: Option<usize>, finding: &'a Finding, lang: Lang, quote: Quote<'_>) -> FindingJson<'a> {
    FindingJson {
        id: id(at),
        cluster,
        rule: &finding.rule,
        severity: severity_id(finding.severity),
        confidence: confidence_id(finding.confidence),
        subject: object(&finding.subject),
        title: finding.title.get(lang),
        why: finding.why.get(lang),
        fix: finding.fix.get(lang),
        diff: hunks(finding, quote)
            .into_iter()
            .map(|it| HunkJson { source: it.before.source, line: it.before.number, before: it.before.text, after: it.after })
            .collect(),
        next: finding.next.iter().map(|step| step.command.as_str()).collect(),
        steps: finding
            .next
            .iter()
            .map(|step| StepJson {
                command: &step.command,
                node: match &step.place {
                    Place::Kubectl => None,
                    Place::Node(name) => Some(name),
                },
                purpose: step.purpose.get(lang),
                safe: step.safe,
            })
            .collect(),
        also: finding.also.iter().map(object).collect(),
        evidence: finding.evidence.iter().map(|it| evidence(it, lang, quote)).collect(),
    }
}

fn evidence<'a>(it: &'a Evidence, lang: Lang, quote: Quote<'_>) -> EvidenceJson<'a> {
    let line = quote(it.span);
    EvidenceJson {
        source: line.source,
        line: line.number,
        text: line.text.chars().take(MAX_QUOTED_CHARS).collect(),
        note: it.note.get(lang),
    }
}

/// Incidents of one cluster; `before` counts the findings of earlier clusters.
fn incidents(diagnosis: &Diagnosis, before: usize, cluster: Option<usize>, lang: Lang) -> Vec<IncidentJson<'_>> {
    fn all(phrases: &[porthole_base::i18n::Phrase], lang: Lang) -> Vec<&str> {
        phrases.iter().map(|it| it.get(lang)).collect()
    }
    diagnosis
        .incidents
        .iter()
        .map(|it| IncidentJson {
            cluster,
            root: id(before + it.root),
            symptoms: it.effects.iter().map(|effect| id(before + effect.finding)).collect(),
            severity: severity_id(it.severity),
            confidence: confidence_id(it.confidence),
            headline: it.headline.get(lang),
            hit: all(&it.hit, lang),
            still_works: all(&it.still_works, lang),
            at_risk: all(&it.at_risk, lang),
            alternatives: all(&it.alternatives, lang),
            check: it.answer.check.open.iter().map(|step| step.command.as_str()).collect(),
        })
        .collect()
}

fn object(object: &ObjectRef) -> ObjectJson<'_> {
    ObjectJson { kind: object.kind.name(), namespace: object.namespace.as_deref(), name: &object.name }
}

/// `f1` for the first finding of the report.
fn id(at: usize) -> String {
    format!("f{}", at + 1)
}
