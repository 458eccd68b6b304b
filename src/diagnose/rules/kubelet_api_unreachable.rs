//! A kubelet's log says that it cannot reach the API server. A few such lines around a restart are normal.

use crate::catalogue::connection::Failure;
use crate::diagnose::families::log_findings;
use crate::diagnose::families::service_log::{OF_SERVICE, is_up};
use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::LogFact;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A kubelet cannot reach the API server.", "kubelet 连不上 API 服务器。"),
    needs: "journalctl -u kubelet",
    check,
    explains: OF_SERVICE,
    ..Rule::DEFAULT
};

/// `node "x" not found`, logged ten times a second until the kubelet has registered.
const NODE_MISSING: &str = "kubelet-node-not-found";
const SIGNS: [&str; 2] = ["kubelet-api-unreachable", NODE_MISSING];
/// Connection errors in which the server never responded.
const NO_WAY: [Failure; 6] =
    [Failure::Refused, Failure::NoRoute, Failure::Timeout, Failure::Deadline, Failure::HandshakeTimeout, Failure::UnknownHost];
/// Fewer lines than this belong to a normal start.
const MIN_LINES: u64 = 3;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let own = |it: &&LogFact| {
        let kubelet = it.namespace.is_none() && it.program.as_deref().is_some_and(|program| program.starts_with("kubelet"));
        kubelet && SIGNS.contains(&it.signature.as_str()) && !log_findings::is_past(cluster, it)
    };
    let facts: Vec<&LogFact> = cluster.logs.iter().filter(own).collect();
    let connection_error = facts.iter().find_map(|it| Some((*it, Failure::read(&it.message).filter(|how| NO_WAY.contains(how))?.words())));
    // The end of a log may have nothing else.
    let alone = || facts.iter().find(|it| it.signature == NODE_MISSING && !refused(cluster, it)).map(|it| (*it, ""));
    let Some((fact, how)) = connection_error.or_else(alone).filter(|_| log_findings::line_count(&facts) >= MIN_LINES) else {
        return Vec::new();
    };
    // A starting control-plane node logs a hundred such lines before its API server runs.
    if facts.iter().any(|it| is_up(cluster, it)) {
        return Vec::new();
    }
    let host = fact.node(cluster);
    let place = if host.kind == Kind::Cluster { "NODE" } else { host.name.as_str() };
    let url = fact.message.split_once("https://").map_or("", |(_, rest)| rest.split(['/', '"', '\\', ' ']).next().unwrap_or_default());
    let node = if host.kind == Kind::Cluster { phrase!("this node", "该节点") } else { phrase!("{place}", "{place} ", place = place) };
    let server = if url.is_empty() {
        phrase!("the API server", "API 服务器")
    } else {
        phrase!("the API server at {url}", "API 服务器 {url}", url = url)
    };
    let url = if url.is_empty() { "API_SERVER:6443" } else { url };
    // The API server says "nodes", the kubelet's own store "node". Source: kubernetes/kubernetes, `kubelet_node_status.go`.
    let deleted = how.is_empty() && ["nodes \"", "nodes \\\""].iter().any(|words| fact.message.contains(words));
    let mut evidence = Proof::new(fact.last_span, log_findings::log_note(fact));
    for it in &facts {
        evidence = evidence.and(it.last_span, log_findings::log_note(it));
    }
    vec![
        Finding::critical(if how.is_empty() {
            phrase!(
                "The kubelet on {node} has not registered with the API server",
                "{node}上的 kubelet 还没有在 API 服务器上注册节点",
                node = node
            )
        } else {
            phrase!(
                "The kubelet on {node} cannot reach {server}: {how}",
                "{node}上的 kubelet 连不上 {server}：{how}",
                node = node,
                server = server,
                how = how
            )
        })
        .confidence(if how.is_empty() { Confidence::Possible } else { Confidence::Likely })
        .about(&host)
        .why(if deleted {
            phrase!(
                "The Node object does not exist: it was deleted, or the kubelet was not allowed to create it (on EKS, the node's \
                role is missing from aws-auth and the access entries).",
                "API 服务器上没有这个 Node：它被删除了，或 kubelet 无权创建它（在 EKS 上，aws-auth 和访问条目中都没有\
                节点的角色）。",
            )
        } else {
            phrase!(
                "The kubelet is running, but the API server or its load balancer is not responding. On a control-plane node, \
                this kubelet starts the API server from /etc/kubernetes/manifests. `node not found` is only a symptom: the \
                kubelet cannot read its Node.",
                "kubelet 在运行，但 API 服务器或它前面的负载均衡器没有应答。在控制平面节点上，API 服务器正是由该 \
                kubelet 从 /etc/kubernetes/manifests 启动的。`node not found` 只是后果：kubelet 读不到自己的 Node。",
            )
        })
        .fix(if deleted {
            // Source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go, registrationCompleted.
            phrase!(
                "Restart the kubelet, which only registers at startup. If the Node still does not appear, check the kubelet's \
                permissions.",
                "重启 kubelet：它只在启动时注册。如果 Node 仍未出现，请检查 kubelet 的权限。"
            )
        } else {
            phrase!(
                "On a control-plane node, check the etcd log, then the kube-apiserver log, for a crash. On a worker, test the \
                connection to that address.",
                "在控制平面节点上，先后查看 etcd 和 kube-apiserver 的日志，确认是否发生崩溃。在工作节点上，测试到该地址的连接。",
            )
        })
        .run(
            command!("journalctl -u kubelet --no-pager | grep -i 'unable to register' | tail -3")
                .step_on(place, phrase!("the result of the registration attempt", "注册的结果")),
        )
        .run(
            command!("curl -k --max-time 5 https://{url}/livez", url)
                .step_on(place, phrase!("does that address respond?", "该地址是否有应答？")),
        )
        .run(command!("crictl ps -a --name 'kube-apiserver|etcd'").step_on(
            place,
            phrase!(
                "on a control-plane node: which of the two has exited? Then run `crictl logs ID`",
                "在控制平面节点上：两者中哪个已退出？再执行 `crictl logs ID`"
            ),
        ))
        .proof(evidence),
    ]
}

/// Whether the API server answered that kubelet and rejected its credentials.
fn refused(cluster: &Cluster, fact: &LogFact) -> bool {
    let same = |it: &&LogFact| it.last_span.source == fact.last_span.source && it.name == fact.name && it.program == fact.program;
    cluster.logs.iter().filter(same).any(|it| it.message.ends_with("Unauthorized"))
}
