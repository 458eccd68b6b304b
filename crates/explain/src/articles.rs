//! Looks up articles by id, name or product. Each is a YAML file in the folder `articles`, checked and embedded by `build.rs`.

use porthole_base::kind::Kind;
use porthole_model::component::Role;
use porthole_model::products::product;

use crate::article::Article;

// `ARTICLES`, and `OTHER_NAMES` with the synonyms for each id.
include!(concat!(env!("OUT_DIR"), "/articles.rs"));

/// The synonyms for an article.
pub(crate) fn other_names(id: &str) -> &'static [&'static str] {
    OTHER_NAMES.iter().find(|(of, _)| *of == id).map_or(&[], |(_, names)| names)
}

/// Normalises a name, so that `static-pod`, `Static Pod` and `staticpod` are equal.
pub(super) fn plain(name: &str) -> String {
    name.chars().filter(|it| it.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// The article with this id.
pub fn article(id: &str) -> Option<&'static Article> {
    ARTICLES.iter().copied().find(|it| it.id == id)
}

/// The article with this name, in either language: its id, its name, another name, or a name that kubectl accepts for its kind.
pub(crate) fn named(name: &str) -> Option<&'static Article> {
    let own = |wanted: &str| {
        let is = |it: &str| plain(it) == wanted || plain(it.split(['(', '（']).next().unwrap_or_default()) == wanted;
        let other = |id: &str| other_names(id).iter().any(|it| is(it));
        ARTICLES.iter().copied().find(|it| is(it.id) || is(it.name.en()) || is(it.name.zh()) || other(it.id))
    };
    let name_only = plain(name);
    own(&name_only).or_else(|| own(&plain(Kind::parse(name).name()))).or_else(|| own(name_only.strip_suffix('s')?))
}

/// The article about a product: its own, that of the product it belongs to, or that of its role.
pub fn article_for(product_id: &str) -> Option<&'static Article> {
    article(product_id).or_else(|| article(whole(product_id)?)).or_else(|| article(of_role(product(product_id)?.role)))
}

/// The article that is about the product itself. That of its role can be wrong for it, except for a pod network.
pub fn article_about(product_id: &str) -> Option<&'static Article> {
    let is_network = product(product_id).is_some_and(|product| product.role == Role::Cni);
    article(product_id).or_else(|| article(whole(product_id).or(is_network.then_some("cni"))?))
}

/// The product whose article also covers this one.
fn whole(product_id: &str) -> Option<&'static str> {
    match product_id {
        "open-local-controller" | "open-local-scheduler-extender" => Some("open-local"),
        "openshift-dns" => Some("coredns"),
        "kubeproxy-windows" => Some("kube-proxy"),
        _ => None,
    }
}

/// The id of the general article about a role.
fn of_role(role: Role) -> &'static str {
    match role {
        Role::ApiServer => "kube-apiserver",
        Role::Etcd => "etcd",
        Role::ControllerManager => "kube-controller-manager",
        Role::Scheduler => "kube-scheduler",
        Role::CloudControllerManager => "cloud-controller-manager",
        Role::KubeProxy => "kube-proxy",
        Role::Cni => "cni",
        Role::CniController => "cni-controller",
        Role::Dns => "dns",
        Role::Metrics => "metrics",
        Role::Storage => "storage",
        Role::Ingress => "ingress",
        Role::LoadBalancer => "load-balancer",
        Role::Mesh => "mesh",
        Role::Monitoring => "monitoring",
        Role::Logging => "logging",
        Role::Delivery => "delivery",
        Role::Security => "security",
        Role::Autoscaling => "autoscaling",
        Role::Management => "management",
        Role::AddOn => "add-on",
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use porthole_model::products;

    use super::*;
    use crate::prose;

    #[test]
    fn ids_are_unique_and_kebab_case() {
        let ids: BTreeSet<&str> = ARTICLES.iter().map(|it| it.id).collect();
        assert_eq!(ids.len(), ARTICLES.len());
        assert!(ids.iter().all(|id| id.chars().all(|c| c.is_ascii_lowercase() || c == '-')), "{ids:?}");
    }

    #[test]
    fn every_article_is_written_in_both_languages() {
        for it in ARTICLES {
            assert!(!it.name.en().is_empty() && !it.name.zh().is_empty(), "{}", it.id);
            for (part, text) in [("picture", it.picture), ("what", it.what), ("check", it.check), ("without", it.without)] {
                let what = format!("{} {part}", it.id);
                prose::check_sentences(&what, text.en(), text.zh());
                let sentences = text.zh().matches(['。', '？', '！']).count();
                assert!((1..=4).contains(&sentences), "{what}: {sentences} sentences");
            }
        }
    }

    #[test]
    fn every_article_is_found_by_its_names_in_both_languages() {
        for it in ARTICLES {
            for name in [it.id, it.name.en(), it.name.zh()] {
                assert_eq!(named(name).map(|it| it.id), Some(it.id), "{name}");
            }
        }
        for (id, names) in OTHER_NAMES {
            for name in *names {
                assert_eq!(named(name).map(|it| it.id), Some(*id), "{name}");
            }
        }
        for (name, id) in [
            ("pvc", "persistent-volume-claim"),
            ("statefulsets", "stateful-set"),
            ("Static Pods", "static-pod"),
            ("taints", "taint"),
            ("Pod 网络", "cni"),
            ("集群 DNS", "dns"),
            ("crashloopbackoff", "crash-loop-back-off"),
        ] {
            assert_eq!(named(name).map(|it| it.id), Some(id), "{name}");
        }
        assert_eq!(named(""), None);
        assert_eq!(named("no-such-thing"), None);
    }

    #[test]
    fn every_product_has_something_to_read() {
        for it in products::all_products() {
            assert!(article_for(it.id).is_some(), "{}", it.id);
        }
        assert_eq!(article_for("open-local-controller").map(|it| it.id), Some("open-local"));
        assert_eq!(article_for("antrea").map(|it| it.id), Some("cni"));
        assert_eq!(article_for("kubelet").map(|it| it.id), Some("kubelet"));
        assert_eq!(article_for("no-such-thing").map(|it| it.id), None);
    }
}
