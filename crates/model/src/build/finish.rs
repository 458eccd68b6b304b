//! Observations → clusters.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::order::SharedSort;
use porthole_base::span::{Seen, SourceId, Span};
use porthole_base::strings::has_random_end;
use porthole_base::time::Stamp;
use porthole_read::parse::unit_report::UnitReport;

use crate::application;
use crate::build::Builder;
use crate::build::api_groups::separate_namesakes;
use crate::build::chronology::Chronology;
use crate::build::earlier::{Turn, turns};
use crate::build::hide::hide;
use crate::build::logs::Logs;
use crate::build::observed::{Observation, Observed, sorted};
use crate::build::origins::origins;
use crate::build::part::{Part, Parts};
use crate::build::partition::partition;
use crate::build::relapses::relapses;
use crate::build::reported_pods;
use crate::build::specs::Specs;
use crate::build::superseded::Superseded;
use crate::build::texts::SHARED;
use crate::build::texts::is_paste;
use crate::build::uids::events_of_predecessors;
use crate::build::{by_events, current, platform, scope, subject, topology};
use crate::client::Client;
use crate::cluster::Cluster;
use crate::graph::Graph;
use crate::history::EarlierState;
use crate::history::History;
use crate::object_ref::ObjectRef;
use crate::observations::Observations;
use crate::observations::{Cautions, Series};
use crate::pod::Pod;
use crate::provenance::Provenance;
use crate::recognise::recognise_pod;
use crate::spec::Spec;
use crate::timing::Timing;
use crate::traffic::Traffic;
use crate::unit::units;

/// Builds the clusters, the one with most objects first.
pub(super) fn finish(builder: Builder, digests: &[u64]) -> Vec<Cluster> {
    let duplicates = duplicates(&builder.parts, digests, builder.successive);
    let mut parts = Parts { all: builder.parts, digests: digests.to_vec(), is_partial: builder.is_partial };
    let mut seen = builder.seen;
    let mut logs = builder.logs;
    let series = logs.series();
    seen.extend(logs.take_facts().map(|mut it| {
        hide(&mut it.what);
        it
    }));
    parts.find_dumps(&seen);
    forget(&mut seen, &mut parts, &duplicates);
    let pastes = parts.join_pastes(builder.successive);
    parts.join_dumps();
    scope::discount_failed_lists(&mut seen, &parts);
    subject::from_names(&mut seen, &parts);
    separate_namesakes(&mut seen, &builder.specs);
    let names = partition(&mut parts);
    let mut of_clusters: Vec<Vec<Observed>> = names.iter().map(|_| Vec::new()).collect();
    for it in seen {
        let cluster = parts.get(it.part).map_or(0, |part| part.cluster);
        if let Some(of) = of_clusters.get_mut(cluster) {
            of.push(it);
        }
    }
    let mut stock = Stock { specs: builder.specs, traffic: std::mem::take(&mut logs.traffic) };
    let mut clusters = Vec::new();
    let input = Input { logs, series, duplicates, pastes, units: builder.units, cautions: builder.cautions };
    for (at, (name, seen)) in names.into_iter().zip(of_clusters).enumerate() {
        let mut seen = sorted(seen, &parts);
        let chronology = Chronology::new(&seen, &parts, builder.successive, input.cautions.last_switch);
        let superseded = Superseded::find(at, &seen, &chronology, &stock.specs, &input.logs.texts);
        let turns = turns(&seen, &input.logs.texts, &stock.traffic, &stock.specs, &superseded, &chronology);
        let (mut earlier, mut guessed) = (Vec::new(), BTreeSet::new());
        for turn in turns {
            let mut state = input.state_before(turn, at, &seen, &chronology, stock.clone());
            subject::keep_guesses(&mut seen, &state.cluster);
            guessed.extend(&state.cluster.observations.guessed);
            state.cluster.observations.guessed.clone_from(&guessed);
            earlier.push(state);
        }
        let mut cluster = input.cluster((at, name), seen, &chronology, &superseded, &mut stock);
        cluster.observations.guessed.append(&mut guessed);
        cluster.history.earlier = earlier;
        clusters.push(cluster);
    }
    let size = |cluster: &Cluster| cluster.nodes.len() + cluster.pods.len() + cluster.others.len();
    // The sort is stable, so the order of equal clusters depends only on the texts.
    clusters.order_by_key(|cluster| std::cmp::Reverse(size(cluster)));
    clusters
}

/// What all clusters of an input, and all their states, are built from.
struct Input {
    logs: Logs,
    series: Vec<Series>,
    duplicates: BTreeSet<u32>,
    pastes: BTreeMap<SourceId, SourceId>,
    units: Vec<(u32, UnitReport)>,
    cautions: Cautions,
}

/// What is too large to copy for an input of one moment. Each cluster takes its share.
#[derive(Clone)]
struct Stock {
    specs: Specs,
    traffic: Vec<(u32, Traffic)>,
}

impl Input {
    /// Builds a cluster as if the outputs from a turn on belonged to another.
    fn state_before(&self, turn: Turn, at: usize, seen: &[Observed], chronology: &Chronology<'_>, mut stock: Stock) -> EarlierState {
        let mut parts = chronology.parts.clone();
        let mut outputs = BTreeMap::new();
        for (number, part) in (0..).zip(&mut parts.all) {
            let is_later = turn.is_before(number, chronology);
            outputs.insert((part.first.source, part.first.line), is_later);
            if is_later {
                part.cluster = usize::MAX;
            }
        }
        let seen: Vec<Observed> =
            seen.iter().filter(|observed| parts.get(observed.part).is_some_and(|part| part.cluster == at)).cloned().collect();
        let chronology = chronology.with_parts(&parts);
        let superseded = Superseded::find(at, &seen, &chronology, &stock.specs, &self.logs.texts);
        EarlierState { cluster: self.cluster((at, None), seen, &chronology, &superseded, &mut stock), outputs }
    }

    fn cluster(
        &self,
        (at, name): (usize, Option<String>),
        mut seen: Vec<Observed>,
        chronology: &Chronology<'_>,
        superseded: &Superseded,
        Stock { specs, traffic }: &mut Stock,
    ) -> Cluster {
        let (parts, logs) = (chronology.parts, &self.logs);
        seen.retain(|observed| !superseded.has(observed));
        let is_own = |part: u32| {
            !superseded.parts.contains(&part)
                && parts.get(part).is_some_and(|it| it.cluster == at && !self.duplicates.contains(&it.first.source.0))
        };
        let traffic = traffic.extract_if(.., |(part, log)| is_own(*part) && !superseded.has_log(*part, &log.pod));
        let provenance = Provenance {
            origins: origins(chronology, at),
            timing: Timing { pastes: self.pastes.clone(), is_sequence: chronology.is_sequence(), newest: Vec::new() },
        };
        let observations = Observations {
            series: self.series.clone(),
            units: units(of_parts(&self.units, &is_own).cloned().collect()),
            traffic: traffic.map(|(_, log)| log).collect(),
            stalls: of_parts(&logs.stalls, &is_own).cloned().collect(),
            directories: of_parts(&logs.directories, &is_own).cloned().collect(),
            port_holders: of_parts(&logs.port_holders, &is_own).cloned().collect(),
            cautions: self.cautions.clone(),
            activity: logs.activity.clone(),
            ..Observations::default()
        };
        let history = History {
            versions: parts.all.iter().filter(|part| part.cluster == at).flat_map(|part| part.versions.iter().copied()).collect(),
            revisions: take_revisions(specs, parts, at),
            relapses: relapses(&seen),
            ..History::default()
        };
        let log_texts = of_parts(&logs.texts, &is_own).cloned().collect();
        let mut cluster = Cluster { name, log_texts, provenance, observations, history, ..Cluster::default() };
        let current = current::merge(seen, chronology, specs, &mut cluster);
        let running: Vec<_> = of_parts(&logs.containers, &is_own).collect();
        gather(&mut cluster, current, &running, parts, at);
        platform::platform(&mut cluster);
        let calls: Vec<_> = of_parts(&logs.calls, &is_own).collect();
        cluster.graph = Graph::new(&cluster, specs.take(&cluster), specs.notes.clone(), &calls);
        cluster.intended = intended(&cluster, specs).map(Box::new);
        cluster
    }
}

fn of_parts<'a, T>(all: &'a [(u32, T)], is_own: &dyn Fn(u32) -> bool) -> impl Iterator<Item = &'a T> {
    all.iter().filter(move |(part, _)| is_own(*part)).map(|(_, value)| value)
}

fn take_revisions(specs: &mut Specs, parts: &Parts, at: usize) -> Vec<(i64, Spec)> {
    if specs.revisions.is_empty() {
        return Vec::new();
    }
    let starts: BTreeSet<_> = parts.all.iter().filter(|part| part.cluster == at).map(|part| (part.first.source, part.first.line)).collect();
    let mut own: Vec<_> = specs.revisions.extract_if(.., |(_, spec)| starts.contains(&(spec.span.source, spec.span.line))).collect();
    own.order_by(|(one, a), (other, b)| (&a.id.namespace, &a.id.name, one).cmp(&(&b.id.namespace, &b.id.name, other)));
    own.dedup_by(|(one, a), (other, b)| a.id == b.id && one == other);
    own
}

/// Files that repeat an earlier one, which are ignored. A paste that repeats another is a second run of its command, as within one text.
fn duplicates(parts: &[Part], digests: &[u64], is_successive: bool) -> BTreeSet<u32> {
    let files = parts.iter().filter(|part| !is_paste(&part.context.path, is_successive));
    let mut sources: BTreeSet<u32> = files.map(|part| part.first.source.0).collect();
    let mut seen = BTreeSet::new();
    sources.retain(|source| digests.get(*source as usize).is_some_and(|digest| !seen.insert(*digest)));
    sources
}

/// Drops everything from some sources.
fn forget(seen: &mut Vec<Observed>, parts: &mut Parts, sources: &BTreeSet<u32>) {
    if sources.is_empty() {
        return;
    }
    let gone: Vec<bool> = parts.all.iter().map(|part| sources.contains(&part.first.source.0)).collect();
    seen.retain(|it| !gone.get(it.part as usize).copied().unwrap_or(false));
    // Their parts must not influence the assignment to clusters either, and a command without its output would look like a success.
    for (part, gone) in parts.all.iter_mut().zip(&gone) {
        if *gone {
            part.nodes.clear();
            part.newest = None;
            part.context.typed = Rc::default();
        }
    }
}

/// The cluster after `kubectl apply` of the overruled manifests. Its endpoints and messages are not known yet.
fn intended(live: &Cluster, specs: &mut Specs) -> Option<(Cluster, BTreeSet<ObjectRef>)> {
    let mut declared = Some(std::mem::take(&mut specs.intended)).filter(|manifests| !manifests.is_empty())?;
    let changed: BTreeSet<ObjectRef> = declared.iter().map(|spec| spec.id.clone()).collect();
    let stays = |id: &ObjectRef| !changed.contains(id) && !matches!(id.kind, Kind::Endpoints | Kind::EndpointSlice);
    declared.extend(live.graph.specs().iter().filter(|spec| stays(&spec.id)).cloned());
    let others = live.others.values().filter(|other| stays(&other.id)).cloned().chain(specs.intended_objects.drain(..));
    let others = others.map(|other| (other.id.clone(), other)).collect();
    let mut cluster = Cluster { others, events: Vec::new(), logs: Vec::new(), messages: Vec::new(), ..live.clone() };
    cluster.index();
    cluster.graph = Graph::new(&cluster, declared, specs.notes.clone(), &[]);
    Some((cluster, changed))
}

/// Fills a cluster with its merged observations.
fn gather(cluster: &mut Cluster, current: Vec<Observation>, running: &[&Seen<ObjectRef>], parts: &Parts, at: usize) {
    for what in current {
        match what {
            Observation::Pod(it) => cluster.pods.push(it),
            Observation::Node(it) => drop(cluster.nodes.insert(it.id.name.clone(), *it)),
            Observation::Other(it) => drop(cluster.others.insert(it.id.clone(), *it)),
            Observation::Event(it) => cluster.events.push(*it),
            Observation::Listing(it) => cluster.scope.listings.push(*it),
            Observation::Endpoint(it) => cluster.endpoints.push(*it),
            Observation::Message(it) => cluster.messages.push(*it),
            Observation::Alert(alert) => cluster.observations.alerts.push(*alert),
            Observation::Check(it) => cluster.checks.push(*it),
            Observation::ClientVersion(it) => cluster.client_version = Some(*it),
            Observation::ServerVersion(it) => cluster.version = Some(*it),
            Observation::Program(it) => cluster.programs.push(*it),
            Observation::Log(it) => cluster.logs.push(*it),
        }
    }
    cluster.messages.retain(|message| !cluster.observations.remarks.read(&message.text));
    cluster.access = access(parts, at);
    let uids: Vec<_> = parts.all.iter().filter(|part| part.cluster == at).map(|part| &part.uids).collect();
    cluster.history.events_of_predecessors = events_of_predecessors(&uids);
    cluster.scope.dumps = dumps(parts, at);
    if !parts.is_partial {
        scope::whole_dump(&mut cluster.scope);
    }
    let newest = parts.all.iter().filter(|part| part.cluster == at).filter_map(|part| part.newest.clone());
    let mut newest: Vec<_> = newest.collect();
    // In a quiet namespace, the newest time is that of the last change. An age shows how long ago that was, unless the name of
    // its pod can have been used twice.
    let by_age = |pod: &Pod| Some(Seen::new(Stamp(pod.created.as_ref()?.value.0 + pod.printed_age_secs()?), pod.age_secs.as_ref()?.span));
    newest.extend(
        cluster
            .pods
            .values()
            .filter(|pod| pod.created.is_some() && has_random_end(&pod.id.name))
            .filter_map(by_age)
            .min_by_key(|time| time.value),
    );
    newest.order();
    cluster.now = newest.iter().max_by_key(|it| it.value).cloned();
    newest.order_by_key(|time| time.span);
    cluster.provenance.timing.newest = newest;
    reported_pods::add(cluster, running);
    subject::from_states(cluster, parts);
    complete(cluster);
    cluster.observations.remarks.is_received = parts.all.iter().any(|part| part.context.path.starts_with(SHARED));
    cluster.client = Client::new(cluster);
}

/// The connection flags of kubectl. If commands differ, prefer flags that name the cluster, then the shortest: impersonation in one command
/// should not be suggested for the next.
fn access(parts: &Parts, at: usize) -> Vec<(String, String)> {
    let flag_sets = parts.all.iter().filter(|part| part.cluster == at && part.context.command_seen).map(|part| &part.context.asked.access);
    let names = |flags: &[(String, String)]| flags.iter().any(|(flag, _)| !flag.starts_with("--as"));
    flag_sets.min_by_key(|flags| (!names(flags), flags.len(), *flags)).cloned().unwrap_or_default()
}

/// Where dumps begin: the first part of each source that belongs to one.
fn dumps(parts: &Parts, at: usize) -> Vec<Span> {
    let mut found: Vec<Span> = parts.all.iter().filter(|part| part.cluster == at && part.is_of_dump).map(|part| part.first).collect();
    found.order();
    found.dedup_by_key(|span| span.source);
    found
}

/// Recomputes the age and the last restart of a pod from an API object, relative to the newest time in the whole text.
fn count_from(pod: &mut Pod, now: Stamp) {
    if pod.printed_age_secs().is_some() {
        return;
    }
    let Some((age, created)) = pod.age_secs.as_mut().zip(pod.created.as_ref()) else { return };
    let later = (now.0 - created.value.0 - age.value).max(0);
    age.value += later;
    if let Some(ago) = pod.restarts.as_mut().and_then(|it| it.value.last_ago_secs.as_mut()) {
        *ago += later;
    }
}

/// Fills in what can be derived from the observations.
fn complete(cluster: &mut Cluster) {
    // A table without NODE does not show where a pod runs, but the description of its node does.
    for (name, node) in &cluster.nodes {
        for it in &node.pods {
            if let Some(pod) = cluster.pods.get_mut(&it.value).filter(|pod| pod.node.is_none()) {
                pod.node = Some(Seen::new(name.clone(), it.span));
            }
        }
    }
    for event in &mut cluster.events {
        let ago = event.last.zip(cluster.now.as_ref()).map(|(last, now)| (now.value.0 - last.0).max(0));
        if let Some(ago) = ago.filter(|_| event.age_secs.is_none()) {
            (event.age_secs, event.first_age_secs) = (Some(ago), event.first_age_secs.map(|secs| secs + ago));
        }
    }
    let mut by_pod: Map<ObjectRef, Vec<usize>> = Map::default();
    let mut about: Vec<(ObjectRef, usize)> = cluster
        .events
        .iter()
        .enumerate()
        .filter(|(_, event)| !cluster.history.is_of_predecessor(event.span))
        .filter_map(|(at, event)| Some((event.object.clone().filter(|id| id.kind == Kind::Pod)?, at)))
        .collect();
    about.order();
    for (id, at) in about {
        by_pod.slot(id, Vec::new).push(at);
    }
    by_events::fill_from_events(cluster, &by_pod);
    for pod in cluster.pods.values_mut() {
        // The containers of kube-system are named after their component.
        let is_nameless = pod.id.is_stand_in() && pod.id.namespace.as_deref() == Some("kube-system");
        let name = pod.containers.first().filter(|_| is_nameless).map_or(&pod.id.name, |it| &it.name);
        pod.component = recognise_pod(pod, name);
        if let Some(now) = &cluster.now {
            count_from(pod, now.value);
        }
        pod.sightings.order();
        pod.sightings.dedup();
        if let Some(events) = by_pod.get(&pod.id) {
            pod.events.extend(events.iter().filter_map(|at| cluster.events.get(*at)).cloned());
        }
    }
    cluster.endpoints.order();
    cluster.endpoints.dedup_by(|a, b| a.value == b.value);
    // "Kubernetes control plane" (formerly "Kubernetes master") comes first, then the add-ons.
    cluster.endpoints.order_by_key(|it| !it.value.what.starts_with("Kubernetes"));
    cluster.scope.listings.order();
    application::correct_signatures(cluster);
    cluster.index();
    cluster.topology = topology::topology(cluster);
}
