//! The two ends of a fault for each family of rules and catalogue entries. A family is the first words of their ids.

use crate::diagnose::site::Site;

/// The part that fails, its target, and the families. `Site::Pod` stands for whichever program wrote the line.
pub(super) const FAMILIES: &[(Site, Option<Site>, &str)] = &[
    (
        Site::Kubectl,
        None,
        "kubeconfig kubectl kube-exec-plugin kube-auth-provider kube-oidc kustomize manifest-yaml manifest-file manifest-no-kind \
         manifest-nothing-to-apply",
    ),
    (
        Site::Kubectl,
        Some(Site::ApiServer),
        "apiserver-down kube-server kube-x509 kube-unauthorized kube-anonymous kube-forbidden-user kube-rejected-login \
         kube-proxy-forbids kube-client kubectl-unauthorized kubectl-version-skew kubectl-openapi skew-kubectl rbac-command-denied \
         scope-forbidden named-api-silent named-forbidden unknown-authority",
    ),
    (
        Site::ApiServer,
        None,
        "apiserver apiservice kube readyz priority-and-fairness manifest-refused manifest-api-removed manifest-field-unknown \
         manifest-unknown-field manifest-required-field manifest-string-expected manifest-wrong-type manifest-pod-security \
         manifest-exceeds-quota apply-conflict kube-server-no-resource",
    ),
    (Site::ApiServer, Some(Site::Etcd), "apiserver-etcd apiserver-request-timeout-etcd"),
    (
        Site::ApiServer,
        Some(Site::Service),
        "webhook kube-webhook-x509 kube-webhook-not-running kube-webhook-no-answer kube-webhook-failed apiservice-unavailable \
         apiserver-aggregated-api",
    ),
    (
        Site::ApiServer,
        Some(Site::Kubelet),
        "kubelet-not-reached kubelet-port-unreachable kubelet-refuses kubelet-no-serving-certificate konnectivity",
    ),
    (Site::Etcd, None, "etcd etcdctl"),
    (Site::Scheduler, None, "scheduler sched-no-event scheduling-gated"),
    (
        Site::Scheduler,
        Some(Site::Node),
        "sched no-node no-nodes-at-all nodes-full-of-pods nodes-cordoned taint anti-affinity affinity spread preemption \
         node-lacks-features hostport-conflict extended-resource-missing named-no-room named-taint",
    ),
    (
        Site::Scheduler,
        Some(Site::Storage),
        "claim-unbound claim-missing claim-being-deleted claim-lost-its-volume claim-of-ephemeral-volume claim-for-one-pod-only \
         no-volume-to-bind no-storage-left-on-nodes volume-on-other-node volume-binding-timeout sched-volume-node-affinity pvc-unbound",
    ),
    (
        Site::Controllers,
        None,
        "kcm ccm gc-cache-sync node-cidr-exhausted hpa cron namespace-terminating-stuck namespace-has namespace-discovery-failed \
         deploy-paused",
    ),
    (
        Site::Controllers,
        Some(Site::ApiServer),
        "quota-exceeded quota-requires-limits quota-used-up quota-wants-requests limitrange rs-failedcreate workload-pods podsecurity \
         serviceaccount-missing statefulset-claim-refused cron-job-refused",
    ),
    (Site::Controllers, Some(Site::Storage), "attach detach volume-multi-attach"),
    (
        Site::Node,
        None,
        "node kernel systemd conntrack-full filesystem-full clock-not-synchronised named-node-not-ready named-cordoned \
         pods-fail-on-one-node",
    ),
    (Site::Kubelet, None, "kubelet static-pod skew-kubelet node-evicts-pods node-reclaims node-image-gc cpu-manager-state"),
    (
        Site::Kubelet,
        Some(Site::ApiServer),
        "node-unknown-lost-heartbeat node-stopped-posting kubelet-api kubelet-register-failed kubelet-login-refused \
         kubelet-client-cert-expired kubelet-node-missing kubelet-not-allowed-to-modify kubelet-bootstrap-user-forbidden",
    ),
    (
        Site::Kubelet,
        Some(Site::Runtime),
        "node-runtime node-pleg runtime-too-slow kubelet-runtime-socket kubelet-cri-v1-missing kubelet-dockershim-socket \
         kubelet-cgroup-driver-mismatch container-create-timeout sandbox-runtime-ended",
    ),
    (Site::Kubelet, Some(Site::Network), "node-cni-not-initialised node-network-not-ready"),
    (Site::Kubelet, Some(Site::Storage), "mount unmount volume-mount-failed volume-ownership nfs smb iscsi"),
    (
        Site::Kubelet,
        Some(Site::Config),
        "config-error env-configmap env-secret mount-missing-secret-cm mount-secret-missing mount-configmap-missing mount-key-missing \
         mount-object-not-registered mount-cache-not-synced named-container-config image-pull-secret-missing",
    ),
    (
        Site::Runtime,
        None,
        "runtime containerd crio shim cgroup sandbox pod-sandbox image-disk-full image-never-pulled image-name image-inspect-failed \
         mount-file-over-directory mount-into-read-only",
    ),
    (Site::Runtime, Some(Site::Registry), "image named-image-pull kubeadm-image-pull"),
    (Site::Runtime, Some(Site::Network), "cni"),
    (
        Site::Network,
        None,
        "calico cilium flannel weave bgp netpol network kube-proxy kube-ovn proxy-iptables-unavailable proxy-ipvs-modules \
         proxy-conntrack-denied cni-agent cni-none-detected cni-several cni-inferred-from-operator",
    ),
    (Site::Network, Some(Site::ApiServer), "cni-api-unreachable cni-token-refused cni-calico-unauthorized cilium-no-api"),
    (
        Site::Storage,
        None,
        "pvc pv claim volume csi snapshot resize-failed resize-waits longhorn ceph rook ebs efs cloud-disk openebs local-path \
         storageclass default-class-missing named-claim-pending",
    ),
    (Site::Dns, None, "coredns dns-loop dns-no-nameservers dns-no-next-plugin dns-port dns-overloaded"),
    (Site::Dns, Some(Site::ApiServer), "coredns-api-unreachable dns-api-waiting"),
    (Site::Dns, Some(Site::External), "coredns-upstream-timeout dns-upstream-refused"),
    (
        Site::Entry,
        None,
        "ingress gateway traefik contour kong metallb aws-lb google-lb svc-lb-pending nginx-cert nginx-path nginx-snippet-forbidden \
         nginx-annotation-refused nginx-class-ignored nginx-config-invalid named-ingress-no-address",
    ),
    (
        Site::Entry,
        Some(Site::Service),
        "upstream ingress-bad-gateway ingress-backend-missing ingress-service-missing nginx-no-endpoint nginx-upstream-unreachable \
         nginx-backend-protocol traefik-no-endpoints traefik-service gateway-backend-missing haproxy-backend-missing route-port-missing \
         gke-backend-unhealthy aws-lb-target-unhealthy named-gateway-error",
    ),
    (Site::Entry, Some(Site::Config), "ingress-tls-missing ingress-certificate-missing gateway-certificate-missing"),
    (Site::Service, Some(Site::Pod), "svc service-no-ready-pod"),
    (
        Site::Pod,
        None,
        "container probe readiness liveness hook crashloop exit-137 exec-format-error image-for-windows init-blocking running-not-ready \
         evicted pod-evicted java spring python dotnet php go-panic rust-panic program db connection no-route-to-host answer-too-late \
         tls x509 port-in-use variable-missing config-not-parsed node-module node-heap-full node-build-missing node-exception \
         node-openssl-old-hash node-release-older webhook-server-no-certificate named-crash-loop named-oom-killed named-exit-code \
         named-probe named-evicted",
    ),
    (
        Site::Pod,
        Some(Site::Dns),
        "host-unknown pod-name-unknown dns-no-answer dns-lookup-failed dns-kubernetes-unknown dns-answers-failure nginx-host-unknown \
         netpol-blocks-dns",
    ),
    (
        Site::Pod,
        Some(Site::ApiServer),
        "pod-api-unreachable api-service-unreachable rbac-forbidden-app kube-forbidden-account reflector-forbidden \
         reflector-unreachable leader-lock-unreachable",
    ),
    (Site::Pod, Some(Site::Service), "call-target-broken netpol-blocks-call"),
    (
        Site::Pod,
        Some(Site::External),
        "db-password-refused db-password-absent db-user-missing db-missing db-table-missing db-host-not-allowed db-right-missing \
         db-login-method db-connections-full db-connection-lost db-jdbc-no-connection db-no-server-found db-pool-empty \
         wordpress-no-database celery-broker-unreachable s3-key-refused s3-access-denied s3-object-missing",
    ),
];

/// The ends for an id. The longest family that it belongs to decides.
pub(super) fn of(id: &str) -> Option<(Site, Option<Site>)> {
    let all = FAMILIES.iter().flat_map(|(at, target, names)| names.split(' ').map(move |name| (name, (*at, *target))));
    all.filter(|(name, _)| belongs(id, name)).max_by_key(|(name, _)| name.len()).map(|(_, ends)| ends)
}

pub(super) fn belongs(id: &str, family: &str) -> bool {
    id.strip_prefix(family).is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
}
