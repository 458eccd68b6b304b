//! How the incidents changed, causes first.

use std::cmp::{Ordering, Reverse};
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_diagnose::recovery::decision::decide_alone;
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::recovery::proof::NewerOutputs;
use porthole_diagnose::result::finding::{Evidence, Finding};
use porthole_diagnose::result::incident::Incident;

use crate::compare::comparison::{Chapter, Point, Trend};
use crate::compare::side::Side;
use crate::compare::troubles::Troubles;
use crate::compare::words;

/// How many objects the headline of a resolved incident names.
const MAX_HEADLINE_OBJECTS: usize = 3;

/// Both texts with their findings.
struct Both<'a> {
    older: &'a Side<'a>,
    newer: &'a Side<'a>,
    was: Troubles<'a>,
    is: Troubles<'a>,
    later: NewerOutputs<'a>,
    /// For each finding of the newer text, the index of its incident.
    incident_of: BTreeMap<usize, usize>,
}

/// The chapters: those that are worse first, then by severity.
pub(super) fn chapters(older: &Side<'_>, newer: &Side<'_>) -> Vec<Chapter> {
    let mut incident_of = BTreeMap::new();
    for (index, incident) in newer.diagnosis.incidents.iter().enumerate() {
        for finding in incident.findings() {
            incident_of.entry(finding).or_insert(index);
        }
    }
    let both = Both {
        older,
        newer,
        was: Troubles::new(older),
        is: Troubles::new(newer),
        later: NewerOutputs::new(older.cluster, newer.cluster, |_| true),
        incident_of,
    };
    let mut chapters = Vec::new();
    let mut covered: BTreeSet<usize> = BTreeSet::new();
    for incident in &older.diagnosis.incidents {
        chapters.extend(both.continued(incident, &mut covered));
    }
    for incident in &newer.diagnosis.incidents {
        chapters.extend(both.began(incident, &covered));
    }
    chapters.order_by_key(|it| (it.trend != Trend::Worse, Reverse(it.severity), it.fate));
    chapters
}

impl<'a> Both<'a> {
    /// How an incident of the older text changed. Adds the findings of the newer text that it covers to `covered`.
    fn continued(&self, incident: &'a Incident, covered: &mut BTreeSet<usize>) -> Option<Chapter> {
        let findings = |at: usize| self.older.diagnosis.findings.get(at);
        let mut points: Vec<Point> = Vec::new();
        // Objects that came back or recovered are clearer than findings that are gone.
        let mut recoveries: Vec<Phrase> = Vec::new();
        let mut matched: BTreeSet<usize> = BTreeSet::new();
        for (point, named) in incident.findings().filter_map(|at| self.old_point(findings(at)?, &mut matched)) {
            if named {
                recoveries.push(point.what.clone());
            }
            // An object that recovered may have had several findings.
            if !points.iter().any(|it| (it.fate, &it.what) == (point.fate, &point.what)) {
                points.push(point);
            }
        }
        // The same incident in the newer text, and the findings that have joined it.
        let joined = matched.iter().filter_map(|at| self.incident_of.get(at)).min().and_then(|at| self.newer.diagnosis.incidents.get(*at));
        covered.extend(matched);
        let grown: Vec<usize> = joined.into_iter().flat_map(Incident::findings).filter(|at| !covered.contains(at)).collect();
        for at in grown {
            let finding = self.newer.diagnosis.findings.get(at)?;
            if self.was.counterpart(finding, self.newer).is_none() {
                points.push(self.new_point(finding));
                covered.insert(at);
            }
        }
        let root = points.first()?.fate;
        let any = |fates: &[Outcome]| points.iter().any(|it| fates.contains(&it.fate));
        let left = any(&[Outcome::Unchanged, Outcome::Worse, Outcome::Eased]);
        let fate = match root {
            Outcome::NotShown if !left && !any(&[Outcome::New]) => Outcome::NotShown,
            _ if any(&[Outcome::New, Outcome::Worse]) => Outcome::Worse,
            Outcome::Gone if !left => Outcome::Gone,
            _ if !left => Outcome::Resolved,
            _ if any(&[Outcome::Resolved, Outcome::Eased]) => Outcome::Eased,
            _ => Outcome::Unchanged,
        };
        let now = joined.map_or(&incident.headline, |it| &it.headline);
        let headline = match fate {
            Outcome::Gone => incident.headline.clone(),
            Outcome::Resolved if recoveries.is_empty() => points.first()?.what.clone(),
            Outcome::Resolved => sentence(&recoveries),
            Outcome::Eased if root == Outcome::Resolved => words::still_after(&points.first()?.what, now),
            _ => now.clone(),
        };
        let severity = joined.map_or(incident.severity, |it| it.severity.max(incident.severity));
        Some(Chapter { fate, trend: trend(fate), severity, headline, points })
    }

    /// An incident that the older text does not have.
    fn began(&self, incident: &'a Incident, covered: &BTreeSet<usize>) -> Option<Chapter> {
        if incident.findings().any(|at| covered.contains(&at)) {
            return None;
        }
        let points: Vec<Point> =
            incident.findings().filter_map(|at| Some(self.new_point(self.newer.diagnosis.findings.get(at)?))).collect();
        let fate = points.first()?.fate;
        Some(Chapter { fate, trend: trend(fate), severity: incident.severity, headline: incident.headline.clone(), points })
    }

    /// How a finding of the older text changed, and whether the text names what happened to its subject.
    fn old_point(&self, finding: &'a Finding, matched: &mut BTreeSet<usize>) -> Option<(Point, bool)> {
        let before = finding.evidence.iter().next().cloned();
        let objects = finding.objects().cloned().collect();
        if let Some(at) = self.is.counterpart(finding, self.older).or_else(|| self.is.closer(finding, self.older, &self.was)) {
            // Several findings may have become one.
            matched.insert(at);
            let now = self.newer.diagnosis.findings.get(at)?;
            let fate = match now.severity.cmp(&finding.severity) {
                Ordering::Greater => Outcome::Worse,
                Ordering::Less => Outcome::Eased,
                Ordering::Equal => Outcome::Unchanged,
            };
            return Some((Point { fate, what: now.title.clone(), objects, before, after: now.evidence.iter().next().cloned() }, false));
        }
        let fate = self.fate_of_missing(finding);
        if fate == Outcome::NotShown {
            let incident = self
                .older
                .diagnosis
                .incidents
                .iter()
                .find(|it| self.older.diagnosis.findings.get(it.root).is_some_and(|root| std::ptr::eq(root, finding)));
            let check = incident.and_then(|incident| incident.answer.check.open.last()).map(|step| step.command.as_str());
            let command = check.or_else(|| self.older.block(before.as_ref()?.span)?.command.as_deref());
            let what = words::not_shown(finding, command);
            return Some((Point { fate: Outcome::NotShown, what, objects, before, after: None }, false));
        }
        let (was, is) = (self.was.matching_object(&finding.subject, self.older), self.is.matching_object(&finding.subject, self.older));
        // The line of the object itself is clearer than other evidence.
        let before = was.map(|it| Evidence { span: it.line(), note: Phrase::default() }).or(before);
        let after = finding.objects().find_map(|object| self.is.line(object, self.older)).or_else(|| self.newer.answer());
        let recovery = words::why_resolved(finding, was, is);
        let named = recovery.is_some();
        Some((Point { fate, what: recovery.unwrap_or_else(|| words::resolved(finding)), objects, before, after }, named))
    }

    /// What became of a finding that the newer text lacks.
    fn fate_of_missing(&self, finding: &'a Finding) -> Outcome {
        match decide_alone(finding, &self.later) {
            Some(outcome @ (Outcome::Resolved | Outcome::Gone)) => outcome,
            None if self.is.could_show(finding, self.older) => Outcome::Resolved,
            _ => Outcome::NotShown,
        }
    }

    fn new_point(&self, finding: &'a Finding) -> Point {
        let could = self.was.could_show(finding, self.newer);
        let before = self.was.line(&finding.subject, self.newer).filter(|_| could);
        Point {
            fate: if could { Outcome::New } else { Outcome::FirstShown },
            what: finding.title.clone(),
            objects: finding.objects().cloned().collect(),
            before,
            after: finding.evidence.iter().next().cloned(),
        }
    }
}

fn trend(fate: Outcome) -> Trend {
    match fate {
        Outcome::New | Outcome::Worse => Trend::Worse,
        Outcome::Eased | Outcome::Resolved => Trend::Better,
        _ => Trend::Neutral,
    }
}

/// The first clauses, each once, as one line.
fn sentence(clauses: &[Phrase]) -> Phrase {
    let mut all: Vec<&Phrase> = Vec::new();
    for clause in clauses {
        if !all.contains(&clause) {
            all.push(clause);
        }
    }
    all.truncate(MAX_HEADLINE_OBJECTS);
    let joined = |of: fn(&Phrase) -> &str, between: &str| all.iter().map(|it| of(it)).collect::<Vec<_>>().join(between);
    Phrase { en: joined(|it| &it.en, ", "), zh: joined(|it| &it.zh, "，") }
}
