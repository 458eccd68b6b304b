//! Certificate requests wait for approval.

use std::collections::BTreeSet;

use porthole_model::query::pods::list_names;
use porthole_model::signing::Signing;

use crate::prelude::*;
use crate::texts::rules_csr_pending as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get csr",
    depth: Depth::Cause,
    check,
    explains: &[
        Consequence::new("client-cert-expired", awaits_approval),
        Consequence::new("node-unknown-lost-heartbeat", awaits_approval),
        Consequence::new("node-not-ready", awaits_approval),
    ],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let waiting: Vec<&Other> =
        input.others.values().filter(|it| it.id.kind == Kind::CertificateSigningRequest && waits(input, it)).collect();
    let Some((first, rest)) = waiting.split_first() else { return Vec::new() };
    let mut who: BTreeSet<&str> = BTreeSet::new();
    let mut evidence = Proof::new(line(first), say!(note_awaiting_approval));
    for it in &waiting {
        who.insert(it.requestor());
    }
    for it in rest.iter().take(2) {
        evidence = evidence.and(line(it), Wording::Empty);
    }
    let serving = waiting.iter().all(|it| it.signer() == "kubernetes.io/kubelet-serving");
    let why = if serving {
        // Source: kubernetes.io, "TLS bootstrapping", certificate rotation.
        say!(why_controller_manager_approve)
    } else {
        // Source: kubernetes/kubernetes pkg/controller/certificates/approver/sarapprove.go.
        say!(why_controller_manager_normally)
    };
    vec![
        Candidate::warning(say!(title, n = waiting.len(), who = list_names(who.iter().copied())))
            .about(&first.id)
            .also(
                rest.iter()
                    .map(|it| it.id.clone())
                    .chain(who.iter().filter_map(|it| Some(ObjectRef::node(it.strip_prefix("system:node:")?))))
                    .collect(),
            )
            .why(why)
            .fix(say!(fix))
            .run(command!("kubectl describe csr {name}", name = first.id.name).suggest(say!(shows_requestor_names)))
            .run(approve(&first.id.name))
            .proof(evidence),
    ]
}

/// The node requested a new client certificate that nobody has approved.
fn awaits_approval(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let of_node = |id: &ObjectRef| {
        input.others.get(id).is_some_and(|it| {
            it.signer() == "kubernetes.io/kube-apiserver-client-kubelet"
                && it.requestor().strip_prefix("system:node:") == Some(effect.subject.name.as_str())
        })
    };
    // On OpenShift a kubelet whose certificate expired while it was off joins again like a new node.
    let is_bootstrap = |id: &ObjectRef| input.others.get(id).is_some_and(|it| it.requestor().ends_with(":node-bootstrapper"));
    if cause.objects().any(is_bootstrap) {
        return Some(say!(kubelets_requesting_certificates));
    }
    let asks = cause.objects().any(of_node);
    asks.then(|| say!(node_kubelet_requested))
}

fn approve(name: &str) -> Suggestion {
    command!("kubectl certificate approve {name}", name).suggest(say!(shows_approves_request))
}

/// A newer request may still be approved automatically.
const GRACE_SECS: i64 = 300;

fn waits(cluster: &Cluster, it: &Other) -> bool {
    it.signing() == Signing::Pending && cluster.age_of(it).is_none_or(|age| age >= GRACE_SECS)
}

fn line(it: &Other) -> porthole_base::span::Span {
    it.sightings.first().copied().unwrap_or_default()
}
