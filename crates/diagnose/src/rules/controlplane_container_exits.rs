//! A control-plane container keeps exiting, as `crictl ps -a` or `docker ps -a` on its host or the kubelet's log shows.

use porthole_model::log_fact::LogFact;

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_controlplane_container_exits as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "crictl ps -a; journalctl -u kubelet",
    depth: Depth::State,
    check,
    explains: &[
        Consequence::new("apiserver-down", GONE),
        Consequence::new("kubelet-api-unreachable", GONE),
        Consequence::new("kubeadm-failed", crate::families::consequences::kubeadm_waits),
    ],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut facts: Vec<_> = input.logs_meaning("controlplane-container-exits").collect();
    // Without etcd the API server cannot start, and without that the others cannot either.
    facts.order_by_key(|it| {
        let names = ["etcd", "kube-apiserver"];
        names.iter().position(|name| part(it) == *name).unwrap_or(names.len())
    });
    let Some(first) = facts.first() else { return Vec::new() };
    let name = part(first);
    // The list begins with the container's id.
    let id = first.message.split(' ').next().filter(|it| it.len() > 8 && it.bytes().all(|byte| byte.is_ascii_hexdigit()));
    let id = id.map_or_else(|| command!("$(crictl ps -a -q --name {name} | head -1)", name), |id| command!("{id}", id));
    let tool = if ["Exited (", "Restarting (", " Up "].iter().any(|it| first.message.contains(it)) { "docker" } else { "crictl" };
    let host = first.node(input);
    let of_prompt = input.provenance.origin(first.span).and_then(|it| it.host.as_deref());
    let host = if host.kind == Kind::Node { host.name.as_str() } else { of_prompt.unwrap_or("control-plane") };
    log_findings::finding(
        input,
        &facts,
        Candidate::critical(say!(title, name))
            .why(match name {
                "etcd" => say!(why_without_etcd),
                "kube-apiserver" => say!(why_controller_manager),
                _ => say!(why_no_sign),
            })
            .fix(say!(fix))
            .run(command!("{tool} logs --tail 30 {id}", tool, id).suggest_on(host, say!(shows))),
    )
}

const GONE: Because = |input, _, _| {
    let server = |it: &&str| ["etcd", "kube-apiserver"].contains(it);
    let down = input.logs_meaning("controlplane-container-exits").map(part).any(|it| server(&it));
    down.then(|| say!(api_server_depends))
};

/// The program that exits; the kubelet names it as `container=etcd`.
fn part(fact: &LogFact) -> &str {
    let container = fact.message.split_once("container=").and_then(|(_, rest)| rest.split(' ').next());
    container.or(fact.program.as_deref()).unwrap_or_default()
}
