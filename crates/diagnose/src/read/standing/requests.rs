//! The requests that are failing now: of a route, a backend or a replica.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::order::{SharedSort, equal_range};
use porthole_base::strings::hash_of;
use porthole_base::time::{Clock, Stamp};
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::graph::{Reference, RouteNames, backend_named, upstream_pod};
use porthole_model::health::Health;
use porthole_model::identity::{backends, role_of, whole_of};
use porthole_model::object_ref::ObjectRef;
use porthole_model::traffic::{Answered, Flow, TREND, Traffic, failures, has_recovered, start_of_recovery};

use crate::read::standing::RECENT_SECS;
use crate::read::standing::calls::{add_callees, calls_of};
use crate::read::standing::course::{Course, Sequel, Silence, age, course};
use crate::read::standing::noise::Noise;

/// The requests of one workload to one backend, since they began to fail.
pub struct Outage<'a> {
    /// The Service or route whose requests a proxy logs, or else the first pod.
    pub subject: &'a ObjectRef,
    /// The workload that logs them.
    pub(crate) workload: ObjectRef,
    /// Empty if the log names none.
    pub backend: &'a str,
    /// The only route that fails.
    pub route: Option<&'a str>,
    /// The routes and Services that the requests need.
    pub needs: Vec<&'a ObjectRef>,
    pub by_pod: BTreeMap<&'a ObjectRef, Vec<Answered>>,
    pub last_failure: Answered,
    /// For each pod, how many requests to the backend's other routes it has answered meanwhile.
    other_routes: BTreeMap<&'a ObjectRef, usize>,
}

impl Outage<'_> {
    pub fn total(&self) -> usize {
        self.by_pod.values().map(Vec::len).sum()
    }

    /// The requests to the one failing route, or else to the whole backend.
    pub(crate) fn shown_total(&self) -> usize {
        self.total() + if self.route.is_some() { 0 } else { self.other_routes.values().sum() }
    }

    /// The last failure with the most frequent status.
    pub(crate) fn usual_failure(&self) -> Answered {
        let mut by_status: BTreeMap<_, (usize, Answered)> = BTreeMap::new();
        for request in self.by_pod.values().flatten().filter(|request| request.has_failed()) {
            let count = by_status.get(&request.status).map_or(0, |(count, _)| *count);
            by_status.insert(request.status, (count + 1, *request));
        }
        let of_last = by_status.get(&self.last_failure.status).map_or(0, |(count, _)| *count);
        let usual = by_status.into_values().filter(|(count, _)| *count > 2 * of_last).max_by_key(|(count, _)| *count);
        usual.map_or(self.last_failure, |(_, request)| request)
    }

    pub fn failed(&self) -> usize {
        failures(self.by_pod.values().flatten())
    }

    /// Whether a pod other than its subject logs the requests.
    pub(crate) fn is_logged_by_proxy(&self) -> bool {
        !self.by_pod.contains_key(self.subject)
    }

    /// Whether a proxy logs the requests for a backend that the text does not show.
    pub(crate) fn has_unknown_backend(&self) -> bool {
        self.backend.starts_with(char::is_alphabetic) && !self.is_logged_by_proxy()
    }

    pub(crate) fn have_most_failed(&self) -> bool {
        2 * self.failed() > self.total()
    }

    /// Whether no route and no replica of its backend has answered a request since the failures began.
    pub(crate) fn have_all_failed(&self, cluster: &Cluster) -> bool {
        let has_other_successes = self.other_routes.values().any(|count| *count > 0) || !self.working_replicas(cluster).is_empty();
        self.failed() >= TREND && self.failed() == self.total() && !has_other_successes
    }

    /// The time of the first failure that was counted.
    pub fn since(&self) -> Option<Stamp> {
        self.by_pod.values().filter_map(|requests| exact_time(requests.first()?)).min()
    }

    /// [`Self::since`], if requests succeeded before.
    pub(crate) fn onset(&self) -> Option<Stamp> {
        self.since().filter(|_| self.by_pod.values().filter_map(|requests| requests.first()).any(|first| first.earlier_success.is_some()))
    }

    /// For each replica that still serves what fails in the others, its last requests.
    pub fn working_replicas<'c>(&self, cluster: &'c Cluster) -> BTreeMap<&'c ObjectRef, Vec<Answered>> {
        let mut working = BTreeMap::new();
        for pod in cluster.pods_starting(self.workload.namespace.as_deref(), &self.workload.name).map(|pod| &pod.id) {
            let same = flows_of(cluster, pod).filter(|flow| flow.route.as_deref() == self.route && flow.backend == self.backend);
            if let Some(last) = same.last().map(|flow| flow.last(TREND)).filter(|last| has_recovered(last.iter()))
                && !self.by_pod.contains_key(pod)
                && whole_of(cluster, pod) == self.workload
            {
                working.insert(pod, last);
            }
        }
        working
    }
}

pub(super) fn exact_time(request: &Answered) -> Option<Stamp> {
    if let Clock::Exact(time) = request.time? { Some(time) } else { None }
}

/// The outages in the logs of pods whose state shows no fault, sorted by their subjects.
pub fn outages(cluster: &Cluster) -> Vec<Outage<'_>> {
    outages_without(cluster, &Noise::find(cluster))
}

pub fn outages_without<'a>(cluster: &'a Cluster, noise: &Noise<'_>) -> Vec<Outage<'a>> {
    let mut all = current(cluster, &|flow| noise.remove_from(flow).since_failures());
    all.retain(|_, outage| !is_one_refused_client(cluster, outage));
    if all.is_empty() {
        return Vec::new();
    }
    // A few failures count behind an outage.
    let mut needed: BTreeSet<&ObjectRef> = all.values().flat_map(|outage| outage.needs.iter().copied()).collect();
    add_callees(cluster, &mut needed);
    for (workload, outage) in current(cluster, &|flow| noise.remove_from(flow).last_failures()) {
        if cluster.graph.services_behind(cluster, outage.subject).into_iter().any(|service| needed.contains(service)) {
            all.entry(workload).or_insert(outage);
        }
    }
    let mut all: Vec<Outage<'_>> = all.into_values().collect();
    all.order_by_key(|outage| outage.subject);
    all
}

/// An expired session is no outage. A declared route matters with any client, and so does a client that is a pod.
fn is_one_refused_client(cluster: &Cluster, outage: &Outage<'_>) -> bool {
    let last = outage.last_failure;
    let is_declared = || outage.needs.iter().any(|id| cluster.graph.routes().any(|reference| reference.from == **id));
    let is_pod = || cluster.pods.values().flat_map(|pod| &pod.ip).any(|ip| hash_of([ip.value.as_str()].into_iter()) == last.client);
    outage.by_pod.values().flatten().all(|request| request.is_client_error() && request.client == last.client)
        && !is_declared()
        && !is_pod()
}

/// The logs with requests, of the pods whose state shows no fault.
pub fn serving(cluster: &Cluster) -> impl Iterator<Item = (&ObjectRef, &Traffic)> {
    let with_pods = cluster.observations.traffic.iter().map(|traffic| {
        (cluster.pod_named(traffic.pod.namespace.as_deref(), &traffic.pod.name).map_or(&traffic.pod, |pod| &pod.id), traffic)
    });
    with_pods.filter(|(pod, _)| matches!(cluster.health(pod), Health::Healthy | Health::Unknown))
}

/// The failed requests that end a log, with their pod. They prevent the all-clear, also if they are few or from one client.
pub fn failing_ends(cluster: &Cluster) -> impl Iterator<Item = (&ObjectRef, Vec<Answered>)> {
    const MIN_SERVER_ERRORS: usize = 3;
    const MIN_CLIENT_ERRORS: usize = 20;
    serving(cluster).filter_map(|(pod, traffic)| {
        let last = traffic.last.filter(|last| last.has_failed() && is_present(cluster, traffic, last, false))?;
        let count = if last.is_client_error() { MIN_CLIENT_ERRORS } else { MIN_SERVER_ERRORS };
        // A flow has client errors only on a route that has worked, so a scanner's run does not count.
        let is_in_run = |request: &Answered| request.number + traffic.failed_run >= traffic.total;
        let ends = traffic.flows.values().map(|flow| flow.last(count).into_iter().filter(is_in_run).collect::<Vec<_>>());
        let mut end = ends.max_by_key(Vec::len).filter(|end| traffic.failed_run >= count && end.len() >= count.min(TREND))?;
        end.push(last);
        end.dedup_by_key(|request| request.number);
        Some((pod, end))
    })
}

type Select<'a> = &'a dyn Fn(&Flow) -> Vec<Answered>;

/// The current failures that `select` finds, by the workload, Service or route that they go to.
fn current<'a>(cluster: &'a Cluster, select: Select<'_>) -> BTreeMap<ObjectRef, Outage<'a>> {
    let routes = LazyCell::new(|| RouteNames::new(&cluster.graph));
    let mut all: BTreeMap<ObjectRef, Outage<'_>> = BTreeMap::new();
    for (pod, traffic) in serving(cluster) {
        for backend in traffic.backends() {
            let (route, requests) = failing_part(cluster, traffic, backend, select);
            let Some(&last_failure) = requests.iter().rfind(|request| request.has_failed()) else { continue };
            let (subject, needs) = destination(cluster, pod, backend, &routes);
            let outage = all.entry(whole_of(cluster, subject)).or_insert_with(|| Outage {
                subject,
                workload: whole_of(cluster, pod),
                backend: &backend.backend,
                route,
                needs,
                by_pod: BTreeMap::new(),
                last_failure,
                other_routes: BTreeMap::new(),
            });
            outage.route = outage.route.filter(|own| Some(*own) == route);
            // A sidecar logs the same requests as its application.
            let known = outage.by_pod.entry(pod).or_default();
            if requests.len() > known.len() {
                outage.other_routes.insert(pod, count_others(traffic, backend, &requests));
                (*known, outage.backend, outage.last_failure) = (requests, &backend.backend, last_failure);
            }
        }
    }
    all
}

/// The successes of a backend's other routes since the first of these requests.
fn count_others(traffic: &Traffic, backend: &Flow, requests: &[Answered]) -> usize {
    let counted: BTreeSet<usize> = requests.iter().map(|request| request.number).collect();
    let Some(first) = counted.first() else { return 0 };
    let all = traffic.routes(backend).flat_map(|route| &route.requests);
    all.filter(|request| request.number > *first && !request.has_failed() && !counted.contains(&request.number)).count()
}

/// The requests of a backend's failing routes, with the route if it is only one. If many failures are elsewhere, those of the whole backend.
fn failing_part<'a>(cluster: &Cluster, traffic: &'a Traffic, backend: &'a Flow, select: Select<'_>) -> (Option<&'a str>, Vec<Answered>) {
    let recovery = LazyCell::new(|| recovered_at(traffic, backend));
    let continuing = |flow: &'a Flow| {
        let requests = select(flow);
        let last = requests.iter().rfind(|request| request.has_failed())?;
        // A route that nobody has requested since the others recovered has recovered with them.
        let is_over = has_recovered(requests.iter()) || recovery.is_some_and(|number| last.number < number);
        is_present(cluster, traffic, last, is_over).then_some((flow.route.as_deref(), requests))
    };
    let routes: Vec<_> = traffic.routes(backend).filter_map(continuing).collect();
    let route = if let [(only, _)] = routes.as_slice() { only.filter(|route| route.len() > 1) } else { None };
    let mut requests: Vec<Answered> = routes.into_iter().flat_map(|(_, requests)| requests).collect();
    requests.order_by_key(|request| request.number);
    continuing(backend).filter(|(_, all)| 2 * failures(all) > 3 * failures(&requests)).unwrap_or((route, requests))
}

/// The number of the first request with which a failing route of a backend last recovered. A backend without pods fails on all its routes,
/// so any of them shows its recovery.
pub(super) fn recovered_at(traffic: &Traffic, backend: &Flow) -> Option<usize> {
    let outages = traffic.routes(backend).filter_map(Flow::past_outage);
    outages.filter_map(|requests| Some(start_of_recovery(&requests)?.number)).chain(backend.revived_at()).max()
}

/// Whether a failed or slow request still counts.
pub(crate) fn is_present(cluster: &Cluster, traffic: &Traffic, request: &Answered, has_recovery: bool) -> bool {
    let sequel = if has_recovery || cluster.provenance.is_of_previous_run(request.line) { Sequel::Recovery } else { Sequel::AsBefore };
    let secs =
        request.time.and_then(|time| age(cluster, request.line, time, false).max(traffic.last.and_then(|last| last.time?.since(time))));
    course(sequel, secs.map(|secs| Silence { secs, usual_secs: RECENT_SECS })) != Course::Over
}

/// What the requests in a pod's log go to, and what that needs. A proxy passes the blame to its upstream.
pub(crate) fn destination<'a>(
    cluster: &'a Cluster,
    pod: &'a ObjectRef,
    flow: &Flow,
    routes: &RouteNames<'a>,
) -> (&'a ObjectRef, Vec<&'a ObjectRef>) {
    let (graph, backend) = (&cluster.graph, flow.backend.as_str());
    let mut named: Vec<&Reference> = routes.find(backend).to_vec();
    if let Some(upstream) = upstream_pod(cluster, flow).filter(|id| *id != pod) {
        let services = graph.services_behind(cluster, upstream);
        let leads_there = |service: &ObjectRef| services.contains(&service) || pods_behind(cluster, service).contains(&upstream);
        named.retain(|reference| leads_there(&reference.wanted));
        if named.is_empty() {
            let by_name = backend_named(cluster, backend).filter(|id| id.kind == Kind::Service && leads_there(id));
            let target = by_name.or(services.first().copied()).unwrap_or(upstream);
            return (target, vec![target]);
        }
    }
    if let Some(first) = named.first() {
        let subject = if named.iter().all(|reference| reference.wanted == first.wanted) { &first.wanted } else { &first.from };
        return (subject, named.iter().flat_map(|reference| [&reference.from, &reference.wanted]).collect());
    }
    if let Some(upstream) =
        graph.named_in(cluster, pod.namespace.as_deref(), backend).or_else(|| backend_named(cluster, backend)).filter(|id| *id != pod)
    {
        return (upstream, vec![upstream]);
    }
    let mut references: Vec<_> = graph.workload_of(cluster, pod).into_iter().flat_map(|workload| calls_of(cluster, &workload.id)).collect();
    if matches!(role_of(cluster, pod), Some((Role::Ingress, _))) {
        // Its other backends have nothing to do with one that the text does not show.
        references.retain(|_| backend.is_empty());
        references.extend(graph.routes());
    }
    (pod, references.into_iter().flat_map(|reference| reference.targets.iter()).collect())
}

/// The routes and backends in the logs of a pod.
pub(crate) fn flows_of<'a>(cluster: &'a Cluster, pod: &ObjectRef) -> impl Iterator<Item = &'a Flow> {
    let namesakes = equal_range(&cluster.observations.traffic, |traffic| traffic.pod.name.cmp(&pod.name));
    namesakes.iter().filter(|traffic| traffic.pod.may_share_namespace(pod)).flat_map(|traffic| traffic.flows.values())
}

/// The pods that answer the requests to a Service, or else the object itself.
pub(crate) fn pods_behind<'a>(cluster: &'a Cluster, subject: &'a ObjectRef) -> Vec<&'a ObjectRef> {
    if subject.kind == Kind::Service { backends(cluster, subject).pods.into_iter().map(|pod| &pod.id).collect() } else { vec![subject] }
}

/// The outage of a Service, route or pod. `outages` is sorted by subject.
pub(crate) fn outage_of<'o, 'a>(outages: &'o [Outage<'a>], subject: &ObjectRef) -> Option<&'o Outage<'a>> {
    equal_range(outages, |outage| outage.subject.cmp(subject)).first()
}
