//! Recognises the product of a pod by its namespace, name and images. Looks at no other pod.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::strings::{has_random_end, without_generated, without_ordinal};

use crate::application::is_system_namespace;
use crate::component::{Certainty, Placement, Recognised, Role};
use crate::pod::Pod;
use crate::product::Product;
use crate::products;
use crate::records::record;

/// Namespaces of the control plane's static pods: kubeadm and similar installers, and `OpenShift`.
const CONTROL_PLANE_NAMESPACES: &[&str] =
    &["kube-system", "openshift-etcd", "openshift-kube-apiserver", "openshift-kube-controller-manager", "openshift-kube-scheduler"];
/// Words for the workloads of add-ons, which applications seldom use.
const ADD_ON_WORDS: [&str; 7] = ["operator", "controller", "manager", "webhook", "agent", "node", "ds"];

/// Words that applications use too. A name made only of these and of [`ADD_ON_WORDS`] is not distinctive.
#[rustfmt::skip]
const ORDINARY_WORDS: &[&str] = &[
    "api", "approver", "audit", "auto", "autoscaler", "automation", "backend", "catalog", "check", "cloud", "cluster", "community", "config",
    "credential", "csi", "daemon", "dashboard", "default", "discovery", "dns", "edge", "entity", "event", "exporter", "feature", "fleet", "health",
    "helper", "http", "image", "local", "logging", "machine", "metrics", "monitoring", "network", "package", "plugin", "policy", "provisioner",
    "proxy", "pruner", "reporter", "revision", "route", "router", "scraper", "server", "service", "snapshot", "source", "stack", "storage",
    "system", "target", "trust", "upgrade", "validation", "vector", "vm", "volume", "workflow",
];
/// The name of a Helm release seldom has more words.
const MAX_RELEASE_WORDS: usize = 3;

/// The catalogue's product for a pod.
///
/// The name decides first (the longest prefix wins), then a namespace that belongs to a product, then the first image. Each of these
/// needs a second sign where another workload could have it by chance. A name that nothing confirms yields to the image, and to a part of
/// the namespace's product. Static pods are recognised only in the control plane's namespaces, or if the namespace is unknown.
pub(crate) fn recognise(namespace: Option<&str>, pod_name: &str, images: &[&str]) -> Option<Recognised> {
    let (of_image, of_namespace) = (|| by_image(pod_name, images), || by_namespace(namespace, pod_name, images));
    match by_name(namespace, pod_name, images) {
        Some(named) if named.certainty == Certainty::Certain || named.placement == Placement::Static => Some(named),
        Some(named) => of_image().or_else(|| of_namespace().filter(|own| is_part_of(own, pod_name))).or(Some(named)),
        None => of_namespace().or_else(of_image).or_else(|| after_release(namespace, pod_name, images)),
    }
}

/// Like [`recognise`], for a pod. Its recommended label outweighs a name that nothing confirms, but not a known image.
pub(crate) fn recognise_pod(pod: &Pod, name: &str) -> Option<Recognised> {
    let images = images_of(pod);
    let found = recognise(pod.id.namespace.as_deref(), name, &images);
    let labelled = pod.labels.get("app.kubernetes.io/name").and_then(|label| products::product(label));
    let Some(product) = labelled.filter(|product| product.placement != Placement::Static) else { return found };
    let is_settled = found.as_ref().is_some_and(|own| own.certainty == Certainty::Certain || own.product == product.id);
    if is_settled || by_image(name, &images).is_some() {
        return found;
    }
    let sign = phrase!("it has the label `app.kubernetes.io/name={id}`", "带有标签 `app.kubernetes.io/name={id}`", id = product.id);
    Some(recognised(product, Certainty::Likely, sign))
}

fn is_part_of(whole: &Recognised, pod_name: &str) -> bool {
    record(&whole.product).and_then(|record| record.part_in(pod_name)).is_some_and(|(_, words)| pod_name.starts_with(words))
}

/// The images of a pod, without those of its init containers.
pub fn images_of(pod: &Pod) -> Vec<&str> {
    pod.containers
        .iter()
        .filter(|container| !container.init)
        .filter_map(|container| Some(container.image.as_ref()?.value.as_str()))
        .collect()
}

fn by_name(namespace: Option<&str>, pod_name: &str, images: &[&str]) -> Option<Recognised> {
    let mut found = products::by_pod_name(pod_name);
    // If the namespace is unknown, `etcd-0` is a pod of an application's StatefulSet, not the member on a node called `0`.
    let ordinal = |prefix: &str| {
        let rest = pod_name.get(prefix.len() + 1..).unwrap_or_default();
        namespace.is_none() && !rest.is_empty() && rest.bytes().all(|it| it.is_ascii_digit())
    };
    let (product, prefix) =
        found.find(|(product, prefix)| may_live_in(product, namespace) && !(product.placement == Placement::Static && ordinal(prefix)))?;
    let confirmed = namespace == Some("kube-system")
        || owns(product, namespace)
        || (product.placement == Placement::Static && namespace.is_some())
        || images.iter().any(|image| product.images.contains(&base_name(image)));
    if !confirmed && let Some(owner) = rival_in(namespace, product, prefix) {
        return Some(owner);
    }
    if !confirmed && product.placement != Placement::Static && !has_second_sign(product, prefix, namespace, pod_name) {
        return None;
    }
    let certainty = if confirmed { Certainty::Certain } else { Certainty::Likely };
    Some(recognised(product, certainty, phrase!("its name starts with `{prefix}`", "名称以 `{prefix}` 开头", prefix = prefix)))
}

/// The product that owns the namespace, if it does the same job and the prefix says nothing about the other one: any storage driver
/// could call its pods `csi-plugin`.
fn rival_in(namespace: Option<&str>, product: &Product, prefix: &str) -> Option<Recognised> {
    let owner = products::by_namespace(namespace?).filter(|owner| owner.role == product.role)?;
    let is_anonymous = is_ordinary(prefix) && !product.id.starts_with(prefix.split('-').next()?);
    is_anonymous.then_some(owner_of(namespace?, owner))
}

fn is_ordinary(prefix: &str) -> bool {
    prefix.split('-').all(|word| ORDINARY_WORDS.contains(&word) || ADD_ON_WORDS.contains(&word))
}

/// Helm puts the name of a release before that of its chart: `edge-ingress-nginx-controller`. The rest must be a product's whole name of
/// several words. What every node or pod depends on is never guessed this way, because rules would blame it for the faults of others.
fn after_release(namespace: Option<&str>, pod_name: &str, images: &[&str]) -> Option<Recognised> {
    let workload = without_ordinal(pod_name).unwrap_or_else(|| without_generated(pod_name, true));
    let rests = workload.match_indices('-').take(MAX_RELEASE_WORDS).filter_map(|(at, _)| workload.get(at + 1..));
    for rest in rests.filter(|rest| rest.contains('-')) {
        let Some((product, prefix)) = products::by_pod_name(rest).next() else { continue };
        let is_vital = product.role.is_core() || matches!(product.role, Role::Cni | Role::KubeProxy | Role::Dns);
        let is_distinctive = prefix.contains('-') && (!is_ordinary(prefix) || namespace.is_some_and(is_system_namespace));
        let is_whole = rest.get(prefix.len()..).unwrap_or_default().split('-').all(|word| word.is_empty() || ADD_ON_WORDS.contains(&word));
        let has_other_image = images.first().is_some_and(|image| !product.images.contains(&base_name(image)) && !mentions(image, product));
        if is_distinctive && is_whole && !is_vital && !has_other_image && product.placement != Placement::Static {
            let sign = phrase!("its name contains `{prefix}`", "名称中含有 `{prefix}`", prefix = prefix);
            return Some(recognised(product, Certainty::Likely, sign));
        }
    }
    None
}

/// Whether more than the first word of a name points at a product.
fn has_second_sign(product: &Product, prefix: &str, namespace: Option<&str>, pod_name: &str) -> bool {
    let workload = without_ordinal(pod_name).unwrap_or_else(|| without_generated(pod_name, true));
    let rest = workload.get(prefix.len()..).unwrap_or_default();
    let is_of_daemon_set = has_random_end(pod_name) && pod_name.rsplit_once('-').is_some_and(|(owner, _)| owner == workload);
    let is_for_add_ons = |namespace: &str| is_system_namespace(namespace) || namespace.ends_with("-system") || mentions(namespace, product);
    prefix.contains('-')
        || rest
            .split('-')
            .take_while(|word| !word.contains(|c: char| c.is_ascii_digit()))
            .all(|word| word.is_empty() || ADD_ON_WORDS.contains(&word))
        || product.placement == Placement::PerNode && is_of_daemon_set
        || mentions(rest, product)
        || has_part(product, pod_name)
        || namespace.is_some_and(|namespace| is_for_add_ons(namespace) || namespace.eq_ignore_ascii_case(&format!("{:?}", product.role)))
}

fn has_part(product: &Product, pod_name: &str) -> bool {
    record(product.id).is_some_and(|record| record.part_in(pod_name).is_some())
}

/// Whether a name or an image reference contains the first word of one of a product's names.
fn mentions(text: &str, product: &Product) -> bool {
    let first_words = [product.id].into_iter().chain(product.prefixes.iter().copied()).filter_map(|name| name.split('-').next());
    first_words.filter(|first| *first != "kube").any(|first| text.split(['-', '/', '.', ':']).any(|word| word == first))
}

fn by_namespace(namespace: Option<&str>, pod_name: &str, images: &[&str]) -> Option<Recognised> {
    let namespace = namespace?;
    let product = products::by_namespace(namespace)?;
    let has_image = images.first().is_some_and(|image| product.images.contains(&base_name(image)) || mentions(image, product));
    let mut words = without_generated(pod_name, true).split('-');
    let is_named_after_it = words.all(|word| ADD_ON_WORDS.contains(&word) || namespace.split('-').any(|own| own == word));
    if !has_image && !is_named_after_it && !has_part(product, pod_name) && !mentions(pod_name, product) {
        return None;
    }
    Some(owner_of(namespace, product))
}

fn owner_of(namespace: &str, product: &Product) -> Recognised {
    let sign = phrase!(
        "its namespace `{namespace}` belongs to {name}",
        "所在命名空间 `{namespace}` 属于 {name}",
        namespace = namespace,
        name = product.name
    );
    recognised(product, Certainty::Likely, sign)
}

/// Beside an unknown image, a known one may be a sidecar's, even if it comes first.
fn by_image(pod_name: &str, images: &[&str]) -> Option<Recognised> {
    let (first, others) = images.split_first()?;
    let image = base_name(first);
    let product = products::by_image(image)?;
    let is_known = |other: &&str| products::by_image(base_name(other)).is_some() || mentions(other, product);
    if !others.iter().all(is_known) && !mentions(pod_name, product) {
        return None;
    }
    Some(recognised(product, Certainty::Likely, phrase!("its image is `{image}`", "镜像是 `{image}`", image = image)))
}

fn recognised(product: &Product, certainty: Certainty, sign: Phrase) -> Recognised {
    Recognised { product: product.id.to_owned(), role: product.role, placement: product.placement, certainty, sign }
}

fn may_live_in(product: &Product, namespace: Option<&str>) -> bool {
    product.placement != Placement::Static || namespace.is_none_or(|namespace| CONTROL_PLANE_NAMESPACES.contains(&namespace))
}

fn owns(product: &Product, namespace: Option<&str>) -> bool {
    namespace.is_some_and(|namespace| product.namespaces.contains(&namespace))
}

/// The last path part of an image reference, without tag and digest.
pub fn base_name(image: &str) -> &str {
    let path = image.split('@').next().unwrap_or_default();
    let last = path.rsplit('/').next().unwrap_or_default();
    last.split(':').next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summary(namespace: Option<&str>, pod: &str, images: &[&str]) -> Option<(String, Role, Certainty)> {
        recognise(namespace, pod, images).map(|it| (it.product, it.role, it.certainty))
    }

    fn product_of(namespace: &str, pod: &str) -> Option<String> {
        summary(Some(namespace), pod, &[]).map(|it| it.0)
    }

    #[test]
    fn the_pods_of_a_control_plane_and_its_add_ons() {
        for (pod, product) in [
            ("cadvisor-9jp79", "cadvisor"),
            ("coredns-558698fb9f-6n4mq", "coredns"),
            ("etcd-cp-00002-294e", "etcd"),
            ("kube-apiserver-cp-00002-294e", "kube-apiserver"),
            ("kube-controller-manager-cp-00002-294e", "kube-controller-manager"),
            ("kube-proxy-6nkbl", "kube-proxy"),
            ("kube-scheduler-cp-00002-294e", "kube-scheduler"),
            ("metrics-server-7759b56654-blhq2", "metrics-server"),
            ("open-local-agent-5nqpw", "open-local"),
            ("open-local-controller-6d4f6ff9d7-pxdqd", "open-local-controller"),
            ("open-local-scheduler-extender-6976f89876-cdpw9", "open-local-scheduler-extender"),
            ("tigera-operator-6bbdd8d949-z4lll", "tigera-operator"),
        ] {
            let got = summary(Some("kube-system"), pod, &[]);
            assert_eq!(got.as_ref().map(|it| it.0.as_str()), Some(product), "{pod}");
            assert_eq!(got.map(|it| it.2), Some(Certainty::Certain), "{pod}");
        }
        let operator = products::product("tigera-operator");
        assert_eq!(operator.map(|it| (it.role, it.cni)), Some((Role::CniController, Some("calico"))));
    }

    #[test]
    fn only_the_cluster_s_own_etcd_is_etcd() {
        assert_eq!(product_of("shop", "etcd-0"), None);
        assert_eq!(summary(None, "etcd-0", &[]), None);
        assert_eq!(product_of("shop", "etcd-operator-7d9c4b6f9-abcde").as_deref(), Some("etcd-operator"));
        assert_eq!(product_of("kube-system", "etcd-operator-7d9c4b6f9-abcde").as_deref(), Some("etcd-operator"));
        assert_eq!(summary(Some("shop"), "store-0", &["quay.example/coreos/etcd:v3.5.9"]), None);
        assert_eq!(summary(None, "etcd-cp-1", &[]), Some(("etcd".to_owned(), Role::Etcd, Certainty::Likely)));
        assert_eq!(product_of("openshift-etcd", "etcd-master-0").as_deref(), Some("etcd"));
        assert_eq!(product_of("openshift-etcd", "etcd-guard-master-0").as_deref(), Some("openshift-guard"));
        assert_eq!(product_of("shop", "kube-apiserver-cp-1"), None);
    }

    #[test]
    fn agents_and_their_controllers_differ() {
        for (pod, product, role) in [
            ("calico-node-x7k2p", "calico", Role::Cni),
            ("calico-kube-controllers-5b9c8b4c8f-x7k2p", "calico-kube-controllers", Role::CniController),
            ("cilium-x7k2p", "cilium", Role::Cni),
            ("cilium-operator-5b9c8b4c8f-x7k2p", "cilium-operator", Role::CniController),
            ("kube-flannel-ds-x7k2p", "flannel", Role::Cni),
            ("prometheus-adapter-5b9c8b4c8f-x7k2p", "prometheus-adapter", Role::Metrics),
            ("prometheus-k8s-0", "prometheus", Role::Monitoring),
            ("kube-vip-cp-1", "kube-vip", Role::LoadBalancer),
        ] {
            assert_eq!(summary(Some("kube-system"), pod, &[]).map(|it| (it.0, it.1)), Some((product.to_owned(), role)), "{pod}");
        }
    }

    #[test]
    fn a_dedicated_namespace_identifies_a_product() {
        assert_eq!(product_of("metallb-system", "speaker-x7k2p").as_deref(), Some("metallb"));
        assert_eq!(product_of("calico-system", "calico-node-x7k2p").as_deref(), Some("calico"));
        assert_eq!(product_of("istio-system", "grafana-5b9c8b4c8f-x7k2p").as_deref(), Some("grafana"));
        assert_eq!(product_of("shop", "speaker-x7k2p"), None);
    }

    #[test]
    fn users_applications_are_not_products() {
        for pod in
            ["vault-ui-0", "loki-fan-page-0", "jenkins-demo-6b9f", "kube-proxying-x", "etcdish-0", "web-0", "minio-backup-0", "sdnx-1"]
        {
            assert_eq!(product_of("shop", pod), None, "{pod}");
        }
    }

    #[test]
    fn a_release_hides_no_distinctive_name() {
        for (namespace, workload, image, product) in [
            ("platform", "edge-ingress-nginx-controller", None, Some("ingress-nginx")),
            ("platform", "eu-prod-cert-manager-webhook", None, Some("cert-manager")),
            ("platform", "prod-kube-state-metrics", None, Some("kube-state-metrics")),
            ("platform", "prod-external-dns", None, Some("external-dns")),
            ("kube-system", "prod-metrics-server", None, Some("metrics-server")),
            ("shop", "game-metrics-server", None, None),
            ("shop", "order-workflow-controller", None, None),
            ("shop", "photo-storage-provisioner", None, None),
            ("shop", "parts-catalog-operator", None, None),
            ("shop", "news-source-controller", None, None),
            ("shop", "billing-aws-node", None, None),
            ("shop", "my-cert-manager-docs", None, None),
            ("shop", "our-grafana", None, None),
            ("shop", "gift-cert-manager", Some("shop/vouchers:2"), None),
        ] {
            let found = summary(Some(namespace), &format!("{workload}-5b9c8b4c8f-x7k2p"), image.as_slice());
            assert_eq!(found.map(|(id, ..)| id).as_deref(), product, "{workload}");
        }
    }

    #[test]
    fn an_image_identifies_a_product() {
        let got = summary(Some("shop"), "infra-abc", &["registry.example:5000/ingress-nginx/nginx-ingress-controller:v1.9@sha256:00"]);
        assert_eq!(got, Some(("ingress-nginx".to_owned(), Role::Ingress, Certainty::Likely)));
        assert_eq!(summary(Some("shop"), "grafana-0", &["grafana/grafana"]).map(|it| it.2), Some(Certainty::Certain));
        assert_eq!(summary(Some("shop"), "grafana-0", &[]).map(|it| it.2), Some(Certainty::Likely));
    }
}
