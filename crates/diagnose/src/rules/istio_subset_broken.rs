//! A `VirtualService` sends traffic to a subset that is not defined, or that has no pods.
//! Source: istio.io, reference of `DestinationRule`; istio, `ResolveShortnameToFQDN`.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::strings::truncate;
use porthole_model::graph::{closest, is_similar};
use porthole_model::query::pods::list_names;
use porthole_model::spec::{Node, Selector, may_be_same_namespace};

use crate::families::wiring::{describe, described, is_unchosen};
use crate::prelude::*;
use crate::texts::rules_istio_subset_broken as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get virtualservices,destinationrules,svc,deploy -o yaml",
    depth: Depth::Cause,
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut by_host: BTreeMap<&str, Vec<(Option<&str>, &Spec)>> = BTreeMap::new();
    for rule in input.graph.of_kind("DestinationRule") {
        // A rule for a wildcard or an unknown host may define the subsets of any host.
        let (namespace, name) = host_of(rule, rule.root.get("spec")).filter(|it| !it.1.starts_with('*')).unwrap_or((None, "*"));
        by_host.entry(name).or_default().push((namespace, rule));
    }
    let general: BTreeSet<&str> = by_host.get("*").into_iter().flatten().flat_map(|it| names(it.1)).collect();
    let mut seen = BTreeSet::new();
    let mut found = Vec::new();
    for route in input.graph.of_kind("VirtualService").iter().filter(|it| it.is_complete() && !is_unchosen(input, it)) {
        for destination in destinations(route) {
            let (Some((namespace, host)), Some(field)) = (host_of(route, Some(destination)), destination.get("subset")) else { continue };
            let Some(name) = field.literal().filter(|it| !it.is_empty() && !general.contains(it)) else { continue };
            let beside = by_host.get(host).into_iter().flatten().filter(|it| may_be_same_namespace(it.0, namespace));
            let rules: Vec<&Spec> = beside.map(|it| it.1).collect();
            let is_known = |it: &&Spec| it.is_complete() && !it.root.at("spec.subsets").is_some_and(Node::has_placeholder);
            if !rules.iter().all(is_known) {
                continue;
            }
            match rules.iter().copied().find(|it| names(it).contains(&name)) {
                None if seen.insert((&route.id, host, name)) => found.extend(rules.first().map(|rule| undefined(route, field, name, rule))),
                Some(rule) if seen.insert((&rule.id, host, name)) => {
                    let service = input.graph.find("Service", namespace, host);
                    found.extend(service.and_then(|service| without_pods(input, rule, name, service)));
                }
                _ => {}
            }
        }
    }
    found
}

/// The destinations that get traffic or a copy of it.
fn destinations(route: &Spec) -> Vec<&Node> {
    let weighted = route.root.select("spec.http|tcp|tls.*.route").into_iter().flat_map(|list| {
        let is_alone = list.children().len() == 1;
        list.children().iter().filter(move |it| is_alone || it.get("weight").is_some_and(|weight| weight.int() != Some(0)))
    });
    let mirrors = route.root.select("spec.http.*.mirror").into_iter().chain(route.root.select("spec.http.*.mirrors.*.destination"));
    weighted.filter_map(|it| it.get("destination")).chain(mirrors).collect()
}

/// The namespace and name of the Service in the `host` of a map. Any other host with a dot is taken as it is.
fn host_of<'a>(holder: &'a Spec, map: Option<&'a Node>) -> Option<(Option<&'a str>, &'a str)> {
    let host = map?.get("host")?.literal()?;
    let labels: Vec<&str> = host.split('.').collect();
    Some(match *labels.as_slice() {
        [name] => (holder.namespace(), name),
        [name, namespace, "svc", ..] => (Some(namespace), name),
        _ => (None, host),
    })
}

fn names(rule: &Spec) -> Vec<&str> {
    rule.root.select("spec.subsets.*.name").into_iter().filter_map(Node::text).collect()
}

fn undefined(route: &Spec, field: &Node, name: &str, rule: &Spec) -> Candidate {
    let defined = names(rule);
    let edit = closest(name, defined.iter().copied()).and_then(|it| Edit::set(route, field, it));
    let place = rule.root.select("spec.subsets.*.name").first().map_or(rule.span, |it| it.span);
    let fix = if defined.is_empty() {
        say!(fix_add_subset_subsets)
    } else {
        say!(fix_add_subset_use, defined = truncate(&list_names(defined.iter().copied()), 80))
    };
    Candidate::warning(say!(title_virtualservice_uses, route = route.name(), name = truncate(name, 80), rule = rule.name()))
        .likely()
        .about(&route.id)
        .also(vec![rule.id.clone()])
        .why(say!(why_envoy_no))
        .fix(fix)
        .run(describe(&rule.id, say!(shows_defined_subsets)))
        .proof(Proof::new(field.span, say!(note_referenced_subset)).and(place, say!(note_destinationrule_host)).with_edit(edit))
}

/// The subset selects none of the Service's workloads, while one of them is in no subset.
fn without_pods(cluster: &Cluster, rule: &Spec, name: &str, service: &Spec) -> Option<Candidate> {
    let subset = rule.root.select("spec.subsets.*").into_iter().find(|it| it.text_at("name") == Some(name))?;
    let wanted = subset.get("labels")?;
    let workloads = cluster.graph.selected_workloads(cluster, &service.id);
    let selects = |labels: &Node, workload: &Spec| Selector::new(labels).matches_node(workload.pod_labels());
    // Istio and the controllers of workloads add such labels later.
    let is_added = wanted
        .children()
        .iter()
        .any(|it| ["istio.io/", "kubernetes.io/pod", "topology.", "-hash"].iter().any(|part| it.key.contains(part)));
    let is_unknown = |it: &Spec| !it.is_complete() || it.pod_labels().is_none_or(Node::has_placeholder);
    if is_added || workloads.iter().any(|it| is_unknown(it) || selects(wanted, it)) {
        return None;
    }
    let all = rule.root.select("spec.subsets.*.labels");
    let mut loose = workloads.iter().copied().filter(|it| !all.iter().any(|labels| selects(labels, it)));
    let workload = loose.find(|it| is_counterpart(name, wanted, it, workloads.len() == 1))?;
    let labels = workload.pod_labels()?;
    let differing = wanted.children().iter().find(|it| labels.get(&it.key).and_then(Node::text) != it.text())?;
    let actual = labels.get(&differing.key);
    Some(
        Candidate::warning(say!(
            title_subset_destinationrule,
            name = truncate(name, 80),
            rule = rule.name(),
            wanted = truncate(&wanted.printed_labels(), 80),
            workload = described(&workload.id),
            labels = truncate(&labels.printed_labels(), 80)
        ))
        .likely()
        .about(&rule.id)
        .also(vec![workload.id.clone(), service.id.clone()])
        .why(say!(why_virtualservice_sends))
        .fix(say!(fix_make_subset))
        .run(command!("kubectl get pods{of} --show-labels", of = namespace_flag(&workload.id)).suggest(say!(shows_any_pod)))
        .proof(Proof::new(differing.span, say!(note_label_subset)).and(actual.unwrap_or(labels).span, say!(note_pod_labels))),
    )
}

/// Whether a subset evidently means this workload: by its name, by a label that is nearly right, or because the only one lacks the keys.
fn is_counterpart(name: &str, wanted: &Node, workload: &Spec, is_alone: bool) -> bool {
    let Some(labels) = workload.pod_labels() else { return false };
    let is_nearly = |pair: &Node| {
        let value = pair.text().unwrap_or_default();
        labels.children().iter().any(|it| {
            let own = it.text().unwrap_or_default();
            let is_alike = is_similar(own, value) || own.trim_start_matches('v') == value.trim_start_matches('v');
            if it.key == pair.key { is_alike } else { own == value }
        })
    };
    workload.name().strip_suffix(name).is_some_and(|it| it.ends_with('-'))
        || wanted.children().iter().all(is_nearly)
        || is_alone && wanted.children().iter().all(|it| labels.get(&it.key).is_none())
}
