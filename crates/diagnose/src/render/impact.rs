//! The impact of an incident in words: what is down, what still works, and what one more failure would do.

mod losses;

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::pod_status::PodState;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{on_lost_node, pod_names, pod_status};
use porthole_model::query::replicas::{Replicas, Serving};
use porthole_model::query::workload::may_replace;

use self::losses::{
    closed_entry, lost_majority, only_pod, stateful_set, without_agents, without_component, without_dns, without_ended_agents,
};
use crate::families::hanging::of_stateful_set;
use crate::rank::{is_not_ready, pods_down};
use crate::read::standing::evictions::was_evicted;
use crate::render::dependents;
use crate::render::story::RenderedStory;
use crate::result::finding::{Finding, Severity};

/// How many workloads and Services are named.
const MAX_NAMED: usize = 3;

/// Maximum number of affected callers and routes that an incident lists.
const MAX_AFFECTED: usize = 60;

/// A sentence about the impact of an incident.
struct Statement {
    section: Section,
    topic: Topic,
    phrase: Phrase,
}

#[derive(Clone, Copy)]
enum Section {
    Hit,
    StillWorks,
    AtRisk,
}

/// The subject of a statement.
#[derive(PartialEq, Eq)]
pub(super) enum Topic {
    /// All pods in the text.
    AllPods,
    /// A workload whose calls fail.
    Caller(ObjectRef),
    Other,
}

/// Who relies on a pod. Statements about applications come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Tier {
    Application,
    AddOn,
    System,
}

/// Adds the impact of the findings of an incident to its story. Returns the callers and routes that it affects, and the first sentence
/// about a caller with that caller.
pub(super) fn add(
    cluster: &Cluster,
    replicas: &Replicas<'_>,
    members: &[&Finding],
    story: &mut RenderedStory,
) -> (Vec<ObjectRef>, Option<(Phrase, ObjectRef)>) {
    story.still_works.splice(0..0, ready_nodes(cluster, members));
    let (mut affected, mut first_caller) = (Vec::new(), None);
    // An alert or a failed request that the user reports says more than the state of one workload.
    let has_hit = !story.hit.is_empty() || members.iter().skip(1).any(|effect| effect.reported().is_some() && effect.as_impact.is_some());
    for Statement { section, topic, phrase } in statements(cluster, replicas, members, has_hit, &mut affected) {
        if let Topic::Caller(caller) = &topic {
            first_caller.get_or_insert_with(|| (phrase.clone(), caller.clone()));
        }
        match section {
            Section::Hit => story.hit.push(phrase),
            Section::StillWorks if topic == Topic::AllPods && !story.still_works.is_empty() => {}
            Section::StillWorks => story.still_works.push(phrase),
            Section::AtRisk => story.at_risk.push(phrase),
        }
    }
    (affected, first_caller)
}

/// Also adds the holders of the failing calls and routes to `affected`. `has_hit` says that the incident has another sentence about what fails.
fn statements(
    cluster: &Cluster,
    replicas: &Replicas<'_>,
    members: &[&Finding],
    has_hit: bool,
    affected: &mut Vec<ObjectRef>,
) -> Vec<Statement> {
    let hit = |topic, phrase| Statement { section: Section::Hit, topic, phrase };
    let mut all: Vec<Statement> = unreplaced(cluster, members).map(|phrase| hit(Topic::Other, phrase)).into_iter().collect();
    let objects = || members.iter().filter(|it| it.severity >= Severity::Warning).flat_map(|it| it.objects());
    let mut down = pods_down(cluster, objects());
    if down.is_empty() {
        down = unready_replacements(cluster, replicas, &objects().collect());
    }
    let mut services: Vec<&Serving<'_>> = replicas.services_of(&down).into_iter().filter(|it| it.ready(&down).is_empty()).collect();
    let id_of = |service: &&Serving<'_>| {
        let name = service.name.rsplit('/').next()?;
        cluster.graph.find("Service", service.pods.first()?.id.namespace.as_deref(), name).map(|it| &it.id)
    };
    let stopped: Vec<&ObjectRef> = services.iter().filter_map(id_of).collect();
    let failing = dependents::failing(cluster, members, &stopped);
    let mut seen = std::collections::BTreeSet::new();
    affected.extend(failing.iter().map(|(reference, _)| &reference.from).filter(|id| seen.insert(*id)).take(MAX_AFFECTED).cloned());
    all.extend(dependents::sentences(cluster, &failing).into_iter().map(|(topic, phrase)| hit(topic, phrase)));
    if down.is_empty() {
        all.extend(members.iter().find_map(|it| missing_replicas(cluster, it)).map(|phrase| hit(Topic::Other, phrase)));
        // The pods of a failed Job are not down, but the question is the same.
        let own: BTreeSet<&ObjectRef> = members.iter().flat_map(|it| it.objects()).collect();
        if own.iter().all(|id| cluster.pods.get(id).is_some_and(Pod::is_over)) {
            all.extend(without_ended_agents(cluster, replicas, &own).map(|phrase| hit(Topic::Other, phrase)));
            all.extend(other_pods(cluster, replicas, &own));
        }
        return all;
    }
    let mut workloads = stateful_set(replicas, cluster, &down).map_or_else(|| replicas.workloads_of(&down), |set| vec![set]);
    workloads.order_by_key(tier_of);
    // DNS may be one of many workloads in a finding, and every application needs it.
    if !has_hit && workloads.len() > 1 && is_all_in_root(members) {
        all.extend(without_dns(cluster, &down).map(|phrase| hit(Topic::Other, phrase)));
    }
    // The finding itself names a single pod, and the state of a single workload says more than a count of its pods.
    if down.len() > 1 && workloads.len() != 1 {
        all.push(hit(Topic::AllPods, summary(cluster, workloads.len(), &down)));
    }
    let is_unsaid = !has_hit && all.is_empty() && workloads.len() == 1;
    let count_down = |agent: &Serving<'_>| agent.pods.iter().filter(|pod| down.contains(&&pod.id)).count();
    let of_agents = workloads.first().filter(|_| is_unsaid).and_then(|agent| without_agents(agent, count_down(agent)));
    let loss = of_agents.or_else(|| workloads.iter().find_map(|workload| without_component(cluster, workload, &down, is_unsaid)));
    let mut loss = loss.map(|phrase| hit(Topic::Other, phrase));
    all.extend(loss.take_if(|_| is_unsaid));
    all.extend(workloads.iter().find_map(|workload| lost_majority(cluster, workload, &down)).map(|phrase| hit(Topic::Other, phrase)));
    let of_add_on = all.len();
    all.extend(of_workloads(&workloads, &down).into_iter().chain(loss));
    services.order_by_key(|it| tier_of(it));
    for service in services.into_iter().take(MAX_NAMED) {
        let name = &service.name;
        let phrase = phrase!("Service {name} is down: it has no ready pods.", "Service {name} 不可用：后端没有就绪的 Pod。", name = name);
        all.push(hit(Topic::Other, phrase));
    }
    if is_unsaid && all.len() == of_add_on {
        all.extend(workloads.first().and_then(|workload| only_pod(cluster, workload)).map(|phrase| hit(Topic::Other, phrase)));
    }
    let closed = workloads.iter().find_map(|workload| closed_entry(cluster, replicas, workload, &down));
    all.splice(..0, closed.map(|phrase| hit(Topic::Other, phrase)));
    all.extend(other_pods(cluster, replicas, &down));
    all
}

/// Whether no effect is about an object that the root does not have. The effects of a node are always worth naming.
fn is_all_in_root(members: &[&Finding]) -> bool {
    let Some((root, effects)) = members.split_first() else { return false };
    let own: BTreeSet<&ObjectRef> = root.objects().collect();
    effects.iter().all(|effect| root.subject.kind != Kind::Node && own.contains(&effect.subject))
}

/// The pods that should replace evicted ones, where that has left a workload without a ready pod.
fn unready_replacements<'a>(cluster: &Cluster, replicas: &Replicas<'a>, objects: &BTreeSet<&ObjectRef>) -> BTreeSet<&'a ObjectRef> {
    let evicted = objects.iter().copied().filter(|id| cluster.pods.get(id).is_some_and(was_evicted)).collect();
    let mut unready = BTreeSet::new();
    for workload in replicas.workloads_of(&evicted) {
        if workload.pods.iter().all(|pod| cluster.is_serving(pod) == Some(false)) {
            unready.extend(workload.pods.iter().map(|pod| &pod.id));
        }
    }
    unready
}

/// Pods that were never created are in no list, so only their controller shows the loss.
fn missing_replicas(cluster: &Cluster, finding: &Finding) -> Option<Phrase> {
    let id = Some(&finding.subject).filter(|it| matches!(it.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet))?;
    let replicas = cluster.others.get(id)?.replicas().filter(|it| it.ready < it.wanted && finding.severity == Severity::Critical)?;
    Some(phrase!(
        "{name} needs {wanted} ready ‹pod|pods› and has {ready}.",
        "{name} 需要 {wanted} 个就绪的 Pod，现在只有 {ready} 个。",
        name = ObjectRef::path(id.namespace.as_deref(), &id.name),
        ready = replicas.ready,
        wanted = replicas.wanted
    ))
}

fn tier_of(serving: &Serving<'_>) -> Tier {
    let tier = |pod: &&Pod| match &pod.component {
        _ if is_system(pod.id.namespace.as_deref().unwrap_or_default()) => Tier::System,
        Some(component) if matches!(component.role, Role::Cni | Role::KubeProxy) => Tier::System,
        Some(_) => Tier::AddOn,
        None => Tier::Application,
    };
    serving.pods.first().map_or(Tier::Application, tier)
}

fn is_system(namespace: &str) -> bool {
    namespace.starts_with("kube-") || namespace.starts_with("openshift-")
}

fn summary(cluster: &Cluster, workloads: usize, down: &BTreeSet<&ObjectRef>) -> Phrase {
    let mut by_namespace: BTreeMap<&str, usize> = BTreeMap::new();
    for pod in down {
        *by_namespace.entry(pod.namespace.as_deref().unwrap_or("?")).or_default() += 1;
    }
    // Without their namespaces, all that is known is how many.
    if by_namespace.keys().all(|it| *it == "?") {
        by_namespace.clear();
    }
    let mut counts: Vec<(&str, usize)> = by_namespace.into_iter().collect();
    counts.order_by_key(|(namespace, _)| is_system(namespace));
    let (pods, known) = (down.len(), cluster.observations.remarks.sender_pods.unwrap_or(cluster.pods.len()));
    match (counts.as_slice(), workloads) {
        ([], _) => phrase!(
            "This fault makes {pods} of the {known} listed pods unavailable.",
            "列出的 {known} 个 Pod 中有 {pods} 个因此故障不可用。",
            pods = pods,
            known = known
        ),
        ([(namespace, _)], 0) => phrase!(
            "{pods} pods in namespace {namespace} are unavailable.",
            "命名空间 {namespace} 中有 {pods} 个 Pod 不可用。",
            pods = pods,
            namespace = namespace,
        ),
        ([(namespace, _)], _) => phrase!(
            "This fault makes {pods} of the {known} listed pods unavailable, across {workloads} workloads in namespace {namespace}.",
            "列出的 {known} 个 Pod 中有 {pods} 个因此故障不可用，涉及命名空间 {namespace} 中的 {workloads} 个工作负载。",
            pods = pods,
            known = known,
            workloads = workloads,
            namespace = namespace,
        ),
        _ => phrase!(
            "This fault makes {pods} of the {known} listed pods unavailable, across {workloads} ‹workload|workloads› ({which}).",
            "列出的 {known} 个 Pod 中有 {pods} 个因此故障不可用，涉及 {workloads} 个工作负载（{which}）。",
            pods = pods,
            known = known,
            workloads = workloads,
            which = namespace_counts(&counts),
        ),
    }
}

/// `4 in shop, 2 in batch, 1 in logs, 5 elsewhere`
fn namespace_counts(counts: &[(&str, usize)]) -> Phrase {
    let mut parts: Vec<Phrase> = Vec::new();
    let mut elsewhere: usize = 0;
    for &(namespace, n) in counts {
        if parts.len() < MAX_NAMED && namespace != "?" {
            parts.push(phrase!("{n} in {namespace}", "{namespace} 中 {n} 个", n = n, namespace = namespace));
        } else {
            elsewhere += n;
        }
    }
    if elsewhere > 0 {
        parts.push(phrase!("{n} elsewhere", "其他 {n} 个", n = elsewhere));
    }
    let (en, zh): (Vec<&str>, Vec<&str>) = parts.iter().map(|it| (it.en.as_str(), it.zh.as_str())).unzip();
    Phrase { en: en.join(", "), zh: zh.join("，") }
}

/// Workloads without a ready pod first. Those with one ready pod are at risk.
fn of_workloads(workloads: &[Serving<'_>], down: &BTreeSet<&ObjectRef>) -> Vec<Statement> {
    let mut all = Vec::new();
    // The summary covers workloads with a single pod.
    let several = workloads.iter().filter(|it| it.pods.len() > 1).map(|it| (it, it.ready(down)));
    let (lost, degraded): (Vec<_>, Vec<_>) = several.partition(|(_, ready)| ready.is_empty());
    let mut add = |section, phrase| all.push(Statement { section, topic: Topic::Other, phrase });
    for (workload, _) in lost.into_iter().take(MAX_NAMED) {
        let (name, n) = (&workload.name, workload.pods.len());
        add(
            Section::Hit,
            phrase!("{name} is down: 0 of {n} pods are ready.", "{name} 不可用：{n} 个 Pod 全部未就绪。", name = name, n = n),
        );
    }
    let has_applications = workloads.iter().any(|it| tier_of(it) < Tier::System);
    for (at, (workload, ready)) in degraded.into_iter().enumerate() {
        let (name, n) = (&workload.name, workload.pods.len());
        let is_named = at < MAX_NAMED && (tier_of(workload) < Tier::System || !has_applications);
        if is_replaced(workload, &ready) {
            if is_named {
                add(
                    Section::StillWorks,
                    phrase!("{name} has newer pods for those that it lost.", "{name} 丢失的 Pod 已有较新的 Pod 替代。", name = name),
                );
            }
            continue;
        }
        if is_named {
            let phrase = phrase!(
                "{name} still has {ready} of {n} pods ready.",
                "{name} 仍有 {ready}/{n} 个 Pod 就绪。",
                name = name,
                ready = ready.len(),
                n = n
            );
            add(Section::StillWorks, phrase);
        }
        // Every application needs DNS.
        if let [last] = ready.as_slice()
            && (is_named || last.component.as_ref().is_some_and(|it| it.role == Role::Dns))
        {
            let phrase = phrase!(
                "{name} has only one ready pod left ({pod}). If that pod fails, {name} goes down.",
                "{name} 只剩一个就绪的 Pod：{pod}。它一旦失败，{name} 就完全不可用。",
                name = name,
                pod = last.id.name,
            );
            add(Section::AtRisk, phrase);
        }
    }
    all
}

/// Whether a Deployment lacks only pods of a lost node, and has as many ready ones that are younger. It then has its full size again.
fn is_replaced(workload: &Serving<'_>, ready: &[&Pod]) -> bool {
    let lost: Vec<&Pod> = workload.pods.iter().copied().filter(|pod| pod.state() == PodState::Lost).collect();
    let Some(youngest) = lost.iter().min_by_key(|pod| pod.printed_age_secs()) else { return false };
    let newer = ready.iter().filter(|pod| may_replace(pod, youngest)).count();
    lost.len() + ready.len() == workload.pods.len() && newer >= lost.len()
}

/// A sentence about how many nodes are still Ready, if the incident is about a lost node.
fn ready_nodes(cluster: &Cluster, members: &[&Finding]) -> Option<Phrase> {
    let of_nodes = members.iter().any(|it| it.subject.kind == Kind::Node && is_not_ready(cluster, &it.subject.name));
    let ready = if of_nodes { cluster.nodes.values().filter(|node| node.is_ready() == Some(true)).count() } else { 0 };
    (ready > 0)
        .then(|| phrase!("Ready nodes: {ready} of {n}.", "{n} 个节点中有 {ready} 个为 Ready。", ready = ready, n = cluster.nodes.len()))
}

/// A statement that all other pods are ready, if that is true.
fn other_pods(cluster: &Cluster, replicas: &Replicas<'_>, down: &BTreeSet<&ObjectRef>) -> Option<Statement> {
    let unready =
        down.iter().filter(|id| cluster.pods.get(id).is_some_and(|pod| !pod.is_over() && cluster.is_serving(pod) != Some(true))).count();
    let ended = || cluster.noteworthy_pods().filter(|pod| pod.is_over() && !down.contains(&&pod.id));
    let rest = || cluster.pods.len().saturating_sub(down.len() + ended().count());
    (unready == replicas.unready && rest() > 1 && ended().all(|pod| pod.is_well() == Some(true))).then(|| Statement {
        section: Section::StillWorks,
        topic: Topic::AllPods,
        phrase: phrase!("The other {rest} listed pods are ready.", "列表中其余 {rest} 个 Pod 均已就绪。", rest = rest()),
    })
}

/// A sentence about the `StatefulSet` pods on lost nodes, which Kubernetes does not replace. Pods without a known node count if they got
/// stuck together.
fn unreplaced(cluster: &Cluster, members: &[&Finding]) -> Option<Phrase> {
    let nodes: BTreeSet<_> =
        members.iter().flat_map(|it| it.objects()).filter(|it| it.kind == Kind::Node).map(|it| it.name.as_str()).collect();
    let on_them = nodes.iter().flat_map(|node| cluster.pods_on(node)).filter(|pod| on_lost_node(cluster, pod));
    let together = members.iter().filter(|it| it.rule == "pods-hang-together").flat_map(|it| it.objects());
    let together = together.filter_map(|id| cluster.pods.get(id)).filter(|pod| pod.node.is_none());
    let hangs = |pod: &&Pod| pod_status(pod).starts_with("Terminating") && of_stateful_set(pod);
    let left: Vec<&Pod> = on_them.chain(together).filter(hangs).collect();
    (!left.is_empty()).then(|| {
        phrase!(
            "Kubernetes will not replace {which} until the node recovers or is deleted.",
            "{which}：节点恢复或被删除之前，不会有替代的 Pod。",
            which = pod_names(&left)
        )
    })
}
