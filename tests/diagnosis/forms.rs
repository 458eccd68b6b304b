//! A fault gets the same verdict in every output format. `forms/` has the output of kubectl 1.34 for one small cluster: a Deployment
//! with a native sidecar and an evicted pod, a StatefulSet whose pod crashes, a failed Job, a claim, an autoscaler and an Ingress.

use std::collections::BTreeSet;
use std::path::Path;

use porthole_diagnose::result::finding::Severity;
use porthole_session::Session;
use porthole_session::report::Report;

use crate::support::fixture::Cases;

const FORMS: [&str; 6] = ["table", "wide", "describe", "yaml", "kyaml", "json"];

fn report(forms: &[&str]) -> Report {
    let mut session = Session::default();
    for form in forms {
        session.add("paste", std::fs::read(Path::new("tests/diagnosis/forms").join(form).with_extension("txt")).unwrap());
    }
    session.analyze()
}

/// Severity, rule and subject of what needs attention. A table shows neither the backends of an Ingress nor the requests of a container.
fn verdicts(report: &Report) -> BTreeSet<String> {
    const NOT_IN_TABLES: [&str; 2] = ["ingress-backend-missing", "hpa-container-without-request"];
    let found = report.diagnosis.findings.iter().filter(|it| it.severity > Severity::Info && !NOT_IN_TABLES.contains(&it.rule.as_str()));
    found.map(|it| format!("{:?} {} {}", it.severity, it.rule, it.subject)).collect()
}

/// READY, STATUS and RESTARTS as kubectl prints them.
fn pods(report: &Report) -> Vec<String> {
    let of = |pod: &porthole_model::pod::Pod| {
        let ready = pod.ready.as_ref().map_or_default(|it| format!("{}/{}", it.value.ready, it.value.total));
        let status = pod.status.as_ref().map_or_default(|it| it.value.clone());
        format!("{} {ready} {status} {}", pod.id, pod.restarts.as_ref().map_or(0, |it| it.value.count))
    };
    report.cluster.pods.values().map(of).collect()
}

#[test]
fn one_cluster_in_every_form() {
    let table = report(&["table"]);
    let wanted = [
        "Critical crashloop pods/shop/db-0",
        "Warning hpa-unknown-metric horizontalpodautoscalers/shop/web",
        "Warning job-failed jobs/shop/migrate",
        "Warning pvc-pending persistentvolumeclaims/shop/uploads",
    ];
    assert_eq!(verdicts(&table), wanted.map(str::to_owned).into());
    assert_eq!(
        pods(&table),
        [
            "pods/shop/db-0 0/1 CrashLoopBackOff 17",
            "pods/shop/migrate-8fzqp 0/1 Error 0",
            "pods/shop/web-7d4b9c6f5d-2x4kz 2/2 Running 0",
            "pods/shop/web-7d4b9c6f5d-9mq7t 0/2 Evicted 0",
        ]
    );
    for form in FORMS {
        let other = report(&[form]);
        assert_eq!(verdicts(&other), verdicts(&table), "{form}");
        // A description does not say which init containers are sidecars, so it cannot count those of a pod that never started.
        let same = |(a, b): (&String, &String)| a == b || form == "describe" && *a == b.replace(" 0/2 ", "  ");
        assert!(pods(&other).iter().zip(&pods(&table)).all(same), "{form}: {:?}", pods(&other));
        let backend = other.diagnosis.findings.iter().any(|it| it.rule == "ingress-backend-missing");
        assert_eq!(backend, !matches!(form, "table" | "wide"), "{form}");
    }
}

/// Two formats of the same state must not look like a change over time.
#[test]
fn forms_show_no_change() {
    for a in FORMS {
        for b in FORMS {
            let changes = report(&[a, b]).cluster.changes;
            assert!(changes.is_empty(), "{a} and {b}: {changes:?}");
        }
    }
}

fn verdicts_of(text: &[u8]) -> BTreeSet<String> {
    let mut session = Session::default();
    session.add("paste", text.to_vec());
    verdicts(&session.analyze())
}

#[test]
fn json_on_one_line_reads_like_indented_json() {
    let text = std::fs::read_to_string("tests/diagnosis/forms/json.txt").unwrap();
    let compact: String =
        text.lines().map(|line| if line.starts_with('$') { ["\n", line, "\n"].concat() } else { line.trim().to_owned() }).collect();
    assert_eq!(verdicts_of(compact.as_bytes()), verdicts_of(text.as_bytes()));
}

/// `variants.txt` has custom columns, rows without a header and tailed logs. Each case expects severity, rule and object name.
#[test]
fn other_columns_and_prefixes() {
    for case in Cases::read("tests/diagnosis/forms/variants.txt").cases {
        let wanted: BTreeSet<String> = case.expected.into_iter().collect();
        let by_name = |verdict: &String| format!("{} {}", verdict.rsplit_once(' ').unwrap().0, verdict.rsplit('/').next().unwrap());
        assert_eq!(verdicts_of(case.input.as_bytes()).iter().map(by_name).collect::<BTreeSet<_>>(), wanted, "{}", case.name);
    }
}
