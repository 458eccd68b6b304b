//! No DNS pod is ready: no pod can resolve a name.

use porthole_model::identity::is_dns_service;
use porthole_model::products;
use porthole_model::query::pods::{pod_line, pod_reason};

use crate::families::dns::{all_down, may_miss_it, misses_it, no_nodes};
use crate::families::pod_network::dns_waits;
use crate::prelude::*;
use crate::texts::rules_coredns_not_ready as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::State,
    is_symptom: true,
    site: &[Site::Dns],
    tags: &[Tag::Outage],
    check,
    explains: &[Consequence::new("readiness-failing", misses_it), Consequence::new("running-not-ready", may_miss_it)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let pods = all_down(input);
    // `coredns-pending-no-cni` reports that case with its cause.
    if dns_waits(input, &pods) {
        return Vec::new();
    }
    finding(input, &pods).into_iter().collect()
}

fn finding(cluster: &Cluster, pods: &[&Pod]) -> Option<Candidate> {
    let (first, rest) = pods.split_first()?;
    let name = first.id.name.as_str();
    let mut evidence = Proof::new(pod_line(first), say!(note_not_ready));
    for pod in rest {
        evidence = evidence.and(pod_line(pod), say!(note_also_not));
    }
    let endpoints = cluster.others_of(&Kind::Endpoints).find(|endpoints| is_dns_service(cluster, &endpoints.service_behind()));
    if let Some(cell) = endpoints.and_then(|it| it.column("summary.endpoints")).filter(|it| matches!(it.value.as_str(), "" | "<none>")) {
        evidence = evidence.and(cell.span, say!(note_dns_service));
    }
    let state = pod_reason(first);
    let workload = first.component.as_ref().map_or("DNS", |it| products::name(&it.product));
    let empty = no_nodes(cluster);
    let title = if empty {
        say!(title_cluster_dns_start)
    } else {
        match state {
            "Pending" => say!(title_cluster_dns_down, workload),
            "CrashLoopBackOff" => say!(cluster_dns_down_all, workload),
            _ => say!(cluster_dns_down_no, workload, state),
        }
    };
    let fix = match state {
        // Source: k0sproject/k0s docs/networking.md; docs.k3s.io/cli.
        _ if empty => say!(fix_join_node),
        "Pending" => say!(fix_check_pod_scheduler),
        "CrashLoopBackOff" => say!(fix_check_pod_forwarding),
        "ContainerCreating" => say!(fix_check_pod_plugin),
        _ => say!(fix_check_pod_cannot),
    };
    let mut next = vec![command!("kubectl describe pod{of} {name}", of = namespace_flag(&first.id), name).suggest(say!(shows_pod_events))];
    if state == "Pending" && cluster.nodes.is_empty() && !empty {
        next.insert(0, command!("kubectl get nodes").suggest(say!(shows_any_node)));
    }
    // A container that was never started has no log.
    if !PodState::of(state).is_waiting() {
        let previous = if state == "CrashLoopBackOff" { command!(" --previous") } else { Command::default() };
        next.push(
            command!("kubectl logs{of} {name}{previous} --tail=30", of = namespace_flag(&first.id), name, previous)
                .suggest(say!(shows_errors_end)),
        );
    }
    Some(
        Candidate::critical(title)
            .about(&first.id)
            .also(rest.iter().map(|pod| pod.id.clone()).collect())
            .why(say!(why, n = pods.len()))
            .fix(fix)
            .steps(next)
            .proof(evidence),
    )
}
