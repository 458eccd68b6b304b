//! Entries of the catalogue that are also listed as rules. The entry with the same id has the patterns and the advice; here are its effects.

use crate::families::metrics::explains_unread_metrics;
use crate::prelude::*;
use crate::texts::rules_of_entries as texts;

const ETCD_LOG: &str = "kubectl logs -n kube-system etcd-…";

pub(super) const ENTRIES: [Rule; 4] = [
    Rule { id: "etcd-clock-drift", summary: texts::etcd_clock_drift(), needs: ETCD_LOG, ..Rule::ENTRY },
    Rule { id: "etcd-data-corrupt", summary: texts::etcd_data_corrupt(), needs: ETCD_LOG, ..Rule::ENTRY },
    Rule {
        id: "priority-and-fairness-reject",
        summary: texts::priority_and_fairness_reject(),
        needs: "kubectl logs, or the error of kubectl",
        ..Rule::ENTRY
    },
    Rule {
        id: "metrics-server-kubelet-san",
        summary: texts::metrics_server_kubelet_san(),
        needs: "kubectl logs -n kube-system deploy/metrics-server",
        explains: &[
            Consequence::new("apiservice-unavailable", LACKS_METRICS),
            Consequence::new("metrics-api-missing-cascade", LACKS_METRICS),
            Consequence::new("hpa-unknown-metric", explains_unread_metrics),
        ],
        ..Rule::ENTRY
    },
];

const LACKS_METRICS: Because =
    |_, _, effect| (effect.id != "apiservice-unavailable" || effect.subject.name == "v1beta1.metrics.k8s.io").then(|| say!(no_metrics));
