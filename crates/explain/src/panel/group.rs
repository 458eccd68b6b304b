//! Explains a group of objects: a namespace, the nodes of a zone.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::{phrase, text};
use porthole_diagnose::command::command;
use porthole_diagnose::families::pod_placement::place_pods;
use porthole_model::cluster::Cluster;
use porthole_model::identity::{UNKNOWN_KIND, whole_of};
use porthole_model::node::Node;
use porthole_model::node_group::value;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::list_names;

use crate::articles::article_for;
use crate::inspection::{Tone, Value};
use crate::panel::draft::Draft;
use crate::panel::facts::{list, node_link, pod_list};
use crate::panel::{areas, object, pod, unknown};

/// Explains the group of objects that share the value `name` of the property `by`.
pub(crate) fn group(draft: &mut Draft<'_>, by: &str, name: &str) {
    match by {
        "finding" => frame(draft, name),
        "jobs" => finished_jobs(draft, name),
        "missing" => missing_part(draft, name),
        "namespace" | "workloads" | "victims" if has_namespace(draft, name) => namespace(draft, name),
        "namespace" | "namespaces" | "workloads" => areas::namespaces(draft),
        "product" => super::product::product(draft, name),
        "pod" => of_pod(draft, name),
        "control-plane" => areas::control_plane(draft),
        "services" | "rest" => areas::services(draft),
        "nodes" => areas::nodes(draft),
        "pods" => apart(draft, name == "waiting"),
        _ => nodes(draft, by, name),
    }
}

/// The frame around the cards of a step or an incident. Its name begins with the index of its finding.
fn frame(draft: &mut Draft<'_>, name: &str) {
    let at = name.split('/').next().and_then(|at| at.parse::<usize>().ok());
    let Some(finding) = at.and_then(|at| draft.report().diagnosis.findings.get(at)) else { return unknown(draft, name) };
    let role = if finding.is_root() {
        text!("cause of an incident", "故障的起因")
    } else {
        text!("effect of an incident", "故障的影响")
    };
    draft.title(finding.brief().unwrap_or(&finding.title).clone(), role);
    draft.add_serious_findings(&finding.subject);
    let cluster = draft.cluster();
    draft.add_section(pod_list(cluster, text!("Pods", "Pod"), finding.objects().filter_map(|id| cluster.pods.get(id))));
}

/// A part of a pod or a template on the application level, named `KIND/NAMESPACE/NAME/PART`.
fn of_pod(draft: &mut Draft<'_>, path: &str) {
    let mut steps = path.split('/');
    let (kind, namespace) = (Kind::parse(steps.next().unwrap_or_default()), steps.next().filter(|namespace| !namespace.is_empty()));
    let id = ObjectRef { kind, namespace: namespace.map(str::to_owned), name: steps.next().unwrap_or_default().to_owned() };
    let part = steps.next().unwrap_or_default();
    let id = if part == "owner" { owner_of(draft.cluster(), &id) } else { id };
    if id.kind == Kind::Pod {
        pod::pod(draft, &id);
    } else {
        object::object(draft, &id);
    }
    if let Some(name) = part.strip_prefix("container:") {
        pod::container(draft, &id, name);
    }
}

fn owner_of(cluster: &Cluster, id: &ObjectRef) -> ObjectRef {
    let owner = whole_of(cluster, id);
    if owner.kind == Kind::Pod && owner != *id { ObjectRef { kind: Kind::parse(UNKNOWN_KIND), ..owner } } else { owner }
}

fn finished_jobs(draft: &mut Draft<'_>, namespace: &str) {
    let cluster = draft.cluster();
    let pods: Vec<&Pod> = cluster.pods_in(Some(namespace).filter(|name| !name.is_empty())).filter(|pod| pod.is_done()).collect();
    draft.title(text!("Finished Jobs", "已完成的 Job"), pods_of(pods.len()));
    draft.article("job");
    draft.add_sentence(text!("These pods have ended. They use no CPU or memory.", "这些 Pod 已经结束，不再占用 CPU 和内存。"));
    draft.add_section(pod_list(cluster, text!("Pods", "Pod"), pods));
}

/// The outline of a part that the cluster lacks, by the id of its article.
fn missing_part(draft: &mut Draft<'_>, part: &str) {
    let Some(article) = article_for(part) else { return unknown(draft, part) };
    draft.title(article.name, text!("absent from the list of pods", "Pod 列表中没有它"));
    draft.article(article.id);
    draft.inspection().is_down = true;
    draft.inspection().status = Some(Value::new(text!("missing", "缺失")).with_tone(Tone::Bad));
    for finding in draft.report().diagnosis.findings.iter().filter(|finding| finding.absent_part() == Some(part)) {
        draft.add_serious_findings(&finding.subject);
    }
}

/// Explains pods without a node: those that wait for one, or those whose node the text does not show.
fn apart(draft: &mut Draft<'_>, waiting: bool) {
    let placing = place_pods(draft.cluster());
    let pods = if waiting { placing.waiting } else { placing.unplaced };
    draft.article("pod");
    let section = pod_list(draft.cluster(), text!("Pods", "Pod"), pods.iter().copied());
    draft.add_section(section);
    if waiting {
        draft.title(text!("Unscheduled Pods", "等待分配节点的 Pod"), pods_of(pods.len()));
        draft.add_sentence(text!(
            "These Pods have not been scheduled. Either no node satisfies their requests, node selectors, tolerations and volumes, or \
             the scheduler is down.",
            "还没有为它们找到节点：它们的资源请求、节点选择算符、容忍度或存储卷与所有节点都不匹配，或者调度器没有运行。"
        ));
        for pod in pods.into_iter().take(100) {
            draft.add_findings(&pod.id);
        }
        let why = phrase!("why each Pod is unscheduled", "每个 Pod 未被调度的原因");
        draft.suggest(command!("kubectl get events -A --field-selector reason=FailedScheduling").step(why));
    } else {
        draft.title(text!("Pods on unknown nodes", "所在节点未知的 Pod"), pods_of(pods.len()));
        draft.add_sentence(text!("Add `-o wide` to the Pod list to see each Pod's node.", "Pod 列表只有加上 `-o wide` 才会显示所在节点。"));
        draft.suggest(command!("kubectl get pods -A -o wide").step(phrase!("every Pod with its node", "所有 Pod 及其所在节点")));
    }
}

fn pods_of(n: usize) -> Phrase {
    if n == 1 { text!("1 pod", "1 个 Pod").phrase() } else { phrase!("{n} pods", "{n} 个 Pod", n = n) }
}

fn has_namespace(draft: &Draft<'_>, name: &str) -> bool {
    let cluster = draft.cluster();
    cluster.pods_in(Some(name)).next().is_some() || cluster.others.keys().any(|it| it.namespace.as_deref() == Some(name))
}

fn namespace(draft: &mut Draft<'_>, name: &str) {
    let cluster = draft.cluster();
    let pods: Vec<&Pod> = cluster.pods.values().filter(|it| it.id.namespace.as_deref() == Some(name)).collect();
    let ready = pods.iter().filter(|it| cluster.is_serving(it) == Some(true)).count();
    let subtitle = if pods.is_empty() {
        phrase!("no pods in this text", "文本中没有 Pod")
    } else {
        phrase!("{ready} of {n} ‹pod|pods› ready", "{n} 个 Pod 中就绪 {ready} 个", ready = ready, n = pods.len())
    };
    draft.title(phrase!("Namespace {name}", "命名空间 {name}", name = name), subtitle);
    areas::add_contents(draft, Some(name));
    draft.article("namespace-scope");
    for pod in pods.iter().filter(|it| it.is_ready() == Some(false)) {
        draft.add_findings(&pod.id);
    }
    draft.add_findings(&ObjectRef::cluster_scoped(Kind::Namespace, name));
    draft.suggest(
        command!("kubectl get all -n {name}", name).step(phrase!("the namespace's workloads and Services", "其中的工作负载和 Service")),
    );
    draft.suggest(
        // Events of the scheduler have no lastTimestamp. Source: kubernetes/client-go tools/events/event_recorder.go.
        command!("kubectl get events -n {name} --sort-by=.metadata.creationTimestamp", name)
            .step(phrase!("the namespace's events, newest last", "其中的事件，最新的在最后")),
    );
}

fn nodes(draft: &mut Draft<'_>, by: &str, name: &str) {
    let nodes: Vec<&Node> = draft.cluster().nodes.values().filter(|it| value(it, by).unwrap_or_default() == name).collect();
    if nodes.is_empty() && !name.is_empty() {
        return unknown(draft, name);
    }
    let ready = nodes.iter().filter(|it| it.is_ready() == Some(true)).count();
    let heading = if name.is_empty() {
        phrase!("Nodes without {by}", "没有 {by} 的节点", by = by)
    } else {
        phrase!("Nodes: {by} {name}", "节点：{by} 为 {name}", by = by, name = name)
    };
    draft.title(heading, phrase!("{ready} of {n} ‹node|nodes› ready", "{n} 个节点中就绪 {ready} 个", ready = ready, n = nodes.len()));
    draft.article("node");
    draft.add_section(list(text!("Nodes", "节点"), nodes.iter().copied().map(node_link)));
    if nodes.is_empty() {
        return draft.add_sentence(text!(
            "These nodes are known only from their Pods. No node list or description was pasted.",
            "没有粘贴这些节点的列表或描述，只有 Pod 提到它们。"
        ));
    }
    draft.add_sentence(phrase!(
        "{n} ‹node|nodes›: {which}.",
        "共 {n} 个节点：{which}。",
        n = nodes.len(),
        which = list_names(nodes.iter().map(|it| it.id.name.as_str())),
    ));
    for node in nodes.iter().filter(|it| it.is_ready() != Some(true)) {
        draft.add_findings(&node.id);
    }
    draft.suggest(command!("kubectl get nodes -o wide --show-labels").step(phrase!("every node with its labels", "所有节点及其标签")));
}
