//! A webhook blocks the creation of its own pods.

use std::collections::BTreeMap;

use porthole_catalogue::webhook_call::FailedCall;
use porthole_model::event::Event;
use porthole_model::identity::{Basis, serves};

use crate::families::webhook::{self, Failure};
use crate::prelude::*;
use crate::texts::rules_webhook_blocks_own_recovery as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events -A",
    depth: Depth::Cause,
    site: &[Site::ApiServer, Site::Service],
    check,
    explains: &[Consequence::new("webhook-backend-down", SAME)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let failing = webhook::failing_webhooks(input, Failure::Backend);
    if failing.is_empty() {
        return Vec::new();
    }
    let mut by_webhook: BTreeMap<&str, Vec<&Event>> = BTreeMap::new();
    for (call, event) in input.events().filter_map(|event| Some((FailedCall::read(&event.message)?, event))) {
        by_webhook.entry(call.webhook).or_default().push(event);
    }
    let mut res = Vec::new();
    for it in failing.into_iter().filter(|it| !it.ignored) {
        let Some(service) = &it.service else { continue };
        let Some(namespace) = service.namespace.as_deref() else { continue };
        let refusals = by_webhook.get(it.name).into_iter().flatten().rev();
        let own = refusals.filter_map(|event| Some((event, serves(input, event.object.as_ref()?, service)?)));
        let Some((event, basis)) = own.max_by_key(|(_, basis)| *basis) else { continue };
        let is_proved = basis == Basis::Proved;
        let mut next = vec![
            command!("kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml")
                .suggest(say!(shows_configuration_contains)),
        ];
        if !is_proved {
            next.push(
                command!("kubectl get deployments,services -n {namespace} -o yaml", namespace)
                    .suggest(say!(shows_selector, service = service.name)),
            );
        } else if let Some(configuration) = webhook::configuration(input, it.name) {
            let (kind, name) = (configuration.kind.plural(), configuration.name.as_str());
            // Each copy gets its own name, so that a second run does not overwrite the first copy with nothing.
            next.push(
                command!("kubectl get {kind} {name} -o yaml > webhook-$(date +%s).yaml && kubectl delete {kind} {name}", kind, name)
                    .suggest(say!(shows_backs_up)),
            );
        }
        res.push(
            Candidate::critical(say!(title, name = it.name))
                .confidence(if is_proved { Confidence::Certain } else { Confidence::Likely })
                .about(service)
                .also(event.object.iter().cloned().collect())
                .why(say!(why, namespace))
                // Source: k8s.io/api core/v1/well_known_labels.go.
                .fix(if is_proved { say!(fix, namespace) } else { say!(fix_check_first, namespace, service = service.name) })
                .steps(next)
                .proof(Proof::new(event.span, say!(note))),
        );
    }
    res
}

const SAME: Because = |_, cause, effect| (cause.subject == effect.subject).then(|| say!(webhook_blocks_own));
