//! A pod waits for an init container that does not finish.

use porthole_base::span::Seen;
use porthole_model::pod::Container;
use porthole_model::query::workload::{Group, any_status, groups_by};

use crate::candidate::FailingCall;
use crate::families::init_wait::{awaited_service, init_progress, running_init_container};
use crate::prelude::*;
use crate::texts::rules_init_blocking as texts;
use crate::wording::duration::duration;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get pods", depth: Depth::State, site: &[Site::Pod], check, ..Rule::DEFAULT };

/// Downloads and migrations take minutes; after that it is more likely waiting.
const LONG_SECS: i64 = 300;

fn waits(pod: &&Pod) -> bool {
    init_progress(pod).is_some()
        && pod.age_secs.as_ref().is_some_and(|it| it.value >= LONG_SECS)
        && running_init_container(pod).is_none_or(|it| it.state.as_ref().is_none_or(|state| state.value == "Running"))
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    groups_by(input.noteworthy_pods().filter(waits).collect(), any_status).iter().filter_map(|group| finding(input, group)).collect()
}

/// The Service that the command waits for, if a complete list of Services lacks it.
fn absent_service<'a>(cluster: &Cluster, pod: &Pod, container: &'a Container) -> Option<(&'a str, &'a Seen<String>)> {
    let namespace = pod.id.namespace.as_deref()?;
    cluster.scope.covering(&Kind::Service, Some(namespace))?;
    let known = |name: &str| {
        cluster.others.keys().any(|id| id.kind == Kind::Service && id.name == name && id.namespace.as_deref() == Some(namespace))
    };
    awaited_service(container).filter(|(host, _)| !known(host))
}

fn finding(cluster: &Cluster, group: &Group<'_>) -> Option<Candidate> {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    let (done, all) = init_progress(pod)?;
    let minutes = pod.age_secs.as_ref()?.value / 60;
    let mut evidence = group.quote_status(say!(note_init_containers, done, all));
    let at = running_init_container(pod);
    if let Some(line) = at.and_then(|it| it.command.last()) {
        evidence = evidence.and(line.span, say!(note_init_container));
    }
    let missing = at.and_then(|it| absent_service(cluster, pod, it));
    let why = match missing {
        Some((service, line)) => {
            evidence = evidence.and(line.span, say!(note_waiting, service));
            say!(why_init_container, service)
        }
        // Source: kubernetes.io/docs/concepts/workloads/pods/sidecar-containers
        None => say!(why_init_containers),
    };
    let which = at.map_or_else(|| command!(" --all-containers --ignore-errors"), |it| command!(" -c {name}", name = it.name));
    let call = at.and_then(awaited_service).map(|(host, _)| {
        let service = ObjectRef { kind: Kind::Service, namespace: pod.id.namespace.clone(), name: host.to_owned() };
        FailingCall { from: pod.id.clone(), to: vec![service] }
    });
    let found = Candidate::with_severity(
        if missing.is_some() { Severity::Critical } else { Severity::Warning },
        group.one_or_several(say!(title_waiting, name, time = duration(minutes * 60), done, all), |n, workload| {
            say!(title_pods_waiting, n, workload, done, all)
        }),
    )
    .confidence(if missing.is_some() { Confidence::Likely } else { Confidence::Certain })
    .about(&pod.id)
    .also(group.also())
    .why(why)
    .fix(say!(fix))
    .run(command!("kubectl logs{of} {name}{which} --tail=20", of, name, which).suggest(say!(shows_init_container)))
    .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_init_containers)))
    .proof(evidence);
    Some(Candidate { call, ..found })
}
