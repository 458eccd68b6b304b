//! Compares a connection with one rule of a policy: any of its peers and any of its ports must match.

use core::net::IpAddr;

use crate::cluster::Cluster;
use crate::graph::policy::labels::Labels;
use crate::graph::policy::{Direction, Doubt, End, Match, Port, same_namespace};
use crate::spec::{Node, Spec};

/// The field of a policy that comes nearest to allowing a connection.
#[derive(Clone, Copy, Debug)]
pub enum Miss<'a> {
    /// A rule allows the peer, but only on other ports, such as this item.
    Port(&'a Node),
    /// A rule allows the port, but only for other peers, such as this item.
    Peer(&'a Node),
    /// This rule is for other peers and other ports.
    Rule(&'a Node),
    NoRules,
}

impl Miss<'_> {
    pub(super) fn distance(self) -> u8 {
        match self {
            // A rule that opens only DNS to every peer is not an attempt to allow another connection.
            Self::Port(item) if item.text_at("port") == Some("53") => 2,
            Self::Port(_) => 0,
            Self::Peer(_) => 1,
            Self::Rule(_) => 3,
            Self::NoRules => 4,
        }
    }
}

/// A connection as the policies of one end see it.
pub(super) struct Connection<'c> {
    pub cluster: &'c Cluster,
    pub direction: Direction,
    /// The other end.
    pub peer: &'c End<'c>,
    pub callee: &'c End<'c>,
    pub port: Port<'c>,
}

impl Connection<'_> {
    /// Whether a rule allows it, and which field is at fault if not. An empty list of peers or ports allows all.
    pub(super) fn compare<'a>(&self, policy: &Spec, rule: &'a Node) -> (Match, Miss<'a>) {
        let peers = self.direction.peers(rule);
        let ports = rule.select("ports.*");
        let peer = peers.iter().map(|it| self.is_peer(policy, it)).max().unwrap_or(Match::Yes);
        let port = ports.iter().map(|it| self.is_port(it)).max().unwrap_or(Match::Yes);
        let near_peer = peers.iter().copied().min_by_key(|it| !self.has_pod_labels_of(it));
        let near_port = ports.iter().copied().min_by_key(|it| it.get("port").and_then(Node::int) != self.port.number);
        let miss = match (near_peer, near_port) {
            (_, Some(item)) if peer != Match::No => Miss::Port(item),
            (Some(item), _) if port != Match::No => Miss::Peer(item),
            _ => Miss::Rule(rule),
        };
        (peer.min(port), miss)
    }

    fn has_pod_labels_of(&self, item: &Node) -> bool {
        item.get("podSelector").is_some_and(|it| self.peer.labels.compare(it, Doubt::PodLabels) == Match::Yes)
    }

    /// Both selectors of one item must match. A `podSelector` alone means the namespace of the policy.
    fn is_peer(&self, policy: &Spec, item: &Node) -> Match {
        let (peer, pods, namespaces) = (self.peer, item.get("podSelector"), item.get("namespaceSelector"));
        if let Some(block) = item.get("ipBlock") {
            return is_in_block(block, &peer.addresses);
        }
        if pods.is_none() && namespaces.is_none() {
            return Match::Maybe(Doubt::Rules);
        }
        if peer.is_outside {
            return Match::No;
        }
        if peer.is_on_host_network() {
            return Match::Maybe(Doubt::HostNetwork);
        }
        // Some distributions run DNS under other labels, or in another namespace such as `openshift-dns`.
        let compare = |labels: &Labels<'_>, selector: &Node, doubt: Doubt| {
            let at_least = if peer.is_dns && mentions_dns(selector) { Match::Maybe(doubt) } else { Match::No };
            labels.compare(selector, doubt).max(at_least)
        };
        let in_namespace = match namespaces {
            Some(selector) => compare(&Labels::of_namespace(self.cluster, peer.namespace), selector, Doubt::NamespaceLabels),
            None if peer.is_dns => Match::from(policy.namespace() == peer.namespace),
            None => same_namespace(policy.namespace(), peer.namespace),
        };
        pods.map_or(Match::Yes, |it| compare(&peer.labels, it, Doubt::PodLabels)).min(in_namespace)
    }

    /// The protocol defaults to TCP, and a name means a port of the callee's pods.
    fn is_port(&self, item: &Node) -> Match {
        let unknown = Match::Maybe(Doubt::Port);
        if item.has_placeholder() {
            return Match::Maybe(Doubt::Rules);
        }
        if item.text_at("protocol").unwrap_or("TCP") != self.port.protocol {
            return Match::No;
        }
        let Some(written) = item.text_at("port") else { return Match::Yes };
        if self.port.name == Some(written) {
            return Match::Yes;
        }
        let Some(first) = self.callee.port(written, self.port.protocol).number else {
            let lacks_name = self.callee.is_outside || self.callee.is_dns || self.callee.spec.is_some_and(Spec::is_complete);
            return if lacks_name { Match::No } else { unknown };
        };
        // OpenShift's DNS pods listen on 5353.
        if self.callee.is_dns && first == 5353 {
            return unknown;
        }
        let last = item.get("endPort").and_then(Node::int).unwrap_or(first);
        self.port.number.map_or(unknown, |number| Match::from((first..=last).contains(&number)))
    }
}

pub(super) fn mentions_dns(node: &Node) -> bool {
    node.key.contains("dns") || node.text().is_some_and(|it| it.contains("dns")) || node.children().iter().any(mentions_dns)
}

/// Whether an `ipBlock` has all of these addresses, or none.
fn is_in_block(block: &Node, addresses: &[&str]) -> Match {
    let (cidr, except) = (block.text_at("cidr").unwrap_or_default(), block.select("except.*"));
    let has = |address: &str| {
        let is_excepted = except.iter().try_fold(false, |any, it| Some(any || contains(it.text()?, address)?))?;
        Some(contains(cidr, address)? && !is_excepted)
    };
    let mut answers = addresses.iter().map(|it| has(it));
    match answers.next() {
        None if cidr == "0.0.0.0/0" && except.is_empty() => Match::Yes,
        Some(Some(first)) if answers.all(|it| it == Some(first)) => Match::from(first),
        _ => Match::Maybe(Doubt::Address),
    }
}

/// `None` if either cannot be read.
fn contains(cidr: &str, address: &str) -> Option<bool> {
    let (network, length) = cidr.split_once('/')?;
    let shared_bits = match (network.parse::<IpAddr>().ok()?, address.parse::<IpAddr>().ok()?) {
        (IpAddr::V4(network), IpAddr::V4(address)) => (u32::from(network) ^ u32::from(address)).leading_zeros(),
        (IpAddr::V6(network), IpAddr::V6(address)) => (u128::from(network) ^ u128::from(address)).leading_zeros(),
        _ => return Some(false),
    };
    Some(shared_bits >= length.parse::<u32>().ok()?)
}

#[cfg(test)]
mod tests {
    use super::contains;

    #[test]
    fn a_block_has_the_addresses_with_its_prefix() {
        for (cidr, address, expected) in [
            ("10.1.0.0/16", "10.1.255.3", Some(true)),
            ("10.1.0.0/16", "10.2.0.3", Some(false)),
            ("10.1.0.3/32", "10.1.0.3", Some(true)),
            ("0.0.0.0/0", "192.0.2.1", Some(true)),
            ("fd00::/8", "fd12::1", Some(true)),
            ("::/0", "10.1.0.3", Some(false)),
            ("10.1.0.0", "10.1.0.0", None),
        ] {
            assert_eq!(contains(cidr, address), expected, "{cidr} {address}");
        }
    }
}
