//! `etcdctl endpoint health` reports an unhealthy member.

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_etcd_endpoint_unhealthy as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "etcdctl endpoint health --cluster",
    depth: Depth::State,
    restates: &["etcdctl-unhealthy"],
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    explains: &[Consequence::new("apiserver-down", ASKED)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let facts: Vec<_> = input.logs_meaning("etcd-endpoint-unhealthy").collect();
    let Some(first) = facts.first() else { return Vec::new() };
    let words = first.message.split([' ', '|']).find(|it| it.contains(":2379"));
    let at = words.unwrap_or("etcd").trim_end_matches(':');
    let host = at.rsplit("//").next().and_then(|it| it.rsplit_once(':')).map_or("control-plane", |(host, _)| host);
    log_findings::finding(
        input,
        &facts,
        Candidate::critical(say!(title, at))
            // Source: etcd-io/etcd etcdctl/ctlv3/command/ep_command.go.
            .why(say!(why, said = log_findings::excerpt(&first.message)))
            .fix(say!(fix))
            .run(
                command!("crictl ps -a --name etcd; crictl logs --tail 30 $(crictl ps -a -q --name etcd | head -1)")
                    .suggest_on(host, say!(shows)),
            ),
    )
}

const ASKED: Because = |_, _, _| Some(say!(nothing_stored_without));
