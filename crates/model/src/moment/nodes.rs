//! The history of nodes: conditions, creation, and lease renewals.

use porthole_base::kind::Kind;
use porthole_base::time::Stamp;

use crate::moment::{Gathered, Grade, Moment, MomentKind, newest_time};
use crate::node::Node;
use crate::object_ref::ObjectRef;

/// Leases are renewed every ten seconds. After this long without a renewal, the node is lost. Source: twice the node controller's grace
/// period.
const LOST_SECS: i64 = 100;

pub(super) fn nodes(gathered: &mut Gathered<'_>) {
    let cluster = gathered.cluster;
    for node in cluster.nodes.values() {
        if gathered.wants(&node.id) {
            of_node(gathered, node);
        }
    }
    for lease in cluster.others.values().filter(|it| it.id.kind == Kind::Lease) {
        let id = ObjectRef::node(&lease.id.name);
        let renewed = lease.fields.get("spec.renewTime").and_then(|it| Some((Stamp::parse(&it.value)?, it.span)));
        let of_node = lease.id.namespace.as_deref() == Some("kube-node-lease");
        if let (Some((at, span)), true) = (renewed, of_node && gathered.wants(&id)) {
            let lost = newest_time(cluster).0 - at.0 > LOST_SECS;
            let grade = if lost { Grade::Failure } else { Grade::Normal };
            gathered.add(&id, Moment { still: !lost, ..Moment::at(at, MomentKind::Renewed, grade, span) });
        }
    }
}

fn of_node(gathered: &mut Gathered<'_>, node: &Node) {
    for (kind, seen) in &node.conditions {
        let condition = &seen.value;
        let Some(since) = condition.since else { continue };
        let what = MomentKind::Condition(kind.clone(), condition.status.clone());
        let moment = match (kind.as_str(), condition.status.as_str()) {
            ("Ready", "True") => Moment::still(since, what, seen.span),
            ("Ready", _) => Moment::at(since, what, Grade::Failure, seen.span),
            (_, "False") => continue,
            _ => Moment::at(since, what, Grade::Warning, seen.span),
        };
        gathered.add(&node.id, Moment { message: condition.message.clone().unwrap_or_default(), ..moment });
    }
    let created = node.created.as_ref().map(|it| (it.value, it.span));
    if let Some((at, span)) = created.or_else(|| node.age_secs.as_ref().map(|it| (gathered.ago(it.value), it.span))) {
        gathered.add(&node.id, Moment::still(at, MomentKind::Created, span));
    }
}
