//! Harmless lines in a dump or bundle that look like faults. Each test also has a similar input that is a real fault.

use porthole::Verdict::{Fault, Healthy, NothingJudged};
use porthole_session::Session;
use serde_json::{Value, json};

/// The ids of the incidents' roots.
fn incidents(files: &[(String, String)]) -> Vec<String> {
    let mut session = Session::default();
    for (name, text) in files {
        session.add(name, text.as_bytes().to_vec());
    }
    let diagnosis = session.analyze().diagnosis;
    diagnosis.incidents.iter().map(|it| diagnosis.findings[it.root].rule.clone()).collect()
}

#[test]
fn a_file_at_the_top_of_a_bundle_counts_as_background() {
    let found = |path: &str, logs: usize| {
        let line = "I0908 07:12:03.402113       1 main.go:58] listening\n";
        let mut files: Vec<_> = (0..logs).map(|at| (format!("export/node-{at}/agent.log"), line.repeat(3))).collect();
        files.push((path.to_owned(), "W0908 07:12:03.402113       1 main.go:58] write /srv/cargo: no space left on device\n".to_owned()));
        incidents(&files).len()
    };
    assert_eq!(found("export/host.txt", 12), 0);
    assert_eq!(found("export/host.txt", 2), 1, "a folder that somebody put together");
    assert_eq!(found("host.txt", 12), 1, "a file given beside the bundle");
}

#[test]
fn a_terminating_pod_in_a_bundle_may_fail_its_readiness_probe() {
    let found = |status: &str| {
        let pods = format!(
            "NAMESPACE   NAME                    READY   STATUS        RESTARTS   AGE\n\
             quay        dock-5d8f7c6b94-x2x4z   0/1     {status:<11}   0          50m\n\
             quay        dock-7c9b6d5f48-k8m2p   1/1     Running       0          1m\n"
        );
        let events = "NAMESPACE   LAST SEEN   TYPE      REASON      OBJECT                      MESSAGE\n\
             quay        5s          Warning   Unhealthy   pod/dock-5d8f7c6b94-x2x4z   \
             Readiness probe failed: HTTP probe failed with statuscode: 500\n";
        incidents(&[("export/cluster/pods.txt".to_owned(), pods), ("export/cluster/events.txt".to_owned(), events.to_owned())])
    };
    assert!(found("Terminating").iter().all(|id| !id.contains("probe") && !id.contains("readiness")));
    assert!(!found("Running").is_empty());
}

#[test]
fn a_started_sandbox_on_the_pod_network_clears_cni_errors() {
    let found = |pod: &str| {
        let line = |secs: u32, rest: &str| {
            format!("Sep 08 07:12:{secs} pier-1 containerd[412]: time=\"2026-09-08T07:12:{secs}.402113000Z\" {rest}\n")
        };
        let error = "level=error msg=\"failed to reload cni configuration\" error=\"cni plugin not initialized\"";
        let started = format!(
            "level=info msg=\"RunPodSandbox for &PodSandboxMetadata{{Name:{pod},Uid:d125,Namespace:kube-system,Attempt:0,}} \
             returns sandbox id \\\"8d5e\\\"\""
        );
        let log = [line(10, error), line(25, error), line(40, error), line(45, &started)].concat();
        incidents(&[("export/pier-1/containerd.log".to_owned(), log)])
    };
    assert!(found("coredns-5d8f7c6b94-x2x4z").is_empty());
    assert_eq!(found("kube-proxy-x2x4z"), ["node-network-not-ready"]);
}

const PODS: &str = "NAMESPACE   NAME    READY   STATUS    RESTARTS   AGE\nquay        crane   1/1     Running   0          9d\n";

fn file(path: &str, text: &str) -> (String, String) {
    (format!("export/{path}"), text.to_owned())
}

#[test]
fn a_command_in_a_file_of_a_bundle_was_not_typed_by_the_user() {
    let found = |logs: usize| {
        let line = "I0908 07:12:03.402113       1 main.go:58] listening\n";
        let mut files: Vec<_> = (0..logs).map(|at| file(&format!("node-{at}/agent.log"), &line.repeat(3))).collect();
        files.push(file("cluster/pods.txt", PODS));
        files.push(file("checks/run.txt", "$ kubectl get pod hoist -n quay\nError from server (NotFound): pods \"hoist\" not found\n"));
        incidents(&files).len()
    };
    assert_eq!(found(12), 0);
    assert_eq!(found(0), 1, "a folder that somebody put together");
}

#[test]
fn an_error_that_a_program_outlived_is_not_why_it_exited() {
    let is_blamed = |lines_after: usize| {
        let pods = PODS.replace("1/1     Running", "0/1     Error  ");
        let log = ["open /srv/cargo.csv: no such file or directory\n", &"crate weighed\n".repeat(lines_after)].concat();
        incidents(&[file("cluster/pods.txt", &pods), file("podlogs/quay/crane/logs/main.txt", &log)]).iter().any(|id| id == "file-missing")
    };
    assert!(is_blamed(80));
    assert!(!is_blamed(400));
}

#[test]
fn a_recurring_error_that_the_program_survives_is_not_why_it_exited() {
    let is_blamed = |lines_between: usize| {
        let pods = PODS.replace("1/1     Running", "0/1     Error  ");
        let round = ["ERROR open /srv/cargo.csv: no such file or directory\n", &"crate weighed\n".repeat(lines_between)].concat();
        let log = round.repeat(8) + &"crate weighed\n".repeat(40);
        incidents(&[file("cluster/pods.txt", &pods), file("podlogs/quay/crane/logs/main.txt", &log)]).iter().any(|id| id == "file-missing")
    };
    assert!(is_blamed(2));
    assert!(!is_blamed(100));
}

#[test]
fn a_node_service_that_starts_pods_despite_an_error_is_not_waiting() {
    let found = |started_at: u32| {
        let line = |minute: u32| {
            let started = "level=info msg=\"RunPodSandbox for &PodSandboxMetadata{Name:crane,Uid:d125,Namespace:quay,Attempt:0,} \
                returns sandbox id \\\"8d5e\\\"\"";
            let rest = if minute == started_at { started } else { "level=error msg=\"tally is off\"" };
            format!("Sep 08 07:{minute}:00 pier-1 containerd[412]: time=\"2026-09-08T07:{minute}:00.4Z\" {rest}\n")
        };
        incidents(&[file("pier-1/containerd.log", &(10..22).map(line).collect::<Vec<_>>().concat())])
    };
    assert_eq!(found(10), ["log-keeps-repeating"]);
    assert!(found(15).is_empty());
}

#[test]
fn a_task_that_failed_long_ago_is_a_note() {
    let found = |failed: &str| {
        let task = format!(
            "apiVersion: quay.example/v1\nkind: Stocktake\nmetadata:\n  name: spring\n  creationTimestamp: \"2026-09-08T01:00:00Z\"\n\
             status:\n  conditions:\n  - type: Failed\n    status: \"True\"\n    lastUpdateTime: \"2026-09-08T{failed}:00Z\"\n    \
             message: the tally is off\n"
        );
        let clock = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: tide\n  creationTimestamp: \"2026-09-08T07:00:00Z\"\n";
        incidents(&[file("cluster/pods.txt", PODS), file("cluster/task.yaml", &task), file("cluster/tide.yaml", clock)]).len()
    };
    assert_eq!(found("02:00"), 0);
    assert_eq!(found("06:50"), 1);
}

#[test]
fn only_the_component_status_of_etcd_counts() {
    let found = |name: &str| {
        let status = format!(
            "apiVersion: v1\nkind: ComponentStatus\nmetadata:\n  name: {name}\nconditions:\n- type: Healthy\n  status: \"False\"\n  \
             message: 'dial tcp 127.0.0.1:10251: connect: connection refused'\n"
        );
        incidents(&[file("cluster/pods.txt", PODS), file("cluster/statuses.yaml", &status)]).len()
    };
    assert_eq!(found("scheduler"), 0);
    assert_eq!(found("etcd-0"), 1);
}

#[test]
fn a_small_archive_with_a_folder_for_each_node_is_a_bundle() {
    let nodes = "NAME     STATUS   ROLES    AGE   VERSION\npier-1   Ready    <none>   9d    v1.36.2\n";
    let line = "W0908 07:12:03.402113       1 main.go:58] write /srv/cargo: no space left on device\n";
    let log = "I0908 07:12:03.402113       1 main.go:58] listening\n";
    for (folder, expected) in [("pier-1", 0), ("10.0.0.11", 0), ("notes", 1)] {
        let files = [file("nodes.txt", nodes), file(&format!("{folder}/agent.log"), &log.repeat(3)), file("host.txt", line)];
        assert_eq!(incidents(&files).len(), expected, "{folder}");
    }
}

#[test]
fn a_sandbox_error_is_over_once_a_container_of_its_pod_has_started() {
    let log = "2026-09-08T07:12:00Z ERROR Failed to create sandbox for pod: failed to setup network for sandbox: \
        no IP addresses available in range set: 10.244.1.1-10.244.1.254 pod=\"quay/crane\"\n";
    for (started, is_over) in [("07:13", true), ("07:02", false)] {
        let pod = format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: crane, namespace: quay, creationTimestamp: '2026-09-08T07:00:00Z'}}\n\
             spec: {{containers: [{{name: crane, image: crane}}]}}\nstatus:\n  phase: Running\n  containerStatuses:\n  \
             - {{name: crane, ready: false, restartCount: 0, state: {{running: {{startedAt: '2026-09-08T{started}:00Z'}}}}}}\n"
        );
        let mut session = Session::default();
        session.add("pod.yaml", pod.into_bytes());
        session.add("kubelet.log", log.repeat(3).into_bytes());
        let diagnosis = session.analyze().diagnosis;
        let quotes_log = diagnosis.findings.iter().flat_map(|finding| finding.evidence.iter()).any(|line| line.span.source.0 == 1);
        assert_eq!((quotes_log, diagnosis.history.len()), (!is_over, usize::from(is_over)), "started at {started}");
    }
}

fn object(kind: &str, name: &str, spec: &Value) -> Value {
    let metadata = json!({"name": name, "namespace": "quay", "uid": name, "creationTimestamp": "2026-09-01T07:00:00Z"});
    json!({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec})
}

/// A ready pod, and the Service `tally` without pods. Each edit sets a field of one of them, or adds an object.
fn with_idle_service(command: &str, edits: &[(&str, Value)]) -> String {
    let mut pod = object("Pod", "crane", &json!({"containers": [{"name": "crane", "image": "crane", "env": []}]}));
    pod["metadata"]["labels"] = json!({"app": "crane"});
    let state = json!({"name": "crane", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-09-08T07:00:00Z"}}});
    pod["status"] = json!({"phase": "Running", "startTime": "2026-09-08T07:00:00Z", "containerStatuses": [state]});
    pod["metadata"]["creationTimestamp"] = json!("2026-09-08T07:00:00Z");
    let service = |name: &str, address: &str| {
        object("Service", name, &json!({"type": "ClusterIP", "clusterIP": address, "selector": {"app": name}, "ports": [{"port": 80}]}))
    };
    let mut lists = json!({"Pod": [pod], "Service": [service("tally", "10.96.0.7"), service("crane", "10.96.0.8")]});
    for (path, value) in edits {
        match lists.pointer_mut(path) {
            Some(field) => *field = value.clone(),
            None => lists[path.trim_start_matches('/')] = value.clone(),
        }
    }
    let list =
        |(kind, items): (&String, &Value)| format!("{:#}\n", json!({"kind": format!("{kind}List"), "apiVersion": "v1", "items": items}));
    format!("$ kubectl {command}\n{}", lists.as_object().unwrap().iter().map(list).collect::<Vec<_>>().concat())
}

#[test]
fn an_old_service_that_nothing_uses_is_a_note_in_a_dump() {
    let template = json!({"metadata": {"labels": {"app": "tally"}}, "spec": {"containers": [{"name": "old", "image": "old"}]}});
    let mut revision = object("ReplicaSet", "weigher-5d8f7c6b94", &json!({"replicas": 0, "template": template}));
    revision["metadata"]["ownerReferences"] = json!([{"kind": "Deployment", "name": "weigher", "controller": true}]);
    let event = |name: &str, message: &str| {
        let mut event = object("Event", "recent", &Value::Null);
        event["involvedObject"] = json!({"kind": "Pod", "namespace": "quay", "name": name});
        (event["type"], event["reason"], event["message"]) = (json!("Normal"), json!("Killing"), json!(message));
        event["lastTimestamp"] = json!("2026-09-08T07:00:00Z");
        json!([event])
    };
    let route = |service: &str| json!([object("Ingress", "gate", &json!({"defaultBackend": {"service": {"name": service}}}))]);
    for (edit, verdict) in [
        (None, NothingJudged),
        (Some(("/Event", event("hoist-5d8f7c6b94-x2x4z", "Stopping container hoist"))), NothingJudged),
        (Some(("/Ingress", json!([]))), Healthy),
        (Some(("/Ingress", route("tally"))), Fault),
        (Some(("/Service/0/spec/type", json!("NodePort"))), Fault),
        (Some(("/Service/0/metadata/creationTimestamp", json!("2026-09-08T06:50:00Z"))), Fault),
        (Some(("/Service/0/metadata/creationTimestamp", json!("2026-09-08T01:00:00Z"))), NothingJudged),
        (Some(("/Service/0/spec/selector", json!({"app": "crane", "tier": "back"}))), Fault),
        (Some(("/Service/0/spec/selector", json!({"app": "crane", "name": "tally"}))), NothingJudged),
        (Some(("/Pod/0/spec/containers/0/env", json!([{"name": "TALLY_URL", "value": "http://tally:80"}]))), Fault),
        (Some(("/Event", event("tally-5d8f7c6b94-x2x4z", "Stopping container main"))), Fault),
        (Some(("/ReplicaSet", json!([revision]))), Fault),
    ] {
        let text = with_idle_service("cluster-info dump -n quay", edit.as_slice());
        let headline = crate::support::read(text).diagnosis.headline();
        assert!(headline.verdict == verdict && headline.title.en.contains("tally") == (verdict != Healthy), "{edit:?}: {headline:?}");
    }
    let chosen = crate::support::read(with_idle_service("get pods,services -n quay -o json", &[]));
    assert_eq!(chosen.diagnosis.headline().verdict, Fault);
}

#[test]
fn a_task_with_only_a_phase_is_dated_by_its_end() {
    let clock = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: tide\n  creationTimestamp: \"2026-09-08T07:00:00Z\"\n";
    for (ended, expected) in [("02:00", 0), ("06:50", 1)] {
        let task = format!(
            "apiVersion: quay.example/v1\nkind: Stocktake\nmetadata: {{name: spring, creationTimestamp: '2026-09-08T01:00:00Z'}}\n\
             status: {{phase: Failed, completionTimestamp: '2026-09-08T{ended}:00Z'}}\n"
        );
        let files = [file("cluster/pods.txt", PODS), file("cluster/task.yaml", &task), file("cluster/tide.yaml", clock)];
        assert_eq!(incidents(&files).len(), expected, "{ended}");
    }
}

#[test]
fn a_route_to_a_missing_port_is_a_fault_in_a_dump() {
    for (port, verdict) in [(80, Healthy), (81, Fault)] {
        let route = object("Ingress", "gate", &json!({"defaultBackend": {"service": {"name": "crane", "port": {"number": port}}}}));
        let mut routes = json!([route]);
        routes[0]["apiVersion"] = json!("networking.k8s.io/v1");
        routes[0]["status"] = json!({"loadBalancer": {"ingress": [{"ip": "192.0.2.8"}]}});
        let headline = crate::support::read(with_idle_service("cluster-info dump -n quay", &[("/Ingress", routes)])).diagnosis.headline();
        assert_eq!(headline.verdict, verdict, "{headline:?}");
    }
}

/// A dump of one ready pod with this log. The newest time in its objects is 07:00.
fn with_log(edits: &[(&str, Value)], log: &str) -> porthole_diagnose::result::diagnosis::Diagnosis {
    let objects = with_idle_service("cluster-info dump -n quay", &[edits, &[("/Service", json!([]))]].concat());
    let marker = |word: &str| format!("==== {word} logs for container crane of pod quay/crane ====\n");
    crate::support::read(format!("{objects}{}{log}{}", marker("START"), marker("END"))).diagnosis
}

#[test]
fn a_log_that_ends_in_404_on_routes_that_worked_gets_no_all_clear() {
    for (last_routes, is_healthy) in [(["/lift", "/", "/berth"], false), (["/admin", "/", "/shell"], true)] {
        let mut log = String::new();
        for second in 0..42 {
            let (routes, status) = if second < 12 { (["/lift", "/", "/berth"], 200) } else { (last_routes, 404) };
            log += &format!("10.42.1.1 - - [08/Sep/2026:07:00:{second:02} +0000] \"GET {} HTTP/1.1\" {status} 19\n", routes[second % 3]);
        }
        let diagnosis = with_log(&[], &log);
        assert!(diagnosis.incidents.is_empty() && (diagnosis.headline().verdict == Healthy) == is_healthy, "{:?}", diagnosis.headline());
    }
}

#[test]
fn restarts_that_the_init_container_shares_are_no_crash_loop() {
    let mut event = object("Event", "back-off", &Value::Null);
    event["involvedObject"] = json!({"kind": "Pod", "namespace": "quay", "name": "crane"});
    (event["type"], event["reason"], event["message"]) =
        (json!("Warning"), json!("BackOff"), json!("Back-off restarting failed container"));
    (event["count"], event["lastTimestamp"]) = (json!(1), json!("2026-09-08T06:59:45Z"));
    for (sandboxes, expected) in [(3, 0), (0, 1)] {
        let init = json!({"name": "prepare", "ready": true, "restartCount": sandboxes, "state": {"terminated": {"exitCode": 0, "reason": "Completed"}}});
        let main = json!({"name": "crane", "ready": true, "restartCount": 4, "state": {"running": {"startedAt": "2026-09-08T07:00:00Z"}}});
        let edits = [
            (
                "/Pod/0/spec",
                json!({"initContainers": [{"name": "prepare", "image": "crane"}], "containers": [{"name": "crane", "image": "crane"}]}),
            ),
            ("/Pod/0/metadata/creationTimestamp", json!("2026-09-01T07:00:00Z")),
            ("/Pod/0/status", json!({"phase": "Running", "initContainerStatuses": [init], "containerStatuses": [main]})),
            ("/Event", json!([event])),
        ];
        assert_eq!(with_log(&edits, "listening\n").incidents.len(), expected, "{sandboxes}");
    }
}

#[test]
fn refused_calls_are_over_once_the_api_server_has_returned() {
    let refusal = |minute: u32| {
        format!(
            "2026-09-08T06:{minute:02}:00Z ERROR Get \"https://10.96.0.1:443/api/v1/pods\": dial tcp 10.96.0.1:443: connect: connection refused\n"
        )
    };
    let log: String = (0..=52).step_by(4).map(refusal).collect();
    for (since, expected) in [("06:53", 0), ("05:00", 1), ("06:59", 1)] {
        let mut server =
            object("Pod", "kube-apiserver-cp-1", &json!({"containers": [{"name": "kube-apiserver", "image": "kube-apiserver"}]}));
        server["metadata"]["namespace"] = json!("kube-system");
        server["status"] = json!({
            "phase": "Running",
            "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": format!("2026-09-08T{since}:00Z")}],
            "containerStatuses": [{"name": "kube-apiserver", "ready": true, "restartCount": 0, "state": {"running": {}}}],
        });
        assert_eq!(with_log(&[("/", json!([server]))], &log).incidents.len(), expected, "{since}");
    }
}

#[test]
fn an_undated_cause_between_the_last_success_and_the_first_failure_explains_the_outage() {
    for (place, is_cause) in [(10, true), (2, false)] {
        let request = |n: u32| {
            format!("10.42.1.{n} - - [08/Sep/2026:07:00:{n:02} +0000] \"GET /lift HTTP/1.1\" {} 19\n", if n < 10 { 200 } else { 500 })
        };
        let mut lines: Vec<String> = (0..40).map(request).collect();
        lines.insert(place, "nats: authorization violation on connection [5]\n".to_owned());
        let title = with_log(&[], &lines.concat()).headline().title.en;
        assert_eq!(title.contains("authentication"), is_cause, "{title}");
    }
}

#[test]
fn a_rare_known_error_from_before_an_outage_gives_way_to_the_frequent_one() {
    let mut log = String::new();
    for second in (0..240).step_by(4) {
        let time = format!("2026-09-08T07:{:02}:{:02}Z", second / 60, second % 60);
        if second % 24 == 0 {
            log += &format!("{time} ERROR could not refresh the tides: 429 Too Many Requests\n");
        }
        if second >= 60 {
            log += &format!("{time} ERROR the berth plan has no column for cranes\n");
        }
        if second % 16 == 12 {
            log += &format!("{time} 10.42.1.1 \"GET /lift HTTP/1.1\" {} 19\n", if second < 60 { 200 } else { 500 });
        }
    }
    let diagnosis = with_log(&[], &log);
    let root = &diagnosis.findings[diagnosis.incidents[0].root];
    assert!(diagnosis.incidents.len() == 1 && root.why.en.contains("berth plan"), "{root:?}");
}
