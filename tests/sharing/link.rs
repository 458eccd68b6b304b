//! Shared links and files are short, and give the same report when they are opened.

use std::sync::Mutex;

use porthole_diagnose::result::answer::Answer;
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::result::fix::Fix;
use porthole_diagnose::result::incident::Incident;
use porthole_model::object_ref::ObjectRef;
use porthole_read::parse::correction::{CorrectedFields, Correction};
use porthole_redact::aliases::HideOptions;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::COMFORTABLE;
use porthole_share::contents::NAME;
use porthole_share::notes::Notes;
use porthole_share::outgoing::Outgoing;
use porthole_share::outgoing::contents::Scope;

use crate::support::parallel;
use crate::support::share;

pub type Inputs = Vec<(String, Vec<u8>)>;

/// Normalises a quoted line so that a field looks the same in YAML and JSON. If both were pasted, either may be quoted.
fn plain(line: &str) -> String {
    // Clients are numbered in the order in which their lines are read.
    let pieces = line.trim().trim_end_matches(',').split("client-");
    pieces.map(|piece| piece.trim_start_matches(|c: char| c.is_ascii_digit())).collect::<String>().replace('"', "")
}

/// A change in a received diagnosis always needs a context.
pub fn without_context(text: &str) -> String {
    text.replace(" --context CONTEXT", "")
        .replace(" Replace `CONTEXT` with the context of this cluster, which the input does not show.", "")
}

#[test]
fn a_received_change_is_never_bare() {
    let text = "$ kubectl get nodes\nNAME   STATUS                     ROLES    AGE   VERSION\nw-1    Ready,SchedulingDisabled   <none>   9d    v1.35.1\n";
    let (session, report) = read(&vec![("nodes.txt".to_owned(), text.into())]);
    let (_, received) = opened(&share::file(&session, &report));
    for (report, command) in [(&report, "kubectl uncordon w-1"), (&received, "kubectl --context CONTEXT uncordon w-1")] {
        assert!(format!("{:?}", report.diagnosis.findings).contains(command), "{command}");
    }
}

/// The findings and incidents as text, with their evidence lines if `quoted` is set.
fn describe(session: &Session, report: &Report, quoted: bool) -> Vec<String> {
    let outgoing = porthole_share::redacted::Redacted::new(session, report);
    let report = outgoing.report();
    let quotes = |it: &Finding| it.evidence.iter().map(|it| plain(&outgoing.line_text(it.span).2)).collect::<Vec<_>>();
    let quotes = |it: &Finding| if quoted { quotes(it) } else { Vec::new() };
    let findings = report
        .diagnosis
        .findings
        .iter()
        .map(|it| format!("{} {:?} {:?} {}: {} {:?}", it.rule, it.severity, it.confidence, it.subject, it.title.en, quotes(it)));
    let mut lines: Vec<String> = findings.collect();
    for Incident {
        root, effects, severity, confidence, headline, hit, affected, still_works, at_risk, alternatives, settle, answer, ..
    } in &report.diagnosis.incidents
    {
        // A link shortens and moves quoted lines, and a received fix says more about its context.
        let answer = Answer { proof: Vec::new(), unnamed_error: None, fix: Fix::default(), ..(**answer).clone() };
        let cause = (root, effects, severity, confidence, headline, alternatives, settle);
        lines.push(without_context(&format!("{cause:?} {:?} {answer:?}", (hit, affected, still_works, at_risk))));
    }
    lines
}

fn evidence_lines(session: &Session, report: &Report) -> Vec<String> {
    let redacted = porthole_share::redacted::Redacted::new(session, report);
    let evidence = redacted.report().diagnosis.findings.iter().flat_map(|finding| finding.evidence.iter());
    evidence.map(|line| plain(&redacted.line_text(line.span).2)).collect()
}

/// A share cuts a known message to the matched words. It may add a level and a time, so half of the words are enough.
fn is_shortened(sent: &str, received: &str) -> bool {
    let words: Vec<&str> = received.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty()).collect();
    2 * words.iter().filter(|word| sent.contains(**word)).count() >= words.len()
}

pub fn opened(shared: &Outgoing) -> (Session, Report) {
    share::opened(shared.payload())
}

pub fn read(inputs: &Inputs) -> (Session, Report) {
    let mut session = crate::support::session(inputs);
    let report = session.analyze();
    (session, report)
}

/// The recorded clusters, and the fixtures of rules and incidents that contain a fault.
fn cases() -> Vec<(String, Inputs)> {
    let mut cases: Vec<(String, Inputs)> = vec![("the lesson".to_owned(), crate::support::seed())];
    for (name, bytes) in crate::support::corpus("real") {
        let folder = name.rsplit_once('/').map_or("", |it| it.0).to_owned();
        match cases.last_mut().filter(|it| it.0 == folder && !folder.ends_with("mangled") && !folder.contains("errors")) {
            Some(case) => case.1.push((name, bytes)),
            None => cases.push((folder, vec![(name, bytes)])),
        }
    }
    for folder in ["diagnosis/incidents", "rules"] {
        let files = crate::support::corpus(&format!("../{folder}")).into_iter().filter(|it| !it.0.contains("silent-"));
        // A fault inside a masked value cannot travel in a link.
        let files = files.filter(|it| !it.0.contains("-in-masked-value"));
        cases.extend(files.map(|file| (file.0.clone(), vec![file])));
    }
    cases
}

#[test]
fn a_link_gives_the_same_report() {
    let (differ, changes) = (Mutex::new(Vec::new()), Mutex::new(Vec::new()));
    let cases = cases();
    assert!(cases.len() > 300, "{}", cases.len());
    parallel::for_each(&cases, |(name, inputs)| {
        let (session, report) = read(inputs);
        let shared = share::file(&session, &report);
        let (again, same) = opened(&shared);
        let further = share::file(&again, &same);
        // Joining a wrapped line adds spaces.
        let size = |it: &Outgoing| it.payload().texts.iter().map(|it| it.text.replace([' ', '\n'], "").len()).sum::<usize>();
        let (last, after_two) = opened(&further);
        if size(&further) > size(&shared) || describe(&last, &after_two, false) != describe(&again, &same, false) {
            changes.lock().unwrap().push(&inputs[0].0);
        }
        let (before, mut after) = (describe(&session, &report, false), describe(&again, &same, false));
        // A link carries cleaned text, without colours, frames or quote marks, so the quotes of mangled pastes differ.
        if !name.ends_with("mangled") {
            let (sent, received) = (evidence_lines(&session, &report), evidence_lines(&again, &same));
            if sent.len() != received.len() || sent.iter().zip(&received).any(|(sent, received)| !is_shortened(sent, received)) {
                after.push(format!("{received:?} instead of {sent:?}"));
            }
        }
        if before != after {
            let only = |these: &[String], those: &[String], sign| {
                these.iter().filter(|it| !those.contains(it)).fold(String::new(), |diff, it| format!("{diff}    {sign} {it}\n"))
            };
            differ.lock().unwrap().push(format!("{name}\n{}{}", only(&before, &after, '-'), only(&after, &before, '+')));
        }
    });
    let (differ, changes) = (differ.into_inner().unwrap(), changes.into_inner().unwrap());
    assert!(changes.is_empty(), "handed on again, these grow or change: {changes:?}");
    assert!(differ.is_empty(), "{} of {} differ\n{}", differ.len(), cases.len(), differ.join(""));
}

/// A seeded generator of name suffixes, in the alphabet that Kubernetes uses.
pub struct Names(pub u64);

impl Names {
    pub fn word(&mut self, letters: usize) -> String {
        const LETTERS: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
        let mut letter = || {
            // Knuth's MMIX generator: the high bits are the good ones.
            self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            char::from(LETTERS[(self.0 >> 33) as usize % LETTERS.len()])
        };
        (0..letters).map(|_| letter()).collect()
    }

    pub fn number(&mut self, below: u64) -> u64 {
        self.word(1);
        (self.0 >> 33) % below
    }
}

/// Rows as kubectl prints them, after their command.
pub fn aligned(command: &str, rows: &[Vec<String>]) -> Vec<u8> {
    let columns = rows[0].len();
    let widths: Vec<usize> = (0..columns).map(|at| rows.iter().map(|row| row[at].len()).max().unwrap_or_default() + 3).collect();
    let line = |row: &Vec<String>| {
        let cells: Vec<String> = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        cells.concat()
    };
    let lines: String = rows.iter().map(|row| line(row).trim_end().to_owned() + "\n").collect();
    format!("$ {command}\n{lines}").into_bytes()
}

/// A cluster of 20 nodes and 300 pods, with various faults in eleven workloads.
fn company() -> Inputs {
    let mut names = Names(7);
    let nodes: Vec<String> =
        (0..20).map(|at| if at < 3 { format!("cp-{}", at + 1) } else { format!("worker-{}", names.word(6)) }).collect();
    let mut table = vec![
        "NAME STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP OS-IMAGE KERNEL-VERSION CONTAINER-RUNTIME"
            .split(' ')
            .map(str::to_owned)
            .collect::<Vec<_>>(),
    ];
    for (at, node) in nodes.iter().enumerate() {
        let status = if at == 9 { "NotReady" } else { "Ready" };
        let role = if at < 3 { "control-plane" } else { "<none>" };
        let cells = [
            node,
            status,
            role,
            "214d",
            "v1.31.4",
            &format!("10.8.0.{}", 10 + at),
            "<none>",
            "Ubuntu 22.04.4 LTS",
            "5.15.0-105-generic",
            "containerd://1.7.24",
        ];
        table.push(cells.map(str::to_owned).to_vec());
    }
    let troubles = [
        "CrashLoopBackOff",
        "ImagePullBackOff",
        "Pending",
        "CreateContainerConfigError",
        "ErrImagePull",
        "OOMKilled",
        "CrashLoopBackOff",
        "CrashLoopBackOff",
        "ImagePullBackOff",
        "CrashLoopBackOff",
        "ErrImagePull",
    ];
    let mut pods = vec!["NAMESPACE NAME READY STATUS RESTARTS AGE IP NODE".split(' ').map(str::to_owned).collect::<Vec<_>>()];
    let mut pod = |names: &mut Names, namespace: &str, name: String, status: &str, node: &str| {
        let (ready, restarts) = if status == "Running" {
            ("1/1", names.number(4).to_string())
        } else {
            ("0/1", format!("{} (2m ago)", 20 + names.number(200)))
        };
        let ip = format!("10.244.{}.{}", names.number(20), names.number(250));
        pods.push(
            [namespace, &name, ready, status, &restarts, &format!("{}d", 1 + names.number(200)), &ip, node].map(str::to_owned).to_vec(),
        );
    };
    for node in &nodes {
        for agent in ["calico-node", "kube-proxy", "node-exporter"] {
            let name = format!("{agent}-{}", names.word(5));
            pod(&mut names, "kube-system", name, "Running", node);
        }
    }
    for node in &nodes[..3] {
        for part in ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] {
            pod(&mut names, "kube-system", format!("{part}-{node}"), "Running", node);
        }
    }
    for workload in 0..76 {
        let set = format!(
            "{}-{}",
            ["orders", "billing", "search", "profile", "mailer", "stock", "prices", "images"][workload % 8],
            names.word(10)
        );
        for _ in 0..3 {
            let (name, node) = (format!("{set}-{}", names.word(5)), nodes[3 + usize::try_from(names.number(17)).expect("small")].clone());
            let status = troubles.get(workload).copied().unwrap_or("Running");
            pod(&mut names, ["shop", "payments", "internal", "data"][workload % 4], name, status, &node);
        }
    }
    vec![
        ("nodes.txt".to_owned(), aligned("kubectl get nodes -o wide", &table)),
        ("pods.txt".to_owned(), aligned("kubectl get pods -A -o wide", &pods)),
    ]
}

#[test]
fn a_link_for_three_hundred_pods_fits_a_chat_message() {
    let (session, report) = read(&company());
    let pods = report.cluster.pods.len();
    assert!(
        (300..=301).contains(&pods) && report.diagnosis.incidents.len() >= 8,
        "{pods} pods, {} incidents",
        report.diagnosis.incidents.len()
    );
    let shared = share::link(&session, &report, Scope::Needed);
    let link = shared.payload().link();
    assert!(link.len() <= COMFORTABLE, "{} characters", link.len());
    let (again, same) = opened(&shared);
    assert_eq!(describe(&again, &same, true), describe(&session, &report, true));
}

#[test]
fn dismissals_and_corrections_are_shared() {
    let mut inputs = crate::support::seed();
    inputs.push((
        "more.txt".to_owned(),
        b"NAME    READY   STATUS             RESTARTS   AGE\nweb-1   0/1     CrashLoopBackOff   9          3d\n".to_vec(),
    ));
    let mut session = crate::support::session(&inputs);
    let subject = session.analyze().diagnosis.findings.iter().find(|it| it.rule == "crashloop").expect("web-1 crashes").subject.clone();
    let fields = CorrectedFields { namespace: Some("shop".to_owned()), ..CorrectedFields::default() };
    let notes = Notes {
        corrections: vec![Correction { source: "more.txt".to_owned(), line: 1, fields: fields.clone() }],
        dismissals: vec![Dismissal {
            rule: "crashloop".to_owned(),
            subject: Some(ObjectRef { namespace: Some("shop".to_owned()), ..subject }),
            reason: "known\tsince May, DB_PASSWORD=Walnut7Ferry".to_owned(),
        }],
        ..Notes::default()
    };
    session.correct(notes.corrections.clone());
    session.dismiss(notes.dismissals.clone());
    let report = session.analyze();
    assert_eq!(report.diagnosis.dismissed.len(), 1, "{:?}", report.diagnosis.findings.iter().map(|it| &it.subject).collect::<Vec<_>>());
    let shared = share::link(&session, &report, Scope::Needed);
    let arrived = Notes::read(&shared.payload().notes, NAME);
    assert_eq!((arrived.version.as_str(), arrived.corrections.len()), (env!("CARGO_PKG_VERSION"), 1));
    let (again, same) = opened(&shared);
    assert_eq!(describe(&again, &same, true), describe(&session, &report, true));
    assert_eq!(same.diagnosis.dismissed.first().map(|it| it.by.reason.as_str()), Some("known since May, DB_PASSWORD=<redacted>"));
}

#[test]
fn the_lesson_fits_a_qr_code() {
    let (session, report) = read(&crate::support::seed());
    let link = share::link(&session, &report, Scope::Needed).payload().link();
    // Leaves room for the page's address.
    assert!(link.len() <= 1_120, "{} characters", link.len());
}

#[test]
fn no_secret_is_shared() {
    // Every planted secret contains this.
    const MARK: &str = "leak";
    let folder = std::path::Path::new("tests/sharing/secrets");
    for entry in std::fs::read_dir(folder).expect("planted secrets") {
        let path = entry.expect("a file").path();
        if path.ends_with("silent.txt") {
            continue;
        }
        let bytes = std::fs::read(&path).expect("a text");
        let (session, report) = read(&vec![("paste".to_owned(), bytes)]);
        for shared in [share::file(&session, &report), share::link(&session, &report, Scope::Needed)] {
            for text in &shared.payload().texts {
                let leak = text.text.lines().find(|line| line.to_ascii_lowercase().contains(MARK));
                assert_eq!(leak, None, "{}", path.display());
            }
        }
    }
}

#[test]
fn hiding_names_does_not_change_the_findings() {
    let everything = HideOptions { addresses: true, hosts: true, namespaces: true, registries: true };
    for (name, inputs) in [("the lesson", crate::support::seed()), ("three hundred pods", company())] {
        let (session, report) = read(&inputs);
        let shared = share::hidden(&share::link(&session, &report, Scope::Needed), &report, everything);
        let texts: String = shared.payload().texts.iter().map(|it| it.text.as_str()).collect();
        for node in report.cluster.nodes.keys() {
            assert!(!texts.contains(node.as_str()), "{name}: {node}");
        }
        assert!(
            shared.replaced.iter().any(|it| report.cluster.nodes.contains_key(&it.was) && it.count > 1),
            "{name}: {:?}",
            shared.replaced
        );
        let (_, same) = opened(&shared);
        let kinds = |report: &Report| {
            let mut all: Vec<_> =
                report.diagnosis.findings.iter().map(|it| (it.rule.clone(), it.severity, it.confidence, it.subject.kind.clone())).collect();
            all.sort();
            all
        };
        assert_eq!(kinds(&same), kinds(&report), "{name}");
        assert_eq!(same.diagnosis.incidents.len(), report.diagnosis.incidents.len(), "{name}");
    }
}

#[test]
fn hiding_hosts_replaces_those_in_variables() {
    let pod = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n  - name: web\n    image: redis:7\n    env:\n    \
        - name: CACHE_ADDR\n      value: redis.acme-corp.net:6379\n";
    let (session, report) = read(&vec![("pod.yaml".to_owned(), pod.as_bytes().to_vec())]);
    let shared = share::hidden(&share::file(&session, &report), &report, HideOptions { hosts: true, ..HideOptions::default() });
    let text = format!("{:?}", shared.payload().texts);
    assert!(text.contains("host-1.example:6379") && text.contains("image: redis:7") && !text.contains("acme-corp"), "{text}");
}

#[test]
fn a_link_says_what_was_checked_in_the_logs_that_it_leaves_out() {
    let pods = "$ kubectl get pods -n quay\nNAME     READY   STATUS    RESTARTS   AGE\ndock-0   1/1     Running   0          9d\n";
    let log = |line: &str| format!("$ kubectl logs -n quay dock-0\n{}", line.repeat(30));
    for (log, expected) in [
        (log("GET /pay 200 2ms\n"), "30 requests in the sender's logs, 0 with a server error"),
        (log("INFO crate weighed\n"), "no requests in the sender's logs"),
        (String::new(), "no logs"),
    ] {
        let (mut session, mut report) = read(&vec![("paste".to_owned(), format!("{pods}{log}").into_bytes())]);
        let headline = report.diagnosis.headline();
        for _ in 0..2 {
            (session, report) = opened(&share::link(&session, &report, Scope::Needed));
            assert!(report.diagnosis.looked_at.en.ends_with(expected), "{}", report.diagnosis.looked_at.en);
            assert_eq!(report.diagnosis.headline(), headline);
        }
    }
}
