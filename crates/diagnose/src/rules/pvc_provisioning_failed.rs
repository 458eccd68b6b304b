//! The provisioner of a claim's class tried to create the volume and failed.

use porthole_catalogue::said::Said;
use porthole_model::query::storage::{pending_claims, pending_event, state_line};

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_pvc_provisioning_failed as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pvc …, kubectl get events",
    depth: Depth::Failure,
    site: &[Site::Storage],
    check: |input| pending_claims(input).iter().filter_map(|claim| finding(input, claim)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, claim: &Other) -> Option<Candidate> {
    let name = porthole_model::query::storage::claim_name(claim);
    // Source: sig-storage-lib-external-provisioner controller/controller.go.
    let event = pending_event(cluster, claim).filter(|it| it.reason == "ProvisioningFailed" && !Said::ClassMissing.is_in(&it.message))?;
    Some(
        Candidate::critical(say!(title, name))
            .about(&claim.id)
            .why(say!(why, said = shorten_message(event.message.trim_end_matches('.'))))
            .fix(say!(fix))
            .run(command!("kubectl describe pvc{of} {name}", of = namespace_flag(&claim.id), name).suggest(say!(shows_full_error)))
            .run(command!("kubectl get deploy,sts,ds -A").suggest(say!(shows_driver_controller)))
            .proof(Proof::new(event.span, say!(note_provisioner_error)).and(state_line(claim), say!(note_claim_pending))),
    )
}
