//! The incident view for the inputs of rules: the state of each step, hop and pod.

use porthole_explain::incident::selection::groups_about;
use porthole_explain::incident::{Form, Group, Item, State, picture};
use porthole_explain::panel::explain;
use porthole_model::part::PartId;
use porthole_session::Session;

use crate::support::parallel;
use crate::support::read;

/// The view of the first incident in a file of `tests/rules/`.
fn groups(path: &str) -> Vec<Group> {
    let text = std::fs::read(format!("{}/tests/rules/{path}.txt", env!("CARGO_MANIFEST_DIR"))).expect("a text of a rule");
    of(&text)
}

fn of(text: &[u8]) -> Vec<Group> {
    picture(&read(text), 0)
}

fn sign(it: &Item) -> char {
    match it.state {
        State::Done => '+',
        State::Failed => 'X',
        State::Look => '!',
        State::Waits => '.',
        State::NotShown => '?',
    }
}

/// The items of one form as state sign and name, with their follow-on items in parentheses.
fn outline(groups: &[Group], form: Form) -> String {
    fn one(it: &Item) -> String {
        let then: Vec<String> = it.then.iter().map(one).collect();
        let then = if then.is_empty() { String::new() } else { format!(" ({})", then.join(", ")) };
        format!("{}{}{then}", sign(it), it.name.en)
    }
    let items = groups.iter().filter(|it| it.form == form).flat_map(|it| &it.items);
    items.map(one).collect::<Vec<_>>().join(", ")
}

#[test]
fn a_pod_shows_how_far_its_start_got() {
    // Accepted, scheduled, volumes, network, (init containers,) image, configured, started, stays up, ready.
    for (path, steps) in [
        ("rs-failedcreate/fires-scc", "X????????"),
        ("sched-insufficient/fires-gpus-taken", "+X......."),
        ("mount-missing-secret-cm/fires-configmap", "++X......"),
        ("pod-sandbox-failed/fires-untold", "+++X....."),
        // No node is shown, but the kubelet reported the error.
        ("pod-sandbox-failed/fires-tail-without-indentation", "+++X....."),
        ("init-blocking/fires-table", "++++X....."),
        ("config-error/fires-secret-absent", "+++++X..."),
        ("exit-137-oom/fires-described", "+++++++X."),
        ("liveness-failing/fires-timeout", "+++++++X."),
        ("liveness-failing/fires-many-times", "+++++++!+"),
        // Events alone prove the steps that they mention, and those that must have come before.
        ("pod-sandbox-failed/fires-events-only", "++?X?????"),
        ("pod-sandbox-failed/fires-assigned", "++?X?????"),
        ("sched-insufficient/fires-message-alone", "+X???????"),
        // The same holds for the state of a container.
        ("exit-137-oom/fires-two-lines", "???????X?"),
    ] {
        let groups = groups(path);
        let items = groups.iter().find(|it| it.form == Form::Steps).map_or_default(|it| it.items.as_slice());
        assert_eq!(items.iter().map(sign).collect::<String>(), steps, "{path}");
        let failing = items.iter().find(|it| it.state == State::Failed || it.state == State::Look).expect("a failing step");
        assert!(failing.line.is_some() && !failing.why.zh.is_empty(), "{path} says why and where");
    }
}

#[test]
fn a_missing_reference_is_marked() {
    assert_eq!(outline(&groups("config-error/fires-secret-absent"), Form::Cards), "Xsmtp-login");
    let described = "Name: mailer-6db745bb65-mc99q\nNamespace: apps\nNode: w-2/10.0.0.2\nStatus: Pending\n\
        Controlled By: ReplicaSet/mailer-6db745bb65\nContainers:\n  mailer:\n    Image: example.org/mailer:1\n    State: Waiting\n      \
        Reason: CreateContainerConfigError\n    Ready: False\n    Restart Count: 0\n    Environment Variables from:\n      \
        web-conf  ConfigMap  Optional: false\n    Environment:\n      A:  <set to the key 'b' in secret 'smtp'>  Optional: false\n      \
        C:  <set to the key 'd' of config map 'late'>  Optional: false\nEvents:\n  Type  Reason  Age  From  Message\n  \
        ----  ------  ----  ----  -------\n  Warning  Failed  10s (x16 over 6m)  kubelet  Error: couldn't find key b in Secret apps/smtp\n";
    // The kubelet resolves `envFrom` first and stops at the first error, so a later reference is unchecked.
    let cards = outline(&of(described.as_bytes()), Form::Cards);
    assert!(cards.starts_with("+example.org/mailer:1, Xsmtp, ?late, +web-conf"), "{cards}");
}

#[test]
fn a_lost_node_shows_the_replacements_of_its_pods() {
    let groups = groups("pod-terminating-node-lost/fires-not-ready");
    let pods = "Xpg-0 (Xnot replaced until the node recovers or is deleted), Xweb-6f8d9c7b5d-2x4kz (+web-6f8d9c7b5d-8fqvn)";
    assert_eq!(outline(&groups, Form::Cards), format!("Xw-1 ({pods})"));
}

#[test]
fn a_path_shows_its_broken_hop_and_how_to_test_the_others() {
    for (path, links) in [
        ("apiserver-down/fires-refused", "+kubectl, X192.0.2.10:6443, ?kube-apiserver, ?etcd"),
        ("svc-no-endpoints/fires-none", "!payments, XEndpoints, ?Backend pods"),
        ("svc-no-endpoints/fires-endpoints-alone", "?web, XEndpoints, ?Backend pods"),
        ("pvc-pending/fires-immediate", "Xdata-0, +nfs, ?Provisioner"),
        ("etcd-member-missing/fires-pods-only", "!kube-apiserver (+cp-1, +cp-2, Xcp-3), !etcd (+cp-1, +cp-2, Xcp-3)"),
    ] {
        let groups = groups(path);
        assert_eq!(outline(&groups, Form::Way), links, "{path}");
        let way = groups.iter().find(|it| it.form == Form::Way).expect("a way");
        assert!(way.items.iter().skip(1).all(|it| it.state != State::NotShown || !it.run.is_empty()), "{path}");
    }
}

#[test]
fn every_incident_has_a_view() {
    parallel::for_each(std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/rules")).expect("the texts of the rules"), |folder| {
        for file in std::fs::read_dir(folder.expect("a folder").path()).into_iter().flatten().flatten() {
            let mut session = Session::default();
            session.add("paste", std::fs::read(file.path()).expect("a text"));
            let report = session.analyze();
            for at in 0..report.diagnosis.incidents.len() {
                let groups = picture(&report, at);
                let has_content = groups.iter().flat_map(|it| &it.items).any(|it| it.state != State::NotShown || !it.run.is_empty());
                assert!(has_content, "{}: {}", file.path().display(), report.diagnosis.incidents[at].headline.en);
            }
        }
    });
}

#[test]
fn a_pod_on_a_lost_node_shows_only_its_own_replacement() {
    let report = read(include_bytes!("../rules/pod-terminating-node-lost/fires-not-ready.txt"));
    let pod = report.cluster.pods.keys().find(|it| it.name == "web-6f8d9c7b5d-2x4kz").expect("the old pod");
    let inspection = explain(&report, &PartId::Pod(pod.clone())).inspection;
    let groups = groups_about(&picture(&report, 0), &inspection);
    assert_eq!(outline(&groups, Form::Cards), "Xw-1 (Xweb-6f8d9c7b5d-2x4kz (+web-6f8d9c7b5d-8fqvn))");
    assert_eq!(groups.len(), 1);
}
