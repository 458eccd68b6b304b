//! A pod cannot resolve a Service that exists, because its `dnsPolicy` does not use cluster DNS.
//! Source: kubernetes.io, "DNS for Services and Pods", "Pod's DNS Policy".

use std::collections::BTreeSet;

use porthole_model::log_fact::LogFact;

use crate::families::log_findings::{log_note, log_object};
use crate::families::wiring::{SAME_WORKLOAD, described};
use crate::prelude::*;
use crate::result::edit::patch::target;
use crate::texts::rules_dns_policy_skips_cluster as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …; kubectl get svc,deploy -o yaml",
    depth: Depth::Cause,
    site: &[Site::Pod, Site::Dns],
    tags: &[Tag::Outage],
    check,
    explains: &[Consequence::new("host-unknown", SAME_WORKLOAD)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut seen = BTreeSet::new();
    input.logs_meaning("host-unknown").filter_map(|fact| finding(input, fact)).filter(|it| seen.insert(it.subject.clone())).collect()
}

fn finding(cluster: &Cluster, fact: &LogFact) -> Option<Candidate> {
    let pod = log_object(cluster, fact);
    let workload = cluster.graph.workload_of(cluster, &pod)?;
    let policy = workload.pod_spec()?.get("dnsPolicy")?;
    let on_host = workload.pod_spec()?.is_true("hostNetwork");
    let (current, right) = (policy.text()?, if on_host { "ClusterFirstWithHostNet" } else { "ClusterFirst" });
    if !(current == "Default" || current == "ClusterFirst" && on_host) {
        return None;
    }
    let host = fact.meaning()?.slot("host")?;
    let wanted = cluster.graph.service_name(pod.namespace.as_deref(), &host)?;
    let service = cluster.graph.find("Service", wanted.namespace.as_deref(), &wanted.name)?;
    let proof = Proof::new(policy.span, say!(note_policy)).and(fact.last_span, log_note(fact)).and(service.span, say!(note_service));
    Some(
        Candidate::critical(say!(title, workload = described(&workload.id), host, current))
            .about(&workload.id)
            .also(Some(pod).filter(|id| *id != workload.id).into_iter().collect())
            .why(if current == "Default" { say!(why_default) } else { say!(why_host_network) })
            .fix(say!(fix, right))
            .run(
                command!("kubectl get {target}{of} -o yaml", target = target(workload), of = namespace_flag(&workload.id))
                    .suggest(say!(shows)),
            )
            .proof(proof.with_edit(Edit::set(workload, policy, right))),
    )
}
