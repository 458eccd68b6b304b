//! Rare routes that have never worked, such as those that scanners try. They are no outage, and neither explain nor date one.

use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_catalogue::entries::entry;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::schema::Role;
use porthole_model::cluster::Cluster;
use porthole_model::graph::{Relation, RouteNames};
use porthole_model::identity::whole_of;
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::ObjectRef;
use porthole_model::rollout::Rollouts;
use porthole_model::traffic::{Answered, Flow, TREND};

use crate::read::standing::MIN_REPEATS;
use crate::read::standing::requests::{destination, exact_time, flows_of, is_present, pods_behind, serving};

/// A route is rare if it has less than one in this many of its backend's requests.
const RARE: usize = 20;
/// Rare routes that together have one in this many requests are an outage.
const MANY: usize = 5;
/// Fewer server errors on a route may be a coincidence.
pub const MIN_ERRORS: usize = 3;

#[derive(Default)]
pub struct Noise<'a> {
    lines: BTreeSet<Span>,
    /// The backend and the route that fails most often, if it keeps failing. It could be the checkout, so the verdict names it.
    pub(crate) worst: Option<(&'a ObjectRef, &'a Flow)>,
    /// Enough requests to show that this route fails and is rare.
    pub proof: Vec<Answered>,
}

impl<'a> Noise<'a> {
    /// A route in a log that the user chose, whose requests are too few for an outage, but have all got a server error.
    pub fn short_failure(&self, cluster: &'a Cluster) -> Option<(&'a ObjectRef, &'a Flow)> {
        // After a fault, the test of the repair judges the logs.
        let chosen =
            serving(cluster).filter(|(_, log)| cluster.history.earlier.is_empty() && !cluster.provenance.is_collected(log.first_line));
        for (pod, log) in chosen {
            for route in log.flows.values().filter(|flow| flow.route.is_some() && !flow.has_succeeded()) {
                let errors = route.requests.iter().filter(|request| request.status >= 500 && !self.lines.contains(&request.line));
                if errors.count() >= MIN_ERRORS && route.requests.back().is_some_and(|last| is_present(cluster, log, last, false)) {
                    return Some((pod, route));
                }
            }
        }
        None
    }

    pub fn find(cluster: &'a Cluster) -> Self {
        let rollouts = LazyCell::new(|| Rollouts::new(cluster));
        let names = LazyCell::new(|| RouteNames::new(&cluster.graph));
        let mut noise = Self::default();
        for (pod, log) in serving(cluster) {
            // If all recent requests to a backend have failed, no route has had the chance to work.
            for backend in log.backends().filter(|backend| backend.requests.iter().any(|request| !request.has_failed())) {
                let rare: Vec<&Flow> =
                    log.routes(backend).filter(|route| !route.has_succeeded() && route.total * RARE < backend.total).collect();
                let together: usize = rare.iter().map(|route| route.total).sum();
                // A log with very many paths keeps only some routes, so their share is taken among those.
                let total = backend.total.min(log.routes(backend).map(|route| route.total).sum());
                if rare.is_empty() || together * MANY >= total {
                    continue;
                }
                // Many rare routes together can be an outage. If they are neither few nor that many, those that recur are noise.
                let are_few = together * RARE < total;
                let (subject, _) = destination(cluster, pod, backend, &names);
                let pods = pods_behind(cluster, subject);
                for route in rare.into_iter().filter(|route| are_few || route.total >= TREND) {
                    if is_declared(cluster, subject, route) || pods.iter().any(|pod| has_reason(cluster, &rollouts, pod, route)) {
                        continue;
                    }
                    // The backend's own log may be too short to show that the route is rare.
                    let same =
                        pods.iter().flat_map(|pod| flows_of(cluster, pod)).filter(|own| own.route == route.route && !own.has_succeeded());
                    noise.lines.extend(same.chain([route]).flat_map(|flow| &flow.requests).map(|request| request.line));
                    let continues =
                        route.ends_in_outage() && route.requests.back().is_some_and(|last| is_present(cluster, log, last, false));
                    if continues && noise.worst.is_none_or(|(_, worst)| worst.total < route.total) {
                        noise.worst = Some((subject, route));
                        let successes = log.routes(backend).flat_map(|other| &other.requests).filter(|request| !request.has_failed());
                        noise.proof = successes.take(RARE * TREND).copied().chain(route.last(TREND)).collect();
                    }
                }
            }
        }
        noise
    }

    pub(super) fn remove_from<'f>(&self, flow: &'f Flow) -> Cow<'f, Flow> {
        let mut flow = Cow::Borrowed(flow);
        if !self.lines.is_empty() && flow.requests.iter().any(|request| self.lines.contains(&request.line)) {
            flow.to_mut().requests.retain(|request| !self.lines.contains(&request.line));
        }
        flow
    }
}

/// Whether an Ingress or another route names the path, which shows that it is meant to work.
fn is_declared(cluster: &Cluster, backend: &ObjectRef, route: &Flow) -> bool {
    let graph = &cluster.graph;
    let references = graph.services_behind(cluster, backend).into_iter().flat_map(|service| graph.references_to(service));
    for spec in references.filter(|reference| reference.relation == Relation::Routes).filter_map(|reference| graph.spec(&reference.from)) {
        let paths = [spec.root.select("spec.rules.*.http.paths.*.path"), spec.root.select("spec.rules.*.matches.*.path.value")].concat();
        if paths
            .iter()
            .filter_map(|path| path.text())
            .any(|path| path.len() > 1 && route.route.as_ref().is_some_and(|own| own.starts_with(path)))
        {
            return true;
        }
    }
    false
}

/// Whether the failures began with a rollout of this pod, or it keeps logging a known cause.
fn has_reason(cluster: &Cluster, rollouts: &Rollouts<'_>, pod: &ObjectRef, route: &Flow) -> bool {
    let began = route.requests.front().and_then(exact_time);
    let is_cause = |fact: &LogFact| {
        let is_own = fact.namespace.is_none() || fact.namespace == pod.namespace;
        let known =
            entry(&fact.signature).filter(|entry| entry.role() == Role::Cause && matches!(entry.harm, Harm::Warning | Harm::Critical));
        is_own && known.is_some() && fact.count >= MIN_REPEATS
    };
    rollouts.of(&whole_of(cluster, pod)).zip(began).is_some_and(|(rollout, began)| rollout.just_precedes(began))
        || cluster.logs_named(&pod.name).any(is_cause)
}
