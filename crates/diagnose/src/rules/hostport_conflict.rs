//! A pod needs a host port that is in use on every node where it could run.

use std::collections::BTreeSet;

use porthole_model::identity::WorkloadId;
use porthole_model::query::pods::list_names;
use porthole_model::query::workload::workload_of;

use crate::families::pending::{Stuck, Verdict, Words, check};
use crate::families::service_lb::service_of;
use crate::prelude::*;
use crate::texts::rules_hostport_conflict as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Node],
    check: |input| check(input, Verdict::Ports, words),
    ..Rule::DEFAULT
};

/// The host ports of a pod: `8080/TCP` in a description, `ports.0.hostPort` in an object.
fn ports(pod: &Pod) -> BTreeSet<&str> {
    let fields = pod.containers.iter().flat_map(|it| it.fields.iter());
    let own = fields.filter(|(path, _)| *path == "hostPorts" || path.ends_with(".hostPort")).flat_map(|(_, seen)| seen.value.split(", "));
    own.map(|it| it.split('/').next().unwrap_or(it)).filter(|it| !matches!(*it, "0" | "<none>" | "")).collect()
}

/// k3s sets the host ports of these pods itself, from the ports of a Service.
fn of_load_balancer(service: &str) -> Words {
    Words {
        tail: say!(title_port_service, service),
        why: say!(why_k3s_runs, service),
        fix: say!(fix_move_different, service),
        next: vec![command!("kubectl get svc -A").suggest(say!(shows_loadbalancer_service))],
    }
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    if let Some(service) = service_of(&stuck.pod.id) {
        return of_load_balancer(service);
    }
    let wanted = ports(stuck.pod);
    let workload = workload_of(stuck.pod);
    let placed = || cluster.noteworthy_pods().filter(|pod| pod.node.is_some());
    let holds = |pod: &&Pod| ports(pod).iter().any(|it| wanted.contains(*it));
    let which = list_names(wanted.iter().copied());
    let why = if WorkloadId::of_replica(stuck.pod).replicas(cluster).any(|pod| pod.node.is_some()) {
        say!(why_only_one_pods, workload)
    } else if !wanted.is_empty()
        && let Some(holder) = placed().find(holds)
    {
        say!(why_only_one_uses, holder = holder.id.name)
    } else {
        // Source: kubernetes/kubernetes pkg/apis/core/v1/defaults.go, defaultHostNetworkPorts.
        say!(why_only_one_hostport)
    };
    Words {
        tail: if which.is_empty() { say!(title_host_port) } else { say!(title_host_port_which, which) },
        why,
        fix: say!(fix_use_service),
        next: vec![
            command!(
                "kubectl get pods -A -o \
            custom-columns='NODE:.spec.nodeName,NS:.metadata.namespace,POD:.metadata.name,PORTS:.spec.containers[*].ports[*].hostPort'"
            )
            .suggest(say!(shows_host_ports)),
        ],
    }
}
