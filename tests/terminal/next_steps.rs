//! What the namespace filter, alerts and what-if do to exit codes, links and marks. `pastes/next-steps.txt` has the answers.

use crate::support::program::{fed, out};

const PODS: &str = "\
$ kubectl get pods -A -o wide
NAMESPACE   NAME                     READY   STATUS             RESTARTS     AGE   IP          NODE
ferry       fares-6c7d9f8b54-k2x9p   0/1     CrashLoopBackOff   7 (2m ago)   14m   10.42.0.7   w-1
wiki        pages-7f9c8d5b66-q8v2n   1/1     Running            0            41m   10.42.0.8   w-1
";
const ALERTS: [&str; 2] = [
    "Labels:\n - alertname = OrdersFail\n - namespace = wiki\nAnnotations:\n - description = Orders of ann@example.com fail.\n",
    r#"[{"labels":{"alertname":"OrdersFail","namespace":"wiki"},"annotations":{"description":"Orders of ann@example.com fail."}}]"#,
];

#[test]
fn the_exit_code_follows_the_namespace_filter() {
    for (namespace, code) in [("ferry", 3), ("wiki", 0), ("shop", 1)] {
        let output = fed(&["diagnose", "--fail-on", "warning", "-n", namespace, "-"], PODS.as_bytes());
        assert_eq!(output.status.code(), Some(code), "{namespace}");
    }
}

#[test]
fn an_alert_leaves_a_fault_open_and_is_reduced_in_a_link() {
    for alert in ALERTS {
        assert_eq!(fed(&["diagnose", "--fail-on", "warning", "-"], alert.as_bytes()).status.code(), Some(1));
        let opened = out(&fed(&["open", "-v", "-"], &fed(&["link", "-"], alert.as_bytes()).stdout));
        assert!(opened.contains("OrdersFail is firing") && opened.contains("Orders of") && !opened.contains("ann@"), "{opened}");
    }
}

#[test]
fn a_drain_is_marked_as_a_change() {
    let text = format!("{PODS}$ kubectl get nodes\nNAME   STATUS   ROLES    AGE   VERSION\nw-1    Ready    <none>   9d    v1.35.1\n");
    let printed = out(&fed(&["whatif", "--if", "drain w-1", "-"], text.as_bytes()));
    assert!(printed.contains("deletes emptyDir data (makes changes)"), "{printed}");
}
