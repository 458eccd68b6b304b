//! No `NetworkPolicy` of some isolated pods allows them to reach port 53, so names do not resolve.

use std::collections::BTreeSet;

use crate::diagnose::families::log_findings::{current_facts, log_object};
use crate::diagnose::families::wiring::{is_unchosen, is_working};
use crate::diagnose::reach::wording::{allows_instead, nearest_line};
use crate::diagnose::rule::prelude::*;
use crate::model::graph::{Block, Direction, End, Miss, Policies, Verdict};
use crate::model::log_fact::LogFact;
use crate::model::spec::may_be_same_namespace;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A NetworkPolicy blocks DNS.", "NetworkPolicy 阻断了 DNS。"),
    needs: "kubectl describe networkpolicies; the error of the program",
    check: findings,
    explains: &[Link { effect: "host-unknown", because: UNASKED }, Link { effect: "dns-no-answer", because: UNASKED }],
    ..Rule::DEFAULT
};

const UNASKED: Because = |_, cause, _| {
    (cause.severity == Severity::Critical)
        .then(|| phrase!("the policy drops the DNS queries of these pods", "该策略丢弃了这些 Pod 的 DNS 请求"))
};

fn findings(cluster: &Cluster) -> Vec<Finding> {
    let mut restricting = Policies::all(cluster).filter(|it| Direction::Egress.declared_in(it).is_some()).peekable();
    if restricting.peek().is_none() {
        return Vec::new();
    }
    let policies = Policies::new(cluster);
    let mut errors = lookup_errors(cluster, &policies);
    // Next to failed lookups from other pods, a note about DNS would be mistaken for their cause.
    let would_mislead = !errors.is_empty();
    let (mut found, mut reported, mut checked) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    for policy in restricting {
        let mut ends = End::all_selected(cluster, &policy.id);
        if ends.is_empty() {
            ends.push(End::any_selected(policy));
        }
        for end in ends.iter().filter(|it| it.uses_cluster_dns() && it.id.is_none_or(|id| checked.insert(id))) {
            let Verdict::Blocked(block) = policies.check_dns(end) else { continue };
            let before = errors.len();
            errors.retain(|it| !may_be_same_namespace(it.namespace.as_deref(), end.namespace));
            let has_error = errors.len() < before;
            let is_harmless = is_unchosen(cluster, block.policy) || end.spec.is_some_and(|it| is_working(cluster, it));
            let nearest: &Spec = block.policy;
            if (has_error || !is_harmless && !would_mislead) && reported.insert(&nearest.id) {
                found.push(finding(&block, has_error));
            }
        }
    }
    found
}

/// The failed lookups that a policy may explain.
fn lookup_errors<'a>(cluster: &'a Cluster, policies: &Policies<'a>) -> Vec<&'a LogFact> {
    let all = ["host-unknown", "dns-no-answer"].iter().flat_map(|id| current_facts(cluster, id));
    // An answer such as "no such name" means that DNS was reached.
    let unanswered = all.filter(|it| !["no such host", "NXDOMAIN"].iter().any(|words| it.message.contains(words)));
    let is_allowed = |fact: &LogFact| {
        let id = log_object(cluster, fact);
        let known = cluster.pods.get(&id).map(|it| &it.id).or_else(|| cluster.graph.workload_of(cluster, &id).map(|it| &it.id));
        known.is_some_and(|id| matches!(policies.check_dns(&End::new(cluster, id)), Verdict::Open | Verdict::Allowed(..)))
    };
    unanswered.filter(|it| !is_allowed(it)).collect()
}

fn finding(block: &Block<'_>, has_error: bool) -> Finding {
    let policy = block.policy;
    let restricts = Direction::Egress.declared_in(policy).map_or(policy.span, |it| it.span);
    let mut proof = Proof::new(restricts, phrase!("the policy restricts egress", "它限制 Pod 的出站流量"));
    if !matches!(block.miss, Miss::NoRules) {
        proof =
            proof.and(nearest_line(block), phrase!("allows this, but not DNS on port 53/UDP", "它放行的是这个，而不是 53/UDP 端口的 DNS"));
    }
    let name = policy.name();
    let draft = if has_error {
        Finding::critical(phrase!(
            "NetworkPolicy {name} blocks DNS, so names do not resolve",
            "NetworkPolicy {name} 阻断了 DNS，因此无法解析域名",
            name = name
        ))
    } else {
        Finding::info(phrase!(
            "NetworkPolicy {name} blocks DNS, unless a policy that was not pasted allows it",
            "NetworkPolicy {name} 会阻断 DNS，除非有未粘贴的策略放行",
            name = name
        ))
    };
    draft
        .likely()
        .about(&policy.id)
        .why(phrase!(
            "Once an Egress policy selects a pod, all outbound traffic is denied unless a policy allows it. No policy here \
            allows port 53/UDP to cluster DNS. {instead}",
            "只要有 Egress 策略选中某个 Pod，它就只能发送策略允许的流量，而这里没有策略放行集群 DNS 的 53/UDP 端口。{instead}",
            instead = allows_instead(block)
        ))
        .fix(phrase!(
            "Add a policy that allows these pods to reach the cluster DNS pods on port 53, UDP and TCP.",
            "增加一个策略，允许这些 Pod 通过 UDP 和 TCP 的 53 端口访问集群 DNS 的 Pod。"
        ))
        .run(
            command!("kubectl get networkpolicies{of} -o yaml", of = namespace_flag(&policy.id))
                .step(phrase!("does another policy allow DNS?", "是否有其他策略放行 DNS？")),
        )
        .proof(proof)
}
