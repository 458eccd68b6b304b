//! The DNS pods of the cluster, and the signs that a program fails because they are down.

use porthole_catalogue::probe::{Answer, Probe, answer};
use porthole_model::component::Role;
use porthole_model::event::Event;
use porthole_model::log_fact::LogFact;
use porthole_model::query::pods::uses_host_network;
use porthole_model::query::workload::workload_of;
use porthole_model::scope::Listing;

use crate::families::log_findings::is_from_pod;
use crate::prelude::*;
use crate::read::standing::calls::unresolved_service;
use crate::texts::families_dns as texts;

/// The DNS servers that should run: no evicted or finished pods, no node-local caches.
pub(crate) fn servers(cluster: &Cluster) -> Vec<&Pod> {
    let server = |pod: &&Pod| pod.component.as_ref().is_some_and(|it| SERVERS.contains(&it.product.as_str()));
    let all = || cluster.pods_of(Role::Dns).filter(server);
    let running: Vec<&Pod> = all().filter(|pod| !pod.is_over()).collect();
    if !running.is_empty() {
        return running;
    }
    // A DNS server never exits normally. If all have, they were not restarted after their node went down.
    all().filter(|pod| pod.has_finished() && pod.deleted.is_none()).collect()
}

const LOOKUP_FAILURES: [&str; 2] = ["host-unknown", "dns-no-answer"];
const SERVERS: [&str; 3] = ["coredns", "kube-dns", "openshift-dns"];

/// The DNS servers, if all are shown and none is ready; otherwise empty.
pub(crate) fn all_down<'a>(input: &Input<'a>) -> Vec<&'a Pod> {
    let cluster = input.cluster;
    let pods = servers(cluster);
    let shown = pods.first().is_some_and(|pod| {
        let kind = porthole_base::kind::Kind::Pod;
        // A list of these pods alone was selected by their label or name.
        let named = |word: &String| pods.iter().all(|pod| workload_of(pod).contains(word.as_str()));
        let alone = |it: &Listing| it.kind == kind && it.by.as_ref().is_some_and(named) && it.objects as usize == pods.len();
        cluster.scope.covering(&kind, pod.id.namespace.as_deref()).is_some() || cluster.scope.listings.iter().any(alone)
    });
    // In the first two minutes they may still be starting, which excuses them until a lookup fails.
    let has_victim = || LOOKUP_FAILURES.iter().any(|signature| input.logs_meaning(signature).next().is_some());
    let young = pods.iter().all(|pod| pod.age_secs.as_ref().is_some_and(|it| it.value < 120)) && !no_nodes(cluster) && !has_victim();
    let down = shown && !young && pods.iter().all(|pod| pod.is_ready() == Some(false));
    if down { pods } else { Vec::new() }
}

/// Whether a complete list shows that there are no nodes.
pub(crate) fn no_nodes(cluster: &Cluster) -> bool {
    cluster.nodes.is_empty() && cluster.scope.covers_all(&porthole_base::kind::Kind::Node)
}

/// A line of a pod's log that says that a name could not be resolved.
pub(crate) fn lookup_failed<'a>(input: &'a Input<'_>, pod: &ObjectRef) -> Option<&'a LogFact> {
    input.logs_named(&pod.name).filter(|it| LOOKUP_FAILURES.contains(&it.signature.as_str())).find(|it| is_from_pod(it, pod))
}

/// Whether a finding is about the failed lookup of a Service that exists. A headless Service has no address without a ready pod.
pub(crate) fn fails_on_dns(input: &Input<'_>, finding: &Candidate) -> bool {
    finding.lead(input).and_then(|message| unresolved_service(input, message)).is_some_and(|service| !service.is_headless())
}

/// The finding is about a DNS server itself.
pub(crate) fn is_server(input: &Input<'_>, _: &Candidate, effect: &Candidate) -> Option<Wording> {
    let server = servers(input).iter().any(|pod| pod.id == effect.subject);
    server.then(|| say!(cluster_dns_pod))
}

/// The finding is about a program that fails without DNS.
pub(crate) fn misses_it(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    if let Some(because) = is_server(input, cause, effect) {
        return Some(because);
    }
    if all_down(input).is_empty() {
        return None;
    }
    let mut pods = effect.objects();
    if pods.any(|pod| lookup_failed(input, pod).is_some()) {
        return Some(say!(log_shows_failed));
    }
    // A program that answers 503 is running.
    let answers = |it: &Event| {
        it.reason == "Unhealthy"
            && Probe::that_failed(&it.message) == Some(Probe::Readiness)
            && answer(&it.message) == Some(Answer::Status(503))
    };
    let pod = input.pods.get(&effect.subject)?;
    (effect.id == "readiness-failing" && input.events_of(pod).any(answers)).then(|| say!(running_but_returns))
}

/// The finding is about a program that runs but is not ready while DNS is down.
pub(crate) fn may_miss_it(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    // A pod on the host network uses the name servers of its node.
    let uses_dns = input.pods.get(&effect.subject).is_none_or(|pod| !uses_host_network(input, pod));
    misses_it(input, cause, effect).or_else(|| (uses_dns && !all_down(input).is_empty()).then(|| say!(applications_cannot_reach)))
}
