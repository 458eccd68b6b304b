//! From a user through DNS, an entry and a Service to a pod.
//! Sources: kubernetes.io/docs/concepts/services-networking and /docs/reference/networking/virtual-ips.

mod target;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};
use porthole_explain::journey::{Actor, Area, Journey, Station};
use porthole_explain::whatif::failure::What;
use porthole_explain::whatif::survivors::Survivors;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::identity::whole_of;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::pod_status;
use porthole_model::query::workload::workload_name;
use porthole_session::report::Report;

use crate::lesson::case::Case;
use crate::lesson::journeys::faults::Obstacle;
use crate::lesson::journeys::request::target::{Network, Start, Target};
use crate::lesson::journeys::{Script, printed, product_name, station};

const NOT_SHOWN: Text = text!("not in the text", "文本中没有");

const PUBLIC_NAME: Script = Script {
    arrow: (Actor::User, Actor::PublicDns),
    title: text!("DNS gives the entry's address", "DNS 返回入口地址"),
    words: text!(
        "The user's computer looks up the site's name in a DNS server outside the cluster. The cluster's own DNS is not involved yet.",
        "用户的电脑向集群外的 DNS 服务器查询站点域名。这一步还用不到集群内的 DNS。"
    ),
};
const ENTER: Script = Script {
    arrow: (Actor::User, Actor::Entry),
    title: text!("The request enters the cluster", "请求进入集群"),
    words: text!(
        "A Service's cluster IP is normally unreachable from outside. Users connect to a load balancer, a node port or an ingress controller.",
        "Service 的 ClusterIP 通常无法从集群外访问。用户连接的是负载均衡器、NodePort 或 Ingress 控制器。"
    ),
};
const ROUTE: Script = Script {
    arrow: (Actor::Entry, Actor::Service),
    title: text!("The entry selects the Service", "入口选择 Service"),
    words: text!(
        "A route selects the Service by host and path, and a load balancer or node port by the port. Many ingress controllers then connect straight to its pods.",
        "路由按域名和路径选择 Service，负载均衡器和 NodePort 则按端口选择。许多 Ingress 控制器随后直接连接其后端 Pod。"
    ),
};
const LOOK_UP: Script = Script {
    arrow: (Actor::Caller, Actor::Dns),
    title: text!("DNS gives the Service's address", "DNS 返回 Service 地址"),
    words: text!(
        "This request begins in another pod. That pod looks up the Service's name in the cluster's DNS.",
        "这个请求从另一个 Pod 发起。该 Pod 向集群 DNS 查询 Service 的名称。"
    ),
};
const CONNECT: Script = Script {
    arrow: (Actor::Caller, Actor::Service),
    title: text!("The caller connects to the Service", "调用方连接 Service"),
    words: text!(
        "No process listens on the Service's address. Rules on the caller's node, written by kube-proxy or the network plugin, redirect the connection.",
        "没有进程监听 Service 的地址。调用方所在节点上的规则会转发连接，这些规则由 kube-proxy 或网络插件写入。"
    ),
};
const SERVE: Script = Script {
    arrow: (Actor::Service, Actor::Backend),
    title: text!("A ready pod answers", "就绪的 Pod 作出响应"),
    words: text!(
        "The Service's endpoints are the ready pods that match its selector. One of them gets the connection, on the Service's `targetPort`.",
        "Service 的端点是与其选择器匹配且已就绪的 Pod。其中一个会在 `targetPort` 上收到连接。"
    ),
};
const CALL_ON: Script = Script {
    arrow: (Actor::Backend, Actor::Dns),
    title: text!("The pod looks up what it calls", "Pod 查询下游地址"),
    words: text!(
        "To call a database or another Service, the pod looks up its name in the cluster's DNS. That call then passes a Service in the same way.",
        "要调用数据库或其他 Service，Pod 先向集群 DNS 查询其名称。这次调用同样要经过 Service。"
    ),
};

/// Which request is the most instructive, the best first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    /// With the rank of the fault.
    BlockedByIncident(usize),
    BlockedBySimulation,
    Served,
    /// The Service has no pod, but the diagnosis sees no fault in that.
    Unused,
}

pub(super) fn journey(report: &Report, survivors: &Survivors<'_>) -> Journey {
    let cluster = &report.cluster;
    let network = Network::new(report, survivors);
    let best = network.targets().into_iter().min_by_key(|target| (outcome(&network, target), !target.has_entry(), target.pods.is_empty()));
    let target = best.unwrap_or(Target::USUAL);
    let hop = |script: &Script| {
        let (_, to) = script.arrow;
        let obstacle = network.obstacle(&target, to).map(|obstacle| obstacle.text);
        script.hop(&Case::new(), target.output(cluster, survivors, to).unwrap_or_default(), obstacle)
    };
    Journey { hops: target.scripts().iter().map(hop).collect(), areas: target.areas(cluster) }
}

fn outcome<'a>(network: &Network<'a>, target: &Target<'a>) -> Outcome {
    match target.scripts().iter().find_map(|script| network.obstacle(target, script.arrow.1)) {
        Some(Obstacle { rank: Some(rank), .. }) => Outcome::BlockedByIncident(rank),
        Some(_) if target.pods.iter().any(|pod| pod.is_ready() != Some(false)) => Outcome::BlockedBySimulation,
        Some(_) => Outcome::Unused,
        None => Outcome::Served,
    }
}

impl Target<'_> {
    fn scripts(&self) -> &'static [Script] {
        if self.has_entry() { &[PUBLIC_NAME, ENTER, ROUTE, SERVE, CALL_ON] } else { &[LOOK_UP, CONNECT, SERVE] }
    }

    fn output(&self, cluster: &Cluster, survivors: &Survivors<'_>, to: Actor) -> Option<String> {
        let list = |id: &ObjectRef| {
            format!("kubectl get {}{}", id.kind.plural(), id.namespace.as_ref().map_or_default(|name| format!(" -n {name}")))
        };
        let best_of = |role| cluster.pods_of(role).filter(|pod| !pod.is_done()).min_by_key(|pod| !survivors.works(pod));
        let pod = match to {
            Actor::Backend => *self.pods.first()?,
            Actor::Dns => best_of(Role::Dns).filter(|_| !survivors.fails(What::Dns, ""))?,
            Actor::Entry if matches!(self.start, Start::Route(_)) => best_of(Role::Ingress)?,
            Actor::PublicDns => return None,
            _ => {
                let service = self.service?;
                let (kind, address) = (service.at("spec.type")?, service.at("spec.clusterIP")?);
                return Some(printed(
                    &list(&service.id),
                    &[("NAME", &service.id.name), ("TYPE", &kind.value), ("CLUSTER-IP", &address.value)],
                ));
            }
        };
        // The pasted row of a pod that the simulation has stopped would contradict it.
        let ready = &pod.ready.as_ref().filter(|_| pod.is_ready() == Some(survivors.works(pod)))?.value;
        Some(printed(
            &list(&pod.id),
            &[("NAME", &pod.id.name), ("READY", &format!("{}/{}", ready.ready, ready.total)), ("STATUS", pod_status(pod))],
        ))
    }

    fn areas(&self, cluster: &Cluster) -> Vec<Area> {
        let entry = text!("entry", "入口");
        let first = match self.start {
            Start::Exposed(kind) => station(Actor::Entry, Phrase::untranslated(kind), entry),
            Start::Route(route) => {
                named(Actor::Entry, product_name(cluster, Role::Ingress).or_else(|| Some(Phrase::untranslated(route?.kind.name()))), entry)
            }
            Start::Caller(Some(caller)) => {
                station(Actor::Caller, Phrase::untranslated(whole_of(cluster, caller).name), text!("caller", "调用方"))
            }
            Start::Caller(None) => station(Actor::Caller, phrase!("caller", "调用方"), text!("any pod", "任意 Pod")),
        };
        let stations = vec![
            first,
            named(Actor::Service, self.service.map(|service| Phrase::untranslated(&service.id.name)), text!("Service", "Service")),
            named(Actor::Backend, self.pods.first().map(|pod| Phrase::untranslated(workload_name(pod))), text!("pod", "Pod")),
            named(Actor::Dns, product_name(cluster, Role::Dns), text!("cluster DNS", "集群 DNS")),
        ];
        let outside = vec![
            station(Actor::User, phrase!("user", "用户"), text!("browser or app", "浏览器或应用")),
            station(Actor::PublicDns, Phrase::untranslated("DNS"), text!("outside the cluster", "位于集群外")),
        ];
        let outside = self.has_entry().then(|| Area { title: Phrase::default(), stations: outside });
        outside.into_iter().chain([Area { title: phrase!("Cluster", "集群"), stations }]).collect()
    }
}

fn named(actor: Actor, name: Option<Phrase>, kind: Text) -> Station {
    name.map_or_else(|| station(actor, kind.phrase(), NOT_SHOWN), |name| station(actor, name, kind))
}
