//! Drops what a newer output has replaced: the objects that a complete list lacks, with their messages, and an earlier run of a command.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::kind::Kind;
use crate::base::span::{Seen, Span};
use crate::model::build::api_groups::ApiGroups;
use crate::model::build::chronology::Chronology;
use crate::model::build::observed::{Observation, Observed, same};
use crate::model::build::part::Part;
use crate::model::build::recovered::mark_recovered;
use crate::model::build::specs::Specs;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::provenance::{LOGGED_ERRORS, PastFault};
use crate::model::query::workload::replica_set;
use crate::model::scope::{Listing, Reach};
use crate::model::spec::Form;
use crate::model::traffic::Traffic;
use crate::parse::format::Context;

#[derive(Default)]
pub(super) struct Superseded {
    objects: BTreeSet<ObjectRef>,
    /// The objects other than pods that were repaired, each with the part that shows it.
    repaired: BTreeMap<ObjectRef, u32>,
    /// The outputs whose log lines and errors no longer count.
    pub parts: BTreeSet<u32>,
    pub faults: Vec<PastFault>,
}

/// The newest complete list of each kind and namespace, with its part.
type Lists<'a> = BTreeMap<&'a Kind, BTreeMap<&'a Reach, (u32, &'a Listing)>>;
/// The pods that a part shows of a workload.
type Replicas<'a> = BTreeMap<(u32, (Option<&'a str>, &'a str)), Vec<&'a Pod>>;

/// The pods whose name is that of a log, each with whether it is ready.
type ReadyPods<'a> = BTreeMap<&'a str, Vec<(&'a ObjectRef, bool)>>;

impl Superseded {
    /// `seen` is sorted, and is all of the cluster with this number.
    pub(super) fn find(
        cluster: usize,
        seen: &[Observed],
        chronology: &Chronology<'_>,
        specs: &Specs,
        traffic: &mut [(u32, Traffic)],
    ) -> Self {
        let mut found = Self::default();
        let lists = newest_lists(seen, chronology);
        let replicas = LazyCell::new(|| replicas_by_part(seen));
        let overlapping = LazyCell::new(|| {
            seen.chunk_by(same).filter(|sightings| sightings.len() > 1).flatten().map(|sighting| sighting.part).collect::<BTreeSet<_>>()
        });
        let groups = LazyCell::new(|| ApiGroups::new(seen, chronology.parts, specs));
        let mut ready = ReadyPods::new();
        let logged: BTreeSet<&str> = chronology.parts.all.iter().filter_map(|part| part.logged_pod()).collect();
        let lists_of_pods: BTreeSet<u32> = lists.get(&Kind::Pod).into_iter().flatten().map(|(_, (part, _))| *part).collect();
        for sightings in seen.chunk_by(same) {
            // Nothing can replace a pod that only the newest list shows, and reading 150,000 of them takes time.
            if let [Observed { what: Observation::Pod(_), part, .. }] = sightings
                && logged.is_empty()
                && lists_of_pods.iter().all(|list| list == part)
            {
                continue;
            }
            let newest = sightings.iter().reduce(|newest, next| if chronology.is_newer(newest.part, next.part) { newest } else { next });
            let Some((last, id)) = newest.and_then(|last| Some((last, last.what.id()?))) else { continue };
            if id.kind == Kind::Pod && logged.contains(id.name.as_str()) {
                ready.entry(&id.name).or_default().push((id, last.what.is_healthy() == Some(true)));
            }
            if id.kind != Kind::Pod
                && sightings.len() > 1
                && last.what.is_healthy() == Some(true)
                && sightings.iter().any(|old| old.what.fault().is_some())
            {
                found.repaired.insert(id.clone(), last.part);
            }
            let Some((part, list)) = omitting_list(id, sightings, &lists, chronology) else { continue };
            if sightings.iter().any(|sighting| specs.form_of(&sighting.what) == Form::Manifest) || groups.differ(&id.kind, part, last.part)
            {
                continue;
            }
            let pods_in = |part: u32| replicas.get(&(part, id.workload())).filter(|_| id.kind == Kind::Pod).map_or(&[][..], Vec::as_slice);
            let successors = pods_in(part);
            // Outputs that have nothing in common may be of two namespaces or clusters.
            let outputs = chronology.parts.get(part).zip(chronology.parts.get(last.part)).filter(|_| list.reach != Reach::Unknown);
            let is_same_place = outputs.is_some_and(|(new, old)| new.first.source == old.first.source || new.has_command_of(old));
            if !is_same_place && successors.is_empty() && !(overlapping.contains(&part) && overlapping.contains(&last.part)) {
                continue;
            }
            let is_replaced = !successors.is_empty() && successors.iter().all(|pod| pod.is_well() == Some(true));
            let shows_reason = logged.contains(id.name.as_str())
                || sightings.iter().any(|sighting| matches!(&sighting.what, Observation::Pod(pod) if !pod.containers.is_empty()));
            if shows_reason && successors.iter().any(|pod| lacks_reason_of(pod, &last.what)) {
                continue;
            }
            // Without its command, the list may be filtered. A sibling that was ready before replaces nothing.
            let new_pod = successors.iter().find(|pod| pods_in(last.part).binary_search_by(|old| old.id.cmp(&pod.id)).is_err());
            if !list.command_seen && !(is_replaced && new_pod.is_some()) {
                continue;
            }
            // The same command would have shown so old a pod before, so the outputs are of two clusters, or in the wrong order.
            let is_rerun =
                chronology.parts.get(part).zip(chronology.parts.get(last.part)).is_some_and(|(new, old)| new.has_command_of(old));
            if is_rerun && new_pod.is_some_and(|pod| pod.printed_age_secs() > Some(chronology.max_secs_between(last.part, part))) {
                continue;
            }
            found.objects.insert(id.clone());
            if let Some(was) = last.what.fault().filter(|_| is_replaced || successors.is_empty()) {
                let successor = new_pod.or(successors.first());
                let proof = successor.and_then(|pod| pod.sightings.first().copied()).unwrap_or(list.span);
                found.faults.push(PastFault { object: id.clone(), was, proof, successor: successor.map(|pod| pod.id.clone()) });
            }
        }
        let reruns = found.find_outputs(cluster, seen, chronology, &ready);
        let is_ready = |part: &u32| chronology.parts.get(*part).is_some_and(|part| is_log_of_ready(part, &ready));
        found.parts.extend(mark_recovered(traffic, &reruns, chronology).into_iter().filter(is_ready));
        found.find_shorter_tails(chronology, &ready);
        found
    }

    /// The logs of deleted pods, and the earlier runs of a log or a health check.
    /// A failing pod's earlier log may hold the only reason, so it stays. Returns the newest run of each part's command.
    fn find_outputs<'a>(
        &mut self,
        cluster: usize,
        seen: &[Observed],
        chronology: &'a Chronology<'_>,
        ready: &ReadyPods<'_>,
    ) -> BTreeMap<u32, u32> {
        let mut reruns = BTreeMap::new();
        let mut newest_runs = BTreeMap::new();
        let outputs = || (0..).zip(&chronology.parts.all).filter(|(_, part)| part.cluster == cluster && part.context.command_seen);
        for (number, Part { context, .. }) in outputs() {
            let newest = newest_runs.entry((&context.typed.text, &context.typed.host, &context.asked)).or_insert((number, context));
            if chronology.is_newer(number, newest.0) {
                *newest = (number, context);
            }
        }
        let errors = LazyCell::new(|| error_by_part(seen));
        let rerun_of = |number: u32, context: &'a Context| {
            newest_runs.get(&(&context.typed.text, &context.typed.host, &context.asked)).copied().filter(|(newest, run)| {
                chronology.is_newer(*newest, number) && (run.typed.line != context.typed.line || run.path != context.path)
            })
        };
        // A collection reads more of a log only while something fails, so the next one repeats only the first command for that log.
        let mut reruns_of_logs = BTreeMap::new();
        for (number, part) in outputs().filter(|(_, part)| part.logged_pod().is_some() && part.context.typed.command.pipes.is_empty()) {
            reruns_of_logs.extend(rerun_of(number, &part.context).map(|rerun| (&part.context.asked, rerun)));
        }
        for (number, part @ Part { context, .. }) in outputs() {
            let of_same_log = || reruns_of_logs.get(&context.asked).copied().filter(|(newest, _)| chronology.is_newer(*newest, number));
            let rerun = rerun_of(number, context).or_else(of_same_log);
            let was_run_again = rerun.is_some();
            reruns.extend(rerun.map(|(newest, _)| (number, newest)));
            if let Some((pod, (newest, _))) = part.logged_pod().filter(|_| is_log_of_ready(part, ready)).zip(rerun)
                && let (Some(error), None, Some(newer)) = (errors.get(&number), errors.get(&newest), chronology.parts.get(newest))
            {
                let (object, was) = (ObjectRef::pod(context.namespace(), pod), Seen::new(LOGGED_ERRORS.to_owned(), *error));
                self.faults.push(PastFault { successor: Some(object.clone()), object, was, proof: newer.first });
            }
            let is_superseded = match part.logged_pod() {
                Some(pod) => {
                    (was_run_again && is_log_of_ready(part, ready)) || self.objects.contains(&ObjectRef::pod(context.namespace(), pod))
                }
                None => was_run_again && context.typed.command.has("raw"),
            };
            if is_superseded {
                self.parts.insert(number);
            }
        }
        reruns
    }

    /// The logs of ready pods that were then fetched again with more lines.
    fn find_shorter_tails(&mut self, chronology: &Chronology<'_>, ready: &ReadyPods<'_>) {
        let mut last_tails = BTreeMap::new();
        for (number, part) in (0..).zip(&chronology.parts.all).filter(|(_, part)| is_log_of_ready(part, ready)) {
            let command = &part.context.typed.command;
            let Some(lines) = command.option("tail").and_then(|word| word.parse::<u32>().ok()) else { continue };
            if command.pipes.is_empty()
                && !command.has("previous")
                && let Some((earlier, fewer)) = last_tails.insert(&part.context.asked, (number, lines))
                && fewer < lines
                && chronology.is_newer(number, earlier)
            {
                self.parts.insert(earlier);
            }
        }
    }

    pub(super) fn has(&self, observed: &Observed, chronology: &Chronology<'_>) -> bool {
        match &observed.what {
            Observation::Log(log)
                if log.name.as_deref().is_some_and(|name| self.objects.contains(&ObjectRef::pod(log.namespace.as_deref(), name))) =>
            {
                true
            }
            Observation::Log(_) | Observation::Message(_) | Observation::Check(_) => self.parts.contains(&observed.part),
            Observation::Event(event) if let Some(healthy) = event.object.as_ref().and_then(|id| self.repaired.get(id)) => {
                chronology.is_newer(*healthy, observed.part)
            }
            what => what.object().is_some_and(|id| self.objects.contains(id)),
        }
    }
}

fn error_by_part(seen: &[Observed]) -> BTreeMap<u32, Span> {
    let error = |observed: &Observed| match &observed.what {
        Observation::Log(log) if log.is_error() => Some((observed.part, log.last_span)),
        _ => None,
    };
    seen.iter().filter_map(error).collect()
}

fn newest_lists<'a>(seen: &'a [Observed], chronology: &Chronology<'_>) -> Lists<'a> {
    let mut lists = Lists::new();
    for observed in seen {
        if let Observation::Listing(list) = &observed.what
            && list.complete
        {
            let newest = lists.entry(&list.kind).or_default().entry(&list.reach).or_insert((observed.part, list));
            if chronology.is_newer(observed.part, newest.0) {
                *newest = (observed.part, list);
            }
        }
    }
    lists
}

/// A list that would show an object, and that is newer than all its sightings.
fn omitting_list<'a>(id: &ObjectRef, sightings: &[Observed], lists: &Lists<'a>, chronology: &Chronology<'_>) -> Option<(u32, &'a Listing)> {
    let part_of = |number: u32| chronology.parts.get(number);
    // The tables below one command may be pieces of its output, or outputs whose own commands were not copied.
    let run_of =
        |number: u32| part_of(number).filter(|part| part.context.command_seen).map(|part| (part.first.source, part.context.typed.line));
    let is_after = |list: u32, sighting: &Observed| {
        list != sighting.part
            && chronology.is_newer(list, sighting.part)
            && (run_of(list).is_none() || run_of(list) != run_of(sighting.part))
    };
    let own = id.namespace.clone().map_or(Reach::Unknown, Reach::Namespace);
    let has_place = id.namespace.is_some() || id.kind.namespaced() == Some(false);
    let candidates =
        [has_place.then_some(&Reach::All), Some(&own)].into_iter().flatten().filter_map(|reach| lists.get(&id.kind)?.get(reach).copied());
    candidates.into_iter().find(|(part, list)| {
        // An output without its command may be of any namespace.
        let is_same_place = |sighting: &Observed| has_place || !list.command_seen || run_of(sighting.part).is_some();
        !id.is_stand_in() && sightings.iter().all(|sighting| is_after(*part, sighting) && is_same_place(sighting))
    })
}

fn replicas_by_part(seen: &[Observed]) -> Replicas<'_> {
    let mut replicas = Replicas::new();
    for observed in seen {
        if let Observation::Pod(pod) = &observed.what {
            replicas.entry((observed.part, pod.id.workload())).or_default().push(pod);
        }
    }
    replicas
}

/// Whether a pod is only a row, and fails like an earlier pod of its revision, whose output then still explains it.
fn lacks_reason_of(pod: &Pod, earlier: &Observation) -> bool {
    let Observation::Pod(earlier) = earlier else { return false };
    pod.containers.is_empty()
        && pod.is_well() == Some(false)
        && earlier.is_well() == Some(false)
        && replica_set(pod) == replica_set(earlier)
}

/// A log without a namespace may be that of any namesake, so all must be ready.
fn is_log_of_ready(part: &Part, pods: &ReadyPods<'_>) -> bool {
    let Some(logged) = part.logged_pod_id().filter(|id| id.kind == Kind::Pod) else { return false };
    let namesakes = pods.get(logged.name.as_str()).into_iter().flatten().filter(|(pod, _)| pod.may_share_namespace(&logged));
    namesakes.map(|(_, is_ready)| *is_ready).min() == Some(true)
}
