//! A rollback is printed only with proof.

use serde_json::{Value, json};

use crate::support::read;

const OLD: usize = 0;
const DEPLOYMENT: usize = 2;
const POD: usize = 3;

fn object(kind: &str, name: &str, revision: u8, ready: u8) -> Value {
    let (owner_kind, owner) = if kind == "Pod" { ("ReplicaSet", "dock-7c9d5b6f48") } else { ("Deployment", "dock") };
    let owners = if kind == "Deployment" { json!([]) } else { json!([{"kind": owner_kind, "name": owner, "controller": true}]) };
    let metadata = json!({
        "name": name, "namespace": "quay", "uid": name, "creationTimestamp": format!("2026-05-0{revision}T09:00:00Z"),
        "annotations": {"deployment.kubernetes.io/revision": revision.to_string()}, "ownerReferences": owners,
    });
    let template = json!({"spec": {"containers": [{"name": "main", "image": format!("ferry/app:rel{revision}")}]}});
    let status = json!({"replicas": 1, "readyReplicas": ready});
    json!({"apiVersion": "apps/v1", "kind": kind, "metadata": metadata, "spec": {"replicas": 1, "template": template}, "status": status})
}

/// The fixes for a Deployment whose new pod crashes beside a ready old one, after a change to its objects and with more output.
fn fixes(change: fn(&mut [Value]), more: &str) -> String {
    let mut pod = object("Pod", "dock-7c9d5b6f48-x2x4z", 2, 0);
    let exit = json!({"terminated": {"reason": "Error", "exitCode": 1, "finishedAt": "2026-05-02T09:20:00Z"}});
    let state =
        json!({"name": "main", "ready": false, "restartCount": 6, "state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": exit});
    pod["spec"] = pod["spec"]["template"]["spec"].clone();
    let conditions = json!([{"type": "Ready", "status": "False", "lastTransitionTime": "2026-05-02T09:20:00Z"}]);
    (pod["apiVersion"], pod["status"]) = (json!("v1"), json!({"phase": "Running", "conditions": conditions, "containerStatuses": [state]}));
    let mut items = [
        object("ReplicaSet", "dock-5c9d5b6f48", 1, 1),
        object("ReplicaSet", "dock-7c9d5b6f48", 2, 0),
        object("Deployment", "dock", 2, 1),
        pod,
    ];
    change(&mut items);
    let list = serde_yaml_ng::to_string(&json!({"apiVersion": "v1", "kind": "List", "items": items})).unwrap();
    read(format!("$ kubectl get deploy,rs,pods -n quay -o yaml\n{list}{more}"))
        .diagnosis
        .findings
        .iter()
        .map(|finding| finding.fix.en.as_str())
        .collect()
}

fn only_restarted(items: &mut [Value]) {
    items[OLD]["spec"] = items[DEPLOYMENT]["spec"].clone();
    items[OLD]["spec"]["template"]["metadata"] = json!({"annotations": {"kubectl.kubernetes.io/restartedAt": "2026-05-01T09:00:00Z"}});
}

fn never_pulled(items: &mut [Value]) {
    let waiting =
        json!({"reason": "ErrImagePull", "message": "failed to pull and unpack image \"ferry/app:rel2\": ferry/app:rel2: not found"});
    items[POD]["status"]["containerStatuses"] = json!([{"name": "main", "ready": false, "restartCount": 0, "state": {"waiting": waiting}}]);
}

fn unavailable_since(items: &mut [Value], time: &str) {
    never_pulled(items);
    (items[OLD]["spec"]["replicas"], items[OLD]["status"]) = (json!(0), json!({"replicas": 0}));
    items[DEPLOYMENT]["status"]["conditions"] = json!([{"type": "Available", "status": "False", "lastTransitionTime": time}]);
}

#[test]
fn other_output_can_rule_it_out() {
    let reads_settings: fn(&mut [Value]) =
        |items| items[OLD]["spec"]["template"]["spec"]["volumes"] = json!([{"name": "a", "configMap": {"name": "dock-1"}}]);
    assert!(fixes(reads_settings, "").contains("rollout undo"));
    assert!(fixes(reads_settings, "$ oc login\n").contains("--context CONTEXT rollout undo"));
    for more in [
        "$ kubectl get cm -n quay\nNAME     DATA   AGE\ndock-2   1      20m\n",
        "$ kubectl logs -n quay dock-7c9d5b6f48-x2x4z\nINFO applied migration 0042\n",
        "$ kubectl get jobs -n quay\nNAME      STATUS     COMPLETIONS   DURATION   AGE\nmigrate   Complete   1/1           9s         21m\n",
        "$ kubectl get application dock -n argocd -o yaml\napiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: dock, namespace: argocd, uid: u}\n\
        status:\n  resources:\n  - {kind: Deployment, name: dock, namespace: quay}\n",
    ] {
        assert!(!fixes(reads_settings, more).contains("rollout undo"), "{more}");
    }
}

#[test]
fn a_restart_is_not_rolled_back() {
    assert!(!fixes(only_restarted, "").contains("rollout undo"));
}

#[test]
fn a_stopped_target_must_have_worked_until_the_rollout() {
    assert!(fixes(|items| unavailable_since(items, "2026-05-02T09:00:00Z"), "").contains("rollout undo"));
    assert!(!fixes(|items| unavailable_since(items, "2026-05-01T09:00:00Z"), "").contains("rollout undo"));
}

#[test]
fn the_warning_about_migrations_is_left_out_only_if_nothing_ran() {
    let job =
        "$ kubectl get jobs -n quay\nNAME    STATUS     COMPLETIONS   DURATION   AGE\nsetup   Complete   1/1           9s         21m\n";
    for (fix, warns) in [(fixes(|_| (), ""), true), (fixes(never_pulled, job), true), (fixes(never_pulled, ""), false)] {
        assert!(fix.contains("rollout undo") && fix.contains("migrated") == warns, "{fix}");
    }
}
