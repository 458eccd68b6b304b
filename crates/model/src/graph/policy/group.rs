//! The policies that select pods by the same label. Where each admits another peer, a connection is compared with only those for its peer.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::graph::policy::labels::required_labels;
use crate::graph::policy::rule::mentions_dns;
use crate::graph::policy::{Direction, End, shows_rules};
use crate::spec::{Node, Selector, Spec};

/// In a smaller group every policy is compared, so that the one that comes nearest to allowing a connection is found.
const MIN_INDEXED: usize = 64;

#[derive(Default)]
pub(super) struct Group<'a> {
    pub policies: Vec<&'a Spec>,
    ingress: OnceCell<ByPeer<'a>>,
    egress: OnceCell<ByPeer<'a>>,
}

/// Positions in a group, by a label that the peer must have. Those under `None` matter for any peer.
type ByPeer<'a> = BTreeMap<Option<(&'a str, &'a str)>, Vec<usize>>;

impl<'a> Group<'a> {
    /// The policies that can change whether a connection with this peer is allowed, in order.
    pub(crate) fn relevant_to(&self, direction: Direction, peer: &End<'a>) -> Vec<&'a Spec> {
        if self.policies.len() < MIN_INDEXED || !peer.labels.is_complete || peer.is_on_host_network() {
            return self.policies.clone();
        }
        let index = if direction == Direction::Ingress { &self.ingress } else { &self.egress }.get_or_init(|| self.by_peer(direction));
        let labels = peer.labels.known.iter().map(|(key, value)| Some((*key, *value))).chain([None]);
        let places: BTreeSet<&usize> = labels.filter_map(|it| index.get(&it)).flatten().collect();
        places.into_iter().filter_map(|at| self.policies.get(*at).copied()).collect()
    }

    fn by_peer(&self, direction: Direction) -> ByPeer<'a> {
        let (mut index, mut selectors) = (ByPeer::new(), BTreeSet::new());
        for (at, policy) in self.policies.iter().enumerate().filter(|(_, it)| !shows_rules(it) || direction.declared_in(it).is_some()) {
            let selector = policy.root.at("spec.podSelector").map(|it| Selector::new(it).to_string());
            // The first policy with a selector isolates its pods for every peer.
            if !shows_rules(policy) || selectors.insert((policy.namespace(), selector)) {
                index.entry(None).or_default().push(at);
            }
            for rule in direction.rules(policy) {
                let peers = direction.peers(rule);
                if peers.is_empty() {
                    index.entry(None).or_default().push(at);
                }
                for peer in peers {
                    let is_exact = |it: &&Node| peer.get("ipBlock").is_none() && !mentions_dns(it);
                    let labels = required_labels(peer.get("podSelector").filter(is_exact));
                    let rarest = labels.min_by_key(|it| index.get(&Some(*it)).map_or(0, Vec::len));
                    index.entry(rarest).or_default().push(at);
                }
            }
        }
        index
    }
}
