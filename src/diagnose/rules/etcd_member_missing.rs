//! A control-plane node has no etcd pod, while the others have one.

use crate::base::span::Span;
use crate::diagnose::rule::prelude::*;
use crate::diagnose::typed_command::{is_same_host, node_of_host};
use crate::model::query::pods::{list_names, pod_line};
use crate::model::topology::{ControlPlaneNode, EtcdLayout, Presence};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "One control-plane node has no etcd pod, unlike the others.",
        "某个控制平面节点上没有 etcd Pod，而其他控制平面节点上都有。"
    ),
    needs: "kubectl get pods -n kube-system",
    check,
    explains: &[
        Link {
            effect: "apiserver-etcd-local-missing",
            because: |_, cause, effect| {
                (node_of(&cause.subject.name, "etcd-") == node_of(&effect.subject.name, "kube-apiserver-"))
                    .then(|| phrase!("each API server talks only to the etcd on its own node", "每个 API 服务器只连接本节点上的 etcd"))
            },
        },
        Link {
            effect: "apiserver-crashloop",
            because: |_, cause, effect| {
                (node_of(&cause.subject.name, "etcd-") == node_of(&effect.subject.name, "kube-apiserver-"))
                    .then(|| phrase!("an API server without its etcd cannot start", "没有 etcd，API 服务器就无法启动"))
            },
        },
        Link {
            effect: "etcd-quorum-at-risk",
            because: |_, _, _| Some(phrase!("a missing member counts against the quorum", "缺失的成员仍计入法定人数的总数")),
        },
        Link {
            effect: "etcd-quorum-lost",
            because: |_, _, _| Some(phrase!("a missing member counts against the quorum", "缺失的成员仍计入法定人数的总数")),
        },
    ],
    story,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    if cluster.topology.etcd != EtcdLayout::Stacked {
        return Vec::new();
    }
    let of_member = |member: &ControlPlaneNode| {
        let open = finding(cluster, member)?;
        Some(match missing_manifest(cluster, &member.node) {
            Some(listing) => without_manifest(cluster, &member.node, listing, open),
            None => open,
        })
    };
    cluster.topology.control_plane.iter().filter_map(of_member).collect()
}

fn story(cluster: &Cluster, root: &Finding) -> Story {
    let node = node_of(&root.subject.name, "etcd-").unwrap_or_default();
    let manifest_removed =
        phrase!("The etcd manifest was removed. If so, `ls` does not list it.", "etcd 的清单文件被移走：此时 `ls` 看不到它。");
    // The kubelet never evicts static pods. Source: kubernetes/kubernetes pkg/kubelet/eviction/eviction_manager.go.
    let disk_full = phrase!(
        "The disk is full, so the kubelet cannot start the pod. If so, `df -h` shows 100%.",
        "磁盘已满，kubelet 无法启动该 Pod：此时 `df -h` 显示 100%。",
    );
    let member_removed = phrase!(
        "The member was removed deliberately. If so, `etcdctl member list` does not include {node}.",
        "该成员是被有意移除的：此时 `etcdctl member list` 中没有 {node}。",
        node = node,
    );
    let has_lost_manifest = missing_manifest(cluster, node).is_some();
    // Removing a member on purpose also removes its manifest, but does not leave a failing API server behind.
    let alternatives = [
        (manifest_removed, has_lost_manifest || has_run(cluster, node, "manifests")),
        (disk_full, has_lost_manifest || has_run(cluster, node, "df -")),
        (member_removed, has_lost_manifest && root.severity == Severity::Critical),
    ];
    let open = alternatives.into_iter().filter(|(_, is_settled)| !is_settled).map(|(alternative, _)| alternative);
    Story { still_works: still_works(cluster), alternatives: open.collect(), ..Story::default() }
}

/// Whether a line was printed on that node: by its prompt, or else because no other node lacks etcd.
fn is_from(cluster: &Cluster, node: &str, line: Span) -> bool {
    let host = cluster.provenance.origin(line).and_then(|origin| node_of_host(cluster, origin.host.as_deref()));
    let mut without_etcd = cluster.topology.control_plane.iter().filter(|it| matches!(it.etcd, Presence::Absent { .. }));
    host.map_or_else(|| without_etcd.all(|it| it.node == node), |host| is_same_host(host, node))
}

/// Whether the text has output of `ls` or `df` from that node, below a command with this word. Of two calls in one line, all output
/// is recorded for the first program.
fn has_run(cluster: &Cluster, node: &str, word: &str) -> bool {
    let has_word = |line: Span| cluster.provenance.origin(line).is_some_and(|origin| origin.command.contains(word));
    cluster.programs.iter().any(|it| matches!(it.value.as_str(), "ls" | "df") && has_word(it.span) && is_from(cluster, node, it.span))
}

/// The listing of the node's static pod manifests, if it lacks that of etcd.
fn missing_manifest(cluster: &Cluster, node: &str) -> Option<Span> {
    let listings = cluster.logs.iter().filter(|fact| fact.program.as_deref() == Some("ls") && is_from(cluster, node, fact.last_span));
    listings.filter(|fact| fact.meaning().is_some_and(|it| it.entry.id == "etcd-manifest-missing")).map(|fact| fact.last_span).next()
}

/// The finding once the listing has shown the cause. Nothing is left to check, so it has no commands.
fn without_manifest(cluster: &Cluster, node: &str, listing: Span, open: Finding) -> Finding {
    let note = phrase!("the manifests on {node} do not include etcd.yaml", "{node} 上的清单文件：其中没有 etcd.yaml", node = node);
    let path = manifests_directory(cluster);
    Finding {
        confidence: Confidence::Certain,
        title: phrase!(
            "etcd is missing on {node}: its manifest etcd.yaml is gone",
            "{node} 上缺少 etcd：清单文件 etcd.yaml 不存在",
            node = node
        ),
        why: phrase!(
            "The kubelet runs etcd as a static pod only while `{path}/etcd.yaml` exists. The directory contains the API \
            server's manifest, but not etcd's.",
            "只有 `{path}/etcd.yaml` 存在时，kubelet 才会以静态 Pod 运行 etcd。该目录中有 API 服务器的清单文件，却没有这一份。",
            path = path,
        ),
        fix: phrase!(
            "Restore etcd.yaml to {path} on {node}, either from a backup or from another control-plane node with the node name \
            and addresses changed. The kubelet then starts etcd.",
            "在 {node} 的 {path} 中恢复 etcd.yaml：从备份恢复，或从其他控制平面节点复制并替换节点名和地址，kubelet 随后会启动 \
            etcd。",
            path = path,
            node = node,
        ),
        next: Vec::new(),
        evidence: open.evidence.clone().and(listing, note).led_by(listing),
        ..open
    }
}

fn is_rke2(cluster: &Cluster) -> bool {
    cluster.distribution.as_ref().is_some_and(|it| it.value == "rke2")
}

fn manifests_directory(cluster: &Cluster) -> &'static str {
    if is_rke2(cluster) { "/var/lib/rancher/rke2/agent/pod-manifests" } else { "/etc/kubernetes/manifests" }
}

fn node_of<'a>(pod: &'a str, prefix: &str) -> Option<&'a str> {
    pod.strip_prefix(prefix)
}

fn finding(cluster: &Cluster, member: &ControlPlaneNode) -> Option<Finding> {
    let Presence::Absent { expected, list } = &member.etcd else { return None };
    let node = member.node.as_str();
    let total = cluster.topology.control_plane.len();
    let siblings: Vec<_> = cluster.topology.control_plane.iter().filter_map(|it| cluster.pods.get(it.etcd.pod()?)).collect();
    let api_server = member.api_server.pod().and_then(|id| cluster.pods.get(id));
    let failing = api_server.filter(|pod| pod.is_ready() == Some(false));
    let is_listed = cluster.scope.covering(&Kind::Pod, Some("kube-system")).is_some_and(|it| it.command_seen);
    let (sibling, others) = siblings.split_first()?;
    let note = phrase!("an existing member; {node} has none", "已有的成员；{node} 上没有", node = node);
    let mut evidence = others
        .iter()
        .fold(Proof::new(pod_line(sibling), note), |proof, pod| proof.and(pod_line(pod), phrase!("an existing member", "已有的成员")));
    evidence = evidence.and(
        *list,
        phrase!(
            "the full kube-system list: {n} etcd ‹pod|pods› for {total} control-plane nodes",
            "kube-system 的完整列表：{total} 个控制平面节点只有 {n} 个 etcd Pod",
            n = siblings.len(),
            total = total
        ),
    );
    if let Some(seen) = cluster.nodes.get(node).and_then(|it| it.roles_seen) {
        evidence = evidence.and(seen, phrase!("{node} is a control-plane node", "{node} 是控制平面节点", node = node));
    }
    if let Some(pod) = failing {
        evidence = evidence.and(pod_line(pod), phrase!("the API server on the same node is failing", "同一节点上的 API 服务器也在失败"));
    }
    // With a healthy API server, the node may have no member on purpose.
    let (severity, confidence) = match (failing.is_some(), is_listed) {
        (true, true) => (Severity::Critical, Confidence::Likely),
        (true, false) => (Severity::Critical, Confidence::Possible),
        (false, _) => (Severity::Warning, Confidence::Possible),
    };
    Some(
        Finding::with_severity(severity, phrase!("etcd is missing on {node}", "{node} 上缺少 etcd", node = node))
            .confidence(confidence)
            .about(expected)
            .also(vec![crate::model::object_ref::ObjectRef::node(node)])
            .why(phrase!(
                "{total} control-plane nodes should have {total} etcd members, but the list shows {n} ({which}). The list is \
                unfiltered, so `{pod}` should appear in it.",
                "{total} 个控制平面节点应有 {total} 个 etcd 成员，但列表中只有 {n} 个（{which}）。该列表没有经过过滤，如\
                果 `{pod}` 存在，就会列出来。",
                total = total,
                n = siblings.len(),
                which = list_names(siblings.iter().map(|pod| pod.id.name.as_str())),
                pod = expected.name,
            ))
            .fix(phrase!(
                "Check the disk, the manifest and the kubelet log on {node} to find out why etcd is not running. Restore the \
                manifest if it is missing.",
                "在 {node} 上查明 kubelet 为什么没有运行 etcd：检查磁盘、清单文件和 kubelet 日志。如果清单文件丢失，将其恢复。",
                node = node,
            ))
            .last_resort(LastResort::if_down(
                "etcd",
                phrase!(
                    "If the data directory is gone, or etcd no longer lists the member, remove the member and rejoin the node instead.",
                    "如果该成员的数据目录已丢失，或 etcd 的成员列表中已没有它，则应移除该成员并让节点重新加入。"
                ),
            ))
            .steps(steps(cluster, node))
            .proof(evidence),
    )
}

fn steps(cluster: &Cluster, node: &str) -> Vec<Step> {
    // The paths of RKE2, and those of kubeadm.
    let (ca, pair) = if is_rke2(cluster) {
        ("/var/lib/rancher/rke2/server/tls/etcd/server-ca", "/var/lib/rancher/rke2/server/tls/etcd/server-client")
    } else {
        ("/etc/kubernetes/pki/etcd/ca", "/etc/kubernetes/pki/etcd/server")
    };
    let manifests = manifests_directory(cluster);
    let mut steps = vec![
        command!("ls -l {manifests}; df -h", manifests)
            .step_on(node, phrase!("whether the manifest exists and the disk is full", "清单文件在吗？磁盘满了吗？")),
        command!("crictl ps -a --name etcd")
            .step_on(node, phrase!("whether the kubelet tried to start etcd", "kubelet 是否尝试启动过 etcd？")),
        command!("journalctl -u kubelet --since '1 hour ago' | grep -i etcd")
            .step_on(node, phrase!("kubelet log lines about etcd", "kubelet 对此的记录")),
    ];
    if let Some(pod) = cluster.topology.control_plane.iter().find_map(|it| it.etcd.pod()) {
        let command = command!(
            "kubectl -n kube-system exec {name} -- etcdctl --cacert={ca}.crt --cert={pair}.crt --key={pair}.key member list -w table",
            name = pod.name,
            ca,
            pair
        );
        steps.push(command.step(phrase!("whether etcd still lists {node} as a member", "etcd 是否仍把 {node} 算作成员？", node = node)));
    }
    steps
}

/// Why kubectl still works: the remaining API servers, each with its own member.
fn still_works(cluster: &Cluster) -> Vec<crate::base::i18n::Phrase> {
    let ready = cluster
        .topology
        .control_plane
        .iter()
        .filter_map(|it| cluster.pods.get(it.api_server.pod()?))
        .filter(|pod| pod.is_ready() == Some(true))
        .count();
    let total = cluster.topology.control_plane.len();
    if ready == 0 {
        return Vec::new();
    }
    let mut res = vec![if let Some(endpoint) = cluster.endpoints.first() {
        phrase!(
            "kubectl still works: {ready} of {total} API servers are responding behind {host}, each with a healthy local etcd.",
            "kubectl 仍然可用：{host} 背后的 {total} 个 API 服务器中有 {ready} 个能够应答，各自节点上的 etcd 都正\
            常。",
            ready = ready,
            total = total,
            host = endpoint.value.host,
        )
    } else {
        phrase!(
            "kubectl still works: {ready} of {total} API servers are ready.",
            "kubectl 仍然可用：{total} 个 API 服务器中有 {ready} 个就绪。",
            ready = ready,
            total = total,
        )
    }];
    res.push(phrase!(
        "Running pods are unaffected: they do not depend on this API server.",
        "已在运行的 Pod 不受影响：它们不依赖这个 API 服务器。"
    ));
    res
}
