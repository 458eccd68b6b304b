//! Sharing: a link or a saved file gives the same incidents as its text, and the story continues for its recipient.

use porthole_read::ingest::link_format::Payload;
use porthole_share::contents::NAME;
use porthole_share::outgoing::contents::Scope;

use super::*;
use crate::support::share;

/// How the recipient's diagnosis differs from the sender's, if it does.
pub(super) fn difference(text: &str, is_link: bool) -> Option<String> {
    let mut session = Session::default();
    session.add("outputs.txt", text.as_bytes().to_vec());
    let report = session.analyze();
    let shared = if is_link { share::link(&session, &report, Scope::Needed) } else { share::file(&session, &report) };
    let mut recipient = Session::default();
    recipient.add(NAME, if is_link { Payload::of_link(&shared.payload().link()).unwrap().file() } else { shared.payload().file() });
    let headlines = |it: &Diagnosis| it.incidents.iter().map(|it| it.headline.en.clone()).collect::<Vec<_>>();
    // A headline loses the private values that it quotes.
    let sent = (incidents(&report.diagnosis), headlines(&porthole_share::redacted::Redacted::new(&session, &report).report().diagnosis));
    let opened = recipient.analyze().diagnosis;
    let received = (incidents(&opened), headlines(&opened));
    (sent != received || shared.differs).then(|| format!("{sent:?} became {received:?}"))
}

#[test]
fn every_fault_is_the_same_for_the_recipient() {
    let inputs: Vec<_> = faults().into_iter().filter(|(name, _)| !name.contains("-in-masked-value")).collect();
    check(&inputs, any::<bool>(), difference);
}

#[test]
fn the_sender_is_told_of_a_fault_that_is_lost_with_a_masked_value() {
    let mut session = Session::default();
    session.add("secret.yaml", "apiVersion: v1\nkind: Secret\nmetadata:\n  name: dock\ndata:\n  password: not base64!\n".into());
    let report = session.analyze();
    let shared = share::link(&session, &report, Scope::Needed);
    assert!(shared.differs && !report.diagnosis.incidents.is_empty());
    assert!(shared.payload().texts.iter().all(|it| !it.text.contains("base64!")));
}

#[test]
fn a_long_line_in_an_object_does_not_change_what_the_recipient_sees() {
    check(&samples(), (0..3, 1_000..3_000_usize, any::<bool>()), |sample, (form, length, is_link)| {
        let message = format!("{}{sample}", "replaying {segment}, ".repeat(length / 20));
        let pod = serde_json::json!({
            "apiVersion": "v1", "kind": "Pod", "metadata": {"name": "dock-0", "namespace": "quay"},
            "spec": {"containers": [{"name": "dock", "image": "dock:1", "args": ["if [ -f a ]; then b; fi; ".repeat(length / 25)]}]},
            "status": {"phase": "Running", "containerStatuses": [{
                "name": "dock", "ready": false, "restartCount": 9, "state": {"waiting": {"reason": "CrashLoopBackOff"}},
                "lastState": {"terminated": {"reason": "Error", "exitCode": 1, "message": message}},
            }]},
        });
        let text = match form {
            0 => serde_yaml_ng::to_string(&pod).unwrap(),
            1 => serde_json::to_string_pretty(&pod).unwrap(),
            _ => pod.to_string(),
        };
        difference(&text, is_link)
    });
}

/// The incidents that stay open after a paste is added to a text, which may be a shared file.
fn open_after(name: &str, first: Vec<u8>, more: &str) -> Vec<String> {
    let mut session = Session::default();
    session.follow();
    session.add(name, first);
    session.add("more", more.as_bytes().to_vec());
    let diagnosis = session.analyze().diagnosis;
    let roots = diagnosis.incidents.iter().map(|incident| (&diagnosis.findings[incident.root], incident.severity));
    roots.map(|(root, severity)| format!("{severity:?} {}", root.subject)).collect()
}

#[test]
fn an_output_that_the_recipient_adds_ends_no_incident_that_stays_open_for_the_sender() {
    let mut inputs: Vec<_> = faults().into_iter().filter(|(name, _)| !name.contains("-in-masked-value")).collect();
    inputs.extend(recordings("fault").into_iter().step_by(16));
    check(&inputs, any::<proptest::sample::Index>(), |text, index| {
        let mut session = Session::default();
        session.add("outputs.txt", text.as_bytes().to_vec());
        let report = session.analyze();
        // The recipient looks again, and sees all that the share has left out of that output.
        let more = *index.get(&outputs(text));
        let sent = open_after("outputs.txt", text.into(), more);
        let received = open_after(NAME, share::file(&session, &report).payload().file(), more);
        sent.iter().find(|incident| !received.contains(incident)).map(|lost| format!("{lost} is not in {received:?}"))
    });
}
