//! Independence: two unrelated faults stay two incidents, also when their objects have equal or similar names.

use super::outages::{OUTAGES, event};
use super::{diagnose, incidents};

/// Kind, reason and message of faults that neither stop the pods of a Deployment nor follow from them.
const OTHER_FAULTS: [(&str, &str, &str); 6] = [
    ("service", "AllocationFailed", "Failed to allocate IP for \"mill/wiki\": no available IPs"),
    (
        "service",
        "SyncLoadBalancerFailed",
        "Error syncing load balancer: failed to ensure load balancer: could not find any suitable subnets for creating the ELB",
    ),
    ("ingress", "FailedBuildModel", "Failed build model due to couldn't auto-discover subnets: unable to resolve at least one subnet"),
    ("certificate", "Failed", "Failed to create Order: 429 urn:ietf:params:acme:error:rateLimited: too many certificates already issued"),
    ("horizontalpodautoscaler", "FailedGetResourceMetric", "failed to get cpu utilization: missing request for cpu"),
    ("job", "BackoffLimitExceeded", "Job has reached the specified backoff limit"),
];

#[test]
fn unrelated_faults_stay_apart_whatever_their_names() {
    let mut breaches = Vec::new();
    for outage in &OUTAGES {
        let own = outage.of("mill", "wiki");
        let of_other_kinds = OTHER_FAULTS.map(|(kind, reason, message)| event("mill", &format!("{kind}/wiki"), reason, message));
        let of_similar_name = OUTAGES.iter().filter(|other| other.id != outage.id).map(|other| other.of("mill", "wiki-search"));
        for other in of_other_kinds.into_iter().chain(of_similar_name) {
            let mut apart = [incidents(&diagnose(&[&own])), incidents(&diagnose(&[&other]))].concat();
            let mut together = incidents(&diagnose(&[&own, &other]));
            apart.sort();
            together.sort();
            if apart.len() != 2 || apart != together {
                breaches.push(format!("{apart:?} became {together:?}"));
            }
        }
    }
    assert!(breaches.is_empty(), "{}", breaches.join("\n"));
}
