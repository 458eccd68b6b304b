//! The owner of a log file, from its path: dumps, support bundles, must-gather, Insights, log folders of nodes.

use porthole_base::strings::is_generated;

/// The owner of a log, according to its path.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct OfPath<'a> {
    /// Whether the path alone proves that the file is a log. Otherwise the content decides as well.
    pub is_certain: bool,
    /// The pod's namespace.
    pub namespace: Option<&'a str>,
    /// The pod; for the log of a service, the node.
    pub name: Option<&'a str>,
    /// The container or service.
    pub program: Option<&'a str>,
}

/// The owner of a log according to its path; `None` if the path does not look like that of a log.
pub(crate) fn of_path(path: &str) -> Option<OfPath<'_>> {
    // A cheap test first, because this runs for every unrecognised line.
    if !path.contains("log") && !path.contains("journald") {
        return None;
    }
    let parts: Vec<&str> = path.split(['/', '\\']).collect();
    let (file, folders) = parts.split_last()?;
    let at = |at: usize| folders.get(at).copied();
    let position = |name: &str| folders.iter().rposition(|part| *part == name);
    let is_log = has_extension(file, "log");
    let pod = |namespace, name, program| Some(OfPath { is_certain: true, namespace, name, program });
    let service = |name, program| Some(OfPath { is_certain: true, namespace: None, name, program });

    // A dump: NAMESPACE/POD/logs.txt. Its lines name pod and container. Elsewhere, a file of that name is the user's own.
    if *file == "logs.txt" {
        return Some(OfPath::default());
    }
    // On a node: pods/NAMESPACE_POD_UID/CONTAINER/0.log; Rancher copies these folders to podlogs.
    let on_node = position("pods").or_else(|| position("podlogs")).and_then(|begin| Some((begin, at(begin + 1)?.split_once('_')?)));
    if let Some((begin, (namespace, rest))) = on_node.filter(|_| is_log) {
        return pod(Some(namespace), rest.split('_').next(), at(begin + 2));
    }
    // Docker's container name: k8s_CONTAINER_POD_NAMESPACE_UID_0.
    if let ["k8s", container, name, namespace, _, _] = file.split('_').collect::<Vec<_>>().as_slice() {
        return pod(Some(namespace), Some(name), Some(container));
    }
    // Sonobuoy: podlogs/NAMESPACE/POD/logs/CONTAINER.txt. Rancher: podlogs/NAMESPACE-POD.
    if let Some(begin) = position("podlogs") {
        return match folders.get(begin + 1..).unwrap_or_default() {
            [namespace, pod_name, ..] => pod(Some(namespace), Some(pod_name), Some(stem(file))),
            [pod_name] => pod(None, Some(pod_name), Some(stem(file))),
            [] => {
                let name = stem(file);
                let end = name.find(SYSTEM).map(|at| at + SYSTEM.len());
                let (namespace, own) = end.and_then(|end| name.split_at_checked(end)).unwrap_or(("", name));
                pod(namespace.strip_suffix('-'), Some(own), None)
            }
        };
    }
    if (position("journald").is_some() || folders.last() == Some(&"containerlogs")) && !file.contains('.') {
        return service(None, Some(file));
    }
    if !is_log {
        return None;
    }
    // Troubleshoot: pods/logs/NAMESPACE/POD/CONTAINER.log. Longhorn and Harvester: logs/NAMESPACE/POD/CONTAINER.log. Istio: proxies/… and
    // istio/….
    if let [.., of, namespace, name] = folders
        && matches!(*of, "logs" | "proxies" | "istio")
        && !name.bytes().all(|byte| byte.is_ascii_digit())
    {
        return pod(Some(namespace), Some(name), Some(stem(file)));
    }
    if let Some(begin) = position("pods").filter(|begin| folders.len() > begin + 1) {
        // must-gather: namespaces/NAMESPACE/pods/POD/CONTAINER/CONTAINER/logs/current.log; Insights puts `containers/` before it.
        let container = at(begin + 2 + usize::from(at(begin + 2) == Some("containers"))).filter(|it| *it != "logs");
        return pod(begin.checked_sub(1).and_then(at), at(begin + 1), container);
    }
    // Insights: config/pod/NAMESPACE/logs/POD/errors.log.
    if let Some(begin) = position("pod").filter(|begin| at(begin + 2) == Some("logs")) {
        return pod(at(begin + 1), at(begin + 3), None);
    }
    let name = stem(file);
    // On a node: containers/POD_NAMESPACE_CONTAINER-ID.log. MetalLB and OpenShift's end-to-end tests: NAMESPACE_POD_pods_logs.log.
    match name.split('_').collect::<Vec<_>>().as_slice() {
        [namespace, name, "pods", "logs"] => return pod(Some(namespace), Some(name), None),
        [name, namespace, container]
            if container.rsplit('-').next().is_some_and(|id| id.len() == ID || folders.last() == Some(&"containers")) =>
        {
            return pod(Some(namespace), Some(name), container.rsplit_once('-').map(|(container, _)| container));
        }
        _ => {}
    }
    let program = name.strip_suffix("_service").unwrap_or(name);
    let known = matches!(program, "kubelet" | "containerd" | "crio" | "docker" | "journal" | "etcd" | "k3s" | "rke2-server" | "rke2-agent");
    if known {
        // kind and must-gather put a service's log into the folder of its node, Harvester into the node's archive.
        let node = match folders {
            [.., archive, "logs"] => archive.strip_suffix(".zip"),
            _ => folders.last().copied().filter(|it| position("host_service_logs").is_none() && folders.len() > 1 && !it.contains("log")),
        };
        return service(node, Some(program).filter(|it| *it != "journal"));
    }
    // Insights: node/logs/NODE.log.
    if let [.., "node", "logs"] = folders {
        return service(Some(name), Some("kubelet"));
    }
    // Cilium: logs-POD-CONTAINER-DATE-TIME.log, all in one folder.
    let cilium = name.strip_prefix("logs-").filter(|rest| generated(rest).is_some());
    Some(OfPath { is_certain: cilium.is_some(), name: generated(cilium.unwrap_or(name)), ..OfPath::default() })
}

/// Endings of most namespaces from which Rancher's collector takes pods.
const SYSTEM: &str = "-system-";
/// The length of a container id.
const ID: usize = 64;

/// A name up to the five random characters that the API server appends to generated names: `web-7d9b774848-ml9x9` in
/// `web-7d9b774848-ml9x9-nginx-2026`.
fn generated(name: &str) -> Option<&str> {
    let mut end = 0;
    for part in name.split('-') {
        if end > 0 && is_generated(part, 5..=5) {
            return name.get(..end + part.len());
        }
        end += part.len() + 1;
    }
    None
}

/// The file name without its extension and without the suffix for the previous container.
fn stem(file: &str) -> &str {
    let name = file.split_once(".log").or_else(|| file.split_once(".txt")).map_or(file, |(name, _)| name);
    name.strip_suffix("-previous").or_else(|| name.strip_suffix("-prev")).unwrap_or(name)
}

/// Whether a file has an extension, perhaps followed by a number: `kubelet.log.1`.
fn has_extension(file: &str, extension: &str) -> bool {
    let bare = file.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
    file.rsplit('.').next() == Some(extension) || bare.len() < file.len() && bare.rsplit('.').next() == Some(extension)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn namespaces_pods_and_containers_of_known_layouts() {
        for (path, namespace, name, program) in [
            ("bundle/cluster-resources/pods/logs/velero/velero-1-x/velero-previous.log", "velero", "velero-1-x", "velero"),
            ("mg/namespaces/openshift-etcd/pods/etcd-0/etcd/etcd/logs/current.log", "openshift-etcd", "etcd-0", "etcd"),
            ("a/conditional/namespaces/mon/pods/alert-0/containers/alert/logs/last-50-lines.log", "mon", "alert-0", "alert"),
            ("a/config/pod/openshift-dns/logs/dns-default-1/errors.log", "openshift-dns", "dns-default-1", ""),
            ("kind/node-1/pods/kube-system_kube-proxy-x_0a1b/kube-proxy/0.log", "kube-system", "kube-proxy-x", "kube-proxy"),
            ("var/log/containers/web-1_shop_app-0123abcd.log", "shop", "web-1", "app"),
            ("podlogs/kube-system/coredns-1/logs/coredns.txt", "kube-system", "coredns-1", "coredns"),
            ("rke2/podlogs/etcd-node-1", "", "etcd-node-1", ""),
            ("rke2/podlogs/kube-system-etcd-node-1-previous", "kube-system", "etcd-node-1", ""),
            ("k3s/podlogs/cattle-system_rancher-x_0a1b/rancher/0.log", "cattle-system", "rancher-x", "rancher"),
            ("k8s/podlogs/k8s_coredns_coredns-1_kube-system_0a1b_0", "kube-system", "coredns-1", "coredns"),
            ("k8s/containerlogs/kubelet", "", "", "kubelet"),
            ("bundle/logs/shop/db-0/postgres.log", "shop", "db-0", "postgres"),
            ("bug-report/istio/istio-system/istiod-1/discovery.log", "istio-system", "istiod-1", "discovery"),
            ("bug-report/proxies/shop/web-1/istio-proxy.log", "shop", "web-1", "istio-proxy"),
            ("dump/metallb-system_speaker-1_pods_logs.log", "metallb-system", "speaker-1", ""),
            ("logs-web-7d9b774848-ml9x9-nginx-20260110-185842-prev.log", "", "web-7d9b774848-ml9x9", ""),
            ("sb/nodes/node-1.zip/logs/kubelet.log", "", "node-1", "kubelet"),
            ("kind/node-1/kubelet.log", "", "node-1", "kubelet"),
            ("kind/node-1/journal.log", "", "node-1", ""),
            ("mg/host_service_logs/masters/kubelet_service.log", "", "", "kubelet"),
            ("a/config/node/logs/ip-10-0-1-2.log", "", "ip-10-0-1-2", "kubelet"),
            ("rke2/journald/rke2-server", "", "", "rke2-server"),
        ] {
            let it = of_path(path).unwrap_or_else(|| panic!("{path}"));
            let found = (it.namespace.unwrap_or_default(), it.name.unwrap_or_default(), it.program.unwrap_or_default());
            assert_eq!((it.is_certain, found), (true, (namespace, name, program)), "{path}");
        }
    }

    #[test]
    fn other_files_are_not_taken_for_logs() {
        for path in ["app.log", "kern.log.1", "logs.txt", "dump/kube-system/etcd-cp-1/logs.txt"] {
            assert_eq!(of_path(path), Some(OfPath::default()), "{path}");
        }
        let named = of_path("web-7d9b774848-ml9x9.log").unwrap();
        assert_eq!((named.is_certain, named.name), (false, Some("web-7d9b774848-ml9x9")));
        for path in ["pods.txt", "mg/namespaces/x/pods/a/a.yaml", "catalog", "paste", "", "logs/pods.txt"] {
            assert_eq!(of_path(path), None, "{path}");
        }
    }
}
