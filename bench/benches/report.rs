//! From records to report, natively: `make bench`. The time is to grow as the cluster does, so each is four times the one before, in
//! everything: nodes, workloads, pods, faults, events. Reading the text is timed apart.
#![expect(clippy::print_stdout, clippy::disallowed_methods, reason = "a benchmark reads the clock and prints what it says")]

use std::time::{Duration, Instant};

use bench::full_or_smoke;
use porthole::diagnose::diagnose;
use porthole::session::Session;

const RUNS: usize = 7;

/// The letters of names that Kubernetes makes up.
const LETTERS: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";

/// So many of them, always the same for a number.
fn generated(mut number: usize, letters: usize) -> String {
    number = number.wrapping_mul(2_654_435_761);
    (0..letters)
        .map(|_| {
            let letter = LETTERS.get(number % LETTERS.len()).copied().unwrap_or(b'x');
            number /= LETTERS.len();
            char::from(letter)
        })
        .collect()
}

/// Rows in the order in which kubectl prints them: by namespace and name.
fn table(header: &str, mut rows: Vec<String>) -> String {
    rows.sort();
    format!("{header}\n{}\n", rows.concat())
}

/// Ten pods a workload, thirty a node; one node in a hundred is silent, one pod in fifty crashes or waits.
fn cluster(pods: usize) -> String {
    let namespace = |workload: usize| format!("team-{}", workload % 97);
    let name = |n: usize| format!("service-{}-{}-{}", n / 10, generated(n / 10, 9), generated(n, 5));
    let node = |n: usize| {
        let status = if n % 100 == 99 { "NotReady" } else { "Ready" };
        format!("worker-{n:<8}{status:<11}<none>   90d   v1.36.1\n")
    };
    let deployment = |n: usize| format!("{:<12}{:<17}10/10   10           10          90d\n", namespace(n), format!("service-{n}"));
    let pod = |n: usize| {
        let (ready, status, restarts) = match n % 100 {
            0 => ("0/1", "CrashLoopBackOff", "37 (2m21s ago)"),
            50 => ("0/1", "Pending", "0"),
            _ => ("1/1", "Running", "0"),
        };
        let (ip, node) = (format!("10.{}.{}.{}", n / 65_536, n / 256 % 256, n % 256), format!("worker-{}", n * 7 % (pods / 30)));
        let (namespace, name, age) = (namespace(n / 10), name(n), format!("{}d", n % 90));
        format!("{namespace:<12}{name:<34}{ready:<8}{status:<19}{restarts:<17}{age:<6}{ip:<15}{node:<15}<none>           <none>\n")
    };
    let event = |n: usize| {
        let object = format!("pod/{}", name(n * 100));
        format!("{:<12}2m          Warning   BackOff   {object:<38}Back-off restarting failed container app\n", namespace(n * 10))
    };
    let nodes = table("$ kubectl get nodes\nNAME           STATUS     ROLES    AGE   VERSION", (0..pods / 30).map(node).collect());
    let deployments = table(
        "$ kubectl get deployments -A\nNAMESPACE   NAME             READY   UP-TO-DATE   AVAILABLE   AGE",
        (0..pods / 10).map(deployment).collect(),
    );
    let all = table(
        "$ kubectl get pods -A -o wide\nNAMESPACE   NAME                              READY   STATUS             RESTARTS         AGE   IP             NODE           NOMINATED NODE   READINESS GATES",
        (0..pods).map(pod).collect(),
    );
    let events = table(
        "$ kubectl get events -A\nNAMESPACE   LAST SEEN   TYPE      REASON    OBJECT                                MESSAGE",
        (0..pods / 100).map(event).collect(),
    );
    [nodes, deployments, all, events].concat()
}

/// The time that this program has had on a processor, where the system tells (Linux): others that run beside it do not count.
fn now(begin: Instant) -> Duration {
    let told = std::fs::read_to_string("/proc/self/schedstat").ok();
    let nanos = told.and_then(|it| it.split(' ').next()?.parse().ok());
    nanos.map_or_else(|| begin.elapsed(), Duration::from_nanos)
}

/// Milliseconds of reading alone, then of what follows it: gathering what was read, making the cluster, judging it.
fn run(text: &str) -> [f64; 4] {
    let (begin, mut last) = (Instant::now(), Duration::ZERO);
    let mut lap = || {
        let at = now(begin);
        at.saturating_sub(std::mem::replace(&mut last, at))
    };
    lap();
    std::hint::black_box(bench::records(text.as_bytes()));
    let reading = lap();
    let mut session = Session::default();
    session.add("bench", text.as_bytes().to_vec());
    lap();
    let (builder, _) = session.read();
    let gathering = lap().saturating_sub(reading);
    let clusters = builder.clusters(&[1]);
    let making = lap();
    let findings: usize = clusters.iter().map(|cluster| diagnose(cluster, &[]).incidents.len()).sum();
    let judging = lap();
    assert!(findings > 0, "the cluster has faults");
    [reading, gathering, making, judging].map(|it| it.as_secs_f64() * 1e3)
}

fn main() {
    println!("{:<14}{:>9}{:>21}{:>10}{:>9}{:>9}", "", "reading", "records to report", "gather", "cluster", "judge");
    for pods in full_or_smoke(vec![9_375, 37_500, 150_000], vec![300]) {
        let text = cluster(pods);
        let runs: Vec<[f64; 4]> = (0..RUNS).map(|_| run(&text)).collect();
        let median = |of: fn(&[f64; 4]) -> f64| {
            let mut times: Vec<f64> = runs.iter().map(of).collect();
            times.sort_by(f64::total_cmp);
            times.get(RUNS / 2).copied().unwrap_or_default()
        };
        let [reading, gather, make, judge] = [median(|it| it[0]), median(|it| it[1]), median(|it| it[2]), median(|it| it[3])];
        let all = median(|it| it[1] + it[2] + it[3]);
        let each = all * 1e3 / pods as f64;
        println!("{pods:>7} pods{reading:>8.0} ms{all:>8.0} ms{each:>6.2} µs/pod{gather:>8.0}{make:>9.0}{judge:>9.0}");
    }
}
