//! Describes each possible outcome for the pods of a lost node.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_diagnose::result::finding::Step;
use porthole_model::query::pods::list_names;

use crate::whatif::left::{End, Left, names};
use crate::whatif::room::Why;
use crate::whatif::situation::Situation;
use crate::whatif::{Fate, sources};

/// The description of a group of pods with the same outcome.
pub(crate) struct Description {
    /// What happens to the pods.
    pub what: Phrase,
    /// The rule that causes it; empty if the general eviction rule applies.
    pub rule: Phrase,
    /// The URL that documents the rule.
    pub source: &'static str,
    /// The required manual action.
    pub act: Phrase,
    /// The commands for that action.
    pub run: Vec<Step>,
    /// How the diagram marks the pods.
    pub fate: Fate,
}

/// Describes pods that share the outcome `end`. `unsure` is set if their placement rests on assumptions.
pub(crate) fn description(s: &Situation<'_>, end: End<'_>, pods: &[&Left<'_>], unsure: bool) -> Description {
    let all = names(pods.iter().map(|it| it.pod));
    let holders: Vec<&str> =
        pods.iter().filter_map(|it| it.pod.node.as_ref()).map(|it| it.value.as_str()).collect::<BTreeSet<_>>().into_iter().collect();
    let on = list_names(holders.iter().copied());
    let plain =
        |what, fate| Description { what, rule: Phrase::default(), source: sources::TAINTS, act: Phrase::default(), run: Vec::new(), fate };
    match end {
        End::Moves(_) => {
            let to: BTreeSet<_> = pods.iter().filter_map(|it| if let End::Moves(node) = it.end { Some(node) } else { None }).collect();
            let to = list_names(to.iter().copied());
            plain(
                if unsure {
                    phrase!(
                        "{all}: new pods start if they fit, for example on {to}.",
                        "{all}：如果可以调度，则启动新的 Pod，例如在 {to}。",
                        all = all,
                        to = to
                    )
                } else {
                    phrase!("{all}: new pods start. They fit on {to}.", "{all}：启动新的 Pod。{to} 有足够的空间。", all = all, to = to)
                },
                Fate::Replaced,
            )
        }
        End::NotShown => {
            plain(phrase!("{all}: deleted and probably replaced.", "{all}：被删除，很可能会被替换。", all = all), Fate::Replaced)
        }
        End::NoRoom(why) => Description {
            source: sources::SCHEDULING,
            act: if why == Why::Volume {
                phrase!(
                    "Bring up a node in the volume's zone, or restore a snapshot in another zone, which loses newer data.",
                    "在卷所在的可用区启动节点，或在其他可用区从快照恢复（会丢失较新的数据）。"
                )
            } else if why == Why::Labels {
                phrase!(
                    "Label a node to match, or relax the node selector or affinity.",
                    "为节点添加匹配的标签，或放宽节点选择器或亲和性。"
                )
            } else {
                phrase!("Add a suitable node, or free up capacity on the others.", "增加合适的节点，或在其他节点上腾出容量。")
            },
            ..plain(
                phrase!("{all}: new pods stay Pending: {why}.", "{all}：新的 Pod 停在 Pending：{why}。", all = all, why = why.phrase()),
                Fate::Stuck,
            )
        },
        End::Job => Description {
            rule: phrase!("A lost pod counts towards the Job's `backoffLimit`.", "失去的 Pod 计入 Job 的 `backoffLimit`。"),
            source: sources::JOBS,
            ..plain(
                phrase!(
                    "{all}: the Job starts a new pod, unless it has reached its `backoffLimit`.",
                    "{all}：Job 启动新的 Pod，除非已达到 `backoffLimit`。",
                    all = all
                ),
                Fate::Replaced,
            )
        },
        End::Unstarted => Description {
            rule: phrase!("A ReadWriteOnce volume attaches to one node at a time.", "ReadWriteOnce 卷同一时间只能挂载到一个节点。"),
            source: sources::ACCESS_MODES,
            act: phrase!(
                "Check the pod's events for a volume that is attached to another node.",
                "查看 Pod 的事件，确认卷是否挂载在其他节点上。"
            ),
            ..plain(
                phrase!(
                    "{all}: already stuck in ContainerCreating. New pods may get stuck too.",
                    "{all}：此前已停在 ContainerCreating，新的 Pod 也可能如此。",
                    all = all
                ),
                Fate::Stuck,
            )
        },
        End::JobWaits | End::Held | End::Waits => Description { act: act(s, &on), run: release(s, &holders), ..waiting(end, &all, &on) },
        End::Local => Description {
            rule: phrase!("A local volume is available only on its own node.", "本地卷只能在所在节点上使用。"),
            source: sources::VOLUMES,
            act: phrase!(
                "Bring {on} back. If the disks are lost, restore from a backup.",
                "恢复 {on}。如果磁盘已丢失，则从备份恢复。",
                on = on
            ),
            ..plain(
                phrase!(
                    "{all}: cannot run elsewhere. The data is on the local disks of {on}.",
                    "{all}：无法在其他节点运行，数据在 {on} 的磁盘上。",
                    all = all,
                    on = on
                ),
                Fate::Stuck,
            )
        },
        End::Bare => Description {
            rule: phrase!("Pods without a controller are not replaced.", "只有控制器会替换 Pod，而它们没有控制器。"),
            source: sources::PODS,
            act: phrase!("Recreate the pods, preferably as a Deployment.", "重新创建，最好改用 Deployment。"),
            ..plain(phrase!("{all}: deleted and not recreated.", "{all}：被删除，且不会重新启动。", all = all), Fate::Stuck)
        },
        End::Stays => Description {
            rule: phrase!("These pods tolerate an unreachable node indefinitely.", "它们无限期容忍不可达的节点。"),
            act: phrase!("Bring {on} back, or delete the pods.", "恢复 {on}，或删除这些 Pod。", on = on),
            ..plain(phrase!("{all}: not evicted, so not replaced.", "{all}：不会被驱逐，因此也不会被替换。", all = all), Fate::Stuck)
        },
        End::Bound => Description {
            rule: phrase!(
                "DaemonSet pods and static pods tolerate an unreachable node indefinitely.",
                "DaemonSet 的 Pod 和静态 Pod 无限期容忍不可达的节点。"
            ),
            source: sources::DAEMON_SETS,
            ..plain(
                phrase!(
                    "{all}: tied to {on}. These pods are not replaced and still show as Running.",
                    "{all}：属于 {on}。它们不会被替换，并一直显示为 Running。",
                    on = on,
                    all = all
                ),
                Fate::Out,
            )
        },
    }
}

/// Pods whose replacement waits until the old pod is confirmed gone.
fn waiting(end: End<'_>, all: &Phrase, on: &str) -> Description {
    let (what, rule, source) = match end {
        End::JobWaits => (
            phrase!(
                "{all}: the Job creates no new pod while the old one is Terminating.",
                "{all}：旧 Pod 处于 Terminating 时，Job 不会创建新的 Pod。",
                all = all
            ),
            phrase!(
                "With a `podFailurePolicy` or `podReplacementPolicy: Failed`, a Job waits until the old pod has fully terminated.",
                "设置了 `podFailurePolicy` 或 `podReplacementPolicy: Failed` 的 Job 会等到旧 Pod 完全终止。"
            ),
            sources::JOBS,
        ),
        End::Held => (
            phrase!(
                "{all}: new pods are stuck in ContainerCreating. Their volumes are still attached to {on}.",
                "{all}：新的 Pod 停在 ContainerCreating，因为卷仍挂载在 {on} 上。",
                all = all,
                on = on
            ),
            phrase!(
                "A ReadWriteOnce volume stays attached until the old pod is gone, which an unreachable kubelet cannot confirm.",
                "ReadWriteOnce 卷要等旧 Pod 消失后才会释放，而不可达的 kubelet 无法确认这一点。"
            ),
            "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/attachdetach/attach_detach_controller.go",
        ),
        _ => (
            phrase!("{all}: no new pods. The old ones stay in Terminating.", "{all}：不会有新的 Pod。旧 Pod 停在 Terminating。", all = all),
            phrase!(
                "A StatefulSet never runs two pods with the same name, so it waits until the old pod is confirmed gone.",
                "StatefulSet 绝不会同时运行两个同名的 Pod，因此会等到旧 Pod 确定消失。"
            ),
            sources::FORCE,
        ),
    };
    Description { what, rule, source, act: Phrase::default(), run: Vec::new(), fate: Fate::Stuck }
}

/// What an operator must confirm before pods and volumes are released.
fn act(s: &Situation<'_>, nodes: &str) -> Phrase {
    if s.cut.is_empty() {
        phrase!(
            "Confirm the power is off on {nodes}, then run the command below to release the pods and volumes for rescheduling.",
            "确认 {nodes} 已关机，然后执行下面的命令，释放 Pod 和卷以便重新调度。",
            nodes = nodes
        )
    } else {
        phrase!(
            "Power off {nodes} first: the containers there can still write. Then run the command below.",
            "先关闭 {nodes}，因为那里的容器仍可能写入。然后执行下面的命令。",
            nodes = nodes
        )
    }
}

/// Marks each node out of service. Source: kubernetes.io, "Non-graceful node shutdown handling": beta in 1.26, stable in 1.28.
fn release(s: &Situation<'_>, nodes: &[&str]) -> Vec<Step> {
    let step = |node: &&str| {
        let purpose =
            phrase!("only after the machine is powered off; otherwise data can be corrupted", "仅在机器已关机后执行，否则可能损坏数据");
        if s.known.times.minor.is_some_and(|it| it < 26) {
            command!("kubectl delete node {node}", node).step(purpose)
        } else {
            command!("kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute", node).step(purpose)
        }
    };
    nodes.iter().map(step).collect()
}
