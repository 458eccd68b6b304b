//! Builds an explanation: collects findings, evidence and steps without duplicates.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_diagnose::command::fit_all;
use porthole_diagnose::result::finding::{Evidence, Finding, Severity, Step};
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_session::report::Report;

use crate::articles::{article, article_about};
use crate::explanation::{Explanation, FlagNote};
use crate::inspection::{FactSection, Inspection, Tone};
use crate::panel::sentences;
use crate::panel::tone::pod_tone;

/// Maximum number of evidence lines shown.
const MAX_EVIDENCE_LINES: usize = 12;
/// Maximum number of suggested commands.
const MAX_STEPS: usize = 6;

/// Which of an object's findings belong to a part.
#[derive(Clone, Copy)]
enum Which {
    All,
    /// Those that need attention.
    Serious,
    /// Those whose rule's id starts with this.
    Rules(&'static str),
}

impl Which {
    fn takes(self, finding: &Finding) -> bool {
        match self {
            Self::All => true,
            Self::Serious => finding.severity > Severity::Info,
            Self::Rules(prefix) => finding.rule.starts_with(prefix),
        }
    }
}

/// An unfinished explanation.
pub(crate) struct Draft<'a> {
    report: &'a Report,
    about: Vec<(ObjectRef, Which)>,
    steps: Vec<Step>,
    explanation: Explanation,
}

impl<'a> Draft<'a> {
    /// An empty explanation of a part.
    pub(crate) fn new(report: &'a Report, part: PartId) -> Self {
        let explanation = Explanation {
            part,
            title: Phrase::default(),
            subtitle: Phrase::default(),
            article: None,
            state: Vec::new(),
            evidence: Vec::new(),
            flags: Vec::new(),
            findings: Vec::new(),
            next: Vec::new(),
            what_if: Vec::new(),
            inspection: Inspection::default(),
        };
        Self { report, about: Vec::new(), steps: Vec::new(), explanation }
    }

    pub(crate) fn cluster(&self) -> &'a Cluster {
        &self.report.cluster
    }

    pub(crate) fn report(&self) -> &'a Report {
        self.report
    }

    /// Sets the heading and the line below it.
    pub(crate) fn title(&mut self, title: impl Into<Phrase>, subtitle: impl Into<Phrase>) {
        self.explanation.title = title.into();
        self.explanation.subtitle = subtitle.into();
    }

    /// Sets the heading to the name of an object, with its kind and namespace below it.
    pub(crate) fn title_of_object(&mut self, id: &ObjectRef) {
        let namespace = id.namespace.clone().map_or_else(Phrase::default, Phrase::untranslated);
        self.title(Phrase::untranslated(&id.name), sentences::join_with_dots([Phrase::untranslated(id.kind.name()), namespace]));
    }

    /// The facts so far.
    pub(crate) fn inspection(&mut self) -> &mut Inspection {
        &mut self.explanation.inspection
    }

    /// Adds facts under a heading, unless there are none.
    pub(crate) fn add_section(&mut self, section: FactSection) {
        if !section.fields.is_empty() || !section.items.is_empty() {
            self.explanation.inspection.sections.push(section);
        }
    }

    /// Sets the article by its id.
    pub(crate) fn article(&mut self, id: &str) {
        self.explanation.article = article(id);
    }

    /// Sets the article by a product's id.
    pub(crate) fn article_of_product(&mut self, product: &str) {
        self.explanation.article = article_about(product);
    }

    /// Adds a sentence on its state.
    pub(crate) fn add_sentence(&mut self, sentence: impl Into<Phrase>) {
        self.explanation.state.push(sentence.into());
    }

    /// Adds a sentence on its state, if there is one.
    pub(crate) fn add_sentence_if(&mut self, sentence: Option<Phrase>) {
        self.explanation.state.extend(sentence);
    }

    /// Adds a sentence on what would happen.
    pub(crate) fn what_if(&mut self, sentence: Phrase) {
        self.explanation.what_if.push(sentence);
    }

    /// Adds a line of the user's text as evidence.
    pub(crate) fn add_evidence(&mut self, span: Span, note: impl Into<Phrase>) {
        if span != Span::default() {
            self.explanation.evidence.push(Evidence { span, note: note.into() });
        }
    }

    /// Adds all findings about an object.
    pub(crate) fn add_findings(&mut self, object: &ObjectRef) {
        self.about.push((object.clone(), Which::All));
    }

    /// Adds the findings about an object that need attention.
    pub(crate) fn add_serious_findings(&mut self, object: &ObjectRef) {
        self.about.push((object.clone(), Which::Serious));
    }

    /// Adds the findings about an object whose rule's id starts with `prefix`.
    pub(crate) fn add_findings_of_rules(&mut self, object: &ObjectRef, prefix: &'static str) {
        self.about.push((object.clone(), Which::Rules(prefix)));
    }

    /// Whether there are any findings so far.
    pub(crate) fn has_findings(&self) -> bool {
        !self.indices().is_empty()
    }

    fn indices(&self) -> BTreeSet<usize> {
        let diagnosis = &self.report.diagnosis;
        let of = |(object, which): &(ObjectRef, Which)| -> Vec<usize> {
            diagnosis.findings_about(object).filter(|(_, finding)| which.takes(finding)).map(|(index, _)| index).collect()
        };
        self.about.iter().flat_map(of).collect()
    }

    /// Adds a command, which is shown if the findings leave room for it.
    pub(crate) fn suggest(&mut self, step: Step) {
        self.steps.push(step);
    }

    /// Adds explained flags.
    pub(crate) fn flags(&mut self, flags: Vec<FlagNote>) {
        self.explanation.flags.extend(flags);
    }

    /// Adds the evidence and steps of the findings.
    pub(crate) fn finish(mut self) -> Explanation {
        fit_all(&self.report.cluster, &mut self.steps);
        let indices = self.indices();
        let findings = indices.iter().filter_map(|index| self.report.diagnosis.findings.get(*index));
        let (own, shared): (Vec<&Finding>, Vec<&Finding>) =
            findings.partition(|it| self.about.iter().any(|(object, _)| it.subject == *object));
        // Findings that are mainly about another object give only their strongest line, and their steps come last.
        let proof = own.iter().flat_map(|it| it.evidence.iter()).chain(shared.iter().filter_map(|it| it.evidence.iter().next())).cloned();
        self.explanation.evidence.extend(proof);
        self.explanation.evidence = self.distinct_evidence();
        let steps = own.iter().flat_map(|it| &it.next).chain(&self.steps).chain(shared.iter().flat_map(|it| &it.next));
        let mut commands = BTreeSet::new();
        self.explanation.next = steps.filter(|step| commands.insert((&step.command, &step.place))).take(MAX_STEPS).cloned().collect();
        self.explanation.findings = indices.into_iter().collect();
        self.finish_inspection();
        self.explanation
    }

    /// Completes the facts with what follows from the findings and from the kind of part.
    fn finish_inspection(&mut self) {
        let report = self.report;
        let cluster = &report.cluster;
        let Explanation { part, findings, inspection, .. } = &mut self.explanation;
        let all = findings.iter().filter_map(|at| report.diagnosis.findings.get(*at));
        let subjects: BTreeSet<&ObjectRef> = all.filter(|it| it.severity > Severity::Info).map(|it| &it.subject).collect();
        if inspection.objects.is_empty() {
            inspection.objects = self.about.iter().map(|(id, _)| id.clone()).collect();
        }
        // No green tick for an object that a finding is about.
        let is_subject = inspection.objects.iter().any(|it| subjects.contains(&it));
        // A workload shares its card with its Services, and a container has a state of its own.
        let is_faulty = (is_subject || subjects.iter().any(|id| id.kind == Kind::Service)) && !matches!(part, PartId::Group { .. });
        if let Some(status) = inspection.status.as_mut().filter(|it| is_faulty && it.tone == Tone::Good) {
            status.tone = Tone::Warning;
        }
        let is_down = |id: &ObjectRef| cluster.pods.get(id).is_some_and(|pod| pod_tone(cluster, pod) == Tone::Bad);
        let has_pods = |kind: &Kind| {
            matches!(
                kind,
                Kind::Pod | Kind::Deployment | Kind::ReplicaSet | Kind::StatefulSet | Kind::DaemonSet | Kind::Job | Kind::CronJob
            )
        };
        let is_of_pod = matches!(part, PartId::Group { by, .. } if by == "pod");
        if is_of_pod || matches!(part, PartId::Pod(_) | PartId::Product(_) | PartId::Component { .. }) {
            inspection.shows_start |= inspection.objects.iter().any(|it| is_down(it) || has_pods(&it.kind) && subjects.contains(&it));
        }
        inspection.is_down |= match &*part {
            // The simulations for these parts all apply to their node.
            PartId::Node(node) | PartId::Component { node, .. } | PartId::Section { of: node, .. } => {
                cluster.nodes.get(node.trim_end_matches('+')).is_some_and(|it| it.is_ready() == Some(false))
            }
            PartId::Product(product) => {
                let mut pods = cluster.pods.values().filter(|pod| pod.component.as_ref().is_some_and(|it| it.product == *product));
                pods.all(|it| is_down(&it.id))
            }
            _ => false,
        };
    }

    /// The evidence without repeated lines.
    fn distinct_evidence(&self) -> Vec<Evidence> {
        let mut lines = BTreeSet::new();
        let line = |span: Span| (span.source, span.line);
        self.explanation.evidence.iter().filter(|it| lines.insert(line(it.span))).take(MAX_EVIDENCE_LINES).cloned().collect()
    }
}
