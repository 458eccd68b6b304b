//! From `kubectl create deployment` to a ready pod. The calls to the API server and the outputs follow an audit log and a watch of
//! Kubernetes 1.34. For the order on the node, see `crates/explain/src/incident/start.rs`.

mod obstacles;

use porthole_base::i18n::Phrase;
use porthole_base::{phrase, text};
use porthole_explain::journey::{Actor, Area, Hop, Journey};
use porthole_explain::whatif::survivors::Survivors;
use porthole_model::cluster::Cluster;
use porthole_model::hosting::{hosting, neutral_store_name};
use porthole_model::products;
use porthole_session::report::Report;

use crate::lesson::case::Case;
use crate::lesson::journeys::command::obstacles::Obstacles;
use crate::lesson::journeys::{Script, printed, station};

const TYPED: &str = "$ kubectl create deployment demo --image=nginx";

/// What kubectl shows after a step.
#[derive(Clone, Copy)]
enum Output {
    Typed,
    Created,
    Unscheduled,
    /// READY and STATUS.
    Pod(&'static str, &'static str),
}

const CREATING: Output = Output::Pod("0/1", "ContainerCreating");

const STEPS: [(Script, Output); 9] = [
    (
        Script {
            arrow: (Actor::Kubectl, Actor::ApiServer),
            title: text!("kubectl calls the API server", "kubectl 调用 API Server"),
            words: text!(
                "kubectl sends the Deployment in one HTTPS request. The API server checks who you are, what you may do, and whether the object is valid.",
                "kubectl 用一个 HTTPS 请求发送 Deployment。API Server 检查你的身份、权限，以及对象是否合法。"
            ),
        },
        Output::Typed,
    ),
    (
        Script {
            arrow: (Actor::ApiServer, Actor::Etcd),
            title: text!("The Deployment is stored", "保存 Deployment"),
            words: text!(
                "The API server writes the Deployment to {store}. kubectl now prints `created`, although nothing runs yet.",
                "API Server 把 Deployment 写入存储（{store}）。这时 kubectl 已经输出 `created`，但还没有任何容器在运行。"
            ),
        },
        Output::Created,
    ),
    (
        Script {
            arrow: (Actor::Controllers, Actor::ApiServer),
            title: text!("Controllers create the pod", "控制器创建 Pod"),
            words: text!(
                "The Deployment controller sees the new object and creates a ReplicaSet. The ReplicaSet controller then creates a pod, which has no node yet.",
                "Deployment 控制器发现新对象后创建 ReplicaSet。ReplicaSet 控制器再创建 Pod，此时它还没有节点。"
            ),
        },
        Output::Unscheduled,
    ),
    (
        Script {
            arrow: (Actor::Scheduler, Actor::ApiServer),
            title: text!("The scheduler picks a node", "调度器选择节点"),
            words: text!(
                "The scheduler watches for pods without a node, and writes its choice to the API server. It never calls the node.",
                "调度器监视还没有节点的 Pod，并把选中的节点写回 API Server。它从不直接调用节点。"
            ),
        },
        Output::Pod("0/1", "Pending"),
    ),
    (
        Script {
            arrow: (Actor::Kubelet, Actor::ApiServer),
            title: text!("The kubelet receives the pod", "kubelet 收到 Pod"),
            words: text!(
                "Each kubelet watches the API server for the pods of its own node. It mounts the new pod's volumes first.",
                "每个 kubelet 都通过 API Server 监视本节点的 Pod。它先为新 Pod 挂载卷。"
            ),
        },
        CREATING,
    ),
    (
        Script {
            arrow: (Actor::Kubelet, Actor::Runtime),
            title: text!("The runtime creates a sandbox", "运行时创建沙箱"),
            words: text!(
                "The kubelet calls the container runtime through a local socket. The sandbox holds the network namespace that the pod's containers share.",
                "kubelet 通过本机套接字调用容器运行时。沙箱持有 Pod 内各容器共用的网络命名空间。"
            ),
        },
        CREATING,
    ),
    (
        Script {
            arrow: (Actor::Runtime, Actor::Network),
            title: text!("The pod gets an address", "Pod 获得 IP 地址"),
            words: text!(
                "The runtime runs the network plugin. The plugin gives the sandbox an interface, an IP address and routes.",
                "运行时调用网络插件。插件为沙箱配置网卡、IP 地址和路由。"
            ),
        },
        CREATING,
    ),
    (
        Script {
            arrow: (Actor::Runtime, Actor::NewPod),
            title: text!("The container starts", "容器启动"),
            words: text!(
                "At the kubelet's request, the runtime pulls the image and starts the container. The events Pulled, Created and Started record this.",
                "运行时按 kubelet 的请求拉取镜像并启动容器。Pulled、Created 和 Started 事件记录了这个过程。"
            ),
        },
        CREATING,
    ),
    (
        Script {
            arrow: (Actor::Kubelet, Actor::ApiServer),
            title: text!("The kubelet reports a ready pod", "kubelet 上报 Pod 就绪"),
            words: text!(
                "The kubelet writes the pod's status and address to the API server. Without a readiness probe, a running container counts as ready.",
                "kubelet 把 Pod 的状态和地址写入 API Server。没有就绪探针时，容器一运行就算就绪。"
            ),
        },
        Output::Pod("1/1", "Running"),
    ),
];

pub(super) fn journey(report: &Report, survivors: &Survivors<'_>) -> Journey {
    let cluster = &report.cluster;
    let obstacles = Obstacles::new(report, survivors);
    let node = obstacles.node();
    let store = if neutral_store_name(cluster).is_none() {
        Phrase::untranslated("etcd")
    } else {
        phrase!("its datastore", "发行版配置的数据库")
    };
    let names = Case::new().say("store", store);
    let mut hops: Vec<Hop> = Vec::new();
    for (script, output) in &STEPS {
        let obstacle = obstacles.at(script.arrow, node).map(|obstacle| obstacle.text);
        let unchanged = hops.last().filter(|_| obstacle.is_some()).map(|earlier| earlier.output.clone());
        hops.push(script.hop(&names, unchanged.unwrap_or_else(|| output.text(node)), obstacle));
    }
    let kubectl = station(Actor::Kubectl, Phrase::untranslated("kubectl"), text!("on your computer", "在你的电脑上"));
    let outside = Area { title: Phrase::default(), stations: vec![kubectl] };
    Journey { areas: vec![outside, control_plane(cluster, survivors), worker(cluster, node)], hops }
}

impl Output {
    fn text(self, node: Option<&str>) -> String {
        let pod = |ready, status, node| {
            printed("kubectl get pods -o wide", &[("NAME", "demo-6c8bdd67cf-92jpd"), ("READY", ready), ("STATUS", status), ("NODE", node)])
        };
        match self {
            Self::Typed => TYPED.to_owned(),
            Self::Created => format!("{TYPED}\ndeployment.apps/demo created"),
            Self::Unscheduled => pod("0/1", "Pending", "<none>"),
            Self::Pod(ready, status) => pod(ready, status, node.unwrap_or("?")),
        }
    }
}

fn control_plane(cluster: &Cluster, survivors: &Survivors<'_>) -> Area {
    let nodes = cluster.topology.control_plane.len();
    let title = match (hosting(cluster), survivors.control_plane_node()) {
        (Some(hosting), _) => phrase!("Control plane, {hosting}", "控制平面，{hosting}", hosting = hosting.phrase()),
        (_, None) => phrase!("Control plane", "控制平面"),
        _ if nodes > 1 => phrase!("Control plane, on {n} nodes", "控制平面，分布在 {n} 个节点", n = nodes),
        (_, Some(node)) => phrase!("Control plane, on {node}", "控制平面，位于 {node}", node = node),
    };
    let store = neutral_store_name(cluster).unwrap_or_else(|| Phrase::untranslated("etcd"));
    let stations = vec![
        station(Actor::ApiServer, phrase!("API server", "API Server"), text!("checks requests", "校验请求")),
        station(Actor::Etcd, store, text!("stores all objects", "保存所有对象")),
        station(Actor::Controllers, phrase!("controllers", "控制器"), text!("create what is missing", "创建缺少的对象")),
        station(Actor::Scheduler, phrase!("scheduler", "调度器"), text!("chooses nodes", "选择节点")),
    ];
    Area { title, stations }
}

fn worker(cluster: &Cluster, node: Option<&str>) -> Area {
    let title =
        node.map_or_else(|| phrase!("A node", "某个节点"), |node| phrase!("A node, such as {node}", "某个节点，例如 {node}", node = node));
    let runtime = cluster.runtime.as_ref().and_then(|runtime| runtime.value.split([':', ' ']).next()).map(Phrase::untranslated);
    let network = cluster.cni.as_ref().map(|plugin| Phrase::untranslated(products::name(&plugin.value)));
    let connects = if network.is_some() { text!("connects pods", "连通 Pod") } else { text!("not in the text", "文本中没有") };
    let stations = vec![
        station(Actor::Kubelet, Phrase::untranslated("kubelet"), text!("runs the node's pods", "管理本节点的 Pod")),
        station(Actor::Runtime, runtime.unwrap_or_else(|| phrase!("runtime", "容器运行时")), text!("starts containers", "启动容器")),
        station(Actor::Network, network.unwrap_or_else(|| phrase!("network plugin", "网络插件")), connects),
        station(Actor::NewPod, Phrase::untranslated("demo"), text!("the new pod", "新的 Pod")),
    ];
    Area { title, stations }
}
