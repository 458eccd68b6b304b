//! More objects: one that shows no recovery never turns a fault into "No fault found", and padding a spec changes no incident.

use serde_json::{Value, json};

use super::*;

/// Healthy objects that have nothing to do with any fault, each in its own output.
const OTHERS: [&str; 4] = [
    READY_POD,
    "$ kubectl get service -n quay\nNAME   TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE\ndock   ClusterIP   10.96.7.7    <none>        80/TCP    9d\n",
    "$ kubectl get deployment -n quay\nNAME   READY   UP-TO-DATE   AVAILABLE   AGE\ndock   1/1     1            1           9d\n",
    "$ kubectl get certificate -n quay\nNAME   READY   SECRET     AGE\ndock   True    dock-tls   9d\n",
];

fn verdict(files: &[&str]) -> Verdict {
    Verdict::from_diagnosis(&diagnose(files))
}

/// The objects of a text that is only YAML or JSON, after at most one command.
fn objects(text: &str) -> Option<Vec<Value>> {
    let body = if text.starts_with("$ ") { text.split_once('\n')?.1 } else { text };
    let documents = body.split("\n---\n").map(|it| serde_yaml_ng::from_str::<Value>(it).ok().filter(|it| it.get("kind").is_some()));
    let items = |document: Value| document.get("items").and_then(Value::as_array).cloned().unwrap_or_else(|| vec![document]);
    Some(documents.collect::<Option<Vec<_>>>()?.into_iter().flat_map(items).collect())
}

fn as_list(items: &[Value]) -> String {
    serde_yaml_ng::to_string(&json!({"apiVersion": "v1", "kind": "List", "items": items})).unwrap()
}

fn faulty_objects() -> Vec<(String, String)> {
    faults().into_iter().filter(|(_, text)| objects(text).is_some()).collect()
}

#[test]
fn another_output_never_gives_an_all_clear() {
    check(&faults(), (select(&OTHERS[..]), any::<bool>()), |text, (other, is_first)| {
        let joined = if is_first { [other, "\n", text].concat() } else { [text, "\n", other].concat() };
        let alone = diagnose(&[text]);
        // A fragment without a name is taken for a part of the only pod, which then shows a recovery.
        let is_named_fault = alone.incidents.first().is_some_and(|it| alone.findings[it.root].subject.name != "POD");
        let is_hidden = is_named_fault && verdict(&[&joined]) == Verdict::Healthy;
        is_hidden.then(|| format!("hidden by {other}"))
    });
}

#[test]
fn another_kind_in_the_same_list_removes_no_incident() {
    check(&faulty_objects(), select(&["ConfigMap", "Lease", "ServiceAccount"][..]), |text, kind| {
        let mut items = objects(text)?;
        let before = incidents(&diagnose(&[&as_list(&items)]));
        let metadata = json!({"name": "dock", "namespace": "quay"});
        items
            .push(json!({"apiVersion": if kind == "Lease" { "coordination.k8s.io/v1" } else { "v1" }, "kind": kind, "metadata": metadata}));
        let after = incidents(&diagnose(&[&as_list(&items)]));
        before.iter().find(|it| !after.contains(it)).map(|it| format!("{it} was lost beside a {kind}"))
    });
}

/// Adds variables to the first container of every pod spec. Returns whether there was one.
fn pad(value: &mut Value, count: usize) -> bool {
    if let Some(container) = value.pointer_mut("/containers/0").and_then(Value::as_object_mut) {
        let variables = container.entry("env").or_insert(json!([])).as_array_mut();
        variables.map(|it| it.extend((0..count).map(|at| json!({"name": format!("OPTION_{at}"), "value": "1"})))).is_some()
    } else {
        value.as_object_mut().into_iter().flat_map(|it| it.values_mut()).filter_map(|it| pad(it, count).then_some(())).count() > 0
    }
}

#[test]
fn padding_a_spec_changes_no_incident() {
    check(&faulty_objects(), 300..2_000_usize, |text, count| {
        let mut items = objects(text)?;
        let before = incidents(&diagnose(&[&as_list(&items)]));
        let padded = items.iter_mut().filter_map(|it| pad(it, count).then_some(())).count();
        let after = incidents(&diagnose(&[&as_list(&items)]));
        (padded > 0 && before != after).then(|| format!("with {count} variables, {before:?} became {after:?}"))
    });
}

#[test]
fn an_object_beyond_the_limit_keeps_its_status_and_gets_no_all_clear() {
    for (ready, expected) in [(0, Verdict::Fault), (2, Verdict::NothingJudged)] {
        let labels = json!({"app": "dock"});
        let mut deployment = json!({
            "apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "dock", "namespace": "quay", "creationTimestamp": "2026-01-01T00:00:00Z"},
            "spec": {"replicas": 2, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "dock", "image": "dock:1"}]}}},
            "status": {"replicas": 2, "updatedReplicas": 2, "readyReplicas": ready, "availableReplicas": ready, "conditions": [
                {"type": "Progressing", "status": if ready == 0 { "False" } else { "True" }, "reason": if ready == 0 { "ProgressDeadlineExceeded" } else { "NewReplicaSetAvailable" }}
            ]},
        });
        assert!(pad(&mut deployment, 8_000));
        assert_eq!(verdict(&[&as_list(&[deployment])]), expected);
    }
}
