//! A `VirtualService` sends traffic to a subset that is not defined, or that has no pods.
//! Source: istio.io, reference of `DestinationRule`; istio, `ResolveShortnameToFQDN`.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::strings::truncate;
use crate::diagnose::families::wiring::{describe, described, is_unchosen};
use crate::diagnose::rule::prelude::*;
use crate::model::graph::{closest, is_similar};
use crate::model::query::pods::list_names;
use crate::model::spec::{Node, Selector, may_be_same_namespace};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A VirtualService uses a subset that is not defined or has no pods.", "VirtualService 使用的子集未定义或没有 Pod。"),
    needs: "kubectl get virtualservices,destinationrules,svc,deploy -o yaml",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut by_host: BTreeMap<&str, Vec<(Option<&str>, &Spec)>> = BTreeMap::new();
    for rule in cluster.graph.of_kind("DestinationRule") {
        // A rule for a wildcard or an unknown host may define the subsets of any host.
        let (namespace, name) = host_of(rule, rule.root.get("spec")).filter(|it| !it.1.starts_with('*')).unwrap_or((None, "*"));
        by_host.entry(name).or_default().push((namespace, rule));
    }
    let general: BTreeSet<&str> = by_host.get("*").into_iter().flatten().flat_map(|it| names(it.1)).collect();
    let mut seen = BTreeSet::new();
    let mut found = Vec::new();
    for route in cluster.graph.of_kind("VirtualService").iter().filter(|it| it.is_complete() && !is_unchosen(cluster, it)) {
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
                    let service = cluster.graph.find("Service", namespace, host);
                    found.extend(service.and_then(|service| without_pods(cluster, rule, name, service)));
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

fn undefined(route: &Spec, field: &Node, name: &str, rule: &Spec) -> Finding {
    let defined = names(rule);
    let edit = closest(name, defined.iter().copied()).and_then(|it| Edit::set(route, field, it));
    let place = rule.root.select("spec.subsets.*.name").first().map_or(rule.span, |it| it.span);
    let fix = if defined.is_empty() {
        phrase!("Add the subset to `subsets` in the DestinationRule.", "在 DestinationRule 的 `subsets` 中添加该子集。")
    } else {
        phrase!(
            "Add the subset to the DestinationRule, or use one that it defines: {defined}.",
            "在 DestinationRule 中添加该子集，或改用已定义的子集：{defined}。",
            defined = truncate(&list_names(defined.iter().copied()), 80)
        )
    };
    Finding::warning(phrase!(
        "VirtualService {route} uses subset {name}, which DestinationRule {rule} does not define",
        "VirtualService {route} 使用了子集 {name}，但 DestinationRule {rule} 没有定义它",
        route = route.name(),
        name = truncate(name, 80),
        rule = rule.name()
    ))
    .likely()
    .about(&route.id)
    .also(vec![rule.id.clone()])
    .why(phrase!(
        "Envoy has no cluster for an undefined subset. Requests routed to it fail with 503 and response flag NC, and mirrored \
        requests are dropped.",
        "Envoy 中没有与未定义子集对应的 cluster。路由到它的请求会得到 503（标志 NC），镜像请求则被丢弃。"
    ))
    .fix(fix)
    .run(describe(&rule.id, phrase!("the defined subsets", "它定义的子集")))
    .proof(
        Proof::new(field.span, phrase!("the referenced subset", "所使用的子集"))
            .and(place, phrase!("the DestinationRule for this host", "该主机的 DestinationRule"))
            .with_edit(edit),
    )
}

/// The subset selects none of the Service's workloads, while one of them is in no subset.
fn without_pods(cluster: &Cluster, rule: &Spec, name: &str, service: &Spec) -> Option<Finding> {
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
        Finding::warning(phrase!(
            "Subset {name} of DestinationRule {rule} selects {wanted}, but the pods of {workload} have {labels}",
            "DestinationRule {rule} 的子集 {name} 选择 {wanted}，但 {workload} 的 Pod 的标签是 {labels}",
            name = truncate(name, 80),
            rule = rule.name(),
            wanted = truncate(&wanted.printed_labels(), 80),
            workload = described(&workload.id),
            labels = truncate(&labels.printed_labels(), 80)
        ))
        .likely()
        .about(&rule.id)
        .also(vec![workload.id.clone(), service.id.clone()])
        .why(phrase!(
            "A VirtualService sends traffic to this subset, which has no endpoints. Those requests fail with 503 \"no healthy \
            upstream\".",
            "有 VirtualService 把流量发往该子集。它没有端点，因此这些请求会得到 503（no healthy upstream）。"
        ))
        .fix(phrase!("Make the subset's labels match the pod template's labels.", "让子集与 Pod 模板使用相同的标签。"))
        .run(
            command!("kubectl get pods{of} --show-labels", of = namespace_flag(&workload.id))
                .step(phrase!("whether any pod has the subset's labels", "是否有 Pod 带有该子集的标签")),
        )
        .proof(
            Proof::new(differing.span, phrase!("the label that the subset selects", "子集选择的标签"))
                .and(actual.unwrap_or(labels).span, phrase!("the pod labels", "Pod 的标签")),
        ),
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
