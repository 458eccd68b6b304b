//! The outcome of a drain: what users lose, then the verdict.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::list_names;

use crate::whatif::Course;
use crate::whatif::controller::Controller;
use crate::whatif::drain::DrainVerdict;
use crate::whatif::drain::plan::{Obstacle, Plan};
use crate::whatif::drain::simulation::Eviction;
use crate::whatif::left::abbreviated;
use crate::whatif::situation::Situation;
use crate::whatif::users::{Workload, impact, ready_siblings};

/// Adds the loss and the verdict to the outcome.
pub(crate) fn describe(s: &Situation<'_>, plan: &Plan<'_>, course: &mut Course) {
    let cluster = s.known.cluster;
    let is_refused = matches!(plan.obstacle, Some(Obstacle::Bare(_)));
    let evicted = || plan.run.evicted.iter().filter(|it| !is_refused && it.controller != Controller::Job);
    let is_replaced = |it: &Eviction<'_>| matches!(it.to, Some(Ok(_)));
    // A pod that a budget delays keeps serving until an earlier replacement is ready.
    let ids: BTreeSet<&ObjectRef> = evicted().filter(|it| it.delayed_by.is_none()).map(|it| &it.pod.id).collect();
    let mut down: Vec<Workload<'_>> = Vec::new();
    for workload in s.known.replicas.workloads_of(&ids) {
        let was_up = workload.pods.iter().any(|it| it.is_ready() != Some(false));
        if was_up && workload.ready(&ids).is_empty() && ready_siblings(cluster, &workload, &ids) == 0 {
            let returns = evicted().any(|it| is_replaced(it) && workload.pods.iter().any(|pod| pod.id == it.pod.id));
            down.push(Workload::new(workload, !returns));
        }
    }
    down.order_by_key(|it| it.tier);
    let users = impact(cluster, &down, &ids);
    for sentence in &users.sentences {
        append(course, sentence);
    }
    let named = |stuck: bool| down.iter().filter(|it| it.stuck == stuck).map(|it| it.name.as_str()).collect::<Vec<_>>();
    let (stuck, temporary) = (named(true), named(false));
    if !stuck.is_empty() {
        append(
            course,
            &phrase!(
                "Down with no replacement running: {names}.",
                "不可用，且没有可运行的替代 Pod：{names}。",
                names = abbreviated(&stuck)
            ),
        );
    }
    if !temporary.is_empty() {
        append(
            course,
            &phrase!("Down until their new pods are ready: {names}.", "新 Pod 就绪之前不可用：{names}。", names = abbreviated(&temporary)),
        );
    }
    if course.outcome.en.is_empty() && plan.obstacle.is_none() && plan.pod_doubt(s).is_none() && plan.verdict() != DrainVerdict::Completes {
        append(course, &no_loss(plan));
    }
    append(course, &verdict(plan, &list_names(s.drained.iter().copied())));
    let count = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    course.loss.stuck = course.loss.stuck.saturating_add(count(stuck.len()));
    course.loss.down = course.loss.down.saturating_add(count(temporary.len()));
    course.affected.extend(users.objects);
}

/// The outcome when kubectl cannot change anything.
pub(crate) fn without_api(course: &mut Course) {
    append(course, &phrase!("The drain fails: the API is unavailable.", "drain 会失败：API 不可用。"));
}

/// An open verdict still starts with what users lose, even if that is nothing.
fn no_loss(plan: &Plan<'_>) -> Phrase {
    let is_held = |pod: &ObjectRef| {
        plan.run.blocked.iter().any(|(it, _)| it.id == *pod)
            || plan.run.evicted.iter().any(|it| it.pod.id == *pod && it.delayed_by.is_some())
    };
    if plan.pods.iter().any(|it| it.budgets.is_empty() && is_held(&it.pod.id)) {
        phrase!(
            "No application goes down if each budget covers the workload that it is named after.",
            "如果每个预算都覆盖与其同名的工作负载，就不会有应用中断。"
        )
    } else {
        phrase!("No application loses its last ready pod.", "没有应用会失去最后一个就绪的 Pod。")
    }
}

fn verdict(plan: &Plan<'_>, on: &str) -> Phrase {
    let Some(obstacle) = plan.obstacle else { return unobstructed(plan, on) };
    match obstacle {
        Obstacle::Bare(pod) => phrase!(
            "The drain of {on} fails without `--force`: {name} has no controller.",
            "不加 `--force` 时，排空 {on} 会失败：{name} 没有控制器。",
            on = on,
            name = pod.id.name
        ),
        Obstacle::Overlap(pod) => phrase!(
            "The drain of {on} fails: {name} has more than one PodDisruptionBudget.",
            "排空 {on} 会失败：{name} 被多个 PodDisruptionBudget 覆盖。",
            on = on,
            name = pod.id.name
        ),
        Obstacle::Budget(name) => phrase!(
            "The drain of {on} hangs: the PodDisruptionBudget {name} blocks an eviction.",
            "排空 {on} 会卡住：PodDisruptionBudget {name} 阻止了驱逐。",
            on = on,
            name = name
        ),
        Obstacle::Replacement(budget, pod) => phrase!(
            "The drain of {on} probably hangs: the PodDisruptionBudget {budget} waits for a ready replacement, \
             but {name}, which has the same template, is failing.",
            "排空 {on} 很可能会卡住：PodDisruptionBudget {budget} 要等替代 Pod 就绪，但使用同一模板的 {name} 正处于故障状态。",
            on = on,
            budget = budget,
            name = pod.id.name
        ),
        Obstacle::Unreachable(node) => phrase!(
            "The drain hangs: {node} is unreachable, so evicted pods stay in Terminating.",
            "drain 会卡住：{node} 不可达，被驱逐的 Pod 会停在 Terminating。",
            node = node
        ),
        Obstacle::Finalizer(pod, finalizer) => phrase!(
            "The drain of {on} hangs until the finalizer {finalizer} is removed from {name}.",
            "排空 {on} 会卡住，直到 {name} 的 finalizer {finalizer} 被移除。",
            on = on,
            finalizer = finalizer,
            name = pod.id.name
        ),
    }
}

fn unobstructed(plan: &Plan<'_>, on: &str) -> Phrase {
    if let Some(doubt) = plan.doubts.first() {
        if let Some((_, at)) = plan.run.blocked.first() {
            return phrase!(
                "The PodDisruptionBudget {name} may block the drain of {on}: its name matches a workload there. \
                 To confirm, paste the output of `{command}`.",
                "PodDisruptionBudget {name} 可能会阻止排空 {on}：它与该节点上的一个工作负载同名。请粘贴 `{command}` 的输出来确认。",
                name = plan.budget_name(*at),
                on = on,
                command = doubt.ask.command
            );
        }
        return phrase!(
            "Cannot tell whether the drain of {on} completes: {reason}. Paste the output of `{command}`.",
            "无法判断能否排空 {on}：{reason}。请粘贴 `{command}` 的输出。",
            on = on,
            reason = doubt.reason,
            command = doubt.ask.command
        );
    }
    if plan.finalizer_check().is_some() {
        phrase!(
            "No PodDisruptionBudget blocks the drain of {on}. It completes unless a pod has a finalizer, which tables do not show.",
            "没有 PodDisruptionBudget 阻止排空 {on}。drain 可以完成，除非有 Pod 带 finalizer（表格不显示这一项）。",
            on = on
        )
    } else if plan.run.evicted.iter().any(|it| matches!(it.to, Some(Err(_)))) {
        phrase!("The drain of {on} completes, but leaves pods Pending.", "{on} 可以排空，但会有 Pod 停在 Pending。", on = on)
    } else {
        phrase!("The drain of {on} completes.", "{on} 可以排空。", on = on)
    }
}

fn append(course: &mut Course, sentence: &Phrase) {
    if course.outcome.en.contains(&sentence.en) {
        return;
    }
    if !course.outcome.en.is_empty() {
        course.outcome.en.push(' ');
    }
    course.outcome.en += &sentence.en;
    course.outcome.zh += &sentence.zh;
}
