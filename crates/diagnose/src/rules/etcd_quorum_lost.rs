//! Fewer members than a majority are alive: etcd cannot write.

use porthole_model::topology::Quorum;

use crate::families::etcd_members::members;
use crate::prelude::*;
use crate::texts::rules_etcd_quorum_lost as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi, Tag::CountsEtcdMembers, Tag::Outage],
    check,
    explains: &[
        Consequence::new("apiserver-crashloop", |_, _, _| Some(say!(because_api_server))),
        Consequence::new("apiserver-request-timeout-etcd", |_, _, _| Some(say!(because_etcd_cannot))),
        Consequence::new("leader-election-churn", |_, _, _| Some(say!(because_leases_cannot))),
        Consequence::new("node-all-notready-same-time", crate::families::consequences::nothing_stored),
        Consequence::new("readyz-check-failed", crate::families::consequences::check_of_etcd),
    ],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let Some(quorum) = input.topology.quorum.filter(|it| !it.has_majority()) else { return Vec::new() };
    let Some(evidence) = members(input) else { return Vec::new() };
    let Quorum { members, alive, needed } = quorum;
    vec![
        Candidate::critical(say!(title, alive, members, needed))
            // The list could still be printed, so the pods' status may be out of date.
            .possible()
            .also(input.topology.control_plane.iter().filter_map(|it| it.etcd.pod().cloned()).collect())
            // Source: etcd.io, "Runtime reconfiguration".
            .why(say!(why))
            .fix(say!(fix))
            .last_resort(LastResort::if_down("etcd", say!(last_resort)))
            .run(command!("kubectl get --raw '/readyz?verbose'").suggest(say!(shows_api_server)))
            .run(command!("kubectl -n kube-system get pods -l component=etcd -o wide").suggest(say!(shows_members_nodes)))
            .proof(evidence),
    ]
}
