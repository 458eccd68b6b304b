//! Small differences in the form of an output, which must not change what it says.

use porthole_diagnose::result::verdict::Verdict;

use crate::support::read;

#[test]
fn a_marked_row_is_read_at_any_place_in_its_table() {
    const HEADER: &str = "$ kubectl get pods\nNAME     READY   STATUS             RESTARTS   AGE\n";
    const WELL: &str = "deck-0   1/1     Running            0          3d\n";
    for row in ["dock-0   0/1     CrashLoopBackOff   6          3d", "dock-0   0/1     Running            0          3d"] {
        for (before, after) in [("*", "*"), ("_", "_"), ("", "  <-- this one"), ("→ ", ""), ("", " # why?"), ("", " ← 这个")] {
            for text in [format!("{HEADER}{before}{row}{after}\n{WELL}"), format!("{HEADER}{WELL}{before}{row}{after}\n")] {
                let report = read(&text);
                assert_eq!((report.cluster.pods.len(), report.diagnosis.incidents.len()), (2, 1), "{text}");
            }
        }
        for (before, after) in [("", " this one is broken"), ("SEE HERE: ", "")] {
            let text = format!("{HEADER}{WELL}{before}{row}{after}\n");
            assert_ne!(Verdict::from_diagnosis(&read(&text).diagnosis), Verdict::Healthy, "{text}");
        }
    }
}

#[test]
fn the_prefixes_of_an_event_come_in_either_order() {
    let (container, combined) = ("spec.containers{dock}: ", "(combined from similar events): ");
    for prefix in [[container, combined].concat(), [combined, container].concat()] {
        let text = format!(
            "LAST SEEN   TYPE      REASON      OBJECT       MESSAGE\n9s          Warning   Unhealthy   pod/dock-0   {prefix}Liveness probe failed\n"
        );
        assert_eq!(read(text).cluster.events[0].message, "Liveness probe failed");
    }
}

#[test]
fn a_journal_belongs_to_the_node_with_its_whole_name() {
    let text = "NAME       STATUS     ROLES    AGE   VERSION\n10.4.0.1   Ready      <none>   9d    v1.34.1\n10.4.0.2   NotReady   <none>   9d    v1.34.1\n\
        $ journalctl -u kubelet\nMar 04 10:15:10 10.4.0.2 kubelet[81]: E0304 10:15:10.402113 81 run.go:72] failed to run Kubelet: running with swap on is not supported\n";
    let findings = read(text).diagnosis.findings;
    assert!(findings.iter().any(|finding| finding.title.en.contains("swap") && finding.subject.name == "10.4.0.2"), "{findings:#?}");
}

#[test]
fn the_request_of_a_pod_replaces_those_of_its_containers() {
    let text = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: dock\nspec:\n  resources: {requests: {cpu: '3'}}\n  containers:\n  - {name: dock, resources: {requests: {cpu: '1'}}}\n";
    let cluster = read(text).cluster;
    assert_eq!(porthole_model::query::node_fit::request(cluster.pods.values().next().unwrap(), "cpu"), Some(3_000));
}
