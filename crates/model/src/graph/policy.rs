//! Whether `NetworkPolicies` allow a connection. Source: kubernetes.io, "Network Policies".
//!
//! Policies only add up: a pod that no policy isolates accepts and sends anything, and an isolated one what any of its policies allows.

mod end;
mod group;
mod labels;
mod rule;

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::strings::contains_word;

pub use self::end::{End, Port};
use self::group::Group;
use self::labels::required_labels;
pub use self::rule::Miss;
use crate::cluster::Cluster;
use crate::spec::{Form, Node, Spec, is_placeholder};

/// Pods whose labels are unknown are not compared with more policies than this.
const MAX_CANDIDATES: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Ingress,
    Egress,
}

/// What the text would have to show to decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Doubt {
    PodLabels,
    Namespace,
    NamespaceLabels,
    Port,
    Address,
    HostNetwork,
    /// The policy is a row of a table, a patch or a template.
    Rules,
    /// The network plugin has policies of its own kind.
    OtherKinds,
}

/// Ordered so that `min` is "and" and `max` is "or".
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Match {
    No,
    Maybe(Doubt),
    Yes,
}

impl From<bool> for Match {
    fn from(is_match: bool) -> Self {
        if is_match { Self::Yes } else { Self::No }
    }
}

/// What the policies of one end say about a connection.
#[derive(Clone, Debug)]
pub enum Verdict<'a> {
    /// No policy isolates the pods in this direction.
    Open,
    /// By this policy, with this rule.
    Allowed(&'a Spec, &'a Node),
    Blocked(Block<'a>),
    Undecided(&'a Spec, Doubt),
}

/// Why a connection is dropped.
#[derive(Clone, Debug)]
pub struct Block<'a> {
    pub direction: Direction,
    /// Those that isolate the pods. Of very many, those for other peers are left out.
    pub policies: Vec<&'a Spec>,
    /// The one among them that comes nearest to allowing it.
    pub policy: &'a Spec,
    pub miss: Miss<'a>,
}

impl Direction {
    /// The rules of a policy for this direction.
    pub fn rules(self, policy: &Spec) -> Vec<&Node> {
        policy.root.select(if self == Self::Ingress { "spec.ingress.*" } else { "spec.egress.*" })
    }

    fn peers(self, rule: &Node) -> Vec<&Node> {
        rule.select(if self == Self::Ingress { "from.*" } else { "to.*" })
    }

    /// The field that makes a policy isolate pods in this direction. Without `policyTypes`, Ingress always applies, and Egress if it has
    /// rules.
    pub fn declared_in(self, policy: &Spec) -> Option<&Node> {
        let types = policy.root.select("spec.policyTypes.*");
        match self {
            Self::Ingress if types.is_empty() => policy.root.at("spec.podSelector").or(Some(&policy.root)),
            Self::Egress if types.is_empty() => policy.root.at("spec.egress").filter(|it| !it.children().is_empty()),
            Self::Ingress => types.into_iter().find(|it| it.text() == Some("Ingress")),
            Self::Egress => types.into_iter().find(|it| it.text() == Some("Egress")),
        }
    }
}

type ByLabel<'a> = BTreeMap<Option<(&'a str, &'a str)>, Group<'a>>;

/// The policies of a cluster, indexed by namespace and by one label of their selector.
pub struct Policies<'a> {
    cluster: &'a Cluster,
    index: BTreeMap<Option<&'a str>, ByLabel<'a>>,
    has_other_kinds: bool,
}

impl<'a> Policies<'a> {
    pub fn new(cluster: &'a Cluster) -> Self {
        let mut index: BTreeMap<Option<&'a str>, ByLabel<'a>> = BTreeMap::new();
        for policy in Self::all(cluster) {
            let by_label = index.entry(policy.namespace().filter(|it| !is_placeholder(it))).or_default();
            let labels = required_labels(policy.root.at("spec.podSelector"));
            let label = labels.min_by_key(|it| by_label.get(&Some(*it)).map_or(0, |group| group.policies.len()));
            by_label.entry(label).or_default().policies.push(policy);
        }
        Self { cluster, has_other_kinds: !index.is_empty() && cluster.graph.specs().iter().any(Self::is_of_plugin), index }
    }

    /// Whether an object is a network plugin's own kind of policy.
    pub fn is_of_plugin(object: &Spec) -> bool {
        object.id.kind != Kind::NetworkPolicy && contains_word(object.kind(), "networkpolic")
    }

    /// The policies of the Kubernetes API. Calico has a kind of the same name.
    pub fn all(cluster: &'a Cluster) -> impl Iterator<Item = &'a Spec> {
        cluster.graph.of_kind("NetworkPolicy").iter().filter(|it| it.id.kind == Kind::NetworkPolicy)
    }

    /// What the caller's policies (egress) or the callee's (ingress) say about a connection to a port of the callee's pods.
    pub fn check(&self, direction: Direction, from: &End<'a>, to: &End<'a>, port: Port<'_>) -> Verdict<'a> {
        let (own, peer) = if direction == Direction::Egress { (from, to) } else { (to, from) };
        // A pod cannot block access to itself.
        if own.id.is_some_and(|it| it.kind == Kind::Pod) && own.id == peer.id {
            return Verdict::Open;
        }
        let candidates = self.candidates(direction, own, peer);
        if let Some(&policy) = candidates.get(MAX_CANDIDATES).filter(|_| !own.labels.is_complete) {
            return Verdict::Undecided(policy, Doubt::PodLabels);
        }
        let connection = rule::Connection { cluster: self.cluster, direction, peer, callee: to, port };
        let (mut isolating, mut misses) = (Vec::new(), Vec::new());
        // `may_block` and `may_allow` hold the first policy that leaves the answer open.
        let (mut allowed, mut may_block, mut may_allow) = (None, None, None);
        for &policy in &candidates {
            let applies = isolates(policy, direction, own);
            if applies == Match::No {
                continue;
            }
            if own.is_on_host_network() {
                return Verdict::Undecided(policy, Doubt::HostNetwork);
            }
            let outcomes: Vec<_> = direction.rules(policy).into_iter().map(|it| (connection.compare(policy, it), it)).collect();
            let best = outcomes.iter().map(|((allows, _), rule)| (*allows, *rule)).max_by_key(|(allows, _)| *allows);
            match (applies, best) {
                (Match::Yes, Some((Match::Yes, rule))) => return Verdict::Allowed(policy, rule),
                (Match::Maybe(doubt), Some((Match::Yes, rule))) => {
                    allowed = Some(Verdict::Allowed(policy, rule));
                    may_allow = may_allow.or(Some((policy, doubt)));
                }
                (_, Some((Match::Maybe(doubt), _))) => return Self::allowed_or(&candidates, own, &connection, policy, doubt),
                _ if !shows_rules(policy) => return Self::allowed_or(&candidates, own, &connection, policy, Doubt::Rules),
                (Match::Maybe(doubt), _) => may_block = may_block.or(Some((policy, doubt))),
                _ => {
                    isolating.push(policy);
                    misses.push((policy, Miss::NoRules));
                    misses.extend(outcomes.into_iter().map(|((_, miss), _)| (policy, miss)));
                }
            }
        }
        let Some((policy, miss)) = misses.into_iter().min_by_key(|(_, miss)| miss.distance()) else {
            return may_block.map(|(policy, doubt)| Verdict::Undecided(policy, doubt)).or(allowed).unwrap_or(Verdict::Open);
        };
        match may_allow {
            Some((policy, doubt)) => Verdict::Undecided(policy, doubt),
            // Traffic between a pod and its own node is always allowed.
            None if peer.is_on_host_network() => Verdict::Undecided(policy, Doubt::HostNetwork),
            None if self.has_other_kinds => Verdict::Undecided(policy, Doubt::OtherKinds),
            None => Verdict::Blocked(Block { direction, policies: isolating, policy, miss }),
        }
    }

    /// Whether pods may send queries to the cluster DNS.
    pub fn check_dns(&self, from: &End<'a>) -> Verdict<'a> {
        self.check(Direction::Egress, from, &End::dns(), Port { number: Some(53), name: Some("dns"), protocol: "UDP" })
    }

    /// One policy leaves the answer open, unless another one certainly allows the connection.
    fn allowed_or(
        candidates: &[&'a Spec],
        own: &End<'a>,
        connection: &rule::Connection<'_>,
        unclear: &'a Spec,
        doubt: Doubt,
    ) -> Verdict<'a> {
        let direction = connection.direction;
        let mut certain = candidates.iter().copied().filter(|it| isolates(it, direction, own) == Match::Yes);
        let allowing = certain.find_map(|policy| {
            let rule = direction.rules(policy).into_iter().find(|it| connection.compare(policy, it).0 == Match::Yes)?;
            Some(Verdict::Allowed(policy, rule))
        });
        allowing.unwrap_or(Verdict::Undecided(unclear, doubt))
    }

    /// The policies that may select these pods and matter for this peer.
    fn candidates(&self, direction: Direction, end: &End<'a>, peer: &End<'a>) -> Vec<&'a Spec> {
        let namespaces: Vec<&ByLabel<'a>> = match end.namespace.filter(|it| !is_placeholder(it)) {
            Some(namespace) => [Some(namespace), None].iter().filter_map(|it| self.index.get(it)).collect(),
            None => self.index.values().collect(),
        };
        if !end.labels.is_complete {
            return namespaces
                .into_iter()
                .flat_map(BTreeMap::values)
                .flat_map(|it| &it.policies)
                .copied()
                .take(MAX_CANDIDATES + 1)
                .collect();
        }
        let mut found = Vec::new();
        for by_label in namespaces {
            let labels = end.labels.known.iter().map(|(key, value)| Some((*key, *value))).chain([None]);
            found.extend(labels.filter_map(|label| by_label.get(&label)).flat_map(|it| it.relevant_to(direction, peer)));
        }
        found
    }
}

fn shows_rules(policy: &Spec) -> bool {
    policy.form > Form::Row && !policy.is_partial
}

/// Whether a policy isolates these pods in a direction.
fn isolates(policy: &Spec, direction: Direction, end: &End<'_>) -> Match {
    let has_type = if shows_rules(policy) { Match::from(direction.declared_in(policy).is_some()) } else { Match::Maybe(Doubt::Rules) };
    if end.selected_by == Some(&policy.id) {
        return has_type;
    }
    let selects = policy.root.at("spec.podSelector").map_or(Match::Yes, |it| end.labels.compare(it, Doubt::PodLabels));
    has_type.min(selects).min(same_namespace(policy.namespace(), end.namespace))
}

/// Objects that both omit the namespace are taken to be applied together.
fn same_namespace(one: Option<&str>, other: Option<&str>) -> Match {
    match one.zip(other) {
        _ if one == other => Match::Yes,
        Some((one, other)) if !is_placeholder(one) && !is_placeholder(other) => Match::No,
        _ => Match::Maybe(Doubt::Namespace),
    }
}
