//! Explains a pod.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::pod_status::PodState;
use porthole_diagnose::command::{command, namespace_flag};
use porthole_model::component::{Certainty, Placement, Role};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::{Container, Pod};
use porthole_model::products;
use porthole_model::query::pods::{member_of, pod_line, pod_reason, pod_status, pods_of};
use porthole_model::topology::Presence;

use crate::articles::named;
use crate::flags;
use crate::glossary::{TermKind, term_meaning};
use crate::inspection::{Tone, Value};
use crate::panel::draft::Draft;
use crate::panel::{facts, object, quorum, sentences};
use crate::words::role;

/// The id of the article on a pod's state, or of the general one. The `NotReady` article is about nodes, so it is skipped.
fn article(pod: &Pod) -> &'static str {
    named(pod_reason(pod)).filter(|it| it.id != "not-ready").map_or("pod", |it| it.id)
}

/// Explains a pod.
pub(crate) fn pod(draft: &mut Draft<'_>, id: &ObjectRef) {
    let Some(pod) = draft.cluster().pods.get(id) else { return object::object(draft, id) };
    let product = pod.component.as_ref().map_or("", |it| it.product.as_str());
    heading(draft, pod);
    if product.is_empty() {
        draft.article(article(pod));
    } else {
        draft.article_of_product(product);
    }
    draft.add_sentence_if(state(pod));
    // The heading already has the status and the readiness of a pod that has not finished.
    draft.add_sentence_if(sentences::readiness(pod).filter(|_| pod.has_finished()));
    draft.add_sentence_if(sentences::restarts(pod));
    draft.add_sentence_if(sentences::restart_rate(pod));
    for container in pod.containers.iter().filter(|_| pod.containers.len() == 1) {
        draft.add_sentence_if(
            container.started.as_ref().map(|it| phrase!("The container started at {at}.", "当前的容器启动于 {at}。", at = it.value.utc())),
        );
    }
    for container in &pod.containers {
        draft.add_sentence_if(last_end(container));
    }
    for event in pod.events.iter().filter(|it| it.kind == "Warning") {
        draft.add_sentence(sentences::warning(event));
    }
    place(draft, pod);
    job(draft, pod);
    recognition(draft, pod);
    proof(draft, pod);
    for container in pod.containers.iter().filter(|it| it.command.len() > 1) {
        let component = if flags::knows(&container.name) { container.name.as_str() } else { product };
        draft.flags(flags::explain_flags(component, &container.command));
    }
    if product == "kube-proxy" {
        draft.flags(flags::config::explain_config(product, draft.cluster()));
    }
    draft.add_findings(id);
    let node = node_of(draft, pod);
    facts::pod::add(draft, pod, node);
    steps(draft, pod);
}

/// Turns the explanation of a pod or a template into that of one of its containers.
pub(super) fn container(draft: &mut Draft<'_>, of: &ObjectRef, name: &str) {
    let container = draft.cluster().pods.get(of).and_then(|pod| pod.containers.iter().find(|container| container.name == name));
    let is_step = container.is_some_and(|container| container.init && !container.sidecar);
    let (kind, owner) = (of.kind.name(), &of.name);
    let subtitle = if is_step {
        phrase!("init container of {kind} {owner}", "{kind} {owner} 的 Init 容器", kind = kind, owner = owner)
    } else {
        phrase!("container of {kind} {owner}", "{kind} {owner} 的容器", kind = kind, owner = owner)
    };
    draft.title(Phrase::untranslated(name), subtitle);
    let Some(container) = container else { return };
    let status = container.reason.as_ref().or(container.state.as_ref()).map(|status| status.value.as_str());
    let tone = match (status, container.ready.as_ref().map(|ready| ready.value)) {
        (Some("Completed"), _) | (_, Some(true)) => Tone::Good,
        (Some("Running"), Some(false)) => Tone::Warning,
        (Some(status), _) if status != "Running" && !PodState::of(status).is_starting() => Tone::Bad,
        _ => Tone::Plain,
    };
    let inspection = draft.inspection();
    inspection.status = status.map(|status| Value::plain(status).with_tone(tone));
    inspection.purpose =
        container.image.as_ref().map(|image| phrase!("This container runs `{image}`.", "该容器运行 `{image}`。", image = image.value));
}

fn heading(draft: &mut Draft<'_>, pod: &Pod) {
    let state = if pod_status(pod).is_empty() { Phrase::default() } else { Phrase::untranslated(pod_status(pod)) };
    let Some(component) = &pod.component else {
        let namespace = pod.id.namespace.clone().map_or_else(Phrase::default, Phrase::untranslated);
        return draft.title(Phrase::untranslated(&pod.id.name), sentences::join_with_dots([state, namespace]));
    };
    let record = draft.cluster().record_of(&pod.id);
    let name = record.map_or(products::name(&component.product), |record| record.name);
    let subtitle = sentences::join_with_dots([
        state,
        record.map_or(role(component.role), |record| record.label).phrase(),
        Phrase::untranslated(&pod.id.name),
    ]);
    match node_of(draft, pod) {
        Some(node) if component.placement != Placement::Replicas => {
            draft.title(phrase!("{name} on {node}", "{node} 上的 {name}", name = name, node = node), subtitle);
        }
        _ => draft.title(Phrase::untranslated(name), subtitle),
    }
}

/// What its STATUS means, unless that is obvious or in the article.
fn state(pod: &Pod) -> Option<Phrase> {
    let status = pod_status(pod);
    if matches!(status, "Running" | "CrashLoopBackOff") {
        return None;
    }
    let means = term_meaning(TermKind::Status, status)?;
    Some(sentences::phrase_of(format!("`{status}`: {}", means.en), format!("`{status}`：{}", means.zh)))
}

/// How a container exited the last time, and what that means.
fn last_end(container: &Container) -> Option<Phrase> {
    let code = container.exit_code.as_ref()?.value;
    let reason = container.last_reason.as_ref().map_or("", |it| it.value.as_str());
    let means = term_meaning(TermKind::Status, reason)
        .filter(|_| !matches!(reason, "Error" | "Completed"))
        .or_else(|| term_meaning(TermKind::Exit, &code.to_string()))?;
    let name = &container.name;
    let reason = if reason.is_empty() { String::new() } else { format!(" ({reason})") };
    Some(sentences::phrase_of(
        format!("`{name}` last exited with code {code}{reason}. {}", means.en),
        format!("`{name}` 上次退出时的退出码为 {code}{reason}。{}", means.zh),
    ))
}

/// The node of a pod: from the text, or from the name of a static pod.
fn node_of<'a>(draft: &Draft<'a>, pod: &'a Pod) -> Option<&'a str> {
    let written = pod.node.as_ref().map(|it| it.value.as_str());
    written.or_else(|| member_of(draft.cluster(), pod.component.as_ref()?.role, &pod.id).map(|it| it.node.as_str()))
}

fn place(draft: &mut Draft<'_>, pod: &Pod) {
    if let Some(node) = node_of(draft, pod) {
        if pod.component.as_ref().is_some_and(|it| it.placement == Placement::Static) {
            draft.add_sentence(phrase!(
                "This is a static Pod. The kubelet on {node} starts it from a local manifest, independently of the API server.",
                "静态 Pod：由 {node} 上的 kubelet 按本地清单文件启动，不依赖 API。",
                node = node
            ));
        }
    } else if pod.conditions.get("PodScheduled").is_some_and(|it| it.value.status == "False") {
        draft.add_sentence(phrase!("The Pod has not been scheduled.", "它还没有被调度到节点上。"));
    } else if is_row(pod) && pod_status(pod) != "Pending" && !draft.cluster().nodes.is_empty() {
        draft.add_sentence(phrase!(
            "The Pod's node is unknown because the list was printed without `-o wide`.",
            "文本没有显示它所在的节点：列表没有加 `-o wide`。"
        ));
    }
}

/// Whether the pod is known only from a table row.
fn is_row(pod: &Pod) -> bool {
    pod.ready.is_some() && pod.containers.is_empty() && pod.conditions.is_empty()
}

/// Whether the text shows that none of its containers has run yet.
fn never_ran(pod: &Pod) -> bool {
    PodState::of(pod_reason(pod)).is_waiting() && !pod.has_restarted()
}

/// Explains what the pod's state means for its role in this cluster.
fn job(draft: &mut Draft<'_>, pod: &Pod) {
    let Some(component) = &pod.component else { return };
    let cluster = draft.cluster();
    let (ready, all) = sentences::ready_of(cluster, component.role);
    match component.role {
        Role::ApiServer => {
            draft.add_sentence(phrase!(
                "API servers ready in this text: {ready} of {all}.",
                "文本中的 {all} 个 API Server 有 {ready} 个就绪。",
                ready = ready,
                all = all
            ));
            draft.add_sentence_if(own_etcd(draft, pod));
        }
        Role::ControllerManager | Role::Scheduler if all > 0 => draft.add_sentence(phrase!(
            "Replicas ready: {ready} of {all}. One is enough, as only the leader is active.",
            "{all} 个副本中有 {ready} 个就绪。有一个就够了：只有领导者在工作，其余待命。",
            ready = ready,
            all = all
        )),
        Role::Etcd => {
            quorum::members(draft);
        }
        _ if component.placement == Placement::PerNode => draft.add_sentence_if(per_node(draft, &component.product)),
        _ => {}
    }
}

/// The state of an API server's etcd, if the text shows that it uses only the one on its node.
fn own_etcd(draft: &Draft<'_>, pod: &Pod) -> Option<Phrase> {
    let cluster = draft.cluster();
    let member = member_of(cluster, Role::ApiServer, &pod.id)?;
    let shown = pods_of(cluster, Role::ApiServer).find_map(|it| it.flag("etcd-servers"))?;
    let local = shown.value.split(',').all(|url| ["//127.0.0.1", "//localhost", "//[::1]"].iter().any(|host| url.contains(host)));
    local.then_some(())?;
    let node = member.node.as_str();
    Some(match &member.etcd {
        Presence::Absent { .. } => phrase!(
            "API servers in this cluster use only their local etcd member. {node} has none, so this API server has nothing to connect \
             to.",
            "这里的 API Server 只连接本节点的 etcd，而 {node} 上没有 etcd，所以它无法工作。",
            node = node
        ),
        Presence::Seen(id) if cluster.pods.get(id).and_then(Pod::is_ready) == Some(false) => {
            phrase!("This API server uses only its local etcd member, which is not ready.", "它只连接本节点的 etcd，而该 etcd 未就绪。")
        }
        Presence::Seen(id) => phrase!(
            "This API server uses only its local etcd member, so it fails if `{etcd}` fails.",
            "它只连接本节点的 etcd：`{etcd}` 一旦故障，它也不可用。",
            etcd = id.name
        ),
        Presence::NotShown => return None,
    })
}

/// Compares the number of a product's pods with that of the nodes.
pub(crate) fn per_node(draft: &Draft<'_>, product: &str) -> Option<Phrase> {
    let cluster = draft.cluster();
    let pods: Vec<&Pod> = cluster.pods.values().filter(|pod| pod.component.as_ref().is_some_and(|it| it.product == product)).collect();
    let nodes = cluster.nodes.len();
    (cluster.scope.covers_all(&Kind::Node) && !pods.is_empty()).then_some(())?;
    let namespace = pods.first()?.id.namespace.as_deref();
    cluster.scope.covering(&Kind::Pod, namespace)?;
    let (name, n) = (products::name(product), pods.len());
    Some(if n == nodes {
        phrase!(
            "{name} has {n} ‹Pod|Pods› for {nodes} ‹node|nodes›, one per node.",
            "{nodes} 个节点，{n} 个 {name} Pod：每个节点一个，没有缺失。",
            n = n,
            name = name,
            nodes = nodes
        )
    } else {
        phrase!(
            "{name} has {n} ‹Pod|Pods› for {nodes} ‹node|nodes›. A node selector or taints may exclude some nodes.",
            "{nodes} 个节点，{n} 个 {name} Pod：也可能因节点选择算符或污点，本来就只部署在部分节点上。",
            n = n,
            name = name,
            nodes = nodes
        )
    })
}

fn recognition(draft: &mut Draft<'_>, pod: &Pod) {
    let Some(component) = pod.component.as_ref().filter(|it| it.certainty != Certainty::Certain) else { return };
    let name = products::name(&component.product);
    draft.add_sentence(sentences::phrase_of(
        format!("Recognised as {name} because {}.", component.sign.en),
        format!("判断为 {name}，依据：{}。", component.sign.zh),
    ));
}

fn proof(draft: &mut Draft<'_>, pod: &Pod) {
    draft.add_evidence(pod_line(pod), phrase!("this Pod: ready, status, restarts, age", "这个 Pod：就绪、状态、重启、年龄"));
    for event in pod.events.iter().filter(|it| it.kind == "Warning") {
        draft.add_evidence(event.span, phrase!("an event for this Pod", "这个 Pod 的事件"));
    }
    for container in &pod.containers {
        let name = container.name.as_str();
        if let Some(it) = &container.reason {
            draft.add_evidence(it.span, phrase!("why container {name} is not running", "容器 {name} 未运行的原因", name = name));
        }
        if let Some(it) = &container.last_reason {
            draft.add_evidence(it.span, phrase!("how container {name} last exited", "容器 {name} 上次退出的情况", name = name));
        }
        if let Some(it) = &container.started {
            draft.add_evidence(it.span, phrase!("when container {name} started", "容器 {name} 的启动时间", name = name));
        }
    }
}

fn steps(draft: &mut Draft<'_>, pod: &Pod) {
    let (at, name) = (namespace_flag(&pod.id), pod.id.name.as_str());
    if pod.is_ready() == Some(false) && pod.has_restarted() {
        draft.suggest(
            command!("kubectl logs{at} {name} --previous --tail=50", at, name)
                .step(phrase!("the log from before the last exit", "上次退出前的日志")),
        );
    }
    draft.suggest(
        command!("kubectl describe pod{at} {name}", at, name)
            .step(phrase!("the Pod's containers, flags, probes and events", "它的容器、参数、探针和事件")),
    );
    if !never_ran(pod) {
        draft.suggest(command!("kubectl logs{at} {name} --tail=50", at, name).step(phrase!("the current log", "它当前的日志")));
    }
}
