//! Members are down and the others are just a majority: one more loss stops writes.

use porthole_model::topology::Quorum;

use crate::families::etcd_members::members;
use crate::prelude::*;
use crate::texts::rules_etcd_quorum_at_risk as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi, Tag::CountsEtcdMembers],
    check,
    story,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let Some(quorum) = input.topology.quorum else { return Vec::new() };
    if quorum.alive >= quorum.members || !quorum.has_majority() || quorum.failure_tolerance() > 0 {
        return Vec::new();
    }
    let Some(evidence) = members(input) else { return Vec::new() };
    let Quorum { members, alive, needed } = quorum;
    vec![
        Candidate::critical(say!(title, alive, members, needed))
            .likely()
            .also(input.topology.control_plane.iter().filter_map(|it| it.etcd.pod().cloned()).collect())
            // Source: etcd.io, "Runtime reconfiguration".
            .why(say!(why_members_etcd, members, needed, alive))
            .fix(say!(fix))
            .run(command!("kubectl -n kube-system get pods -l component=etcd -o wide").suggest(say!(shows)))
            .proof(evidence),
    ]
}

fn story(input: &Input<'_>, _root: &Candidate) -> Story {
    let needed = input.topology.quorum.map_or(0, |it| it.needed);
    let next = say!(why_one_more, needed);
    Story { at_risk: vec![next], ..Story::default() }
}
