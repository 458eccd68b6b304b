//! The API server cannot reach an admission webhook.

use crate::diagnose::families::webhook::{self, Failing, Failure};
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_webhook_backend_down as texts;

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
    let all = webhook::failing_webhooks(input, Failure::Backend);
    let finding = |it: &Failing<'_>| {
        let (why, fix) = if it.is_removed { (say!(why_removed), say!(fix_removed)) } else { (say!(why), say!(fix)) };
        webhook::finding(input, it, title(it), &why, fix)
    };
    all.iter().filter_map(finding).collect()
}

fn title(it: &Failing<'_>) -> Wording {
    if it.is_removed {
        return say!(title_removed, name = it.name);
    }
    if it.unreachable {
        return say!(api_server_no, name = it.name);
    }
    say!(webhook_unreachable_service, name = it.name)
}
