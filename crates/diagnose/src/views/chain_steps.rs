//! Turns an incident into a readable sequence of steps: no step restates an earlier one, and no line is quoted twice.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::order::SharedSort;
use porthole_base::span::{SourceId, Span};
use porthole_model::object_ref::ObjectRef;

use crate::result::diagnosis::Diagnosis;
use crate::result::finding::{Evidence, Finding};
use crate::result::incident::{Effect, Incident};

/// Cells of one table row are at most this many bytes apart. A whole list of objects can be one line of JSON.
const ROW_BYTES: u32 = 400;

/// How many of the effects before it an effect is compared with.
const MAX_COMPARED: usize = 8;

/// A finding about peers can quote thousands of pods.
const MAX_PEER_LINES: usize = 100;

/// Whether one of the incident's effects only restates its cause or an effect before it.
fn is_restatement(diagnosis: &Diagnosis, incident: &Incident, effect: &Effect) -> bool {
    let Some(finding) = diagnosis.findings.get(effect.finding) else { return true };
    let before = incident.effects.element_offset(effect).and_then(|at| incident.effects.get(..at)).unwrap_or_default();
    let effects = before.iter().rev().take(MAX_COMPARED).map(|it| it.finding);
    let mut earlier = std::iter::once(effect.cause).chain(effects).filter_map(|at| diagnosis.findings.get(at));
    earlier.any(|earlier| restates(finding, earlier))
}

/// Whether both have the same title, or the same objects proved by the same line. A finding about peers has an equal line for each.
fn restates(finding: &Finding, earlier: &Finding) -> bool {
    let first_line = finding.evidence.iter().next().map(|line| line.span);
    let mut earlier_lines = earlier.evidence.iter().take(if earlier.peers().is_empty() { 1 } else { MAX_PEER_LINES });
    finding.title == earlier.title
        || first_line.is_some_and(|own| earlier_lines.any(|other| is_same_line(own, other.span))) && {
            let objects: BTreeSet<&ObjectRef> = earlier.objects().collect();
            finding.objects().all(|id| objects.contains(id))
        }
}

pub(crate) fn is_same_line(one: Span, other: Span) -> bool {
    (one.source, one.line) == (other.source, other.line) && one.start.abs_diff(other.start) <= ROW_BYTES
}

/// The effects that are steps of their own.
pub fn effects<'a>(diagnosis: &'a Diagnosis, incident: &'a Incident) -> impl Iterator<Item = &'a Effect> {
    incident.effects.iter().filter(move |effect| !is_restatement(diagnosis, incident, effect))
}

/// The effects of an incident, grouped into steps by cause and rule, along the path from the root to the entry. Restatements are left out.
pub fn effect_groups(diagnosis: &Diagnosis, incident: usize) -> impl Iterator<Item = &[Effect]> {
    let rule = |it: &Effect| diagnosis.findings.get(it.finding).map(|finding| &finding.rule);
    let incident = diagnosis.incidents.get(incident);
    let is_step = move |effect: &Effect| incident.is_some_and(|it| !is_restatement(diagnosis, it, effect));
    let effects = incident.map_or(&[][..], |it| &it.effects);
    let callers = incident.map_or(&[][..], |incident| &incident.affected);
    // An effect is never nearer to the root than its cause.
    let mut distances: BTreeMap<usize, Option<usize>> = BTreeMap::new();
    for effect in effects.iter().filter(|_| !callers.is_empty()) {
        let workload = diagnosis.findings.get(effect.finding).map(|finding| finding.subject.workload());
        let own = callers.iter().position(|caller| Some(caller.workload()) == workload);
        distances.insert(effect.finding, own.max(distances.get(&effect.cause).copied().flatten()));
    }
    let mut groups: Vec<&[Effect]> =
        effects.chunk_by(|a, b| a.cause == b.cause && rule(a) == rule(b)).filter(|group| group.iter().any(is_step)).collect();
    groups.order_by_key(|group| group.iter().map(|effect| distances.get(&effect.finding).copied().flatten()).min());
    groups.into_iter()
}

/// The evidence for each step, keyed by the index of its finding. Every step first gets its strongest unused line, then the remaining lines
/// are distributed.
pub fn lines(diagnosis: &Diagnosis, incident: &Incident) -> BTreeMap<usize, Vec<Evidence>> {
    let steps = std::iter::once(incident.root).chain(effects(diagnosis, incident).map(|effect| effect.finding));
    let steps: Vec<(usize, &Finding)> = steps.filter_map(|at| Some((at, diagnosis.findings.get(at)?))).collect();
    let mut taken: BTreeMap<(SourceId, u32), Vec<Span>> = BTreeMap::new();
    let mut take = |line: &&Evidence| {
        let on_line = taken.entry((line.span.source, line.span.line)).or_default();
        let is_free = on_line.iter().all(|span| !is_same_line(*span, line.span));
        on_line.extend(is_free.then_some(line.span));
        is_free
    };
    let mut lines: BTreeMap<usize, Vec<Evidence>> = BTreeMap::new();
    for (at, finding) in &steps {
        lines.insert(*at, finding.evidence.iter().take(1).filter(&mut take).cloned().collect());
    }
    for (at, finding) in &steps {
        let own = lines.entry(*at).or_default();
        if own.is_empty() {
            own.extend(finding.evidence.iter().find(&mut take).cloned());
        }
    }
    for (at, finding) in &steps {
        lines.entry(*at).or_default().extend(finding.evidence.iter().filter(&mut take).cloned());
    }
    lines
}
