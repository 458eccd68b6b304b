//! An etcd pod is not ready.

use porthole_catalogue::said::Said;
use porthole_model::component::Role;
use porthole_model::object_ref::NODE;
use porthole_model::topology::Quorum;

use crate::families::{log_findings, static_pod};
use crate::prelude::*;
use crate::texts::rules_etcd_crashloop as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::State,
    phases: &[Phase::Run],
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    explains: &[Consequence::new("apiserver-crashloop", LOCAL), Consequence::new("apiserver-etcd-unreachable", LOCAL)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut found = static_pod::not_ready(input, Role::Etcd, |left| {
        let quorum = Quorum::new(u32::try_from(left + 1).unwrap_or(1), u32::try_from(left).unwrap_or(0));
        match input.topology.quorum.unwrap_or(quorum) {
            it if it.members == 1 && input.scope.covering(&Kind::Pod, Some("kube-system")).is_none() => say!(why_perhaps_only),
            it if it.members == 1 => {
                say!(why_only_etcd)
            }
            it if it.has_majority() => say!(why_members_up, alive = it.alive, members = it.members, needed = it.needed),
            it => say!(why_only_members, alive = it.alive, members = it.members, needed = it.needed),
        }
    });
    for it in &mut found {
        let node = input.pods.get(&it.subject).and_then(|pod| pod.node.as_ref()).map(|it| it.value.as_str());
        let node = node.or(it.subject.name.strip_prefix("etcd-")).unwrap_or(NODE);
        it.fix = if log_findings::worst_line(input, &it.subject).is_some_and(|it| Said::DiskFull.is_in(&it.message)) {
            say!(fix)
        } else {
            it.fix.then(&say!(why_common_cause))
        };
        it.next.push(command!("df -h /var/lib/etcd; df -i /var/lib/etcd").suggest_on(node, say!(shows)));
    }
    found
}

const LOCAL: Because = |cluster, cause, effect| {
    // An API server that uses only its local member exits with it.
    let server = cluster.pods.get(&effect.subject)?.flag("etcd-servers");
    let local_only = server.is_none_or(|it| it.value.contains("127.0.0.1") && !it.value.contains(','));
    let node = |name: &str, of: &str| name.strip_prefix(of).map(str::to_owned);
    let same = node(&cause.subject.name, "etcd-")? == node(&effect.subject.name, "kube-apiserver-")?;
    (same && local_only).then(|| say!(api_server_node))
};
