//! metrics-server rejects the certificates of the kubelets.

use crate::diagnose::families::log_findings;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_metrics_server_kubelet_san as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary,
    needs: "kubectl logs -n kube-system deploy/metrics-server",
    depth: Depth::Cause,
    check,
    explains: &[
        Link::new("apiservice-unavailable", SCRAPES),
        Link::new("metrics-api-missing-cascade", SCRAPES),
        Link::new("hpa-unknown-metric", crate::diagnose::families::metrics::link_unread_metrics),
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Candidate> {
    let facts = log_findings::current_facts(cluster, "metrics-server-kubelet-san");
    log_findings::finding(
        cluster,
        &facts,
        Candidate::warning(say!(title))
            // Source: kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs, "Enabling signed kubelet serving certificates"
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl get csr").suggest(say!(shows))),
    )
}

const SCRAPES: Because = |_, _, effect| {
    let metrics = effect.id != "apiservice-unavailable" || effect.subject.name == "v1beta1.metrics.k8s.io";
    metrics.then(|| say!(metrics_server_no))
};
