//! Chooses the logs that no incident asks for. A dump contains every log, so without these a collection could miss what a dump shows.

use std::collections::BTreeSet;

use porthole_base::order::SharedSort;
use porthole_base::strings::is_name;
use porthole_diagnose::read::standing::calls::add_callees;
use porthole_diagnose::read::standing::requests::{outages, serving};
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_model::cluster::Cluster;
use porthole_model::component::{Placement, Role};
use porthole_model::failed_read::LOG_NOT_RETRIEVED;
use porthole_model::graph::RouteNames;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::{Container, Pod};

use crate::collect::query::{Containers, Detail, Query, Run, Subject, Target};

/// The most workloads whose logs are read without an incident that asks for them.
pub const MAX_SAMPLED_WORKLOADS: usize = 60;
/// Requests are spread over the pods of an ingress controller, so a few of them show enough.
const MAX_CONTROLLER_PODS: usize = 4;
/// Enough replicas to find the one that differs.
const MAX_REPLICAS: usize = 5;

/// The logs of one pod of each workload whose logs the text lacks, the most important first. A workload with both ready and unready pods
/// is in the list twice.
pub fn unread_logs(cluster: &Cluster) -> Vec<Vec<Query>> {
    let read = pods_with_logs(cluster);
    let mut pods: Vec<&Pod> = cluster.pods.values().filter(|pod| is_troubled(pod) || !pod.has_finished()).collect();
    pods.order_by_key(|pod| {
        let is_system = pod.id.namespace.as_deref() == Some("kube-system");
        (!read.contains(pod.id.name.as_str()), !is_troubled(pod), !is_shared(pod), is_system)
    });
    let mut seen = BTreeSet::new();
    pods.retain(|pod| seen.insert((&pod.id.namespace, WorkloadId::around(pod).name(), is_troubled(pod))));
    let unread = pods.into_iter().filter(|pod| !read.contains(pod.id.name.as_str()));
    unread.map(|pod| logs_of(pod, Run::Recent)).filter(|it| !it.is_empty()).collect()
}

/// An agent such as kube-proxy serves only its own node. If one fails, these are the logs of its siblings beside the causes of the other
/// incidents, which they may explain.
pub fn agent_logs(cluster: &Cluster, diagnosis: &Diagnosis) -> Vec<Query> {
    let causes = diagnosis.incidents.iter().filter_map(|incident| cluster.pods.get(&diagnosis.findings.get(incident.root)?.subject));
    let is_agent = |pod: &&Pod| pod.component.as_ref().is_some_and(|component| component.placement == Placement::PerNode);
    let (agents, others): (Vec<&Pod>, Vec<&Pod>) = causes.partition(is_agent);
    let failing: BTreeSet<_> = agents.into_iter().map(|pod| (&pod.id.namespace, WorkloadId::around(pod).name())).collect();
    let nodes: BTreeSet<&String> = others.into_iter().filter_map(|pod| Some(&pod.node.as_ref()?.value)).collect();
    let read = pods_with_logs(cluster);
    let mut queries = Vec::new();
    for pod in nodes.into_iter().flat_map(|node| cluster.pods_on(node)) {
        if failing.contains(&(&pod.id.namespace, WorkloadId::around(pod).name())) && !read.contains(pod.id.name.as_str()) {
            queries.extend(logs_of(pod, Run::Recent));
        }
    }
    queries
}

/// When a route fails or is slow: more lines from several replicas of each workload along its path, one of each first.
pub fn longer_logs(cluster: &Cluster) -> Vec<Query> {
    let outages = outages(cluster);
    let slow = serving(cluster).filter(|(_, traffic)| traffic.flows.values().any(|flow| !flow.slow_end().is_empty())).map(|(pod, _)| pod);
    let servers = outages.iter().flat_map(|outage| outage.by_pod.keys().copied()).chain(slow);
    let mut services = outages.iter().flat_map(|outage| outage.needs.iter().copied()).collect();
    add_callees(cluster, &mut services);
    let behind = services.into_iter().flat_map(|service| cluster.graph.selected_workloads(cluster, service));
    let mut pods = Vec::new();
    for workload in servers.filter_map(|pod| cluster.graph.workload_of(cluster, pod)).chain(behind) {
        pods.extend(cluster.graph.pods_of(cluster, workload).filter(|pod| pod.is_ready() == Some(true)).take(MAX_REPLICAS).enumerate());
    }
    pods.order_by_key(|(replica, _)| *replica);
    pods.into_iter().flat_map(|(_, pod)| logs_of(pod, Run::Longer)).collect()
}

fn pods_with_logs(cluster: &Cluster) -> BTreeSet<&str> {
    cluster.log_texts.iter().filter_map(|log| log.name.as_deref()).collect()
}

fn is_troubled(pod: &Pod) -> bool {
    pod.is_well() == Some(false)
}

/// Every application depends on these, and they stay ready while they fail.
fn is_shared(pod: &Pod) -> bool {
    let role = pod.component.as_ref().map(|component| component.role);
    WorkloadId::around(pod).name() == "kube-proxy"
        || matches!(role, Some(Role::Dns | Role::Ingress | Role::ApiServer | Role::ControllerManager | Role::Scheduler))
}

/// Whether an ingress controller passes requests on to the collected objects.
pub fn has_routes(cluster: &Cluster) -> bool {
    cluster.graph.routes().next().is_some()
}

/// The logs of the ingress controllers in a list of all pods, other than those that were `collected`.
pub fn controller_logs(all: &Cluster, collected: &Cluster) -> Vec<Query> {
    let pods = all.pods_of(Role::Ingress).filter(|pod| pod.is_ready() == Some(true) && !collected.pods.contains_key(&pod.id));
    let ids = pods.map(|pod| &pod.id).filter(|id| is_name(&id.name) && id.namespace.as_deref().is_some_and(is_name));
    let log = |id: &ObjectRef| {
        let subject = Subject::Log { of: Target::Named(id.name.clone()), containers: Containers::Default, run: Run::Shared };
        Query::Detail(Detail { namespace: id.namespace.clone(), subject })
    };
    ids.take(MAX_CONTROLLER_PODS).map(log).collect()
}

/// The lines of a controller's log that name one of the collected routes or their Services.
pub fn lines_about_routes(collected: &Cluster, log: &str) -> String {
    let names = RouteNames::new(&collected.graph);
    log.split_inclusive('\n').filter(|line| !names.find(line).is_empty()).collect()
}

/// `part` is what to fetch of a running container.
fn logs_of(pod: &Pod, part: Run) -> Vec<Query> {
    let Some(namespace) = pod.id.namespace.as_ref().filter(|it| is_name(it) && is_name(&pod.id.name)) else { return Vec::new() };
    let log = |container: &Container, run: Run| {
        let subject = Subject::Log { of: Target::Named(pod.id.name.clone()), containers: Containers::Named(container.name.clone()), run };
        Query::Detail(Detail { namespace: Some(namespace.clone()), subject })
    };
    let is_ingress = pod.component.as_ref().is_some_and(|component| component.role == Role::Ingress);
    let mut queries = Vec::new();
    for container in pod.containers.iter().filter(|it| is_name(&it.name)) {
        let state = container.state.as_ref().map_or("", |it| it.value.as_str());
        let has_restarted = container.restarts.as_ref().is_some_and(|it| it.value > 0);
        let is_ready = container.ready.as_ref().is_some_and(|it| it.value);
        if is_troubled(pod) && !is_ready && (has_restarted || matches!(state, "Running" | "Terminated")) {
            queries.extend(has_restarted.then(|| log(container, Run::Previous)));
            queries.push(log(container, Run::Current));
        } else if state == "Running" {
            queries.push(log(container, if is_ingress { Run::Shared } else { part }));
        }
    }
    queries
}

/// Whether kubectl's answer to a request for a log or a description only says that there is none: the object has been deleted since it was
/// listed, or the container has not run or has been removed.
pub fn is_absent(answer: &[u8]) -> bool {
    let first = String::from_utf8_lossy(answer.split(|byte| *byte == b'\n').next().unwrap_or_default());
    ["Error from server (NotFound)", "error: error from server (NotFound)", "Error from server (BadRequest)", LOG_NOT_RETRIEVED]
        .iter()
        .any(|start| first.starts_with(start))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Session;

    fn pod((namespace, name, node, is_ready): (&str, &str, &str, bool)) -> String {
        let state = if is_ready { "running: {}" } else { "waiting: {reason: ImagePullBackOff}" };
        let spec = format!("spec: {{nodeName: {node}, containers: [{{name: main, image: {name}}}]}}");
        let status = format!("status: {{phase: Running, containerStatuses: [{{name: main, ready: {is_ready}, state: {{{state}}}}}]}}");
        format!("---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {name}, namespace: {namespace}, uid: u}}\n{spec}\n{status}\n")
    }

    #[test]
    fn a_failing_agent_is_also_read_beside_other_causes() {
        for (is_agent_ready, expected) in [(false, "kube-proxy-m4v8q"), (true, "")] {
            let pods = [
                ("kube-system", "kube-proxy-b7x2k", "ash", is_agent_ready),
                ("kube-system", "kube-proxy-m4v8q", "elm", true),
                ("kube-system", "kube-proxy-z5t9w", "oak", true),
                ("shop", "till", "elm", false),
            ];
            let mut session = Session::default();
            session.add("pods", pods.map(pod).concat().into_bytes());
            let report = session.analyze();
            let names: String = agent_logs(&report.cluster, &report.diagnosis).iter().map(|query| query.arguments().remove(3)).collect();
            assert_eq!(names, expected);
        }
    }
}
