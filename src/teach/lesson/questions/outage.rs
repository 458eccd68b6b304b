//! Questions that are answered by simulating a failure: when it is detected, what blocks a drain, which losses the cluster survives.

use crate::base::i18n::Phrase;
use crate::diagnose::command::namespace_flag;
use crate::model::component::Role;
use crate::model::pod::Pod;
use crate::model::query::pods::{list_names, on_lost_node, pod_line, pods_of};
use crate::model::query::workload::replica_set;
use crate::teach::lesson::case::{Case, Look, plain};
use crate::teach::lesson::questions::failure::{numbered, workers};
use crate::teach::lesson::questions::store::members;
use crate::whatif::failure::{Failure, What};
use crate::whatif::{Course, Fate, Moment, course};

/// Maximum number of nodes on which a drain is simulated.
const TRIED: usize = 20;

/// Larger clusters take too long to simulate. Above this size, the node controller also slows evictions instead of stopping them.
const SMALL: usize = 50;

fn after(look: &Look<'_>, what: What, nodes: &[&str]) -> Option<Course> {
    let failures: Vec<Failure> = nodes.iter().map(|it| Failure::new(what, it)).collect();
    (look.cluster.nodes.len() <= SMALL).then(|| course(look.cluster, &failures))
}

/// Whether the API is still reachable and accepts writes.
fn can_change(course: &Course) -> bool {
    course.loss.grave < 2
}

fn touches(moment: &Moment, pod: &Pod, fate: Fate) -> bool {
    moment.touched.iter().any(|(id, its)| *id == pod.id && *its == fate)
}

/// Until when do Services send requests to a node without power?
pub fn still_sent(look: &Look<'_>) -> Option<Case> {
    let serving = |pod: &&Pod| pod.component.is_none() && replica_set(pod).is_some() && pod.is_ready() == Some(true);
    let known = workers(look).into_iter().filter_map(|node| Some((node, look.cluster.pods_on(&node.id.name).find(serving)?)));
    let (node, pod) = look.pick(known.collect())?;
    let course = after(look, What::Power, &[&node.id.name])?;
    let left = course.moments.iter().find(|it| touches(it, pod, Fate::Out))?;
    // A cluster with a custom grace period may take longer.
    (can_change(&course) && left.from > 10 && left.to < 60).then_some(())?;
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("pod", &pod.id.name).say("when", left.when());
    Some(case.show(pod_line(pod), Phrase::untranslated(&pod.id.name)))
}

/// Which two nodes may fail together?
pub fn two_lost(look: &Look<'_>) -> Option<Case> {
    let quorum = look.cluster.topology.quorum.filter(|it| it.members == 3 && it.alive == 3)?;
    let deciding: Vec<&str> = look.cluster.topology.control_plane.iter().map(|it| it.node.as_str()).collect();
    let [first, second, third] = *deciding.as_slice() else { return None };
    let worker = look.pick(workers(look))?.id.name.as_str();
    let pairs = [(first, worker), (first, second), (second, third), (first, third)];
    let holds = |(a, b): (&str, &str)| after(look, What::Power, &[a, b]).as_ref().is_some_and(can_change);
    (holds((first, worker)) && !pairs.iter().skip(1).any(|it| holds(*it))).then_some(())?;
    let case = Case::new().with("a", first).with("b", worker).with("members", quorum.members).with("needed", quorum.needed);
    let case = pairs.into_iter().skip(1).fold(case, |case, (c, d)| case.or(vec![plain("c", c), plain("d", d)]));
    Some(members(case, look.cluster))
}

/// How long does scheduling pause when the active scheduler is lost?
pub fn takeover(look: &Look<'_>) -> Option<Case> {
    let ready = |pod: &&Pod| pod.is_ready() == Some(true) && !on_lost_node(look.cluster, pod);
    let pods: Vec<&Pod> = pods_of(look.cluster, Role::Scheduler).filter(ready).collect();
    let usual =
        |pod: &&Pod| pod.flag("leader-elect").is_none_or(|it| it.value == "true") && pod.flag("leader-elect-lease-duration").is_none();
    (pods.len() > 1 && pods.iter().all(usual)).then_some(())?;
    let moment = after(look, What::Scheduler, &[""])?.moments.into_iter().find(|it| it.from > 0)?;
    let case = Case::new().with("n", pods.len()).with("secs", moment.from);
    Some(pods.iter().take(5).fold(case, |case, pod| case.show(pod_line(pod), Phrase::untranslated(&pod.id.name))))
}

/// Which pod holds up a drain?
pub fn drain_waits(look: &Look<'_>) -> Option<Case> {
    let tried = look.cluster.nodes.values().filter(|it| it.status.as_ref().is_some_and(|it| it.value.starts_with("Ready"))).take(TRIED);
    let held = tried.filter_map(|node| {
        let course = after(look, What::Drain, &[&node.id.name])?;
        let mut stuck = course.moments.iter().filter(|it| it.to == 0 && it.touched.iter().any(|(_, fate)| *fate == Fate::Stuck));
        let moment = stuck.next().filter(|it| it.touched.len() == 1)?;
        let pod = look.cluster.pods.get(&moment.touched.first()?.0)?;
        let gone = |pod: &&Pod| course.moments.iter().any(|it| touches(it, pod, Fate::Replaced));
        let others: Vec<&Pod> = look.cluster.pods_on(&node.id.name).filter(gone).take(3).collect();
        (stuck.next().is_none() && !others.is_empty()).then(|| (node, pod, moment.what.clone(), others))
    });
    let (node, pod, why, others) = look.pick(held.collect())?;
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("pod", &pod.id.name).say("why", why);
    let case = case.show(pod_line(pod), Phrase::untranslated(&pod.id.name));
    Some(others.iter().fold(case, |case, it| case.or(vec![plain("other", &it.id.name)])))
}

/// What frees a pod of a StatefulSet from a node that never comes back?
pub fn delete_node(look: &Look<'_>) -> Option<Case> {
    let of = |node| look.cluster.pods_on(node).find(|pod| !pod.is_over() && numbered(look, pod));
    let known = workers(look).into_iter().filter_map(|node| Some((node, of(&node.id.name)?)));
    let (node, pod) = look.pick(known.collect())?;
    let at = namespace_flag(&pod.id);
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("pod", &pod.id.name).with("at", at);
    Some(case.show(pod_line(pod), Phrase::untranslated(&pod.id.name)))
}

/// Why does nothing move when most nodes are lost?
pub fn most_lost(look: &Look<'_>) -> Option<Case> {
    let nodes = &look.cluster.nodes;
    let workers = workers(look);
    (!workers.is_empty()).then_some(())?;
    let deciding = nodes.values().filter(|it| it.is_control_plane());
    let order: Vec<&str> = workers.into_iter().chain(deciding).map(|it| it.id.name.as_str()).collect();
    let lost = (3..order.len()).filter_map(|n| order.get(..n)).find(|lost| lost.len() * 100 >= nodes.len() * 55)?;
    let course = after(look, What::Power, lost)?;
    let moves = |it: &Moment| it.touched.iter().any(|(_, fate)| *fate == Fate::Replaced);
    let movable = lost.iter().flat_map(|it| look.cluster.pods_on(it)).find(|pod| pod.component.is_none() && replica_set(pod).is_some())?;
    let stays = course.moments.iter().any(|it| it.to < 100 && touches(it, movable, Fate::Stuck));
    (can_change(&course) && stays && !course.moments.iter().any(moves)).then_some(())?;
    let case = Case::new().with("nodes", list_names(lost.iter().copied())).with("lost", lost.len()).with("n", nodes.len());
    let cells = nodes.values().filter_map(|it| it.status.as_ref()).take(5);
    Some(cells.fold(case, |case, it| case.cell("STATUS", it)))
}
