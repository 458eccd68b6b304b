//! An admission webhook answers too late.

use crate::families::webhook::{self, Failure};
use crate::prelude::*;
use crate::texts::rules_webhook_timeout_slow as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events -A, or the error of kubectl apply",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::ApiServer, Site::Service],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // Source: k8s.io/api admissionregistration/v1/types.go.
    let why = say!(why);
    let fix = || say!(fix);
    let all = webhook::failing_webhooks(input, Failure::Slow);
    all.iter().filter_map(|it| webhook::finding(input, it, say!(webhook_timing_out, name = it.name), &why, fix())).collect()
}
