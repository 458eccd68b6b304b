//! The grammar of the scheduler's message, `0/4 nodes are available: 2 Insufficient cpu, …`, read into counts of typed reasons.

use std::iter::once;

/// Why a node was refused, in the order of the scheduler's checks. It counts the first refusal of each node, so nodes with a later reason
/// came closer.
/// Source: `getDefaultPlugins` in k8s.io/kubernetes, `pkg/scheduler/apis/config/v1/default_plugins.go`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RefusalReason {
    /// Unknown.
    Other,
    /// The node is cordoned, or not ready in old releases.
    Unschedulable,
    /// A taint that the pod does not tolerate.
    Taint,
    /// Node selector, node affinity or node name.
    Selector,
    /// A host port that is taken.
    Ports,
    /// Too little of a resource, or too many pods.
    Insufficient,
    /// A volume that cannot be used there.
    Volume,
    /// A later check that no rule covers, such as storage capacity or device claims. The catalogue explains or quotes it.
    Quoted,
    /// Topology spread constraints.
    Spread,
    /// Affinity to other pods.
    Affinity,
    /// Anti-affinity, its own or that of pods that run there.
    AntiAffinity,
    /// Its claim. This is about the pod, not a node.
    Claim,
}

/// What distinguishes reasons of one kind that need different fixes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    /// The nodes are cordoned. Old releases also count nodes that are not ready as unschedulable.
    Cordoned,
    /// The nodes run as many pods as they may.
    PodLimit,
    /// The nodes have as many volumes attached as they may.
    VolumeLimit,
    /// The nodes lack the label that a topology spread constraint names.
    TopologyLabelMissing,
    /// The node affinity is that of the scheduler's profile, not of the pod.
    ProfileAffinity,
    /// The pod requires node names that exclude each other.
    TermsConflict,
}

/// A reason with the number of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reason<'a> {
    /// How many nodes; 0 if it is about the pod itself.
    pub nodes: u32,
    pub what: RefusalReason,
    pub detail: Option<Detail>,
    /// The scheduler's text, without the number. For quoting only.
    pub words: &'a str,
    /// The resource or the key of the taint.
    name: Option<&'a str>,
}

impl<'a> Reason<'a> {
    /// The resource that is too scarce.
    pub fn resource(&self) -> Option<&'a str> {
        self.name.filter(|_| self.what == RefusalReason::Insufficient)
    }

    /// Whether the nodes are cordoned.
    pub fn is_cordon(&self) -> bool {
        self.detail == Some(Detail::Cordoned)
    }

    /// The key of the taint, if the message has it as `{key: value}`. Not all releases since 1.26 do.
    pub fn taint(&self) -> Option<&'a str> {
        self.name.filter(|_| self.what == RefusalReason::Taint)
    }
}

/// One message of the scheduler.
pub struct Summary<'a> {
    /// The total number of nodes, if known.
    pub of: Option<u32>,
    /// In the order of the text.
    pub reasons: Vec<Reason<'a>>,
    /// The list of reasons, without the part on preemption.
    pub words: &'a str,
}

/// No reason needs more words to be recognised. The limit keeps the time linear.
const MAX_CLAUSE_WORDS: usize = 16;

/// How each reason begins, after `3 node(s) didn't`; the first match counts. Source: the `ErrReason…` constants of
/// k8s.io/kubernetes pkg/scheduler/framework/plugins, and the predicates' names before 1.10.
const CLAUSES: &[(&str, RefusalReason, Option<Detail>)] = &[
    ("pod has unbound", RefusalReason::Claim, None),
    ("find available persistent volumes", RefusalReason::Claim, None),
    ("persistentvolumeclaim", RefusalReason::Claim, None),
    ("waiting for ephemeral volume controller", RefusalReason::Claim, None),
    ("Insufficient", RefusalReason::Insufficient, None),
    ("Too many pods", RefusalReason::Insufficient, Some(Detail::PodLimit)),
    ("had untolerated taint", RefusalReason::Taint, None),
    ("had taint", RefusalReason::Taint, None),
    ("PodToleratesNodeTaints", RefusalReason::Taint, None),
    ("match pod anti-affinity", RefusalReason::AntiAffinity, None),
    ("match pod affinity/anti-affinity", RefusalReason::AntiAffinity, None),
    ("satisfy existing pods anti-affinity", RefusalReason::AntiAffinity, None),
    ("PodAntiAffinityRulesNotMatch", RefusalReason::AntiAffinity, None),
    ("ExistingPodsAntiAffinityRulesNotMatch", RefusalReason::AntiAffinity, None),
    ("match pod affinity", RefusalReason::Affinity, None),
    ("PodAffinityRulesNotMatch", RefusalReason::Affinity, None),
    ("match pod topology spread constraints (missing required label", RefusalReason::Spread, Some(Detail::TopologyLabelMissing)),
    ("match pod topology spread", RefusalReason::Spread, None),
    ("had volume node affinity", RefusalReason::Volume, None),
    ("match PersistentVolume's node affinity", RefusalReason::Volume, None),
    ("had no available volume zone", RefusalReason::Volume, None),
    ("NoVolumeZoneConflict", RefusalReason::Volume, None),
    ("NoVolumeNodeConflict", RefusalReason::Volume, None),
    ("VolumeNodeAffinityConflict", RefusalReason::Volume, None),
    ("exceed max volume count", RefusalReason::Volume, Some(Detail::VolumeLimit)),
    ("MaxVolumeCount", RefusalReason::Volume, Some(Detail::VolumeLimit)),
    ("did not have enough free storage", RefusalReason::Quoted, None),
    ("had no available disk", RefusalReason::Quoted, None),
    ("cannot allocate all claims", RefusalReason::Quoted, None),
    ("unavailable due to PersistentVolumeClaim", RefusalReason::Quoted, None),
    ("node has pod using PersistentVolumeClaim", RefusalReason::Quoted, None),
    ("VolumeBindingNoMatch", RefusalReason::Quoted, None),
    ("binding volumes", RefusalReason::Quoted, None),
    ("have free ports", RefusalReason::Ports, None),
    ("PodFitsHostPorts", RefusalReason::Ports, None),
    ("match Pod's node affinity", RefusalReason::Selector, None),
    ("match node selector", RefusalReason::Selector, None),
    ("match the requested node name", RefusalReason::Selector, None),
    ("match scheduler-enforced node affinity", RefusalReason::Selector, Some(Detail::ProfileAffinity)),
    ("pod affinity terms conflict", RefusalReason::Selector, Some(Detail::TermsConflict)),
    ("MatchNodeSelector", RefusalReason::Selector, None),
    ("CheckServiceAffinity", RefusalReason::Selector, None),
    ("were unschedulable", RefusalReason::Unschedulable, Some(Detail::Cordoned)),
    ("NodeUnschedulable", RefusalReason::Unschedulable, Some(Detail::Cordoned)),
    ("were not ready", RefusalReason::Unschedulable, None),
    ("NodeNotReady", RefusalReason::Unschedulable, None),
];

/// Reads the message of a `FailedScheduling` event or a `PodScheduled` condition.
pub fn read(message: &str) -> Summary<'_> {
    // `0/4 nodes are available: 2 Insufficient cpu, … preemption: 0/4 nodes are available: …`; before 1.10
    // `No nodes are available that match all of the predicates: Insufficient pods (2), …`.
    let of = message.split_once('/').filter(|_| message.starts_with("0/")).and_then(|(_, rest)| rest.split(' ').next()?.parse().ok());
    let body = message.split_once("are available: ").or_else(|| message.split_once("predicates: ")).map_or(message, |(_, rest)| rest);
    let cut = [" preemption: ", ". no new claims", ", no new claims", " no new claims"]
        .iter()
        .filter_map(|mark| body.find(mark))
        .min()
        .unwrap_or(body.len());
    let words = body.get(..cut).unwrap_or(body).trim_end_matches(['.', ' ', ',']);
    Summary { of, reasons: reasons(words), words }
}

fn reasons(words: &str) -> Vec<Reason<'_>> {
    let mut out: Vec<Reason<'_>> = Vec::new();
    for part in words.split(", ") {
        // `1 node(s) had taint {…}, that the pod didn't tolerate`: this continues the previous reason.
        if part.starts_with("that the pod") {
            continue;
        }
        let (number, rest) = part.split_once(' ').unwrap_or((part, ""));
        let (nodes, rest) = match (number.parse::<u32>(), part.rsplit_once(" (")) {
            (Ok(nodes), _) => (nodes, rest),
            (Err(_), Some((rest, number))) => (number.trim_end_matches([')', '.']).parse().unwrap_or(0), rest),
            (Err(_), None) => (0, part),
        };
        out.push(reason(nodes, rest));
    }
    out
}

/// A plugin's error wraps the reason: `running "VolumeBinding" filter plugin for pod "db-0": pod has unbound …`.
fn reason(nodes: u32, words: &str) -> Reason<'_> {
    let inner = words.match_indices(": ").filter_map(|(at, _)| words.get(at + 2..));
    let known = once(words).chain(inner).find_map(clause);
    let (what, detail, next_word) = known.unwrap_or((RefusalReason::Other, None, None));
    let name = match (what, detail) {
        (_, Some(Detail::PodLimit)) => Some("pods"),
        (RefusalReason::Insufficient, _) => next_word.map(|it| it.trim_end_matches('.')),
        (RefusalReason::Taint, _) => words.split_once('{').and_then(|(_, pair)| pair.split([':', '}']).next()).map(str::trim),
        _ => None,
    };
    Reason { nodes, what, detail, words, name }
}

/// The reason that a text begins with, and the word after it. Only the beginning counts, so names that users chose change nothing.
fn clause(text: &str) -> Option<(RefusalReason, Option<Detail>, Option<&str>)> {
    // The apostrophe of `didn't` varies between copies.
    let is_lead_in = |word: &&str| *word == "node(s)" || word.starts_with("didn") || word.parse::<u32>().is_ok();
    let predicate: Vec<&str> = text.split_whitespace().take(MAX_CLAUSE_WORDS).skip_while(is_lead_in).collect();
    CLAUSES.iter().find_map(|(beginning, what, detail)| {
        let mut words = predicate.iter().copied();
        let matches = beginning.split(' ').all(|expected| words.next().is_some_and(|word| word.starts_with(expected)));
        matches.then(|| (*what, *detail, words.next()))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts(message: &str) -> (Option<u32>, Vec<(u32, RefusalReason)>) {
        let it = read(message);
        (it.of, it.reasons.iter().map(|it| (it.nodes, it.what)).collect())
    }

    #[test]
    fn messages_of_all_releases() {
        let all = [
            (
                "0/4 nodes are available: 2 Insufficient cpu, 2 node(s) had untolerated taint(s). no new claims to \
                deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.",
                (Some(4), vec![(2, RefusalReason::Insufficient), (2, RefusalReason::Taint)]),
            ),
            (
                "0/3 nodes are available: 1 node(s) had taint {node-role.kubernetes.io/master: }, that the pod didn't \
                tolerate, 2 Insufficient memory.",
                (Some(3), vec![(1, RefusalReason::Taint), (2, RefusalReason::Insufficient)]),
            ),
            (
                "No nodes are available that match all of the predicates: Insufficient pods (1), NodeNotReady (2), \
                NodeUnschedulable (3).",
                (None, vec![(1, RefusalReason::Insufficient), (2, RefusalReason::Unschedulable), (3, RefusalReason::Unschedulable)]),
            ),
            (
                "0/2 nodes are available: 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) didn't match \
                pod anti-affinity rules. preemption: 0/2 nodes are available: 2 Preemption is not helpful for \
                scheduling.",
                (Some(2), vec![(1, RefusalReason::Selector), (1, RefusalReason::AntiAffinity)]),
            ),
            (
                "0/4 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found",
                (Some(4), vec![(0, RefusalReason::Claim)]),
            ),
            (
                "0/6 nodes are available: 3 node(s) had volume node affinity conflict, 3 Too many pods.",
                (Some(6), vec![(3, RefusalReason::Volume), (3, RefusalReason::Insufficient)]),
            ),
            ("pod has unbound PersistentVolumeClaims (repeated 2 times)", (None, vec![(0, RefusalReason::Claim)])),
            (
                "0/1 nodes are available: 1 node(s) didn't find available persistent volumes to bind.",
                (Some(1), vec![(1, RefusalReason::Claim)]),
            ),
            (
                "running PreBind plugin \"VolumeBinding\": binding volumes: context deadline exceeded",
                (None, vec![(0, RefusalReason::Quoted)]),
            ),
            ("0/1 nodes are available: 1 node(s) had untolerated taint {unbound: }.", (Some(1), vec![(1, RefusalReason::Taint)])),
            (
                "running \"VolumeBinding\" filter plugin for pod \"db-0\": pod has unbound immediate PersistentVolumeClaims",
                (None, vec![(0, RefusalReason::Claim)]),
            ),
            ("0/2 nodes are available: 2 node(s) didn’t match node selector.", (Some(2), vec![(2, RefusalReason::Selector)])),
            ("pod group taint-study is not ready", (None, vec![(0, RefusalReason::Other)])),
            ("", (None, vec![(0, RefusalReason::Other)])),
        ];
        for (message, wanted) in all {
            assert_eq!(counts(message), wanted, "{message}");
        }
    }

    #[test]
    fn the_taint_and_the_resource() {
        let it = read("0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/not-ready: }. preemption: …");
        assert_eq!(it.reasons.first().and_then(Reason::taint), Some("node.kubernetes.io/not-ready"));
        let it = read("0/1 nodes are available: 1 Insufficient nvidia.com/gpu.");
        assert_eq!(it.reasons.first().and_then(Reason::resource), Some("nvidia.com/gpu"));
    }

    #[test]
    fn details_of_reasons() {
        for (message, detail) in [
            ("1 node(s) were unschedulable", Some(Detail::Cordoned)),
            ("1 node(s) were not ready", None),
            ("1 node(s) exceed max volume count", Some(Detail::VolumeLimit)),
            ("1 node(s) didn't match pod topology spread constraints (missing required label)", Some(Detail::TopologyLabelMissing)),
            ("1 node(s) didn't match pod topology spread constraints", None),
        ] {
            assert_eq!(read(message).reasons.first().and_then(|it| it.detail), detail, "{message}");
        }
    }
}
