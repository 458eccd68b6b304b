//! A node registered with the address of the NAT interface of `VirtualBox`, which is the same in every virtual machine.

use porthole_model::query::pods::list_names;

use crate::families::duplicate_values::addresses;
use crate::prelude::*;
use crate::texts::rules_node_ip_wrong_interface as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes -o wide",
    depth: Depth::Cause,
    site: &[Site::Node],
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

/// `VirtualBox` gives this address to the NAT interface of every guest. Source: `VirtualBox` manual, "Network Address Translation".
const NAT: &str = "10.0.2.15";

fn finding(cluster: &Cluster) -> Option<Candidate> {
    let all = addresses(cluster);
    let nodes: Vec<_> = all.iter().filter(|(_, address)| address.value == NAT).collect();
    // A single node has no peers to reach.
    let ((name, address), rest) = nodes.split_first().filter(|_| all.len() > 1)?;
    // Machines on one NAT network get different addresses of it, and reach each other.
    if rest.is_empty() && all.iter().any(|(_, other)| other.value != NAT && other.value.starts_with("10.0.2.")) {
        return None;
    }
    let evidence = rest
        .iter()
        .fold(Proof::new(address.span, say!(note_node_address)), |proof, (_, address)| proof.and(address.span, say!(note_same_address)));
    Some(
        Candidate::critical(say!(title, which = list_names(nodes.iter().map(|(name, _)| *name)), nat = NAT))
            .about(&if rest.is_empty() { ObjectRef::node(*name) } else { ObjectRef::cluster() })
            .also(nodes.iter().map(|(name, _)| ObjectRef::node(*name)).collect())
            .why(say!(why, nat = NAT))
            .fix(say!(fix))
            .run(command!("ip -4 addr; ip route; cat /var/lib/kubelet/kubeadm-flags.env").suggest_on(name, say!(shows)))
            .proof(evidence),
    )
}
