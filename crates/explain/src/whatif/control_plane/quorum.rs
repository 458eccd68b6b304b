//! Describes the effects of a failure on etcd and the API servers.

use porthole_base::CHECKED;
use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::list_names;
use porthole_model::topology::{EtcdLayout, Quorum};

use crate::whatif::control_plane::datastore::Datastore;
use crate::whatif::situation::Situation;
use crate::whatif::timing::{LEADER_EXITS, SERVER_LEAVES};
use crate::whatif::{Course, Fate, Moment, sources};

/// Why writes fail, as a sentence.
pub(crate) fn why(s: &Situation<'_>) -> Phrase {
    match s.control.quorum {
        Some((_, Quorum { members: 1, alive: 0, .. })) => phrase!("The only etcd member is lost.", "唯一的 etcd 成员已失效。"),
        Some((_, after)) if !after.has_majority() => phrase!(
            "etcd has lost quorum: {alive} of {members} members left, {needed} required.",
            "etcd 的 {members} 个成员只剩 {alive} 个，而需要 {needed} 个。",
            alive = after.alive,
            members = after.members,
            needed = after.needed
        ),
        _ => phrase!("No API server is available.", "已没有可用的 API Server。"),
    }
}

/// Adds the moments for a control plane without quorum or without an API server.
pub(crate) fn describe_outage(s: &Situation<'_>, course: &mut Course) {
    let control = &s.control;
    let lost: Vec<&str> =
        s.known.cluster.topology.control_plane.iter().map(|it| it.node.as_str()).filter(|it| lost_member(s, it)).collect();
    let already = control.quorum.is_some_and(|(before, _)| !before.has_majority());
    let what = if already {
        phrase!("{why} Writes were already failing before this.", "{why}此前就已如此：无法写入任何内容。", why = why(s))
    } else {
        phrase!("{why} All writes fail, and kubectl returns errors.", "{why}此后无法写入任何内容，kubectl 会报错。", why = why(s))
    };
    let datastore = Datastore::of(s);
    let act = datastore.recovery(&list_names(lost.iter().copied()));
    let source = if datastore == Datastore::Etcd { sources::ETCD } else { sources::COMPONENTS };
    let members = s.known.cluster.topology.control_plane.iter();
    let rest = members.filter(|it| !lost.contains(&it.node.as_str())).flat_map(|it| it.components()).filter_map(|it| it.pod());
    let stopped = s.known.cluster.topology.control_plane.iter().filter(|it| lost.contains(&it.node.as_str()));
    let moment = Moment::new((0, 0), what, datastore.rule(), source)
        .touch(stopped.flat_map(|it| [&it.etcd, &it.api_server]).filter_map(|it| it.pod()), Fate::Stopped)
        .touch(rest, Fate::Stuck);
    course.moments.push(if lost.is_empty() { moment } else { moment.act(act) });
    let planes = &s.known.cluster.topology.control_plane;
    let is_off = !planes.is_empty() && planes.iter().all(|it| s.off.contains(it.node.as_str()));
    let rule = if is_off {
        phrase!("They run on the machines that lost power.", "它们运行在断电的机器上。")
    } else {
        phrase!(
            "A leader exits if it cannot renew its Lease within {n} s.",
            "领导者在 {n} 秒内无法续约 Lease 就会退出。",
            n = LEADER_EXITS.0
        )
    };
    course.moments.push(Moment::new(
        if is_off { (0, 0) } else { LEADER_EXITS },
        phrase!(
            "The scheduler and all controllers stop. Nodes are not marked NotReady, pods are not replaced, and Service endpoints are not updated.",
            "调度器和所有控制器停止工作。因此不会有节点被标记为 NotReady，不会有 Pod 被迁移或替换，Service 也得不到 Pod 失效的消息。"
        ),
        rule,
        sources::LEASES,
    ));
    course.works.push(phrase!(
        "Containers on the other nodes keep running, and the kubelets restart any that crash.",
        "其他节点上的容器继续运行；容器崩溃时由 kubelet 重启。"
    ));
    course.works.push(phrase!("Services keep their last known endpoints.", "Service 继续使用最后一次得到的端点。"));
}

/// Whether the etcd member or the API server of that node is lost.
fn lost_member(s: &Situation<'_>, node: &str) -> bool {
    let stops = s.failures.iter().any(|it| it.of == node && matches!(it.what, crate::whatif::failure::What::Etcd));
    stops || s.off.contains(node) || s.cut.contains(node) || s.control.server_lost(node)
}

/// Adds the moments for a control plane that keeps quorum and at least one API server.
pub(crate) fn describe_degraded(s: &Situation<'_>, course: &mut Course) {
    let control = &s.control;
    let topology = &s.known.cluster.topology;
    let hit = s.off.iter().chain(&s.cut).any(|node| topology.control_plane.iter().any(|it| it.node == *node));
    if let Some((before, after)) = control.quorum.filter(|(before, after)| after.alive < before.alive) {
        let Quorum { members, alive, needed } = after;
        let last = after.failure_tolerance() == 0;
        let rest = topology.control_plane.iter().filter(|it| !lost_member(s, &it.node)).filter_map(|it| it.etcd.pod());
        let gone: Vec<&ObjectRef> =
            topology.control_plane.iter().filter(|it| lost_member(s, &it.node)).filter_map(|it| it.etcd.pod()).collect();
        let what = if last {
            phrase!(
                "etcd keeps quorum with {alive} of {members} members. It needs {needed}, so it cannot tolerate another failure.",
                "etcd 以 {members} 个成员中的 {alive} 个继续工作。它需要 {needed} 个，因此不能再失去任何一个。",
                alive = alive,
                members = members,
                needed = needed
            )
        } else {
            phrase!(
                "etcd keeps quorum with {alive} of {members} members.",
                "etcd 以 {members} 个成员中的 {alive} 个继续工作。",
                alive = alive,
                members = members
            )
        };
        let rule = phrase!(
            "If the leader failed, writes pause for a second or two while the other members elect a new one.",
            "如果失去的是领导者，其余成员会重新选举。这需要一两秒，期间无法写入。"
        );
        let moment = Moment::new((0, 2), what, rule, sources::ETCD).touch(gone, Fate::Stopped);
        course.moments.push(if last { moment.touch(rest, Fate::Weaker) } else { moment });
        assert!(!CHECKED || before.has_majority(), "a lost majority does not come back");
    } else if hit && Datastore::of(s) == Datastore::Sql {
        course.assume(phrase!("The external database of the k3s servers stays available.", "k3s 服务器的外部数据库仍然可用。"), None);
    } else if hit && control.quorum.is_none() && topology.etcd != EtcdLayout::External {
        let ask = command!("kubectl get pods -n kube-system -o wide").step(phrase!("the etcd members", "etcd 的成员"));
        course.assume(
            phrase!("etcd keeps quorum. The paste does not show its members.", "etcd 仍有过半数成员：文本中没有显示它的成员。"),
            Some(ask),
        );
    }
    let lost: Vec<&str> = control.servers.0.iter().copied().filter(|it| control.server_lost(it)).collect();
    if !lost.is_empty() {
        let pods = topology.control_plane.iter().filter(|it| lost.contains(&it.node.as_str())).filter_map(|it| it.api_server.pod());
        course.moments.push(
            Moment::new(
                SERVER_LEAVES,
                phrase!(
                    "The `kubernetes` Service drops the API server on {nodes}. Until then, some API requests from pods fail.",
                    "Service `kubernetes` 不再指向 {nodes} 上的 API Server。在此之前，Pod 对 API 的部分请求会失败。",
                    nodes = list_names(lost.iter().copied())
                ),
                phrase!(
                    "Each API server renews its endpoint every 10 s. An endpoint expires after 15 s, and another server then removes it.",
                    "每个 API Server 每 10 秒更新一次自己的记录。记录 15 秒后过期，由下一个检查的服务器移除。"
                ),
                "https://github.com/kubernetes/kubernetes/blob/master/pkg/controlplane/reconcilers/lease.go",
            )
            .touch(pods, Fate::Out),
        );
    }
    if s.known.cluster.topology.control_plane.is_empty() {
        course.assume(
            phrase!("The control plane stays available. The paste does not show it.", "控制平面继续工作：文本中没有显示它。"),
            None,
        );
    }
}
