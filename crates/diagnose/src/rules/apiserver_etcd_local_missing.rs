//! An API server fails because it uses only the etcd on its own node, and that node has none.

use porthole_model::component::Role;
use porthole_model::query::pods::{pod_line, pods_of};
use porthole_model::topology::Presence;

use crate::prelude::*;
use crate::texts::rules_apiserver_etcd_local_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system; kubectl describe pod kube-apiserver-…",
    depth: Depth::Cause,
    site: &[Site::ApiServer, Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    explains: &[Consequence::new("apiserver-crashloop", SAME), Consequence::new("apiserver-etcd-unreachable", SAME)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let Some((shown, servers)) = pods_of(input, Role::ApiServer).find_map(|pod| Some((pod, pod.flag("etcd-servers")?))) else {
        return Vec::new();
    };
    if !servers.value.split(',').all(|url| url.contains("//127.0.0.1:") || url.contains("//localhost:")) {
        return Vec::new();
    }
    let mut res = Vec::new();
    for member in &input.topology.control_plane {
        let (Presence::Seen(id), Presence::Absent { list, .. }) = (&member.api_server, &member.etcd) else { continue };
        let Some(pod) = input.pods.get(id).filter(|pod| pod.is_ready() == Some(false)) else { continue };
        let address = servers.value.replace("https://", "").replace("http://", "");
        let same = shown.id == *id;
        let note = if same { say!(note_command_lists) } else { say!(note_command_lists_name, name = shown.id.name) };
        let mut evidence = Proof::new(servers.span, note);
        evidence = evidence.and(pod_line(pod), say!(note_failing_api)).and(*list, say!(note_no_etcd, node = member.node));
        res.push(
            Candidate::critical(say!(title, node = member.node, address))
                .likely()
                .about(id)
                .why(say!(why, value = servers.value, node = member.node))
                .fix(say!(fix, node = member.node))
                .run(
                    command!("crictl logs --tail 20 $(crictl ps -a -q --name kube-apiserver | head -1)")
                        .suggest_on(&member.node, say!(shows, address)),
                )
                .proof(evidence),
        );
    }
    res
}

const SAME: Because = |_, cause, effect| (cause.subject == effect.subject).then(|| say!(api_server_cannot));
