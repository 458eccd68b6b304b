//! Evidence that lists the state of each etcd member.

use crate::base::span::Span;
use crate::diagnose::finding::Proof;
use crate::model::cluster::Cluster;
use crate::model::query::pods::pod_line;
use crate::model::topology::Presence;
use crate::phrase;

/// One line for every member.
pub fn members(cluster: &Cluster) -> Option<Proof> {
    let mut proof: Option<Proof> = None;
    // The clearest line about a member that is down.
    let mut down: Option<Span> = None;
    let mut add = |span: Span, note| {
        proof = Some(match proof.take() {
            Some(proof) => proof.and(span, note),
            None => Proof::new(span, note),
        });
    };
    for it in &cluster.topology.control_plane {
        let silent = cluster.nodes.get(&it.node).filter(|node| !node.answers());
        match &it.etcd {
            Presence::Seen(id) => {
                let Some(pod) = cluster.pods.get(id) else { continue };
                let note = match (pod.is_ready() == Some(true), silent) {
                    (true, Some(node)) => phrase!(
                        "on {node}: last reported as ready, but the node is not responding",
                        "{node} 上：仍显示就绪，但该节点没有响应，这只是最后的已知状态",
                        node = node.id.name
                    ),
                    (true, None) => phrase!("on {node}: ready", "{node} 上：就绪", node = it.node),
                    (false, _) => phrase!("on {node}: not ready", "{node} 上：未就绪", node = it.node),
                };
                if pod.is_ready() != Some(true) {
                    down = Some(pod_line(pod));
                }
                add(pod_line(pod), note);
            }
            Presence::Absent { .. } | Presence::NotShown => {}
        }
        if let Some(node) = silent {
            let status = node.status.as_ref().map(|status| status.span).unwrap_or_default();
            down = Some(status);
            add(status, phrase!("the member's node is not responding", "该成员所在节点没有响应"));
        }
    }
    // The header of a list shows the least, so it comes last.
    for it in &cluster.topology.control_plane {
        if let Presence::Absent { list, .. } = &it.etcd {
            add(*list, phrase!("no member on {node} in this list", "列表中 {node} 上没有成员", node = it.node));
        }
    }
    Some(proof?.led_by(down.unwrap_or_default()))
}
