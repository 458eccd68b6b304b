//! Why the scheduler found no node for a pod: its message as counts per reason.

use crate::diagnose::families::fixed_words::fixed_words;
use crate::model::event::Event;
use crate::model::pod::Pod;
use crate::span::Span;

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

/// A reason with the number of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reason<'a> {
    /// How many nodes; 0 if it is about the pod itself.
    pub nodes: u32,
    /// Its kind.
    pub what: RefusalReason,
    /// In the scheduler's words, without the number.
    pub words: &'a str,
}

impl<'a> Reason<'a> {
    /// The resource that is too scarce.
    pub fn resource(&self) -> Option<&'a str> {
        if self.words.starts_with("Too many pods") {
            return Some("pods");
        }
        self.words.strip_prefix("Insufficient ").map(|it| it.trim_end_matches(['.', ' ']))
    }

    /// Whether the nodes are cordoned. Old releases also count nodes that are not ready as unschedulable.
    pub fn is_cordon(&self) -> bool {
        self.what == RefusalReason::Unschedulable && self.words.contains("nschedulable")
    }

    /// The key of the taint, if the message has it as `{key: value}`. Not all releases since 1.26 do.
    pub fn taint(&self) -> Option<&'a str> {
        let (_, inner) = self.words.split_once('{')?;
        inner.split([':', '}']).next().map(str::trim)
    }
}

/// The scheduler's last reason for a pod.
#[derive(Clone, Debug)]
pub struct Refusal<'a> {
    /// Of how many nodes; `None` if unknown.
    pub of: Option<u32>,
    /// In the order of the text.
    pub reasons: Vec<Reason<'a>>,
    /// Without the part on preemption.
    pub words: &'a str,
    /// Its line.
    pub span: Span,
}

impl<'a> Refusal<'a> {
    /// The reasons of one kind.
    pub fn of_sort(&self, what: RefusalReason) -> impl Iterator<Item = &Reason<'a>> {
        self.reasons.iter().filter(move |it| it.what == what)
    }

    /// The reason of the nodes that came closest.
    pub fn closest(&self) -> RefusalReason {
        self.reasons.iter().map(|it| it.what).max().unwrap_or(RefusalReason::Other)
    }
}

/// Why a waiting pod gets no node, if the text says so.
pub fn refusal(pod: &Pod) -> Option<Refusal<'_>> {
    if !is_unscheduled(pod) {
        return None;
    }
    let failed = |it: &&Event| it.reason == "FailedScheduling" && !it.message.is_empty();
    if let Some(event) = pod.events.iter().filter(failed).min_by_key(|it| it.age_secs.unwrap_or(i64::MAX)) {
        return Some(read(&event.message, event.span));
    }
    let placed = pod.conditions.get("PodScheduled").filter(|it| it.value.reason.as_deref() == Some("Unschedulable"))?;
    Some(read(placed.value.message.as_deref()?, placed.span))
}

/// Whether a pod waits to be placed on a node.
pub fn is_unscheduled(pod: &Pod) -> bool {
    pod.node.is_none() && pod.deleted.is_none() && pod.status.as_ref().is_none_or(|it| it.value == "Pending") && !started(pod)
}

/// Whether a later event shows that it was placed.
fn started(pod: &Pod) -> bool {
    pod.status.is_none()
        && pod.events.iter().any(|it| it.source.as_deref().is_some_and(|it| it.starts_with("kubelet")) || it.reason == "Scheduled")
}

fn read(message: &str, span: Span) -> Refusal<'_> {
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
    Refusal { of, reasons: reasons(words), words, span }
}

fn reasons(words: &str) -> Vec<Reason<'_>> {
    let mut out: Vec<Reason<'_>> = Vec::new();
    for part in words.split(", ") {
        // `1 node(s) had taint {…}, that the pod didn't tolerate`: the tail of the one before.
        if part.starts_with("that the pod") {
            continue;
        }
        let (number, rest) = part.split_once(' ').unwrap_or((part, ""));
        let (nodes, rest) = match (number.parse::<u32>(), part.rsplit_once(" (")) {
            (Ok(nodes), _) => (nodes, rest),
            (Err(_), Some((rest, number))) => (number.trim_end_matches([')', '.']).parse().unwrap_or(0), rest),
            (Err(_), None) => (0, part),
        };
        out.push(Reason { nodes, what: what(rest), words: rest });
    }
    out
}

/// Words of the scheduler's reasons; the first match counts. Source: the `ErrReason…` constants of
/// k8s.io/kubernetes pkg/scheduler/framework/plugins, and the predicates' names before 1.10.
const WORDS: &[(&str, RefusalReason)] = &[
    // `pod has unbound immediate PersistentVolumeClaims`, without `immediate` before 1.15.
    ("unbound", RefusalReason::Claim),
    ("find available persistent volumes to bind", RefusalReason::Claim),
    ("persistentvolumeclaim", RefusalReason::Claim),
    ("Insufficient ", RefusalReason::Insufficient),
    ("Too many pods", RefusalReason::Insufficient),
    ("taint", RefusalReason::Taint),
    ("ToleratesNodeTaints", RefusalReason::Taint),
    ("anti-affinity", RefusalReason::AntiAffinity),
    // The NodeAffinity plugin reports this for node names that exclude each other.
    ("pod affinity terms conflict", RefusalReason::Selector),
    ("pod affinity", RefusalReason::Affinity),
    ("AntiAffinityRulesNotMatch", RefusalReason::AntiAffinity),
    ("PodAffinityRulesNotMatch", RefusalReason::Affinity),
    // Covers both; the exact reason is next to it.
    ("MatchInterPodAffinity", RefusalReason::Other),
    ("CheckServiceAffinity", RefusalReason::Selector),
    ("topology spread", RefusalReason::Spread),
    ("volume node affinity", RefusalReason::Volume),
    ("PersistentVolume's node affinity", RefusalReason::Volume),
    ("volume zone", RefusalReason::Volume),
    ("max volume count", RefusalReason::Volume),
    ("VolumeZoneConflict", RefusalReason::Volume),
    ("VolumeNode", RefusalReason::Volume),
    ("MaxVolumeCount", RefusalReason::Volume),
    ("volume", RefusalReason::Quoted),
    ("Volume", RefusalReason::Quoted),
    ("free storage", RefusalReason::Quoted),
    ("no available disk", RefusalReason::Quoted),
    ("allocate all claims", RefusalReason::Quoted),
    ("free ports", RefusalReason::Ports),
    ("PodFitsHostPorts", RefusalReason::Ports),
    ("node affinity", RefusalReason::Selector),
    ("node selector", RefusalReason::Selector),
    ("NodeSelector", RefusalReason::Selector),
    ("requested node name", RefusalReason::Selector),
    ("unschedulable", RefusalReason::Unschedulable),
    ("NodeUnschedulable", RefusalReason::Unschedulable),
    ("NodeNotReady", RefusalReason::Unschedulable),
    ("not ready", RefusalReason::Unschedulable),
];

fn what(words: &str) -> RefusalReason {
    // The space keeps `Insufficient ` whole if the name of its resource was left out.
    let words = fixed_words(words) + " ";
    WORDS.iter().find(|(word, _)| words.contains(word)).map_or(RefusalReason::Other, |(_, what)| *what)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn told(message: &str) -> (Option<u32>, Vec<(u32, RefusalReason)>) {
        let it = read(message, Span::default());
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
            ("", (None, vec![(0, RefusalReason::Other)])),
        ];
        for (message, wanted) in all {
            assert_eq!(told(message), wanted, "{message}");
        }
    }

    #[test]
    fn the_taint_and_the_resource() {
        let it = read(
            "0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/not-ready: }. preemption: …",
            Span::default(),
        );
        assert_eq!(it.reasons.first().and_then(Reason::taint), Some("node.kubernetes.io/not-ready"));
        let it = read("0/1 nodes are available: 1 Insufficient nvidia.com/gpu.", Span::default());
        assert_eq!(it.reasons.first().and_then(Reason::resource), Some("nvidia.com/gpu"));
    }
}
