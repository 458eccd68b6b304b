//! What the text does not cover, and the command that would show it.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::cluster::{Cluster, Other};
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::{pod_status, pods_of};
use porthole_model::spec::Form;

use crate::command::{Command, command, namespace_flag};
use crate::families::survey::{examined_application, objects, recent_logs};
use crate::families::wiring::can_be_described;
use crate::render::checked_references;
use crate::result::diagnosis::Gap;

/// The gaps, most useful first.
pub(crate) fn gaps(cluster: &Cluster) -> Vec<Gap> {
    let mut gaps = of_state(cluster);
    gaps.extend(checked_references::not_pasted(cluster));
    gaps
}

/// What would show why a pod is in doubt.
pub(crate) fn about_pod(cluster: &Cluster, id: &ObjectRef) -> Vec<Gap> {
    let Some(pod) = cluster.pods.get(id).filter(|_| can_be_described(id)) else { return Vec::new() };
    let (name, of) = (id.name.as_str(), namespace_flag(id));
    let mut gaps = Vec::new();
    if pod.containers.is_empty() {
        let step =
            Command::describe("pod", id).step_for(cluster, phrase!("the state of its containers, and its events", "各容器的状态及其事件"));
        gaps.push(Gap { what: phrase!("Why {name} is not ready.", "{name} 未就绪的原因。", name = name), step });
    }
    if pod_status(pod) == "Running" && cluster.log_texts.iter().all(|log| log.name.as_deref() != Some(name)) {
        let step = command!("kubectl logs{of} {name} --all-containers --tail=50", of, name)
            .step_for(cluster, phrase!("errors at the end", "末尾的错误"));
        gaps.push(Gap { what: phrase!("The log of {name}.", "{name} 的日志。", name = name), step });
    }
    gaps
}

/// A pod of the application that the user examines, if the text lists its pods.
pub(super) fn application_pod(cluster: &Cluster) -> Option<&ObjectRef> {
    examined_application(cluster).filter(|_| cluster.scope.listings.iter().any(|listing| listing.kind == Kind::Pod))
}

/// What would show a fault that the status of the pods does not.
pub(super) fn about_application(cluster: &Cluster) -> Vec<Gap> {
    let Some(pod) = application_pod(cluster) else { return Vec::new() };
    let all = [
        (
            recent_logs(cluster, pod),
            phrase!("Is something still broken? A ready pod can fail its requests.", "仍有故障？已就绪的 Pod 也可能无法处理请求。"),
        ),
        (objects(cluster, pod), phrase!("What changed, and how requests reach the pods.", "最近的变更，以及请求如何到达 Pod。")),
    ];
    all.into_iter().filter_map(|(suggestion, what)| Some(Gap { what, step: suggestion?.fitted_or_outlined(cluster) })).collect()
}

/// A collection of one namespace also says which logs it lacks.
fn other_namespaces(cluster: &Cluster) -> Phrase {
    if cluster.provenance.collections().is_empty() {
        return phrase!("Pods in other namespaces.", "其他命名空间的 Pod。");
    }
    let is_outside = |name: &str| cluster.pod_named(None, name).is_none();
    let has_controller_log = cluster.log_texts.iter().filter_map(|log| log.name.as_deref()).any(is_outside);
    if has_controller_log || cluster.graph.routes().next().is_none() {
        phrase!("Pods in other namespaces. The logs of the control plane were not read.", "其他命名空间的 Pod。未读取控制平面的日志。")
    } else {
        phrase!(
            "Pods in other namespaces. The input has no log of the ingress controller or the control plane.",
            "其他命名空间的 Pod。输入中没有 Ingress 控制器和控制平面的日志。"
        )
    }
}

fn of_state(cluster: &Cluster) -> Vec<Gap> {
    let mut gaps = Vec::new();
    if cluster.pods.is_empty() && cluster.nodes.is_empty() && cluster.others.is_empty() && cluster.endpoints.is_empty() {
        return gaps;
    }
    let listed = |kind: &Kind| cluster.scope.listings.iter().any(|it| it.kind == *kind);
    let mut add = |what, command: Command, purpose| gaps.push(Gap { what, step: command.step_for(cluster, purpose) });
    let pods_purpose = || phrase!("all pods, their status and their nodes", "所有 Pod 的状态及其所在节点");
    if cluster.pods.is_empty() && cluster.nodes.is_empty() && !cluster.others.is_empty() {
        return for_other_kinds(cluster);
    }
    if !cluster.scope.dumps.is_empty() && cluster.namespaces().len() <= 2 && !cluster.scope.covers_all(&Kind::Pod) {
        add(
            phrase!(
                "Other namespaces: without `-A`, a dump has only kube-system and the current one.",
                "其他命名空间：不加 `-A` 时，转储只包含 kube-system 和当前命名空间。"
            ),
            command!("kubectl cluster-info dump -A --output-directory dump"),
            phrase!("a folder with all namespaces", "包含所有命名空间的目录"),
        );
    }
    if cluster.pods.is_empty() && !listed(&Kind::Pod) {
        add(phrase!("Pod status.", "Pod 的状态。"), command!("kubectl get pods -A -o wide"), pods_purpose());
    } else if !cluster.scope.covers_all(&Kind::Pod) && !cluster.client.is_namespaced {
        add(other_namespaces(cluster), command!("kubectl get pods -A -o wide"), pods_purpose());
    } else if cluster.pods.values().all(|pod| pod.node.is_none()) {
        add(
            phrase!(
                "Which node each pod runs on: the list was printed without `-o wide`.",
                "Pod 分别在哪个节点上：列表没有使用 `-o wide`。"
            ),
            command!("kubectl get pods -A -o wide"),
            pods_purpose(),
        );
    }
    if !listed(&Kind::Node) {
        add(
            phrase!("How many nodes there are and whether they are Ready.", "节点：有多少个，是否为 Ready。"),
            command!("kubectl get nodes -o wide"),
            phrase!("each node's version, address and runtime", "所有节点及其版本、地址与运行时"),
        );
    }
    if cluster.endpoints.is_empty() && !cluster.topology.control_plane.is_empty() {
        add(
            phrase!("Whether kubectl reaches the API servers through a load balancer.", "kubectl 是否通过负载均衡器访问 API Server。"),
            command!("kubectl cluster-info"),
            phrase!("the address that kubectl uses", "kubectl 使用的地址"),
        );
    }
    let servers: Vec<_> = pods_of(cluster, Role::ApiServer).collect();
    if let Some(server) = servers.first()
        && servers.iter().all(|pod| pod.flag("etcd-servers").is_none())
    {
        add(
            phrase!(
                "The API server's flags: etcd endpoints, audit logging and encryption.",
                "API Server 的参数：使用哪个 etcd、审计与加密如何配置。"
            ),
            Command::describe("pod", &server.id),
            phrase!("the full command line and flags", "逐项查看它的命令参数"),
        );
    }
    if !cluster.scope.dumps.is_empty() {
        add(
            phrase!(
                "StatefulSets, PersistentVolumeClaims, ConfigMaps and Leases: `cluster-info dump` omits them.",
                "StatefulSet、PersistentVolumeClaim、ConfigMap 和 Lease：`cluster-info dump` 不包含它们。"
            ),
            command!("kubectl get statefulsets,pvc,pv,storageclasses,ingresses,hpa,pdb -A"),
            phrase!("the objects that the dump omits", "dump 中不会包含的对象"),
        );
    }
    if !listed(&Kind::Event) && cluster.pods.values().all(|pod| pod.events.is_empty()) {
        gaps.push(events_gap(cluster));
    }
    gaps
}

/// How many objects are asked for by name.
const MAX_DESCRIBED: usize = 2;

/// For a text without pods and nodes: the live state of the objects in it, and of the pods in their namespace.
fn for_other_kinds(cluster: &Cluster) -> Vec<Gap> {
    let lacks_events = |it: &&Other| it.at("summary.events").is_none() && has_live_state(&it.id.kind);
    let mut objects: Vec<&Other> = cluster.others.values().filter(|it| can_be_described(&it.id)).filter(lacks_events).collect();
    // Nothing singles out one of several manifests.
    if cluster.others.len() > MAX_DESCRIBED {
        objects.retain(|object| cluster.graph.spec(&object.id).is_none_or(|spec| spec.form != Form::Manifest));
    }
    objects.dedup_by_key(|it| &it.id.kind);
    // These show their own faults; those of a workload show in its pods.
    objects.order_by_key(|it| !matches!(it.id.kind, Kind::PersistentVolumeClaim | Kind::Service | Kind::Ingress | Kind::Other(_)));
    let shows_status = |it: &Other| it.fields.keys().any(|key| key.starts_with("status.") && key != "status.loadBalancer");
    let describe = |it: &Other| Gap {
        what: if shows_status(it) {
            phrase!("The events of {kind} {name}.", "{kind} {name} 的事件。", kind = it.id.kind.name(), name = it.id.name)
        } else {
            phrase!("The live state of {kind} {name}.", "{kind} {name} 的实时状态。", kind = it.id.kind.name(), name = it.id.name)
        },
        step: Command::describe(&it.id.kind.name().to_lowercase(), &it.id).step_for(cluster, Phrase::default()),
    };
    let scope = cluster.others.keys().find(|id| id.namespace.is_some()).map_or_else(|| command!(" -A"), namespace_flag);
    let pods = Gap {
        what: phrase!("Pod status.", "Pod 的状态。"),
        step: command!("kubectl get pods{scope} -o wide", scope)
            .step_for(cluster, phrase!("all pods, their status and their nodes", "所有 Pod 的状态及其所在节点")),
    };
    // If pods cannot be created, only the events of the ReplicaSet say why.
    let has_deployment = cluster.others_of(&Kind::Deployment).next().is_some();
    let events = (has_deployment && !cluster.scope.listings.iter().any(|it| it.kind == Kind::Event)).then(|| events_gap(cluster));
    objects.into_iter().take(MAX_DESCRIBED).map(describe).chain([pods]).chain(events).collect()
}

/// Whether `kubectl describe` shows conditions or events for this kind.
fn has_live_state(kind: &Kind) -> bool {
    !matches!(kind, Kind::ConfigMap | Kind::Secret | Kind::Endpoints | Kind::EndpointSlice | Kind::StorageClass)
}

fn events_gap(cluster: &Cluster) -> Gap {
    Gap {
        what: phrase!(
            "Events, which show why pods are pending, failing or being killed. By default, events are kept for one hour.",
            "事件：Pod 等待、失败或被终止的原因。事件默认只保留一小时。"
        ),
        step: command!("kubectl get events -A --sort-by=.metadata.creationTimestamp")
            .step_for(cluster, phrase!("what happened in the last hour", "最近一小时发生了什么")),
    }
}
