//! Witnesses: the access log of a caller or proxy never displaces the cause of its failures, and the order of pods in a log is no evidence.

use super::*;

const PROXY: &str = "edge traefik-6c7d8b9f54-q7w2z";
const CALLER: &str = "quay dock-5d8f7c6b94-x2x4z";

fn cluster(status: &str, age: &str) -> String {
    format!(
        "$ kubectl get pods -A\n\
        NAMESPACE   NAME                       READY   STATUS                       RESTARTS   AGE\n\
        edge        traefik-6c7d8b9f54-q7w2z   1/1     Running                      0          30d\n\
        quay        dock-5d8f7c6b94-x2x4z      1/1     Running                      0          30d\n\
        quay        crane-7f9c6d5b48-m4n8z     0/1     {status:<29}0          {age}\n\
        $ kubectl get svc -A -o wide\n\
        NAMESPACE   NAME      TYPE           CLUSTER-IP   EXTERNAL-IP   PORT(S)        AGE   SELECTOR\n\
        edge        traefik   LoadBalancer   10.96.0.8    203.0.113.8   80:31080/TCP   30d   app=traefik\n\
        quay        dock      LoadBalancer   10.96.0.9    203.0.113.9   80:31081/TCP   30d   app=dock\n\
        quay        crane     ClusterIP      10.96.0.7    <none>        80/TCP         30d   app=crane\n"
    )
}

fn request(second: usize, status: u16, end: &str) -> String {
    format!("10.42.1.7 - - [09/Nov/2026:10:00:{second:02} +0000] \"GET /lift HTTP/1.1\" {status} 812 \"-\" \"-\" {end}\n")
}

fn access_log(pod: &str, end: &str) -> String {
    format!("$ kubectl logs -n {pod}\n") + &(0..30).map(|n| request(n, if n < 10 { 200 } else { 503 }, end)).collect::<String>()
}

#[test]
fn the_cause_stays_first() {
    let witnesses = [
        (CALLER, ""),
        (PROXY, r#"7 "quay-crane-quay-example@kubernetes" "-" 1ms"#),
        (PROXY, r#"7 "websecure-quay-crane-quay-example@kubernetes" "-" 1ms"#),
        (PROXY, r#"7 "quay-site-quay-example@kubernetes" "-" 1ms"#),
        (PROXY, "410 0.002 [quay-crane-80] [] - - - - 5c1d"),
    ];
    for status in ["CrashLoopBackOff", "ImagePullBackOff", "CreateContainerConfigError", "OOMKilled", "Pending"] {
        for (pod, end) in witnesses {
            let found = incidents(&diagnose(&[&(cluster(status, "8m") + &access_log(pod, end))]));
            assert!(found[0].contains("pods/quay/crane-"), "{status}, {pod} {end}: {found:?}");
        }
    }
}

#[test]
fn another_backend_or_another_onset_is_another_incident() {
    for (age, pod, end) in [("8m", PROXY, "410 0.002 [quay-dock-80] [] - - - - 5c1d"), ("5h", CALLER, ""), ("20d", CALLER, "")] {
        let found = incidents(&diagnose(&[&(cluster("ImagePullBackOff", age) + &access_log(pod, end))]));
        assert_eq!(found.len(), 2, "{age}, {pod} {end}: {found:?}");
    }
}

#[test]
fn a_proxy_follows_the_workload_that_fails_the_end_of_its_path() {
    let inner = access_log("quay crane-7f9c6d5b48-m4n8z", "");
    for (path, status, count) in [("/api/lift", "503", 1), ("/api/lift", "500", 2), ("/forklift", "503", 2), ("/lift/up", "503", 2)] {
        let outer = access_log(CALLER, "").replace("/lift", path).replace("503", status);
        let found = incidents(&diagnose(&[&(cluster("Running", "8m").replace("0/1", "1/1") + &outer + &inner)]));
        assert!(found.len() == count && found.concat().contains("pods/quay/crane-"), "{path} {status}: {found:?}");
    }
}

#[test]
fn the_order_of_pods_in_a_prefixed_log_changes_nothing() {
    let error = |n: usize| format!("[pod/dock-5d8f7c6b94-x2x4z/dock] 2026-11-09 10:00:{n:02} ERROR the tide table has no such epoch\n");
    let success = |n: usize| format!("[pod/dock-5d8f7c6b94-x2x4z/front] {}", request(n, 200, ""));
    let (errors, successes): (String, String) = (0..30).map(|n| (error(n), success(n))).unzip();
    for log in [format!("{errors}{successes}"), format!("{successes}{errors}"), (0..30).map(|n| error(n) + &success(n)).collect()] {
        let text = format!("{READY_POD}$ kubectl logs -n quay -l app=dock --all-containers --prefix\n{log}");
        assert_eq!(Verdict::from_diagnosis(&diagnose(&[&text])), Verdict::Unexplained, "{log}");
    }
}

#[test]
fn the_older_log_of_a_proxy_does_not_keep_a_repaired_outage_open() {
    let pods = cluster("Running", "30d").replace("0/1", "1/1");
    let backend = |last: usize| {
        let mut log = String::from("$ kubectl logs -n quay crane-7f9c6d5b48-m4n8z\n");
        for second in 0..last {
            let fails = (10..30).contains(&second);
            if fails {
                log += &format!("2026-11-09T10:00:{second}Z ERROR the berth plan has no column for cranes\n");
            }
            log += &request(second, if fails { 500 } else { 200 }, "");
        }
        log
    };
    let fault = pods + &access_log(PROXY, "410 0.002 [quay-crane-80] [] - - - - 5c1d").replace("503", "500") + &backend(30);
    assert_eq!(diagnose(&[&fault]).incidents.len(), 1);
    let headline = diagnose(&[&(fault + &backend(55))]).headline().title.en;
    assert!(headline.starts_with("Resolved: "), "{headline}");
}
