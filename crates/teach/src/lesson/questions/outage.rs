//! Questions that are answered by simulating a failure: when it is detected, what blocks a drain, which losses the cluster survives.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::command::namespace_flag;
use porthole_explain::whatif::failure::{Failure, What};
use porthole_explain::whatif::known::Known;
use porthole_explain::whatif::survivors::Survivors;
use porthole_explain::whatif::{Course, Fate, Moment, course_in};
use porthole_model::component::Role;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{list_names, on_lost_node, pod_line, pods_of};
use porthole_model::query::workload::replica_set;

use crate::lesson::case::{Case, Input, plain};
use crate::lesson::questions::failure::{is_stateful, workers};
use crate::lesson::questions::store::members;
use crate::lesson::steps::outage;

/// Maximum number of nodes on which a drain is simulated.
const MAX_DRAINED_NODES: usize = 20;

/// Larger clusters take too long to simulate. Above this size, the node controller also slows evictions instead of stopping them.
const MAX_NODES: usize = 50;

/// What the simulations of one question share; `None` if the cluster is too large.
fn simulator<'a>(input: &Input<'a>) -> Option<Known<'a>> {
    (input.cluster.nodes.len() <= MAX_NODES).then(|| Known::new(input.cluster))
}

fn after(known: &Known<'_>, what: What, nodes: &[&str]) -> Course {
    let failures: Vec<Failure> = nodes.iter().map(|it| Failure::new(what, it)).collect();
    course_in(known, &failures)
}

/// Whether the API is still reachable and accepts writes.
fn can_change(course: &Course) -> bool {
    course.loss.grave < 2
}

/// Whether the control plane can still store changes, even if kubectl cannot reach it.
fn accepts_writes_without(known: &Known<'_>, node: &str) -> bool {
    Survivors::new(known, &[Failure::new(What::Power, node)]).accepts_writes()
}

fn touches(moment: &Moment, pod: &Pod, fate: Fate) -> bool {
    moment.touched.iter().any(|(id, its)| *id == pod.id && *its == fate)
}

/// Until when do Services send requests to a node without power?
pub(crate) fn still_sent(input: &Input<'_>) -> Option<Case> {
    let serving = |pod: &&Pod| pod.component.is_none() && replica_set(pod).is_some() && pod.is_ready() == Some(true);
    let known = workers(input).into_iter().filter_map(|node| Some((node, input.cluster.pods_on(&node.id.name).find(serving)?)));
    let (node, pod) = input.pick(known.collect())?;
    let course = after(&simulator(input)?, What::Power, &[&node.id.name]);
    let left = course.moments.iter().find(|it| touches(it, pod, Fate::Out))?;
    // A cluster with a custom grace period may take longer.
    (can_change(&course) && left.from > 10 && left.to < 60).then_some(())?;
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("pod", &pod.id.name).say("when", left.when());
    Some(case.show(pod_line(pod), Phrase::untranslated(&pod.id.name)))
}

/// Which two nodes may fail together?
pub(crate) fn two_lost(input: &Input<'_>) -> Option<Case> {
    let quorum = input.cluster.topology.quorum.filter(|it| it.members == 3 && it.alive == 3)?;
    let control_plane: Vec<&str> = input.cluster.topology.control_plane.iter().map(|it| it.node.as_str()).collect();
    let [first, second, third] = *control_plane.as_slice() else { return None };
    let worker = input.pick(workers(input))?.id.name.as_str();
    let pairs = [(first, worker), (first, second), (second, third), (first, third)];
    let known = simulator(input)?;
    let holds = |(a, b): (&str, &str)| can_change(&after(&known, What::Power, &[a, b]));
    (holds((first, worker)) && !pairs.iter().skip(1).any(|it| holds(*it))).then_some(())?;
    let case = Case::new().with("a", first).with("b", worker).with("members", quorum.members).with("needed", quorum.needed);
    let case = pairs.into_iter().skip(1).fold(case, |case, (c, d)| case.or(vec![plain("c", c), plain("d", d)]));
    Some(members(case, input.cluster))
}

/// How long does scheduling pause when the node of the active scheduler loses power?
pub(crate) fn takeover(input: &Input<'_>) -> Option<Case> {
    let ready = |pod: &&Pod| pod.is_ready() == Some(true) && !on_lost_node(input.cluster, pod);
    let pods: Vec<&Pod> = pods_of(input.cluster, Role::Scheduler).filter(ready).collect();
    let usual =
        |pod: &&Pod| pod.flag("leader-elect").is_none_or(|it| it.value == "true") && pod.flag("leader-elect-lease-duration").is_none();
    (pods.len() > 1 && pods.iter().all(usual)).then_some(())?;
    let known = simulator(input)?;
    let secs = after(&known, What::Scheduler, &[""]).moments.into_iter().find(|it| it.from > 0)?.from;
    let control_plane = input.cluster.topology.control_plane.iter();
    let nodes: Vec<&str> =
        control_plane.filter(|node| pods.iter().any(|pod| node.scheduler.pod() == Some(&pod.id))).map(|node| node.node.as_str()).collect();
    let vital: Vec<&str> = nodes.iter().copied().filter(|node| !accepts_writes_without(&known, node)).collect();
    // If the answer depends on the node, the question names the one that the class switches off.
    let assumption = match vital.first() {
        Some(first) if vital.len() < nodes.len() => {
            let node = outage::node(input.cluster).filter(|node| vital.contains(&node.as_str())).unwrap_or_else(|| (*first).to_owned());
            phrase!(" Assume that it is {node}.", "假设该节点是 {node}。", node = node)
        }
        _ => Phrase::default(),
    };
    let case = takeover_answers(secs, !vital.is_empty()).with("n", pods.len()).say("assumption", assumption);
    Some(pods.iter().take(5).fold(case, |case, pod| case.show(pod_line(pod), Phrase::untranslated(&pod.id.name))))
}

/// The two answers of [`takeover`] that the cluster decides between, with their reasons.
fn takeover_answers(secs: u32, stops_writes: bool) -> Case {
    let soon = phrase!("About {secs} seconds", "大约 {secs} 秒", secs = secs);
    let late = phrase!("Until the node is back", "直到节点恢复");
    let (right, because, wrong, why) = if stops_writes {
        let because = phrase!(
            "Without this node, the cluster cannot store any change, so no other scheduler can acquire the lease.",
            "失去这个节点后，集群无法保存任何变更，其他调度器也就拿不到租约。"
        );
        let why = phrase!("That holds only while the API server still accepts writes.", "只有 API Server 还能写入时才是这样。");
        (late, because, soon, why)
    } else {
        let because = phrase!(
            "The leader's lease lasts {secs} seconds. When it expires, another scheduler acquires it.",
            "领导者持有 {secs} 秒的租约，过期后由另一个调度器接手。",
            secs = secs
        );
        (soon, because, late, phrase!("Another scheduler takes over.", "会有另一个调度器接管。"))
    };
    Case::new().say("right", right).say("because", because).say("wrong", wrong).say("why", why)
}

/// Which pod holds up a drain?
pub(crate) fn drain_waits(input: &Input<'_>) -> Option<Case> {
    let known = simulator(input)?;
    let tried = input
        .cluster
        .nodes
        .values()
        .filter(|node| node.status.as_ref().is_some_and(|it| it.value.starts_with("Ready")))
        .take(MAX_DRAINED_NODES);
    let held = tried.filter_map(|node| {
        let course = after(&known, What::Drain, &[&node.id.name]);
        let mut stuck = course.moments.iter().filter(|it| it.to == 0 && it.touched.iter().any(|(_, fate)| *fate == Fate::Stuck));
        let moment = stuck.next().filter(|it| it.touched.len() == 1)?;
        let pod = input.cluster.pods.get(&moment.touched.first()?.0)?;
        let gone = |pod: &&Pod| course.moments.iter().any(|it| touches(it, pod, Fate::Replaced));
        let others: Vec<&Pod> = input.cluster.pods_on(&node.id.name).filter(gone).take(3).collect();
        (stuck.next().is_none() && !others.is_empty()).then(|| (node, pod, moment.what.clone(), others))
    });
    let (node, pod, why, others) = input.pick(held.collect())?;
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("pod", &pod.id.name).say("why", why);
    let case = case.show(pod_line(pod), Phrase::untranslated(&pod.id.name));
    Some(others.iter().fold(case, |case, it| case.or(vec![plain("other", &it.id.name)])))
}

/// What frees a pod of a StatefulSet from a node that never comes back?
pub(crate) fn delete_node(input: &Input<'_>) -> Option<Case> {
    let of = |node| input.cluster.pods_on(node).find(|pod| !pod.is_over() && is_stateful(input, pod));
    let known = workers(input).into_iter().filter_map(|node| Some((node, of(&node.id.name)?)));
    let (node, pod) = input.pick(known.collect())?;
    let at = namespace_flag(&pod.id);
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("pod", &pod.id.name).with("at", at);
    Some(case.show(pod_line(pod), Phrase::untranslated(&pod.id.name)))
}

/// Why does nothing move when most nodes are lost?
pub(crate) fn most_lost(input: &Input<'_>) -> Option<Case> {
    let nodes = &input.cluster.nodes;
    let workers = workers(input);
    (!workers.is_empty()).then_some(())?;
    let control_plane = nodes.values().filter(|it| it.is_control_plane());
    let order: Vec<&str> = workers.into_iter().chain(control_plane).map(|it| it.id.name.as_str()).collect();
    let lost = (3..order.len()).filter_map(|n| order.get(..n)).find(|lost| lost.len() * 100 >= nodes.len() * 55)?;
    let course = after(&simulator(input)?, What::Power, lost);
    let moves = |it: &Moment| it.touched.iter().any(|(_, fate)| *fate == Fate::Replaced);
    let movable = lost.iter().flat_map(|it| input.cluster.pods_on(it)).find(|pod| pod.component.is_none() && replica_set(pod).is_some())?;
    let stays = course.moments.iter().any(|it| it.to < 100 && touches(it, movable, Fate::Stuck));
    (can_change(&course) && stays && !course.moments.iter().any(moves)).then_some(())?;
    let case = Case::new().with("nodes", list_names(lost.iter().copied())).with("lost", lost.len()).with("n", nodes.len());
    let cells = nodes.values().filter_map(|it| it.status.as_ref()).take(5);
    Some(cells.fold(case, |case, it| case.cell("STATUS", it)))
}
