//! CoreDNS exits because it forwards queries to itself, as its log says.

use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::NODE;
use porthole_model::query::pods::pod_line;

use crate::families::dns::servers;
use crate::prelude::*;
use crate::texts::rules_coredns_loop as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system -l k8s-app=kube-dns",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    site: &[Site::Dns],
    tags: &[Tag::Outage],
    check,
    explains: &[Consequence::new("coredns-not-ready", DOWN)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let facts: Vec<&LogFact> = input.logs_meaning("coredns-loop").collect();
    finding(input, &facts).into_iter().collect()
}

const DOWN: Because = |_, _, _| Some(say!(coredns_exits_soon));

fn finding(cluster: &Cluster, facts: &[&LogFact]) -> Option<Candidate> {
    let first = facts.first()?;
    let pods: Vec<&Pod> = servers(cluster);
    // The log is old: they all run again.
    if !pods.is_empty() && pods.iter().all(|pod| pod.is_ready() == Some(true)) {
        return None;
    }
    let subject = pods.first().map_or_else(
        || first.name.as_ref().map_or_else(ObjectRef::cluster, |name| ObjectRef::pod(first.namespace.as_deref(), name.as_str())),
        |pod| pod.id.clone(),
    );
    let mut evidence = Proof::new(first.span, say!(note_loop_coredns));
    for fact in facts.iter().skip(1).take(2) {
        evidence = evidence.and(fact.span, Wording::Empty);
    }
    for pod in &pods {
        evidence = evidence.and(pod_line(pod), say!(note_crash_looping));
    }
    let node = pods.iter().find_map(|pod| pod.node.as_ref()).map_or(NODE, |it| it.value.as_str());
    let rke2 = cluster.distribution.as_ref().is_some_and(|it| it.value == "rke2");
    let map = if rke2 { "rke2-coredns-rke2-coredns" } else { "coredns" };
    Some(
        Candidate::critical(say!(title))
            .about(&subject)
            .also(pods.iter().skip(1).map(|pod| pod.id.clone()).collect())
            // Source: coredns/coredns plugin/loop/README.md.
            .why(say!(why))
            .fix(say!(fix))
            .run(
                command!("cat /etc/resolv.conf; grep resolvConf /var/lib/kubelet/config.yaml")
                    .suggest_on(node, say!(shows_loopback_address)),
            )
            .run(command!("kubectl get configmap -n kube-system {map} -o yaml", map).suggest(say!(shows_forward_target)))
            .proof(evidence),
    )
}
