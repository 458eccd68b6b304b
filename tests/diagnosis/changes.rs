//! A change needs its own proof, names its cluster, and goes to whoever controls the object.

use porthole_diagnose::result::finding::Finding;
use serde_json::{Value, json};

use crate::support::read;

fn object(kind: &str, name: &str, spec: Value) -> Value {
    let version = if matches!(kind, "Deployment" | "ReplicaSet") { "apps/v1" } else { "v1" };
    let metadata = json!({"name": name, "namespace": "quay", "uid": name, "creationTimestamp": "2026-05-04T09:00:00Z"});
    json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec})
}

fn deployment(name: &str, mut container: Value) -> Value {
    (container["name"], container["image"]) = (json!("main"), json!("ferry/app:1"));
    let template = json!({"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}});
    object("Deployment", name, json!({"selector": {"matchLabels": {"app": name}}, "template": template}))
}

fn service(name: &str, selects: &str, ports: Value) -> Value {
    object("Service", name, json!({"selector": {"app": selects}, "ports": ports}))
}

fn listed(command: &str, items: &[Value]) -> String {
    let list = serde_yaml_ng::to_string(&json!({"apiVersion": "v1", "kind": "List", "items": items})).unwrap();
    format!("{command} get deploy,svc,cm,pvc -A -o yaml\n{list}")
}

fn finding(text: &str, rule: &str) -> Finding {
    let findings = read(text).diagnosis.findings;
    findings.iter().find(|finding| finding.rule == rule).unwrap_or_else(|| panic!("no {rule} in {findings:#?}")).clone()
}

fn is_changed(items: &[Value], rule: &str) -> bool {
    let finding = finding(&listed("$ kubectl", items), rule);
    !finding.edits().is_empty() || finding.fix.en.contains("`kubectl")
}

#[test]
fn only_a_typo_in_a_name_gets_a_change() {
    let reader = |name: &str, reads: &str| deployment(name, json!({"envFrom": [{"configMapRef": {"name": reads}}]}));
    for (wanted, existing, expected) in
        [("fares-confg", "fares-config", true), ("fares-uk", "fares-us", false), ("dock-config", "deck-config", false)]
    {
        let items = [reader("dock", wanted), reader("deck", existing), object("ConfigMap", existing, json!({}))];
        assert_eq!(is_changed(&items, "reference-broken"), expected, "{wanted}");
    }
    for (wanted, namespace, expected) in [("bertsh-ro", "quay", true), ("berths-rw", "quay", false), ("berths-ro", "live", false)] {
        let mut database = service("berths-ro", "berths", json!([{"port": 5432}]));
        database["metadata"]["namespace"] = json!(namespace);
        let caller = deployment("dock", json!({"env": [{"name": "DB_HOST", "value": format!("{wanted}:5432")}]}));
        assert_eq!(is_changed(&[caller, database], "call-target-broken"), expected, "{wanted}");
    }
}

#[test]
fn a_change_to_a_config_map_is_followed_by_a_restart() {
    let mut settings = object("ConfigMap", "dock", json!({}));
    settings["data"] = json!({"DB_HOST": "bertsh:5432"});
    let caller = deployment("dock", json!({"envFrom": [{"configMapRef": {"name": "dock"}}]}));
    let items = [settings, caller, service("berths", "berths", json!([{"port": 5432}]))];
    let fix = finding(&listed("$ kubectl", &items), "call-target-broken").fix.en;
    assert!(fix.contains("value: 'berths:5432'}]\"` (makes changes) and then `kubectl rollout restart deployment/dock"), "{fix}");
}

#[test]
fn traffic_is_not_sent_to_a_port_with_another_purpose() {
    for (name, protocol, expected) in [("htpp", "TCP", true), ("jdwp", "TCP", false), ("htpp", "UDP", false)] {
        let server = deployment("dock", json!({"ports": [{"name": name, "containerPort": 5005, "protocol": protocol}]}));
        let items = [server, service("dock", "dock", json!([{"port": 80, "targetPort": "http"}]))];
        assert_eq!(is_changed(&items, "svc-targetport-mismatch"), expected, "{name} {protocol}");
    }
}

#[test]
fn a_policy_keeps_the_pods_that_it_admits() {
    let rule = json!({"from": [{"podSelector": {"matchLabels": {"app": "deck"}}}]});
    let mut policy = object("NetworkPolicy", "gate", json!({"podSelector": {"matchLabels": {"app": "berths"}}, "ingress": [rule]}));
    policy["apiVersion"] = json!("networking.k8s.io/v1");
    let caller = deployment("dock", json!({"env": [{"name": "DB_HOST", "value": "berths:5432"}]}));
    let items = [
        policy,
        caller,
        deployment("berths", json!({})),
        service("berths", "berths", json!([{"port": 5432}])),
        deployment("deck", json!({})),
    ];
    assert!(is_changed(&items[..4], "netpol-blocks-call") && !is_changed(&items, "netpol-blocks-call"));
}

fn misspelt_selector() -> [Value; 2] {
    [deployment("dock", json!({})), service("dock", "dcok", json!([{"port": 80}]))]
}

#[test]
fn a_patch_tests_the_old_value_and_names_the_cluster() {
    const LATER: &str = "$ kubectx live\n$ kubectl get ns\nNAME   STATUS   AGE\nquay   Active   9d\n";
    let fix = |command: &str, later: &str| finding(&(listed(command, &misspelt_selector()) + later), "svc-selector-no-pods").fix.en;
    for (command, later, expected) in [
        (
            "$ kubectl",
            "",
            "-p \"[{op: test, path: /spec/selector/app, value: 'dcok'}, {op: replace, path: /spec/selector/app, value: 'dock'}]\"",
        ),
        ("$ kubectx trial\n$ kubectl", LATER, "kubectl --context trial patch"),
        ("$ kubectx -\nSwitched to context \"trial\".\n$ kubectl", LATER, "kubectl --context trial patch"),
        ("$ kubectl config current-context\ntrial\n$ kubectl", LATER, "kubectl --context trial patch"),
        ("$ export KUBECONFIG=~/trial.yaml\n$ kubectl", "", "kubectl --kubeconfig ~/trial.yaml patch"),
        ("$ KUBECONFIG=trial.yaml kubectl", "", "kubectl --kubeconfig trial.yaml patch"),
        ("$ ssh pier kubectl", "", "the kubectl on pier"),
    ] {
        assert!(fix(command, later).contains(expected), "{command}: {}", fix(command, later));
    }
    assert!(fix("$ kubectl", LATER).contains("kubectl --context CONTEXT patch"), "the output is from before the switch");
}

#[test]
fn the_owner_of_an_object_gets_the_change() {
    for (key, value, expected) in [
        ("ownerReferences", json!([{"apiVersion": "ferry.example.com/v1", "kind": "Harbour", "name": "north"}]), "owned by Harbour north"),
        ("annotations", json!({"meta.helm.sh/release-name": "ferry"}), "the chart of release ferry"),
        ("labels", json!({"kustomize.toolkit.fluxcd.io/name": "apps"}), "Flux manages Service dock"),
    ] {
        let mut items = misspelt_selector();
        items[1]["metadata"][key] = value;
        let fix = finding(&listed("$ kubectl", &items), "svc-selector-no-pods").fix.en;
        assert!(fix.contains(expected) && !fix.contains("`kubectl"), "{fix}");
    }
}

#[test]
fn a_rollback_goes_to_the_revision_that_serves_and_lists_what_it_reverts() {
    let revision = |kind: &str, name: &str, number: u8, ready: u8| {
        let mut it = deployment("dock", json!({"env": [{"name": "MAIL_HOST", "value": format!("relay{number}")}]}));
        (it["kind"], it["metadata"]["name"], it["spec"]["replicas"]) = (json!(kind), json!(name), json!(1));
        it["spec"]["template"]["spec"]["containers"][0]["image"] = json!(format!("ferry/app:{number}"));
        it["metadata"]["annotations"] = json!({"deployment.kubernetes.io/revision": number.to_string()});
        if kind == "ReplicaSet" {
            it["metadata"]["ownerReferences"] = json!([{"apiVersion": "apps/v1", "kind": "Deployment", "name": "dock"}]);
        }
        it["status"] = json!({"replicas": 1, "readyReplicas": ready});
        it
    };
    let log = "$ kubectl logs -n quay dock-7c9d5b6f48-x2x4z\n2026-05-04T09:30:00Z FATAL dial tcp: lookup relay3: no such host\n";
    for ready in [1, 0] {
        let sets = [("dock-5c9d5b6f48", 1, ready), ("dock-6c9d5b6f48", 2, 0), ("dock-7c9d5b6f48", 3, 0)];
        let mut items = sets.map(|(name, number, ready)| revision("ReplicaSet", name, number, ready)).to_vec();
        items.push(revision("Deployment", "dock", 3, 0));
        let fix = finding(&(listed("$ kubectl", &items) + log), "host-unknown").fix.en;
        for words in ["rollout undo", "--to-revision=1", "reverts `env.MAIL_HOST`, `image`", "migrated"] {
            assert_eq!(fix.contains(words), ready == 1, "{words}: {fix}");
        }
    }
}
