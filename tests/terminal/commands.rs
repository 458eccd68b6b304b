//! The other commands of the terminal program.

use std::fs;

use serde_json::Value;

use crate::support::fixture::Cases;
use crate::support::program::{fed, json, out, root, run, scratch, seed};
use crate::support::share;
use porthole::ui::worker::protocol::AnalysisOptions;
use porthole::ui::worker::sharing::Sharing;

#[test]
fn help_and_version_are_printed() {
    for arguments in [&["--help"][..], &["help"], &["help", "diagnose"], &["diagnose", "--help"], &["--lang", "zh", "help", "diagnose"]] {
        let output = run(arguments);
        assert_eq!(output.status.code(), Some(0));
        assert_eq!(out(&output).contains("porthole diagnose ["), arguments.contains(&"diagnose"), "{arguments:?}: {}", out(&output));
    }
    for code in ["  0  ", "  1  ", "  2  ", "  3  ", "--fail-on", "--format", "--color"] {
        assert!(out(&run(&["help", "diagnose"])).contains(code), "{code}");
    }
    assert_eq!(out(&run(&["--version"])), concat!("porthole ", env!("CARGO_PKG_VERSION"), "\n"));
}

#[test]
fn the_list_of_rules_is_current() {
    let listed = out(&run(&["rules", "--format", "markdown", "--lang", "en"]));
    let kept = fs::read_to_string(root().join("docs/rules.md")).expect("docs/rules.md");
    // The report has a bold title, and the page of the manual a heading.
    assert!(listed.lines().skip(1).eq(kept.lines().skip(1)), "`make docs` regenerates docs/rules.md");
}

#[test]
fn names_are_explained() {
    for (name, en, zh) in [
        ("etcd", "Like a ledger", "账本"),
        ("crashloopbackoff", "doubles the delay", "CrashLoopBackOff"),
        ("--etcd-servers", "kube-apiserver --etcd-servers", "kube-apiserver --etcd-servers"),
        ("etcd-quorum-lost", "kubectl get pods", "kubectl get pods"),
        ("deployment", "Deployment (resource kind)", "Deployment（资源类型）"),
        ("pvc", "PersistentVolumeClaim (resource kind)", "Pod 对存储的申请"),
        ("Service", "match its selector", "选择算符"),
        ("po", "The smallest deployable unit", "Pod（资源类型）"),
        ("污点", "a toleration is the staff badge", "容忍度就是通行证"),
        ("静态 Pod", "defined by a file on the node", "由节点上的文件定义"),
        ("hpa", "another checkout", "收银台"),
        ("StatefulSets", "stable names and storage", "名称和存储都固定"),
        ("maxPods", "kubelet maxPods", "默认值为 `110`"),
        ("135", "SIGBUS", "SIGBUS"),
    ] {
        for (lang, word) in [("en", en), ("zh", zh)] {
            let output = run(&["explain", name, "--lang", lang]);
            assert_eq!(output.status.code(), Some(0), "{name}");
            assert!(out(&output).contains(word), "{name}: {}", out(&output));
        }
    }
    assert_eq!(run(&["explain", "no-such-thing"]).status.code(), Some(1));
}

#[test]
fn draw_writes_mermaid_and_drawio() {
    let draw = |more: &[&str]| {
        let mut arguments = vec!["draw"];
        arguments.extend(more);
        let paths = seed();
        arguments.extend(paths.iter().map(String::as_str));
        let output = run(&arguments);
        assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
        out(&output)
    };
    let chart = draw(&[]);
    assert!(chart.starts_with("flowchart TB\n") && chart.contains("expected here, not in the list"), "{chart}");
    assert!(draw(&["--lang", "zh"]).contains("本应在此，列表中没有"));
    assert!(draw(&["--format", "drawio"]).starts_with("<mxfile "));
    assert!(draw(&["--view", "nodes"]).starts_with("flowchart TB\n"));
    assert_eq!(fed(&["draw", "-"], b"no output of kubectl\n").status.code(), Some(2));
}

#[test]
fn a_link_gives_the_same_report_as_the_files() {
    let link = run(&[&["link".to_owned()], seed().as_slice()].concat());
    let fragment = out(&link).trim().to_owned();
    assert!(fragment.starts_with("#d=1d.") && fragment.ends_with("&l=en"), "{fragment}");
    let strip = |mut report: Value| {
        report["sources"].take();
        for finding in report["findings"].as_array_mut().expect("findings") {
            for line in finding["evidence"].as_array_mut().expect("evidence") {
                // A link omits the lines that no rule reads, so line numbers differ, and a note may lose the name of its object.
                line["line"].take();
                line["source"].take();
                line["note"].take();
            }
        }
        report
    };
    for given in [fragment.clone(), format!("https://porthole.test/{fragment}")] {
        let opened = run(&["open", &given, "--format", "json"]);
        assert_eq!(opened.status.code(), Some(0), "{}", String::from_utf8_lossy(&opened.stderr));
        assert_eq!(strip(serde_json::from_slice(&opened.stdout).expect("JSON")), strip(json(&[], &seed())));
    }
    let cut = run(&["open", fragment.get(..200).expect("a link is longer")]);
    assert_eq!(cut.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&cut.stderr).contains("truncated at character 197 of"), "{}", String::from_utf8_lossy(&cut.stderr));
}

#[test]
fn a_link_can_be_reviewed_and_masked() {
    let path = root().join("tests/sharing/masks/unrecognised.txt").display().to_string();
    let stderr = |output: &std::process::Output| String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(out(&run(&["link", "--review", &path])).contains("LEAK_*open<sesame>"));
    let link = run(&["link", &path]);
    assert!(stderr(&link).contains("LEAK_*open<sesame>") && stderr(&link).contains("--mask"), "{}", stderr(&link));
    let masks = ["--mask", "leakcorp", "--mask", "LEAK_*open<sesame>"];
    let (link, masked_link) = (out(&link), out(&run(&[&["link", &path], &masks[..]].concat())));
    let opened = out(&run(&["open", masked_link.trim(), "--verbose"]));
    assert!(opened.contains("masked1-api") && !opened.to_lowercase().contains("leak"), "{opened}");
    for command in [
        &["link", "--review", &path][..],
        &["open", link.trim(), "--verbose"],
        &["diagnose", &path],
        &["diagnose", "--format", "markdown", &path],
        &["diagnose", "--format", "json", &path],
        &["diff", &path, &path],
        &["draw", "--view", "workloads", &path],
        &["lesson", "--key", &path],
        &["drill", &path],
    ] {
        let output = fed(&[command, &masks].concat(), if command[0] == "drill" { b"kubectl get pods -n shop\nsolution\n" } else { b"" });
        let printed = out(&output) + &stderr(&output);
        assert!(output.status.success() && !printed.to_lowercase().contains("leak"), "{command:?}: {printed}");
    }
    let unused = stderr(&run(&["diagnose", "--mask", "leakcorp", "--mask", "absent", &path]));
    assert!(unused.contains("--mask value 2 was not found") && !unused.contains("absent"), "{unused}");
}

#[test]
fn a_shared_comparison_opens_as_a_comparison() {
    let list = |row: &str| format!("$ kubectl get pods -n quay\nNAME     READY   STATUS             RESTARTS   AGE\ndock-0   {row}\n");
    let mut worker = share::worker(&list("1/1     Running            0          5m"));
    worker.aside();
    worker.add("later", Box::new(list("0/1     CrashLoopBackOff   7          25m").into_bytes()));
    worker.analyze(AnalysisOptions::default());
    let link = format!("#d={}", share::review(&worker, &Sharing::default()).link);
    let output = run(&["open", "--lang", "en", "--fail-on", "critical", &link]);
    assert_eq!(output.status.code(), Some(3));
    assert!(out(&output).contains("second output") && out(&output).contains("dock-0 is crash-looping"), "{}", out(&output));
}

#[test]
fn two_outputs_are_compared() {
    let diff = |more: &[&str], before: &str, after: &str| run(&[&["diff"], more, &[before, after]].concat());
    let (before, after) = ("crates/teach/src/examples/lesson", "crates/teach/src/examples/lesson-mended");
    let forward = diff(&[], before, after);
    assert_eq!(forward.status.code(), Some(0), "{}", String::from_utf8_lossy(&forward.stderr));
    assert!(
        out(&forward).starts_with("Better: etcd-lab-q4tz81wd is back, kube-apiserver-lab-q4tz81wd has recovered\n"),
        "{}",
        out(&forward)
    );
    assert!(out(&diff(&["--lang", "zh", "--format", "markdown"], before, after)).contains("etcd-lab-q4tz81wd 回来了"));
    let report: Value = serde_json::from_slice(&diff(&["--format", "json"], after, before).stdout).expect("JSON");
    assert_eq!((&report["older"], &report["order_known_by"], &report["same_cluster"]), (&before.into(), &"ages".into(), &true.into()));
    let change = report["changes"].as_array().expect("changes").iter().find(|it| it["fate"] == "appeared").expect("etcd");
    assert_eq!((&change["trend"], &change["objects"][0]["name"]), (&"better".into(), &"etcd-lab-q4tz81wd".into()));
    assert!(change["after"][0]["text"].as_str().expect("a line").starts_with("etcd-lab-q4tz81wd "));

    assert_eq!(diff(&["--fail-on", "critical"], before, after).status.code(), Some(0), "what is over does not fail");
    let rollout = scratch("rollout");
    for case in Cases::read("tests/diagnosis/compare/a-rollout-that-fails.txt").cases {
        fs::write(rollout.join(case.name), case.input).expect("a file");
    }
    let path = |name: &str| rollout.join(name).display().to_string();
    assert_eq!(diff(&["--fail-on", "warning"], &path("before"), &path("after")).status.code(), Some(3));
    assert_eq!(diff(&[], before, "LICENSE-MIT").status.code(), Some(2), "one of them is no output of kubectl");
    assert_eq!(diff(&[], before, "no-such-file").status.code(), Some(1));
    assert_eq!(run(&["diff", before]).status.code(), Some(1));
}

#[test]
fn licences_are_printed() {
    let output = run(&["licenses"]);
    assert_eq!(output.status.code(), Some(0));
    let (text, zh) = (out(&output), out(&run(&["--lang", "zh", "licences"])));
    for part in [env!("CARGO_PKG_VERSION"), "Rust standard library", "clap ", "Permission is hereby granted"] {
        assert!(text.contains(part) && zh.contains(part), "{part}");
    }
    assert!(text.contains("Third-party") && zh.contains("第三方"), "{text}");
}
