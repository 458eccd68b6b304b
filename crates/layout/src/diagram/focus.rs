//! What a diagram must show in full.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_diagnose::result::diagnosis::{Diagnosis, Limit};
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::views::alike;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::{PartId, Section};
use porthole_session::report::Report;

use crate::diagram::card::ObjectCard;
use crate::diagram::{DiagramRequest, faults_only, level};
use crate::scene::Health;
use crate::site::{Site, Whereabouts, whereabouts};
use crate::steps::letters;

/// An incident can have thousands of findings and objects. Only the first few are used.
const MAX_FINDINGS: usize = 40;
const MAX_OBJECTS_PER_FINDING: usize = 8;

/// The open incident and the other objects and parts of a request.
pub(super) struct Focus<'a> {
    pub request: &'a DiagramRequest,
    pub incident: Option<&'a Incident>,
    /// The findings of the incident, the cause first, each with where it happens.
    pub findings: Vec<(&'a Finding, Option<Whereabouts>)>,
    /// The causes of the other incidents in its row, which fail alike.
    pub alike: Vec<&'a Finding>,
    /// The incidents that have a letter while this one is open.
    pub others: Vec<OtherIncident<'a>>,
    /// The most important first, each once.
    pub objects: Vec<ObjectRef>,
    /// The objects that the user is searching for.
    pub found: Vec<ObjectRef>,
    /// The position of each of `objects`.
    ranks: BTreeMap<ObjectRef, usize>,
}

pub(super) struct OtherIncident<'a> {
    pub letter: char,
    /// The index of its root.
    pub root: usize,
    /// Its cause in a few words.
    pub words: &'a Phrase,
    /// The first objects of its causes, and then of its effects.
    pub objects: Vec<&'a ObjectRef>,
}

fn other_incidents(diagnosis: &Diagnosis, open: usize) -> Vec<OtherIncident<'_>> {
    let mut others = Vec::new();
    for (letter, row) in letters(diagnosis).into_iter().filter(|(_, row)| !row.contains(&open)) {
        let incidents = || row.iter().filter_map(|at| diagnosis.incidents.get(*at));
        let Some((first, root)) = incidents().next().and_then(|first| Some((first, diagnosis.findings.get(first.root)?))) else { continue };
        let findings = incidents().flat_map(Incident::findings).take(MAX_FINDINGS).filter_map(|at| diagnosis.findings.get(at));
        let objects =
            findings.flat_map(|finding| std::iter::once(&finding.subject).chain(finding.peers().iter().take(MAX_FINDINGS))).collect();
        others.push(OtherIncident { letter, root: first.root, words: root.brief().unwrap_or(&first.headline), objects });
    }
    others
}

impl<'a> Focus<'a> {
    pub(crate) fn new(report: &'a Report, request: &'a DiagramRequest) -> Self {
        let diagnosis = &report.diagnosis;
        let incident = request.incident.and_then(|at| diagnosis.incidents.get(at));
        let findings = incident.into_iter().flat_map(Incident::findings).take(MAX_FINDINGS).filter_map(|at| diagnosis.findings.get(at));
        // Manifests can have a note as their verdict.
        let is_verdict = request.incident.is_some() && incident.is_none() && diagnosis.limit == Some(Limit::OnlyManifests);
        let findings = findings.chain(diagnosis.first_note().filter(|_| is_verdict));
        let findings: Vec<_> = findings.map(|it| (it, whereabouts(report, it))).collect();
        let subjects = findings.iter().map(|(it, _)| &it.subject);
        let of_root = findings.iter().take(1).flat_map(|(it, _)| it.objects().take(MAX_OBJECTS_PER_FINDING));
        let others = findings.iter().flat_map(|(it, _)| it.also.iter().take(MAX_OBJECTS_PER_FINDING));
        let of_parts = request.parts.iter().filter_map(|it| match it {
            PartId::Pod(object) => Some(object.clone()),
            PartId::Node(name) => Some(ObjectRef::node(name.as_str())),
            _ => None,
        });
        let alike = request.incident.map_or_default(|open| alike::other_roots(diagnosis, open));
        let all = of_root
            .chain(findings.iter().take(1).flat_map(|(root, _)| root.peers()))
            .chain(subjects)
            .chain(others)
            .chain(alike.iter().take(MAX_FINDINGS).map(|root| &root.subject))
            .chain(&request.objects)
            .cloned()
            .chain(of_parts);
        let mut set = BTreeSet::new();
        let objects: Vec<ObjectRef> = all.filter(|it| it.kind != Kind::Cluster && set.insert(it.clone())).collect();
        let ranks = objects.iter().cloned().zip(0..).collect();
        let found = request.opened.iter().filter_map(level::found_object).collect();
        let others = request.incident.filter(|_| incident.is_some()).map_or_default(|open| other_incidents(diagnosis, open));
        Self { request, incident, findings, alike, others, objects, found, ranks }
    }

    /// Red, or amber if the verdict is only a warning.
    pub(crate) fn colour_of_cause(&self) -> Health {
        let severity = self.incident.map(|incident| incident.severity).or(self.findings.first().map(|(root, _)| root.severity));
        if severity == Some(Severity::Critical) { Health::Broken } else { Health::Look }
    }

    pub(crate) fn has(&self, object: &ObjectRef) -> bool {
        self.ranks.contains_key(object)
    }

    /// The importance of a card: 0 for the cause, `None` if the focus does not touch it.
    pub(crate) fn rank(&self, card: &ObjectCard) -> Option<usize> {
        self.rank_of(&card.id, &card.objects)
    }

    pub(crate) fn rank_of(&self, id: &PartId, objects: &[ObjectRef]) -> Option<usize> {
        let by_object = objects.iter().filter_map(|object| self.ranks.get(object)).min().copied();
        by_object.or_else(|| self.request.parts.contains(id).then_some(self.objects.len()))
    }

    pub(crate) fn is_found(&self, card: &ObjectCard) -> bool {
        self.found.iter().any(|id| card.objects.contains(id))
    }

    /// The large words, if this object is the cause. A cause that is absent has a card of its own.
    pub(crate) fn words_for(&self, id: &ObjectRef) -> Option<Phrase> {
        let (root, _) = self.findings.first().filter(|(root, _)| root.subject == *id && root.absent_part().is_none())?;
        root.root_brief().cloned()
    }

    pub(crate) fn shows_only_faults(&self) -> bool {
        self.is_opened(&faults_only())
    }

    /// Replaces the cards that do not matter by one, if the user wants to see only faults. `area` makes its id unique.
    pub(crate) fn fold_healthy(&self, cards: &mut Vec<ObjectCard>, area: &str) {
        if !self.shows_only_faults() {
            return;
        }
        let healthy: Vec<ObjectCard> = cards.extract_if(.., |card| !card.matters()).collect();
        if !healthy.is_empty() {
            cards.push(ObjectCard::without_faults(area, &healthy));
        }
    }

    /// Whether nothing is in focus, as in a healthy cluster.
    pub(crate) fn is_empty(&self) -> bool {
        self.findings.is_empty() && self.objects.is_empty() && self.request.parts.is_empty()
    }

    /// Whether it is only about an incident. A lesson, a what-if and a comparison mark further nodes and pods.
    pub(crate) fn is_plain(&self) -> bool {
        let request = self.request;
        request.incident.is_some()
            && request.namespace.is_none()
            && request.parts.is_empty()
            && request.objects.is_empty()
            && !request.only_focus
    }

    /// A rank for a section of the nodes, if the request points at it.
    pub(crate) fn lights(&self, wanted: Section) -> Option<usize> {
        self.request
            .parts
            .iter()
            .any(|it| matches!(it, PartId::Section { section, .. } if *section == wanted))
            .then_some(self.objects.len())
    }

    pub(crate) fn is_about_node(&self) -> bool {
        self.objects.first().is_some_and(|it| it.kind == Kind::Node)
    }

    /// Whether a finding of the incident is about a failure to reach `site`.
    pub(crate) fn targets(&self, site: Site) -> bool {
        self.findings.iter().any(|(_, place)| place.is_some_and(|it| it.target == Some(site)))
    }

    /// Whether one finding is about both objects, and one of them is its subject.
    pub(crate) fn joins(&self, one: &[ObjectRef], other: &[ObjectRef]) -> bool {
        let leads = |it: &Finding, from: &[ObjectRef], to: &[ObjectRef]| {
            from.contains(&it.subject) && it.also.iter().take(MAX_OBJECTS_PER_FINDING).any(|also| to.contains(also))
        };
        self.findings.iter().any(|(it, _)| leads(it, one, other) || leads(it, other, one))
    }

    pub(crate) fn is_opened(&self, chip: &PartId) -> bool {
        self.request.opened.contains(chip)
    }
}
