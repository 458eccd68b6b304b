//! "Can A reach B?": every case was worked out by hand from "Network Policies" and "DNS for Services and Pods" on kubernetes.io.
//!
//! The objects of each case in `reach/cases.txt` are added to `cluster.yaml`. An expectation `FROM TO OUTCOME [STAGE]` gives the
//! answer and the first hop with that outcome.

use porthole_diagnose::reach::{Outcome, reach};

use crate::support::fixture::Cases;
use crate::support::read;

const CLUSTER: &str = include_str!("reach/cluster.yaml");

#[test]
fn every_documented_case_has_the_expected_outcome() {
    let (mut wrong, mut count) = (Vec::new(), 0);
    for case in Cases::read("tests/simulation/reach/cases.txt").cases {
        let report = read(format!("{CLUSTER}{}\n", case.paste()));
        for question in &case.expected {
            let words: Vec<&str> = question.split(' ').collect();
            let answer = reach(&report.cluster, words[0], words[1]).unwrap_or_else(|problem| panic!("{question}: {problem}"));
            let hop = answer.hops.iter().find(|it| it.outcome == answer.outcome && it.outcome != Outcome::Passes);
            let found: Vec<&str> = [answer.outcome.id()].into_iter().chain(hop.map(|it| it.stage.id())).collect();
            if found != words[2..] {
                wrong.push(format!("{}\n  {question}\n  finds {found:?} {:?}", case.name, hop.map(|it| &it.what.en)));
            }
            count += 1;
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    assert!(count >= 25, "only {count} cases were read");
}

#[test]
fn an_unusable_name_lists_the_candidates() {
    let report = read(CLUSTER);
    for (from, to, words) in [
        ("wbe", "api", "closest matches: deployment/shop/web"),
        ("web", "api", "use one of: deployment/shop/web, deployment/tools/web"),
        ("shop/web", "apii", "service/shop/api"),
        ("shop/web", "dns-cache", "several ports"),
        ("shop/web", "api:70000", "invalid port"),
    ] {
        let problem = reach(&report.cluster, from, to).unwrap_err();
        assert!(problem.en.contains(words), "{from} {to}: {problem}");
    }
}

#[test]
fn a_pod_from_a_table_can_be_source_or_target() {
    let table = "$ kubectl get pods -n shop --show-labels\n\
                 NAME                     READY   STATUS    RESTARTS   AGE   LABELS\n\
                 cart-7d4b9c6f5d-2x4kz    1/1     Running   0          2d    app=cart\n\
                 stock-5f6d7c8b9c-k2v7w   1/1     Running   0          2d    app=stock\n\n";
    let policy = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata:\n  name: closed\n  namespace: shop\n\
                  spec:\n  podSelector:\n    matchLabels:\n      app: stock\n";
    let report = read([table, policy].concat());
    assert_eq!(reach(&report.cluster, "cart-7d4b9c6f5d-2x4kz", "stock:80").unwrap().outcome, Outcome::Fails);
    assert_eq!(reach(&report.cluster, "stock", "cart:80").unwrap().outcome, Outcome::Passes);
}

#[test]
fn the_terminal_program_prints_the_hops() {
    use crate::support::program::{fed, out, run};

    let policy = "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata:\n  name: closed\n  namespace: shop\n\
                  spec:\n  podSelector: {}\n  policyTypes:\n  - Ingress\n";
    let closed = [CLUSTER, policy].concat();
    let ask = |to: &str, more: &[&str], input: &str| fed(&[&["reach", "shop/web", to, "-"][..], more].concat(), input.as_bytes());

    let open = ask("api", &["--lang", "en"], CLUSTER);
    assert_eq!((open.status.code(), out(&open).lines().next()), (Some(0), Some("web can reach api")));
    let blocked = ask("api", &["--lang", "zh"], &closed);
    assert_eq!(blocked.status.code(), Some(3));
    assert!(out(&blocked).contains("入站：不通") && out(&blocked).contains("- Ingress"), "{}", out(&blocked));
    let json: serde_json::Value = serde_json::from_str(&out(&ask("api", &["--format", "json"], &closed))).unwrap();
    assert_eq!(json["outcome"], "fails");
    assert_eq!(json["hops"].as_array().unwrap().last().unwrap()["stage"], "ingress");
    assert_eq!(ask("http://absent", &[], CLUSTER).status.code(), Some(4));

    let unknown = ask("no\u{1b}[2Jname", &[], CLUSTER);
    assert_eq!(unknown.status.code(), Some(1));
    assert!(!unknown.stderr.contains(&0x1b));
    assert_eq!(run(&["reach", "web", "api"]).status.code(), Some(1));
    assert!(out(&run(&["help", "reach"])).contains("porthole reach ["));
}
