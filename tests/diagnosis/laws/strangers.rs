//! Strangers: a message in the log of an unrelated application gets no advice about a component of the cluster.

use std::collections::BTreeSet;

use super::*;
use crate::support::catalogue::{Group, Speakers, areas};

/// Prefixes of the ids of the rules about the control plane and the nodes.
const CLUSTER_RULES: [&str; 8] = ["etcd-", "apiserver-", "kubelet-", "kubeadm-", "node-", "scheduler-", "controller-manager-", "k3s-"];
const COMMANDS: [&str; 3] = [
    "$ kubectl logs -n quay dock-5d8f7c6b94-x2x4z",
    "$ kubectl logs dock-5d8f7c6b94-x2x4z --previous",
    "$ kubectl -n quay logs ledger-0 -c ledger",
];
const PREFIXES: [&str; 3] = ["E0908 07:12:03.402113       1 main.go:58] ", "2026-09-08T07:12:03Z ERROR ", "FATAL "];

fn is_about_cluster(entry: &Definition) -> bool {
    matches!(entry.speakers, Some(Speakers::Group(Group::Cluster)))
}

#[test]
fn an_application_that_logs_a_message_of_the_cluster_gets_no_advice_about_the_cluster() {
    let ids: BTreeSet<String> = definitions().filter(is_about_cluster).map(|it| it.id).collect();
    // An application that gets an answer from etcd is talking to it.
    let is_unrelated = |sample: &String| !sample.contains('\n') && !sample.contains("etcdserver: ");
    let lines = |entry: Definition| entry.samples.into_iter().filter(is_unrelated).map(move |it| (entry.id.clone(), it));
    let inputs: Vec<_> = definitions().filter(is_about_cluster).flat_map(lines).collect();
    check(&inputs, (select(&COMMANDS[..]), select(&PREFIXES[..])), |sample, (command, prefix)| {
        let mut findings = diagnose(&[&format!("{command}\n{prefix}{sample}\n")]).findings.into_iter();
        findings.find(|it| ids.contains(&it.rule) || CLUSTER_RULES.iter().any(|prefix| it.rule.starts_with(prefix))).map(|it| it.rule)
    });
}

#[test]
fn the_same_message_from_the_component_itself_is_explained() {
    for pod in ["-n kube-system etcd-cp-1", "-n gateway apisix-etcd-0"] {
        let found = incidents(&diagnose(&[&format!("$ kubectl logs {pod}\nFATAL walpb: crc mismatch\n")]));
        assert!(found.first().is_some_and(|it| it.starts_with("etcd-data-corrupt")), "{pod}: {found:?}");
    }
}

#[test]
fn most_entries_about_the_control_plane_and_nodes_are_limited_to_the_cluster() {
    for (area, entries) in areas().into_iter().filter(|(area, _)| matches!(area.as_str(), "control_plane" | "nodes")) {
        let open = entries.iter().filter(|it| is_alarm(it) && matches!(it.speakers, Some(Speakers::Group(Group::Any)))).count();
        assert!(open * 4 < entries.len(), "{area}: {open} of {} entries apply to any application", entries.len());
    }
}

/// The short patterns without slots of all entries that name a cause or a state.
fn short_patterns() -> Vec<(String, String)> {
    let entries = definitions().filter(|entry| is_alarm(entry) && !entry.fallback && matches!(entry.role, Some(Role::Cause | Role::State)));
    let all = entries.flat_map(|entry| entry.patterns.into_iter().map(move |pattern| (entry.id.clone(), pattern)));
    all.filter(|(_, pattern)| pattern.len() <= 24 && pattern.bytes().all(|byte| byte.is_ascii_alphabetic() || byte == b' ')).collect()
}

#[test]
fn a_few_words_of_any_entry_in_an_unrelated_sentence_prove_no_cause() {
    let inputs: Vec<_> = short_patterns().into_iter().map(|(id, pattern)| (id.clone(), format!("{id} {pattern}"))).collect();
    check(&inputs, (select(&COMMANDS[..]), select(&PREFIXES[..])), |input, (command, prefix)| {
        let (id, pattern) = input.split_once(' ').unwrap();
        let findings = diagnose(&[&format!("{command}\n{prefix}harbour crane {pattern} beside barley barges\n")]).findings;
        findings
            .iter()
            .any(|finding| finding.rule == id && finding.confidence > porthole_diagnose::result::finding::Confidence::Possible)
            .then(|| pattern.to_owned())
    });
}
