//! A pod can resolve neither an existing Service nor a public name, so neither name is at fault.

use porthole_model::graph::Address;
use porthole_model::log_fact::LogFact;

use crate::families::log_findings::{log_note, log_object};
use crate::prelude::*;
use crate::texts::rules_dns_every_lookup_fails as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl exec … -- nslookup NAME",
    depth: Depth::GenericCause,
    site: &[Site::Pod, Site::Dns],
    tags: &[Tag::Outage],
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

const API_SERVICE: &str = "kubernetes.default";

fn finding(input: &Input<'_>) -> Option<Candidate> {
    let host_of = |fact: &LogFact| fact.meaning()?.slot("host");
    let failed = || input.logs_meaning("host-unknown").filter_map(|fact| Some((fact, host_of(fact)?)));
    let of_api_server = input.logs_meaning("dns-kubernetes-unknown").next().map(|fact| (fact, API_SERVICE.to_owned()));
    let (inside, service) = of_api_server.or_else(|| failed().find(|(fact, host)| is_service(input, fact, host)))?;
    let (outside, host) = failed().find(|(fact, host)| fact.name == inside.name && is_public(host) && *host != service)?;
    Some(
        Candidate::critical(say!(title, service, host))
            .likely()
            .about(&log_object(input, inside))
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl get pods,svc,endpoints -n kube-system -l k8s-app=kube-dns -o wide").suggest(say!(shows)))
            .proof(Proof::new(inside.last_span, log_note(inside)).and(outside.last_span, log_note(outside))),
    )
}

/// Whether the name is that of a Service which exists, and which has a DNS record even without ready pods.
fn is_service(cluster: &Cluster, fact: &LogFact, host: &str) -> bool {
    let listed = Address::host(host).and_then(|address| cluster.graph.resolve(cluster, fact.namespace.as_deref(), &address));
    let service = listed.filter(|id| id.kind == Kind::Service).and_then(|id| cluster.graph.spec(id));
    host.starts_with(API_SERVICE)
        || service.is_some_and(|spec| spec.form != Form::Manifest && !spec.is_headless() && !spec.is_external_name())
}

fn is_public(host: &str) -> bool {
    host.rsplit_once('.').is_some_and(|(_, end)| matches!(end, "com" | "org" | "net" | "io") || end.len() == 2) && !host.contains(".svc")
}
