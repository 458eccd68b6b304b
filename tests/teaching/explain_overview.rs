//! The overview of the lesson's cluster, with all outputs and with some missing.

use porthole_explain::overview::{Fact, overview};

use crate::support::seed::{SEED, report};

fn facts_of(names: &[&str]) -> Vec<Fact> {
    overview(&report(names).cluster)
}

fn english(facts: &[Fact]) -> Vec<(&str, &str, bool)> {
    facts.iter().map(|fact| (fact.label.en.as_str(), fact.value.en.as_str(), fact.inferred)).collect()
}

#[test]
fn the_facts_of_the_lesson() {
    let facts = facts_of(&SEED);
    assert_eq!(
        english(&facts),
        [
            ("Nodes", "3 control plane, 0 workers", false),
            ("Pods in the text", "26", false),
            ("Kubernetes", "v1.25.16", false),
            ("API address", "https://k8s.sangfor.novalocal:8443", false),
            ("Pod network", "Calico", true),
            ("Container runtime", "docker", false),
            ("Installed with", "kubeadm", false),
            ("Storage", "open-local", false),
            ("Captured", "2025-11-20 03:21:31 UTC or later", false),
        ]
    );
    for fact in &facts {
        assert!(!fact.label.zh.is_empty() && !fact.value.zh.is_empty(), "{fact:?}");
        assert_eq!(fact.span.is_none(), fact.label.en == "Pods in the text", "{fact:?}");
        assert!(!fact.inferred || !fact.sign.en.is_empty() && !fact.sign.zh.is_empty(), "a conclusion names its sign: {fact:?}");
    }
}

#[test]
fn missing_outputs_give_no_facts() {
    assert_eq!(facts_of(&[]), []);
    let nodes = facts_of(&["get-nodes-wide"]);
    assert!(nodes.iter().all(|fact| !["Pods in the text", "API address", "Pod network"].contains(&fact.label.en.as_str())), "{nodes:?}");
    assert_eq!(english(&facts_of(&["cluster-info"])).len(), 1);
}
