//! Drops what a newer output has replaced: the objects that a complete list lacks, with their messages, and an earlier run of a command.

use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;

use crate::build::api_groups::ApiGroups;
use crate::build::chronology::{Chronology, MAX_COMPARED};
use crate::build::observed::{Observation, Observed, same};
use crate::build::part::Part;
use crate::build::specs::Specs;
use crate::identity::WorkloadId;
use crate::log_fact::LogText;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::query::workload::replica_set;
use crate::scope::{Listing, Reach};
use crate::spec::Form;

#[derive(Default)]
pub(super) struct Superseded {
    pub objects: BTreeSet<ObjectRef>,
    /// The outputs that report a finished rollout, which has replaced some of these objects.
    pub rollouts: BTreeSet<u32>,
    /// The outputs whose log lines and errors no longer count.
    pub parts: BTreeSet<u32>,
    /// The logs that were read again, by their part and pod, each with whether that pod is ready.
    reread: BTreeMap<(u32, String), bool>,
}

/// The newest complete list of each kind and namespace, with its part.
type Lists<'a> = BTreeMap<&'a Kind, BTreeMap<&'a Reach, (u32, &'a Listing)>>;
/// The pods that a part shows of a workload.
type Replicas<'a> = BTreeMap<(u32, WorkloadId<'a>), Vec<&'a Pod>>;

/// The pods whose name is that of a log, each with whether it is ready.
type ReadyPods<'a> = BTreeMap<&'a str, Vec<(&'a ObjectRef, bool)>>;

impl Superseded {
    /// `seen` is sorted, and is all of the cluster with this number.
    pub(super) fn find(cluster: usize, seen: &[Observed], chronology: &Chronology<'_>, specs: &Specs, logs: &[(u32, LogText)]) -> Self {
        let mut found = Self::default();
        let lists = newest_lists(seen, chronology);
        let replicas = LazyCell::new(|| replicas_by_part(seen));
        let overlapping = LazyCell::new(|| {
            seen.chunk_by(same).filter(|sightings| sightings.len() > 1).flatten().map(|sighting| sighting.part).collect::<BTreeSet<_>>()
        });
        let all_lists = LazyCell::new(|| {
            let is_of_pods = |observed: &&Observed| matches!(&observed.what, Observation::Listing(list) if list.kind == Kind::Pod);
            seen.iter().filter(is_of_pods).map(|observed| observed.part).collect::<BTreeSet<_>>()
        });
        let groups = LazyCell::new(|| ApiGroups::new(seen, chronology.parts, specs));
        let (mut ready, mut elsewhere) = (ReadyPods::new(), BTreeMap::new());
        let rollouts = finished_rollouts(seen);
        let logged: BTreeSet<&str> = chronology
            .parts
            .all
            .iter()
            .filter_map(|part| part.logged_pod())
            .chain(logs.iter().filter_map(|(_, log)| log.name.as_deref()))
            .collect();
        let filtered = filtered_lists(seen, chronology);
        let lists_of_pods: BTreeSet<u32> = lists.get(&Kind::Pod).into_iter().flatten().map(|(_, (part, _))| *part).collect();
        for sightings in seen.chunk_by(same) {
            // Nothing can replace a pod that only the newest list shows, and reading 150,000 of them takes time.
            if let [Observed { what: Observation::Pod(pod), part, .. }] = sightings
                && !logged.contains(pod.id.name.as_str())
                && filtered.is_empty()
                && (rollouts.is_empty() || pod.is_well() != Some(false))
                && lists_of_pods.iter().all(|list| list == part)
            {
                continue;
            }
            let newest = sightings.iter().reduce(|newest, next| if chronology.is_newer(newest.part, next.part) { newest } else { next });
            let Some((last, id)) = newest.and_then(|last| Some((last, last.what.id()?))) else { continue };
            if id.kind == Kind::Pod && logged.contains(id.name.as_str()) {
                ready.entry(&id.name).or_default().push((id, last.what.is_healthy() == Some(true)));
            }
            if let Observation::Pod(pod) = &last.what
                && pod.is_well() == Some(false)
                && let Some(part) = replacing_rollout(pod, last.part, &rollouts, chronology)
            {
                found.objects.insert(id.clone());
                found.rollouts.insert(part);
                continue;
            }
            let by_filter = || omitting_filtered_list(id, sightings, &filtered, chronology);
            let Some((part, list)) =
                omitting_list(id, sightings, &lists, chronology, &|part| overlapping.contains(&part)).or_else(by_filter)
            else {
                continue;
            };
            if sightings.iter().any(|sighting| specs.form_of(&sighting.what) == Form::Manifest) || groups.differ(&id.kind, part, last.part)
            {
                continue;
            }
            let pods_in =
                |part: u32| replicas.get(&(part, WorkloadId::of(id))).filter(|_| id.kind == Kind::Pod).map_or(&[][..], Vec::as_slice);
            let successors = pods_in(part);
            if !list.complete && successors.is_empty() {
                continue;
            }
            // Outputs that have nothing in common may be of two namespaces or clusters.
            let outputs = chronology.parts.get(part).zip(chronology.parts.get(last.part)).filter(|_| list.reach != Reach::Unknown);
            let is_same_place = outputs.is_some_and(|(new, old)| new.text == old.text || new.has_command_of(old));
            if !is_same_place && successors.is_empty() && !(overlapping.contains(&part) && overlapping.contains(&last.part)) {
                continue;
            }
            let is_replaced = !successors.is_empty() && successors.iter().all(|pod| pod.is_well() == Some(true));
            let shows_reason = logged.contains(id.name.as_str())
                || sightings.iter().any(|sighting| matches!(&sighting.what, Observation::Pod(pod) if !pod.containers.is_empty()));
            // If the workload has been well in between, the new failure is another one.
            let was_well = |between: u32| {
                let pods = pods_in(between);
                !pods.is_empty() && pods.iter().all(|pod| pod.is_well() == Some(true)) && chronology.is_newer(between, last.part)
            };
            if shows_reason && successors.iter().any(|pod| lacks_reason_of(pod, &last.what)) && !all_lists.iter().copied().any(was_well) {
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
            let is_too_old = |pod: &Pod| pod.printed_age_secs() > Some(chronology.max_secs_between(last.part, part));
            // Lists with a common pod are of one place, so there the first must have been shortened by hand.
            let is_elsewhere = || {
                let (old, new) = (pods_of_part(&replicas, last.part), pods_of_part(&replicas, part));
                list.complete && new.keys().all(|id| !old.contains_key(id)) && new.into_values().any(is_too_old)
            };
            if is_rerun && (new_pod.is_some_and(|pod| is_too_old(pod)) || *elsewhere.entry((last.part, part)).or_insert_with(is_elsewhere))
            {
                continue;
            }
            found.objects.insert(id.clone());
        }
        found.find_logs(cluster, logs, chronology, &ready);
        found.find_outputs(cluster, chronology, &ready);
        found
    }

    /// The logs whose end was printed again. A failing pod's earlier log may hold the only reason, so its errors stay.
    fn find_logs(&mut self, cluster: usize, logs: &[(u32, LogText)], chronology: &Chronology<'_>, ready: &ReadyPods<'_>) {
        let mut by_pod: BTreeMap<_, Vec<(u32, &Part, &LogText)>> = BTreeMap::new();
        for (number, log) in logs {
            let part = chronology.parts.get(*number).filter(|part| part.cluster == cluster && part.context.asked.verb == "logs");
            if let Some((part, name)) = part.zip(log.name.as_deref())
                && part.context.typed.command.pipes.is_empty()
                && !part.context.typed.command.has("previous")
            {
                by_pod.entry(ObjectRef::pod(log.namespace.as_deref(), name)).or_default().push((*number, part, log));
            }
        }
        for (pod, readings) in by_pod {
            let is_replaced = |(number, part, log): &(u32, &Part, &LogText)| {
                readings.iter().rev().take(MAX_COMPARED).any(|(later, its_part, its)| {
                    let has_container = its.program == log.program || its_part.context.typed.command.has("all-containers");
                    has_container && !its_part.is_of_same_run(part) && chronology.is_newer(*later, *number)
                })
            };
            for containers in readings.chunk_by(|one, other| one.0 == other.0).filter(|containers| containers.iter().all(is_replaced)) {
                self.reread.extend(containers.first().map(|(number, ..)| ((*number, pod.name.clone()), is_ready(&pod, ready))));
            }
        }
    }

    /// The outputs that are replaced as a whole: the log of one deleted or ready pod, and a health check.
    fn find_outputs(&mut self, cluster: usize, chronology: &Chronology<'_>, ready: &ReadyPods<'_>) {
        let mut runs: BTreeMap<_, Vec<(u32, &Part)>> = BTreeMap::new();
        for (number, part) in (0..).zip(&chronology.parts.all).filter(|(_, part)| part.cluster == cluster && part.context.command_seen) {
            let typed = &part.context.typed;
            if part.logged_pod().is_some() || typed.command.has("raw") {
                runs.entry((typed.command.canonical(), &typed.host, part.context.namespace())).or_default().push((number, part));
            }
        }
        for runs in runs.values() {
            let newest = runs.iter().reduce(|newest, next| if chronology.is_newer(next.0, newest.0) { next } else { newest });
            for (number, part) in runs {
                let was_run_again = newest.is_some_and(|(later, run)| chronology.is_newer(*later, *number) && !run.is_of_same_run(part));
                let is_replaced = part.logged_pod_id().map_or(was_run_again, |pod| {
                    self.objects.contains(&pod) || ((was_run_again || self.has_log(*number, &pod)) && is_ready(&pod, ready))
                });
                if is_replaced {
                    self.parts.insert(*number);
                }
            }
        }
    }

    /// Whether the requests in this log of a pod no longer count.
    pub(super) fn has_log(&self, part: u32, pod: &ObjectRef) -> bool {
        self.objects.contains(pod) || self.reread.contains_key(&(part, pod.name.clone()))
    }

    pub(super) fn has(&self, observed: &Observed) -> bool {
        match &observed.what {
            Observation::Log(log)
                if log.name.as_deref().is_some_and(|name| self.objects.contains(&ObjectRef::pod(log.namespace.as_deref(), name))) =>
            {
                true
            }
            Observation::Log(log)
                if log.name.as_ref().is_some_and(|name| self.reread.get(&(observed.part, name.clone())) == Some(&true)) =>
            {
                true
            }
            Observation::Log(_) | Observation::Message(_) | Observation::Check(_) => self.parts.contains(&observed.part),
            what => what.object().is_some_and(|id| self.objects.contains(id)),
        }
    }
}

/// The last workloads that `rollout status` has reported as rolled out, each with its part.
fn finished_rollouts(seen: &[Observed]) -> Vec<(u32, ObjectRef)> {
    let mut rollouts = Vec::new();
    for observed in seen {
        if let Observation::Log(line) = &observed.what {
            rollouts.extend(line.rolled_out().map(|workload| (observed.part, workload)));
        }
    }
    rollouts.order_by_key(|(part, _)| Reverse(*part));
    rollouts.truncate(MAX_COMPARED);
    rollouts
}

/// The part that reports a later rollout of a failing pod's workload as finished. No such pod is left by then.
fn replacing_rollout(pod: &Pod, seen_in: u32, rollouts: &[(u32, ObjectRef)], chronology: &Chronology<'_>) -> Option<u32> {
    let is_own = |workload: &ObjectRef| workload.namespace == pod.id.namespace && WorkloadId::of(workload).has_pod(pod);
    rollouts.iter().find(|(part, workload)| is_own(workload) && chronology.is_newer(*part, seen_in)).map(|(part, _)| *part)
}

fn pods_of_part<'a>(replicas: &Replicas<'a>, part: u32) -> BTreeMap<&'a ObjectRef, &'a Pod> {
    let own = replicas.iter().filter(|((number, _), _)| *number == part);
    own.flat_map(|(_, pods)| pods).map(|pod| (&pod.id, *pod)).collect()
}

/// The last lists of pods that were filtered only by a word or by labels, the last first.
fn filtered_lists<'a>(seen: &'a [Observed], chronology: &Chronology<'_>) -> Vec<(u32, &'a Listing)> {
    let mut lists = BTreeMap::new();
    for observed in seen {
        if let Observation::Listing(list) = &observed.what
            && list.kind == Kind::Pod
            && chronology
                .parts
                .get(observed.part)
                .is_some_and(|part| part.context.asked.only_filter().is_some() && part.context.asked.names.is_empty())
        {
            lists.insert(observed.part, &**list);
        }
    }
    lists.into_iter().rev().take(MAX_COMPARED).collect()
}

/// A newer list whose filter would pass a pod: a word of its workload's name, or the selector that has listed it before.
fn omitting_filtered_list<'a>(
    id: &ObjectRef,
    sightings: &[Observed],
    lists: &[(u32, &'a Listing)],
    chronology: &Chronology<'_>,
) -> Option<(u32, &'a Listing)> {
    let selector_of = |part: u32| chronology.parts.get(part)?.context.typed.command.option("selector");
    for (part, list) in lists.iter().copied().filter(|_| id.kind == Kind::Pod) {
        let would_pass = match chronology.parts.get(part)?.context.asked.only_filter()? {
            "" => sightings.iter().any(|sighting| selector_of(sighting.part) == selector_of(part)),
            word => WorkloadId::of(id).name().contains(word),
        };
        if would_pass && sightings.iter().all(|sighting| sighting.part != part && chronology.is_newer(part, sighting.part)) {
            return Some((part, list));
        }
    }
    None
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

/// A list that would show an object, and that is newer than all its sightings. `overlaps` says whether a part shares an object with another.
fn omitting_list<'a>(
    id: &ObjectRef,
    sightings: &[Observed],
    lists: &Lists<'a>,
    chronology: &Chronology<'_>,
    overlaps: &dyn Fn(u32) -> bool,
) -> Option<(u32, &'a Listing)> {
    let part_of = |number: u32| chronology.parts.get(number);
    // The tables below one command may be pieces of its output, or outputs whose own commands were not copied.
    let is_after = |list: u32, sighting: &Observed| {
        list != sighting.part
            && chronology.is_newer(list, sighting.part)
            && !part_of(list).zip(part_of(sighting.part)).is_some_and(|(own, its)| own.context.command_seen && own.is_of_same_run(its))
    };
    let own = id.namespace.clone().map_or(Reach::Unknown, Reach::Namespace);
    let has_place = id.namespace.is_some() || id.kind.namespaced() == Some(false);
    let candidates =
        [has_place.then_some(&Reach::All), Some(&own)].into_iter().flatten().filter_map(|reach| lists.get(&id.kind)?.get(reach).copied());
    candidates.into_iter().find(|(part, list)| {
        // An output without its command may be of any namespace, unless the two have objects in common.
        let is_same_place = |sighting: &Observed| {
            let is_typed = part_of(sighting.part).is_some_and(|part| part.context.command_seen);
            has_place || !list.command_seen || is_typed || (overlaps(sighting.part) && overlaps(*part))
        };
        !id.is_stand_in() && sightings.iter().all(|sighting| is_after(*part, sighting) && is_same_place(sighting))
    })
}

fn replicas_by_part(seen: &[Observed]) -> Replicas<'_> {
    let mut replicas = Replicas::new();
    for observed in seen {
        if let Observation::Pod(pod) = &observed.what {
            replicas.entry((observed.part, WorkloadId::of(&pod.id))).or_default().push(pod);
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
fn is_ready(logged: &ObjectRef, pods: &ReadyPods<'_>) -> bool {
    let namesakes = pods.get(logged.name.as_str()).into_iter().flatten().filter(|(pod, _)| pod.may_share_namespace(logged));
    logged.kind == Kind::Pod && namesakes.map(|(_, is_ready)| *is_ready).min() == Some(true)
}
