//! What a user reads first for every rule input and every catalogue sample, through the whole pipeline and the terminal's report.
//! `INSTA_UPDATE=always` rewrites the snapshots; read the difference before you commit it.

use std::collections::BTreeMap;
use std::path::PathBuf;

use porthole::i18n::Lang;
use porthole::session::Session;
use porthole::share::compose::summary::summary;
use porthole::share::document::Block;
use porthole::share::line::Line;

use crate::support::catalogue::areas;
use crate::support::fixture::fixture;

/// The snapshot file of a rule, by the first word of its id. All others are in `workloads`.
const RULE_AREAS: &[(&str, &[&str])] = &[
    ("control-plane", &["apiserver", "apiservice", "componentstatuses", "controlplane", "etcd", "kcm", "leader", "readyz", "scheduler"]),
    ("access", &["client", "csr", "kubeadm", "kubectl", "priority", "rbac", "scope", "skew", "unknown", "version", "webhook"]),
    ("nodes", &["cap", "conntrack", "inotify", "k3s", "kubelet", "node", "openshift", "runtime"]),
    ("network", &["bgp", "cni", "coredns", "flannel", "ingress", "kube", "netpol", "svc"]),
    ("storage", &["csi", "mount", "pv", "pvc", "snapshot", "storageclass", "volume"]),
    ("scheduling", &["extended", "hostport", "limitrange", "pdb", "quota", "sched"]),
];

/// `Critical [crashloop · certain] web-1 keeps crashing`, and the first command on a second line.
fn first_answer(text: &str) -> String {
    let mut session = Session::default();
    session.add("paste", text.as_bytes().to_vec());
    let report = session.analyze();
    let quote = |span| {
        let (source, number, text) = session.line_text(span);
        Line { source, number, text }
    };
    let (blocks, _) = summary(&report, Lang::En, &quote);
    let mut blocks = blocks.iter().skip_while(|block| matches!(block, Block::Title(_)));
    let (severity, headline) = match blocks.next() {
        Some(Block::Heading { severity, text }) => (severity.map(|it| format!("{it:?} ")).unwrap_or_default(), text.as_str()),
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
            insta::with_settings!({ snapshot_path => "snapshots/first_answers", prepend_module_to_snapshot => false, omit_expression => true }, {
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
fn of_rule_inputs() {
    let mut areas: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for folder in sorted_files("tests/rules") {
        let id = folder.file_name().unwrap().to_string_lossy();
        let area = RULE_AREAS.iter().find(|(_, words)| words.contains(&id.split('-').next().unwrap())).map_or("workloads", |it| it.0);
        for path in sorted_files(&folder) {
            let name = path.file_stem().unwrap().to_string_lossy();
            areas.entry(area.to_owned()).or_default().push(format!("{id}/{name}: {}", first_answer(&fixture(&path).0)));
        }
    }
    assert_snapshots("rules", areas);
}

#[test]
fn of_catalogue_samples() {
    let answers = areas().into_iter().map(|(area, entries)| {
        let samples = entries.iter().flat_map(|entry| entry.samples.iter().map(move |sample| (&entry.id, sample)));
        (area, samples.map(|(id, sample)| format!("{id}: {}", first_answer(sample))).collect())
    });
    assert_snapshots("catalogue", answers.collect());
}
