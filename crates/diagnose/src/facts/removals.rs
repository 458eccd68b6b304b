//! Flags that a component no longer has, checked on 2026-12-24. A component exits immediately when given one. Source:
//! kubernetes/kubernetes#89069, #96216, #96345, #105424, #106859, #106907, #112120, #114017, #115840, #130162, #133779, #138002;
//! etcd-io/etcd CHANGELOG/CHANGELOG-3.6.md and CHANGELOG-3.7.md.

/// Component, its flags, and the first release without them.
const FLAGS: &[(&str, &str, &str)] = &[
    ("kube-apiserver", "basic-auth-file", "Kubernetes 1.19"),
    ("kube-apiserver", "insecure-bind-address insecure-port", "Kubernetes 1.24"),
    ("kube-apiserver", "logtostderr", "Kubernetes 1.26"),
    ("kube-apiserver", "cloud-config cloud-provider", "Kubernetes 1.33"),
    ("kube-controller-manager", "address port", "Kubernetes 1.24"),
    ("kube-controller-manager", "logtostderr", "Kubernetes 1.26"),
    ("kube-controller-manager", "pod-eviction-timeout", "Kubernetes 1.27"),
    ("kube-controller-manager", "concurrent-service-syncs", "Kubernetes 1.37"),
    ("kube-scheduler", "policy-config-file", "Kubernetes 1.23"),
    ("kube-scheduler", "address port", "Kubernetes 1.24"),
    ("kube-scheduler", "logtostderr", "Kubernetes 1.26"),
    ("kubelet", "network-plugin", "Kubernetes 1.24"),
    ("kubelet", "logtostderr", "Kubernetes 1.26"),
    ("kubelet", "container-runtime", "Kubernetes 1.27"),
    ("kubelet", "pod-infra-container-image", "Kubernetes 1.35"),
    ("etcd", "enable-v2", "etcd 3.6"),
    (
        "etcd",
        "experimental-compact-hash-check-enabled experimental-initial-corrupt-check experimental-watch-progress-notify-interval",
        "etcd 3.7",
    ),
];

/// The first release in which a component no longer has this flag, given without dashes: `Kubernetes 1.24`.
pub fn flag_removed(component: &str, flag: &str) -> Option<&'static str> {
    let found = FLAGS.iter().find(|(of, flags, _)| *of == component && flags.split(' ').any(|it| it == flag));
    found.map(|(.., release)| *release)
}
