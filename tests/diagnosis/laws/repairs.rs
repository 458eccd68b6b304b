//! A restart is no repair, and good news is no fault.

use super::*;

const OLD: &str = "dock-5d8f7c6b94-x2x4z";
const NEW: &str = "dock-7f9c6d5b48-m4n8z";
const RESTARTS: [&str; 4] = [
    "$ kubectl rollout restart deploy/dock -n quay\ndeployment.apps/dock restarted\n",
    "$ k -n quay rollout restart deployment\ndeployment.apps/dock restarted\n",
    "$ kubectl delete po -n quay dock-5d8f7c6b94-x2x4z\npod \"dock-5d8f7c6b94-x2x4z\" deleted\n",
    "$ oc delete pods -nquay -lapp=dock\npod \"dock-5d8f7c6b94-x2x4z\" deleted\n",
];

fn list(pod: &str, state: &str) -> String {
    format!("$ kubectl get pods -n quay\nNAME                    READY   STATUS             RESTARTS      AGE\n{pod}   {state}\n")
}

fn ready(pod: &str, age: &str) -> String {
    list(pod, &format!("1/1     Running            0             {age}"))
}

fn requests(pod: &str, minute: u32, path: &str, status: u16, agent: &str) -> String {
    let line = |n: u32| {
        format!("10.42.1.{n} - - [09/Nov/2026:10:{minute:02}:{n:02} +0000] \"GET {path} HTTP/1.1\" {status} 812 \"-\" \"{agent}\"\n")
    };
    format!("$ kubectl logs -n quay {pod}\n") + &(1..20).map(line).collect::<String>()
}

/// A crash loop with a sample of the catalogue as its last words. Only those that give one incident about the pod.
fn crashes() -> Vec<(String, String)> {
    let crashing = list(OLD, "0/1     CrashLoopBackOff   7 (2m ago)    14m");
    let texts =
        samples().into_iter().step_by(8).map(|(id, line)| (id, format!("{crashing}$ kubectl logs -n quay {OLD} --previous\n{line}\n")));
    texts.filter(|(_, text)| matches!(&incidents(&diagnose(&[text]))[..], [only] if only.ends_with(OLD))).collect()
}

#[test]
fn a_restart_keeps_a_crash_with_its_cause() {
    check(&crashes(), (select(&RESTARTS), 1..120), |text, (restart, secs)| {
        let after = incidents(&diagnose(&[&format!("{text}{restart}{}", ready(NEW, &format!("{secs}s")))]));
        (after.concat().replace(NEW, OLD) != incidents(&diagnose(&[text])).concat()).then(|| format!("{after:?}"))
    });
}

#[test]
fn only_successes_on_the_same_route_end_an_outage() {
    let outage = ready(OLD, "8d") + &requests(OLD, 0, "/lift", 500, "curl/8");
    for restart in RESTARTS {
        let restarted = [outage.as_str(), restart, &ready(NEW, "10m")].concat();
        for log in [String::new(), requests(NEW, 12, "/healthz", 200, "kube-probe/1.33"), requests(NEW, 12, "/about", 200, "curl/8")] {
            assert_eq!(diagnose(&[&format!("{restarted}{log}")]).incidents.len(), 1, "{restart}{log}");
        }
        let repaired = diagnose(&[&(restarted + &requests(NEW, 12, "/lift", 200, "curl/8"))]);
        assert!(repaired.headline().title.en.starts_with("Resolved: "), "{restart}");
    }
}

#[test]
fn a_longer_tail_of_only_probes_ends_no_outage() {
    let with = |log: String, options: &str| log.replacen('\n', &format!(" {options}\n"), 1);
    let outage = ready(OLD, "8d") + &with(requests(OLD, 0, "/lift", 500, "curl/8"), "--tail=50");
    for options in ["--tail=20", "--tail=300", "--tail=300 --since=1m"] {
        let probes = with(requests(OLD, 3, "/healthz", 200, "kube-probe/1.33"), options);
        assert_eq!(diagnose(&[&format!("{outage}{probes}")]).incidents.len(), 1, "{options}");
    }
}

#[test]
fn a_repair_creates_no_incident_from_older_outputs() {
    let older = [
        "$ kubectl get deploy -n quay\nNAME   READY   UP-TO-DATE   AVAILABLE   AGE\ndock   0/1     1            0           8d\n",
        "$ kubectl get endpoints -n quay\nNAME   ENDPOINTS   AGE\ndock   <none>      8d\n",
        "$ kubectl get rs -n quay\nNAME              DESIRED   CURRENT   READY   AGE\ndock-5d8f7c6b94   1         1         0       14m\n",
    ];
    check(&crashes(), proptest::sample::subsequence(older.to_vec(), 0..=3), |text, older| {
        let cause = diagnose(&[&(older.concat() + text)]).headline().title.en;
        let headline = diagnose(&[&[&older.concat(), text, &ready(NEW, "12m")].concat()]).headline().title.en;
        (headline != format!("Resolved: {cause}")).then_some(headline)
    });
}
