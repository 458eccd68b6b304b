//! The facts of a node.

use porthole_base::text;
use porthole_model::node::Node;
use porthole_model::quantity::{format_quantity, milli};

use crate::inspection::{FactSection, Tone, Value};
use crate::panel::draft::Draft;
use crate::panel::facts::{conditions, labels, list, pair, pod_list, records, seen};

/// Adds the facts, events, logs and sources of a node.
pub(crate) fn add(draft: &mut Draft<'_>, node: &Node) {
    let cluster = draft.cluster();
    draft.add_section(conditions(&node.conditions, &|name, status| match (name, status) {
        ("Ready", "True") => Tone::Good,
        ("Ready", _) => Tone::Bad,
        (_, "False") | ("EtcdIsVoter", "True") => Tone::Plain,
        _ => Tone::Warning,
    }));
    draft.add_section(
        FactSection::new(text!("Resources", "资源"))
            .field(text!("Capacity", "容量"), resources(node, "status.capacity."))
            .field(text!("Allocatable", "可分配"), resources(node, "status.allocatable."))
            .field(text!("Requested", "已请求"), resources(node, "status.allocated.")),
    );
    draft.add_section(list(text!("Taints", "污点"), node.taints.iter().flatten().map(|it| Value::plain(&it.value))));
    draft.add_section(
        FactSection::new(text!("Node", "节点"))
            .field(text!("Internal IP", "内部 IP"), seen(node.internal_ip.as_ref()))
            .field(text!("Pod CIDR", "Pod 网段"), seen(node.fields.get("spec.podCIDR")))
            .field(text!("kubelet", "kubelet"), seen(node.version.as_ref()))
            .field(text!("Runtime", "容器运行时"), seen(node.runtime.as_ref()))
            .field(text!("OS", "操作系统"), seen(node.os_image.as_ref()))
            .field(text!("Kernel", "内核"), seen(node.kernel.as_ref())),
    );
    draft.add_section(pod_list(cluster, text!("Pods", "Pod"), cluster.pods_on(&node.id.name)));
    draft.add_section(labels(&node.labels));
    add_records(draft, node);
}

/// Adds the events, logs and sources of a node, which are also those of its kubelet.
pub(crate) fn add_records(draft: &mut Draft<'_>, node: &Node) {
    records::add(draft, &node.id, &node.sightings, &[]);
}

/// The amounts below a path, in the usual units and without those that are zero.
fn resources(node: &Node, path: &str) -> Vec<Value> {
    let amounts = node.fields.iter().filter_map(|(key, seen)| Some((key.strip_prefix(path)?, seen.value.as_str())));
    let value = |(name, amount): (&str, &str)| pair(name, &milli(amount).map_or_else(|| amount.to_owned(), |it| format_quantity(name, it)));
    amounts.filter(|(_, amount)| *amount != "0").map(value).collect()
}
