//! Explains a component that belongs on a node but has no pod there in the text: the kubelet, a missing one, or one that was not listed.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_base::{phrase, text};
use porthole_diagnose::command::command;
use porthole_diagnose::result::finding::Severity;
use porthole_model::cluster::{Cluster, Inference};
use porthole_model::component::Role;
use porthole_model::hosting::hosting;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::products;
use porthole_model::query::pods::{pod_line, pod_status};
use porthole_model::topology::{ControlPlaneNode, Presence};

use crate::articles::article_for;
use crate::flags::config::explain_config;
use crate::incident::wait::Wait;
use crate::panel::draft::Draft;
use crate::panel::{facts, pod, quorum, sentences, unknown};

/// Explains a component, by product id, on a node.
pub(crate) fn component(draft: &mut Draft<'_>, product: &str, node: &str) {
    draft.article_of_product(product);
    let has_pods = |wait: &Wait| *wait == Wait::Scheduler && draft.cluster().pods_of(Role::Scheduler).next().is_some();
    if let Some(wait) = Wait::ALL.into_iter().find(|wait| wait.product() == product && node.is_empty() && !has_pods(wait))
        && awaited(draft, wait)
    {
        return;
    }
    let is_only_article = products::product(product).is_none() && product != "kubelet";
    if let Some(article) = article_for(product).filter(|_| node.is_empty() && (is_only_article || !draft.cluster().shows_state())) {
        return generic(draft, if is_only_article { article.name.phrase() } else { Phrase::untranslated(products::name(product)) });
    }
    if product == "kubelet" {
        return kubelet(draft, node);
    }
    let cluster = draft.cluster();
    let role = products::product(product).map(|it| it.role);
    let member = cluster.topology.control_plane.iter().find(|it| it.node == node);
    match role.and_then(|role| member?.presence(role)) {
        Some(Presence::Seen(id)) => return pod::pod(draft, id),
        Some(Presence::Absent { expected, list }) => return ghost(draft, product, node, expected, *list),
        Some(Presence::NotShown) | None => {}
    }
    let pods: Vec<&Pod> = cluster.pods.values().filter(|pod| pod.component.as_ref().is_some_and(|it| it.product == product)).collect();
    if !pods.is_empty() {
        return by_counting(draft, product, node, &pods);
    }
    match cluster.cni.as_ref().filter(|it| it.value == product || family(product) == Some(it.value.as_str())) {
        Some(cni) => network(draft, product, node, cni),
        None => not_shown(draft, product, node),
    }
}

/// Explains what failing pods wait for. Returns `false` if none does.
fn awaited(draft: &mut Draft<'_>, wait: Wait) -> bool {
    let cluster = draft.cluster();
    let mut pods: Vec<&Pod> = Vec::new();
    for finding in draft.report().diagnosis.findings.iter().filter(|finding| finding.severity > Severity::Info) {
        let named = finding.objects().filter_map(|id| cluster.pods.get(id));
        pods.extend(named.filter(|pod| Wait::of(cluster, pod, finding).iter().any(|(own, _)| *own == wait)));
    }
    pods.order_by(|one, other| one.id.cmp(&other.id));
    pods.dedup_by(|one, other| one.id == other.id);
    let Some(first) = pods.first() else { return false };
    draft.title(wait.name(), phrase!("not shown", "未显示"));
    draft.add_sentence(wait.reason());
    draft.add_serious_findings(&first.id);
    draft.add_section(facts::pod_list(cluster, text!("Pods that wait", "正在等待的 Pod"), pods));
    true
}

/// Explains a component of the generic diagram, which is shown when the text has no cluster state.
fn generic(draft: &mut Draft<'_>, name: Phrase) {
    draft.title(name, phrase!("generic diagram", "通用示意图"));
    draft.add_sentence(phrase!(
        "This diagram shows a typical cluster because the text does not describe yours.",
        "这是通用示意图：文本没有显示你的集群，所以画的是一个典型集群。"
    ));
    draft.inspection().shows_start = true;
    draft.suggest(command!("kubectl get pods -A -o wide").step(phrase!("every Pod with its node", "所有 Pod 及其所在节点")));
}

fn family(product: &str) -> Option<&'static str> {
    products::product(product)?.cni
}

fn on(name: &str, node: &str) -> Phrase {
    if node.is_empty() { Phrase::untranslated(name) } else { phrase!("{name} on {node}", "{node} 上的 {name}", name = name, node = node) }
}

fn kubelet(draft: &mut Draft<'_>, node: &str) {
    draft.title(on("kubelet", node), phrase!("a system service", "系统服务"));
    draft.add_findings(&ObjectRef::node(node));
    draft.add_sentence(phrase!(
        "This is a system service, so it does not appear in Pod lists.",
        "它是节点上的系统服务，不会出现在任何 Pod 列表中。"
    ));
    let cluster = draft.cluster();
    if let Some(known) = cluster.nodes.get(node) {
        facts::node::add_records(draft, known);
        if let Some(status) = &known.status {
            draft.add_sentence(if known.is_ready() == Some(true) {
                phrase!(
                    "Node {node} is `{status}`: the kubelet is reporting.",
                    "节点 {node} 的状态为 `{status}`：kubelet 上报正常。",
                    node = node,
                    status = status.value
                )
            } else {
                phrase!(
                    "Node {node} is `{status}`: the kubelet has stopped reporting or is reporting a fault.",
                    "节点 {node} 的状态为 `{status}`：kubelet 没有上报，或者上报了故障。",
                    node = node,
                    status = status.value
                )
            });
            draft.add_evidence(status.span, phrase!("the node's STATUS", "所在节点的 STATUS"));
        }
        if let Some(version) = &known.version {
            draft.add_sentence(phrase!("The kubelet version is `{version}`.", "版本为 `{version}`。", version = version.value));
            draft.add_evidence(version.span, phrase!("VERSION is the kubelet version", "VERSION 即 kubelet 的版本"));
        }
    }
    draft.add_sentence_if(heartbeat_elsewhere(cluster, node));
    draft.flags(explain_config("kubelet", cluster));
    draft.suggest(command!("systemctl status kubelet").step_on(node, phrase!("whether the service is running", "服务是否在运行")));
    draft.suggest(
        command!("journalctl -u kubelet --since '10 min ago' --no-pager | tail -50")
            .step_on(node, phrase!("errors in the service log", "服务日志中的错误")),
    );
    draft.suggest(command!("kubectl describe node {node}", node).step(phrase!("conditions and the last heartbeat", "节点状况与最近心跳")));
}

/// Why a node is ready although the API server on it is not.
pub(crate) fn heartbeat_elsewhere(cluster: &Cluster, node: &str) -> Option<Phrase> {
    let member = cluster.topology.control_plane.iter().find(|it| it.node == node)?;
    let server = cluster.pods.get(member.api_server.pod()?)?;
    (server.is_ready() == Some(false) && cluster.nodes.get(node)?.is_ready() == Some(true)).then_some(())?;
    Some(if let Some(endpoint) = cluster.endpoints.first() {
        phrase!(
            "`Ready` does not cover this node's API server Pod, which is `{status}`. The kubelet must be reporting to another API \
             server, most likely through {host}.",
            "`Ready` 并不代表本节点上的 API Server Pod 正常，它的状态是 `{status}`。kubelet 一定是向别的 API Server 上报的，很可能经由 {host}。",
            status = pod_status(server),
            host = endpoint.value.host
        )
    } else {
        phrase!(
            "`Ready` does not cover this node's API server Pod, which is `{status}`. The kubelet must be reporting to another API \
             server.",
            "`Ready` 并不代表本节点上的 API Server Pod 正常，它的状态是 `{status}`。kubelet 一定是向别的 API Server 上报的。",
            status = pod_status(server)
        )
    })
}

/// Explains a component that should be there but is missing.
fn ghost(draft: &mut Draft<'_>, product: &str, node: &str, expected: &ObjectRef, list: Span) {
    let cluster = draft.cluster();
    let name = products::name(product);
    let layout = if product == "etcd" { sentences::etcd_layout(cluster.topology.etcd) } else { Phrase::default() };
    draft.title(on(name, node), sentences::join_with_dots([phrase!("expected but missing", "缺失（本应存在）"), layout]));
    draft.add_findings(expected);
    draft.inspection().is_down = true;
    let role = products::product(product).map(|it| it.role);
    let seen: Vec<&ControlPlaneNode> = cluster
        .topology
        .control_plane
        .iter()
        .filter(|it| role.and_then(|role| it.presence(role)).is_some_and(|it| it.pod().is_some()))
        .collect();
    draft.add_sentence(phrase!(
        "Expected {total} {name} ‹Pod|Pods›, one per control-plane node, but the list shows {n}. The list is complete, so \
         `{pod}` does not exist.",
        "{total} 个控制平面节点应有 {total} 个 {name} Pod，列表中只有 {n} 个。列表是完整的，所以 `{pod}` 不存在。",
        total = cluster.topology.control_plane.len(),
        name = name,
        n = seen.len(),
        pod = expected.name
    ));
    if role == Some(Role::Etcd) {
        quorum::members(draft);
        draft.add_sentence_if(stranded(cluster, node));
    } else {
        for id in seen.iter().filter_map(|it| it.presence(role?)?.pod()) {
            if let Some(pod) = cluster.pods.get(id) {
                draft.add_evidence(pod_line(pod), phrase!("an existing replica", "存在的一个"));
            }
        }
        draft.add_evidence(list, phrase!("no such Pod is listed on {node}", "列表中没有 {node} 上的", node = node));
    }
    if let Some(roles) = cluster.nodes.get(node).and_then(|it| it.roles_seen) {
        draft.add_evidence(roles, phrase!("{node} is a control-plane node", "{node} 是控制平面节点", node = node));
    }
    if draft.has_findings() {
        return;
    }
    let manifests = if sentences::is_rke2(cluster) { "/var/lib/rancher/rke2/agent/pod-manifests" } else { "/etc/kubernetes/manifests" };
    draft.suggest(command!("ls -l {manifests}", manifests).step_on(node, phrase!("whether the manifest exists", "清单文件是否存在")));
    draft.suggest(
        command!("crictl ps -a --name {product}", product).step_on(node, phrase!("whether the container ever started", "容器是否启动过")),
    );
    draft.suggest(
        command!("journalctl -u kubelet --since '1 hour ago' --no-pager | tail -50")
            .step_on(node, phrase!("errors in the kubelet log", "kubelet 日志中的错误")),
    );
}

/// What a missing etcd member means for the API server on its node.
fn stranded(cluster: &Cluster, node: &str) -> Option<Phrase> {
    let member = cluster.topology.control_plane.iter().find(|it| it.node == node)?;
    let server = cluster.pods.get(member.api_server.pod()?)?;
    (server.is_ready() == Some(false)).then(|| {
        phrase!(
            "The API server on the same node is `{status}`. In a stacked control plane it normally uses only the local etcd member, \
             so the missing etcd is the likely cause.",
            "同一节点上的 API Server 状态为 `{status}`。在堆叠式控制平面中，它通常只连接本节点的 etcd，所以 etcd 缺失很可能就是原因。",
            status = pod_status(server)
        )
    })
}

/// Explains pods whose nodes the text does not show.
fn by_counting(draft: &mut Draft<'_>, product: &str, node: &str, pods: &[&Pod]) {
    let name = products::name(product);
    let cluster = draft.cluster();
    if let Some(here) = pods.iter().find(|pod| pod.node.as_ref().is_some_and(|it| it.value == node)) {
        return pod::pod(draft, &here.id);
    }
    let ready = pods.iter().filter(|it| draft.cluster().is_serving(it) == Some(true)).count();
    let count = phrase!("{ready} of {n} ready", "{n} 个中就绪 {ready} 个", ready = ready, n = pods.len());
    draft.title(on(name, node), sentences::join_with_dots([phrase!("placement inferred from counts", "按数量推断位置"), count]));
    if pods.len() == cluster.nodes.len() && !node.is_empty() {
        draft.add_sentence(phrase!(
            "The Pod and node counts match ({n}), so one Pod per node is assumed. The text does not show which Pod is on {node}.",
            "{n} 个 Pod 对应 {n} 个节点：按数量推断每个节点一个。文本没有显示哪一个在 {node} 上。",
            n = pods.len(),
            node = node
        ));
    } else {
        draft.add_sentence_if(pod::per_node(draft, product));
        draft.add_sentence(phrase!("The text does not show which nodes these Pods run on.", "文本没有显示它们在哪些节点上。"));
    }
    for pod in pods {
        draft.add_findings(&pod.id);
        draft.add_evidence(pod_line(pod), phrase!("Pod {name}", "Pod {name}", name = pod.id.name));
    }
    draft.suggest(command!("kubectl get pods -A -o wide").step(phrase!("every Pod with its node", "所有 Pod 及其所在节点")));
}

/// Explains the agent of a pod network that was inferred from something else.
fn network(draft: &mut Draft<'_>, product: &str, node: &str, cni: &Inference) {
    let name = products::name(product);
    let cluster = draft.cluster();
    let inferred = phrase!("inferred", "推断");
    let embedded = product == "flannel" && cluster.distribution.as_ref().is_some_and(|it| it.value == "k3s");
    if embedded {
        draft.title(on(name, node), sentences::join_with_dots([inferred, phrase!("inside the k3s process", "在 k3s 进程内")]));
        draft.add_sentence(phrase!(
            "k3s normally runs {name} inside its own process, so it does not appear in Pod lists.",
            "k3s 通常在自身进程内运行 {name}，所以 Pod 列表里看不到它。",
            name = name
        ));
    } else if cluster.scope.covers_all(&Kind::Pod) {
        draft.title(on(name, node), sentences::join_with_dots([inferred, phrase!("no Pods listed", "列表中没有它的 Pod")]));
        draft.add_sentence(phrase!(
            "The list covers all namespaces but includes no {name} agent. The installation may have failed or been removed.",
            "列表覆盖了所有命名空间，却没有 {name} 的代理：可能安装失败，也可能已被移除。",
            name = name
        ));
    } else {
        draft.title(
            on(name, node),
            sentences::join_with_dots([inferred, phrase!("in a namespace that was not pasted", "所在命名空间未粘贴")]),
        );
        draft.add_sentence(phrase!(
            "The plugin is not necessarily missing: its Pods are probably in a namespace that was not pasted.",
            "这不代表它缺失：它的 Pod 很可能在未粘贴的命名空间里。"
        ));
    }
    if !embedded {
        let sign = &cni.sign;
        draft.add_sentence(sentences::phrase_of(
            format!("The network plugin is {name}: {}.", sign.en),
            format!("网络插件是 {name}，{}。", sign.zh),
        ));
    }
    for span in &cni.evidence {
        draft.add_evidence(*span, phrase!("evidence", "依据"));
    }
    if product == "calico" && cluster.pods.values().any(|pod| pod.component.as_ref().is_some_and(|it| it.product == "tigera-operator")) {
        draft.suggest(
            command!("kubectl get pods -n calico-system -o wide")
                .step(phrase!("the Calico Pods that the operator installs", "由 operator 安装的 Calico Pod")),
        );
    }
    draft.suggest(command!("kubectl get pods -A -o wide").step(phrase!("every Pod with its node", "所有 Pod 及其所在节点")));
}

fn not_shown(draft: &mut Draft<'_>, product: &str, node: &str) {
    if products::product(product).is_none() {
        return unknown(draft, product);
    }
    let name = products::name(product);
    let is_core = products::product(product).is_some_and(|product| product.role.is_control_plane());
    if let Some(hosting) = hosting(draft.cluster()).filter(|_| is_core) {
        draft.title(on(name, node), hosting.phrase());
        return draft.add_sentence(phrase!(
            "The control plane is {hosting}, so it appears in no Pod list.",
            "控制平面{hosting}，因此不会出现在 Pod 列表中。",
            hosting = hosting.phrase()
        ));
    }
    draft.title(on(name, node), phrase!("not shown", "未显示"));
    draft.add_sentence(phrase!(
        "No pasted list covers this component, so its state is unknown.",
        "已粘贴的列表都不包含它，因此无法判断它的状态。"
    ));
    draft.suggest(command!("kubectl get pods -A -o wide").step(phrase!("every Pod with its node", "所有 Pod 及其所在节点")));
}
