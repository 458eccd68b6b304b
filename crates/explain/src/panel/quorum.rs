//! Explains the etcd quorum: which members are alive, how many are needed, and what one more failure or a repair would change.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::pod_line;
use porthole_model::topology::{EtcdLayout, Presence, Quorum};

use crate::panel::draft::Draft;
use crate::panel::sentences;

/// Explains the quorum.
pub(crate) fn quorum(draft: &mut Draft<'_>) {
    let cluster = draft.cluster();
    let layout = sentences::etcd_layout(cluster.topology.etcd);
    draft.article("quorum");
    draft.add_findings_of_rules(&ObjectRef::cluster(), "etcd-");
    if let Some(Quorum { members, alive, needed }) = cluster.topology.quorum {
        let count = phrase!(
            "{alive} of {members} up, {needed} needed",
            "{members} 个成员存活 {alive} 个，需要 {needed} 个",
            alive = alive,
            members = members,
            needed = needed
        );
        draft.title(phrase!("etcd quorum", "etcd 法定人数"), sentences::join_with_dots([count, layout]));
        draft.add_sentence(phrase!(
            "etcd should have one member per control-plane node, {members} in total. Quorum requires {needed}.",
            "{members} 个控制平面节点应有 {members} 个成员。{members} 的过半数是 {needed}。",
            members = members,
            needed = needed
        ));
    } else {
        draft.title(phrase!("etcd quorum", "etcd 法定人数"), layout);
        draft.add_sentence(cannot_count(cluster.topology.etcd));
    }
    members(draft);
    for member in &cluster.topology.control_plane {
        if let Presence::Absent { expected, .. } = &member.etcd {
            draft.add_findings(expected);
        }
    }
    let first = cluster.topology.control_plane.iter().find_map(|it| it.etcd.pod());
    if let Some(pod) = first {
        let (folder, ca, own) = if sentences::is_rke2(cluster) {
            ("/var/lib/rancher/rke2/server/tls/etcd", "server-ca", "server-client")
        } else {
            ("/etc/kubernetes/pki/etcd", "ca", "server")
        };
        draft.suggest(
            command!(
                "kubectl -n kube-system exec {name} -- etcdctl --endpoints=https://127.0.0.1:2379 \
                --cacert={folder}/{ca}.crt --cert={folder}/{own}.crt --key={folder}/{own}.key member list -w table",
                name = pod.name,
                folder,
                ca,
                own
            )
            .step(phrase!("the member list reported by etcd", "etcd 自己的成员列表")),
        );
    } else {
        draft.suggest(
            command!("kubectl get pods -n kube-system -o wide")
                .step(phrase!("the etcd Pods, if they run as Pods", "etcd 的 Pod（如果它以 Pod 方式运行）")),
        );
    }
}

/// Adds what every part of etcd shows: its members, the quorum, and what would change it.
pub(crate) fn members(draft: &mut Draft<'_>) {
    let cluster = draft.cluster();
    for member in &cluster.topology.control_plane {
        match &member.etcd {
            Presence::Seen(id) => {
                let Some(pod) = cluster.pods.get(id) else { continue };
                let note = match pod.is_ready() {
                    Some(true) => phrase!("the member on {node} is ready", "{node} 上的成员就绪", node = member.node),
                    Some(false) => phrase!("the member on {node} is not ready", "{node} 上的成员未就绪", node = member.node),
                    None => phrase!("the member on {node} exists", "{node} 上的成员存在", node = member.node),
                };
                draft.add_evidence(pod_line(pod), note);
            }
            Presence::Absent { list, .. } => {
                draft.add_evidence(*list, phrase!("no member is listed on {node}", "列表中没有 {node} 上的成员", node = member.node));
            }
            Presence::NotShown => {}
        }
    }
    let Some(quorum) = cluster.topology.quorum else { return };
    draft.add_sentence(sentences::quorum(quorum));
    for sentence in futures(quorum) {
        draft.what_if(sentence);
    }
}

/// What works now, with one more member lost, and with all restored.
fn futures(now: Quorum) -> Vec<Phrase> {
    let Quorum { members, alive, .. } = now;
    let mut scenarios = vec![future(&phrase!("Now", "现在"), now)];
    if alive > 0 {
        scenarios.push(future(&phrase!("After one more failure", "再失去一个"), Quorum::new(members, alive - 1)));
    }
    if alive < members {
        scenarios.push(future(&phrase!("With all members restored", "全部恢复"), Quorum::new(members, members)));
    }
    scenarios
}

fn future(when: &Phrase, quorum: Quorum) -> Phrase {
    let Quorum { members, alive, .. } = quorum;
    let does = match (quorum.has_majority(), quorum.failure_tolerance()) {
        (false, _) => phrase!("no leader, no writes; existing containers keep running", "没有领导者，无法写入；已运行的容器继续运行"),
        (true, 0) => phrase!("reads and writes work, but no further failure is tolerated", "读写正常，但一个都不能再少"),
        (true, 1) => phrase!("reads and writes work; tolerates one failure", "读写正常，还可以失去一个"),
        (true, spare) => phrase!("reads and writes work; tolerates {spare} failures", "读写正常，还可以失去 {spare} 个", spare = spare),
    };
    sentences::phrase_of(
        format!("{}: {alive} of {members} members: {}.", when.en, does.en),
        format!("{}：{members} 个成员中有 {alive} 个，{}。", when.zh, does.zh),
    )
}

fn cannot_count(layout: EtcdLayout) -> Phrase {
    match layout {
        EtcdLayout::External => phrase!(
            "etcd does not run as Pods in this cluster, so its members do not appear in Pod lists.",
            "etcd 不以本集群的 Pod 运行，无法从 Pod 列表统计成员。"
        ),
        EtcdLayout::Stacked | EtcdLayout::Unknown => phrase!(
            "To count the members, paste the node list and the full list of Pods in `kube-system`.",
            "要统计成员，请粘贴节点列表和 `kube-system` 中 Pod 的完整列表。"
        ),
    }
}
