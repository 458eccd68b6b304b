//! The calls that workloads declare are found in YAML and JSON, and again in a link.
//!
//! The objects of each case in `calls/cases.txt` are added to `services.yaml`. An expectation `CALLER SERVICE:PORT` is one call.

use porthole::{Report, Session};
use porthole_model::calls::calls;
use porthole_redact::aliases::HideOptions;
use porthole_share::outgoing::contents::Scope;
use serde_json::{Value, json};

use crate::support::fixture::Cases;
use crate::support::read;
use crate::support::share;

const SERVICES: &str = include_str!("calls/services.yaml");

fn listed(report: &Report) -> Vec<String> {
    let all = calls(&report.cluster);
    let lines: Vec<String> = all.iter().map(|(from, to, port)| format!("{} {}:{}", from.name, to.name, port.unwrap_or_default())).collect();
    if lines.is_empty() { vec!["none".to_owned()] } else { lines }
}

fn link_text(text: &str, scope: Scope, hide: HideOptions) -> String {
    let mut session = Session::default();
    session.add("manifests", text.into());
    let report = session.analyze();
    share::hidden(&share::link(&session, &report, scope), &report, hide).payload().texts.iter().map(|it| it.text.as_str()).collect()
}

#[test]
fn every_form_and_its_link_have_the_expected_calls() {
    for case in Cases::read("tests/input/calls/cases.txt").cases {
        let yaml = format!("{}\n{SERVICES}", case.paste().trim_end());
        let items: Vec<Value> = yaml.split("\n---\n").map(|it| serde_yaml_ng::from_str(it).unwrap()).collect();
        let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
        for text in [yaml, serde_yaml_ng::to_string(&list).unwrap(), serde_json::to_string_pretty(&list).unwrap()] {
            for text in [link_text(&text, Scope::Needed, HideOptions::default()), text] {
                let report = read(&text);
                assert_eq!(listed(&report), case.expected, "{}\n{text}", case.name);
                assert_eq!(report.diagnosis.incidents, [], "{}", case.name);
            }
        }
    }
}

#[test]
fn a_pasted_secret_shows_a_call_unless_its_name_is_that_of_a_secret() {
    let imported = "envFrom: [{secretRef: {name: dock}}]";
    let referenced = |name: &str| format!("env: [{{name: {name}, valueFrom: {{secretKeyRef: {{name: dock, key: url}}}}}}]");
    for (entries, variables, expected) in [
        ("stringData: {DATABASE_URL: 'postgres://app:s3cr3tpass@ledger/books'}", imported.to_owned(), "dock ledger:0"),
        // tides:8080
        ("data: {url: dGlkZXM6ODA4MA==}", referenced("TIDES_URL"), "dock tides:0"),
        ("data: {url: dGlkZXM6ODA4MA==}", referenced("TIDES_PASSWORD"), "none"),
        ("stringData: {DB_PASSWORD: 'ledger:5432', DB_NAME: ledger}", imported.to_owned(), "none"),
        ("stringData: {DATABASE_URL: 'postgres://elsewhere/books'}", imported.to_owned(), "none"),
    ] {
        let secret = format!("apiVersion: v1\nkind: Secret\nmetadata: {{name: dock, namespace: harbour}}\n{entries}");
        let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: dock, namespace: harbour}\nspec:\n  containers:\n  - name: dock";
        let report = read(format!("{secret}\n---\n{pod}\n    image: dock:1\n    {variables}\n{SERVICES}"));
        assert_eq!(listed(&report), [expected], "{entries} {variables}");
        assert!(!format!("{report:?}").contains("s3cr3tpass"));
    }
}

#[test]
fn a_host_outside_the_cluster_in_a_config_map_can_be_replaced() {
    let config = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  DB_HOST: books.acme.example\n  app.ini: |\n    url=https://pay.acme.example\n";
    let everything = |hide| link_text(config, Scope::Everything, hide);
    assert_eq!(everything(HideOptions::default()).matches(".acme.example").count(), 2);
    assert!(!everything(HideOptions { hosts: true, ..HideOptions::default() }).contains("acme"));
}

#[test]
fn a_call_that_only_a_log_shows_is_in_the_graph_and_in_the_link() {
    let text = format!(
        "$ kubectl get pods -n harbour
NAME                    READY   STATUS    RESTARTS   AGE
dock-6d5f7c9b8d-x2k4q   1/1     Running   0          4d
$ kubectl logs -n harbour dock-6d5f7c9b8d-x2k4q
2026-03-02 10:14:00 INFO  starting
2026-03-02 10:14:01 INFO  connecting to postgres://app:s3cr3tpass@ledger:5432/books
2026-03-02 10:14:02 INFO  serving tides:8080 to users
2026-03-02 10:14:03 INFO  ready
$ cat services.yaml
{SERVICES}"
    );
    let link = link_text(&text, Scope::Needed, HideOptions::default());
    assert!(!link.contains("s3cr3tpass"));
    for text in [link, text] {
        assert_eq!(listed(&read(&text)), ["dock-6d5f7c9b8d-x2k4q ledger:5432"], "{text}");
    }
}
