//! Variations of the lab's recordings: fix commands, callers and healthy noise. `lab/score.mjs` grades the recordings as they are.

use std::io::Read;

use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Finding;
use porthole_session::Session;

fn recording(name: &str) -> String {
    let mut text = String::new();
    flate2::read::GzDecoder::new(std::fs::File::open(format!("lab/recordings/{name}.txt.gz")).unwrap()).read_to_string(&mut text).unwrap();
    text
}

fn diagnose(text: String) -> Diagnosis {
    let mut session = Session::default();
    session.add("collection", text.into_bytes());
    session.analyze().diagnosis
}

fn root(diagnosis: &Diagnosis) -> &Finding {
    &diagnosis.findings[diagnosis.incidents[0].root]
}

#[test]
fn a_fix_is_an_exact_command_and_its_callers_are_effects() {
    for (name, command) in [
        ("target-port", "}, {op: replace, path: /spec/ports/0/targetPort, value: 8080}]\"` (makes changes)"),
        ("loopback", "/value, value: '0.0.0.0'}]\"` (makes changes)"),
        ("bad-command", "--to-revision=1` (makes changes)"),
        ("stale-revision", " db-0` (makes changes)"),
    ] {
        let diagnosis = diagnose(recording(&format!("{name}.fault")));
        assert!(root(&diagnosis).fix.en.contains(command), "{name}: {}", root(&diagnosis).fix.en);
        assert_eq!(diagnosis.incidents.len(), 1, "{name}");
    }
}

#[test]
fn no_command_is_given_where_only_the_user_knows_the_value_or_the_revision_is_not_to_blame() {
    for name in ["memory-limit", "rotated-password", "redis-password", "volume-owner", "wrong-host"] {
        let diagnosis = diagnose(recording(&format!("{name}.fault")));
        assert!(!root(&diagnosis).fix.en.contains("`kubectl"), "{name}: {}", root(&diagnosis).fix.en);
    }
}

#[test]
fn the_change_to_a_managed_object_belongs_in_its_source() {
    let text = recording("bad-command.fault");
    for (key, tool) in
        [("meta.helm.sh/release-name", "Helm"), ("argocd.argoproj.io/tracking-id", "Argo CD"), ("kustomize.toolkit.fluxcd.io/name", "Flux")]
    {
        let revision = r#""deployment.kubernetes.io/revision""#;
        let diagnosis = diagnose(text.replace(revision, &format!("\"{key}\": \"shop\",\n     {revision}")));
        assert!(root(&diagnosis).fix.en.contains(&format!("{tool} manages Deployment api")), "{}", root(&diagnosis).fix.en);
        assert!(!root(&diagnosis).fix.en.contains("`kubectl"));
        assert_eq!(root(&diagnosis).fix.en.contains("`helm rollback shop REVISION"), tool == "Helm");
    }
    assert!(!root(&diagnose(text)).fix.en.contains("manages"));
}

#[test]
fn a_ready_pod_is_an_incident_only_while_its_calls_in_the_cluster_keep_failing() {
    let objects = "$ kubectl get pods,svc -n shop -o wide
NAME                       READY   STATUS    RESTARTS   AGE
pod/web-5b79489857-66zmf   1/1     Running   0          9d

NAME          TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)    AGE   SELECTOR
service/api   ClusterIP   10.96.4.7    <none>        8080/TCP   9d    app=api
$ kubectl logs -n shop web-5b79489857-66zmf --since=10m --tail=100 --timestamps --limit-bytes=1000000
";
    for (error, end, expected) in [
        ("dial tcp 10.96.4.7:8080: i/o timeout", "00:45", 1),
        ("dial tcp 10.96.4.7:8080: i/o timeout", "02:00", 0),
        ("dial tcp 203.0.113.9:443: i/o timeout", "00:45", 0),
        ("open /tmp/banner: permission denied", "00:45", 0),
    ] {
        let errors = [10, 20, 30, 40].map(|second| format!("2026-11-27T20:00:{second}.000000000Z ERROR {error}\n")).concat();
        let diagnosis = diagnose(format!("{objects}{errors}2026-11-27T20:{end}.000000000Z INFO GET /healthz 200\n"));
        assert_eq!(diagnosis.incidents.len(), expected, "{error} until {end}");
    }
}

#[test]
fn a_dependency_that_several_workloads_fail_on_is_the_subject() {
    let caller = |name: &str| {
        format!(
            "$ kubectl get deploy -n shop {name} -o yaml
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}, namespace: shop}}
spec:
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec: {{containers: [{{name: app, image: shop/app, env: [{{name: DB_HOST, value: db}}]}}]}}
$ kubectl logs -n shop {name}-5b79489857-66zmf
2026-11-27 20:00:10 ERROR java.sql.SQLNonTransientConnectionException: Too many connections
"
        )
    };
    let service = "$ kubectl get svc -n shop
NAME   TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)    AGE
db     ClusterIP   10.96.4.7    <none>        3306/TCP   9d
";
    let diagnosis = diagnose([service, &caller("cart"), &caller("orders")].concat());
    assert!(
        root(&diagnosis).subject.name == "db" && root(&diagnosis).title.en.starts_with("Service db: "),
        "{}",
        root(&diagnosis).title.en
    );
}

#[test]
fn the_times_of_the_last_run_point_to_a_probe_or_a_crash_loop() {
    let waiting = "ready: false, state: {waiting: {reason: CrashLoopBackOff}}";
    let running = "ready: true, state: {running: {startedAt: '2026-11-27T20:05:28Z'}}";
    for (code, started, state, expected) in [
        (0, "20:00:00", waiting, "about as long as its liveness probe"),
        (137, "19:59:30", waiting, "about as long as its liveness probe"),
        (0, "20:00:27", waiting, "main process does not stay running"),
        (1, "20:00:00", running, "exited with code 1 after 28 seconds"),
        (1, "19:00:00", running, "Each restart drops"),
    ] {
        let diagnosis = diagnose(format!(
            "apiVersion: v1
kind: Pod
metadata: {{name: api-64bcc87bdc-2mh4d, namespace: shop, creationTimestamp: '2026-11-27T18:00:00Z'}}
spec: {{containers: [{{name: api, image: shop/api, livenessProbe: {{tcpSocket: {{port: 81}}}}}}]}}
status:
  phase: Running
  containerStatuses:
  - {{name: api, restartCount: 20, {state},
    lastState: {{terminated: {{exitCode: {code}, startedAt: '2026-11-27T{started}Z', finishedAt: '2026-11-27T20:00:28Z'}}}}}}
"
        ));
        assert!(root(&diagnosis).why.en.contains(expected), "{code} since {started}: {}", root(&diagnosis).why.en);
    }
}

#[test]
fn a_broken_service_that_is_printed_again_after_a_restart_stays_the_cause() {
    let fault = recording("port-name.fault");
    let services =
        fault.split("\n$ ").find(|output| output.lines().next().is_some_and(|command| command.contains(" get services "))).unwrap();
    let before = diagnose(fault.clone());
    let namespace = root(&before).subject.namespace.clone().unwrap();
    let mut text =
        format!("{fault}$ kubectl rollout restart deployments -n {namespace}\ndeployment.apps/pricing restarted\n$ {services}\n");
    text += &format!(
        "$ kubectl --context=kubernetes-admin@kubernetes get pods -n {namespace}\nNAME                       READY   STATUS    RESTARTS   AGE\n"
    );
    for workload in ["booking", "buyer", "gateway", "pricing", "store"] {
        text += &format!("{:27}1/1     Running   0          2m11s\n", format!("{workload}-7f9c6d5b48-m4n8z"));
    }
    assert_eq!(root(&diagnose(text)).rule, root(&before).rule);
}

#[test]
fn a_dump_gives_the_cause_and_severity_of_a_collection() {
    for name in ["selector", "port-protocol", "kubelet-stopped", "scheduler-removed"] {
        let [collected, dumped] = ["fault", "dump"].map(|moment| diagnose(recording(&format!("{name}.{moment}"))));
        assert_eq!(root(&dumped).rule, root(&collected).rule, "{name}");
        assert_eq!(dumped.incidents[0].severity, collected.incidents[0].severity, "{name}");
    }
}
