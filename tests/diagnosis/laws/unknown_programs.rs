//! Unknown programs: an error that no entry knows is still quoted, beside the workload that fails with it.

use porthole::link::for_link;
use porthole::link::notes::Notes;
use porthole::redact::aliases::HideOptions;

use super::outages::{pod, table};
use super::*;

const POD: &str = "dock-5d8f7c6b94-x2x4z";

/// The log as the plugin fetches it, with the same lines every five seconds.
fn fetched(lines: &[&str]) -> String {
    let mut log = format!("$ kubectl logs -n quay {POD} --since=10m --tail=100 --timestamps --limit-bytes=1000000\n");
    for second in (10..60).step_by(5) {
        log.extend(lines.iter().map(|line| format!("2026-03-04T09:10:{second}.000000000Z {line}\n")));
    }
    log
}

const REQUEST: &str = "203.0.113.9 - - [04/Mar/2026:09:10:00 +0000] \"GET /berth/4711?guest=ann HTTP/1.1\" 500 157";

#[test]
fn an_unknown_error_is_quoted_with_its_workload() {
    let job = table("job -n quay dock", &[("NAME", "dock"), ("STATUS", "Failed"), ("COMPLETIONS", "0/1"), ("AGE", "5m")]);
    let failures = [
        ("a crash", pod("quay", POD, "CrashLoopBackOff") + &fetched(&["ERROR WORDS"])),
        (
            "a crash with fields",
            pod("quay", POD, "CrashLoopBackOff") + "$ kubectl logs -n quay " + POD + "\nError: WORDS {\n  fatal: false\n}\n",
        ),
        ("a fatal error", pod("quay", POD, "CrashLoopBackOff") + "$ kubectl logs -n quay " + POD + "\nFATAL WORDS\n"),
        ("a Job", job + "$ kubectl logs -n quay job/dock\nERROR WORDS\n"),
        ("failing requests", READY_POD.to_owned() + &fetched(&["ERROR WORDS", REQUEST])),
        ("an error that continues", READY_POD.to_owned() + &fetched(&["ERROR WORDS"])),
    ];
    check(&failures.map(|(name, text)| (name.to_owned(), text)), "[b-h]{5} [k-p]{6} [q-z]{4}", |text, words| {
        let diagnosis = diagnose(&[&text.replace("WORDS", &words)]);
        let why = diagnosis.incidents.first().map_or("", |incident| &diagnosis.findings[incident.root].why.en);
        let listed = diagnosis.unexplained.first().filter(|_| why.is_empty()).map_or("", |error| &error.subject.name);
        let answer = format!("{} {why} {listed}", diagnosis.headline().title.en);
        (!answer.contains("dock") || !answer.contains(&words)).then_some(answer)
    });
}

#[test]
fn a_shared_request_loses_its_client_and_most_of_its_path() {
    let mut session = Session::default();
    session.add("paste", (READY_POD.to_owned() + &fetched(&[REQUEST])).into_bytes());
    let report = session.analyze();
    let shared = for_link(&session, &report, &Notes::default(), HideOptions::default());
    let text: String = shared.parcel.texts.iter().map(|named| named.text.as_str()).collect();
    assert_eq!(diagnose(&[&text]).headline().title.en, "dock failed 10 of its last 10 requests (HTTP 500)");
    assert!(["203.0.113.9", "4711", "guest"].iter().all(|private| !text.contains(private)), "{text}");
}
