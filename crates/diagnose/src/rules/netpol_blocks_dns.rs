//! No `NetworkPolicy` of some isolated pods allows them to reach port 53, so names do not resolve.

use std::collections::BTreeSet;

use porthole_model::graph::{Block, Direction, End, Miss, Policies, Verdict};
use porthole_model::log_fact::LogFact;
use porthole_model::spec::may_be_same_namespace;

use crate::families::log_findings::log_object;
use crate::families::wiring::{is_unchosen, is_working};
use crate::prelude::*;
use crate::reach::wording::{allows_instead, nearest_line};
use crate::texts::rules_netpol_blocks_dns as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe networkpolicies; the error of the program",
    depth: Depth::Cause,
    site: &[Site::Pod, Site::Dns],
    tags: &[Tag::Outage],
    check: findings,
    explains: &[Consequence::new("host-unknown", UNASKED), Consequence::new("dns-no-answer", UNASKED)],
    ..Rule::DEFAULT
};

const UNASKED: Because = |_, cause, _| (cause.severity == Severity::Critical).then(|| say!(policy_drops_dns));

fn findings(input: &Input<'_>) -> Vec<Candidate> {
    let mut restricting = Policies::all(input).filter(|it| Direction::Egress.declared_in(it).is_some()).peekable();
    if restricting.peek().is_none() {
        return Vec::new();
    }
    let policies = Policies::new(input);
    let mut errors = lookup_errors(input, &policies);
    // Next to failed lookups from other pods, a note about DNS would be mistaken for their cause.
    let would_mislead = !errors.is_empty();
    let (mut found, mut reported, mut checked) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    // Policies with equal selectors share their list of targets, which is checked once.
    let mut lists = BTreeSet::new();
    let selects_others =
        |policy: &&Spec| input.graph.selection(&policy.id).is_none_or(|it| it.targets.is_empty() || lists.insert(it.targets.as_ptr()));
    for policy in restricting.filter(selects_others) {
        let mut ends = End::all_selected(input, &policy.id);
        if ends.is_empty() {
            ends.push(End::any_selected(policy));
        }
        for end in ends.iter().filter(|it| it.uses_cluster_dns() && it.id.is_none_or(|id| checked.insert(id))) {
            let Verdict::Blocked(block) = policies.check_dns(end) else { continue };
            let before = errors.len();
            errors.retain(|it| !may_be_same_namespace(it.namespace.as_deref(), end.namespace));
            let has_error = errors.len() < before;
            let is_harmless = is_unchosen(input, block.policy) || end.spec.is_some_and(|it| is_working(input, it));
            let nearest: &Spec = block.policy;
            if (has_error || !is_harmless && !would_mislead) && reported.insert(&nearest.id) {
                found.push(finding(&block, has_error));
            }
        }
    }
    found
}

/// The failed lookups that a policy may explain.
fn lookup_errors<'a>(input: &'a Input<'_>, policies: &Policies<'a>) -> Vec<&'a LogFact> {
    let all = ["host-unknown", "dns-no-answer"].iter().flat_map(|id| input.logs_meaning(id));
    // An answer such as "no such name" means that DNS was reached.
    let unanswered = all.filter(|it| !["no such host", "NXDOMAIN"].iter().any(|words| it.message.contains(words)));
    let is_allowed = |fact: &LogFact| {
        let id = log_object(input, fact);
        let known = input.pods.get(&id).map(|it| &it.id).or_else(|| input.graph.workload_of(input, &id).map(|it| &it.id));
        known.is_some_and(|id| matches!(policies.check_dns(&End::new(input, id)), Verdict::Open | Verdict::Allowed(..)))
    };
    unanswered.filter(|it| !is_allowed(it)).collect()
}

fn finding(block: &Block<'_>, has_error: bool) -> Candidate {
    let policy = block.policy;
    let restricts = Direction::Egress.declared_in(policy).map_or(policy.span, |it| it.span);
    let mut proof = Proof::new(restricts, say!(note_policy_restricts));
    if !matches!(block.miss, Miss::NoRules) {
        proof = proof.and(nearest_line(block), say!(note_allows_but));
    }
    let name = policy.name();
    let draft = if has_error {
        Candidate::critical(say!(title_networkpolicy_blocks_names, name))
    } else {
        Candidate::info(say!(title_networkpolicy_blocks_unless, name))
    };
    draft
        .likely()
        .about(&policy.id)
        .why(say!(why, instead = allows_instead(block)))
        .fix(say!(fix))
        .run(command!("kubectl get networkpolicies{of} -o yaml", of = namespace_flag(&policy.id)).suggest(say!(shows)))
        .proof(proof)
}
