//! Later pastes confirm, explain or refute earlier findings. Dismissing a finding does not hide its effects.

use porthole::ui::worker::protocol::AnalysisOptions;
use porthole::ui::worker::state::WorkerState;
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::result::dismissal::Dismissal;

const ETCD_MISSING: &str = "$ kubectl get nodes\n\
    NAME   STATUS   ROLES           AGE   VERSION\n\
    cp-1   Ready    control-plane   90d   v1.33.1\n\
    cp-2   Ready    control-plane   90d   v1.33.1\n\
    cp-3   Ready    control-plane   90d   v1.33.1\n\n\
    $ kubectl get pods -n kube-system\n\
    NAME                  READY   STATUS             RESTARTS       AGE\n\
    etcd-cp-1             1/1     Running            0              90d\n\
    etcd-cp-2             1/1     Running            0              90d\n\
    kube-apiserver-cp-1   1/1     Running            0              90d\n\
    kube-apiserver-cp-2   1/1     Running            0              90d\n\
    kube-apiserver-cp-3   0/1     CrashLoopBackOff   90 (1m ago)    90d\n";

/// A worker and the pastes that it has received so far.
struct Conversation {
    worker: WorkerState,
    texts: Vec<(&'static str, String)>,
}

impl Conversation {
    fn begin(text: &str) -> Self {
        let mut conversation = Self { worker: WorkerState::default(), texts: vec![("first", text.to_owned())] };
        assert!(conversation.answers().is_empty(), "nothing was said before the first paste");
        conversation
    }

    fn paste(&mut self, name: &'static str, text: &str) -> Vec<(Outcome, String, u32)> {
        self.texts.push((name, text.to_owned()));
        self.answers()
    }

    /// Reads all pastes again, as the page does. Returns the outcome, the new statement and the deciding source of each answer.
    fn answers(&mut self) -> Vec<(Outcome, String, u32)> {
        self.worker.clear();
        for (name, text) in &self.texts {
            self.worker.add(name, Box::new(text.clone().into_bytes()));
        }
        let (result, _) = self.worker.analyze(AnalysisOptions::default());
        result
            .rounds
            .iter()
            .rev()
            .flat_map(|round| &round.answers)
            .map(|it| (it.outcome, it.now.as_ref().map_or_else(String::new, |it| it.en.clone()), it.after.span.source.0))
            .collect()
    }
}

#[test]
fn a_list_that_shows_the_member_refutes_that_it_is_missing() {
    let mut conversation = Conversation::begin(ETCD_MISSING);
    let answers = conversation.paste(
        "second",
        "$ kubectl get pods -n kube-system -l component=etcd\nNAME        READY   STATUS    RESTARTS   AGE\netcd-cp-3   1/1     Running   0          2m\n",
    );
    assert!(answers.iter().any(|(outcome, _, source)| (*outcome, *source) == (Outcome::Refuted, 1)), "{answers:?}");
}

#[test]
fn a_log_names_the_cause_of_a_crash_loop() {
    let mut conversation = Conversation::begin(
        "$ kubectl get pods -n shop\nNAME                   READY   STATUS             RESTARTS      AGE\ncart-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m\n",
    );
    let answers = conversation.paste(
        "second",
        "$ kubectl describe pod -n shop cart-5d8f7c6b9-2x4kz\nName:             cart-5d8f7c6b9-2x4kz\nNamespace:        shop\nStatus:           Running\nContainers:\n  cart:\n    State:          Waiting\n      Reason:       CrashLoopBackOff\n    Last State:     Terminated\n      Reason:       OOMKilled\n      Exit Code:    137\n    Ready:          False\n    Restart Count:  12\n    Limits:\n      memory:  64Mi\n",
    );
    assert!(
        answers.iter().any(|(outcome, now, source)| *outcome == Outcome::Explained && now.contains("memory") && *source == 1),
        "{answers:?}"
    );
}

#[test]
fn a_node_that_is_ready_again_is_over_not_refuted() {
    let nodes = |status: &str, at: &str| {
        format!(
            "{{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":{{\"name\":\"w-1\"}},\"status\":{{\"conditions\":[{{\"type\":\"Ready\",\"status\":\"{status}\",\"reason\":\"KubeletNotReady\",\"lastHeartbeatTime\":\"{at}\",\"lastTransitionTime\":\"{at}\"}}]}}}}\n"
        )
    };
    let mut conversation = Conversation::begin(&nodes("False", "2026-11-20T10:00:00Z"));
    let answers = conversation.paste("second", &nodes("True", "2026-11-20T11:00:00Z"));
    assert_eq!(answers.iter().map(|(outcome, _, source)| (*outcome, *source)).collect::<Vec<_>>(), [(Outcome::Resolved, 1)]);
}

#[test]
fn a_repaired_fault_is_over_regardless_of_pastes_in_between() {
    let list = |rows: &str| {
        format!(
            "$ kubectl get pods -n kube-system\nNAME                       READY   STATUS             RESTARTS        AGE\n{rows}etcd-cp-1                  1/1     Running            0               41d\n"
        )
    };
    let broken = list("coredns-6d8d55d55d-dqbxz   0/1     CrashLoopBackOff   31 (3m24s ago)  41d\n");
    let described = "$ kubectl describe pod coredns-6d8d55d55d-dqbxz -n kube-system\nName:             coredns-6d8d55d55d-dqbxz\nNamespace:        kube-system\nStart Time:       Tue, 13 Oct 2026 19:57:00 +0000\nStatus:           Running\nContainers:\n  coredns:\n    State:          Waiting\n      Reason:       CrashLoopBackOff\n    Last State:     Terminated\n      Reason:       Error\n      Exit Code:    1\n      Started:      Mon, 23 Nov 2026 19:54:06 +0000\n      Finished:     Mon, 23 Nov 2026 19:54:08 +0000\n    Ready:          False\n    Restart Count:  31\nConditions:\n  Type              Status\n  Ready             False\n";
    let log = "$ kubectl logs -n kube-system coredns-6d8d55d55d-dqbxz --previous\n.:53\n[FATAL] plugin/loop: Loop (127.0.0.1:50218 -> :53) detected for zone \".\", see https://coredns.io/plugins/loop#troubleshooting. Query: \"HINFO 1.2.\"\n";
    let repaired = [
        ("runs again", list("coredns-6d8d55d55d-dqbxz   1/1     Running            31 (3h ago)     41d\n")),
        ("was replaced", list("coredns-7c5f9d8b6c-k2v9x   1/1     Running            0               11m\n")),
    ];
    for (how, repaired) in repaired {
        for between in [&[][..], &[described], &[described, log]] {
            // With the prompt line, and without it, as most people copy a table.
            for prompt in [true, false] {
                let shown = |text: &str| if prompt { text.to_owned() } else { text.split_once('\n').unwrap().1.to_owned() };
                let mut conversation = Conversation::begin(&shown(&broken));
                for text in between {
                    conversation.paste("between", text);
                }
                let answers = conversation.paste("last", &shown(&repaired));
                let last = u32::try_from(between.len() + 1).unwrap();
                let over = answers.iter().any(|(outcome, _, source)| (*outcome, *source) == (Outcome::Resolved, last));
                assert!(over, "{how}, {} in between, prompt {prompt}: {answers:?}", between.len());
                let (result, _) = conversation.worker.analyze(AnalysisOptions::default());
                let titles: Vec<&str> = result.diagnosis.incidents.iter().map(|it| it.headline.en.as_str()).collect();
                assert!(titles.is_empty(), "{how}, {} in between, prompt {prompt}: {titles:?}", between.len());
            }
        }
    }
}

#[test]
fn pods_of_another_workload_are_not_replacements() {
    let list = |row: &str| format!("$ kubectl get pods\nNAME                    READY   STATUS             RESTARTS      AGE\n{row}\n");
    let mut conversation = Conversation::begin(&list("cart-6d8d55d55d-dqbxz   0/1     CrashLoopBackOff   31 (3m ago)   2d"));
    let answers = conversation.paste("second", &list("mail-7c5f9d8b6c-k2v9x   1/1     Running            0             3m"));
    assert!(answers.is_empty(), "{answers:?}");
    let (result, _) = conversation.worker.analyze(AnalysisOptions::default());
    assert_eq!(result.diagnosis.incidents.len(), 1);
}

#[test]
fn a_failing_replacement_is_not_a_recovery() {
    let list =
        |row: &str| format!("$ kubectl get pods -n shop\nNAME                    READY   STATUS             RESTARTS      AGE\n{row}\n");
    let mut conversation = Conversation::begin(&list("cart-6d8d55d55d-dqbxz   0/1     CrashLoopBackOff   31 (3m ago)   2d"));
    let answers = conversation.paste("second", &list("cart-7c5f9d8b6c-k2v9x   0/1     CrashLoopBackOff   4 (20s ago)   3m"));
    assert!(answers.iter().all(|(outcome, ..)| *outcome != Outcome::Resolved), "{answers:?}");
}

#[test]
fn an_unrelated_paste_answers_nothing_and_removing_a_paste_removes_its_answers() {
    let mut conversation = Conversation::begin(ETCD_MISSING);
    assert_eq!(conversation.paste("second", "$ kubectl get ns\nNAME      STATUS   AGE\ndefault   Active   90d\n"), []);
    let outcomes = conversation.paste(
        "third",
        "$ kubectl get pods -n kube-system -l component=etcd\nNAME        READY   STATUS    RESTARTS   AGE\netcd-cp-3   1/1     Running   0          2m\n",
    );
    assert!(!outcomes.is_empty());
    conversation.texts.remove(0);
    assert_eq!(conversation.answers(), []);
}

#[test]
fn a_dismissed_finding_is_listed_and_its_effects_remain() {
    let mut worker = WorkerState::default();
    worker.add("first", Box::new(ETCD_MISSING.as_bytes().to_vec()));
    let roots = |worker: &mut WorkerState, dismissals: Vec<Dismissal>| {
        let (result, _) = worker.analyze(AnalysisOptions { dismissals, ..AnalysisOptions::default() });
        let diagnosis = result.diagnosis.into_owned();
        let roots: Vec<String> = diagnosis.incidents.iter().map(|it| diagnosis.findings[it.root].rule.clone()).collect();
        (roots, diagnosis.dismissed)
    };
    let (before, dismissed) = roots(&mut worker, Vec::new());
    assert_eq!((before.first().map(String::as_str), dismissed.len()), (Some("etcd-member-missing"), 0));
    let by = Dismissal { rule: "etcd-member-missing".to_owned(), subject: None, reason: "runs elsewhere".to_owned() };
    let (after, dismissed) = roots(&mut worker, vec![by.clone()]);
    assert!(!after.is_empty() && after.iter().all(|it| it != "etcd-member-missing"), "{after:?}: what followed from it stands by itself");
    assert_eq!(dismissed.iter().map(|it| &it.by).collect::<Vec<_>>(), [&by]);
    assert_eq!(roots(&mut worker, Vec::new()).0, before, "taken back");
}

/// Pods that hang at the same time are one incident, both before and after their node is known to be lost.
#[test]
fn pods_of_a_lost_node_are_one_incident_after_each_output() {
    let text = |name: &str| std::fs::read_to_string(format!("tests/corpus/real/04-node-notready/{name}.txt")).unwrap();
    // Without the columns that `-o wide` adds.
    let wide = text("pods_A_wide").replace(" -o wide", "");
    let width = wide.lines().find_map(|line| line.find("IP ")).unwrap();
    let pods: String = wide.lines().map(|line| [line.get(..width).unwrap_or(line).trim_end(), "\n"].concat()).collect();
    let mut worker = WorkerState::default();
    let mut seen = Vec::new();
    for (name, text) in [("pods", pods), ("nodes", text("nodes_wide")), ("node", text("describe_node_worker-2"))] {
        worker.add(name, Box::new(text.into_bytes()));
        let (result, _) = worker.analyze(AnalysisOptions::default());
        let roots: Vec<String> = result.diagnosis.incidents.iter().map(|it| result.diagnosis.findings[it.root].rule.clone()).collect();
        let round = result.rounds.last().and_then(|it| it.answers.first()).map(|it| it.outcome);
        seen.push((roots, round));
    }
    let one = |rule: &str, round| (vec![rule.to_owned()], round);
    assert_eq!(
        seen,
        [
            one("pods-hang-together", None),
            one("node-not-ready", Some(Outcome::Explained)),
            one("node-unknown-lost-heartbeat", Some(Outcome::Explained)),
        ]
    );
}

#[test]
fn a_yes_or_no_answer_is_recorded_and_no_suggests_another_cause() {
    const NODES: &str = "$ kubectl get nodes\nNAME   STATUS     ROLES    AGE   VERSION\nw-1    Ready      <none>   90d   v1.36.1\nw-2    NotReady   <none>   90d   v1.36.1\n\n$ kubectl get pods -A\nNAMESPACE   NAME   READY   STATUS    RESTARTS   AGE\nshop        a-0    1/1     Running   0          9d\n";
    let lost = "$ kubectl describe node w-2\nName:               w-2\nConditions:\n  Type    Status    LastHeartbeatTime                 LastTransitionTime                Reason              Message\n  ----    ------    -----------------                 ------------------                ------              -------\n  Ready   Unknown   Mon, 23 Nov 2026 19:56:32 +0000   Mon, 23 Nov 2026 19:57:32 +0000   NodeStatusUnknown   Kubelet stopped posting node status.\n";
    let command = "systemctl status kubelet --no-pager; journalctl -u kubelet -n 50 --no-pager";
    let mut conversation = Conversation::begin(&[NODES, lost].concat());
    let no = conversation.paste("second", &format!("$ {command}\nPorthole: no\n"));
    assert!(matches!(no.as_slice(), [(Outcome::Unseen, now, 1)] if now.starts_with("Also possible: ")), "{no:?}");
    let yes = conversation.paste("third", &format!("$ {command}\nPorthole: yes\n"));
    assert_eq!(yes.first().map(|(outcome, _, source)| (*outcome, *source)), Some((Outcome::Seen, 2)));
    // An answer to a command that was never suggested is ignored.
    assert_eq!(conversation.paste("fourth", "$ uptime\nPorthole: no\n").len(), 2);
}

#[test]
fn the_first_answer_to_a_paste_says_what_has_become_of_the_headline() {
    let pods =
        |name: &str, age: &str| format!("$ kubectl get pods -n quay\nNAME  READY  STATUS  RESTARTS  AGE\n{name}  1/1  Running  0  {age}\n");
    let log = |error: &str| {
        let lines = [24, 34, 44].map(|second| format!("2026-03-12T09:10:{second}Z ERROR {error}\n"));
        format!("$ kubectl logs -n quay dock-5d8f7c6b94-x2x4z\n{}", lines.concat())
    };
    let (old, new) = ("dock-5d8f7c6b94-x2x4z", "dock-7f9c6d5b48-m4n8z");
    let full_disk = || log("OSError: [Errno 28] No space left on device");
    for (pastes, expected) in [
        (vec![log("the tide table has a gap")], Outcome::Changed),
        (vec![full_disk()], Outcome::New),
        (vec![full_disk(), pods(old, "16m")], Outcome::PartlyChecked),
        (vec![full_disk(), pods(new, "40s")], Outcome::Unconfirmed),
    ] {
        let mut conversation = Conversation::begin(&pods(old, "14m"));
        for text in &pastes {
            conversation.paste("later", text);
        }
        let last = conversation.answers();
        assert_eq!(last.first().map(|(outcome, _, source)| (*outcome, *source as usize)), Some((expected, pastes.len())), "{pastes:?}");
    }
}

#[test]
fn a_duration_does_not_count_from_an_earlier_trouble_of_the_same_pod() {
    let text = "$ kubectl get pods -n quay
NAME     READY   STATUS    RESTARTS   AGE
dock-0   0/1     Running   0          55m
$ kubectl get events -n quay -o wide
LAST SEEN   TYPE      REASON        OBJECT       MESSAGE                                                   FIRST SEEN   COUNT
54m         Warning   FailedMount   pod/dock-0   MountVolume.SetUp failed: configmap tides not found       54m          1
53m         Normal    Started       pod/dock-0   Started container dock                                    53m          1
5s          Warning   Unhealthy     pod/dock-0   Readiness probe failed: HTTP probe failed with code 500   5m           30
";
    let mut session = porthole::Session::default();
    session.add("paste", text.as_bytes().to_vec());
    let report = session.analyze();
    let since = porthole_diagnose::views::glance::first_sign(&report.cluster, &report.diagnosis, &report.diagnosis.incidents[0]);
    assert_eq!(since.unwrap().en, "at least 5m before this output");
}
