//! Evidence that lists the state of each etcd member.

use porthole_base::span::Span;
use porthole_model::query::pods::pod_line;
use porthole_model::topology::Presence;

use crate::prelude::*;
use crate::texts::families_etcd_members as texts;

/// One line for every member.
pub(crate) fn members(cluster: &Cluster) -> Option<Proof<Wording>> {
    let mut proof: Option<Proof<Wording>> = None;
    // The clearest line about a member that is down.
    let mut down: Option<Span> = None;
    let mut add = |span: Span, note| {
        proof = Some(match proof.take() {
            Some(proof) => proof.and(span, note),
            None => Proof::new(span, note),
        });
    };
    let silent_nodes = cluster.silent_among(&cluster.topology.control_plane);
    for it in &cluster.topology.control_plane {
        let silent = cluster.nodes.get(&it.node).filter(|_| silent_nodes.contains(it.node.as_str()));
        match &it.etcd {
            Presence::Seen(id) => {
                let Some(pod) = cluster.pods.get(id) else { continue };
                let note = match (pod.is_ready() == Some(true), silent) {
                    (true, Some(node)) => say!(note, node = node.id.name),
                    (true, None) => say!(ready, node = it.node),
                    (false, _) => say!(not_ready, node = it.node),
                };
                if pod.is_ready() != Some(true) {
                    down = Some(pod_line(pod));
                }
                add(pod_line(pod), note);
            }
            Presence::Absent { .. } | Presence::NotShown => {}
        }
        if let Some(node) = silent {
            let status = node.status.as_ref().map_or_default(|status| status.span);
            down = Some(status);
            add(status, say!(member_node_not));
        }
    }
    // The header of a list shows the least, so it comes last.
    for it in &cluster.topology.control_plane {
        if let Presence::Absent { list, .. } = &it.etcd {
            add(*list, say!(no_member_list, node = it.node));
        }
    }
    Some(proof?.led_by(down.unwrap_or_default()))
}
