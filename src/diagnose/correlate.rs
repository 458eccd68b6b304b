//! Findings → incidents: follows the causal links that the rules declare.

use std::cmp::Reverse;

use crate::diagnose::finding::{Confidence, Finding, Severity};
use crate::diagnose::incident::{Effect, Incident};
use crate::diagnose::render::impact;
use crate::diagnose::replicas::Replicas;
use crate::diagnose::rule::Rule;
use crate::diagnose::{catalogue_links, cluster_wide};
use crate::i18n::Phrase;
use crate::kind::Kind;
use crate::model::cluster::Cluster;
use crate::model::component::Role;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::topology::Presence;
use crate::order::Map;
use crate::{order, phrase};

/// The cause of each finding, by index.
struct Causes {
    /// For each effect its cause and the reason.
    of: Map<usize, (usize, Phrase)>,
    /// Effects with another finding that would also explain them.
    rivals: Vec<(usize, usize)>,
}

impl Causes {
    /// The root of a chain.
    fn root(&self, mut at: usize) -> usize {
        while let Some((cause, _)) = self.of.get(&at) {
            at = *cause;
        }
        at
    }
}

/// Joins findings into incidents, most severe first. Every critical or warning finding is in exactly one.
pub(super) fn group_incidents(cluster: &Cluster, rules: &[Rule], findings: &[Finding]) -> Vec<Incident> {
    let causes = causes(cluster, rules, findings);
    let mut members: Map<usize, Vec<usize>> = Map::new();
    for at in 0..findings.len() {
        members.slot(causes.root(at), Default::default).push(at);
    }
    let replicas = Replicas::new(cluster);
    let mut incidents: Vec<Incident> = members
        .into_iter()
        .filter_map(|(root, members)| incident(&Case { cluster, rules, findings, causes: &causes, replicas: &replicas }, root, &members))
        .collect();
    order::sort_by_key(&mut incidents, |it| {
        let reach = it.findings().filter_map(|at| findings.get(at)).map(|found| reach(cluster, &found.subject)).max();
        let vague = findings.get(it.root).is_some_and(|root| catalogue_links::is_vague(&root.rule));
        (Reverse(it.severity), Reverse(reach), Reverse(it.effects.len()), vague, it.root)
    });
    incidents
}

/// The reach of a fault: first the control plane, then nodes, DNS and network, then everything else.
fn reach(cluster: &Cluster, object: &ObjectRef) -> u8 {
    match &object.kind {
        Kind::Cluster => 2,
        Kind::Node if cluster.nodes.get(&object.name).is_some_and(Node::is_control_plane) => 2,
        Kind::Node => 1,
        Kind::Pod => match cluster.pods.get(object).and_then(|pod| pod.component.as_ref()).map(|it| it.role) {
            Some(Role::ApiServer | Role::Etcd | Role::ControllerManager | Role::Scheduler) => 2,
            Some(Role::Dns | Role::Cni) => 1,
            // A missing member is not among the pods.
            None if cluster
                .topology
                .control_plane
                .iter()
                .any(|it| matches!(&it.etcd, Presence::Absent { expected, .. } if expected == object)) =>
            {
                2
            }
            _ => 0,
        },
        _ => 0,
    }
}

/// Finds the cause of each finding: the most certain and severe one, without closing a cycle.
fn causes(cluster: &Cluster, rules: &[Rule], findings: &[Finding]) -> Causes {
    let by_rule = |id: &str| findings.iter().enumerate().filter(move |(_, it)| it.rule == id).collect::<Vec<_>>();
    let mut candidates: Vec<(usize, usize, Phrase)> = Vec::new();
    for rule in rules {
        let found = by_rule(rule.id);
        if found.is_empty() {
            continue;
        }
        for link in rule.explains {
            for (effect_at, effect) in by_rule(link.effect) {
                for (cause_at, cause) in &found {
                    if *cause_at != effect_at
                        && let Some(because) = (link.because)(cluster, cause, effect)
                    {
                        candidates.push((effect_at, *cause_at, because));
                    }
                }
            }
        }
    }
    // The message of a program explains its state.
    for (cause_at, cause) in findings.iter().enumerate().filter(|(_, it)| catalogue_links::repeats_message(&it.rule)) {
        for (effect_at, effect) in findings.iter().enumerate().filter(|(at, _)| *at != cause_at) {
            if let Some(because) = catalogue_links::same_quote(cluster, cause, effect) {
                candidates.push((effect_at, cause_at, because));
            }
        }
    }
    let strength = |at: usize| findings.get(at).map(|it| (it.confidence, it.severity));
    order::sort_by_key(&mut candidates, |(effect, cause, _)| (*effect, Reverse(strength(*cause)), *cause));
    let mut res = Causes { of: Map::new(), rivals: Vec::new() };
    for (effect, cause, because) in candidates {
        if res.of.contains_key(&effect) {
            res.rivals.push((effect, cause));
        } else if res.root(cause) != effect {
            res.of.insert(effect, (cause, because));
        }
    }
    for (first, rest) in cluster_wide::cluster_wide_findings(cluster, findings) {
        for at in rest {
            if !res.of.contains_key(&at) && res.root(first) != at {
                res.of.insert(at, (first, phrase!("all nodes have the same fault", "所有节点都有同样的故障")));
            }
        }
    }
    // A pod that waits for two things starts only when both are fixed.
    let waits: Vec<usize> =
        (0..findings.len()).filter(|at| findings.get(*at).is_some_and(|it| catalogue_links::blocks_start(cluster, it))).collect();
    for (place, at) in waits.iter().enumerate() {
        let subject = findings.get(*at).map(|it| &it.subject);
        let first = waits.iter().take(place).find(|first| findings.get(**first).map(|it| &it.subject) == subject);
        if let Some(first) = first.filter(|first| !res.of.contains_key(at) && res.root(**first) != *at) {
            let because =
                phrase!("the pod also waits for this and starts once both are fixed", "Pod 同时在等待这一项，两者都解决后才会启动");
            res.of.insert(*at, (*first, because));
        }
    }
    // A finding of the same chain is not another cause.
    let mut rivals = std::mem::take(&mut res.rivals);
    rivals.retain(|(effect, rival)| {
        let cause = res.of.get(effect).and_then(|(cause, _)| findings.get(*cause));
        let add_up = findings
            .get(*effect)
            .zip(cause)
            .zip(findings.get(*rival))
            .is_some_and(|((it, cause), rival)| add_up(cluster, it, cause, rival));
        !add_up && res.root(*effect) != res.root(*rival) && findings.get(*rival).is_some_and(|it| it.severity >= Severity::Warning)
    });
    res.rivals = rivals;
    res
}

/// Whether two causes explain different parts of an effect: one etcd member crashes, and the node of another is silent.
fn add_up(cluster: &Cluster, effect: &Finding, one: &Finding, other: &Finding) -> bool {
    // kubeadm lists all failed checks.
    if effect.rule == "kubeadm-failed" && catalogue_links::same_line(one, effect) && catalogue_links::same_line(other, effect) {
        return true;
    }
    let hits = |cause: &Finding, object: &ObjectRef| {
        let node = cluster.pods.get(object).and_then(|pod| pod.node.as_ref());
        cause.objects().any(|it| it == object || it.kind == Kind::Node && node.is_some_and(|node| node.value == it.name))
    };
    let of_both: Vec<(bool, bool)> = effect.objects().map(|object| (hits(one, object), hits(other, object))).collect();
    of_both.contains(&(true, false)) && of_both.contains(&(false, true)) && !of_both.contains(&(true, true))
}

/// The input for an incident.
struct Case<'a> {
    cluster: &'a Cluster,
    rules: &'a [Rule],
    findings: &'a [Finding],
    causes: &'a Causes,
    replicas: &'a Replicas<'a>,
}

fn incident(case: &Case<'_>, root: usize, members: &[usize]) -> Option<Incident> {
    let Case { cluster, rules, findings, causes, replicas } = *case;
    let of_it: Vec<&Finding> = members.iter().filter_map(|at| findings.get(*at)).collect();
    let severity = of_it.iter().map(|it| it.severity).max()?;
    if severity < Severity::Warning {
        return None;
    }
    let found = findings.get(root)?;
    let story_of = |it: &Finding| rules.iter().find(|rule| rule.id == it.rule).map(|rule| (rule.story)(cluster, it)).unwrap_or_default();
    let mut story = story_of(found);
    impact::add(cluster, replicas, &of_it, &mut story);
    // Use the risk of an effect if the root has none.
    if story.at_risk.is_empty() {
        story.at_risk = of_it.iter().map(|it| story_of(it).at_risk).find(|it| !it.is_empty()).unwrap_or_default();
    }
    for (effect, rival) in causes.rivals.iter().filter(|(effect, _)| members.contains(effect)) {
        let said = findings.get(*effect).zip(findings.get(*rival)).map(|(effect, rival)| other_cause(effect, rival));
        story.alternatives.extend(said.filter(|said| !story.alternatives.contains(said)));
    }
    let mut effects = Vec::new();
    let mut open = vec![root];
    // Depth first, so that each effect comes right after its cause.
    while let Some(cause) = open.pop() {
        if let Some((from, because)) = causes.of.get(&cause).filter(|_| cause != root) {
            effects.push(Effect { finding: cause, cause: *from, because: because.clone() });
        }
        open.extend(members.iter().rev().copied().filter(|at| *at != root && causes.of.get(at).is_some_and(|(from, _)| *from == cause)));
    }
    Some(Incident {
        root,
        effects,
        severity,
        confidence: found.confidence.max(Confidence::Possible),
        headline: found.title.clone(),
        hit: story.hit,
        still_works: story.still_works,
        at_risk: story.at_risk,
        alternatives: story.alternatives,
        settle: if story.settle.is_empty() { found.next.clone() } else { story.settle },
    })
}

/// Another possible cause of an effect, and the command to find out.
fn other_cause(effect: &Finding, rival: &Finding) -> Phrase {
    let apart = rival.next.first().or(effect.next.first()).map_or_else(String::new, |step| step.command.clone());
    phrase!(
        "{effect}: {rival} would also explain it. To find out, run `{apart}`.",
        "{effect}：{rival} 同样可以解释。执行 `{apart}` 来确认。",
        effect = effect.title,
        rival = rival.title,
        apart = apart,
    )
}
