//! The failures that can be simulated, and their syntax: `node worker-2`, `drain worker-2`, `zone a`, `etcd master-1`, `dns`.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::node_group;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::query::pods::list_names;
use serde::{Deserialize, Serialize};

/// A kind of failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum What {
    /// A node loses power.
    Power,
    /// A node keeps running, but loses its network.
    CutOff,
    /// All nodes of a zone lose power.
    Zone,
    /// A node is drained.
    Drain,
    /// The etcd member on a node stops.
    Etcd,
    /// The API server on a node stops.
    ApiServer,
    /// The active scheduler stops.
    Scheduler,
    /// The active controller manager stops.
    Controllers,
    /// The API endpoint fails, for example a load balancer.
    Balancer,
    /// The agent of the pod network on a node stops.
    Network,
    /// All pods of the cluster's DNS stop.
    Dns,
    /// The containers of one pod stop.
    Pod,
}

/// One failure.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Failure {
    pub what: What,
    /// The name of the node, zone or pod; empty if the kind needs none.
    pub of: String,
}

/// The keywords for each kind; the first is the canonical one.
const WORDS: &[(What, &[&str])] = &[
    (What::Power, &["node", "power"]),
    (What::CutOff, &["cut-off", "cutoff", "partition"]),
    (What::Zone, &["zone"]),
    (What::Drain, &["drain"]),
    (What::Etcd, &["etcd"]),
    (What::ApiServer, &["api-server", "apiserver", "kube-apiserver"]),
    (What::Scheduler, &["scheduler", "kube-scheduler"]),
    (What::Controllers, &["controller-manager", "kube-controller-manager"]),
    (What::Balancer, &["load-balancer", "balancer", "lb"]),
    (What::Network, &["network", "cni"]),
    (What::Dns, &["dns", "coredns"]),
    (What::Pod, &["pod"]),
];

/// The pod name prefix of each control-plane component.
const PODS: [(&str, What); 4] = [
    ("etcd-", What::Etcd),
    ("kube-apiserver-", What::ApiServer),
    ("kube-scheduler-", What::Scheduler),
    ("kube-controller-manager-", What::Controllers),
];

impl What {
    /// The canonical keyword.
    pub fn word(self) -> &'static str {
        WORDS.iter().find(|(what, _)| *what == self).and_then(|(_, words)| words.first()).copied().unwrap_or_default()
    }

    /// Whether it is about one node, zone or pod.
    pub(crate) fn needs_name(self) -> bool {
        !matches!(self, Self::Scheduler | Self::Controllers | Self::Balancer | Self::Dns)
    }
}

impl Failure {
    /// A failure of the named node, zone or pod.
    pub fn new(what: What, of: &str) -> Self {
        Self { what, of: of.to_owned() }
    }

    /// Parses a keyword and an optional name. A bare name means that this node loses power.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let (word, name) = text.split_once([' ', '/']).unwrap_or((text, ""));
        let found = WORDS.iter().find(|(_, words)| words.iter().any(|it| it.eq_ignore_ascii_case(word)));
        match found {
            Some((what, _)) if what.needs_name() != name.trim().is_empty() => Some(Self::new(*what, name.trim())),
            None if name.is_empty() && !text.is_empty() => Some(Self::new(What::Power, text)),
            _ => None,
        }
    }

    /// The failures that apply to a part of the diagram; the first is the default.
    pub fn of_part(part: &PartId) -> Vec<Self> {
        let one = |what| vec![Self::new(what, "")];
        match part {
            PartId::Node(name) | PartId::Component { node: name, .. } | PartId::Section { of: name, .. } if !name.is_empty() => {
                [What::Power, What::CutOff, What::Drain, What::Network].map(|it| Self::new(it, name.trim_end_matches('+'))).into()
            }
            PartId::Endpoint => one(What::Balancer),
            PartId::Group { by, name } if by == "zone" => vec![Self::new(What::Zone, name)],
            PartId::Product(product) if product == "coredns" => one(What::Dns),
            PartId::Pod(id) if id.kind == Kind::Pod => {
                let of = |(prefix, what): (&str, What)| {
                    let node = id.name.strip_prefix(prefix).filter(|_| id.namespace.as_deref() == Some("kube-system"))?;
                    Some(Self::new(what, if what.needs_name() { node } else { "" }))
                };
                let own = PODS.iter().copied().find_map(of);
                vec![own.unwrap_or_else(|| Self::new(What::Pod, &ObjectRef::path(id.namespace.as_deref(), &id.name)))]
            }
            _ => Vec::new(),
        }
    }

    /// Formats the failure so that [`Failure::parse`] can read it back.
    pub fn words(&self) -> String {
        if self.of.is_empty() { self.what.word().to_owned() } else { format!("{} {}", self.what.word(), self.of) }
    }

    /// What happens, as part of a sentence.
    pub fn phrase(&self) -> Phrase {
        let of = &self.of;
        match self.what {
            What::Power => phrase!("{of} loses power", "{of} 断电", of = of),
            What::CutOff => phrase!("{of} loses network connectivity", "{of} 断网", of = of),
            What::Zone => phrase!("zone {of} loses power", "可用区 {of} 断电", of = of),
            What::Drain => phrase!("{of} is drained", "排空 {of}", of = of),
            What::Etcd => phrase!("etcd on {of} stops", "{of} 上的 etcd 停止", of = of),
            What::ApiServer => phrase!("the API server on {of} stops", "{of} 上的 API Server 停止", of = of),
            What::Scheduler => phrase!("the active scheduler stops", "当前的调度器停止"),
            What::Controllers => phrase!("the active controller manager stops", "当前的控制器管理器停止"),
            What::Balancer => phrase!("the API endpoint fails", "API Server 的访问地址失效"),
            What::Network => phrase!("the network agent on {of} stops", "{of} 上的网络代理停止", of = of),
            What::Dns => phrase!("cluster DNS stops", "集群 DNS 停止"),
            What::Pod => phrase!("{of} stops", "{of} 停止", of = of),
        }
    }
}

/// `What if worker-1, worker-2 lose power, and cluster DNS stops?`
pub fn question(failures: &[Failure]) -> Phrase {
    let nodes: Vec<&str> = failures.iter().filter(|it| it.what == What::Power).map(|it| it.of.as_str()).collect();
    let (together, others): (Vec<&Failure>, Vec<&Failure>) = failures.iter().partition(|it| it.what == What::Power && nodes.len() > 1);
    let mut all: Vec<Phrase> = Vec::new();
    if !together.is_empty() {
        all.push(phrase!("{nodes} lose power", "{nodes} 断电", nodes = nodes.join(", ")));
    }
    all.extend(others.into_iter().map(Failure::phrase));
    let (en, zh): (Vec<&str>, Vec<&str>) = all.iter().map(|it| (it.en.as_str(), it.zh.as_str())).unzip();
    Phrase { en: format!("What if {}?", en.join(", and ")), zh: format!("{}，会怎样？", zh.join("，同时")) }
}

/// The names of all nodes that the text shows.
pub(crate) fn node_names(cluster: &Cluster) -> BTreeSet<&str> {
    let members = cluster.topology.control_plane.iter().map(|it| &it.node);
    BTreeSet::from_iter(cluster.nodes.keys().chain(cluster.on_node.keys()).chain(members).map(String::as_str))
}

/// The names of all zones that the text shows.
pub(crate) fn zone_names(cluster: &Cluster) -> BTreeSet<String> {
    BTreeSet::from_iter(cluster.nodes.values().filter_map(|node| node_group::value(node, "zone")))
}

/// Parses a comma-separated list of failures and checks them against the cluster. `Err` holds a message for the user.
pub fn read(cluster: &Cluster, text: &str) -> Result<Vec<Failure>, Phrase> {
    let mut all: Vec<Failure> = Vec::new();
    for word in text.split(',').filter(|it| !it.trim().is_empty()) {
        let Some(failure) = Failure::parse(word) else { return Err(unknown(word)) };
        is_there(cluster, &failure)?;
        if !all.contains(&failure) {
            all.push(failure);
        }
    }
    if all.is_empty() { Err(unknown(text)) } else { Ok(all) }
}

fn unknown(word: &str) -> Phrase {
    phrase!(
        "\"{given}\" is not a known failure; use one of: node NAME, drain NAME, cut-off NAME, zone NAME, etcd NAME, \
        api-server NAME, network NAME, pod NAMESPACE/NAME, scheduler, controller-manager, load-balancer, dns",
        "无法识别 \"{given}\"；可以是：node 名称、drain 名称、cut-off 名称、zone 名称、etcd 名称、api-server 名称、network 名称、\
        pod 命名空间/名称、scheduler、controller-manager、load-balancer、dns",
        given = word.trim()
    )
}

/// Checks that the failure's node, zone or pod appears in the text.
pub(crate) fn is_there(cluster: &Cluster, failure: &Failure) -> Result<(), Phrase> {
    let of = failure.of.as_str();
    if failure.what == What::Zone {
        let zones = zone_names(cluster);
        return if zones.contains(of) {
            Ok(())
        } else if zones.is_empty() {
            Err(phrase!(
                "the paste shows no zones; list them with: kubectl get nodes --show-labels",
                "文本中没有可用区；此命令会显示：kubectl get nodes --show-labels"
            ))
        } else {
            let names = list_names(zones.iter().map(String::as_str));
            Err(phrase!("there is no zone \"{of}\"; choose from {names}", "没有可用区 \"{of}\"，只有 {names}", of = of, names = names))
        };
    }
    if failure.what == What::Pod {
        let is_it = |id: &ObjectRef| ObjectRef::path(id.namespace.as_deref(), &id.name) == of;
        return if cluster.pods.keys().any(is_it) {
            Ok(())
        } else {
            Err(phrase!(
                "the paste shows no pod \"{of}\"; list pods with: kubectl get pods -A -o wide",
                "文本中没有 Pod \"{of}\"；此命令会列出所有 Pod：kubectl get pods -A -o wide",
                of = of
            ))
        };
    }
    let nodes = node_names(cluster);
    if of.is_empty() || nodes.contains(of) {
        return Ok(());
    }
    if nodes.is_empty() {
        return Err(phrase!(
            "the paste shows no nodes; list them with: kubectl get nodes -o wide",
            "文本中没有节点；此命令会显示：kubectl get nodes -o wide"
        ));
    }
    let names = list_names(nodes.iter().copied());
    Err(phrase!("there is no node \"{of}\"; choose from {names}", "没有节点 \"{of}\"，只有 {names}", of = of, names = names))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_stand_for_failures_and_come_back() {
        for (text, what, of) in [
            ("node worker-2", What::Power, "worker-2"),
            ("worker-2", What::Power, "worker-2"),
            ("drain/worker-2", What::Drain, "worker-2"),
            (" Zone eu-1a ", What::Zone, "eu-1a"),
            ("kube-apiserver cp-1", What::ApiServer, "cp-1"),
            ("lb", What::Balancer, ""),
            ("coredns", What::Dns, ""),
            ("pod shop/cart-0", What::Pod, "shop/cart-0"),
        ] {
            let failure = Failure::parse(text);
            assert_eq!(failure, Some(Failure::new(what, of)), "{text}");
            assert_eq!(Failure::parse(&failure.unwrap().words()), Some(Failure::new(what, of)), "{text}");
        }
        for text in ["", "drain", "dns worker-2", "flood worker-2"] {
            assert_eq!(Failure::parse(text), None, "{text}");
        }
    }
}
