//! A `NetworkPolicy` blocks a call that a workload declares, or a client that it was evidently written for.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::strings::truncate;
use porthole_model::graph::{self, Block, Direction, End, Miss, Policies, Port, Relation, State, Verdict, is_sibling, is_similar};
use porthole_model::query::pods::pod_reason;
use porthole_model::spec::{Node, Selector};

use crate::families::log_findings::worst_line;
use crate::families::wiring::{is_unchosen, is_working};
use crate::prelude::*;
use crate::reach::wording::{allows_instead, nearest_line};
use crate::texts::rules_netpol_blocks_call as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "the manifests of both workloads, the Service and the NetworkPolicies",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    site: &[Site::Pod, Site::Service],
    check: findings,
    ..Rule::DEFAULT
};

/// Among more workloads in a namespace than this, no client is evident.
const MAX_CANDIDATES: usize = 50;

/// A call that no pod behind the Service receives.
struct Blocked<'a> {
    reference: &'a graph::Reference,
    caller: End<'a>,
    callee: End<'a>,
    port: Port<'a>,
    block: Block<'a>,
}

fn findings(input: &Input<'_>) -> Vec<Candidate> {
    if Policies::all(input).next().is_none() {
        return Vec::new();
    }
    let policies = Policies::new(input);
    let mut backends = BTreeMap::new();
    let mut found: Vec<Candidate> = Vec::new();
    for reference in input.graph.references().iter().filter(|it| it.relation == Relation::Calls && it.state == State::Resolved) {
        let Some(service) = reference.targets.first().and_then(|id| input.graph.spec(id)) else { continue };
        let callees: &Vec<End<'_>> = backends.entry(&service.id).or_insert_with(|| End::all_selected(input, &service.id));
        found.extend(blocked(input, &policies, reference, service, callees).and_then(|it| blocked_call(input, &it)));
    }
    let mut by_namespace: BTreeMap<Option<&str>, Vec<End<'_>>> = BTreeMap::new();
    for workload in input.graph.workloads() {
        by_namespace.entry(workload.namespace()).or_default().push(End::new(input, &workload.id));
    }
    let reported: BTreeSet<ObjectRef> = found.iter().map(|it| it.subject.clone()).collect();
    for policy in Policies::all(input).filter(|it| !reported.contains(&it.id) && !is_unchosen(input, it)) {
        let beside = by_namespace.get(&policy.namespace()).filter(|it| it.len() <= MAX_CANDIDATES);
        found.extend(beside.and_then(|it| missed_client(input, &policies, policy, it)));
    }
    found
}

fn blocked<'a>(
    cluster: &'a Cluster,
    policies: &Policies<'a>,
    reference: &'a graph::Reference,
    service: &'a Spec,
    callees: &[End<'a>],
) -> Option<Blocked<'a>> {
    let caller = End::new(cluster, &reference.from);
    let written = reference.port.as_ref().and_then(Node::literal);
    let mut service_ports = service.service_ports();
    service_ports.retain(|it| written.is_none_or(|port| it.is(port)));
    let mut first = None;
    for callee in callees {
        let mut ports: Vec<Port<'a>> = service_ports.iter().map(|it| callee.port_behind(service, it)).collect();
        if ports.is_empty() {
            ports.push(callee.port(written?, "TCP"));
        }
        // A workload often has its own address in a variable, only to announce it.
        if callee.id == caller.id {
            return None;
        }
        for port in ports {
            let verdicts = [Direction::Egress, Direction::Ingress].map(|direction| policies.check(direction, &caller, callee, port));
            let blocks = verdicts.into_iter().filter_map(|it| if let Verdict::Blocked(block) = it { Some(block) } else { None });
            let block = blocks.min_by_key(|it| matches!(it.miss, Miss::NoRules))?;
            first = first.or(Some((callee, port, block)));
        }
    }
    let (callee, port, block) = first?;
    Some(Blocked { reference, caller, callee: callee.clone(), port, block })
}

/// Whether a pod has started, and is not ready or logs an error.
fn is_failing(input: &Input<'_>, pod: &Pod) -> bool {
    let has_started = pod.state().has_run() || pod_reason(pod).contains('/');
    has_started && pod.is_well() == Some(false) || worst_line(input, &pod.id).is_some()
}

fn blocked_call(input: &Input<'_>, call: &Blocked<'_>) -> Option<Candidate> {
    let Blocked { reference, caller, callee, port, block } = call;
    let (from, to, policy) = (caller.id?, callee.id?, block.policy);
    // A lone deny-all is usually pasted without the policies that open it again.
    let is_doubtful =
        matches!(block.miss, Miss::NoRules) || is_unchosen(input, policy) || caller.spec.is_some_and(|it| is_working(input, it));
    let fails = caller.pods.iter().any(|it| is_failing(input, it));
    // A chart's test pod is no part of the application, and runs only on request.
    if !fails && caller.spec.and_then(|spec| spec.annotation("helm.sh/hook")?.text()).is_some_and(|hook| hook.starts_with("test")) {
        return None;
    }
    let is_harmful = !is_doubtful || fails;
    let title = say!(title_networkpolicy_blocks, policy = policy.name(), from = from.name, to = to.name, port);
    let peer = if block.direction == Direction::Ingress { caller } else { callee };
    let (fix, edit) = fix(input, call, peer, &from.name, &to.name);
    let mut proof =
        Proof::new(nearest_line(block), say!(note_policy_not)).and(reference.field.span, say!(note_calls_address, from = from.name));
    if let Some(label) =
        peer.spec.and_then(Spec::pod_labels).and_then(|it| it.children().first()).filter(|_| matches!(block.miss, Miss::Peer(_)))
    {
        proof = proof.and(label.span, say!(note_labels_pods));
    }
    let finding = Candidate::with_severity(if is_harmful { Severity::Warning } else { Severity::Info }, title)
        .likely()
        .about(&policy.id)
        .also(vec![from.clone(), to.clone()])
        .calls(from, &reference.wanted)
        .why(say!(why_connections_service, instead = allows_instead(block), from = from.name, service = reference.wanted.name))
        .fix(fix)
        .run(list_policies(policy))
        .proof(proof.with_edit(edit));
    Some(finding)
}

fn fix(cluster: &Cluster, call: &Blocked<'_>, peer: &End<'_>, from: &str, to: &str) -> (Wording, Option<Edit>) {
    let Blocked { reference, port, block, .. } = call;
    if let (Miss::Port(item), Some(number)) = (block.miss, port.number)
        && let Some(field) = item.get("port").filter(|it| it.int().is_some_and(|own| own != number))
        && field.int() == reference.port.as_ref().and_then(Node::int)
    {
        let fix = say!(fix_allow_port, number);
        let servers = cluster.graph.selected_workloads(cluster, &block.policy.id).into_iter().chain(call.callee.spec);
        if servers.flat_map(Spec::container_ports).any(|declared| declared.number.int() == field.int()) {
            return (fix, None);
        }
        return (fix, Edit::set(block.policy, field, &number.to_string()).filter(|_| item.get("endPort").is_none()));
    }
    let edit = if let Miss::Peer(item) = block.miss { typo(cluster, block.policy, item, peer) } else { None };
    let labels = truncate(&peer.printed_labels(), 80);
    let labels = if labels.is_empty() { say!(no_labels) } else { Wording::value(labels) };
    let fix = if block.direction == Direction::Ingress {
        say!(fix_allow_ingress, to, from, labels, port)
    } else {
        say!(fix_allow_egress, from, to, labels, port)
    };
    (fix, edit)
}

/// Corrects the only label of a peer that differs, if it is misspelt and the namespace is not at fault too.
fn typo(cluster: &Cluster, policy: &Spec, item: &Node, peer: &End<'_>) -> Option<Edit> {
    let mut differing = item.select("podSelector.matchLabels.*");
    differing.retain(|it| peer.label(&it.key) != it.text());
    let [pair] = differing.as_slice() else { return None };
    let value = peer.label(&pair.key).filter(|own| pair.text().is_some_and(|it| is_similar(it, own) && !is_sibling(it, own)))?;
    // The edit would cut off the pods that have the label as it is written.
    let has_label = |workload: &Spec| workload.pod_labels().and_then(|labels| labels.get(&pair.key)?.text()) == pair.text();
    if cluster.graph.workloads().any(|workload| workload.may_share_namespace(policy) && has_label(workload)) {
        return None;
    }
    Edit::set(policy, pair, value).filter(|_| item.get("namespaceSelector").is_none() && policy.namespace() == peer.namespace)
}

/// An ingress rule for pods that nothing here matches, beside a blocked workload that the policy is named after or whose label is nearly right.
fn missed_client<'a>(cluster: &'a Cluster, policies: &Policies<'a>, policy: &'a Spec, beside: &[End<'a>]) -> Option<Candidate> {
    let matches = |selector: &Selector<'_>, end: &End<'a>| selector.matches(&|key| end.label(key));
    let own = Selector::new(policy.root.at("spec.podSelector")?);
    let server = beside.iter().find(|it| matches(&own, it))?;
    let mut peers = policy.root.select("spec.ingress.*.from.*").into_iter().filter(|it| it.get("namespaceSelector").is_none());
    let (item, pair, client) = peers.find_map(|item| {
        let selector = Selector::new(item.get("podSelector").filter(|it| !it.has_placeholder())?);
        if beside.iter().any(|it| matches(&selector, it)) {
            return None;
        }
        beside.iter().filter(|it| !matches(&own, it)).find_map(|client| {
            let pair = selector.pairs.iter().copied().find(|it| client.label(&it.key).is_some_and(|own| Some(own) != it.text()))?;
            let is_named = format!("-{}-", policy.name()).contains(&format!("-{}-", client.id?.workload().1));
            let is_evident = is_named || is_similar(pair.text()?, client.label(&pair.key)?);
            let verdict = || policies.check(Direction::Ingress, client, server, Port { number: None, name: None, protocol: "TCP" });
            (is_evident && matches!(verdict(), Verdict::Blocked(_))).then_some((item, pair, client))
        })
    })?;
    let (from, to, spec) = (client.id?, server.id?, client.spec.filter(|it| !is_working(cluster, it))?);
    let wanted = truncate(&format!("{}={}", pair.key, pair.text()?), 80);
    let actual = truncate(&format!("{}={}", pair.key, client.label(&pair.key)?), 80);
    let label = spec.pod_labels().and_then(|it| it.get(&pair.key)).map_or(spec.span, |it| it.span);
    let proof = Proof::new(pair.span, say!(note_no_pasted)).and(label, say!(note_label, from = from.name));
    let finding = Candidate::info(say!(title_networkpolicy_allows, policy = policy.name(), wanted, from = from.name, actual))
        .likely()
        .about(&policy.id)
        .also(vec![from.clone(), to.clone()])
        .why(say!(why_no_pasted, from = from.name, to = to.name))
        .fix(say!(fix_change_rule, actual, from = from.name))
        .run(list_policies(policy))
        .proof(proof.with_edit(typo(cluster, policy, item, client)));
    Some(finding)
}

fn list_policies(policy: &Spec) -> Suggestion {
    command!("kubectl get networkpolicies{of} -o yaml", of = namespace_flag(&policy.id)).suggest(say!(shows))
}
