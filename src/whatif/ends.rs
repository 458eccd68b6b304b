//! What is said of pods whose node is lost, by what becomes of them.

use crate::diagnose::command::command;
use crate::diagnose::finding::Step;
use crate::diagnose::queries::list_names;
use crate::i18n::Phrase;
use crate::order;
use crate::phrase;
use crate::whatif::left::{End, Left, names};
use crate::whatif::room::Why;
use crate::whatif::situation::Situation;
use crate::whatif::{Fate, sources};

/// What is said of pods that fare alike.
pub struct Told {
    /// What becomes of them.
    pub what: Phrase,
    /// The rule behind it; empty where it is that of all pods on such a node.
    pub rule: Phrase,
    /// Where it is written down.
    pub source: &'static str,
    /// What somebody must do.
    pub act: Phrase,
    /// The command for it.
    pub run: Option<Step>,
    /// The same for a picture.
    pub fate: Fate,
}

/// That of some pods with one end.
pub fn told(s: &Situation<'_>, end: End<'_>, pods: &[&Left<'_>], nodes: &[&str], unsure: bool) -> Told {
    let all = names(pods.iter().map(|it| it.pod));
    let on = list_names(nodes.iter().copied());
    let plain = |what, fate| Told { what, rule: Phrase::default(), source: sources::TAINTS, act: Phrase::default(), run: None, fate };
    match end {
        End::Moves(_) => {
            let to = order::set(pods.iter().filter_map(|it| if let End::Moves(node) = it.end { Some(node) } else { None }));
            let to = list_names(to.iter().copied());
            plain(
                if unsure {
                    phrase!(
                        "{all}: new pods start, if there is room on {to}.",
                        "{all}：如果 {to} 有空间，则启动新的 Pod。",
                        all = all,
                        to = to
                    )
                } else {
                    phrase!("{all}: new pods start. There is room on {to}.", "{all}：启动新的 Pod。{to} 有足够的空间。", all = all, to = to)
                },
                Fate::Replaced,
            )
        }
        End::NotShown => {
            plain(phrase!("{all}: deleted, and most likely replaced.", "{all}：被删除，很可能会被替换。", all = all), Fate::Replaced)
        }
        End::NoRoom(why) => Told {
            source: sources::SCHEDULING,
            act: phrase!("Add a node, or make room on the others.", "增加节点，或在其他节点上腾出空间。"),
            ..plain(
                phrase!("{all}: new pods stay Pending: {why}.", "{all}：新的 Pod 停在 Pending：{why}。", all = all, why = because(why)),
                Fate::Stuck,
            )
        },
        End::Job => Told {
            rule: phrase!("A lost pod counts against the `backoffLimit` of its Job.", "失去的 Pod 计入 Job 的 `backoffLimit`。"),
            source: sources::JOBS,
            ..plain(phrase!("{all}: the Job starts a new pod.", "{all}：Job 启动新的 Pod。", all = all), Fate::Replaced)
        },
        End::Held => Told {
            rule: phrase!(
                "A volume for one node is released when the old pod is gone. Only its kubelet could say so.",
                "只能挂载到单个节点的卷，要等旧 Pod 消失后才会释放，而这只有该节点的 kubelet 能报告。"
            ),
            source: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/attachdetach/attach_detach_controller.go",
            act: act(s, &on),
            run: release(s, nodes),
            ..plain(
                phrase!(
                    "{all}: new pods hang in ContainerCreating. Their volumes stay attached to {on}.",
                    "{all}：新的 Pod 停在 ContainerCreating，因为卷仍挂载在 {on} 上。",
                    all = all,
                    on = on
                ),
                Fate::Stuck,
            )
        },
        End::Waits => Told {
            rule: phrase!(
                "A StatefulSet never runs two pods of one name, so it waits until the old one is certainly gone.",
                "StatefulSet 绝不会同时运行两个同名的 Pod，因此会等到旧 Pod 确定消失。"
            ),
            source: sources::FORCE,
            act: act(s, &on),
            run: release(s, nodes),
            ..plain(
                phrase!(
                    "{all}: no new pods. The old ones stay in Terminating.",
                    "{all}：不会有新的 Pod。旧 Pod 停在 Terminating。",
                    all = all
                ),
                Fate::Stuck,
            )
        },
        End::Local => Told {
            rule: phrase!("A local volume can be used on its own node only.", "本地卷只能在所在节点上使用。"),
            source: sources::VOLUMES,
            act: phrase!("Bring {on} back. If the disks are lost, restore a backup.", "恢复 {on}。如果磁盘已丢失，则从备份恢复。", on = on),
            ..plain(
                phrase!(
                    "{all}: no pods elsewhere. Their data is on the disks of {on}.",
                    "{all}：无法在其他节点运行，数据在 {on} 的磁盘上。",
                    all = all,
                    on = on
                ),
                Fate::Stuck,
            )
        },
        End::Bare => Told {
            rule: phrase!("Only a controller replaces a pod, and these have none.", "只有控制器会替换 Pod，而它们没有控制器。"),
            source: sources::PODS,
            act: phrase!("Create them again, better as a Deployment.", "重新创建，最好改用 Deployment。"),
            ..plain(phrase!("{all}: deleted, and nobody starts them again.", "{all}：被删除，且不会重新启动。", all = all), Fate::Stuck)
        },
        End::Stays => Told {
            rule: phrase!("They tolerate an unreachable node without a limit.", "它们无限期容忍不可达的节点。"),
            act: phrase!("Bring {on} back, or delete the pods.", "恢复 {on}，或删除这些 Pod。", on = on),
            ..plain(
                phrase!("{all}: no new pods. These stay where they are.", "{all}：不会有新的 Pod，它们留在原处。", all = all),
                Fate::Stuck,
            )
        },
        End::Bound => Told {
            rule: phrase!(
                "DaemonSet pods and static pods tolerate an unreachable node without a limit.",
                "DaemonSet 的 Pod 和静态 Pod 无限期容忍不可达的节点。"
            ),
            source: sources::DAEMON_SETS,
            ..plain(
                phrase!(
                    "{all}: these belong to {on}. They are not replaced, and stay listed as Running.",
                    "{all}：属于 {on}。它们不会被替换，并一直显示为 Running。",
                    on = on,
                    all = all
                ),
                Fate::Out,
            )
        },
    }
}

fn because(why: Why) -> Phrase {
    match why {
        Why::NoNode => phrase!("no other node is ready", "没有其他就绪的节点"),
        Why::Taints => phrase!("the other nodes have taints", "其他节点有污点"),
        Why::Labels => phrase!("no other node has the labels that they ask for", "其他节点都没有所要求的标签"),
        Why::Apart => phrase!("every other node has such a pod already", "其他节点上都已有同类 Pod"),
        Why::Full => phrase!("the other nodes have too little free CPU, memory or places", "其他节点剩余的 CPU、内存或 Pod 数不足"),
    }
}

/// What a person must make sure of before pods and volumes are released.
fn act(s: &Situation<'_>, nodes: &str) -> Phrase {
    if s.cut.is_empty() {
        phrase!(
            "Make sure that {nodes} is off, then say so: all of this moves within a minute.",
            "确认 {nodes} 已关机，然后声明：一分钟内就会全部迁移。",
            nodes = nodes
        )
    } else {
        phrase!(
            "Switch {nodes} off first, since the containers there still write. Then say so.",
            "先关闭 {nodes}，因为那里的容器仍在写入。然后声明。",
            nodes = nodes
        )
    }
}

/// Says that machines are off. Source: kubernetes.io, "Non-graceful node shutdown handling": beta in 1.26, stable in 1.28.
fn release(s: &Situation<'_>, nodes: &[&str]) -> Option<Step> {
    let node = nodes.first()?;
    let purpose = phrase!("only once the machine is certainly off", "仅在确认机器已关机之后执行");
    Some(if s.known.times.minor.is_some_and(|it| it < 26) {
        command!("kubectl delete node {node}", node).step(purpose)
    } else {
        command!("kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", node).step(purpose)
    })
}
