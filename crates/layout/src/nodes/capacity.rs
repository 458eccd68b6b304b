//! Requested resources against the node's capacity, as bars. Needs a text that shows both.

use porthole_base::kind::Kind;
use porthole_model::node::Node;
use porthole_model::quantity::milli;
use porthole_model::query::node_fit::{allocatable, requested_on_node};

use crate::health::Ranked;
use crate::scene::{Caption, Health};

/// A bar before layout.
#[derive(Clone, Debug)]
pub(crate) struct Meter {
    pub resource: &'static str,
    /// The fill level in thousandths.
    pub permille: u32,
    pub caption: Caption,
}

impl Meter {
    /// Its health: a warning above nine tenths, broken above the capacity.
    pub(crate) fn health(&self) -> Health {
        match self.permille {
            ..=900 => Health::Ok,
            901..=1000 => Health::Look,
            _ => Health::Broken,
        }
    }
}

/// The bars of a node.
pub(crate) fn meters(report: &Ranked<'_>, node: &Node) -> Vec<Meter> {
    ["cpu", "memory", "pods"].into_iter().filter_map(|resource| meter(report, node, resource)).collect()
}

fn meter(report: &Ranked<'_>, node: &Node, resource: &'static str) -> Option<Meter> {
    let capacity = allocatable(node, resource).filter(|it| *it > 0)?;
    let requested = requested(report, node, resource)?;
    let permille = u32::try_from(i128::from(requested) * 1000 / i128::from(capacity)).unwrap_or(u32::MAX);
    let whole = |it: i64| u32::try_from(it / 1000).unwrap_or(u32::MAX);
    let caption = match resource {
        "cpu" => Caption::CpuRequests(permille / 10),
        "memory" => Caption::MemoryRequests(permille / 10),
        _ => Caption::PodsOf(whole(requested), whole(capacity)),
    };
    Some(Meter { resource, permille, caption })
}

/// What the pods of a node request, in thousandths.
pub(crate) fn requested(report: &Ranked<'_>, node: &Node, resource: &str) -> Option<i64> {
    let requested = if resource == "pods" { running(report, node) } else { requested_on_node(&report.cluster, &node.id.name, resource) };
    // `describe` has already added up the requests.
    let allocated = || node.fields.get(format!("status.allocated.{resource}").as_str()).and_then(|it| milli(&it.value));
    requested.or_else(allocated)
}

/// Pods counted against the node's limit, in thousandths; `None` without a complete list.
fn running(report: &Ranked<'_>, node: &Node) -> Option<i64> {
    let cluster = &report.cluster;
    let pods = || cluster.pods_on(&node.id.name).filter(|pod| !pod.has_finished()).count();
    cluster.scope.covers_all(&Kind::Pod).then(|| i64::from(u32::try_from(pods()).unwrap_or(u32::MAX)) * 1000)
}
