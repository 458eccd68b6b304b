//! The moments and assumptions of a drain.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::list_names;

use crate::whatif::controller::Controller;
use crate::whatif::drain::plan::{Obstacle, Plan};
use crate::whatif::drain::pods::finalizer;
use crate::whatif::left::names;
use crate::whatif::nodes::assume_no_disks;
use crate::whatif::room::Why;
use crate::whatif::situation::Situation;
use crate::whatif::timing::TERMINATION_GRACE;
use crate::whatif::volumes::{Volume, volume};
use crate::whatif::{Course, Fate, Moment, sources};

/// Adds the drain from the cordon to the last eviction.
pub(crate) fn describe(s: &Situation<'_>, plan: &Plan<'_>, course: &mut Course) {
    let ids: Vec<ObjectRef> = s.drained.iter().map(|it| ObjectRef::node(*it)).collect();
    let steps = s.drained.iter().map(|node| {
        command!("kubectl drain {node} --ignore-daemonsets --delete-emptydir-data", node)
            .step(phrase!("skips DaemonSet pods and deletes emptyDir data", "跳过 DaemonSet 的 Pod，并删除 emptyDir 数据"))
    });
    let on = list_names(s.drained.iter().copied());
    let what = phrase!("{on}: cordoned. No new pods are scheduled there.", "{on}：标记为不可调度，不会再有新 Pod 调度到那里。", on = on);
    let rule = phrase!("A drain first cordons the node, then evicts its pods.", "drain 先把节点标记为不可调度，再驱逐其 Pod。");
    course.moments.push(Moment::new((0, 0), what, rule, sources::DRAIN).touch(&ids, Fate::Weaker).run(steps));
    refusals(plan, course);
    budgets(plan, course);
    replacements(s, plan, course);
    terminating(plan, course);
    remainder(s, plan, course);
    for doubt in &plan.doubts {
        course.assume(doubt.assumption.clone(), Some(doubt.ask.clone()));
    }
    if let Some(Obstacle::Replacement(_, pod)) = plan.obstacle {
        course.assume(phrase!("New pods fail in the same way as {name}.", "新 Pod 会出现与 {name} 相同的故障。", name = pod.id.name), None);
    }
    if let Some(ask) = plan.finalizer_check() {
        course.assume(phrase!("No finalizer delays the deletion of a pod.", "没有 finalizer 阻碍 Pod 的删除。"), Some(ask));
    }
}

fn stuck(pods: &[&Pod], moment: Moment, act: Phrase) -> Moment {
    moment.touch(pods.iter().map(|it| &it.id), Fate::Stuck).act(act)
}

/// Pods without a controller, and pods under several budgets.
fn refusals(plan: &Plan<'_>, course: &mut Course) {
    let bare: Vec<&Pod> =
        plan.pods.iter().filter(|it| it.controller == Controller::Nobody && !it.pod.has_finished()).map(|it| it.pod).collect();
    if !bare.is_empty() {
        let what = phrase!(
            "{all}: no controller, so the drain stops before any eviction. The following steps assume `--force`.",
            "{all}：没有控制器，因此 drain 在驱逐之前就会停止。以下步骤假定使用了 `--force`。",
            all = names(bare.iter().copied())
        );
        let rule = phrase!(
            "kubectl deletes pods without a controller only with `--force`.",
            "只有加上 `--force`，kubectl 才会删除没有控制器的 Pod。"
        );
        let act = phrase!(
            "Move these pods into a Deployment, or add `--force`, which deletes them permanently.",
            "把这些 Pod 改为由 Deployment 管理，或加上 `--force`（会永久删除它们）。"
        );
        course.moments.push(stuck(&bare, Moment::new((0, 0), what, rule, sources::DRAIN), act));
    }
    let shared: Vec<&Pod> = plan.pods.iter().filter(|it| it.budgets.len() > 1).map(|it| it.pod).collect();
    if !shared.is_empty() {
        let budgets = plan
            .pods
            .iter()
            .filter(|it| it.budgets.len() > 1)
            .flat_map(|it| &it.budgets)
            .map(|at| plan.budget_name(*at))
            .collect::<BTreeSet<_>>();
        let what = phrase!(
            "{all}: eviction fails because the budgets {budgets} overlap.",
            "{all}：驱逐失败，因为预算 {budgets} 互相重叠。",
            all = names(shared.iter().copied()),
            budgets = list_names(budgets.iter().copied())
        );
        let rule = phrase!(
            "The eviction API rejects a pod that has more than one PodDisruptionBudget.",
            "驱逐 API 会拒绝被多个 PodDisruptionBudget 覆盖的 Pod。"
        );
        let act = phrase!("Delete one of the budgets, or narrow its selector.", "删除其中一个预算，或缩小其选择器的范围。");
        course.moments.push(stuck(&shared, Moment::new((0, 0), what, rule, sources::BUDGETS), act));
    }
}

/// Evictions that a budget blocks or delays.
fn budgets(plan: &Plan<'_>, course: &mut Course) {
    let rule = phrase!(
        "A budget allows another eviction only when enough pods are ready; kubectl retries every 5 s.",
        "只有就绪的 Pod 足够多，预算才允许下一次驱逐；kubectl 每 5 秒重试一次。"
    );
    for (at, budget) in plan.budgets.iter().enumerate() {
        let (name, allowed) = (budget.id.name.as_str(), budget.allowed.unwrap_or(1));
        let blocked: Vec<&Pod> = plan.run.blocked.iter().filter(|(_, by)| *by == at).map(|(pod, _)| *pod).collect();
        let delayed: Vec<&Pod> = plan.run.evicted.iter().filter(|it| it.delayed_by == Some(at)).map(|it| it.pod).collect();
        if !blocked.is_empty() {
            let all = names(blocked.iter().copied());
            let (what, act) = if allowed == 0 {
                (
                    phrase!(
                        "{all}: eviction is blocked. The budget {name} allows no disruptions.",
                        "{all}：驱逐被阻止。预算 {name} 不允许中断。",
                        all = all,
                        name = name
                    ),
                    phrase!(
                        "Add a replica, fix the pods that are not ready, or relax the budget.",
                        "增加副本、修复未就绪的 Pod，或放宽预算。"
                    ),
                )
            } else {
                (
                    phrase!(
                        "{all}: the remaining evictions are blocked. The budget {name} waits for a replacement that never becomes ready.",
                        "{all}：其余的驱逐被阻止。预算 {name} 等待的替代 Pod 始终无法就绪。",
                        all = all,
                        name = name
                    ),
                    phrase!(
                        "Make sure that the replacements can run on another node, or relax the budget.",
                        "确保替代的 Pod 能在其他节点上运行，或放宽预算。"
                    ),
                )
            };
            course.moments.push(stuck(&blocked, Moment::new((0, 0), what, rule.clone(), sources::BUDGETS), act));
        } else if !delayed.is_empty() {
            let what = phrase!(
                "{all}: evicted {n} at a time because of the budget {name}.",
                "{all}：按预算 {name} 的要求，每次驱逐 {n} 个。",
                all = names(delayed.iter().copied()),
                n = allowed,
                name = name
            );
            course.moments.push(Moment::new((0, TERMINATION_GRACE), what, rule.clone(), sources::BUDGETS));
        }
    }
}

/// The replacements that start, and those that stay Pending.
fn replacements(s: &Situation<'_>, plan: &Plan<'_>, course: &mut Course) {
    let mut placed: Vec<(&Pod, &str)> = Vec::new();
    let mut pending: BTreeMap<Why, Vec<&Pod>> = BTreeMap::new();
    for it in &plan.run.evicted {
        match it.to {
            Some(Ok(node)) => placed.push((it.pod, node)),
            Some(Err(why)) => pending.entry(why).or_default().push(it.pod),
            None => {}
        }
    }
    let rule = phrase!(
        "A pod has {n} s to shut down by default. A Deployment replaces it immediately, a StatefulSet only after it has stopped.",
        "默认情况下，Pod 有 {n} 秒时间退出。Deployment 立即启动新 Pod，StatefulSet 则等旧 Pod 停止后再启动。",
        n = TERMINATION_GRACE
    );
    let pods = || placed.iter().map(|(pod, _)| *pod);
    if !placed.is_empty() {
        let to = list_names(placed.iter().map(|(_, node)| *node).collect::<BTreeSet<_>>().into_iter());
        let what = phrase!(
            "{all}: evicted. New pods start, for example on {to}.",
            "{all}：被驱逐。新的 Pod 启动，例如在 {to}。",
            all = names(pods()),
            to = to
        );
        // List a node once for each pod that it receives; `Moment::moves` relies on that.
        let targets: Vec<ObjectRef> = placed.iter().map(|(_, node)| ObjectRef::node(*node)).collect();
        let moment = Moment::new((0, TERMINATION_GRACE), what, rule.clone(), sources::DRAIN);
        course.moments.push(moment.touch(pods().map(|it| &it.id), Fate::Replaced).touch(&targets, Fate::Gets));
        assume_no_disks(s, pods(), course);
        plan.run.gaps.assume(course);
    }
    let local: Vec<&Pod> = pods().filter(|it| volume(s.known.cluster, it) == Volume::Local).collect();
    if !local.is_empty() {
        let all = names(local.iter().copied());
        let what = phrase!(
            "{all}: data on the local disk does not move to another node.",
            "{all}：本地磁盘上的数据不会迁移到其他节点。",
            all = all
        );
        let rule = phrase!("A `hostPath` volume is a different directory on each node.", "`hostPath` 卷在每个节点上都是不同的目录。");
        course.moments.push(
            Moment::new((0, TERMINATION_GRACE), what, rule, sources::VOLUMES)
                .act(phrase!("Copy the data before the drain.", "在 drain 之前复制数据。")),
        );
    }
    for (why, pods) in &pending {
        let what = phrase!(
            "{all}: evicted. The new pods stay Pending: {why}.",
            "{all}：被驱逐。新的 Pod 停在 Pending：{why}。",
            all = names(pods.iter().copied()),
            why = why.phrase()
        );
        let act = if *why == Why::Volume {
            phrase!("Uncordon the node after the maintenance, or migrate the data first.", "维护结束后恢复节点的调度，或先迁移数据。")
        } else {
            phrase!(
                "Add a suitable node before the drain, or uncordon the node afterwards.",
                "在 drain 之前增加合适的节点，或在之后恢复该节点的调度。"
            )
        };
        let steps = s
            .drained
            .iter()
            .map(|node| command!("kubectl uncordon {node}", node).step(phrase!("makes the node schedulable again", "重新允许调度")));
        course.moments.push(stuck(pods, Moment::new((0, TERMINATION_GRACE), what, rule.clone(), sources::SCHEDULING), act).run(steps));
    }
}

/// Evicted pods that stay in Terminating.
fn terminating(plan: &Plan<'_>, course: &mut Course) {
    let is_unreachable = matches!(plan.obstacle, Some(Obstacle::Unreachable(_)));
    let pods: Vec<&Pod> = plan.pods.iter().map(|it| it.pod).filter(|it| is_unreachable || finalizer(it).is_some()).collect();
    if pods.is_empty() {
        return;
    }
    let what = phrase!(
        "{all}: the old pods stay in Terminating, and kubectl keeps waiting.",
        "{all}：旧 Pod 停在 Terminating，kubectl 一直等待。",
        all = names(pods.iter().copied())
    );
    let rule = phrase!(
        "A pod is deleted only after its kubelet confirms the shutdown and all finalizers are removed.",
        "只有 kubelet 确认已停止且所有 finalizer 都被移除后，Pod 才会被删除。"
    );
    let act = if is_unreachable {
        phrase!(
            "Bring the node back, or confirm that it is powered off and mark it out of service.",
            "恢复该节点，或确认它已关机后将其标记为停止服务。"
        )
    } else {
        course.assume(phrase!("No controller removes the finalizer promptly.", "没有控制器会及时移除该 finalizer。"), None);
        phrase!(
            "Check that the controller responsible for the finalizer is running. Removing a finalizer by hand skips its cleanup.",
            "检查负责该 finalizer 的控制器是否在运行。手动移除 finalizer 会跳过它的清理工作。"
        )
    };
    course.moments.push(stuck(&pods, Moment::new((TERMINATION_GRACE, TERMINATION_GRACE), what, rule, sources::PODS), act));
}

/// What stays on the node.
fn remainder(s: &Situation<'_>, plan: &Plan<'_>, course: &mut Course) {
    let cluster = s.known.cluster;
    let n = s.drained.iter().flat_map(|node| cluster.pods_on(node)).count().saturating_sub(plan.pods.len());
    if n > 0 {
        course.works.push(phrase!(
            "DaemonSet pods and static pods that keep running: {n}.",
            "继续运行的 DaemonSet Pod 和静态 Pod：{n} 个。",
            n = n
        ));
    }
    let has_member = cluster.topology.control_plane.iter().any(|it| s.drained.contains(it.node.as_str()));
    if let Some((_, after)) = s.control.quorum.filter(|_| has_member) {
        course.works.push(phrase!(
            "The node's etcd member runs until the machine is shut down. That leaves {rest} of {members}; quorum requires {needed}.",
            "该节点的 etcd 成员会一直运行到关机。此后 {members} 个成员剩 {rest} 个，而需要 {needed} 个。",
            rest = after.alive.saturating_sub(1),
            members = after.members,
            needed = after.needed
        ));
    }
}
