//! A webhook presents a certificate that the API server does not trust.

use crate::families::webhook::{self, Failure};
use crate::prelude::*;
use crate::texts::rules_webhook_ca_mismatch as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events -A, or the error of kubectl apply",
    depth: Depth::Cause,
    site: &[Site::ApiServer, Site::Service],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // Source: cert-manager/cert-manager pkg/controller/cainjector.
    let why = say!(why);
    let fix = || say!(fix);
    let all = webhook::failing_webhooks(input, Failure::Certificate);
    all.iter().filter_map(|it| webhook::finding(input, it, say!(api_server_not, name = it.name), &why, fix())).collect()
}
