//! Where a transcript moves on: the outputs that replace something that may have failed. The state before them is kept too.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::pod_status::PodState;

use crate::build::chronology::{Chronology, MAX_COMPARED, are_in_one_folder};
use crate::build::observed::{Observation, Observed, same};
use crate::build::part::Part;
use crate::build::specs::Specs;
use crate::build::superseded::Superseded;
use crate::identity::WorkloadId;
use crate::log_fact::{LogText, ROLLOUT_DONE, WAIT_DONE};
use crate::object_ref::ObjectRef;
use crate::spec::Form;
use crate::traffic::{Answered, Traffic};

/// Each state costs a diagnosis. A longer transcript keeps its first state and its last ones.
const MAX_STATES: usize = 3;
/// Each is also a copy, so an input with more observations keeps only its last.
const MAX_COPIED: usize = 50_000;
/// A collection has fewer lists.
const MAX_LISTS: usize = 100;

/// The numbers of an output and of an older one that it replaces.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Turn {
    new: u32,
    old: u32,
}

impl Turn {
    /// Whether an output was printed with the new one or after it.
    pub(super) fn is_before(self, part: u32, chronology: &Chronology<'_>) -> bool {
        let text = |number: u32| chronology.parts.get(number).map(|part| part.text);
        let is_of_new_text = text(part) == text(self.new) && text(part) != text(self.old);
        let is_above = text(part) == text(self.new) && part < self.new;
        let follows_old = !is_above && chronology.is_newer(part, self.old) && !chronology.is_newer(self.new, part);
        part != self.old && (part == self.new || is_of_new_text || follows_old || chronology.is_newer(part, self.new))
    }
}

/// The turns of a cluster, the oldest first. `seen` is sorted.
pub(super) fn turns(
    seen: &[Observed],
    logs: &[(u32, LogText)],
    traffic: &[(u32, Traffic)],
    specs: &Specs,
    superseded: &Superseded,
    chronology: &Chronology<'_>,
) -> Vec<Turn> {
    let Some(cluster) = seen.first().and_then(|first| chronology.parts.get(first.part)).map(|part| part.cluster) else { return Vec::new() };
    let mut search = Search { chronology, cluster, errors: errors_by_output(seen, traffic), found: BTreeSet::new() };
    search.objects(seen, specs, superseded);
    search.logs(seen, logs);
    let mut turns: Vec<Turn> = Vec::new();
    for turn in search.found {
        // The outputs of one check replace several things.
        if !turns.last().is_some_and(|last| last.is_before(turn.new, chronology) && !last.is_before(turn.old, chronology)) {
            turns.push(turn);
        }
    }
    if seen.len() > MAX_COPIED {
        turns.drain(..turns.len().saturating_sub(1));
    } else if turns.len() > MAX_STATES {
        turns.drain(1..=turns.len() - MAX_STATES);
    }
    turns
}

struct Search<'a> {
    chronology: &'a Chronology<'a>,
    cluster: usize,
    errors: BTreeMap<u32, BTreeSet<Error<'a>>>,
    found: BTreeSet<Turn>,
}

/// A sign of failure in an output, other than the state of an object.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Error<'a> {
    /// The catalogue's id for a log line, which is empty if it has none.
    Logged(&'a str),
    /// A route that failed or became slow.
    Route(Option<&'a str>),
    Other,
}

impl<'a> Search<'a> {
    fn part(&self, number: u32) -> Option<&'a Part> {
        self.chronology.parts.get(number).filter(|part| part.cluster == self.cluster)
    }

    /// Notes the first of these outputs that is newer than `old`.
    fn add(&mut self, old: u32, others: &BTreeSet<u32>) {
        let Some(older) = self.part(old) else { return };
        let near = others.range(old + 1..).take(MAX_COMPARED).chain(others.range(..old).take(MAX_COMPARED));
        for new in near.copied() {
            let Some(newer) = self.part(new) else { continue };
            let adds_detail = is_one_moment(older, newer) || (is_longer_tail(older, newer) && self.repeats_errors(old, new));
            if !adds_detail && self.chronology.is_newer(new, old) {
                self.found.insert(Turn { new: self.start_of_collection(old, new).unwrap_or(new), old });
                return;
            }
        }
    }

    fn repeats_errors(&self, old: u32, new: u32) -> bool {
        self.errors.get(&old).zip(self.errors.get(&new)).is_some_and(|(old, new)| old.is_subset(new))
    }

    /// A collection is one moment. It begins with `kubectl version`, which its lists follow.
    fn start_of_collection(&self, old: u32, new: u32) -> Option<u32> {
        let verb = |number: &u32| self.part(*number).map(|part| part.context.asked.verb.as_str());
        (old + 1..new).rev().take(MAX_LISTS).find(|number| verb(number) != Some("get")).filter(|number| verb(number) == Some("version"))
    }

    /// Objects that have vanished, have recovered or declare something else.
    fn objects(&mut self, seen: &[Observed], specs: &Specs, superseded: &Superseded) {
        let mut lists: BTreeMap<&Kind, BTreeSet<u32>> = BTreeMap::new();
        for observed in seen {
            if let Observation::Listing(list) = &observed.what {
                lists.entry(&list.kind).or_default().insert(observed.part);
            }
        }
        lists.entry(&Kind::Pod).or_default().extend(&superseded.rollouts);
        for sightings in seen.chunk_by(same).filter(|sightings| sightings.len() > 1 || !superseded.objects.is_empty()) {
            let Some(id) = sightings.first().and_then(|first| first.what.id()) else { continue };
            let live = || sightings.iter().filter(|sighting| specs.form_of(&sighting.what) != Form::Manifest);
            if let Some(lists) = lists.get(&id.kind).filter(|_| superseded.objects.contains(id))
                && let Some(last) = live().map(|sighting| sighting.part).max()
            {
                self.add(last, lists);
            }
            let is_leaving = |sighting: &Observed| matches!(&sighting.what, Observation::Pod(pod) if pod.state() == PodState::Terminating);
            let is_failing = |sighting: &&Observed| sighting.what.is_healthy() == Some(false) && !is_leaving(sighting);
            if let Some(last) = live().filter(is_failing).map(|sighting| sighting.part).max() {
                self.add(
                    last,
                    &live()
                        .filter(|sighting| sighting.what.is_healthy() == Some(true) || is_leaving(sighting))
                        .map(|sighting| sighting.part)
                        .collect(),
                );
            }
            for (one, other) in live().zip(live().skip(1)).filter(|(one, other)| have_other_fields(&one.what, &other.what)) {
                self.add(one.part, &BTreeSet::from([other.part]));
                self.add(other.part, &BTreeSet::from([one.part]));
            }
        }
    }

    /// Outputs with errors, after which the user has repeated their command, read that workload's log, or listed the pods again.
    fn logs(&mut self, seen: &[Observed], logs: &[(u32, LogText)]) {
        let failing: BTreeSet<u32> = self.errors.keys().copied().collect();
        let mut lists_of_pods = BTreeSet::new();
        for observed in seen {
            if matches!(&observed.what, Observation::Listing(list) if list.kind == Kind::Pod && list.complete) {
                lists_of_pods.insert(observed.part);
            }
        }
        let mut repeats: BTreeMap<String, BTreeSet<u32>> = BTreeMap::new();
        for (number, part) in (0..).zip(&self.chronology.parts.all).filter(|(_, part)| !part.context.typed.text.is_empty()) {
            repeats.entry(part.context.typed.command.canonical()).or_default().insert(number);
        }
        let mut writers = Vec::new();
        for (part, log) in logs {
            writers.extend(log.name.as_deref().map(|name| (*part, ObjectRef::pod(log.namespace.as_deref(), name))));
        }
        let mut readings: BTreeMap<WorkloadId<'_>, BTreeSet<u32>> = BTreeMap::new();
        for (part, writer) in &writers {
            readings.entry(WorkloadId::of(writer)).or_default().insert(*part);
        }
        for outputs in repeats.values().chain(readings.values()).filter(|outputs| outputs.len() > 1) {
            for old in outputs.intersection(&failing) {
                self.add(*old, outputs);
            }
        }
        // The first list of a namespace adds to the same moment.
        let mut listed = BTreeSet::new();
        lists_of_pods.retain(|list| {
            let namespace = self.part(*list).and_then(|part| part.context.namespace());
            listed.contains(&None) | !listed.insert(namespace)
        });
        for old in failing {
            self.add(old, &lists_of_pods);
        }
    }
}

/// Whether a second output only adds detail: both are of one dump, bundle or collection, or they are different logs.
fn is_one_moment(old: &Part, new: &Part) -> bool {
    let (own, its) = (&old.context, &new.context);
    let is_of_bundle = are_in_one_folder(old, new) && !its.command_seen;
    let is_of_dump = old.is_of_dump && new.is_of_dump && old.text == new.text && !its.command_seen;
    // A collection describes the failing pods of its lists.
    let is_closer_look = its.asked.verb == "describe"
        && own.asked.names.is_empty()
        && matches!(own.typed.command.option("output"), Some("json" | "yaml"))
        && old.text == new.text
        && its.asked.resource() == Some("pods");
    if is_closer_look
        || is_of_bundle
        || is_of_dump
        || new.is_section
        || (old.is_of_same_run(new) && (new.is_of_dump || its.asked.verb != "get"))
    {
        return true;
    }
    let Some((pod, next)) = old.logged_pod().zip(new.logged_pod()).filter(|(_, next)| !next.contains('/')) else { return false };
    pod != next || own.asked.container != its.asked.container || [own, its].iter().any(|context| context.typed.command.has("previous"))
}

fn is_longer_tail(old: &Part, new: &Part) -> bool {
    let [tail, next_tail] = [old, new].map(|part| part.context.typed.command.option("tail").and_then(|lines| lines.parse::<u32>().ok()));
    old.logged_pod().is_some() && old.logged_pod() == new.logged_pod() && tail.is_some() && tail < next_tail
}

fn errors_by_output<'a>(seen: &'a [Observed], traffic: &'a [(u32, Traffic)]) -> BTreeMap<u32, BTreeSet<Error<'a>>> {
    let mut errors: BTreeMap<u32, BTreeSet<Error<'a>>> = BTreeMap::new();
    for observed in seen {
        let error = match &observed.what {
            Observation::Log(fact) if ![ROLLOUT_DONE, WAIT_DONE].contains(&fact.signature.as_str()) => Error::Logged(&fact.signature),
            Observation::Message(_) => Error::Other,
            Observation::Event(event) if event.kind != "Normal" => Error::Other,
            Observation::Check(check) if !check.passed => Error::Other,
            _ => continue,
        };
        errors.entry(observed.part).or_default().insert(error);
    }
    for (part, log) in traffic {
        for flow in log.flows.values().filter(|flow| flow.requests.iter().any(Answered::has_failed) || flow.slowdown().is_some()) {
            errors.entry(*part).or_default().insert(Error::Route(flow.route.as_deref()));
        }
    }
    errors
}

/// Whether two sightings of an object give different values for a field, apart from its age.
fn have_other_fields(one: &Observation, other: &Observation) -> bool {
    match (one, other) {
        (Observation::Other(one), Observation::Other(other)) => {
            one.fields.iter().any(|(path, own)| path != "AGE" && other.fields.get(path).is_some_and(|its| its.value != own.value))
        }
        (Observation::Node(one), Observation::Node(other)) => one.status.iter().zip(&other.status).any(|(own, its)| own.value != its.value),
        _ => false,
    }
}
