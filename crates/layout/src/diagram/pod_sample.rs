//! A few nodes with some of their pods and no states, where a request has [`PartId::pods_on_nodes`].

use std::collections::BTreeSet;

use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;

use crate::canvas::Canvas;
use crate::diagram::chips::{GAP, HEADING, HIGH, PAD, column_width, group, per_row, words};
use crate::diagram::fit::Band;
use crate::diagram::on_nodes::node_of;
use crate::geometry::Rect;
use crate::scene::{Caption, Content, Health, Part, Texts};

const MAX_NODES: usize = 3;
const MAX_PODS: usize = 3;
/// Number of nodes, and of pods on each, in a narrow picture and where the text shows none.
const MIN_SHOWN: usize = 2;
const MIN_POD_WIDTH: f32 = 180.0;

pub(super) struct PodSample {
    /// Each node with its pods.
    nodes: Vec<(Part, Vec<Part>)>,
}

fn band(id: PartId, name: Caption) -> Part {
    Part { health: Health::Unknown, ..Part::band(id, name) }
}

fn chip(id: PartId, name: Caption) -> Part {
    Part { health: Health::Unknown, ..Part::new(id, Content::Chip(Texts::new(name))) }
}

impl PodSample {
    pub(crate) fn new(cluster: &Cluster, node_names: &BTreeSet<String>) -> Self {
        let mut names: Vec<&String> = cluster.nodes.keys().collect();
        names.order_by_key(|name| cluster.pods_on(name).next().is_none());
        let mut nodes = Vec::new();
        for name in names.into_iter().take(MAX_NODES) {
            // Applications are more familiar than components, and a failing pod would hint at a later answer.
            let is_here = |pod: &&Pod| pod.is_ready() != Some(false) && node_of(pod, node_names).as_ref() == Some(name);
            let mut pods: Vec<&Pod> = cluster.pods.values().filter(is_here).collect();
            pods.order_by_key(|pod| (pod.component.is_some(), pod.id.name.len()));
            let pod_card = |pod: &&Pod| chip(PartId::Pod(pod.id.clone()), Caption::Verbatim(format!("Pod {}", pod.id.name)));
            let node = band(PartId::Node(name.clone()), words(phrase!("Node {name}", "节点 {name}", name = name)));
            nodes.push((node, pods.iter().take(MAX_PODS).map(pod_card).collect::<Vec<_>>()));
        }
        if nodes.is_empty() {
            for at in 0..MIN_SHOWN {
                nodes.push((band(group("example", &at.to_string()), words(phrase!("Node (example)", "节点（示例）"))), Vec::new()));
            }
        }
        for (node, (_, pods)) in nodes.iter_mut().enumerate().filter(|(_, (_, pods))| pods.is_empty()) {
            for at in 0..MIN_SHOWN {
                pods.push(chip(group("example", &format!("{node}-{at}")), words(phrase!("Pod (example)", "Pod（示例）"))));
            }
        }
        Self { nodes }
    }
}

impl Band for PodSample {
    fn draw(&self, _: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        let title = band(PartId::pods_on_nodes(), words(phrase!("Part of the cluster", "集群的一部分")));
        let cluster = canvas.add(None, Rect { x: 0.0, y: 0.0, w: width, h: 0.0 }, title);
        let node_width = width - 2.0 * PAD;
        let columns = per_row(node_width - 2.0 * PAD, MIN_POD_WIDTH).clamp(1, MAX_PODS);
        let pod_width = column_width(node_width - 2.0 * PAD, columns, GAP);
        let mut top = HEADING;
        // A narrow picture stacks the pods, so it has room for fewer nodes.
        let (node_count, pod_count) = if columns == 1 { (MIN_SHOWN, MIN_SHOWN) } else { (MAX_NODES, columns) };
        for (node, pods) in self.nodes.iter().take(node_count) {
            let frame = canvas.add(Some(cluster), Rect { x: PAD, y: top, w: node_width, h: 0.0 }, node.clone());
            top += HIGH;
            for row in pods.get(..pod_count).unwrap_or(pods).chunks(columns) {
                for (column, pod) in row.iter().enumerate() {
                    let x = 2.0 * PAD + column as f32 * (pod_width + GAP);
                    canvas.add(Some(frame), Rect { x, y: top, w: pod_width, h: HIGH }, pod.clone());
                }
                top += HIGH + GAP;
            }
            canvas.stretch(frame, top);
            top += PAD;
        }
        canvas.stretch(cluster, top);
        canvas
    }
}
