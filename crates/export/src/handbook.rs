//! Answers of `porthole rules` and `porthole explain`: rules, articles, glossary and flags.

use porthole_base::i18n::{Lang, Text};
use porthole_base::order::SharedSort;
use porthole_base::{phrase, text};
use porthole_diagnose::definition::Rule;
use porthole_diagnose::rules::RULES;
use porthole_explain::reference::entry::{CHECK, SHOWN_BY, WITHOUT, entry, needs};
use porthole_explain::reference::topics;

use crate::document::Block;

const RULE_LIST: Text = text!("What Porthole checks", "Porthole 检查的问题");
const RULES_ARE: Text = text!(
    "Each line gives a rule's id, what the rule detects and, in brackets, the output it needs.",
    "每一行依次是：规则的 id、检查的问题，括号中是能够显示该问题的输出。",
);

/// Each topic with the words that the ids of its rules begin with. The first has all other rules.
const TOPICS: [(Text, &str); 8] = [
    (text!("Pods and workloads", "Pod 与工作负载"), ""),
    (text!("Scheduling and quotas", "调度与配额"), "sched cap extended hostport limitrange pdb priority quota"),
    (
        text!("Services and networking", "服务与网络"),
        "bgp call cni coredns dns gateway ingress istio kube listens netpol requests route service svc",
    ),
    (text!("Storage", "存储"), "claim csi mount pv pvc snapshot storageclass volume"),
    (text!("Nodes", "节点"), "csr kubelet node runtime"),
    (
        text!("Control plane and access", "控制平面与访问"),
        "apiserver apiservice client componentstatuses controlplane etcd kcm kubeadm kubectl leader rbac readyz scheduler skew static unknown version webhook",
    ),
    (text!("Add-ons and operators", "附加组件与 Operator"), "argo certmanager metrics olm openshift resource"),
    (text!("Manifests", "清单文件"), "manifest reference selector spec"),
];

fn topic_of(rule: &Rule) -> usize {
    TOPICS.iter().position(|(_, words)| words.split(' ').any(|word| rule.id.split('-').next() == Some(word))).unwrap_or_default()
}

/// Every rule, by topic and id.
pub fn rules(lang: Lang) -> Vec<Block> {
    let mut rules: Vec<&Rule> = RULES.iter().collect();
    rules.order_by_key(|rule| rule.id);
    let item = |rule: &Rule| {
        let (summary, needs) = (rule.summary.get(lang), needs(rule));
        let line =
            phrase!("{id}: {summary} ({needs})", "{id}：{summary}（{needs}）", id = rule.id, summary = summary, needs = needs.get(lang));
        Block::Item { depth: 0, text: line.get(lang).to_owned() }
    };
    let mut blocks = vec![Block::Title(RULE_LIST.get(lang).to_owned()), Block::Paragraph(RULES_ARE.get(lang).to_owned())];
    for (at, (topic, _)) in TOPICS.iter().enumerate() {
        blocks.push(Block::Heading { severity: None, text: topic.get(lang).to_owned() });
        blocks.extend(rules.iter().copied().filter(|rule| topic_of(rule) == at).map(item));
    }
    blocks
}

/// The names that [`explain`] knows, to suggest one for a typo.
pub fn names() -> impl Iterator<Item = &'static str> {
    topics().iter().flat_map(|it| [it.name.en.as_str(), it.id.as_str()]).chain(RULES.iter().map(|rule| rule.id))
}

/// Everything about a component, kind, state, rule, message or flag; empty if the name is unknown.
pub fn explain(name: &str, lang: Lang) -> Vec<Block> {
    let Some(entry) = entry(name) else { return Vec::new() };
    let mut blocks = Vec::new();
    if let Some(it) = entry.article {
        blocks.push(Block::Title(it.name.get(lang).to_owned()));
        blocks.extend([it.what, it.picture].map(|it| Block::Paragraph(it.get(lang).to_owned())));
        for (label, text) in [(WITHOUT, it.without), (CHECK, it.check)] {
            blocks.extend([Block::Label(label.get(lang).to_owned()), Block::Paragraph(text.get(lang).to_owned())]);
        }
    }
    for note in entry.notes {
        blocks.push(Block::Heading { severity: None, text: note.heading().get(lang).to_owned() });
        blocks.extend(note.text.iter().map(|it| Block::Paragraph(it.get(lang).to_owned())));
        if !note.shown_by.is_empty() {
            blocks.push(Block::Label(SHOWN_BY.get(lang).to_owned()));
            blocks.extend(note.shown_by.iter().map(|it| Block::Item { depth: 0, text: it.get(lang).to_owned() }));
        }
    }
    blocks
}
