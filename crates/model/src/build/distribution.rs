//! Detects the distribution that installed the cluster, from the traces that each one leaves.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::scan;
use porthole_base::span::Span;
use porthole_base::text;

use crate::application::is_system_namespace;
use crate::cluster::{Cluster, Inference};
use crate::component::{Certainty, Placement, Role};
use crate::node::Node;
use crate::pod::Pod;

/// A distribution, and the test for its trace on a node.
type NodeSign = (&'static str, fn(&Node) -> bool);

fn version_has(node: &Node, mark: &str) -> bool {
    node.version.as_ref().is_some_and(|it| it.value.contains(mark))
}

fn labelled(node: &Node, prefix: &str) -> bool {
    node.labels.keys().chain(node.annotations.keys()).any(|key| key.starts_with(prefix))
}

fn provided(node: &Node, scheme: &str) -> bool {
    node.fields.get("spec.providerID").is_some_and(|it| it.value.starts_with(scheme))
}

/// Source: Troubleshoot's `distribution.go`.
const NODE_SIGNS: &[NodeSign] = &[
    ("k3s", |node| version_has(node, "+k3s")),
    ("rke2", |node| version_has(node, "+rke2") || labelled(node, "rke2.io/")),
    ("k0s", |node| version_has(node, "+k0s") || labelled(node, "node.k0sproject.io/")),
    ("eks", |node| version_has(node, "-eks-") || labelled(node, "eks.amazonaws.com/")),
    ("gke", |node| version_has(node, "-gke.") || labelled(node, "cloud.google.com/gke-")),
    ("aks", |node| labelled(node, "kubernetes.azure.com/")),
    ("kind", |node| provided(node, "kind://")),
    ("microk8s", |node| labelled(node, "microk8s.io/")),
    ("minikube", |node| labelled(node, "minikube.k8s.io/")),
    ("docker-desktop", |node| node.os_image.as_ref().is_some_and(|os| os.value.starts_with("Docker Desktop"))),
    ("talos", |node| node.os_image.as_ref().is_some_and(|os| os.value.starts_with("Talos"))),
    ("openshift", |node| {
        node.os_image.as_ref().is_some_and(|os| os.value.contains("CoreOS") && os.value.contains("Red Hat"))
            || labelled(node, "node.openshift.io/")
    }),
];

/// Typical node names of distributions: prefix and suffix.
const NODE_NAMES: &[(&str, &str, &str)] = &[
    ("gke", "gke-", ""),
    ("gke", "gk3-", ""),
    ("aks", "aks-", ""),
    ("minikube", "minikube", ""),
    ("docker-desktop", "docker-desktop", ""),
    ("kind", "kind-", "worker"),
    ("kind", "kind-", "control-plane"),
    ("k3d", "k3d-", ""),
];

/// A trace among the pods.
struct PodSign {
    /// The distribution.
    id: &'static str,
    certainty: Certainty,
    is_on: fn(&Pod) -> bool,
    what: Text,
}

fn named(pod: &Pod, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| scan::starts_with(&pod.id.name, prefix))
}

const POD_SIGNS: &[PodSign] = &[
    PodSign {
        id: "openshift",
        certainty: Certainty::Likely,
        is_on: |pod| pod.id.namespace.as_deref().is_some_and(|it| it.starts_with("openshift-")),
        what: text!("namespaces named openshift-*", "存在以 openshift- 开头的命名空间"),
    },
    PodSign {
        id: "openshift",
        certainty: Certainty::Likely,
        is_on: |pod| named(pod, &["openshift-apiserver-", "openshift-controller-manager-", "openshift-oauth-apiserver-"]),
        what: text!("OpenShift API server pods", "存在 OpenShift 自有 API Server 的 Pod"),
    },
    PodSign {
        id: "rke2",
        certainty: Certainty::Likely,
        is_on: |pod| named(pod, &["helm-install-rke2-", "rke2-coredns-", "rke2-ingress-nginx-", "rke2-canal-", "rke2-metrics-server-"]),
        what: text!("pods named rke2-*, which RKE2 installs", "存在以 rke2- 开头的 Pod，由它安装"),
    },
    PodSign {
        id: "kind",
        certainty: Certainty::Likely,
        is_on: |pod| pod.component.as_ref().is_some_and(|it| it.product == "kindnet"),
        what: text!("kindnet, the default network plugin of kind", "kindnet 是 kind 自带的网络插件"),
    },
    // Before minikube, which has a storage-provisioner as well.
    PodSign {
        id: "docker-desktop",
        certainty: Certainty::Likely,
        is_on: |pod| pod.id.name == "kube-apiserver-docker-desktop",
        what: text!("an API server named after its node", "API Server 以它的节点命名"),
    },
    PodSign {
        id: "minikube",
        certainty: Certainty::Likely,
        is_on: |pod| pod.id.name == "storage-provisioner",
        what: text!("the bundled storage-provisioner pod", "存在它自带的 storage-provisioner Pod"),
    },
    PodSign {
        id: "k3s",
        certainty: Certainty::Likely,
        is_on: |pod| named(pod, &["helm-install-traefik-", "svclb-"]),
        what: text!("the bundled Traefik or ServiceLB", "存在它自带的 Traefik 或 ServiceLB"),
    },
    PodSign {
        id: "kubeadm",
        certainty: Certainty::Certain,
        is_on: |pod| pod.annotations.keys().any(|key| key.starts_with("kubeadm.kubernetes.io/")),
        what: text!("kubeadm annotations on a control-plane pod", "控制平面 Pod 带有 kubeadm 的注解"),
    },
];

/// Programs that only one distribution includes.
const PROGRAMS: &[(&str, &str)] = &[
    ("oc", "openshift"),
    ("k3s", "k3s"),
    ("k0s", "k0s"),
    ("microk8s", "microk8s"),
    ("microk8s.kubectl", "microk8s"),
    ("minikube", "minikube"),
    ("kubeadm", "kubeadm"),
    ("eksctl", "eks"),
    ("kind", "kind"),
    ("rke2", "rke2"),
    ("talosctl", "talos"),
];

/// Parts of paths and of unit names that only one distribution uses.
const PATHS: &[(&str, &str)] = &[
    ("/rancher/rke2/", "rke2"),
    ("rke2-server", "rke2"),
    ("rke2-agent", "rke2"),
    ("/rancher/k3s/", "k3s"),
    ("k3s.service", "k3s"),
    ("k3s-agent", "k3s"),
    ("-u k3s", "k3s"),
    ("/var/lib/k0s/", "k0s"),
    ("k0scontroller", "k0s"),
    ("k0sworker", "k0s"),
    ("/snap/microk8s/", "microk8s"),
    ("microk8s.daemon-", "microk8s"),
    ("/var/lib/minikube/", "minikube"),
];

/// The distribution, if the text reveals it.
pub(super) fn distribution(cluster: &Cluster) -> Option<Inference> {
    for (id, sign) in NODE_SIGNS {
        let evidence: Vec<Span> =
            cluster.nodes.values().filter(|node| sign(node)).filter_map(|node| node.sightings.first().copied()).collect();
        if !evidence.is_empty() {
            let sign = phrase!("a node's version, label or OS image identifies it", "节点带有它的标志（版本、标签或操作系统镜像）");
            return Some(inference(id, Certainty::Certain, sign, evidence));
        }
    }
    by_node_names(cluster)
        .or_else(|| by_pods(cluster))
        .or_else(|| by_kinds(cluster))
        .or_else(|| by_host_text(cluster))
        .or_else(|| by_layout(cluster))
        .or_else(|| by_programs(cluster))
}

fn inference(value: &str, certainty: Certainty, sign: Phrase, evidence: Vec<Span>) -> Inference {
    Inference { value: value.to_owned(), certainty, sign, evidence }
}

/// Names of nodes from rows, pods and events.
fn by_node_names(cluster: &Cluster) -> Option<Inference> {
    let listed = cluster.nodes.values().filter_map(|node| Some((node.id.name.as_str(), *node.sightings.first()?)));
    let of_pods =
        cluster.on_node.keys().filter_map(|node| cluster.pods_on(node).next()?.node.as_ref()).map(|it| (it.value.as_str(), it.span));
    let of_events = cluster.events.iter().filter_map(|event| Some((event.source.as_deref()?.split_once(", ")?.1, event.span)));
    let mut names = listed.chain(of_pods).chain(of_events);
    names.find_map(|(name, span)| {
        let (id, ..) = NODE_NAMES.iter().find(|(_, begin, end)| {
            // Either the whole name, or a prefix ending in a dash. minikube appends `-m02` and so on to further nodes.
            let rest = name.strip_prefix(begin);
            rest.is_some_and(|rest| begin.ends_with('-') || rest.is_empty() || rest.starts_with("-m0")) && name.ends_with(end)
        })?;
        let sign = phrase!("a node name follows its naming scheme: {name}", "节点的名称符合它的命名方式：{name}", name = name);
        Some(inference(id, Certainty::Likely, sign, vec![span]))
    })
}

/// The first sign in the list that matches wins. A pod in an application's namespace is none.
fn by_pods(cluster: &Cluster) -> Option<Inference> {
    let mut found: [Option<Span>; POD_SIGNS.len()] = [None; POD_SIGNS.len()];
    let namespaces = cluster.namespaces().into_iter().filter(|name| is_system_namespace(name));
    for pod in std::iter::once(None).chain(namespaces.map(Some)).flat_map(|name| cluster.pods_in(name)) {
        for (found, sign) in found.iter_mut().zip(POD_SIGNS).filter(|(found, _)| found.is_none()) {
            if (sign.is_on)(pod) {
                *found = pod.sightings.first().copied();
            }
        }
    }
    let (span, sign) = found.into_iter().zip(POD_SIGNS).find_map(|(found, sign)| Some((found?, sign)))?;
    Some(inference(sign.id, sign.certainty, sign.what.phrase(), vec![span]))
}

/// Kinds that only one distribution has.
fn by_kinds(cluster: &Cluster) -> Option<Inference> {
    let kinds = ["clusteroperator", "clusterversion", "clusterresourcequota", "machineconfigpool"];
    let found = cluster.others.iter().find(|(id, _)| {
        let name = id.kind.plural().to_ascii_lowercase();
        kinds.iter().any(|kind| name.starts_with(kind))
    });
    let span = *found?.1.sightings.first()?;
    let sign = phrase!("OpenShift-specific resource kinds", "存在只有 OpenShift 才有的资源类型");
    Some(inference("openshift", Certainty::Certain, sign, vec![span]))
}

/// From the programs in the text, typed or recognised by their output.
fn by_programs(cluster: &Cluster) -> Option<Inference> {
    let mut programs: Vec<(&str, Span)> = cluster.programs.iter().map(|it| (it.value.as_str(), it.span)).collect();
    programs.order();
    programs.into_iter().find_map(|(program, span)| {
        let (_, id) = PROGRAMS.iter().find(|(name, _)| *name == program)?;
        let sign = phrase!("the input runs its `{program}` command", "运行了属于它的程序 `{program}`", program = program);
        Some(inference(id, Certainty::Inferred, sign, vec![span]))
    })
}

/// From what a host shows: its units, the tags of its journal, and the paths in commands and messages.
fn by_host_text(cluster: &Cluster) -> Option<Inference> {
    let units = cluster.observations.units.iter().filter_map(|unit| Some((unit.name.as_str(), unit.lines().next()?)));
    let tags = cluster.log_texts.iter().filter_map(|log| Some((log.program.as_deref()?, log.span)));
    let of_hosts = || cluster.logs.iter().filter(|fact| fact.namespace.is_none());
    let tags = tags.chain(of_hosts().filter_map(|fact| Some((fact.program.as_deref()?, fact.span))));
    let commands = cluster.provenance.origins.iter().map(|origin| (origin.command.as_str(), origin.start));
    let texts = units.chain(tags).chain(commands).chain(of_hosts().map(|fact| (fact.message.as_str(), fact.last_span)));
    let traces = texts.filter_map(|(text, span)| {
        let by_name = ["k3s", "rke2", "k0s"].into_iter().find(|name| *name == text).map(|name| (name, name));
        Some((by_name.or_else(|| PATHS.iter().copied().find(|(trace, _)| text.contains(trace)))?, span))
    });
    let ((trace, id), span) = traces.min()?;
    let sign =
        phrase!("the input contains `{trace}`, which is specific to this distribution", "文本中出现了它独有的 `{trace}`", trace = trace);
    Some(inference(id, Certainty::Likely, sign, vec![span]))
}

/// kubeadm's layout: the API server is a static pod named after its node.
fn by_layout(cluster: &Cluster) -> Option<Inference> {
    let is_static = |pod: &&Pod| pod.component.as_ref().is_some_and(|it| it.placement == Placement::Static);
    let span = *cluster.pods_of(Role::ApiServer).find(is_static)?.sightings.first()?;
    let sign = phrase!(
        "the control plane runs as static pods named after their nodes, which is the kubeadm layout",
        "控制平面以静态 Pod 运行并按节点命名，这是 kubeadm 的布局"
    );
    Some(inference("kubeadm", Certainty::Likely, sign, vec![span]))
}
