//! OLM has a new version of an operator ready, and waits for someone to approve it.

use porthole_base::span::Span;

use crate::command::patch::{Patch, Value};
use crate::prelude::*;
use crate::texts::rules_olm_approval_waits as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "oc get installplans -A", depth: Depth::Cause, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let of = |kind: &'static str| {
        input.others.values().filter(move |it| it.id.kind.name().to_ascii_lowercase().trim_end_matches('s').starts_with(kind))
    };
    let plans: Vec<Candidate> = of("installplan").filter_map(|it| Some(finding(it, plan(it)?))).collect();
    // A Subscription only points to its plan.
    if plans.is_empty() { of("subscription").filter_map(|it| Some(finding(it, subscription(it)?))).collect() } else { plans }
}

/// The line that shows that a plan is not approved.
fn plan(it: &Other) -> Option<Span> {
    let manual = it.text_at("spec.approval") == "Manual";
    let approved = it.at("spec.approved")?;
    (manual && approved.value.eq_ignore_ascii_case("false")).then_some(approved.span)
}

// Source: operator-framework/api, pkg/operators/v1alpha1/subscription_types.go.
fn subscription(it: &Other) -> Option<Span> {
    it.condition("InstallPlanPending").filter(|it| it.status == "True" && it.reason == "RequiresApproval").map(|it| it.span)
}

fn finding(it: &Other, line: Span) -> Candidate {
    let (name, place) = (it.id.name.as_str(), namespace_flag(&it.id));
    let approve = Patch::replace("/spec/approved", Value::Plain("false"), Value::Plain("true"))
        .command("installplan/NAME", &it.id)
        .unwrap_or_default();
    // Manual approval is how an installed operator is kept at its version.
    let is_update = !it.text_at("status.installedCSV").is_empty();
    let candidate = if is_update { Candidate::info(say!(update_waits, name)) } else { Candidate::warning(say!(title, name)) };
    candidate
        .about(&it.id)
        .why(say!(why))
        .fix(say!(fix, approve))
        .run(command!("kubectl get installplans{place}", place).suggest(say!(shows)))
        .proof(Proof::new(line, say!(note)))
}
