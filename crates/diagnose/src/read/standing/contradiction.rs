//! Looks for state that contradicts a message, before any rule or entry can build an incident on it.
//!
//! State refutes only the claim that it contradicts: endpoints refute "no endpoints", and never a failing call.

use porthole_base::kind::Kind;
use porthole_base::strings::contains_word;
use porthole_catalogue::chain::Chain;
use porthole_model::cluster::Cluster;
use porthole_model::event::Event;
use porthole_model::health::Health;
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::ObjectRef;

use crate::read::Record;
use crate::read::standing::{Resolution, object_of_log};

/// Nobody pastes this many lists by hand.
const MIN_COLLECTED_LISTS: usize = 12;

/// Why the rest of the text refutes a message, if it does.
pub(super) fn refutation(cluster: &Cluster, record: Record<'_>, chain: Option<&Chain>) -> Option<Resolution> {
    match record {
        Record::Event(event) if cluster.history.is_of_predecessor(event.span) => Some(Resolution::Superseded),
        // A probe is about one pod and its address, whatever the state of its successor.
        Record::Event(Event { reason, object: Some(pod), .. }) if reason == "Unhealthy" && cluster.health(pod) == Health::Gone => {
            Some(Resolution::Gone)
        }
        Record::Event(event) if is_refuted(cluster, event) == Some(true) => Some(Resolution::Healthy),
        Record::Log(fact) if got_sandbox_since(cluster, fact) == Some(true) => Some(Resolution::Succeeded),
        Record::Log(fact) if is_about_one_member(cluster, fact) => Some(Resolution::Superseded),
        Record::Log(fact) if is_stray(cluster, fact, chain) => Some(Resolution::Unchosen),
        _ => None,
    }
}

/// `None` if the text does not show the state in question.
fn is_refuted(cluster: &Cluster, event: &Event) -> Option<bool> {
    let id = event.object.as_ref()?;
    match event.reason.as_str() {
        "FailedCreate" => {
            let replicas = cluster.others.get(id)?.replicas()?;
            Some(replicas.ready >= replicas.wanted || replicas.created? >= replicas.wanted)
        }
        "FailedToCreateEndpoint" => {
            // The object does not exist yet, so the event is filed in `default`.
            let (namespace, _) = event.message.split_once("for service ")?.1.split_once('/')?;
            Some(cluster.health(&ObjectRef::namespaced(Kind::Endpoints, namespace, id.name.as_str())) == Health::Healthy)
        }
        "CIDRAssignmentFailed" => Some(cluster.nodes.get(&id.name)?.fields.contains_key("spec.podCIDR")),
        "OperationCompleted" => {
            let application = cluster.others.get(id)?;
            Some(application.at("status.operationState.phase")?.value == "Succeeded")
        }
        _ => None,
    }
}

/// Whether etcdctl has logged a timeout during a health check that other members have passed. etcd as a whole then works.
fn is_about_one_member(cluster: &Cluster, fact: &LogFact) -> bool {
    let run = |fact: &LogFact| cluster.provenance.origin(fact.span).map(|origin| (origin.start.source, origin.command_line));
    fact.signature == "etcd-timeout" && cluster.logs_meaning("etcd-members-unhealthy").any(|check| run(check) == run(fact))
}

/// Whether a line has neither a source nor a specific meaning, in a text that a script has collected.
fn is_stray(cluster: &Cluster, fact: &LogFact, chain: Option<&Chain>) -> bool {
    let is_unsigned = fact.name.is_none() && fact.program.is_none() && chain.is_some_and(Chain::is_vague);
    is_unsigned && cluster.scope.listings.len() >= MIN_COLLECTED_LISTS
}

/// Whether a container has started since its pod failed to get a sandbox.
fn got_sandbox_since(cluster: &Cluster, fact: &LogFact) -> Option<bool> {
    let failed = fact.last.filter(|_| contains_word(&fact.message, "sandbox"))?;
    let pod = cluster.pods.get(&object_of_log(cluster, fact)?)?;
    Some(pod.containers.iter().filter_map(|container| container.started.as_ref()).any(|started| started.value > failed))
}
