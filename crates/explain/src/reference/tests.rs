//! Tests for lookup, search and term links in the reference.

use std::collections::BTreeSet;

use super::entry::entry;
use super::terms::linked;
use super::*;
use crate::prose;

#[test]
fn every_topic_has_an_entry_at_its_address() {
    let mut ids = BTreeSet::new();
    for it in topics() {
        assert!(it.id.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-'), "{}", it.id);
        assert!(ids.insert(&it.id), "{} is there twice", it.id);
        let found = entry(&it.id);
        assert_eq!(found.as_ref().map(|it| it.id), Some(it.id.as_str()));
        assert!(found.is_some_and(|it| it.article.is_some() || !it.notes.is_empty()), "{}", it.id);
    }
    for group in Group::LISTED {
        assert!(topics().iter().any(|it| it.group == group), "{group:?}");
        prose::check("group", group.name().en(), group.name().zh());
    }
}

#[test]
fn every_article_is_listed() {
    for it in ARTICLES {
        assert!(topics().iter().any(|topic| topic.article == Some(it)), "{}", it.id);
    }
}

#[test]
fn a_name_may_be_written_in_many_ways() {
    for (written, id) in [
        ("etcd", "etcd"),
        ("OOMKilled", "oomkilled"),
        ("oom killed", "oomkilled"),
        ("exit-137", "exit-137"),
        ("Exit Code 137", "exit-137"),
        ("退出码137", "exit-137"),
        ("污点", "taint"),
        ("Static_Pod", "static-pod"),
        ("静态 Pod", "static-pod"),
        ("api server", "kube-apiserver"),
        ("集群 DNS", "dns"),
        ("container runtime", "container-runtime"),
        ("pvc", "persistentvolumeclaim"),
        ("deploy", "deployment"),
        ("--audit-log-path", "audit-log-path"),
        ("etcd quorum lost", "etcd-quorum-lost"),
        ("init:n/m", "init-n-m"),
    ] {
        assert_eq!(topic(written).map(|it| it.id.as_str()), Some(id), "{written}");
    }
    assert_eq!(topic("no such thing"), None);
    for composed in ["Init:2/3", "exit-135", "137", "maxPods", "kubelet --config", "kube-dns"] {
        assert!(entry(composed).is_some(), "{composed}");
    }
    assert_eq!(entry("exit-1").map(|it| it.notes.len()), Some(1), "signal 1 is something else");
    assert_eq!(entry("no such thing"), None);
}

#[test]
fn what_is_typed_finds_entries() {
    let first = |query: &str| search(query, 8).into_iter().next().map(|it| it.id);
    for (query, id) in [
        ("etcd", "etcd"),
        ("oom", "oomkilled"),
        ("137", "exit-137"),
        ("crashloop", "crashloopbackoff"),
        ("静态", "static-pod"),
        ("taint", "taint"),
        ("502", "502-bad-gateway"),
        ("ndots", "ndots"),
        ("gateway api", "gateway-api"),
        ("audit-log-p", "audit-log-path"),
        ("audit logs never deleted", "apiserver-audit-no-rotation"),
    ] {
        assert_eq!(first(query).as_deref(), Some(id), "{query}");
    }
    let hits = search("Error: configmap \"app-config\" not found", 8);
    assert_eq!(hits.first().map(|it| it.group), Some(Group::Messages));
    assert!(hits.first().is_some_and(|it| entry(&it.id).is_some_and(|found| found.name == it.name)));
    assert_eq!(search("", 8), []);
    assert_eq!(search("no such thing at all", 8), []);
    assert_eq!(search("pod", 5).len(), 5);
}

#[test]
fn a_typo_leads_to_what_was_meant() {
    for (query, id) in [("crashlop", "crashloopbackoff"), ("kubelte", "kubelet"), ("OOMKiled", "oomkilled"), ("what is a taint", "taint")] {
        assert_eq!(near(query).first().map(|it| it.id.as_str()), Some(id), "{query}");
    }
    for query in ["", "501", "zzzzzzzz"] {
        assert!(near(query).is_empty(), "{query}");
    }
}

#[test]
fn oom_killed_is_explained_once_and_has_a_sample() {
    let found = entry("OOMKilled").unwrap();
    assert!(found.article.is_some() && found.notes.is_empty());
    assert!(found.sample().is_some_and(|it| it.contains("137")));
}

#[test]
fn the_first_mention_of_a_term_is_a_link() {
    let links = |text: &str, own: &'static str| {
        let mut seen = vec![own];
        let pieces = linked(text, &mut seen);
        assert_eq!(pieces.iter().map(|it| it.0).collect::<String>(), text);
        pieces.into_iter().filter_map(|(text, id)| Some([text, id?].join(":"))).collect::<Vec<_>>()
    };
    assert_eq!(links("Pods on a node: each Pod has one. Nodes differ.", ""), ["Pods:pod", "node:node"]);
    assert_eq!(links("A static Pod, not a Pod", ""), ["static Pod:static-pod", "Pod:pod"]);
    assert_eq!(links("kubelet 管理静态 Pod，不在节点上的除外", "kubelet"), ["静态 Pod:static-pod", "节点:node"]);
    assert_eq!(links("etcd, kube-etcd, /etcd, etcd2 and etcd.", "etcd"), Vec::<String>::new());
    assert_eq!(links("The job runs. Running pods are podded.", ""), Vec::<String>::new());
    assert_eq!(links("The reason is OOMKilled.", ""), ["OOMKilled:oomkilled"]);
}

#[test]
fn no_text_links_to_nothing() {
    for article in ARTICLES {
        for text in [article.what, article.without, article.check] {
            for (_, id) in [text.en(), text.zh()].into_iter().flat_map(|it| linked(it, &mut Vec::new())) {
                assert!(id.is_none_or(|id| topic(id).is_some()), "{}: {id:?}", article.id);
            }
        }
    }
}
