//! The database of etcd has reached its quota: etcd refuses writes.

use porthole_model::object_ref::POD;

use crate::families::kubectl_errors::has_signal;
use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_etcd_nospace_alarm as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system etcd-…, or any write",
    depth: Depth::Cause,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi, Tag::Outage],
    check,
    explains: &[Consequence::new("leader-election-churn", WRITES)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let facts: Vec<_> = input.logs_meaning("etcd-nospace-alarm").collect();
    let rejection = input.answers().find(|it| has_signal(it, "etcd-nospace-alarm"));
    let evidence = match (facts.first(), rejection) {
        (_, Some(rejection)) => Proof::new(rejection.span, say!(note)),
        (Some(fact), None) => log_findings::log_proof(fact),
        (None, None) => return Vec::new(),
    };
    let evidence = facts.iter().fold(evidence, |proof, fact| proof.and(fact.last_span, log_findings::log_note(fact)));
    let pod = facts.iter().find(|it| log_findings::is_from_program(it, "etcd")).and_then(|it| it.name.as_deref());
    let known = || input.topology.control_plane.iter().find_map(|it| it.etcd.pod()).map(|it| it.name.as_str());
    let pod = pod.or_else(known).unwrap_or(POD);
    // The paths of RKE2, and those of kubeadm.
    let (ca, pair) = if input.distribution.as_ref().is_some_and(|it| it.value == "rke2") {
        ("/var/lib/rancher/rke2/server/tls/etcd/server-ca", "/var/lib/rancher/rke2/server/tls/etcd/server-client")
    } else {
        ("/etc/kubernetes/pki/etcd/ca", "/etc/kubernetes/pki/etcd/server")
    };
    vec![
        Candidate::critical(say!(title))
            .also(facts.iter().map(|it| log_findings::log_object(input, it)).collect())
            // Source: etcd operations guide, maintenance: quota 2 GiB unless `--quota-backend-bytes` says otherwise, advised up to 8 GiB.
            .why(say!(why))
            .fix(say!(fix))
            .run(
                command!(
                    "kubectl exec -n kube-system {pod} -- etcdctl --cacert={ca}.crt --cert={pair}.crt --key={pair}.key \
                    endpoint status --cluster -w table",
                    pod,
                    ca,
                    pair
                )
                .suggest(say!(shows_each_member)),
            )
            .run(
                // Source: kubernetes/apiserver pkg/storage/etcd3/metrics: `resource` since 1.34, `storage` until 1.36.
                command!("kubectl get --raw /metrics | grep -E '^apiserver_(resource|storage)_objects' | sort -k2 -g | tail")
                    .suggest(say!(shows_kinds_most)),
            )
            .proof(evidence),
    ]
}

const WRITES: Because = |_, _, _| Some(say!(renewing_lease_write));
