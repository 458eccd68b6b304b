//! Reduces a cluster that is too large for a link to its incidents and the related objects.

use std::cmp::Reverse;

use crate::base::i18n::Phrase;
use crate::base::order::SharedSort;
use crate::diagnose::incident::Incident;
use crate::diagnose::render::impact::{Statement, Topic, statements_by_incident};
use crate::explain::incident::{self, Group, Item, State};
use crate::ingest::link_format::Payload;
use crate::link::{COMFORTABLE, MOST, includes, opened, same, touched};
use crate::model::object_ref::ObjectRef;
use crate::model::query::workload::workload_name;
use crate::report::Report;

/// Maximum number of texts to try dropping. Each attempt analyses the remaining texts again.
const MAX_DROP_ATTEMPTS: usize = 16;

/// Reduces `all` to the incidents and related objects. `best` is the shortest payload so far, and `length` is the length of its link.
pub fn payload(report: &Report, all: &Payload, best: &Payload, length: usize) -> Option<Payload> {
    let view = IncidentView::of(report);
    let remains = |payload: &Payload| view.remains(&opened(payload));
    let mut candidates: Vec<Payload> = touched::candidates(report, &view.pictures, &view.statements, all).collect();
    candidates.order_by_key(size);
    candidates.dedup();
    // A single text from which nothing was cut cannot be reduced.
    candidates.retain(|it| best.texts.len() > 1 || !includes(it, best));
    // Packing is slow, so stop at the first candidate that is too long.
    let short = candidates.iter().take_while(|it| !includes(it, best) && fits(it, COMFORTABLE)).count();
    let (short, long) = candidates.split_at(short);
    // Prefer the most detailed candidate that fits the safe URL length.
    if let Some(payload) = short.iter().rev().find(|it| remains(it)) {
        return Some(payload.clone());
    }
    if length <= MOST {
        return None;
    }
    let payload = long.iter().take_while(|it| fits(&without(it, &longest(it)), MOST)).find(|it| remains(it))?;
    without_needless(payload.clone(), remains).filter(|it| fits(it, MOST))
}

pub(super) fn fits(payload: &Payload, max_len: usize) -> bool {
    payload.link_length(max_len) <= max_len
}

/// The names of the texts that may be left out, the longest first.
fn longest(payload: &Payload) -> Vec<String> {
    let mut texts: Vec<_> = payload.texts.iter().collect();
    texts.order_by_key(|it| Reverse(it.text.len()));
    texts.into_iter().take(MAX_DROP_ATTEMPTS).map(|it| it.name.clone()).collect()
}

fn without(payload: &Payload, names: &[String]) -> Payload {
    Payload { notes: payload.notes.clone(), texts: payload.texts.iter().filter(|it| !names.contains(&it.name)).cloned().collect() }
}

/// The size of the texts before compression.
fn size(payload: &Payload) -> usize {
    payload.texts.iter().map(|it| it.text.len()).sum()
}

/// Drops texts that do not affect the incidents, longest first, until the link has a safe length. `None` once the rest cannot fit into any
/// link.
fn without_needless(mut payload: Payload, remains: impl Fn(&Payload) -> bool) -> Option<Payload> {
    let names = longest(&payload);
    let mut untried = names.as_slice();
    while let Some((name, rest)) = untried.split_first() {
        untried = rest;
        let less = without(&payload, std::slice::from_ref(name));
        if remains(&less) {
            payload = less;
            if fits(&payload, COMFORTABLE) {
                break;
            }
        } else if !fits(&without(&payload, untried), MOST) {
            return None;
        }
    }
    Some(payload)
}

/// The sentences about an incident, except those that count all pods: a link has fewer.
fn sentences<'a>(incident: &'a Incident, statements: &'a [Statement]) -> impl Iterator<Item = &'a Phrase> {
    let all = [&incident.hit, &incident.still_works, &incident.at_risk, &incident.alternatives];
    all.into_iter().flatten().filter(|sentence| topic_of(sentence, statements) != Some(&Topic::AllPods))
}

fn topic_of<'a>(sentence: &Phrase, statements: &'a [Statement]) -> Option<&'a Topic> {
    statements.iter().find(|it| it.phrase == *sentence).map(|it| &it.topic)
}

/// The incidents as the user sees them.
struct IncidentView<'a> {
    report: &'a Report,
    /// One for each incident.
    pictures: Vec<Vec<Group>>,
    /// The impact of each incident.
    statements: Vec<Vec<Statement>>,
}

impl<'a> IncidentView<'a> {
    fn of(report: &'a Report) -> Self {
        let mut pictures: Vec<Vec<Group>> = (0..report.diagnosis.incidents.len()).map(|at| incident::picture(report, at)).collect();
        for it in pictures.iter_mut().flatten() {
            strip_locations(&mut it.items);
        }
        Self { report, pictures, statements: statements_by_incident(&report.cluster, &report.diagnosis) }
    }

    /// Whether another report shows the same incidents. It may list less of what still works.
    fn remains(&self, opened: &Report) -> bool {
        if !same(&opened.diagnosis, &self.report.diagnosis) {
            return false;
        }
        // Only some of the workloads that lost a pod are named. The link may name others, if it includes all their pods.
        let is_complete = |topic: &Topic| {
            let Topic::Workload { name } = topic else { return false };
            let pods = |it: &Report| {
                it.cluster.pods.values().filter(|pod| ObjectRef::path(pod.id.namespace.as_deref(), workload_name(pod)) == *name).count()
            };
            pods(opened) > 0 && pods(opened) == pods(self.report)
        };
        let other = IncidentView::of(opened);
        let before = self.report.diagnosis.incidents.iter().zip(&self.statements);
        let mut pairs = before.zip(opened.diagnosis.incidents.iter().zip(&other.statements));
        let has_same_words = pairs.all(|((was, old), (is, new))| {
            let is_extra = |now: &Phrase| is.still_works.contains(now) && topic_of(now, new).is_some_and(is_complete);
            was.headline == is.headline && sentences(is, new).all(|now| sentences(was, old).any(|then| then == now) || is_extra(now))
        });
        has_same_words && self.pictures == other.pictures
    }
}

/// Removes line references, which change in an excerpt, and items that may have been dropped.
fn strip_locations(items: &mut Vec<Item>) {
    items.retain(|it| it.state != State::NotShown);
    for item in items {
        item.line = None;
        strip_locations(&mut item.then);
    }
}
