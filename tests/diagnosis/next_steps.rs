//! Following the suggested commands: their output either settles the incident or widens the search.

use porthole::ui::worker::protocol::AnalysisOptions;
use porthole::ui::worker::state::WorkerState;
use porthole_base::i18n::Lang;
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Confidence;
use porthole_diagnose::views::glance::next_steps;
use porthole_export::compose::compose;
use porthole_export::compose::summary::summary;
use porthole_export::document::Block;
use porthole_export::json::json;
use porthole_export::line::Line;
use porthole_session::report::outputs::Outputs;

use crate::support::session;

const NO_ETCD: &str = "$ kubectl get nodes\n\
    NAME   STATUS   ROLES           AGE   VERSION\n\
    m-1    Ready    control-plane   70d   v1.34.2\n\
    m-2    Ready    control-plane   70d   v1.34.2\n\
    m-3    Ready    control-plane   70d   v1.34.2\n\n\
    $ kubectl get pods -n kube-system\n\
    NAME                 READY   STATUS             RESTARTS      AGE\n\
    etcd-m-1             1/1     Running            0             70d\n\
    etcd-m-2             1/1     Running            0             70d\n\
    kube-apiserver-m-1   1/1     Running            0             70d\n\
    kube-apiserver-m-2   1/1     Running            0             70d\n\
    kube-apiserver-m-3   0/1     CrashLoopBackOff   44 (1m ago)   70d\n";
const CHECK: &str = "ls -l /etc/kubernetes/manifests; df -h";
const CRASHING: &str = "$ kubectl get pods -A -o wide\n\
    NAMESPACE   NAME                   READY   STATUS             RESTARTS      AGE   IP         NODE\n\
    pay         gate-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m   10.0.1.4   n-1\n\
    pay         web-7d4b9c6f5d-2x4kz   1/1     Running            0             40m   10.0.1.5   n-1\n";
const QUIET_LOG: &str = "$ kubectl logs -n pay gate-5d8f7c6b9-2x4kz --previous\n2026-05-04T08:12:00Z INFO starting\n";
const DESCRIPTION: &str = "$ kubectl describe pod -n pay gate-5d8f7c6b9-2x4kz\nName:             gate-5d8f7c6b9-2x4kz\nNamespace:        pay\n\
    Status:           Running\nContainers:\n  gate:\n    State:          Waiting\n      Reason:       CrashLoopBackOff\n    \
    Last State:     Terminated\n      Reason:       Error\n      Exit Code:    2\n    Ready:          False\n    Restart Count:  12\n";

/// The output of [`CHECK`], after a prompt line.
fn check(prompt: &str, has_manifest: bool, used: u8) -> String {
    let etcd = if has_manifest { "-rw------- 1 root root 2398 May  4 08:12 etcd.yaml\n" } else { "" };
    format!(
        "{prompt} {CHECK}\ntotal 12\n{etcd}-rw------- 1 root root 3901 May  4 08:12 kube-apiserver.yaml\n\
        Filesystem      Size  Used Avail Use% Mounted on\n/dev/vda2        80G   40G   40G  {used}% /\n"
    )
}

/// What the page shows after the last of several pastes.
struct Shown {
    diagnosis: Diagnosis,
    outcomes: Vec<Outcome>,
    /// "Run next" of the first incident.
    next: Vec<String>,
}

fn after(pastes: &[&str]) -> Shown {
    let mut worker = WorkerState::default();
    for (at, paste) in pastes.iter().enumerate() {
        worker.add(&format!("paste {at}"), Box::new(paste.as_bytes().to_vec()));
        worker.analyze(AnalysisOptions::default());
    }
    let (result, _) = worker.analyze(AnalysisOptions::default());
    let steps = result
        .diagnosis
        .incidents
        .iter()
        .take(1)
        .flat_map(|it| next_steps(&result.diagnosis, it, &|step| Outputs::new(&result.sources).was_run(&step.line())));
    Shown {
        next: steps.map(|step| step.command.clone()).collect(),
        outcomes: result.rounds.last().into_iter().flat_map(|round| &round.answers).map(|it| it.outcome).collect(),
        diagnosis: result.diagnosis.clone().into_owned(),
    }
}

/// The short report, the full report and the JSON report on one text.
fn reports(text: &str) -> (Vec<Block>, Vec<Block>, serde_json::Value) {
    let mut session = session(&[("paste".to_owned(), text.as_bytes().to_vec())]);
    let report = session.analyze();
    let quote = |span| {
        let (source, number, text) = session.line_text(span);
        Line { source, number, text }
    };
    let document = serde_json::to_value(json(&report, Lang::En, &quote)).unwrap();
    (summary(&report, Lang::En, &quote).0, compose(&report, Lang::En, &quote), document)
}

fn commands(blocks: &[Block]) -> Vec<&str> {
    let lists = blocks.iter().filter_map(|it| if let Block::Commands(commands) = it { Some(commands) } else { None });
    lists.flatten().map(|it| it.command.as_str()).collect()
}

fn recorded(name: &str) -> String {
    std::fs::read_to_string(format!("tests/corpus/real/{name}.txt")).unwrap()
}

#[test]
fn a_missing_manifest_confirms_the_incident() {
    for prompt in ["root@m-3:~#", "[root@m-3 ~]#", "$"] {
        let Shown { diagnosis, outcomes, next } = after(&[NO_ETCD, &check(prompt, false, 50)]);
        let [incident] = diagnosis.incidents.as_slice() else { panic!("{prompt}: {:#?}", diagnosis.incidents) };
        let root = &diagnosis.findings[incident.root];
        assert_eq!((incident.confidence, outcomes.first()), (Confidence::Certain, Some(&Outcome::Confirmed)), "{prompt}");
        assert_eq!(root.evidence.iter().next().map(|it| (it.span.source.0, it.span.line)), Some((1, 3)), "the answer is the first proof");
        assert!(incident.alternatives.is_empty() && next.is_empty() && root.fix.en.starts_with("Restore etcd.yaml"), "{next:?}");
    }
}

#[test]
fn a_clean_answer_rules_out_what_it_checked() {
    let Shown { diagnosis, next, .. } = after(&[NO_ETCD, &check("root@m-3:~#", true, 50)]);
    assert_eq!(diagnosis.incidents[0].alternatives.len(), 1);
    assert!(next[0].starts_with("crictl ps"), "{next:?}");
}

#[test]
fn an_answer_from_another_node_settles_nothing() {
    for answer in [check("root@m-1:~#", true, 50), check("root@m-1:~#", true, 99), check("root@m-1:~#", false, 50)] {
        let Shown { diagnosis, next, .. } = after(&[NO_ETCD, &answer]);
        let incident = &diagnosis.incidents[0];
        assert_eq!((incident.confidence, incident.alternatives.len(), next[0].as_str()), (Confidence::Likely, 3, CHECK), "{answer}");
    }
}

#[test]
fn a_fault_in_the_answer_becomes_the_first_step() {
    let Shown { diagnosis, outcomes, .. } = after(&[NO_ETCD, &check("root@m-3:~#", true, 99)]);
    let [incident] = diagnosis.incidents.as_slice() else { panic!("{:#?}", diagnosis.incidents) };
    assert_eq!((diagnosis.findings[incident.root].rule.as_str(), outcomes.first()), ("filesystem-full", Some(&Outcome::Explained)));
    assert!(incident.alternatives.is_empty() && !incident.still_works.is_empty() && incident.confidence == Confidence::Likely);
}

#[test]
fn pods_of_a_lost_node_are_explained_and_have_not_recovered() {
    let Shown { outcomes, .. } = after(&[&recorded("04-node-notready/pods_A_wide"), &recorded("04-node-notready/nodes_wide")]);
    assert!(outcomes.first() == Some(&Outcome::Explained) && !outcomes.contains(&Outcome::Resolved), "{outcomes:?}");
}

#[test]
fn the_search_widens_when_the_commands_are_used_up() {
    let nodes = "$ kubectl get nodes -o wide\nNAME   STATUS   ROLES    AGE   VERSION\nn-1    Ready    <none>   70d   v1.34.2\n";
    let Shown { diagnosis, next, .. } = after(&[CRASHING, QUIET_LOG, DESCRIPTION]);
    assert!(next[0].starts_with("kubectl get deploy,rs,"), "{next:?}");
    assert!(!diagnosis.findings[diagnosis.incidents[0].root].fix.en.contains("Read the log"));
    let surveyed = format!("$ {}\napiVersion: apps/v1\nkind: ReplicaSet\nmetadata: {{name: gate-5d8f7c6b9, namespace: pay}}\n", next[0]);
    assert_eq!(after(&[CRASHING, QUIET_LOG, DESCRIPTION, &surveyed]).next[0], "kubectl get nodes -o wide");
    assert!(after(&[CRASHING, QUIET_LOG, DESCRIPTION, &surveyed, nodes]).next[0].starts_with("kubectl get events -A"));
}

#[test]
fn the_terminal_suggests_no_command_whose_output_is_in_the_text() {
    let (short, _, document) = reports(&[CRASHING, DESCRIPTION].concat());
    assert_eq!(commands(&short), ["kubectl logs -n pay gate-5d8f7c6b9-2x4kz --previous --tail=50"]);
    assert_eq!(document["findings"][0]["next"].as_array().unwrap().len(), 2, "the diagnosis keeps both");
    let (short, ..) = reports(&[CRASHING, DESCRIPTION, QUIET_LOG].concat());
    assert!(commands(&short)[0].starts_with("kubectl logs -n pay -l "), "{short:?}");
}

#[test]
fn a_failed_webhook_call_belongs_to_the_incident_of_its_service() {
    let service = "$ kubectl get svc,endpoints -n guard\n\
        NAME           TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE\n\
        service/hook   ClusterIP   10.96.0.31   <none>        443/TCP   9d\n\n\
        NAME             ENDPOINTS   AGE\n\
        endpoints/hook   <none>      9d\n\n\
        $ kubectl get events -n pay\nLAST SEEN   TYPE      REASON         OBJECT                     MESSAGE\n";
    let refusal = |name: &str| {
        format!(
            "2m          Warning   FailedCreate   replicaset/{name}-7c9d8b6f5   Error creating: Internal error occurred: failed calling \
            webhook \"pods.guard.example.com\": failed to call webhook: Post \"https://hook.guard.svc:443/check?timeout=10s\": dial tcp \
            10.96.0.31:443: connect: connection refused\n"
        )
    };
    let diagnosis = after(&[&[service, &["aaa", "bbb", "ccc", "ddd", "eee"].map(refusal).concat()].concat()]).diagnosis;
    assert!(diagnosis.incidents.len() == 1 && diagnosis.unexplained.is_empty(), "{diagnosis:#?}");
}

#[test]
fn a_chain_quotes_no_line_twice_and_restates_no_step() {
    let (_, full, _) = reports(NO_ETCD);
    let incident =
        full.iter().skip_while(|it| !matches!(it, Block::Heading { .. })).skip(1).take_while(|it| !matches!(it, Block::Heading { .. }));
    let steps: Vec<_> = incident.filter_map(|it| if let Block::Quotes(lines) = it { Some(lines) } else { None }).collect();
    let places: Vec<&str> = steps.iter().copied().flatten().map(|it| it.place.as_str()).collect();
    assert_eq!((steps.len(), places.iter().collect::<std::collections::BTreeSet<_>>().len()), (3, places.len()), "{steps:#?}");
    assert!(steps.iter().all(|lines| !lines[0].text.starts_with("NAME")), "{steps:#?}");

    let (_, full, _) = reports(&recorded("06-coredns-loop/pods_A_wide"));
    let restates = |it: &Block| matches!(it, Block::Statement { text, .. } if text.contains("pods of coredns"));
    assert!(!full.iter().any(restates), "{full:#?}");
}

#[test]
fn beside_an_answer_only_lost_data_gets_a_notice() {
    let has_notice = |text: &str| reports(text).0.iter().any(|it| matches!(it, Block::Heading { text, .. } if text == "About the input"));
    assert!(!has_notice(&["lorem ipsum dolor\n\n", NO_ETCD].concat()));
    assert!(has_notice(
        &[
            NO_ETCD,
            "\n$ kubectl get service web -o json\n{\n  \"kind\": \"Service\",\n  \"metadata\": {\"name\": \"web\"},\n  \"spec\": {\n"
        ]
        .concat()
    ));
}

#[test]
fn json_has_the_headline_and_the_history() {
    let (.., document) = reports(
        "$ kubectl get pods -n pay\nNAME                   READY   STATUS    RESTARTS   AGE\nweb-7d4b9c6f5d-2x4kz   1/1     Running   0          50m\n\n\
        $ kubectl get events -n pay\nLAST SEEN   TYPE      REASON             OBJECT                     MESSAGE\n\
        49m         Warning   FailedScheduling   pod/web-7d4b9c6f5d-2x4kz   0/3 nodes are available: 3 Insufficient cpu.\n",
    );
    assert_eq!(document["headline"], "No fault found in this text");
    assert_eq!(document["history"][0]["evidence"][0]["line"], 7, "{document:#}");
}
