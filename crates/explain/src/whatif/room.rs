//! A small scheduler: which node can take the replacement of a pod, as far as the paste shows.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::pod::Pod;
use porthole_model::query::node_choice::NodeChoice;
use porthole_model::query::node_fit::untolerated;

use crate::whatif::Course;
use crate::whatif::known::{Known, Spot};
use crate::whatif::neighbours::Moved;
use crate::whatif::requests::{RESOURCES, extended, free, requested};
use crate::whatif::volumes::Mounts;

/// Why no node takes a pod, in the order of the checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Why {
    /// No other node is ready and schedulable.
    NoNode,
    /// The others have taints.
    Taints,
    /// The others do not match its node selector or node affinity.
    Labels,
    /// Its volume is tied to another node or zone.
    Volume,
    /// Pod affinity, anti-affinity, topology spread or a host port rules them out.
    Apart,
    /// They have too few free resources.
    Full,
}

impl Why {
    /// The reason as a clause.
    pub(crate) fn phrase(self) -> Phrase {
        match self {
            Self::NoNode => phrase!("no other node is ready and schedulable", "没有其他就绪且可调度的节点"),
            Self::Taints => phrase!("they do not tolerate the taints of the other nodes", "它们不容忍其他节点的污点"),
            Self::Labels => phrase!("no other node matches their node selector or affinity", "其他节点都不匹配它们的节点选择器或亲和性"),
            Self::Volume => {
                phrase!("their volumes are tied to a node or zone that is unavailable", "它们的卷只能在不可用的节点或可用区使用")
            }
            Self::Apart => phrase!(
                "pod affinity, anti-affinity, topology spread or host ports rule out the other nodes",
                "Pod 亲和性、反亲和性、拓扑分布约束或主机端口排除了其他节点"
            ),
            Self::Full => phrase!("the other nodes have too little free capacity", "其他节点的剩余容量不足"),
        }
    }
}

/// The node for a replacement.
#[derive(Clone, Copy)]
pub(crate) struct Fit<'a> {
    /// The node, or why there is none.
    pub node: Result<&'a str, Why>,
    /// Whether the paste shows everything that this depends on.
    pub is_certain: bool,
}

/// What the paste did not show about the pods that were placed.
#[derive(Clone, Copy, Default)]
pub(crate) struct Gaps<'a> {
    /// Requests, or the free capacity of a node.
    capacity: bool,
    /// The scheduling rules of a pod.
    rules: bool,
    /// The first resource claim or claim template of a pod. Devices are not simulated.
    device_claim: Option<&'a str>,
}

impl Gaps<'_> {
    /// Whether anything was assumed.
    pub(crate) fn any(self) -> bool {
        self.capacity || self.rules || self.device_claim.is_some()
    }

    /// States the assumption, with the command that would settle it.
    pub(super) fn assume(self, course: &mut Course) {
        if let Some(claim) = self.device_claim {
            let ask = command!("kubectl get resourceslices,resourceclaims -A")
                .step(phrase!("which nodes have devices, and which are allocated", "哪些节点有设备，以及哪些已被分配"));
            let what = phrase!(
                "Another node has a free device for the resource claim {claim}. Otherwise, its pod stays Pending.",
                "其他节点有空闲设备可满足 ResourceClaim {claim}，否则其 Pod 会一直处于 Pending。",
                claim = claim
            );
            course.assume(what, Some(ask));
        }
        if self.capacity {
            let ask = command!("kubectl describe nodes").step(phrase!("taints, zones and free capacity", "污点、可用区和剩余容量"));
            let what = phrase!(
                "The other nodes have enough free capacity, and the pods and their volumes can run there.",
                "其他节点有足够的剩余容量，且这些 Pod 及其卷可以在那里使用。"
            );
            course.assume(what, Some(ask));
        } else if self.rules {
            let ask = command!("kubectl get pods -A -o yaml").step(phrase!("node selectors and affinity", "节点选择器和亲和性"));
            let what = phrase!(
                "The requests fit, and no node selector or affinity keeps the pods off the other nodes.",
                "资源请求可以满足，且没有节点选择器或亲和性阻止这些 Pod 调度到其他节点。"
            );
            course.assume(what, Some(ask));
        }
    }
}

/// The remaining nodes and their free capacity.
pub(crate) struct Room<'a> {
    known: &'a Known<'a>,
    spots: Vec<Spot<'a>>,
    moved: Moved<'a>,
    /// What had to be assumed so far.
    pub gaps: Gaps<'a>,
}

impl<'a> Room<'a> {
    /// The room on all nodes but those that are `gone`.
    pub(crate) fn new(known: &'a Known<'a>, gone: &dyn Fn(&str) -> bool) -> Self {
        // If capacity is assumed, no node is ever looked up.
        let spots = if known.assumes_capacity { Vec::new() } else { known.spots.iter().filter(|it| !gone(it.name)).copied().collect() };
        Self { known, spots, moved: Moved::new(), gaps: Gaps::default() }
    }

    /// The node with the fewest new pods that can take the replacement of a pod. Nothing is reserved.
    pub(crate) fn find(&self, pod: &'a Pod) -> Fit<'a> {
        let (known, cluster) = (self.known, self.known.cluster);
        let asks = RESOURCES.map(|it| requested(cluster, pod, it));
        let others = extended(pod);
        let mounts = Mounts::new(cluster, pod);
        let choice = NodeChoice::of(pod);
        let rules = known.neighbours.rules(pod, &self.moved, &|name| self.spots.iter().any(|it| it.name == name));
        let mut why = Why::NoNode;
        let mut best: Option<&Spot<'a>> = None;
        for spot in &self.spots {
            let obstacle = if self.is_tainted(pod, spot) {
                Some(Why::Taints)
            } else if spot.node.is_some_and(|node| choice.matches(node) == Some(false)) {
                Some(Why::Labels)
            } else if !mounts.may_attach(spot.node) {
                Some(Why::Volume)
            } else if !rules.allow(cluster, spot.name) {
                Some(Why::Apart)
            } else {
                let is_full = spot.free.iter().zip(asks).any(|(free, ask)| free.zip(ask).is_some_and(|(free, ask)| ask > free.max(0)));
                (is_full || others.iter().any(|it| self.lacks(pod, spot, it))).then_some(Why::Full)
            };
            match obstacle {
                Some(obstacle) => why = why.max(obstacle),
                None if best.is_none_or(|it| spot.taken < it.taken) => best = Some(spot),
                None => {}
            }
        }
        let is_decidable = known.neighbours.is_decidable(pod) && mounts.is_certain;
        if let Some(spot) = best {
            return Fit { node: Ok(spot.name), is_certain: is_decidable && spot.is_shown() };
        }
        let may_preempt =
            why == Why::Full && pod.fields.get("priority").is_some_and(|priority| priority.value.parse::<i64>().is_ok_and(|it| it > 0));
        Fit { node: Err(why), is_certain: known.lists_nodes && (why == Why::NoNode || is_decidable && !may_preempt) }
    }

    /// Finds a node for the replacement of a pod, and reserves its requests there.
    pub(crate) fn place(&mut self, pod: &'a Pod) -> Fit<'a> {
        let fit = self.find(pod);
        self.moved.insert(&pod.id, fit.node.ok());
        let cluster = self.known.cluster;
        if let Some(spot) = self.spots.iter_mut().find(|it| fit.node == Ok(it.name)) {
            let asks = RESOURCES.map(|it| requested(cluster, pod, it));
            spot.taken += 1;
            for (free, ask) in spot.free.iter_mut().zip(asks) {
                *free = free.map(|free| free - ask.unwrap_or(0));
            }
            self.gaps.capacity |= !spot.is_shown() || asks.contains(&None);
            let claim = ["resourceClaimName", "resourceClaimTemplateName", "name"]
                .iter()
                .find_map(|key| pod.fields.get(format!("resourceClaims.0.{key}").as_str()));
            self.gaps.device_claim = self.gaps.device_claim.or(claim.map(|name| name.value.as_str()));
            self.gaps.rules |= claim.is_none() && !self.known.neighbours.is_decidable(pod);
        }
        fit
    }

    /// Whether a node has too little of an extended resource.
    fn lacks(&self, pod: &Pod, spot: &Spot<'_>, resource: &str) -> bool {
        let cluster = self.known.cluster;
        let arrived = self.moved.iter().filter(|(_, to)| **to == Some(spot.name)).filter_map(|(id, _)| cluster.pods.get(*id));
        let needed: i64 = arrived.chain([pod]).filter_map(|it| requested(cluster, it, resource)).sum();
        spot.node.and_then(|node| free(cluster, node, resource, self.known.lists_pods)).is_some_and(|it| needed > it)
    }

    /// Whether a taint keeps the pod away. A pod from a table is taken to tolerate the taints of its current node.
    fn is_tainted(&self, pod: &Pod, spot: &Spot<'_>) -> bool {
        let home = pod.node.as_ref().map_or("", |it| it.value.as_str());
        let Some(node) = spot.node.filter(|it| it.taints.is_some()) else {
            return self.known.closed.contains(spot.name) && !self.known.closed.contains(home);
        };
        let at_home = self.known.cluster.nodes.get(home).filter(|_| pod.containers.is_empty()).and_then(|it| it.taints.as_ref());
        untolerated(pod, node).into_iter().any(|taint| !at_home.into_iter().flatten().any(|it| it.value == taint))
    }
}
