//! The platform: version, pod network, runtime, distribution.

use std::borrow::Cow;
use std::collections::BTreeMap;

use porthole_base::phrase;
use porthole_base::span::{Seen, Span};

use crate::build::distribution::distribution;
use crate::cluster::{Cluster, Inference};
use crate::component::{Certainty, Role};
use crate::products::product;

pub(super) fn platform(cluster: &mut Cluster) {
    // The server's answer to `kubectl version` is the best evidence. Otherwise use images and kubelets.
    let reported = cluster.version.take().and_then(|it| Some(Seen::new(plain_version(&it.value)?, it.span)));
    cluster.version = reported.or_else(|| version(cluster));
    cluster.cni = cni(cluster);
    cluster.runtime = runtime(cluster);
    cluster.distribution = distribution(cluster);
    cluster.cni = cluster.cni.take().or_else(|| cni_of_distribution(cluster));
}

/// `v1.25.16-12+9253` → `v1.25.16`; `None` if it is not a version.
pub(crate) fn plain_version(text: &str) -> Option<String> {
    let digits = text.strip_prefix('v').unwrap_or(text);
    let plain: String = digits.chars().take_while(|c| c.is_ascii_digit() || *c == '.').collect();
    let parts: Vec<&str> = plain.trim_end_matches('.').split('.').collect();
    (parts.len() >= 2 && parts.iter().all(|part| !part.is_empty())).then(|| format!("v{}", parts.join(".")))
}

/// The image tag of a kube-apiserver, else the version of most kubelets.
fn version(cluster: &Cluster) -> Option<Seen<String>> {
    let mut tags =
        cluster.pods_of(Role::ApiServer).flat_map(|pod| &pod.containers).filter_map(|it| it.image.as_ref()).filter_map(|image| {
            let tag = image.value.rsplit('/').next()?.split('@').next()?.split_once(':')?.1;
            Some(Seen::new(plain_version(tag)?, image.span))
        });
    tags.next().or_else(|| {
        let kubelets = cluster
            .nodes
            .values()
            .filter_map(|node| node.version.as_ref())
            .filter_map(|it| Some((plain_version(&it.value)?.into(), it.span)));
        most_common(kubelets).map(|(value, spans)| Seen::new(value, spans.first().copied().unwrap_or_default()))
    })
}

fn cni(cluster: &Cluster) -> Option<Inference> {
    let signs = |role: Role| {
        let pods = cluster.pods_of(role);
        most_common(pods.filter_map(|pod| Some((product(&pod.component.as_ref()?.product)?.cni?.into(), *pod.sightings.first()?))))
    };
    if let Some((value, evidence)) = signs(Role::Cni) {
        let sign = phrase!("its pods are listed", "列表中有它的 Pod");
        return Some(Inference { value, certainty: Certainty::Certain, sign, evidence });
    }
    by_annotations(cluster).or_else(|| by_controller(cluster, signs(Role::CniController)?))
}

/// Annotations that network plugins add to nodes and pods.
const CNI_ANNOTATIONS: &[(&str, &str)] = &[
    ("flannel.alpha.coreos.com/", "flannel"),
    ("projectcalico.org/", "calico"),
    ("cni.projectcalico.org/", "calico"),
    ("network.cilium.io/", "cilium"),
    ("io.cilium.", "cilium"),
    ("k8s.ovn.org/", "ovn-kubernetes"),
    ("ovn.kubernetes.io/", "kube-ovn"),
    ("kube-router.io/", "kube-router"),
    ("node.antrea.io/", "antrea"),
];

fn by_annotations(cluster: &Cluster) -> Option<Inference> {
    let nodes = cluster.nodes.values().map(|node| (&node.annotations, node.sightings.first()));
    let pods = cluster.pods.values().map(|pod| (&pod.annotations, pod.sightings.first()));
    let found = nodes.chain(pods).filter_map(|(annotations, seen)| {
        let known = annotations.keys().find_map(|key| CNI_ANNOTATIONS.iter().find(|(begin, _)| key.starts_with(begin)));
        Some((known?.1.into(), *seen?))
    });
    let (value, evidence) = most_common(found)?;
    let sign = phrase!("nodes or pods have its annotations", "节点或 Pod 上有它的注解");
    Some(Inference { value, certainty: Certainty::Certain, sign, evidence })
}

/// k3s runs flannel in its own process by default, so no pod shows it.
fn cni_of_distribution(cluster: &Cluster) -> Option<Inference> {
    let distribution = cluster.distribution.as_ref().filter(|it| it.value == "k3s" && it.certainty == Certainty::Certain)?;
    if !cluster.scope.covers_all(&porthole_base::kind::Kind::Pod) {
        return None;
    }
    let sign = phrase!(
        "inferred: k3s embeds flannel by default, and no other network plugin is listed",
        "推断：除非另行配置，k3s 在自身进程内运行 flannel，并且列表中没有其他网络插件"
    );
    Some(Inference { value: "flannel".to_owned(), certainty: Certainty::Inferred, sign, evidence: distribution.evidence.clone() })
}

fn by_controller(cluster: &Cluster, (value, evidence): (String, Vec<Span>)) -> Option<Inference> {
    let controller = cluster
        .pods
        .values()
        .find(|pod| pod.sightings.first() == evidence.first())
        .map(|pod| pod.component.as_ref().map_or_default(|it| it.product.clone()));
    let controller = controller.unwrap_or_default();
    let sign = phrase!(
        "inferred from {controller}, which installs or manages it",
        "由 {controller} 推断得出：它负责安装或管理该网络插件",
        controller = controller
    );
    Some(Inference { value, certainty: Certainty::Inferred, sign, evidence })
}

fn runtime(cluster: &Cluster) -> Option<Inference> {
    let runtimes = cluster
        .nodes
        .values()
        .filter_map(|node| node.runtime.as_ref())
        .filter_map(|it| Some((it.value.split_once("://")?.0.into(), it.span)));
    if let Some((value, evidence)) = most_common(runtimes) {
        let sign = phrase!("shown in the CONTAINER-RUNTIME column", "CONTAINER-RUNTIME 列给出了答案");
        return Some(Inference { value, certainty: Certainty::Certain, sign, evidence });
    }
    let of_ids = cluster.pods.values().flat_map(|pod| &pod.containers).filter_map(|it| it.runtime.as_ref());
    let (value, evidence) = most_common(of_ids.map(|it| (it.value.as_str().into(), it.span)))?;
    let sign = phrase!("shown in the container IDs", "容器 ID 给出了答案");
    Some(Inference { value, certainty: Certainty::Certain, sign, evidence })
}

/// The most frequent value; among equals, the first.
fn most_common<'a>(values: impl Iterator<Item = (Cow<'a, str>, Span)>) -> Option<(String, Vec<Span>)> {
    let mut places: BTreeMap<Cow<'a, str>, Vec<Span>> = BTreeMap::new();
    for (value, span) in values {
        places.entry(value).or_default().push(span);
    }
    let (value, spans) = places.into_iter().rev().max_by_key(|(_, spans)| spans.len())?;
    Some((value.into_owned(), spans))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_lose_their_vendor_suffix() {
        for (text, plain) in [
            ("v1.25.16-12+92530656e308a8", Some("v1.25.16")),
            ("v1.30.4+k3s1", Some("v1.30.4")),
            ("v1.33", Some("v1.33")),
            ("latest", None),
            ("v2", None),
        ] {
            assert_eq!(plain_version(text).as_deref(), plain, "{text}");
        }
    }
}
