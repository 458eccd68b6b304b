//! Explains a node.

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::pod_status;
use porthole_model::topology::{ControlPlaneNode, Presence};

use crate::glossary::{TermKind, term_meaning};
use crate::panel::component::heartbeat_elsewhere;
use crate::panel::draft::Draft;
use crate::panel::{facts, sentences, unknown};
use crate::words::span_of;

const CONTROL_PLANE: [(Role, &str); 4] = [
    (Role::ApiServer, "kube-apiserver"),
    (Role::Etcd, "etcd"),
    (Role::ControllerManager, "kube-controller-manager"),
    (Role::Scheduler, "kube-scheduler"),
];

/// Explains a node by its name.
pub(crate) fn node(draft: &mut Draft<'_>, name: &str) {
    let cluster = draft.cluster();
    let member = cluster.topology.control_plane.iter().find(|it| it.node == name);
    let known = cluster.nodes.get(name);
    if known.is_none() && member.is_none() {
        return unknown(draft, name);
    }
    draft.article(if member.is_some() { "control-plane-node" } else { "node" });
    draft.title(Phrase::untranslated(name), subtitle(known));
    draft.add_findings(&ObjectRef::node(name));
    if let Some(known) = known {
        status_of(draft, known);
        conditions(draft, known);
        role_and_settings(draft, known);
        facts::node::add(draft, known);
    } else {
        draft.add_sentence(phrase!(
            "No node list was pasted. The node's name comes from its static Pods.",
            "没有粘贴节点列表；这个名称取自其上的静态 Pod。"
        ));
    }
    if let Some(member) = member {
        control_plane(draft, cluster, member);
    }
    draft.add_sentence_if(heartbeat_elsewhere(cluster, name));
    pods(draft, name);
    draft.suggest(
        command!("kubectl describe node {name}", name)
            .step(phrase!("the node's conditions, taints, capacity and Pods", "节点状况、污点、容量与 Pod")),
    );
    draft.suggest(
        command!("kubectl get pods -A -o wide --field-selector spec.nodeName={name}", name)
            .step(phrase!("every Pod on this node", "该节点上的所有 Pod")),
    );
}

fn subtitle(node: Option<&Node>) -> Phrase {
    let cell = |it: Option<&str>| it.map_or_else(Phrase::default, Phrase::untranslated);
    let Some(node) = node else { return phrase!("not in a node list", "不在节点列表中") };
    let roles = node.roles.iter().cloned().collect::<Vec<_>>().join(",");
    sentences::join_with_dots([
        cell(node.status.as_ref().map(|it| it.value.as_str())),
        if roles.is_empty() { Phrase::default() } else { Phrase::untranslated(roles) },
        cell(node.internal_ip.as_ref().map(|it| it.value.as_str())),
        cell(node.version.as_ref().map(|it| it.value.as_str())),
    ])
}

/// Explains the conditions that are not as they should be: `Ready` should be True, all others False.
fn conditions(draft: &mut Draft<'_>, node: &Node) {
    for (name, seen) in &node.conditions {
        let condition = &seen.value;
        if condition.status == if name == "Ready" { "True" } else { "False" } {
            continue;
        }
        let means = term_meaning(TermKind::Condition, name).unwrap_or_default();
        let details = [condition.reason.as_deref(), condition.message.as_deref()].into_iter().flatten().collect::<Vec<_>>().join(": ");
        let status = &condition.status;
        draft.add_sentence(sentences::phrase_of(
            format!("`{name}` is {status} ({details}). {}", means.en).replace(" ()", "").trim_end().to_owned(),
            format!("`{name}` 为 {status}（{details}）。{}", means.zh).replace("（）", ""),
        ));
        draft.add_evidence(seen.span, phrase!("the {name} condition", "{name} 状况", name = name));
    }
}

fn status_of(draft: &mut Draft<'_>, node: &Node) {
    let Some(status) = &node.status else { return };
    draft.add_evidence(status.span, phrase!("this node: status, roles, version", "这个节点：状态、角色、版本"));
    let cordoned = status.value.contains("SchedulingDisabled");
    draft.add_sentence(if node.is_ready() == Some(true) {
        phrase!("STATUS is `{status}`: its kubelet is reporting.", "STATUS 为 `{status}`：kubelet 正常上报。", status = status.value)
    } else {
        phrase!(
            "STATUS is `{status}`: its kubelet has stopped reporting or is reporting a fault.",
            "STATUS 为 `{status}`：kubelet 没有上报，或者上报了故障。",
            status = status.value
        )
    });
    if cordoned {
        draft.add_sentence(phrase!(
            "The node is cordoned. No new Pods are scheduled on it; existing Pods keep running.",
            "它已标记为不可调度（cordon）：不再接收新 Pod，已有的 Pod 继续运行。"
        ));
    }
}

fn role_and_settings(draft: &mut Draft<'_>, node: &Node) {
    if node.is_control_plane() {
        if draft.cluster().topology.converged == Some(true) {
            draft.add_sentence(phrase!(
                "This is a control-plane node. The cluster has no workers, so any applications also run on control-plane nodes.",
                "它是控制平面节点。集群没有工作节点，所以业务应用也运行在控制平面节点上。"
            ));
        } else {
            draft.add_sentence(phrase!("This is a control-plane node.", "它是控制平面节点。"));
        }
    } else if node.roles_seen.is_some() {
        draft.add_sentence(phrase!("This is a worker node, which runs applications.", "它是工作节点：运行业务应用。"));
    }
    if let Some(age) = &node.age_secs {
        let age = span_of(age.value);
        draft.add_sentence(sentences::phrase_of(format!("The node joined {} ago.", age.en), format!("它在 {}前加入集群。", age.zh)));
    }
    if let Some(runtime) = &node.runtime {
        draft.add_sentence(phrase!("The container runtime is `{runtime}`.", "容器运行时为 `{runtime}`。", runtime = runtime.value));
        draft.add_evidence(runtime.span, phrase!("CONTAINER-RUNTIME", "CONTAINER-RUNTIME"));
    }
    if let Some(taints) = &node.taints {
        if taints.is_empty() {
            draft.add_sentence(phrase!(
                "The node has no taints, so Pods need no tolerations to run on it.",
                "它没有污点：Pod 无需容忍度即可在其上运行。"
            ));
        }
        for taint in taints {
            draft.add_sentence(phrase!("Taint: `{taint}`.", "污点：`{taint}`。", taint = taint.value));
            draft.add_evidence(taint.span, phrase!("a taint", "污点"));
        }
    }
}

/// Lists the control-plane components there with their state.
fn control_plane(draft: &mut Draft<'_>, cluster: &Cluster, member: &ControlPlaneNode) {
    let mut words = Vec::new();
    for (role, name) in CONTROL_PLANE {
        let word = match member.presence(role) {
            Some(Presence::Seen(id)) => {
                draft.add_serious_findings(id);
                let Some(pod) = cluster.pods.get(id) else { continue };
                match pod.is_ready() {
                    Some(true) => phrase!("{name} is ready", "{name} 就绪", name = name),
                    None => phrase!("{name} exists", "{name} 存在", name = name),
                    Some(false) => phrase!("{name} is `{status}`", "{name} 为 `{status}`", name = name, status = pod_status(pod)),
                }
            }
            Some(Presence::Absent { expected, .. }) => {
                draft.add_findings(expected);
                phrase!("{name} is missing", "{name} 缺失", name = name)
            }
            Some(Presence::NotShown) | None => continue,
        };
        words.push(word);
    }
    if words.is_empty() {
        return;
    }
    let join = |of: fn(&Phrase) -> &str, comma: &str| words.iter().map(of).collect::<Vec<_>>().join(comma);
    draft.add_sentence(sentences::phrase_of(
        format!("Control plane on this node: {}.", join(|it| &it.en, ", ")),
        format!("它的控制平面组件：{}。", join(|it| &it.zh, "，")),
    ));
}

/// Counts the pods on it by status.
fn pods(draft: &mut Draft<'_>, node: &str) {
    let here: Vec<_> = draft.cluster().pods.values().filter(|pod| pod.node.as_ref().is_some_and(|it| it.value == node)).collect();
    // If some pods have no known node, the count would be wrong.
    if here.is_empty() || draft.cluster().pods.values().any(|it| it.node.is_none()) {
        return;
    }
    let mut by_status: BTreeMap<&str, usize> = BTreeMap::new();
    for pod in &here {
        *by_status.entry(pod_status(pod)).or_default() += 1;
        if pod.is_ready() == Some(false) {
            draft.add_serious_findings(&pod.id);
        }
    }
    let counts = by_status.iter().map(|(status, n)| format!("{n} {status}")).collect::<Vec<_>>().join(", ");
    draft.add_sentence(phrase!(
        "The text shows {n} ‹Pod|Pods› on this node: `{counts}`.",
        "文本中有 {n} 个 Pod 在该节点上：`{counts}`。",
        n = here.len(),
        counts = counts
    ));
}
