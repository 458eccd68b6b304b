//! `--fail-on` never passes on input that was not judged.

use std::fs;

use crate::support::program::{err, fed, out, run, scratch};

const PODS: &str = "NAME     READY   STATUS             RESTARTS      AGE\ndock-0   0/1     CrashLoopBackOff   9 (50s ago)   2h\n";
const SOUND: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: fares}\n";
const BROKEN: &str = include_str!("../released/647526c7/shop.yaml");

#[test]
fn a_folder_fails_on_its_fault_or_if_nothing_was_checked() {
    let chart = ("Chart.yaml", "name: ferry\n");
    let plain = ("kustomization.yaml", "resources: [app.yaml]\n");
    let cases = [
        (vec![("Dockerfile", "FROM scratch\n"), ("app.yaml", SOUND), ("pods.txt", PODS)], 3, "crash-loop"),
        (vec![("Makefile", "all:\n"), ("deploy/app.yaml", SOUND), ("artifacts/pods.txt", PODS)], 3, "crash-loop"),
        (vec![chart, ("pods.txt", PODS)], 3, "crash-loop"),
        (vec![plain, ("app.yaml", BROKEN)], 3, "matches no pods"),
        (vec![plain, ("app.yaml", SOUND)], 0, "No broken references"),
        (vec![chart, ("templates/app.yaml", BROKEN)], 1, "helm template ./ | porthole"),
        (
            vec![("kustomization.yaml", "resources: [app.yaml]\nnamePrefix: a-\n"), ("app.yaml", BROKEN)],
            1,
            "kubectl kustomize ./ | porthole",
        ),
    ];
    for (at, (files, code, says)) in cases.into_iter().enumerate() {
        let folder = scratch(&format!("check-{at}"));
        for (path, text) in files {
            fs::create_dir_all(folder.join(path).parent().unwrap()).unwrap();
            fs::write(folder.join(path), text).unwrap();
        }
        let output = run(&["-q", "--fail-on", "warning", folder.to_str().unwrap()]);
        let printed = out(&output) + &err(&output);
        assert!(output.status.code() == Some(code) && printed.contains(says), "case {at}: {:?} {printed}", output.status);
    }
}

#[test]
fn a_flood_of_events_hides_neither_a_later_node_nor_another_reason() {
    let row = |reason: &str, object: &str, message: &str| format!("2m          Warning   {reason:<18}{object:<22}{message}\n");
    let flood: String = (0..55_000).map(|n| row("PolicyViolation", &format!("configmap/fare-{n}"), "label team is required")).collect();
    let text = [
        "$ kubectl get events\nLAST SEEN   TYPE      REASON            OBJECT                MESSAGE\n",
        &flood,
        &row("BackOff", "pod/dock-0", "Back-off restarting failed container"),
        "$ kubectl get nodes\nNAME   STATUS     ROLES    AGE   VERSION\npier   NotReady   <none>   9d    v1.34.3\n",
    ];
    let output = fed(&["-q", "--fail-on", "warning", "--max-memory", "2Gi", "-"], text.concat().as_bytes());
    assert_eq!(output.status.code(), Some(3));
    for words in ["pier", "dock-0", "only counted (4900)"] {
        assert!(out(&output).contains(words), "{words}");
    }
}

#[test]
fn the_memory_limit_can_be_set() {
    let rows: String = (0..12_000).map(|n| format!("dock-{n:<7}1/1     Running   0          2h\n")).collect();
    let text = format!("NAME        READY   STATUS    RESTARTS   AGE\n{rows}");
    for (limit, code) in [("16Mi", 1), ("1Gi", 0)] {
        let output = fed(&["--fail-on", "warning", "--max-memory", limit, "-"], text.as_bytes());
        assert_eq!((output.status.code(), out(&output).contains("10 MiB")), (Some(code), limit == "16Mi"), "{limit}");
    }
    assert_eq!(fed(&["--max-memory", "many", "-"], b"").status.code(), Some(1));
}
