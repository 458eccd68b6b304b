//! What the worker takes a further input for.

use porthole::ui::worker::further_input::{Examined, Screen};
use porthole::ui::worker::protocol::AnalysisOptions;
use porthole::ui::worker::state::WorkerState;
use porthole_diagnose::recovery::outcome::Outcome;

use crate::support::share::worker;

const PODS: &str = "$ kubectl get pods -A
NAMESPACE   NAME                     READY   STATUS             RESTARTS      AGE
quay        crane-6c9d7b5f44-2lq8w   1/1     Running            0             6d
quay        dock-7f8b6c5d94-k2x9p    0/1     CrashLoopBackOff   7 (62s ago)   13m
quay        tally-0                  1/1     Running            0             20d
yard        gate-5d8f7c6b94-x2x4z    1/1     Running            0             20d
";
const LOG: &str = "2026/03/04 10:41:01 starting dock\n2026/03/04 10:41:02 open /etc/dock/config.yaml: no such file or directory\n";
const REPAIRED: &str = "NAME                     READY   STATUS    RESTARTS   AGE
crane-6c9d7b5f44-2lq8w   1/1     Running   0          6d
dock-5b7c9d8f66-m4r7t    1/1     Running   0          6m12s
tally-0                  1/1     Running   0          20d
";
const DESCRIPTION: &str = "Name:         dock-7f8b6c5d94-k2x9p\nNamespace:    quay\nNode:         ash/10.0.0.7\nStatus:       Running\n";
const LOGS: &str = "kubectl logs -n quay dock-7f8b6c5d94-k2x9p --previous --tail=50";
const LIST: &str = "kubectl get pods -n quay";

fn examine(worker: &WorkerState, bytes: &[u8], chosen: Option<&str>) -> Examined {
    worker.examine("more", Box::new(bytes.to_vec()), &Screen { chosen: chosen.map(str::to_owned), ..Screen::default() }).unwrap()
}

/// Adds a text as the page does, and returns the headline.
fn paste(worker: &mut WorkerState, bytes: &[u8], chosen: Option<&str>) -> String {
    let Examined::Output(commands) = examine(worker, bytes, chosen) else { panic!("refused") };
    match commands.first() {
        Some(command) => worker.add_output("more", Box::new(bytes.to_vec()), command),
        None => worker.add("more", Box::new(bytes.to_vec())),
    }
    worker.analyze(AnalysisOptions::default()).0.diagnosis.headline().title.en
}

#[test]
fn an_output_belongs_to_the_command_that_has_its_form() {
    let other_namespace =
        "NAME                    READY   STATUS    RESTARTS   AGE\ngate-5d8f7c6b94-x2x4z   1/1     Running   0          20d\n";
    let other_pod = DESCRIPTION.replace("dock-7f8b6c5d94-k2x9p", "tally-0");
    let journal =
        "Mar 04 09:10:00 ash kubelet[812]: E0304 09:10:00.000000     812 kubelet.go:2855] \"Container runtime network not ready\"\n";
    let describe = "kubectl describe pod dock-7f8b6c5d94-k2x9p -n quay";
    let other_log = "kubectl logs -n quay tally-0";
    let change = "kubectl set env deployment/dock -n quay MODE=a";
    let worker = worker(PODS);
    for (text, chosen, expected) in [
        (LOG, None, Some(LOGS)),
        ("loading\nwaiting on 3 workers\n", None, Some(LOGS)),
        (&format!("{LOG}ops@ash:~$ \n"), None, Some(LOGS)),
        ("Usage: dock [flags]\n\nError: unknown flag: --prot\n", None, Some(LOGS)),
        (LOG, Some(other_log), Some(other_log)),
        (LOG, Some(LIST), Some(LOGS)),
        (LOG, Some(change), Some(LOGS)),
        ("deployment.apps/dock env updated\n", Some(change), Some(change)),
        (journal, None, None),
        (REPAIRED, None, Some(LIST)),
        (REPAIRED, Some(LOGS), Some(LIST)),
        (REPAIRED, Some(describe), Some(LIST)),
        (other_namespace, Some(LIST), None),
        (DESCRIPTION, Some(describe), Some(describe)),
        (&other_pod, Some(describe), None),
        (&format!("$ {other_log}\n{LOG}"), Some(LOGS), None),
        (
            "Error from server (Forbidden): pods \"dock-7f8b6c5d94-k2x9p\" is forbidden: User \"dev\" cannot get resource \"pods/log\"\n",
            None,
            Some(LOGS),
        ),
        ("Error from server (NotFound): deployments.apps \"ferry\" not found\n", None, None),
    ] {
        let Examined::Output(commands) = examine(&worker, text.as_bytes(), chosen) else { panic!("refused: {text}") };
        assert_eq!(commands.first().map(String::as_str), expected, "{chosen:?}: {text}");
    }
}

#[test]
fn a_repair_resolves_without_command_lines_whichever_field_is_used() {
    let utf16: Vec<u8> = [0xfeff].into_iter().chain(LOG.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    for (log, field) in [(LOG.as_bytes(), None), (LOG.as_bytes(), Some(LOGS)), (&utf16, None)] {
        let mut worker = worker(PODS);
        assert!(paste(&mut worker, log, field).contains("dock: /etc/dock/config.yaml"));
        assert_eq!(worker.storable(1, false).unwrap(), LOG.as_bytes(), "the stored text is the user's own");
        let headline = paste(&mut worker, REPAIRED.as_bytes(), field);
        assert!(headline.starts_with("Resolved"), "{headline}");
    }
}

#[test]
fn a_picture_an_empty_file_and_prose_are_refused_also_in_a_field() {
    let picture = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\0\x01\0\0\0\x01\x08\x06\0\0\0";
    let prose =
        ["Hello there, could you have a look?", "my website is down", "网站打不开", "The meeting was moved to Tuesday at noon.", " \n"];
    let worker = worker(PODS);
    for bytes in prose.map(str::as_bytes).into_iter().chain([&picture[..], &[]]) {
        let examined = examine(&worker, bytes, Some(LOGS));
        assert!(matches!(examined, Examined::Unusable(_)), "{}: {examined:?}", String::from_utf8_lossy(bytes));
    }
}

#[test]
fn a_description_that_reveals_the_namespace_shows_no_new_fault() {
    let mut worker =
        worker("NAME     READY   STATUS             RESTARTS      AGE\ndock-0   0/1     CrashLoopBackOff   7 (62s ago)   13m\n");
    let description = "Name:         dock-0\nNamespace:    quay\nStatus:       Running\nContainers:\n  dock:\n    State:          Waiting\n      \
        Reason:       CrashLoopBackOff\n    Last State:     Terminated\n      Reason:       OOMKilled\n      Exit Code:    137\n    Restart Count:  7\n";
    assert!(paste(&mut worker, description.as_bytes(), None).contains("out of memory"));
    assert_eq!(worker.analyze(AnalysisOptions::default()).0.rounds[0].answers[0].outcome, Outcome::Explained);
}
