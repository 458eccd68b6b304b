//! What users lose when workloads go down: the sites, name resolution, and the applications that call those workloads.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::families::hanging::of_stateful_set;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::graph::{Reference, Relation};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::replicas::Serving;
use porthole_model::query::workload::workload_name;

use crate::whatif::left::abbreviated;

/// Ingress products that only configure a proxy or a load balancer elsewhere. Requests do not pass through their pods.
const NOT_PROXIES: [&str; 3] = ["azure-application-gateway", "envoy-gateway", "gke-ingress"];
/// Words in the names of an ingress product's pods that take no requests from users.
const HELPERS: [&str; 6] = ["admission", "backend", "console", "dashboard", "egress", "load-balancer-controller"];

/// What a workload is to users, the most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tier {
    /// Requests from outside pass through it.
    Entry,
    /// The cluster's DNS.
    Dns,
    /// An application.
    Application,
    /// Users do not notice a short outage.
    AddOn,
}

impl Tier {
    fn of(pod: &Pod) -> Self {
        let Some(component) = &pod.component else {
            return if pod.id.namespace.as_deref() == Some("kube-system") { Self::AddOn } else { Self::Application };
        };
        let is_helper = NOT_PROXIES.contains(&component.product.as_str()) || HELPERS.iter().any(|it| pod.id.name.contains(it));
        match component.role {
            Role::Ingress if !is_helper => Self::Entry,
            Role::Dns => Self::Dns,
            _ => Self::AddOn,
        }
    }
}

/// A workload that loses pods.
#[derive(Clone)]
pub(crate) struct Workload<'a> {
    /// `shop/cart`.
    pub name: String,
    /// Whether it stays down until an operator intervenes.
    pub stuck: bool,
    /// What it does for the cluster, if anything.
    pub role: Option<Role>,
    /// What it is to users.
    pub tier: Tier,
    /// One of its pods, which represents it in the graph and the diagram.
    pod: Option<&'a Pod>,
}

impl<'a> Workload<'a> {
    /// The workload of these pods.
    pub(crate) fn new(serving: Serving<'a>, stuck: bool) -> Self {
        let pod = serving.pods.iter().find(|it| it.component.is_some()).or(serving.pods.first()).copied();
        let role = pod.and_then(|it| it.component.as_ref()).map(|it| it.role);
        Self { name: serving.name, stuck, role, tier: pod.map_or(Tier::Application, Tier::of), pod }
    }
}

/// What users lose.
pub(crate) struct Impact {
    /// The loss in sentences, the widest first.
    pub sentences: Vec<Phrase>,
    /// Whether an entry point or the DNS is down, which can affect any application.
    pub is_wide: bool,
    /// The workloads that keep pods but call one that is down.
    pub callers: BTreeSet<String>,
    /// A pod of each workload that users need, and the Services and routes that lead to it.
    pub objects: Vec<ObjectRef>,
}

/// What users lose while the `stopped` pods, and with them the workloads in `down`, do not answer.
pub(crate) fn impact(cluster: &Cluster, down: &[Workload<'_>], stopped: &BTreeSet<&ObjectRef>) -> Impact {
    let graph = &cluster.graph;
    let serves = |pod: &Pod| pod.is_ready() == Some(true) && !stopped.contains(&&pod.id);
    let needed: Vec<&Pod> = down.iter().filter(|it| it.tier != Tier::AddOn).filter_map(|it| it.pod).collect();
    let specs = needed.iter().filter_map(|pod| graph.workload_of(cluster, &pod.id));
    let mut services: Vec<&ObjectRef> = specs.flat_map(|it| graph.services_of(&it.id)).collect();
    // A Service can select the pods of a second workload, such as a canary.
    services.retain(|id| !graph.selected_pods(cluster, id).any(serves));
    let mut references: Vec<&Reference> = graph.dependents(services.iter().copied()).into_iter().map(|it| it.reference).collect();

    let (mut sentences, mut sites) = (Vec::new(), Vec::new());
    let entries: Vec<&str> = down.iter().filter(|it| it.tier == Tier::Entry).map(|it| it.name.as_str()).collect();
    if !entries.is_empty() {
        // A controller that no record knows still has the word in its name.
        let may_be_entry = |pod: &Pod| Tier::of(pod) == Tier::Entry || pod.component.is_none() && pod.id.name.contains("ingress");
        let has_other = cluster.pods.values().any(|pod| may_be_entry(pod) && serves(pod));
        if has_other || !cluster.scope.covers_all(&Kind::Pod) {
            sentences.push(phrase!(
                "Every site behind {names} is down.",
                "经由 {names} 的所有站点都无法访问。",
                names = abbreviated(&entries)
            ));
        } else {
            sentences
                .push(phrase!("Every site is down: no ingress controller is left.", "所有站点都无法访问：没有可用的 Ingress 控制器。"));
            references.extend(graph.references().iter().filter(|it| !graph.hosts(it).is_empty()));
            // A table of Ingresses shows no routes.
            sites.extend(cluster.others_of(&Kind::Ingress).map(|it| &it.id));
        }
    }
    let has_no_dns = down.iter().any(|it| it.tier == Tier::Dns);
    if has_no_dns {
        sentences.push(phrase!("Applications cannot resolve names: cluster DNS is down.", "应用无法解析名称：集群 DNS 不可用。"));
    }
    let hosts: Vec<&str> = references.iter().flat_map(|it| graph.hosts(it)).collect::<BTreeSet<_>>().into_iter().collect();
    if !hosts.is_empty() {
        sentences.push(phrase!("Users get errors from {hosts}.", "用户访问 {hosts} 时会出错。", hosts = abbreviated(&hosts)));
    }

    let calling = references.iter().filter(|it| it.relation == Relation::Calls).filter_map(|it| graph.spec(&it.from));
    let pods = calling.filter_map(|spec| graph.pods_of(cluster, spec).next());
    let callers: BTreeSet<_> = pods.map(|pod| ObjectRef::path(pod.id.namespace.as_deref(), workload_name(pod))).collect();
    let holders = references.iter().map(|it| &it.from).chain(sites);
    let objects = needed.iter().map(|pod| &pod.id).chain(holders).chain(services.iter().copied()).cloned().collect();
    Impact { sentences, is_wide: has_no_dns || !entries.is_empty(), callers, objects }
}

/// Counts the other ready pods of a StatefulSet that is recognised only by its pods' names.
pub(crate) fn ready_siblings(cluster: &Cluster, workload: &Serving<'_>, lost: &BTreeSet<&ObjectRef>) -> usize {
    let Some(pod) = workload.pods.first().filter(|pod| pod.owner.is_none() && of_stateful_set(pod)) else { return 0 };
    let base = |it: &Pod| it.id.name.rsplit_once('-').map(|(base, _)| base.to_owned());
    let own = base(pod);
    let same =
        |it: &&Pod| it.id != pod.id && it.is_ready() == Some(true) && !lost.contains(&&it.id) && of_stateful_set(it) && base(it) == own;
    cluster.pods_starting(pod.id.namespace.as_deref(), own.as_deref().unwrap_or_default()).filter(same).count()
}
