//! The requests to a route, a backend or a replica keep failing.

use porthole_model::health::Health;

use crate::candidate::FailingCall;
use crate::families::log_findings::{quote_error, unknown_error};
use crate::families::survey::survey;
use crate::families::wiring::described;
use crate::prelude::*;
use crate::read::standing::requests::outage_of;
use crate::read::standing::requests::{Outage, pods_behind};
use crate::texts::rules_requests_failing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …",
    depth: Depth::State,
    phases: &[Phase::Run],
    site: &[Site::Pod],
    tags: &[Tag::FailsRequests, Tag::Outage],
    check: |input| input.outages.iter().map(|outage| finding(input, outage)).collect(),
    story: |input, root| {
        let own = outage_of(&input.outages, &root.subject);
        let hedged = |impact| if root.confidence == Confidence::Possible { say!(impact_probable, impact) } else { impact };
        Story { hit: own.into_iter().map(impact).map(hedged).collect(), ..Story::default() }
    },
    ..Rule::DEFAULT
};

fn finding(input: &Input<'_>, outage: &Outage<'_>) -> Candidate {
    let (subject, last, name) = (outage.subject, outage.usual_failure(), name_of(outage));
    let mut proof = Proof::new(last.line, say!(note_last));
    let mut why = match last.status {
        499 => say!(why_closed),
        502 | 503 => say!(why_unavailable),
        504 => say!(why_timeout),
        _ if last.is_client_error() => say!(why_refused),
        _ => say!(why),
    };
    if !outage.backend.is_empty() {
        why = say!(why_backend, workload = outage.workload.name, backend = outage.backend).then(&why);
    }
    let mut fix = if last.is_client_error() { say!(fix_refused, name) } else { say!(fix, name) };
    if outage.has_unknown_backend() {
        fix = say!(fix_backend, backend = outage.backend);
    }
    // A pod that logs the failures itself has a finding of its own, and so has one that is not ready.
    let has_no_outage = |pod: &&ObjectRef| {
        *pod == subject || (input.health(pod) == Health::Healthy && !input.outages.iter().any(|other| other.by_pod.contains_key(pod)))
    };
    if let Some(error) = pods_behind(input, subject).into_iter().filter(has_no_outage).find_map(|pod| unknown_error(input, pod)) {
        why = quote_error(input, error, &mut proof).then(&why);
        if error.last_span != last.line {
            fix = say!(fix_error);
        }
    }
    if let Some((line, _)) = last.earlier_success.filter(|_| last.is_client_error()) {
        proof.add(line, say!(note_success));
    }
    let other_pods = outage.by_pod.keys().copied().filter(|pod| subject.kind == Kind::Pod && *pod != subject);
    let (failed, total, status) = (outage.failed(), outage.shown_total(), last.status);
    let mut title = match outage.route {
        Some(route) => say!(title_route, name, failed, total, route, status),
        None if 2 * failed <= total => say!(title_share, name, failed, total, status),
        None => say!(title, name, status),
    };
    let working = outage.working_replicas(input);
    if let Some(success) = working.values().flatten().next_back() {
        title = say!(title_replicas, title, n = outage.by_pod.len(), pods = outage.by_pod.len() + working.len());
        proof.add(success.line, say!(note_replica));
    }
    let found = Candidate::warning(title)
        .confidence(if last.is_client_error() { Confidence::Likely } else { Confidence::Certain })
        .about(subject)
        .also(other_pods.cloned().collect())
        .why(why)
        .fix(fix)
        .steps(survey(input, subject))
        .proof(proof);
    Candidate { call: Some(FailingCall { from: subject.clone(), to: outage.needs.iter().copied().cloned().collect() }), ..found }
}

fn name_of(outage: &Outage<'_>) -> Wording {
    match &outage.subject.kind {
        Kind::Pod if outage.subject.is_stand_in() => say!(this_server),
        Kind::Pod if outage.by_pod.contains_key(outage.subject) => Wording::name(&outage.workload.name),
        _ => Wording::value(described(outage.subject)),
    }
}

fn impact(outage: &Outage<'_>) -> Wording {
    let (name, failed, total) = (name_of(outage), outage.failed(), outage.shown_total());
    let name = match outage.route {
        Some(route) => say!(route_of, route, name),
        None => name,
    };
    match outage.since() {
        Some(time) => say!(impact_since, name, failed, total, time = time.utc()),
        None => say!(impact, name, failed, total),
    }
}
