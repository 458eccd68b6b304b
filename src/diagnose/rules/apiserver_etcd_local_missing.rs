//! An API server fails because it uses only the etcd on its own node, and that node has none.

use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::{pod_line, pods_of};
use crate::model::topology::Presence;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An API server is failing because its node has no etcd.", "API 服务器失败，因为所在节点没有 etcd。"),
    needs: "kubectl get pods -n kube-system; kubectl describe pod kube-apiserver-…",
    check,
    explains: &[Link { effect: "apiserver-crashloop", because: SAME }, Link { effect: "apiserver-etcd-unreachable", because: SAME }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let Some((shown, servers)) = pods_of(cluster, Role::ApiServer).find_map(|pod| Some((pod, pod.flag("etcd-servers")?))) else {
        return Vec::new();
    };
    if !servers.value.split(',').all(|url| url.contains("//127.0.0.1:") || url.contains("//localhost:")) {
        return Vec::new();
    }
    let mut res = Vec::new();
    for member in &cluster.topology.control_plane {
        let (Presence::Seen(id), Presence::Absent { list, .. }) = (&member.api_server, &member.etcd) else { continue };
        let Some(pod) = cluster.pods.get(id).filter(|pod| pod.is_ready() == Some(false)) else { continue };
        let address = servers.value.replace("https://", "").replace("http://", "");
        let same = shown.id == *id;
        let note = if same {
            phrase!("its command lists only the local etcd", "它的命令：只连接本地 etcd")
        } else {
            phrase!("the command of {name} lists only the local etcd", "{name} 的命令：只连接本地 etcd", name = shown.id.name)
        };
        let mut evidence = Proof::new(servers.span, note);
        evidence = evidence
            .and(pod_line(pod), phrase!("the failing API server", "失败的 API 服务器"))
            .and(*list, phrase!("no etcd pod on {node} in this list", "此列表中 {node} 上没有 etcd Pod", node = member.node));
        res.push(
            Finding::critical(phrase!(
                "The API server on {node} has no etcd at {address}",
                "{node} 上的 API 服务器在 {address} 找不到 etcd",
                node = member.node,
                address = address
            ))
            .likely()
            .about(id)
            .why(phrase!(
                "The API servers run with `--etcd-servers={value}`, so each uses only its local etcd. {node} has none, so its \
                API server is crash-looping.",
                "这个集群的 API 服务器以 `--etcd-servers={value}` 运行：各自只连接本节点的 etcd。{node} 上没有 etcd，所\
                以 API 服务器反复退出。",
                value = servers.value,
                node = member.node,
            ))
            .fix(phrase!(
                "Restore etcd on {node}. The API server then recovers automatically.",
                "恢复 {node} 上的 etcd；之后 API 服务器会自行启动。",
                node = member.node
            ))
            .run(command!("crictl logs --tail 20 $(crictl ps -a -q --name kube-apiserver | head -1)").step_on(
                &member.node,
                phrase!(
                    "\"connection refused\" for {address} confirms the cause",
                    "若看到连接 {address} 被拒绝，即可确认",
                    address = address
                ),
            ))
            .proof(evidence),
        );
    }
    res
}

const SAME: Because = |_, cause, effect| {
    (cause.subject == effect.subject).then(|| phrase!("the API server cannot start without etcd", "没有 etcd，API 服务器无法启动"))
};
