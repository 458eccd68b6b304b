//! A node of `OpenShift` cannot apply its machine configuration, or its files differ from it.

use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An OpenShift node cannot apply its machine configuration.", "OpenShift 节点无法应用其机器配置。"),
    needs: "oc describe nodes",
    check,
    explains: &[
        Link { effect: "openshift-operator-degraded", because: OPERATOR },
        Link { effect: "node-cordoned", because: CORDON },
        Link { effect: "sched-untolerated-taint", because: crate::diagnose::families::causal_links::cordoned },
        Link { effect: "sched-insufficient", because: crate::diagnose::families::causal_links::cordoned },
    ],
    ..Rule::DEFAULT
};

/// Source: openshift/machine-config-operator, `pkg/daemon/constants`.
const STATE: &str = "machineconfiguration.openshift.io/state";
const REASON: &str = "machineconfiguration.openshift.io/reason";

fn check(cluster: &Cluster) -> Vec<Finding> {
    let degraded = |node: &&Node| matches!(node.annotations.get(STATE).map(String::as_str), Some("Degraded" | "Unreconcilable"));
    cluster.nodes.values().filter(degraded).filter_map(finding).collect()
}

const OPERATOR: Because = |_, _, effect| {
    let own = effect.subject.name == "machine-config" || crate::model::query::pods::is_machine_config_pool(&effect.subject);
    own.then(|| phrase!("the operator is waiting for this node's pool", "operator 在等待该节点所属的配置池"))
};

const CORDON: Because = |_, cause, effect| {
    let same = effect.subject == cause.subject && effect.also.is_empty();
    same.then(|| phrase!("it was cordoned for an update that is stuck", "它因一次未完成的更新而被标记为不可调度"))
};

fn finding(node: &Node) -> Option<Finding> {
    let name = node.id.name.as_str();
    let mut evidence =
        Proof::new(node.sightings.last().copied()?, phrase!("the annotations show state Degraded", "其注解：state 为 Degraded"));
    if let Some(status) = &node.status {
        evidence = evidence.and(status.span, phrase!("STATUS is {status}", "STATUS 为 {status}", status = status.value));
    }
    // It need not be cordoned. Source: OpenShift documentation, "Understanding configuration drift detection"
    let why = match node.annotations.get(REASON).filter(|it| !it.is_empty()) {
        Some(reason) => phrase!(
            "The machine config daemon reports: \"{reason}\". Until this is fixed, the node's pool is degraded and \
            its nodes are not updated.",
            "机器配置守护进程报告：“{reason}”。修复之前，该节点所属的配置池处于降级状态，池中节点不会更新。",
            reason = reason
        ),
        None => phrase!(
            "The node's pool stays degraded and its nodes are not updated until this is fixed. The cause is in the machine \
            config daemon's log.",
            "修复之前，该节点所属的配置池处于降级状态，池中节点不会更新。原因见机器配置守护进程的日志。",
        ),
    };
    Some(
        Finding::critical(phrase!("Node {name} cannot apply its machine configuration", "节点 {name} 无法应用其机器配置", name = name))
            .about(&node.id)
            .why(why)
            .fix(phrase!(
                "Revert any manual changes on the node: file contents and permissions must match the machine config.",
                "撤销在该节点上手工做的改动：文件的内容和权限必须与机器配置一致。"
            ))
            .run(
                command!(
                    "oc logs -n openshift-machine-config-operator -c machine-config-daemon $(oc get pods -n \
                    openshift-machine-config-operator -o name -l k8s-app=machine-config-daemon --field-selector spec.nodeName={name})",
                    name
                )
                .step(phrase!("what does not match", "哪里不一致")),
            )
            .run(command!("oc get machineconfigpool").step(phrase!("the pool's status", "配置池的状态")))
            .proof(evidence),
    )
}
