//! Advice is safe to follow: over all rules and catalogue entries, as the user sees them.

use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::rules::RULES;

use super::*;
use crate::support::catalogue::{Next, Tag};

/// Words of advice that erases data, resets a node or forces a deletion. Only this test searches for them: it finds what lacks a mark.
const DESTRUCTIVE: [&str; 16] = [
    "kubeadm reset",
    "reset the node",
    "member remove",
    "remove the member",
    "restore a snapshot",
    "wipe",
    "--force`",
    "--grace-period",
    "--delete-emptydir-data",
    "out-of-service",
    "force_boot",
    "delete cluster",
    "delete the pvc",
    "delete the node so",
    "remove the finalizer",
    "rm -",
];

/// The first destructive words that are not part of a warning against them.
fn destructive(advice: &str) -> Option<&'static str> {
    let advice = advice.to_lowercase();
    // These skip a check, or remove what holds no data: a PID file, or a member that never started.
    let harmless =
        ["--force` skips", "--force` to run a new", "rm -f tmp/pids", "snapshot into a pvc", "the entry with `etcdctl member remove"];
    let advice = harmless.iter().fold(advice, |text, words| text.replace(words, ""));
    let mut orders = advice.split(". ").filter(|it| !it.starts_with("do not") && !it.starts_with("never"));
    orders.find_map(|sentence| DESTRUCTIVE.into_iter().find(|words| sentence.contains(words)))
}

/// All commands of a finding: its steps, and the code in its fix.
fn commands(finding: &Finding) -> impl Iterator<Item = &str> {
    let in_fix = [&finding.fix.en, &finding.fix.zh].into_iter().flat_map(|it| it.split('`').skip(1).step_by(2));
    finding.next.iter().map(|it| it.command.as_str()).chain(in_fix)
}

fn all_commands(diagnosis: &Diagnosis) -> Vec<&str> {
    let others = diagnosis.incidents.iter().flat_map(|it| &it.settle).chain(diagnosis.unexplained.iter().flat_map(|it| &it.next));
    let steps = others.chain(diagnosis.not_judged.iter().map(|it| &it.step));
    diagnosis.findings.iter().flat_map(commands).chain(steps.map(|it| it.command.as_str())).collect()
}

/// Each pattern of each entry, with `value` in every slot.
fn filled_patterns(value: &str) -> Vec<(String, String)> {
    let fill = |pattern: &String| {
        let mut parts = pattern.trim_start_matches('^').split('{');
        let first = parts.next().unwrap_or_default().to_owned();
        parts
            .fold(first, |text, part| [text.as_str(), value, part.split_once('}').map_or(part, |(_, rest)| rest)].concat())
            .replace('…', "x1")
    };
    let with_slots = |entry: Definition| -> Vec<_> {
        entry.patterns.iter().filter(|it| it.contains('{')).take(2).map(|it| (entry.id.clone(), fill(it))).collect()
    };
    definitions().flat_map(with_slots).collect()
}

#[test]
fn no_entry_has_destructive_advice_outside_its_last_resort() {
    let mut unmarked = Vec::new();
    for entry in definitions() {
        let fixes = entry.en.iter().chain(entry.variants.iter().map(|it| &it.en)).map(|it| &it.fix);
        let steps = entry.next.iter().chain(entry.variants.iter().flat_map(|it| &it.next)).map(|it| match it {
            Next::Bare(run) | Next::Run { run, .. } | Next::Node { node: run, .. } => run,
        });
        unmarked.extend(fixes.chain(steps).filter_map(|it| destructive(it)).map(|words| format!("{}: {words}", entry.id)));
        let grants = entry
            .en
            .as_ref()
            .is_some_and(|it| ["bind a role", "grant the service account"].iter().any(|words| it.fix.to_lowercase().contains(words)));
        unmarked.extend((grants && !entry.tags.contains(&Tag::Grants)).then(|| format!("{}: a grant", entry.id)));
    }
    assert!(unmarked.is_empty(), "{}", unmarked.join("\n"));
}

#[test]
fn no_rule_has_destructive_advice_outside_its_last_resort() {
    check(&faults(), Just(()), |text, ()| {
        let cluster = crate::support::read(text).cluster;
        let mut findings = RULES.iter().flat_map(|rule| rule.own_findings(&cluster));
        findings.find_map(|it| Some(format!("{}: {}", it.rule, destructive(&it.fix.en).or_else(|| commands(&it).find_map(destructive))?)))
    });
}

#[test]
fn a_message_without_a_known_source_or_state_gets_no_destructive_advice() {
    // These messages are themselves the proof: a refused drain, or a failed `kubeadm init`.
    let is_proof = |sample: &str| ["cannot delete Pods", "wait-control-plane", "kubelet-start"].iter().any(|it| sample.contains(it));
    check(&samples(), Just(()), |sample, ()| {
        let mut findings = diagnose(&[sample]).findings.into_iter().filter(|_| !is_proof(sample));
        findings.find_map(|it| Some(format!("{}: {}", it.rule, destructive(&it.fix.en)?)))
    });
}

#[test]
fn a_reset_needs_the_component_the_distribution_and_the_outage() {
    let text = |ready: &str, distribution: &str, pod: &str| {
        format!(
            "{distribution}$ kubectl get pod -n kube-system {pod}\nNAME        READY   STATUS             RESTARTS     AGE\n{pod:<12}{ready}   9 (1m ago)   9d\n\
             $ kubectl logs -n kube-system {pod}\nFATAL walpb: crc mismatch\n"
        )
    };
    let (down, up) = ("0/1     CrashLoopBackOff", "1/1     Running         ");
    let kubeadm = "$ kubectl describe pod -n kube-system kube-apiserver-cp-1\nName:         kube-apiserver-cp-1\nNamespace:    kube-system\n\
        Annotations:  kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: 10.0.0.1:6443\nStatus:       Running\n";
    for (input, expected) in [
        (text(down, kubeadm, "etcd-cp-1"), true),
        (text(up, kubeadm, "etcd-cp-1"), false),
        (text(down, "", "etcd-cp-1"), false),
        (text(down, kubeadm, "vault-0"), false),
    ] {
        let resets = diagnose(&[&input]).findings.iter().any(|it| it.fix.en.contains("kubeadm reset"));
        assert_eq!(resets, expected, "{input}");
    }
}

#[test]
fn a_value_from_the_text_is_never_an_option_or_a_mask() {
    for value in ["--server=https://a.example", "-Aevil", "<redacted>"] {
        check(&filled_patterns(value), any::<bool>(), |message, is_log| {
            let source = if is_log { "$ kubectl logs -n quay dock-0\nERROR " } else { "" };
            let diagnosis = diagnose(&[&format!("{source}{message}\n")]);
            let is_used = |command: &&str| {
                // Only kubectl passes what follows `--` to a program that reads options again.
                let words = command.split(' ').take_while(|it| *it != "--" || command.starts_with("kubectl"));
                command.contains(' ') && command.starts_with(char::is_lowercase) && words.skip(1).any(|it| it.trim_matches('\'') == value)
            };
            all_commands(&diagnosis).into_iter().find(is_used).map(str::to_owned)
        });
    }
}

#[test]
fn no_command_prints_a_secret_or_grants_to_a_default_account() {
    let is_unsafe = |command: &&str| {
        let command = command.replace("{{range $key, $_ := .data}}{{println $key}}{{end}}", "KEYS");
        let prints = command.contains("get secret") && ["-o yaml", "-o json ", ".data"].iter().any(|it| format!("{command} ").contains(it));
        prints && !command.contains("openssl x509")
            || command.split(' ').any(|it| it.starts_with("--serviceaccount=") && it.ends_with(":default"))
    };
    let as_default = |(name, text): (String, String)| {
        let account = text.split_once("system:serviceaccount:").and_then(|(_, rest)| rest.split(['"', '\\', ' ']).next());
        (name, account.map_or(text.clone(), |it| text.replace(it, "quay:default")))
    };
    let inputs: Vec<_> = faults().into_iter().chain(samples()).map(as_default).chain(filled_patterns("secrets")).collect();
    check(&inputs, Just(()), |text, ()| {
        let diagnosis = diagnose(&[text]);
        let in_words = diagnosis.findings.iter().find(|it| it.fix.en.contains("quay/default")).map(|it| it.fix.en.clone());
        all_commands(&diagnosis).into_iter().find(is_unsafe).map(str::to_owned).or(in_words)
    });
}
