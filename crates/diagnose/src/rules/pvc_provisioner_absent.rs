//! A claim waits for an external provisioner that does not create its volume.

use porthole_model::query::storage::{pending_claims, pending_event, state_line};

use crate::prelude::*;
use crate::texts::rules_pvc_provisioner_absent as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pvc …, kubectl get pods -A",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Storage],
    check: |input| pending_claims(input).iter().filter_map(|claim| finding(input, claim)).collect(),
    ..Rule::DEFAULT
};

/// Cloud disks take a minute or two.
const GRACE_SECS: i64 = 180;

fn finding(cluster: &Cluster, claim: &Other) -> Option<Candidate> {
    let name = porthole_model::query::storage::claim_name(claim);
    let event = pending_event(cluster, claim).filter(|it| it.reason == "ExternalProvisioning")?;
    let driver = porthole_model::query::storage::event_driver(event)?;
    let age = claim.known_at("summary.age").and_then(|it| porthole_base::time::parse_age(&it.value));
    if age.or(event.first_age_secs).is_some_and(|it| it < GRACE_SECS) {
        return None;
    }
    let mut evidence = Proof::new(event.span, say!(note_waiting, driver)).and(state_line(claim), say!(note_claim_pending));
    // Other provisioners have no such object: rancher.io/local-path. Source: kubernetes-csi.github.io, "CSIDriver Object".
    let drivers = cluster.scope.covering(&Kind::CSIDriver, None).filter(|_| driver.contains("csi"));
    let drivers = drivers.filter(|_| cluster.others_of(&Kind::CSIDriver).all(|it| it.id.name != driver));
    let words = porthole_model::query::storage::driver_name_parts(driver);
    let there = cluster.pods.values().find(|pod| words.iter().any(|word| pod.id.name.contains(word)));
    let why = if let Some(list) = drivers {
        evidence = evidence.and(list.span, say!(note_no_such));
        say!(why_only_provision_cluster, driver)
    } else if let Some(pod) = there {
        say!(why_only_provision_log, driver, pod = pod.id.name)
    } else if cluster.scope.covers_all(&Kind::Pod) {
        say!(why_only_provision_any, driver)
    } else {
        say!(why_only_provision_input, driver)
    };
    Some(
        Candidate::critical(say!(title, name, driver))
            .confidence(if drivers.is_some() { Confidence::Certain } else { Confidence::Likely })
            .about(&claim.id)
            .why(why)
            .fix(say!(fix, driver))
            .run(match there {
                Some(pod) => {
                    command!("kubectl logs{of} {name} --all-containers --tail=50", of = namespace_flag(&pod.id), name = pod.id.name)
                        .suggest(say!(shows_why_volume))
                }
                None => command!("kubectl get csidrivers").suggest(say!(shows_csi_driver)),
            })
            .run(command!("kubectl get deploy,sts,ds -A").suggest(say!(shows_driver_pods)))
            .run(command!("kubectl describe pvc{of} {name}", of = namespace_flag(&claim.id), name).suggest(say!(shows_latest_event)))
            .proof(evidence),
    )
}
