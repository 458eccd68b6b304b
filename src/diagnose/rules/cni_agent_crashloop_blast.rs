//! The network agent of a node fails, and pods on that node wait for their network.

use crate::diagnose::families::node_trouble::{failing_agent, node_trouble};
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::pods::{list_names, pod_line, pod_reason};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node's network agent is failing, so pods cannot start there.", "节点的网络代理失败，其上的 Pod 无法启动。"),
    needs: "kubectl get pods -A -o wide",
    check,
    explains: &[
        Link { effect: "crashloop", because: itself },
        Link { effect: "image-pull", because: itself },
        Link { effect: "config-error", because: itself },
        Link { effect: "pod-sandbox-failed", because: its_pods },
    ],
    ..Rule::DEFAULT
};

/// A pod younger than this may simply be starting.
const GRACE_SECS: i64 = 120;

fn check(cluster: &Cluster) -> Vec<Finding> {
    // A node that is NotReady because of it has a finding of its own.
    cluster.nodes.values().filter(|node| node_trouble(cluster, node).is_none()).filter_map(|node| finding(cluster, node)).collect()
}

fn itself(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let same = effect.subject == cause.subject || effect.also.contains(&cause.subject);
    same.then(|| phrase!("this pod is the failing agent", "它就是该网络代理"))
}

fn its_pods(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let all = effect.objects().all(|pod| cause.also.contains(pod));
    all.then(|| phrase!("the pod is on the node with the failing network agent", "该 Pod 所在节点的网络代理失败"))
}

fn stuck(pod: &&Pod) -> bool {
    pod_reason(pod) == "ContainerCreating" && pod.age_secs.as_ref().is_none_or(|it| it.value > GRACE_SECS)
}

fn finding(cluster: &Cluster, node: &Node) -> Option<Finding> {
    let agent = failing_agent(cluster, node)?;
    let name = node.id.name.as_str();
    let pods: Vec<&Pod> = cluster.pods_on(name).filter(stuck).filter(|pod| pod.id != agent.id).collect();
    let first = pods.first()?;
    let mut evidence = Proof::new(pod_line(agent), phrase!("the network agent on {name}", "{name} 的网络代理", name = name))
        .and(pod_line(first), phrase!("a pod stuck on that node", "在该节点上等待的 Pod"));
    for pod in pods.iter().skip(1).take(3) {
        evidence = evidence.and(pod_line(pod), phrase!("same here", "同上"));
    }
    Some(
        Finding::critical(phrase!(
            "The network agent on node {name} is failing, so {n} ‹pod|pods› cannot start there",
            "节点 {name} 的网络代理失败，其上有 {n} 个 Pod 无法启动",
            name = name,
            n = pods.len()
        ))
        .likely()
        .about(&agent.id)
        .also(pods.iter().map(|pod| pod.id.clone()).collect())
        .why(phrase!(
            "{agent} is in {state}. Without it, new pods on {name} get no IP address and stay in ContainerCreating: {which}. \
            Running pods can lose their connections too, if the agent announces their routes.",
            "{agent} 处于 {state}。没有它，{name} 上新建的 Pod 得不到地址，一直停在 ContainerCreating：{which}。如果路由\
            由该代理通告，已在运行的 Pod 也可能断网。",
            state = pod_reason(agent),
            agent = agent.id.name,
            name = name,
            which = list_names(pods.iter().map(|pod| pod.id.name.as_str())),
        ))
        .fix(phrase!("Fix the agent first. The pods then start automatically.", "先修复网络代理，其余 Pod 随后会自行启动。"))
        .run(
            // Init containers have no previous run, and kubectl stops at the first error.
            command!(
                "kubectl logs{of} {name} --all-containers --ignore-errors --previous --tail=50",
                of = namespace_flag(&agent.id),
                name = agent.id.name
            )
            .step(phrase!("why the agent exits", "代理退出的原因")),
        )
        .run(Command::describe("pod", &first.id).step(phrase!("the network plugin's error", "网络插件的报错")))
        .proof(evidence),
    )
}
