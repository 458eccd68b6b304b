//! The text of a collection: what a refused or unfinished command proves, and the one-line scripts in the manual.

use porthole::{Session, Verdict};
use porthole_base::kind::Kind;
use porthole_session::collect::script::Shell;
use porthole_session::report::stop_notices;

use crate::support;
use crate::support::share;

const PODS: &str = "$ kubectl get pods -n shop\nNAME    READY   STATUS    RESTARTS   AGE\nweb-1   1/1     Running   0          5d\n";
const EMPTY: &str = "apiVersion: v1\nitems: []\nkind: List\nmetadata:\n  resourceVersion: \"\"\n";
const ONE: &str =
    "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Service\n  metadata:\n    name: web\n    namespace: shop\nkind: List\n";

fn forbidden(resource: &str) -> String {
    format!(
        "Error from server (Forbidden): {resource} is forbidden: User \"anna\" cannot list resource \"{resource}\" in API group \"\" in \
        the namespace \"shop\"\n"
    )
}

#[test]
fn a_list_that_failed_does_not_prove_that_an_object_is_missing() {
    let refused = forbidden("services");
    let timeout = "Error from server (Timeout): the server was unable to return a response in the time allotted\n";
    let other_group = "E0609 10:11:12.345678    4711 memcache.go:287] couldn't get resource list for metrics.k8s.io/v1beta1: the server is \
        currently unable to handle the request\n";
    for (output, is_complete) in [
        ([EMPTY, ""], true),
        ([other_group, EMPTY], true),
        ([ONE, ""], true),
        ([EMPTY, &refused], false),
        ([&refused, EMPTY], false),
        (["No resources found.\n", &refused], false),
        ([EMPTY, timeout], false),
        ([ONE, timeout], false),
    ] {
        let text = format!("$ kubectl get services -n shop -o yaml\n{}{PODS}", output.concat());
        let scope = support::read(&text).cluster.scope;
        assert_eq!(scope.covering(&Kind::Service, Some("shop")).is_some(), is_complete, "{text}");
        assert!(scope.covering(&Kind::Pod, Some("shop")).is_some(), "the next command is not affected: {text}");
    }
}

#[test]
fn many_forbidden_lists_are_one_note() {
    let kinds = ["services", "configmaps", "events", "endpoints", "limitranges"];
    let refusals = kinds.map(|it| format!("$ kubectl get {it} -n shop -o yaml\n{EMPTY}{}", forbidden(it))).concat();
    let diagnosis = support::read(format!("{PODS}{refusals}")).diagnosis;
    let titles: Vec<&str> = diagnosis.findings.iter().map(|it| it.title.en.as_str()).collect();
    assert_eq!(titles, ["anna is forbidden to list services, configmaps, events and 2 other kinds"]);
}

#[test]
fn a_refusal_is_the_fault_only_if_the_user_chose_to_paste_it() {
    let refusal = format!("$ kubectl get secrets -n shop\n{}", forbidden("secrets"));
    let others = ["services", "jobs", "configmaps"].map(|it| format!("$ kubectl get {it} -n shop -o yaml\n{EMPTY}")).concat();
    assert_eq!(support::read(format!("{PODS}{refusal}")).diagnosis.headline().verdict, Verdict::Fault);
    let survey = support::read(format!("{PODS}{others}{refusal}")).diagnosis;
    assert!(survey.incidents.is_empty() && survey.findings.iter().any(|it| it.rule == "scope-forbidden"), "{survey:?}");
}

#[test]
fn an_incomplete_text_is_never_healthy_even_after_it_is_shared() {
    let complete = (PODS.to_owned(), false, Verdict::Healthy);
    let with_gap =
        (format!("{PODS}$ kubectl get nodes -o yaml\nporthole: not collected: timed out after 60 s\n"), false, Verdict::NothingJudged);
    let cancelled = (PODS.to_owned(), true, Verdict::NothingJudged);
    for (text, is_cancelled, expected) in [complete, with_gap, cancelled] {
        let mut session = Session::default();
        session.add("collection", text.clone().into_bytes());
        if is_cancelled {
            session.add("long.log", "2026-03-10T09:40:00Z INFO request served\n".repeat(200_000).into_bytes());
            session.on_progress(Box::new(|read, _| {
                if read > 1 << 20 { std::ops::ControlFlow::Break(()) } else { std::ops::ControlFlow::Continue(()) }
            }));
        }
        let report = session.analyze();
        let mut recipient = Session::default();
        recipient.add("shared", share::file(&session, &report).payload().file());
        for it in [report, recipient.analyze()] {
            assert_eq!(it.diagnosis.headline().verdict, expected, "{text}");
            assert_eq!(stop_notices(&it.sources).count(), usize::from(expected != Verdict::Healthy), "{text}");
        }
    }
}

#[test]
fn a_risk_ranks_below_a_fault_that_users_notice() {
    let skew = "$ kubectl version\nClient Version: v1.30.0\nServer Version: v1.30.0\n";
    let report = support::read(format!("{skew}{}", std::fs::read_to_string("gallery/library/outputs.txt").unwrap()));
    let roots: Vec<&str> = report.diagnosis.incidents.iter().map(|it| report.diagnosis.findings[it.root].rule.as_str()).collect();
    assert_eq!(roots, ["ingress-backend-missing", "skew-kubelet-newer"]);
}

/// `lab/collectors.mjs` runs the lines of the manual, and `tests/browser/collect.test.mjs` compares them with those of the page.
#[test]
fn the_manual_has_the_current_scripts() {
    let manual = std::fs::read_to_string("docs/collect.md").unwrap();
    for shell in Shell::ALL {
        let block = format!("```{}\n{}\n```", shell.name().to_lowercase(), shell.script());
        assert!(manual.contains(&block), "docs/collect.md lacks:\n{block}");
    }
}
