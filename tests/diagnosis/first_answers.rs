//! What a user reads first for every rule input and every catalogue sample, through the whole pipeline and the terminal's report.
//! The whole report is also checked for faults of wording.
//! `INSTA_UPDATE=always` rewrites the snapshots; read the difference before you commit it.

use std::collections::BTreeMap;
use std::path::PathBuf;

use porthole_base::i18n::Lang;
use porthole_catalogue::anchor;
use porthole_export::compose::summary::summary;
use porthole_export::document::Block;
use porthole_export::line::Line;
use porthole_session::Session;

use crate::support::catalogue::areas;
use crate::support::fixture::fixture;
use crate::support::parallel;
use crate::support::wording::{breach, breaches, loses_decisive_words};

/// The snapshot file of a rule, by the first word of its id. All others are in `workloads`.
const RULE_AREAS: &[(&str, &[&str])] = &[
    ("control-plane", &["apiserver", "apiservice", "componentstatuses", "controlplane", "etcd", "kcm", "leader", "readyz", "scheduler"]),
    ("access", &["client", "csr", "kubeadm", "kubectl", "priority", "rbac", "scope", "skew", "unknown", "version", "webhook"]),
    ("nodes", &["cap", "conntrack", "inotify", "k3s", "kubelet", "node", "openshift", "runtime"]),
    ("network", &["bgp", "cni", "coredns", "flannel", "ingress", "kube", "netpol", "svc"]),
    ("storage", &["csi", "mount", "pv", "pvc", "snapshot", "storageclass", "volume"]),
    ("scheduling", &["extended", "hostport", "limitrange", "pdb", "quota", "sched"]),
];

/// The terminal's report, in English.
fn report(text: &str) -> Vec<Block> {
    let mut session = Session::default();
    session.add("paste", text.as_bytes().to_vec());
    let report = session.analyze();
    let quote = |span| {
        let (source, number, text) = session.line_text(span);
        Line { source, number, text }
    };
    summary(&report, Lang::En, &quote).0
}

/// `Critical [crashloop · certain] web-1 keeps crashing`, and the first command on a second line.
fn first_answer(blocks: &[Block]) -> String {
    let mut blocks = blocks.iter().skip_while(|block| matches!(block, Block::Title(_)));
    let (severity, headline) = match blocks.next() {
        Some(Block::Heading { severity, text }) => (severity.map_or_default(|it| format!("{it:?} ")), text.as_str()),
        Some(Block::Paragraph(text)) => return text.split_inclusive(". ").next().unwrap_or_default().trim().to_owned(),
        other => panic!("the report starts with {other:?}"),
    };
    let finding = blocks.clone().find_map(|block| match block {
        Block::Statement { tag, text, .. } => Some(format!(" [{tag}] {text}")),
        _ => None,
    });
    let command = blocks.find_map(|block| match block {
        Block::Commands(commands) => commands.first(),
        _ => None,
    });
    let command = command.map(|it| format!("\n    {}$ {}", it.node.as_deref().unwrap_or_default(), it.command));
    format!("{severity}{headline}{}{}", finding.unwrap_or_default().trim_end(), command.unwrap_or_default())
}

/// Compares each area with its snapshot, and reports all that differ.
fn assert_snapshots(prefix: &str, areas: BTreeMap<String, Vec<String>>) {
    let differs = |(area, lines): &(String, Vec<String>)| {
        let compare = || {
            insta::with_settings!({ snapshot_path => "../snapshots/first_answers", prepend_module_to_snapshot => false, omit_expression => true }, {
                insta::assert_snapshot!(format!("{prefix}-{area}"), lines.join("\n"));
            });
        };
        std::panic::catch_unwind(compare).is_err()
    };
    let changed: Vec<String> = areas.into_iter().filter(|it| !it.1.is_empty()).filter(differs).map(|(area, _)| area).collect();
    assert!(changed.is_empty(), "changed answers in {changed:?}");
}

fn sorted_files(folder: impl AsRef<std::path::Path>) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> = std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()).collect();
    paths.sort();
    paths
}

#[test]
fn rule_inputs() {
    let mut areas: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut faults = Vec::new();
    for folder in sorted_files("tests/rules") {
        let id = folder.file_name().unwrap().to_string_lossy();
        let area = RULE_AREAS.iter().find(|(_, words)| words.contains(&id.split('-').next().unwrap())).map_or("workloads", |it| it.0);
        let paths = sorted_files(&folder);
        for (path, blocks) in parallel::map(&paths, |path| (path, report(&fixture(path).0))) {
            let name = path.file_stem().unwrap().to_string_lossy();
            faults.extend(breaches(&blocks).iter().map(|it| format!("{id}/{name}: {it}")));
            areas.entry(area.to_owned()).or_default().push(format!("{id}/{name}: {}", first_answer(&blocks)));
        }
    }
    assert_snapshots("rules", areas);
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn catalogue_samples() {
    let mut answers: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut faults = Vec::new();
    for (area, entries) in areas() {
        let lines = answers.entry(area).or_default();
        let samples = entries.iter().flat_map(|entry| entry.samples.iter().map(move |sample| (entry, sample)));
        for (entry, sample, blocks) in parallel::map(samples, |(entry, sample)| (entry, sample, report(sample))) {
            let id = &entry.id;
            let anchors = entry.patterns.iter().map(|it| anchor(it.clone().leak()).to_lowercase());
            let decisive: Vec<String> = anchors.filter(|it| sample.to_lowercase().contains(it)).collect();
            if loses_decisive_words(&blocks, &decisive) {
                faults.push(format!("{id}: the quote has lost {decisive:?}"));
            }
            faults.extend(breaches(&blocks).iter().map(|it| format!("{id}: {it}")));
            lines.push(format!("{id}: {}", first_answer(&blocks)));
        }
    }
    assert_snapshots("catalogue", answers);
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn wording_errors_are_recognised() {
    for (text, expected) in [
        ("The kubelet on NODE is stopped", Some("a placeholder in a sentence")),
        ("Run `kubectl uncordon NODE`", None),
        ("the NODE column", None),
        ("1 pods are Pending", Some("a plural after 1")),
        ("Not recognised (1 lines)", Some("a plural after 1")),
        ("21 pods are Pending, 0 of 1 nodes fit", None),
        ("web-7d4b9c6f5d-2x4kz is crash-looping", Some("a pod hash in a title")),
        ("Service cart: its selector", Some("a stock caption")),
        ("web cannot connect:", Some("a title that breaks off")),
        ("web cannot reach the", Some("a title that breaks off")),
    ] {
        assert_eq!(breach(text, true), expected, "{text}");
    }
    let step = Block::Item { depth: 0, text: "web is crash-looping".to_owned() };
    assert_eq!(breaches(&[step.clone(), step]), ["a step that repeats its predecessor: web is crash-looping"]);
}
