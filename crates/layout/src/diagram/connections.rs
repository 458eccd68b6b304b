//! The connections of a selected component, each with what travels along it. They hold in every cluster, so they are general knowledge
//! unless the text shows that one works. They are drawn over the finished diagram, which does not move.
//!
//! Sources: kubernetes.io/docs/concepts/architecture (`control-plane-node-communication`, `nodes`, `controller`),
//! /docs/reference/networking/virtual-ips and /docs/tasks/debug/debug-cluster/resource-metrics-pipeline.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_model::component::Role;
use porthole_model::part::PartId;
use porthole_model::products;
use porthole_model::records::record;

use crate::diagram::chips::{SMALL, group, heading_rect, words};
use crate::diagram::overview;
use crate::diagram::wires::{Wire, connect, covered_by};
use crate::geometry::Rect;
use crate::measure::caption_ems;
use crate::scene::{Caption, Content, Drawn, Edge, Health, Part, Scene};

/// One end of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum End {
    Kubectl,
    ApiServer,
    Etcd,
    Scheduler,
    Controllers,
    Cloud,
    Kubelet,
    KubeProxy,
    Dns,
    Network,
    Metrics,
    Ingress,
}

impl End {
    fn of(part: &Part) -> Option<Self> {
        let Some(id) = part.record_of_product() else { return (part.id == PartId::Kubectl).then_some(Self::Kubectl) };
        Some(match (id, products::product(id).map(|it| it.role)) {
            ("kubelet", _) => Self::Kubelet,
            ("coredns" | "kube-dns" | "openshift-dns", _) => Self::Dns,
            ("metrics-server", _) => Self::Metrics,
            (_, Some(Role::ApiServer)) => Self::ApiServer,
            (_, Some(Role::Etcd)) => Self::Etcd,
            (_, Some(Role::Scheduler)) => Self::Scheduler,
            (_, Some(Role::ControllerManager)) => Self::Controllers,
            (_, Some(Role::CloudControllerManager)) => Self::Cloud,
            (_, Some(Role::KubeProxy)) => Self::KubeProxy,
            (_, Some(Role::Cni)) => Self::Network,
            (_, Some(Role::Ingress)) => Self::Ingress,
            _ => return None,
        })
    }

    /// Whether every cluster has it, so that its connections are listed even if it is not drawn.
    fn is_core(self) -> bool {
        matches!(self, Self::Kubectl | Self::ApiServer | Self::Etcd | Self::Scheduler | Self::Controllers | Self::Kubelet)
    }
}

/// The end that opens a connection, the other end, the label of its line, and its sentence.
const CONNECTIONS: [(End, End, Text, Text); 13] = [
    (
        End::Kubectl,
        End::ApiServer,
        text!("commands", "命令"),
        text!("kubectl sends every command to the API server.", "kubectl 把每条命令都发给 API Server。"),
    ),
    (
        End::ApiServer,
        End::Etcd,
        text!("reads, writes", "读写"),
        text!(
            "The API server stores every object in etcd. No other Kubernetes component talks to etcd.",
            "API Server 把所有对象保存在 etcd 中。其他 Kubernetes 组件都不访问 etcd。"
        ),
    ),
    (
        End::Scheduler,
        End::ApiServer,
        text!("watches pods", "监视 Pod"),
        text!(
            "The scheduler watches the API server for pods without a node, and writes the node that it chooses.",
            "调度器通过 API Server 监视尚未分配节点的 Pod，并写入选中的节点。"
        ),
    ),
    (
        End::Controllers,
        End::ApiServer,
        text!("watches objects", "监视对象"),
        text!(
            "The controllers watch the API server for changed objects, and create or delete others to match.",
            "控制器通过 API Server 监视对象的变化，并相应地创建或删除其他对象。"
        ),
    ),
    (
        End::Kubelet,
        End::ApiServer,
        text!("heartbeats", "心跳"),
        text!(
            "The kubelet sends heartbeats and the status of its pods to the API server, and watches it for new pods.",
            "kubelet 向 API Server 发送心跳和 Pod 状态，并监视分配给本节点的新 Pod。"
        ),
    ),
    (
        End::ApiServer,
        End::Kubelet,
        text!("logs, exec", "日志、exec"),
        text!(
            "The API server calls the kubelet for `kubectl logs`, `exec` and `port-forward`.",
            "执行 `kubectl logs`、`exec` 和 `port-forward` 时，API Server 会调用 kubelet。"
        ),
    ),
    (
        End::Cloud,
        End::ApiServer,
        text!("watches nodes", "监视节点"),
        text!(
            "The cloud controller manager watches the API server for nodes and LoadBalancer Services.",
            "云控制器管理器通过 API Server 监视节点和 LoadBalancer 类型的 Service。"
        ),
    ),
    (
        End::KubeProxy,
        End::ApiServer,
        text!("watches Services", "监视 Service"),
        text!("kube-proxy watches the API server for Services and their endpoints.", "kube-proxy 通过 API Server 监视 Service 及其端点。"),
    ),
    (
        End::Dns,
        End::ApiServer,
        text!("watches Services", "监视 Service"),
        text!(
            "The DNS server watches the API server for the Services whose names it resolves.",
            "DNS 服务器通过 API Server 监视 Service，以便解析其名称。"
        ),
    ),
    (
        End::Network,
        End::ApiServer,
        text!("watches nodes", "监视节点"),
        text!(
            "Most network plugins watch the API server for nodes and their pod addresses.",
            "多数网络插件通过 API Server 监视节点及其 Pod 地址。"
        ),
    ),
    (
        End::Metrics,
        End::Kubelet,
        text!("scrapes usage", "抓取用量"),
        text!("metrics-server reads the CPU and memory usage from every kubelet.", "metrics-server 从每个 kubelet 读取 CPU 和内存用量。"),
    ),
    (
        End::ApiServer,
        End::Metrics,
        text!("metrics requests", "指标请求"),
        text!(
            "The API server forwards the requests of `kubectl top` and of autoscalers to metrics-server.",
            "API Server 把 `kubectl top` 和自动扩缩器的请求转发给 metrics-server。"
        ),
    ),
    (
        End::Ingress,
        End::ApiServer,
        text!("watches routes", "监视路由"),
        text!(
            "The ingress controller watches the API server for routes, Services and their endpoints.",
            "Ingress 控制器通过 API Server 监视路由、Service 及其端点。"
        ),
    ),
];

/// A connection of the selected component.
pub struct Connection<'a> {
    /// The parts at its ends, if both are drawn.
    pub(crate) ends: Option<(&'a Part, &'a Part)>,
    pub sentence: Text,
    /// What in the text shows it; `None` for general knowledge.
    pub proof: Option<Text>,
    label: Text,
}

/// The connections of a part; empty unless it is a component.
pub fn connections<'a>(scene: &'a Scene, selected: &'a Part) -> Vec<Connection<'a>> {
    let Some(own) = End::of(selected) else { return Vec::new() };
    let connection = |(from, to, label, sentence): (End, End, Text, Text)| {
        let other = [(from, to), (to, from)].into_iter().find(|(end, _)| *end == own)?.1;
        let peer = peer(scene, selected, other);
        let ends = peer.map(|peer| if from == own { (selected, peer) } else { (peer, selected) });
        let proof = ends.and_then(|ends| proof(scene, from, ends));
        (peer.is_some() || other.is_core()).then_some(Connection { ends, sentence, proof, label })
    };
    CONNECTIONS.into_iter().filter_map(connection).collect()
}

/// The part for the other end: one on the same node, else the nearest that is not known to be broken. A node stands for its kubelet.
fn peer<'a>(scene: &'a Scene, selected: &Part, end: End) -> Option<&'a Part> {
    let distance = |it: &Part| (it.rect.center().x - selected.rect.center().x).hypot(it.rect.center().y - selected.rect.center().y);
    let order =
        |it: &Part| (it.parent.is_none() || it.parent != selected.parent, it.presence == Drawn::Absent || it.health == Health::Broken);
    let nearest = |is_end: &dyn Fn(&Part) -> bool| {
        scene.parts.iter().filter(|it| is_end(it)).min_by(|a, b| order(a).cmp(&order(b)).then(distance(a).total_cmp(&distance(b))))
    };
    let is_node = |it: &Part| end == End::Kubelet && matches!(it.id, PartId::Node(_)) && !it.rect.overlaps(selected.rect);
    // Only etcd is reached on the same node. The others can use any API server, through the endpoint.
    let is_usable = |it: &Part| end != End::ApiServer || End::of(selected) == Some(End::Etcd) || it.health != Health::Broken;
    nearest(&|it| End::of(it) == Some(end) && is_usable(it))
        .or_else(|| nearest(&|it| End::of(it) == Some(end)))
        .or_else(|| nearest(&is_node))
}

fn proof(scene: &Scene, end: End, (from, to): (&Part, &Part)) -> Option<Text> {
    let node = if matches!(from.id, PartId::Node(_)) { Some(from) } else { from.parent.and_then(|at| scene.parts.get(at)) };
    let is_ready = |it: &Caption| matches!(it, Caption::Verbatim(status) if status.split(',').next() == Some("Ready"));
    let is_configured = |edge: &Edge| joins(edge, from, to) && matches!(edge.purpose, Some(Caption::Talks { is_configured: true, .. }));
    if end == End::Kubelet && from.health == Health::Ok && node.is_some_and(|it| it.details().iter().any(is_ready)) {
        Some(text!("the node is Ready", "节点为 Ready"))
    } else {
        scene.edges.iter().any(is_configured).then_some(text!("the flags give the address", "启动参数给出了地址"))
    }
}

fn joins(edge: &Edge, one: &Part, other: &Part) -> bool {
    edge.from == one.id && edge.to == other.id || edge.from == other.id && edge.to == one.id
}

/// The lines and labels of a part's connections, as a scene of the same size. A line of general knowledge has the state `Unknown`.
pub fn draw(scene: &Scene, selected: &Part) -> Scene {
    let mut drawn = Scene { edges: Vec::new(), ..scene.clone() };
    let (mut wires, mut labels) = (Vec::<Wire>::new(), Vec::new());
    for Connection { ends, proof, label, .. } in connections(scene, selected) {
        let Some((from, to)) = ends.filter(|(from, to)| wires.iter().all(|wire| !wire.joins(&from.id, &to.id))) else { continue };
        let health = if proof.is_some() { Health::Ok } else { Health::Unknown };
        if from.id == PartId::Kubectl && scene.parts.iter().any(|part| part.id == PartId::Endpoint) {
            wires.extend([Wire::new(&from.id, &PartId::Endpoint, health), Wire::new(&PartId::Endpoint, &to.id, health)]);
        } else {
            wires.push(Wire::new(&from.id, &to.id, health));
        }
        // Many lines meet at the API server, so each is labelled at its other end.
        labels.push((if End::of(from) == Some(End::ApiServer) { to } else { from }, label, health));
    }
    for (from, to) in recorded(scene, selected) {
        if wires.iter().all(|wire| !wire.joins(&from.id, &to.id)) {
            wires.push(Wire::new(&from.id, &to.id, Health::Unknown));
        }
    }
    // A line that the diagram already has keeps its route and its state.
    let existing = scene.edges.iter().filter(|edge| wires.iter().any(|wire| wire.joins(&edge.from, &edge.to)));
    drawn.edges.extend(existing.map(|edge| Edge { label: None, ..edge.clone() }));
    connect(&mut drawn, wires);
    for (part, label, health) in labels {
        drawn.parts.extend(tag(&drawn, part, label, health));
    }
    drawn.parts.drain(..scene.parts.len());
    drawn
}

/// The connections that the records of the drawn products name. Nearly all of them call the API server, which does not show that.
fn recorded<'a>(scene: &'a Scene, selected: &'a Part) -> Vec<(&'a Part, &'a Part)> {
    let Some(own) = selected.record_of_product().and_then(record) else { return Vec::new() };
    let mut all = Vec::new();
    for (name, end) in [("kube-apiserver", End::ApiServer), ("kubelet", End::Kubelet)] {
        all.extend(peer(scene, selected, end).filter(|_| own.talks_to(name)).map(|peer| (selected, peer)));
    }
    for part in &scene.parts {
        match &part.id {
            PartId::Product(id) if own.talks_to(id) => all.push((selected, part)),
            PartId::Product(id) if own.id != "kube-apiserver" && record(id).is_some_and(|other| other.talks_to(own.id)) => {
                all.push((part, selected));
            }
            id if own.talks_to("pods") && *id == overview::middle() => all.push((selected, part)),
            _ => {}
        }
    }
    all
}

/// A label on the upper or lower edge of a part, where it meets no line and no text. The inspector also has its words.
fn tag(scene: &Scene, part: &Part, label: Text, health: Health) -> Option<Part> {
    let label = words(label.phrase());
    let w = (caption_ems(&label) * SMALL).ceil();
    let text_of = |other: &Part| match other.content {
        Content::Band(_) | Content::Frame(_) => heading_rect(other),
        Content::Label(_) | Content::Section { .. } => other.rect,
        _ => Rect { y: other.rect.y + 8.0, h: other.rect.h - 12.0, ..other.rect },
    };
    let taken: Vec<Rect> = scene.parts.iter().map(text_of).chain(scene.edges.iter().flat_map(covered_by)).collect();
    let (area, whole) = (part.rect, Rect { x: 0.0, y: 0.0, w: scene.size.w, h: scene.size.h });
    let rows = [area.y - 8.0, area.y - 5.0, area.bottom() - 4.0].into_iter();
    let mut places = rows.flat_map(|y| [area.x + 8.0, area.right() - 12.0 - w].map(|x| Rect { x, y, w, h: 12.0 }));
    let rect = places.find(|place| whole.contains(*place) && taken.iter().all(|other| !other.overlaps(*place)))?;
    Some(Part { rect, health, ..Part::new(group("connection", &scene.parts.len().to_string()), Content::Label(label)) })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::canvas::Canvas;
    use crate::geometry::Size;
    use crate::scene::Texts;

    /// A Ready node with its kubelet, and three components of the control plane.
    fn scene() -> Scene {
        let mut canvas = Canvas::default();
        let card = |product: &str| Part::new(PartId::Product(product.to_owned()), Content::Chip(Texts::default()));
        for (x, product) in [(20.0, "etcd"), (220.0, "kube-apiserver"), (420.0, "kube-scheduler")] {
            canvas.add(None, Rect { x, y: 20.0, w: 100.0, h: 30.0 }, card(product));
        }
        let node = Part::band_with(PartId::Node("n1".to_owned()), Caption::Name("n1".to_owned()), [Caption::Verbatim("Ready".to_owned())]);
        let node = canvas.add(None, Rect { x: 20.0, y: 120.0, w: 400.0, h: 90.0 }, node);
        canvas.add(Some(node), Rect { x: 30.0, y: 160.0, w: 100.0, h: 30.0 }, card("kubelet"));
        Scene { size: Size { w: 600.0, h: 240.0 }, ..canvas.finish() }
    }

    #[test]
    fn a_component_has_a_labelled_line_to_each_peer() {
        let scene = scene();
        for (product, expected) in [
            ("kube-scheduler", &[("kube-scheduler", "kube-apiserver", Health::Unknown)][..]),
            ("etcd", &[("kube-apiserver", "etcd", Health::Unknown)]),
            ("kubelet", &[("kubelet", "kube-apiserver", Health::Ok)]),
        ] {
            let drawn = draw(&scene, scene.parts.iter().find(|it| it.product() == Some(product)).unwrap());
            let id = |product: &str| PartId::Product(product.to_owned());
            let lines: Vec<_> = drawn.edges.iter().map(|it| (it.from.clone(), it.to.clone(), it.health)).collect();
            assert_eq!(lines, expected.iter().map(|(from, to, health)| (id(from), id(to), *health)).collect::<Vec<_>>());
            assert_eq!(drawn.parts.len(), lines.len(), "{product}: one label for each line");
        }
    }

    #[test]
    fn only_what_the_text_shows_has_a_proof() {
        let scene = scene();
        let all = connections(&scene, &scene.parts[1]);
        let proved: Vec<_> = all.iter().filter(|it| it.proof.is_some()).map(|it| it.sentence.en()).collect();
        assert!(all.len() == 6 && proved.len() == 1 && proved[0].contains("heartbeats"), "{proved:?}");
    }
}
