//! The pods in a report that lists none, such as `minikube logs`: from the runtime's containers, the nodes' pods and the kubelet's errors.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::pod_status::failure_words;
use porthole_base::span::Seen;

use crate::cluster::Cluster;
use crate::log_fact::LogFact;
use crate::object_ref::ObjectRef;
use crate::pod::{BACK_OFF_CAP_SECS, Pod};
use crate::pod_in::pod_in;

/// The kubelet repeats the error of a failing pod. Fewer lines may be those of an ordinary start.
const MIN_ERRORS: u64 = 3;

/// `running` has the pods whose containers have been running for a while.
pub(super) fn add(cluster: &mut Cluster, running: &[&Seen<ObjectRef>]) {
    if !cluster.pods.is_empty() || cluster.nodes.is_empty() {
        return;
    }
    let on_nodes: BTreeMap<&str, &ObjectRef> =
        cluster.nodes.values().flat_map(|node| &node.pods).map(|pod| (pod.value.name.as_str(), &pod.value)).collect();
    let mut statuses = BTreeMap::new();
    for pod in running.iter().filter(|pod| cluster.provenance.is_collected(pod.span)) {
        let id = on_nodes.get(pod.value.name.as_str()).copied().filter(|_| pod.value.namespace.is_none()).unwrap_or(&pod.value);
        statuses.insert(id.clone(), Seen::new("Running".to_owned(), pod.span));
    }
    let running_workloads: BTreeSet<&str> = running.iter().map(|pod| pod.value.workload().1).collect();
    for (id, errors) in errors_by_pod(cluster) {
        // Without the node's list, a running pod of the same workload has probably replaced it.
        let is_gone =
            if on_nodes.is_empty() { running_workloads.contains(id.workload().1) } else { !on_nodes.contains_key(id.name.as_str()) };
        let Some(last) = errors.iter().max_by_key(|error| error.last_span) else { continue };
        let is_silent = cluster.observations.series(last.span).is_some_and(|series| series.silent_secs > Some(BACK_OFF_CAP_SECS));
        if !is_gone && !is_silent && errors.iter().map(|error| error.count).sum::<u64>() >= MIN_ERRORS {
            let status = failure_words().find(|word| last.message.contains(&format!(" with {word}:"))).unwrap_or("ContainerCreating");
            statuses.entry(id).or_insert_with(|| Seen::new(status.to_owned(), last.last_span));
        }
    }
    for (id, status) in statuses {
        cluster.pods.push(Box::new(Pod { sightings: vec![status.span], status: Some(status), ..Pod::new(id) }));
    }
}

/// The known errors in collected logs that name a pod.
fn errors_by_pod(cluster: &Cluster) -> BTreeMap<ObjectRef, Vec<&LogFact>> {
    let mut errors: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for fact in cluster.logs.iter().filter(|fact| fact.is_error() && !fact.signature.is_empty() && fact.is_of_node_service()) {
        if let Some(pod) = pod_in(&fact.message).filter(|_| cluster.provenance.is_collected(fact.span)) {
            errors.entry(pod).or_default().push(fact);
        }
    }
    errors
}
