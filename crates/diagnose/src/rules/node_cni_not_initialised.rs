//! A node is not Ready because it has no pod network, with the network agent that fails there.

use porthole_base::span::Span;
use porthole_model::component::Role;
use porthole_model::node::Node;
use porthole_model::node_trouble::{Trouble, agents_on, failing_agent, kubelet_facts, node_trouble};
use porthole_model::query::pods::{pod_line, pod_reason};

use crate::families::node_trouble::nodes_from_logs;
use crate::prelude::*;
use crate::texts::rules_node_cni_not_initialised as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes; kubectl get pods -A -o wide; journalctl -u kubelet",
    depth: Depth::Cause,
    phases: &[Phase::Ready],
    is_symptom: true,
    site: &[Site::Kubelet, Site::Network],
    check,
    explains: &[
        Consequence::new("crashloop", agent),
        Consequence::new("exit-137-oom", agent),
        Consequence::new("image-pull", agent),
        Consequence::new("config-error", agent),
    ],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let ready_node = input.nodes.values().find(|it| it.is_ready() == Some(true));
    let finding = |node, span, is_reported| finding(input, node, span, is_reported, ready_node);
    let logs = nodes_from_logs(input, "node-cni-not-initialised");
    let network = input.nodes.values().filter_map(|node| match node_trouble(input, node) {
        Some((Trouble::Network, span)) => Some(finding(node, span, true)),
        Some((Trouble::NetworkAgent, span)) => Some(finding(node, span, false)),
        _ => None,
    });
    network.chain(logs.iter().map(|(node, span)| finding(node, *span, true))).collect()
}

/// The failing agent is part of this finding; on its own it would be the same fault twice.
fn agent(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let node = input.nodes.get(&cause.subject.name)?;
    let agent = failing_agent(input, node)?;
    let same = effect.subject == agent.id || effect.also.contains(&agent.id);
    same.then(|| say!(node_network_agent))
}

fn finding(cluster: &Cluster, node: &Node, span: Span, is_reported: bool, ready_node: Option<&Node>) -> Candidate {
    let name = node.id.name.as_str();
    let agent = failing_agent(cluster, node);
    let mut evidence = Proof::new(span, if is_reported { say!(note_kubelet_reports) } else { say!(note_node_network) });
    if let Some(status) = &node.status {
        evidence = evidence.and(status.span, say!(note_status, status = status.value));
    }
    if let Some(pod) = agent {
        evidence = evidence.and(pod_line(pod), say!(note_node_network_failing));
    }
    let plugin = kubelet_facts(cluster, node, "cni-plugin-missing").next();
    if let Some(fact) = plugin {
        evidence = evidence.and(fact.span, say!(note_plugin_binary));
    }
    let (why, fix) = words(cluster, node, agent, plugin.is_some(), ready_node);
    let mut next = Vec::new();
    if let Some(pod) = agent.filter(|pod| !pod.has_restarted()) {
        let describe = command!("kubectl describe pod{of} {name}", of = namespace_flag(&pod.id), name = pod.id.name);
        next.push(describe.suggest(say!(shows_why_not_started)));
    } else if let Some(pod) = agent {
        // Without --ignore-errors it stops at the first container that has not restarted.
        next.push(
            command!(
                "kubectl logs{of} {name} --all-containers --ignore-errors --previous --tail=50",
                of = namespace_flag(&pod.id),
                name = pod.id.name
            )
            .suggest(say!(shows_why_agent)),
        );
    } else {
        next.push(command!("kubectl get pods -A -o wide --field-selector spec.nodeName={name}", name).suggest(say!(shows_network_agent)));
    }
    next.push(command!("ls -l /etc/cni/net.d /opt/cni/bin").suggest_on(name, say!(shows_cni_configuration)));
    Candidate::critical(match agent {
        Some(pod) => say!(title_node_no_agent, name, agent = pod.id.name),
        None => say!(title_node_no, name),
    })
    .confidence(if is_reported { Confidence::Certain } else { Confidence::Likely })
    .about(&node.id)
    .also(
        agent
            .into_iter()
            .chain(cluster.pods_on(name).filter(|pod| pod_reason(pod) == "ContainerCreating"))
            .map(|pod| pod.id.clone())
            .collect(),
    )
    .why(why)
    .fix(fix)
    .steps(next)
    .proof(evidence)
}

/// Whether the network agent itself reports that it is up. Source: Calico, Cilium and flannel set `NetworkUnavailable` so; clouds set
/// `RouteCreated`, which says nothing about an agent.
fn agent_reports(node: &Node) -> bool {
    let condition = node.conditions.get("NetworkUnavailable").map(|it| &it.value);
    condition.is_some_and(|it| it.status == "False" && it.reason.as_deref().is_some_and(|reason| reason.ends_with("IsUp")))
}

fn words(cluster: &Cluster, node: &Node, agent: Option<&Pod>, plugin: bool, ready_node: Option<&Node>) -> (Wording, Wording) {
    if plugin {
        return (
            say!(why_cni_configuration),
            // Source: containerd/containerd#6600. The package of the distribution installs to /usr/lib/cni or /usr/libexec/cni.
            say!(fix_restart_network),
        );
    }
    if let Some(pod) = agent {
        return (say!(why_agent_writes, state = pod_reason(pod), agent = pod.id.name), say!(fix_check_agent));
    }
    if agent_reports(node) {
        return (say!(why_network_agent), say!(fix_compare_etc));
    }
    let any = cluster.has_role(|role| matches!(role, Role::Cni | Role::CniController));
    // A plugin that is installed on the nodes themselves has no pods.
    if !any && ready_node.is_some() {
        return (say!(why_other_nodes), say!(fix_compare_etc));
    }
    if !any && cluster.cni.is_none() && cluster.scope.covers_all(&Kind::Pod) {
        return (say!(why_full_pod), say!(fix_install_network));
    }
    if let Some(pod) = agents_on(cluster, node).find(|pod| pod.is_ready() == Some(true)) {
        return (say!(why_agent_running, agent = pod.id.name), say!(fix_compare_etc));
    }
    (say!(why_runtime_found), say!(fix_check_network))
}
