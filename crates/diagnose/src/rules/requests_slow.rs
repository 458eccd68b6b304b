//! The requests to a route succeed, but have become many times slower.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use porthole_model::graph::RouteNames;
use porthole_model::identity::whole_of;

use crate::candidate::FailingCall;
use crate::families::survey::survey;
use crate::prelude::*;
use crate::read::standing::requests::{destination, is_present, serving};
use crate::texts::rules_requests_slow as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …",
    depth: Depth::State,
    phases: &[Phase::Run],
    site: &[Site::Pod],
    tags: &[Tag::FailsRequests],
    check,
    ..Rule::DEFAULT
};

/// One finding for each workload or Service, unless its requests fail.
fn check(input: &Input<'_>) -> Vec<Candidate> {
    let routes = LazyCell::new(|| RouteNames::new(&input.graph));
    let mut reported: BTreeSet<ObjectRef> = input.outages.iter().map(|outage| whole_of(input, outage.subject)).collect();
    let mut findings = Vec::new();
    for (pod, traffic) in serving(input) {
        let mut slow: Vec<_> = traffic.flows.values().filter_map(|flow| Some((flow.route.as_deref()?, flow.slowdown()?, flow))).collect();
        slow.order_by_key(|(_, (_, after), _)| *after);
        for (route, (before, after), flow) in slow.into_iter().rev() {
            let (Some(last), Some(quick)) = (flow.requests.back(), flow.quick.last()) else { continue };
            let (subject, needs) = destination(input, pod, flow, &routes);
            let whole = whole_of(input, subject);
            if !is_present(input, traffic, last, false) || !reported.insert(whole.clone()) {
                continue;
            }
            let (route, name) = (if route.is_empty() { "/" } else { route }, Wording::name(&whole.name));
            let found = Candidate::warning(say!(title, name, route, before, after = format!("{:.1}", f64::from(after) / 1_000.0)))
                .likely()
                .about(subject)
                .why(say!(why))
                .fix(say!(fix, name))
                .steps(survey(input, subject))
                .proof(Proof::new(last.line, say!(note_slow)).and(quick.line, say!(note_quick)));
            findings
                .push(Candidate { call: Some(FailingCall { from: subject.clone(), to: needs.into_iter().cloned().collect() }), ..found });
        }
    }
    findings
}
