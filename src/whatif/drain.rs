//! What `kubectl drain` does: which budget holds it up, and where the pods go.

use crate::diagnose::command::command;
use crate::diagnose::queries::list_names;
use crate::diagnose::replicas::{selects, shown_selector};
use crate::diagnose::storage::storage_field;
use crate::diagnose::workload::workload_name;
use crate::kind::Kind;
use crate::model::cluster::{Cluster, Other};
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::order::{self, Set};
use crate::phrase;
use crate::whatif::left::{End, Left, left, names, some};
use crate::whatif::loss::beside;
use crate::whatif::nodes::assume_no_disks;
use crate::whatif::room::Room;
use crate::whatif::situation::Situation;
use crate::whatif::timing::ENDS;
use crate::whatif::users::{Workload, impact};
use crate::whatif::{Course, Fate, Moment, sources};

/// The drain from its first step to its last.
pub(super) fn tell(s: &Situation<'_>, course: &mut Course) {
    let nodes: Vec<&str> = s.drained.iter().copied().collect();
    let Some(node) = nodes.first() else { return };
    if !s.control.writes() {
        return;
    }
    let on = list_names(nodes.iter().copied());
    let lost = s.lost();
    let mut room = Room::new(s.known, &|it| lost.contains(it) || s.drained.contains(it) || s.control.deaf.contains(it));
    let all = left(s.known, &nodes, &mut room);
    let step = command!("kubectl drain {node} --ignore-daemonsets --delete-emptydir-data", node)
        .step(phrase!("leaves DaemonSets alone, and gives up temporary data", "跳过 DaemonSet，并放弃临时数据"));
    let ids: Vec<ObjectRef> = nodes.iter().map(|it| ObjectRef::node(*it)).collect();
    course.moments.push(
        Moment::new(
            (0, 0),
            phrase!("{on}: cordoned. No new pod is scheduled there.", "{on}：标记为不可调度，不会再有新 Pod 调度到那里。", on = on),
            phrase!("A drain first cordons the node, then evicts its pods.", "drain 先把节点标记为不可调度，再驱逐其 Pod。"),
            sources::DRAIN,
        )
        .touch(&ids, Fate::Weaker)
        .run(Some(step)),
    );
    let bare: Vec<&Left<'_>> = all.iter().filter(|it| it.end == End::Bare).collect();
    if !bare.is_empty() {
        course.moments.push(
            Moment::new(
                (0, 0),
                phrase!(
                    "Without `--force` the drain ends here, since nobody would replace {all}. What follows is with `--force`.",
                    "不加 `--force` 时 drain 到此为止，因为没有控制器会替换 {all}。以下是加上 `--force` 之后的情况。",
                    all = names(bare.iter().map(|it| it.pod))
                ),
                phrase!(
                    "It refuses to delete pods that nobody would start again, unless told to by `--force`.",
                    "除非使用 `--force`，它不会删除无人重新启动的 Pod。"
                ),
                sources::DRAIN,
            )
            .touch(bare.iter().map(|it| &it.pod.id), Fate::Stuck)
            .act(phrase!(
                "Give them a Deployment, or add `--force` and create them again elsewhere.",
                "改用 Deployment，或加上 `--force` 并在别处重新创建。"
            )),
        );
    }
    let held = budgets(s.known.cluster, &all, course);
    let moves: Vec<&Left<'_>> = all.iter().filter(|it| !matches!(it.end, End::Bound | End::Bare) && !held.contains(&&it.pod.id)).collect();
    move_on(s, &moves, &mut room, &on, course);
    let halt = if !bare.is_empty() {
        Halt::Refused
    } else if !held.is_empty() {
        Halt::Held
    } else {
        Halt::None
    };
    outcome(s, &moves, halt, &on, course);
    let bound = all.iter().filter(|it| it.end == End::Bound).count();
    if bound > 0 {
        course.works.push(phrase!(
            "Pods of DaemonSets and static pods stay and run on: {n}.",
            "DaemonSet 的 Pod 和静态 Pod 保留并继续运行：{n} 个。",
            n = bound
        ));
    }
    let members = s.known.cluster.topology.control_plane.iter().any(|it| nodes.contains(&it.node.as_str()));
    if let Some((_, after)) = s.control.quorum.filter(|_| members) {
        course.works.push(phrase!(
            "The etcd member there runs on until the machine is switched off. Then {rest} of {members} are left, and {needed} are needed.",
            "那里的 etcd 成员会一直运行到关机。此后 {members} 个成员剩 {rest} 个，而需要 {needed} 个。",
            rest = after.alive.saturating_sub(1),
            members = after.members,
            needed = after.needed
        ));
    }
    if s.known.cluster.scope.covering(&Kind::PodDisruptionBudget, None).is_none()
        && !s.known.cluster.scope.covers_all(&Kind::PodDisruptionBudget)
    {
        let ask =
            command!("kubectl get pdb -A").step(phrase!("the budgets, and how many evictions each allows", "各项预算及其允许的驱逐数"));
        course.assume(
            phrase!(
                "No PodDisruptionBudget holds up the drain: the text lists none.",
                "没有 PodDisruptionBudget 阻碍 drain：文本中没有列出。"
            ),
            Some(ask),
        );
    }
}

/// The pods that a budget holds on the node for ever.
fn budgets<'a>(cluster: &'a Cluster, all: &[Left<'a>], course: &mut Course) -> Vec<&'a ObjectRef> {
    let mut held = Vec::new();
    for budget in cluster.others_of(&Kind::PodDisruptionBudget) {
        let own: Vec<&'a Pod> = all.iter().filter(|it| it.end != End::Bound && covers(cluster, budget, it.pod)).map(|it| it.pod).collect();
        let allowed = storage_field(budget, ["ALLOWED DISRUPTIONS", "Status.Allowed disruptions", "status.disruptionsAllowed"])
            .or_else(|| budget.fields.get("ALLOWED-DISRUPTIONS"))
            .and_then(|it| it.value.parse::<usize>().ok());
        let Some(allowed) = allowed.filter(|it| *it < own.len()) else { continue };
        let (name, pods) = (budget.id.name.as_str(), names(own.iter().copied()));
        if shown_selector(cluster, &budget.id).is_none() {
            course.assume(
                phrase!(
                    "The budget {name} is for {pods}, as its name says.",
                    "预算 {name} 针对 {pods}（按名称推断）。",
                    name = name,
                    pods = pods
                ),
                Some(command!("kubectl describe pdb -A").step(phrase!("which pods each budget is for", "每项预算针对哪些 Pod"))),
            );
        }
        let rule = phrase!(
            "Evictions need a budget that allows them; kubectl tries again every 5 s. Budgets do not protect against a power failure.",
            "驱逐必须得到预算允许；kubectl 每 5 秒重试一次。断电则不受预算约束。"
        );
        let moment = if allowed == 0 {
            held.extend(own.iter().map(|it| &it.id));
            Moment::new(
                (0, 0),
                phrase!(
                    "{pods}: the drain waits for ever. The budget {name} allows no eviction.",
                    "{pods}：drain 一直等待。预算 {name} 不允许驱逐。",
                    pods = pods,
                    name = name
                ),
                rule,
                sources::BUDGETS,
            )
            .act(phrase!("Add a replica, or fix the pods that are not ready.", "增加副本，或修复未就绪的 Pod。"))
            .touch(own.iter().map(|it| &it.id), Fate::Stuck)
        } else {
            Moment::new(
                (0, ENDS),
                phrase!(
                    "{pods}: evicted {n} at a time, as the budget {name} demands.",
                    "{pods}：按预算 {name} 的要求，每次驱逐 {n} 个。",
                    pods = pods,
                    n = allowed,
                    name = name
                ),
                rule,
                sources::BUDGETS,
            )
        };
        course.moments.push(moment);
    }
    held
}

/// Whether a budget is for a pod: by its selector, else by its name.
fn covers(cluster: &Cluster, budget: &Other, pod: &Pod) -> bool {
    if budget.id.namespace != pod.id.namespace {
        return false;
    }
    selects(cluster, &budget.id, pod).unwrap_or_else(|| {
        let (name, own) = (budget.id.name.as_str(), workload_name(pod));
        name == own || name.strip_suffix("-pdb") == Some(own) || name.strip_prefix("pdb-") == Some(own)
    })
}

/// The pods that go elsewhere, and those that cannot.
fn move_on(s: &Situation<'_>, moves: &[&Left<'_>], room: &mut Room<'_>, on: &str, course: &mut Course) {
    let (local, others): (Vec<&Left<'_>>, Vec<&Left<'_>>) = moves.iter().copied().partition(|it| it.end == End::Local);
    let mut to = Vec::new();
    let (mut placed, mut waiting) = (Vec::new(), Vec::new());
    for it in others {
        let node = match it.end {
            End::Moves(node) => Some(node),
            End::NoRoom(_) => None,
            // In order, its volume is released and goes with it.
            _ => room.place(it.pod).ok(),
        };
        match node {
            Some(node) => {
                to.push(node);
                placed.push(it.pod);
            }
            None => waiting.push(it.pod),
        }
    }
    // A node is touched once for each pod that it receives.
    let targets: Vec<ObjectRef> = to.iter().map(|it| ObjectRef::node(*it)).collect();
    order::sort(&mut to);
    to.dedup();
    let rule = phrase!(
        "A pod has {n} s to end by default. A Deployment starts the new pod at once, a StatefulSet once the old one has ended.",
        "默认情况下，Pod 有 {n} 秒时间结束。Deployment 立即启动新 Pod，StatefulSet 则等旧 Pod 结束后再启动。",
        n = ENDS
    );
    let window = (0, ENDS);
    if !placed.is_empty() {
        let all = names(placed.iter().copied());
        let what = phrase!(
            "{all}: evicted. New pods start, for example on {to}.",
            "{all}：被驱逐。新的 Pod 启动，例如在 {to}。",
            all = all,
            to = list_names(to.iter().copied())
        );
        course.moments.push(
            Moment::new(window, what, rule.clone(), sources::DRAIN)
                .touch(placed.iter().map(|it| &it.id), Fate::Replaced)
                .touch(&targets, Fate::Gets),
        );
        assume_no_disks(s, placed.iter().copied(), course);
        if room.unsure {
            let ask = command!("kubectl describe nodes").step(phrase!("taints, labels and free capacity", "污点、标签和剩余容量"));
            course.assume(phrase!("The other nodes have room.", "其他节点有足够的空间。"), Some(ask));
        }
    }
    if !waiting.is_empty() {
        let all = names(waiting.iter().copied());
        let what = phrase!(
            "{all}: evicted. The new pods stay Pending: no other node takes them.",
            "{all}：被驱逐。新的 Pod 停在 Pending：没有其他节点可以接纳。",
            all = all
        );
        let act = phrase!("Add a node before the drain.", "在 drain 之前增加节点。");
        course
            .moments
            .push(Moment::new(window, what, rule, sources::SCHEDULING).touch(waiting.iter().map(|it| &it.id), Fate::Stuck).act(act));
    }
    if !local.is_empty() {
        let all = names(local.iter().map(|it| it.pod));
        let what = phrase!(
            "{all}: evicted. The new pods stay Pending until {on} takes pods again: their data is on its disk.",
            "{all}：被驱逐。新的 Pod 停在 Pending，直到 {on} 恢复调度：数据在它的磁盘上。",
            all = all,
            on = on
        );
        let rule = phrase!("A local volume can be used on its own node only.", "本地卷只能在所在节点上使用。");
        let act = phrase!("Uncordon the node soon, or move the data first.", "尽快恢复节点的调度，或先迁移数据。");
        let step = s
            .drained
            .iter()
            .next()
            .map(|node| command!("kubectl uncordon {node}", node).step(phrase!("lets pods in again", "重新允许调度")));
        course.moments.push(
            Moment::new(window, what, rule, sources::VOLUMES).touch(local.iter().map(|it| &it.pod.id), Fate::Stuck).act(act).run(step),
        );
    }
}

/// What stops a drain.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Halt {
    None,
    /// A budget allows no eviction.
    Held,
    /// Pods without a controller are not evicted unasked.
    Refused,
}

/// What users lose meanwhile, and whether the drain completes.
fn outcome(s: &Situation<'_>, moves: &[&Left<'_>], halt: Halt, on: &str, course: &mut Course) {
    let said = match halt {
        Halt::Refused => {
            phrase!(
                "The drain of {on} needs `--force`: nobody replaces some of its pods.",
                "清空 {on} 需要 `--force`：有些 Pod 没有控制器替换。",
                on = on
            )
        }
        Halt::Held => {
            phrase!("The drain of {on} does not complete: a budget allows no eviction.", "无法完成清空 {on}：有预算不允许驱逐。", on = on)
        }
        Halt::None => phrase!("The drain of {on} completes.", "{on} 可以清空。", on = on),
    };
    let ids: Set<&ObjectRef> = moves.iter().filter(|_| halt != Halt::Refused).map(|it| &it.pod.id).collect();
    let workloads = s.known.replicas.workloads_of(&ids).into_iter();
    let alone = workloads.filter(|it| it.ready(&ids).is_empty() && beside(s.known.cluster, it, &ids) == 0);
    let mut down: Vec<Workload<'_>> = alone.map(|it| Workload::new(it, false)).collect();
    order::sort_by_key(&mut down, |it| it.tier);
    let users = impact(s.known.cluster, &down, &ids);
    let mut sentences = users.sentences;
    sentences.retain(|it| !course.outcome.en.contains(&it.en));
    if !down.is_empty() {
        let names = some(&down.iter().map(|it| it.name.as_str()).collect::<Vec<_>>());
        sentences.push(phrase!("Down until their new pods are ready: {names}.", "新 Pod 就绪之前不可用：{names}。", names = names));
    }
    sentences.push(said);
    for sentence in sentences {
        if !course.outcome.en.is_empty() {
            course.outcome.en.push(' ');
        }
        course.outcome.en += &sentence.en;
        course.outcome.zh += &sentence.zh;
    }
    course.affected.extend(users.objects);
}
