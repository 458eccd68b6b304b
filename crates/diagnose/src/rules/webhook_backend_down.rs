//! The API server cannot reach an admission webhook.

use crate::families::webhook::{self, Failing, Failure};
use crate::prelude::*;
use crate::texts::rules_webhook_backend_down as texts;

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
    webhook::failing_webhooks(input, Failure::Backend).iter().filter_map(|failing| finding(input, failing)).collect()
}

fn finding(input: &Input<'_>, failing: &Failing<'_>) -> Option<Candidate> {
    let Failing { name, error, .. } = *failing;
    if error.contains(webhook::PROXY) {
        let found = webhook::finding(input, failing, say!(title_proxy, name), &say!(why_proxy), say!(fix_proxy))?;
        let pods = command!("kubectl describe pods -n kube-system -l component=kube-apiserver").suggest(say!(shows_proxy));
        // The call never reached the Service, so its pods explain nothing.
        return Some(Candidate { call: None, next: vec![pods], ..found });
    }
    if error.contains("service \"") && error.contains("\" not found") {
        return webhook::finding(input, failing, say!(title_removed, name), &say!(why_removed), say!(fix_removed));
    }
    let title = if error.contains("no route to host") {
        say!(api_server_no, name)
    } else if error.contains("no endpoints available") || error.contains("connection refused") {
        say!(webhook_unreachable_service, name)
    } else {
        say!(title, name)
    };
    webhook::finding(input, failing, title, &say!(why), say!(fix))
}
