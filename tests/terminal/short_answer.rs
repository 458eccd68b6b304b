//! The answer at a glance in a terminal: what comes first, what comes last, and how short it can be.

use std::fmt::Write;
use std::fs;

use serde_json::Value;

use crate::support::program::{err, fed, out, run, scratch};

const TARGET_PORT: &str = "lab/recordings/target-port.fault.txt.gz";

/// A list of crashing pods, one for each of `count` workloads in each namespace.
fn crashing(namespaces: &[&str], count: usize) -> String {
    let mut text = "$ kubectl get pods -A\nNAMESPACE   NAME                      READY   STATUS             RESTARTS      AGE\n".to_owned();
    for (namespace, n) in namespaces.iter().flat_map(|it| (0..count).map(move |n| (it, n))) {
        writeln!(
            text,
            "{namespace:<11} app{n:03}-7d4b9c6f5d-2x4kz   0/1     CrashLoopBackOff   {:<13} {}h",
            format!("{} (1m ago)", 9 + 7 * n),
            3 + n
        )
        .unwrap();
    }
    text
}

#[test]
fn quiet_prints_one_line_for_each_incident() {
    let input = crashing(&["shop", "bank"], 1);
    let quiet = out(&fed(&["-q"], input.as_bytes()));
    assert_eq!(quiet, "Critical  bank/app000 is crash-looping, 9 restarts\nCritical  shop/app000 is crash-looping, 9 restarts\n");
    assert_eq!(out(&fed(&["--quiet"], crashing(&["shop"], 1).as_bytes())), "Critical  app000 is crash-looping, 9 restarts\n");
    let nothing = fed(&["-q"], b"hello\n");
    assert_eq!((nothing.status.code(), out(&nothing).lines().count()), (Some(2), 1));
}

#[test]
fn a_report_that_fills_the_screen_ends_with_its_verdict() {
    let report = out(&run(&["-v", TARGET_PORT]));
    assert_eq!(report.lines().last(), Some("Critical: Service api targets port 8000, but Deployment api listens on 8080"), "{report}");
    let short = out(&fed(&[], crashing(&["shop"], 1).as_bytes()));
    assert_eq!(short.matches("is crash-looping").count(), 1, "{short}");
}

#[test]
fn proof_names_its_object_and_joins_a_folded_line() {
    let report = out(&run(&[TARGET_PORT]));
    assert!(report.contains("Service api: the port to which"), "{report}");
    let event = "apiVersion: v1\nkind: Event\ninvolvedObject:\n  kind: Pod\n  name: api-64bcc87bdc-2mh4d\n  namespace: shop\n\
        message: 'Readiness probe failed: Get \"http://10.244.2.62:8080/healthz\": dial tcp\n  10.244.2.62:8080: connect: connection refused'\n\
        metadata:\n  name: api.1\n  namespace: shop\nreason: Unhealthy\ntype: Warning\ncount: 40\n";
    let report = out(&fed(&[], event.as_bytes()));
    assert!(
        report.contains("Pod api-64bcc87bdc-2mh4d\n") && report.contains("dial tcp 10.244.2.62:8080: connect: connection refused"),
        "{report}"
    );
    assert!(report.starts_with("Warning"), "an event shows no pod that could be counted: {report}");
}

#[test]
fn only_a_proved_cause_needs_no_next_command() {
    for (recording, label) in
        [("selector", Some("Check the repair")), ("limit-range", Some("Check the repair")), ("etcd-frozen", Some("Run next"))]
    {
        let report = out(&run(&[format!("lab/recordings/{recording}.fault.txt.gz")]));
        let first = report.lines().map(str::trim).find(|it| ["Check the repair", "Run next"].contains(it));
        assert_eq!(first, label, "{report}");
        assert!(!report.contains("Changes between the outputs"), "one collection is one moment: {report}");
    }
}

#[test]
fn an_answer_has_at_most_two_proofs_and_each_command_on_its_own_line() {
    for recording in ["target-port", "memory-leak", "cni-config-removed", "duration-unit"] {
        for lang in ["en", "zh"] {
            let report = out(&run(&["--lang", lang, &format!("lab/recordings/{recording}.fault.txt.gz")]));
            let places = report.lines().map(str::trim).filter(|line| line.starts_with("line ") || line.starts_with("第 ")).count();
            assert!((1..=2).contains(&places), "{report}");
            assert!(!report.contains("`kubectl ") && !report.contains("`helm ") && !report.contains("│ \""), "{report}");
        }
    }
}

#[test]
fn workloads_that_fail_alike_are_one_row_and_stay_separate_incidents() {
    let input = crashing(&["shop"], 5) + "shop        mail-7d4b9c6f5d-2x4kz     0/1     ImagePullBackOff   0             3h\n";
    let report = out(&fed(&[], input.as_bytes()));
    assert!(
        report.contains("5 workloads keep crashing: app000, app001, app002 +2") && report.contains("They share namespace shop."),
        "{report}"
    );
    assert_eq!(report.lines().filter(|line| line.starts_with("  - Critical: ")).count(), 1, "{report}");
    assert_eq!(out(&fed(&["-q"], input.as_bytes())).lines().count(), 6);
}

#[test]
fn a_diff_is_short_unless_it_is_verbose() {
    let folder = scratch("short-diff");
    let broken = crashing(&["shop"], 200);
    let [before, after] = ["before.txt", "after.txt"].map(|it| folder.join(it).display().to_string());
    fs::write(&before, broken.replace("0/1     CrashLoopBackOff", "1/1     Running         ").replace("(1m ago)", "(2h ago)")).unwrap();
    fs::write(&after, broken).unwrap();
    let (short, long) = (out(&run(&["diff", &before, &after])), out(&run(&["diff", "-v", &before, &after])));
    assert!(short.lines().count() < 80 && long.lines().count() > 2 * short.lines().count() && short.contains("--verbose"), "{short}");
}

#[test]
fn common_spellings_are_accepted() {
    let input = crashing(&["shop"], 1);
    for (typed, plain) in
        [("-v", "--verbose"), ("--json", "-o json"), ("link - --hide all", "link - --hide addresses,hosts,namespaces,registries")]
    {
        let [typed, plain] = [typed, plain].map(|it| fed(&it.split(' ').collect::<Vec<_>>(), input.as_bytes()));
        assert!(typed.status.success() && typed.stdout == plain.stdout, "{}", err(&typed));
    }
    let json = |arguments: &[&str]| serde_json::from_slice::<Value>(&run(arguments).stdout).unwrap();
    assert!(json(&["rules", "-o", "json"])["rules"].as_array().unwrap().iter().any(|it| it["id"] == "crashloop"));
    assert!(json(&["explain", "etcd", "--json"])["article"]["what"].as_str().unwrap().contains("key-value"));
}

#[test]
fn replicas_that_were_never_created_count_in_the_impact_and_on_the_card() {
    let path = "gallery/university/outputs.txt";
    assert!(out(&run(&[path])).contains("Impact: statistics-1/notebook needs 20 ready pods and has 12."));
    let diagram = out(&run(&["draw", path]));
    assert!(diagram.contains("12 of 20 ready") && !diagram.contains("12 of 12 ready"), "{diagram}");
}

#[test]
fn a_missing_service_in_two_fields_is_one_incident() {
    let quiet = out(&run(&["-q", "gallery/brewery/outputs.txt"]));
    assert_eq!(quiet, "Critical  Deployment production/kettle-control calls recipes-db, which does not exist\n");
}

#[test]
fn the_note_that_is_the_answer_comes_first() {
    let report = out(&run(&["lab/recordings/consumer-hung.fault.txt.gz"]));
    assert!(report.split('■').nth(1).is_some_and(|note| note.contains("work-stalled")), "{report}");
}

#[test]
fn without_a_rollback_the_fix_names_the_changed_field() {
    let report = out(&run(&["lab/recordings/proxy-variable.fault.txt.gz"]));
    assert!(report.contains("The error points at `env.http_proxy`"), "{report}");
}
