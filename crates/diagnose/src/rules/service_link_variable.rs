//! A program fails on the value of a variable that Kubernetes injects for a Service: `DB_PORT=tcp://10.96.1.1:5432`.
//! Source: kubernetes/kubernetes, `pkg/kubelet/envvars/envvars.go`.

use std::collections::BTreeSet;

use porthole_model::graph::Address;
use porthole_model::log_fact::LogFact;

use crate::command::patch::{Patch, Value};
use crate::families::log_findings::{log_note, log_object};
use crate::families::wiring::{SAME_WORKLOAD, described};
use crate::prelude::*;
use crate::result::edit::patch::target;
use crate::texts::rules_service_link_variable as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …; kubectl get svc,pods -o yaml",
    depth: Depth::Cause,
    site: &[Site::Pod, Site::Config],
    check,
    explains: &[Consequence::new("service-variable-taken", SAME_WORKLOAD), Consequence::new("program-exception", SAME_WORKLOAD)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut seen = BTreeSet::new();
    // A program that cannot reach the address has understood it.
    let is_about_value =
        |fact: &&LogFact| fact.message.contains("tcp://") && fact.meaning().is_none_or(|it| !it.entry.has_tag(Tag::Unreachable));
    input.logs().filter(is_about_value).filter_map(|fact| finding(input, fact)).filter(|it| seen.insert(it.subject.clone())).collect()
}

fn finding(cluster: &Cluster, fact: &LogFact) -> Option<Candidate> {
    let pod = cluster.pods.get(&log_object(cluster, fact)).filter(|pod| pod.is_well() == Some(false))?;
    let address = Address::all_in(&fact.message).find(|it| it.scheme == "tcp" && it.is_ip())?;
    let service =
        cluster.graph.resolve(cluster, None, &address).filter(|it| it.kind == Kind::Service && it.namespace == pod.id.namespace)?;
    let workload = cluster
        .graph
        .workload_of(cluster, &pod.id)
        .filter(|it| it.pod_spec().and_then(|it| it.text_at("enableServiceLinks")) != Some("false"))?;
    let variable = format!("{}_PORT", service.name.to_ascii_uppercase().replace('-', "_"));
    let of = namespace_flag(&pod.id);
    let disable = Patch::default().with("add", "/spec/template/spec/enableServiceLinks", Value::Plain("false"));
    let patch = disable.command(&target(workload), &pod.id);
    Some(
        Candidate::critical(say!(title, workload = described(&workload.id), variable, service = service.name))
            .likely()
            .about(&workload.id)
            .also(Some(pod.id.clone()).filter(|id| *id != workload.id).into_iter().collect())
            .why(say!(why, variable))
            .fix(say!(fix, variable))
            .fix_commands(&workload.id, patch.filter(|_| matches!(workload.id.kind, Kind::Deployment | Kind::DaemonSet)))
            .run(command!("kubectl describe pod{of} {name}", of, name = pod.id.name).suggest(say!(shows, variable)))
            .proof(Proof::new(fact.last_span, log_note(fact)).and(cluster.graph.spec(service)?.span, say!(note_service))),
    )
}
