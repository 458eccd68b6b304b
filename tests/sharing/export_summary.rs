//! The summary for an incident channel: its lines, the impact, and which findings count as causes.

use porthole::ui::worker::protocol::AnalysisOptions;
use porthole::ui::worker::state::WorkerState;
use porthole_base::i18n::Lang;
use porthole_diagnose::views::glance::next_steps;
use porthole_redact::aliases::HideOptions;

use crate::support::share::{self, worker};

const EVENTS: &str = "$ kubectl describe pod -n shop mailer-6db745bb65-mc99q\n\
    Name:             mailer-6db745bb65-mc99q\n\
    Namespace:        shop\n\
    Node:             worker-2/10.0.0.5\n\
    Status:           Pending\n\
    Containers:\n  mailer:\n    State:          Waiting\n      Reason:       CreateContainerConfigError\n    Ready:          False\n    Restart Count:  0\n\
    Events:\n  Type     Reason  Age                   From     Message\n  ----     ------  ----                  ----     -------\n  \
    Warning  Failed  10s (x1620 over 6h)   kubelet  Error: couldn't find key password in Secret shop/smtp\n";
const CRASHING: &str = "$ kubectl get pods -A\n\
    NAMESPACE   NAME                   READY   STATUS             RESTARTS      AGE\n\
    shop        cart-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m\n\
    shop        shop-5d8f7c6b9-7x4kz   1/1     Running            0             40m\n\
    shop        shop-5d8f7c6b9-8x4kz   1/1     Running            0             40m\n";

#[test]
fn a_summary_has_a_line_for_each_known_fact() {
    let worker = worker(EVENTS);
    let message = share::summary(&worker, 0, Lang::En, HideOptions::default());
    let mut lines: Vec<&str> = message.lines().collect();
    assert_eq!(lines.remove(1), "A container reads an environment variable from this key.");
    assert_eq!(lines.len(), 5, "a name alone is no impact: {message}");
    assert!(lines[0].starts_with("mailer: ") && lines[0].ends_with(" (certain)"), "{message}");
    assert!(lines[1].starts_with("Since: ") && lines[1].contains("6h"), "{message}");
    assert_eq!(lines[2], "Proof: `Error: couldn't find key password in Secret shop/smtp`");
    assert!(lines[3].starts_with("What to do: Add the key password"), "{message}");
    assert_eq!(lines[4], "Check the repair: `kubectl get pods -n shop`");
    let zh = share::summary(&worker, 0, Lang::Zh, HideOptions::default());
    assert_eq!(zh.split('\n').count(), 6, "{zh}");
    assert!(zh.contains("处理建议："), "{zh}");
}

#[test]
fn the_last_restart_is_not_the_start_of_the_incident() {
    let message = share::summary(&worker(CRASHING), 0, Lang::En, HideOptions::default());
    assert!(!message.contains("Since:"), "{message}");
    assert!(message.contains("Next: `kubectl logs -n shop cart-5d8f7c6b9-2x4kz --previous"), "{message}");
}

#[test]
fn the_summary_hides_namespaces_on_request() {
    let hide = HideOptions { namespaces: true, ..HideOptions::default() };
    let message = share::summary(&worker(EVENTS), 0, Lang::En, hide);
    assert!(!message.contains("shop/"), "{message}");
}

#[test]
fn without_an_incident_the_summary_is_the_verdict() {
    let message =
        worker("$ kubectl get nodes\nNAME   STATUS   ROLES           AGE   VERSION\ncp-1   Ready    control-plane   90d   v1.33.1\n");
    let message = share::summary(&message, 0, Lang::En, HideOptions::default());
    assert!(message.starts_with("No fault found in this text"), "{message}");
}

#[test]
fn a_state_is_not_a_cause_and_an_answered_command_is_not_suggested() {
    let mut worker = WorkerState::default();
    worker.add("paste", Box::new(CRASHING.as_bytes().to_vec()));
    let (result, _) = worker.analyze(AnalysisOptions::default());
    let incident = &result.diagnosis.incidents[0];
    assert!(!result.diagnosis.causes.contains(&incident.root));
    assert!(incident.answer.impact.iter().all(|sentence| sentence.en.contains("is down")), "a name alone is no impact");
    let first = next_steps(&result.diagnosis, incident, &|_| false)[0].command.clone();
    let then = next_steps(&result.diagnosis, incident, &|step| step.command == first);
    assert!(then.iter().all(|it| it.command != first) && !then.is_empty());
}

fn lost_node(files: &[&str]) -> String {
    let read = |name: &&str| std::fs::read_to_string(format!("tests/corpus/real/04-node-notready/{name}.txt")).unwrap();
    let mut worker = WorkerState::default();
    for name in files {
        worker.add(name, Box::new(read(name).into_bytes()));
    }
    worker.analyze(AnalysisOptions::default());
    share::summary(&worker, 0, Lang::En, HideOptions::default())
}

#[test]
fn more_output_never_shortens_the_duration() {
    let since = |summary: String| summary.lines().find(|line| line.starts_with("Since: ")).unwrap().to_owned();
    let of_list = since(lost_node(&["pods_A_wide"]));
    assert!(of_list.starts_with("Since: at least "), "{of_list}");
    assert_eq!(since(lost_node(&["pods_A_wide", "nodes_wide", "describe_node_worker-2"])), of_list);
}

#[test]
fn applications_are_listed_before_system_pods() {
    let message = lost_node(&["pods_A_wide", "nodes_wide"]);
    assert!(message.contains("Impact: Kubernetes will not replace prometheus-k8s-0") && !message.contains("kube-system/"), "{message}");
}

#[test]
fn the_other_incidents_are_named() {
    let text = [CRASHING, "mail        smtp-7c5f9d8b6c-k2v9x  0/1     ImagePullBackOff   0             3h\n"].concat();
    for (shown, other) in [(0, 1), (1, 0)] {
        let summary = |at| share::summary(&worker(&text), at, Lang::En, HideOptions::default());
        let expected = format!("\nOther incident: {}", summary(other).split_once(" (cause not shown yet)").unwrap().0);
        assert!(summary(shown).ends_with(&expected), "{}", summary(shown));
    }
}
