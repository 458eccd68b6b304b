//! Questions about etcd.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::query::pods::pod_line;
use porthole_model::topology::Presence;

use crate::lesson::case::{Case, Input};

/// Adds each etcd member's line as evidence, or the list that it is missing from.
pub(crate) fn members(case: Case, cluster: &Cluster) -> Case {
    cluster.topology.control_plane.iter().fold(case, |case, member| match &member.etcd {
        Presence::Seen(id) => {
            let note = phrase!("the member on {node}", "{node} 上的成员", node = member.node);
            cluster.pods.get(id).into_iter().fold(case, |case, pod| case.show(pod_line(pod), note.clone()))
        }
        Presence::Absent { list, .. } => {
            case.show(*list, phrase!("no member listed on {node}", "列表中没有 {node} 上的成员", node = member.node))
        }
        Presence::NotShown => case,
    })
}

/// How many members may still be lost?
pub(crate) fn spare(input: &Input<'_>) -> Option<Case> {
    let quorum = input.cluster.topology.quorum?;
    let choice = |n: u32| match n {
        0 => phrase!("None: one more failure blocks all writes", "一个也不能：再失去一个就无法写入"),
        1 => phrase!("One", "一个"),
        n => phrase!("{n} members", "{n} 个", n = n),
    };
    let lost = phrase!("Quorum is already lost: writes are blocked", "已失去法定人数：现在就无法写入");
    let right: Phrase = if quorum.has_majority() { choice(quorum.failure_tolerance()) } else { lost.clone() };
    let case = Case::new().with("members", quorum.members).with("needed", quorum.needed).with("alive", quorum.alive);
    // Once quorum is lost, "none" is correct too.
    let none = quorum.has_majority().then(|| choice(0));
    let wrong = [choice(1), choice(quorum.alive.max(2)), lost];
    let case = none.into_iter().chain(wrong).fold(case.say("right", right), |case, it| case.or(vec![("wrong", it)]));
    Some(members(case, input.cluster))
}
