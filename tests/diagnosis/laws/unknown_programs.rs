//! Unknown programs: an error that no entry knows is still quoted, beside the workload that fails with it and its last change.

use porthole_base::i18n::Lang;
use porthole_export::compose::assistant::{ASSISTANT_SIZE, Source, assistant_text};
use porthole_share::outgoing::contents::Scope;

use super::outages::{pod, table};
use super::*;
use crate::support::share;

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

/// Two revisions of a workload whose container has these fields. The second is ten minutes older than the log.
fn revisions(kind: &str, fields: [&str; 2]) -> String {
    let mut text = "$ kubectl get rs,controllerrevisions -n quay -o yaml\n".to_owned();
    for ((number, hash, day), fields) in [(1, "7c9d5f8b64", 1), (2, "5d8f7c6b94", 4)].into_iter().zip(fields) {
        let (stored_as, revision) = match kind {
            "Deployment" => ("ReplicaSet", format!("  annotations:\n    deployment.kubernetes.io/revision: \"{number}\"\nspec:")),
            _ => ("ControllerRevision", format!("revision: {number}\ndata:\n  spec:")),
        };
        text += &format!(
            "---\napiVersion: apps/v1\nkind: {stored_as}\nmetadata:\n  name: dock-{hash}\n  namespace: quay\n  \
            creationTimestamp: \"2026-03-0{day}T09:00:50Z\"\n  ownerReferences:\n  - kind: {kind}\n    name: dock\n    controller: true\n\
            {revision}\n    template:\n      spec:\n        containers:\n        - name: dock\n"
        );
        text.extend(fields.lines().map(|line| format!("          {line}\n")));
    }
    text
}

/// The headline, the reason of the first incident, the unexplained errors and the last change.
fn answer(text: &str) -> String {
    let diagnosis = diagnose(&[text]);
    let mut parts = vec![diagnosis.headline().title.en];
    parts.extend(diagnosis.incidents.first().map(|incident| diagnosis.findings[incident.root].why.en.clone()));
    parts.extend(diagnosis.unexplained.iter().filter(|_| diagnosis.incidents.is_empty()).map(|error| error.message.clone()));
    parts.extend(diagnosis.last_change.map(|change| change.en));
    parts.join("\n")
}

/// The text of the link, and the text for an assistant.
fn shared(text: &str) -> [String; 2] {
    let mut session = Session::default();
    session.add("paste", text.as_bytes().to_vec());
    let report = session.analyze();
    let link = share::link(&session, &report, Scope::Needed);
    let outgoing = share::file(&session, &report);
    let quote = |span| outgoing.line_text(span).into();
    let for_assistant = assistant_text(outgoing.report(), Lang::En, &Source { quote: &quote, lines: None }, &[], ASSISTANT_SIZE);
    [link.payload().texts.iter().map(|named| named.text.as_str()).collect(), for_assistant]
}

#[test]
fn an_unknown_error_is_quoted_with_its_workload_and_its_change() {
    let job = table("job -n quay dock", &[("NAME", "dock"), ("STATUS", "Failed"), ("COMPLETIONS", "0/1"), ("AGE", "5m")]);
    let failures = [
        ("a crash", pod("quay", POD, "CrashLoopBackOff") + &fetched(&["ERROR WORDS"])),
        ("a crash with fields", pod("quay", POD, "CrashLoopBackOff") + &fetched(&["Error: WORDS {", "  fatal: false", "}"])),
        ("a closing summary", pod("quay", POD, "CrashLoopBackOff") + &fetched(&["ERROR WORDS", "FATAL errors were found"])),
        ("a Job", job + "$ kubectl logs -n quay job/dock\nERROR WORDS\n"),
        ("failing requests", READY_POD.to_owned() + &fetched(&["ERROR WORDS", REQUEST])),
        ("an error that continues", READY_POD.to_owned() + &fetched(&["ERROR WORDS"])),
        ("errors that alternate", READY_POD.to_owned() + &fetched(&["ERROR the buoy has drifted", "ERROR WORDS"])),
    ];
    check(&failures.map(|(name, text)| (name.to_owned(), text)), "[b-h]{5} [k-p]{6} [q-z]{4}", |text, words| {
        let is_job = text.contains("job/dock");
        let history = if is_job { String::new() } else { revisions("Deployment", ["image: dock:1", "image: dock:2"]) };
        let answer = answer(&(history + &text.replace("WORDS", &words)));
        let names_workload = answer.lines().next().unwrap().contains("dock");
        (!names_workload || !answer.contains(&words) || !is_job && !answer.contains("from `dock:1` to `dock:2`")).then_some(answer)
    });
}

#[test]
fn a_change_has_its_values_only_where_masking_can_recognise_a_secret() {
    for kind in ["Deployment", "StatefulSet", "DaemonSet"] {
        for (fields, expected) in [
            (
                ["env:\n- name: WAIT\n  value: 8s", "env:\n- name: A\n  value: b\n- name: WAIT\n  value: 30"],
                "`env.A` was set to `b`; `env.WAIT` went from `8s` to `30`.",
            ),
            (["args:\n- --port=80", "args:\n- --port\n- \"81\""], "`--port` went from `80` to `81`."),
            (["args:\n- -p\n- \"80\"", "args:\n- -p\n- \"81\""], "`-p` went from `80` to `81`."),
            (["args:\n- -p\n- swordfish", "args:\n- -p\n- swordfish2"], "`args` was edited."),
            (["args:\n- serve", "args:\n- serve\n- --password=swordfish"], "`--password` was set to"),
            (["args:\n- serve\n- swordfish", "args:\n- serve\n- swordfish2"], "`args` was edited."),
            (
                ["command:\n- sh\n- |\n  cd /a\n  enter swordfish", "command:\n- sh\n- |\n  cd /b\n  enter swordfish"],
                "`command` was edited.",
            ),
        ] {
            let text = revisions(kind, fields) + READY_POD + &fetched(&["INFO berth assigned"]);
            let [link, for_assistant] = shared(&text);
            for shown in [answer(&text), answer(&link), for_assistant] {
                assert!(shown.contains(&format!("dock changed 10 minutes ago (revision 2): {expected}")), "{kind}: {shown}\n{link}");
                assert!(!shown.contains("swordfish") && !link.contains("swordfish"), "{shown}\n{link}");
            }
        }
    }
}

#[test]
fn a_shared_request_loses_its_client_and_most_of_its_path() {
    let as_error = r#"{"level":"error","msg":"handled","ip":"203.0.113.9","method":"GET","uri":"/berth/4711?guest=ann","status":500}"#;
    for line in [REQUEST, as_error] {
        let texts = shared(&(READY_POD.to_owned() + &fetched(&[line])));
        assert_eq!(
            diagnose(&[&texts[0]]).incidents[0].hit[0].en,
            "10 of 10 requests to /berth/* on dock failed since 2026-03-04 09:10:10 UTC."
        );
        assert!(["203.0.113.9", "4711", "guest"].iter().all(|private| !texts.concat().contains(private)), "{texts:?}");
    }
}
