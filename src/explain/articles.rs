//! The articles, one per file, and their lookup by id, name or product.

use crate::base::kind::Kind;
use crate::explain::article::Article;
use crate::model::component::Role;
use crate::model::products::product;

/// Declares the module of each article and adds the article to the list.
macro_rules! articles {
    ($($module:ident),* $(,)?) => {
        $(mod $module;)*

        /// Every article.
        pub const ARTICLES: &[&Article] = &[$(&$module::ARTICLE),*];
    };
}

articles! {
    add_on,
    admission_webhook,
    autoscaling,
    cadvisor,
    calico,
    cilium,
    cloud_controller_manager,
    cni,
    cni_controller,
    config_map,
    container_runtime,
    control_plane_node,
    coredns,
    crash_loop_back_off,
    cron_job,
    daemon_set,
    delivery,
    deployment,
    dns,
    etcd,
    evicted,
    flannel,
    horizontal_pod_autoscaler,
    image_pull_back_off,
    ingress,
    job,
    kube_apiserver,
    kube_controller_manager,
    kube_proxy,
    kube_scheduler,
    kubectl,
    kubelet,
    label,
    load_balancer,
    load_balancer_endpoint,
    logging,
    management,
    mesh,
    metrics,
    metrics_server,
    monitoring,
    namespace,
    namespace_scope,
    network_policy,
    node,
    not_ready,
    oom_killed,
    open_local,
    pending,
    persistent_volume_claim,
    pod,
    pod_disruption_budget,
    probe,
    quorum,
    request,
    secret,
    security,
    service,
    service_account,
    stateful_set,
    static_pod,
    storage,
    taint,
    terminating,
    tigera_operator,
}

/// Synonyms for each article id in both languages, in addition to the article's own name and the names of its kind.
const OTHER_NAMES: &[(&str, &[&str])] = &[
    ("admission-webhook", &["webhook", "mutating webhook", "validating webhook"]),
    ("autoscaling", &["autoscaler", "自动扩缩", "自动扩缩容"]),
    ("cni", &["CNI plugin", "network plugin", "网络插件", "容器网络"]),
    ("config-map", &["配置映射"]),
    ("container-runtime", &["runtime", "containerd", "CRI-O", "Docker", "CRI", "运行时"]),
    ("control-plane-node", &["control plane", "master", "控制平面"]),
    ("cron-job", &["定时任务"]),
    ("daemon-set", &["守护进程集"]),
    ("evicted", &["eviction", "驱逐"]),
    ("horizontal-pod-autoscaler", &["水平自动扩缩", "Pod 水平自动扩缩"]),
    ("image-pull-back-off", &["ErrImagePull", "镜像拉取失败"]),
    ("kube-apiserver", &["API server", "API 服务器"]),
    ("kube-controller-manager", &["controller manager", "控制器管理器"]),
    ("kube-scheduler", &["scheduler", "调度器"]),
    ("label", &["selector", "label selector", "标签", "选择算符", "标签选择算符"]),
    ("load-balancer", &["负载均衡器"]),
    ("namespace", &["名字空间"]),
    ("network-policy", &["网络策略"]),
    ("not-ready", &["未就绪"]),
    ("oom-killed", &["OOM", "out of memory", "内存溢出"]),
    ("persistent-volume-claim", &["claim", "volume", "PersistentVolume", "StorageClass", "卷", "持久卷", "持久卷申领", "存储类"]),
    ("pod", &["容器组"]),
    ("pod-disruption-budget", &["disruption budget", "干扰预算", "Pod 干扰预算"]),
    ("probe", &["liveness probe", "readiness probe", "startup probe", "存活探针", "就绪探针", "启动探针"]),
    ("quorum", &["majority", "多数派"]),
    ("request", &["limit", "resources", "requests", "limits", "资源请求", "资源限制", "请求", "限制"]),
    ("service", &["endpoint", "Endpoints", "EndpointSlice", "服务", "端点"]),
    ("service-account", &["RBAC", "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding", "服务账号", "角色"]),
    ("stateful-set", &["有状态应用"]),
    ("static-pod", &["mirror Pod", "镜像 Pod"]),
    ("taint", &["toleration", "污点", "容忍度"]),
];

/// The synonyms for an article.
pub fn other_names(id: &str) -> &'static [&'static str] {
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
pub fn named(name: &str) -> Option<&'static Article> {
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

/// The product whose article also covers this one.
fn whole(product_id: &str) -> Option<&'static str> {
    match product_id {
        "open-local-controller" | "open-local-scheduler-extender" => Some("open-local"),
        "kube-dns" | "openshift-dns" => Some("coredns"),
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

    use super::*;
    use crate::explain::prose;
    use crate::model::products;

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
