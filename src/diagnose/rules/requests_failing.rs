//! Most of the last requests in a workload's access log ended in a server error.

use crate::base::time::Clock;
use crate::diagnose::candidate::FailingCall;
use crate::diagnose::families::log_findings::worst_line;
use crate::diagnose::families::termination::shorten_message;
use crate::diagnose::prelude::*;
use crate::diagnose::read::standing::calls::calls_of;
use crate::diagnose::read::standing::requests::{Outages, failing_workloads};
use crate::diagnose::texts::rules_requests_failing as texts;
use crate::model::component::Role;
use crate::model::graph::Relation;
use crate::model::identity::role_of;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …",
    depth: Depth::State,
    phases: &[Phase::Run],
    site: &[Site::Pod],
    tags: &[Tag::FailsRequests],
    check: |input| failing_workloads(input).iter().filter_map(|(workload, outages)| finding(input, workload, outages)).collect(),
    ..Rule::DEFAULT
};

fn finding(input: &Input<'_>, workload: &ObjectRef, outages: &Outages<'_>) -> Option<Candidate> {
    let (pod, own) = outages.first_key_value()?;
    let last = own.iter().rfind(|request| request.has_failed())?;
    let requests = || outages.values().flatten();
    let (name, total, failed) = (&workload.name, requests().count(), requests().filter(|request| request.has_failed()).count());
    let began = requests().filter_map(|request| if let Clock::Exact(time) = request.time? { Some(time) } else { None }).min();
    let mut why = say!(why, status = last.status);
    if let Some(time) = began {
        why = why.then(&say!(why_since, time = time.utc()));
    }
    let mut proof = Proof::new(last.line, say!(note_last));
    let mut fix = say!(fix, name);
    let is_continuing = |line| input.starting_at(line).any(|message| message.is_open() && message.chain.is_none());
    if let Some(error) = worst_line(input, pod).filter(|error| is_continuing(error.last_span)) {
        why = why.then(&say!(why_error, message = shorten_message(&error.message)));
        proof.add(error.last_span, say!(note_error));
        fix = say!(fix_error);
    }
    let of = namespace_flag(pod);
    let found = Candidate::warning(say!(title, name, failed, total, status = last.status))
        .about(pod)
        .also(outages.keys().skip(1).copied().cloned().collect())
        .why(why)
        .fix(fix)
        .run(command!("kubectl get deployments,replicasets,services,endpointslices{of} -o yaml", of).suggest(say!(shows)))
        .proof(proof);
    Some(Candidate { call: Some(FailingCall { from: (*pod).clone(), to: callees(input, pod) }), ..found })
}

/// An ingress controller passes requests on to the Services of all routes.
fn callees(cluster: &Cluster, pod: &ObjectRef) -> Vec<ObjectRef> {
    let graph = &cluster.graph;
    let mut links: Vec<_> = graph.workload_of(cluster, pod).into_iter().flat_map(|workload| calls_of(cluster, &workload.id)).collect();
    if matches!(role_of(cluster, pod), Some((Role::Ingress, _))) {
        links.extend(graph.links().iter().filter(|link| link.relation == Relation::Routes && link.from.namespace.is_some()));
    }
    links.into_iter().flat_map(|link| link.targets.iter()).cloned().collect()
}
