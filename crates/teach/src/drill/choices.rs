//! The causes to choose from. The wrong ones come from the same family as the right one, and no choice names an object or a value.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::template::{fill, slots};
use porthole_catalogue::entries::{entries, entry};
use porthole_catalogue::entry::Entry;
use porthole_catalogue::schema::Role;
use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::rules::RULES;
use porthole_read::ingest::link_format::fnv_1a;

/// The id of a rule or a catalogue entry, and its text.
pub(super) type Choice = (&'static str, Phrase);

/// The id of the choice for a cluster without a fault.
pub(super) const NOTHING: &str = "";

/// The id of a correct choice that does not come from a rule.
pub(super) const OWN: &str = "own";

/// The id of a symptom that does not come from a rule.
pub(super) const SYMPTOM: &str = "symptom";

/// Number of answer choices.
const CHOICES: usize = 6;

/// Number of wrong choices taken from the catalogue.
const MAX_SIBLINGS: usize = 3;

const PODS: &str = "exit-137-oom liveness-failing image-pull config-error mount-missing-secret-cm exec-format-error rbac-forbidden-app";
const NODES: &str = "node-unknown-lost-heartbeat node-disk-pressure node-memory-pressure node-runtime-down node-cni-not-initialised \
    node-internal-ip-duplicate node-pid-pressure";
const SERVICES: &str = "svc-selector-no-pods svc-targetport-mismatch svc-scaled-to-zero svc-protocol-mismatch ingress-backend-missing \
    ingress-class-missing netpol-blocks-call";

/// For each family: the first words of the ids that belong to it, and the rules that serve as its wrong choices.
const FAMILIES: [(&str, &str); 9] = [
    (
        "coredns dns netpol cni bgp kube",
        "netpol-blocks-dns netpol-service-address coredns-loop coredns-not-ready kube-proxy-missing-on-node cni-agent-missing-on-node",
    ),
    ("svc ingress route gateway istio", SERVICES),
    ("call", "netpol-blocks-call netpol-blocks-dns svc-targetport-mismatch svc-selector-no-pods coredns-not-ready"),
    (
        "pvc pv volume claim csi snapshot storageclass",
        "pvc-pending-class-missing pvc-pending-no-class pvc-provisioner-absent volume-multi-attach sched-volume-node-affinity \
        csi-node-plugin-missing-on-node pvc-lost",
    ),
    (
        "sched quota limitrange hostport extended rs",
        "sched-insufficient sched-untolerated-taint sched-node-selector-none sched-anti-affinity-replicas-gt-nodes quota-exceeded \
        limitrange-violation hostport-conflict",
    ),
    ("pdb deletion namespace webhook", "pdb-blocks-drain deletion-waits webhook-backend-down volume-terminating-stuck node-runtime-down"),
    (
        "etcd apiserver controlplane kcm scheduler static leader",
        "etcd-cert-expired etcd-member-missing etcd-nospace-alarm etcd-data-corrupt etcd-clock-drift apiserver-cert-expired \
        apiserver-flag-file-not-mounted",
    ),
    ("node kubelet restarts", NODES),
    ("rbac", "rbac-forbidden-app pod-api-unreachable mount-missing-secret-cm probe-port-undeclared netpol-blocks-dns config-error"),
];

/// Pairs of a cause and a wrong choice that would be partly true for that cause.
const OVERLAPS: [(&str, &str); 3] = [
    ("svc-scaled-to-zero", "svc-selector-no-pods"),
    ("sched-insufficient", "sched-untolerated-taint"),
    ("sched-request-exceeds-largest-node", "sched-insufficient"),
];

/// The input for generating choices.
pub(super) struct Facts<'a> {
    /// The cause; `None` in a healthy cluster.
    pub root: Option<&'a Finding>,
    /// The cause or, in a healthy cluster, what looks suspicious. It decides the family.
    pub clue: Option<&'a Finding>,
    /// The correct choice, if the first finding is only a symptom.
    pub behind_symptom: Option<Phrase>,
    /// The effects of the cause.
    pub effects: Vec<&'a Finding>,
    /// All findings. None of them may be a wrong choice.
    pub findings: &'a [Finding],
    /// Varies the wrong choices from drill to drill.
    pub seed: usize,
}

/// The choices in alphabetical order. Rules from `common` fill the gap if the family is too small.
pub(super) fn choices(facts: &Facts<'_>, common: &[&'static str]) -> Vec<Choice> {
    let mut all = vec![(NOTHING, phrase!("Nothing in the cluster is broken.", "集群没有故障。"))];
    let id = if facts.behind_symptom.is_some() { SYMPTOM } else { OWN };
    all.extend(facts.root.map(|it| summary(&it.rule).unwrap_or_else(|| (id, own_text(it)))));
    all.extend(facts.behind_symptom.clone().map(|text| (OWN, text)));
    let cause = facts.root.map_or(NOTHING, |it| it.rule.as_str());
    let is_false = |id: &str| facts.findings.iter().all(|it| it.rule != id) && OVERLAPS.iter().all(|it| it.0 != cause || it.1 != id);
    let shuffled = |mut ids: Vec<&'static str>| {
        ids.retain(|id| is_false(id));
        ids.order_by_key(|id| fnv_1a(facts.seed.to_le_bytes().into_iter().take(4).chain(id.bytes())));
        ids.into_iter().filter_map(summary)
    };
    let effect = facts.effects.iter().find_map(|it| summary(&it.rule));
    let related = siblings(cause).into_iter().filter(|it| is_false(it.id)).take(MAX_SIBLINGS).map(|it| (it.id, generic_title(it)));
    let family = shuffled(facts.clue.map_or(PODS, family_of).split(' ').collect());
    for it in effect.into_iter().chain(related).chain(family).chain(shuffled(common.to_vec())) {
        if all.len() < CHOICES && all.iter().all(|have| have.0 != it.0 && have.1.en != it.1.en) {
            all.push(it);
        }
    }
    all.order_by(|a, b| a.1.en.cmp(&b.1.en));
    all
}

fn summary(id: &str) -> Option<Choice> {
    RULES.iter().find(|it| it.id == id).map(|it| (it.id, it.summary.phrase()))
}

fn first_word(id: &str) -> &str {
    id.split('-').next().unwrap_or_default()
}

/// The wrong choices for a finding, by its id or else by the kind of its subject.
fn family_of(finding: &Finding) -> &'static str {
    let word = first_word(&finding.rule);
    let by_kind = match finding.subject.kind {
        Kind::Node => NODES,
        Kind::Service | Kind::Ingress => SERVICES,
        _ => PODS,
    };
    FAMILIES.iter().find(|(words, _)| words.split(' ').any(|it| it == word)).map_or(by_kind, |(_, rules)| *rules)
}

/// Other causes in the catalogue about the same program, the nearest first; none if `id` is a rule.
fn siblings(id: &str) -> Vec<&'static Entry> {
    let Some(own) = entries().iter().position(|it| it.id == id).filter(|_| summary(id).is_none()) else { return Vec::new() };
    let is_sibling = |it: &Entry| first_word(it.id) == first_word(id) && it.role() == Role::Cause && !it.en.title.is_empty();
    let mut all: Vec<(usize, &'static Entry)> = entries().iter().enumerate().filter(|(at, it)| *at != own && is_sibling(it)).collect();
    all.order_by_key(|(at, _)| at.abs_diff(own));
    all.into_iter().map(|(_, it)| it).collect()
}

/// The choice text for a cause that does not come from a rule.
fn own_text(finding: &Finding) -> Phrase {
    if let Some(it) = entry(&finding.rule).filter(|it| !it.en.title.is_empty()) {
        return generic_title(it);
    }
    // Drop the object name at the start of the title.
    let (en, zh) = (finding.title.en.as_str(), finding.title.zh.as_str());
    sentence(en.split_once(": ").map_or(en, |it| it.1), zh.split_once('：').map_or(zh, |it| it.1))
}

/// The title of a catalogue entry without the values from the text.
fn generic_title(it: &Entry) -> Phrase {
    sentence(&without_values(it.en.title), &without_values(it.zh.title))
}

/// Replaces each slot of a template with its default or an ellipsis, which is dropped at the end.
fn without_values(template: &str) -> String {
    let ellipsis = |name: &str| slots(template).any(|slot| slot == (name, false)).then(|| "…".to_owned());
    fill(template, &ellipsis).trim_end_matches(['…', ' ', ':', '：']).to_owned()
}

fn sentence(en: &str, zh: &str) -> Phrase {
    let mut letters = en.chars();
    let first = letters.next().map(|it| it.to_ascii_uppercase());
    Phrase { en: first.into_iter().chain(letters).chain(['.']).collect(), zh: format!("{zh}。") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn families_and_overlaps_name_rules() {
        let listed = FAMILIES.iter().map(|it| it.1).chain([PODS]).flat_map(|it| it.split(' '));
        for id in listed.chain(OVERLAPS.iter().flat_map(|it| [it.0, it.1])) {
            assert!(summary(id).is_some(), "{id}");
        }
    }

    #[test]
    fn values_are_left_out() {
        assert_eq!(without_values("the Corefile has a mistake: {reason}"), "the Corefile has a mistake");
        assert_eq!(without_values("{user} may not log in from {client|other hosts}"), "… may not log in from other hosts");
    }
}
