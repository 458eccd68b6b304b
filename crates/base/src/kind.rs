//! Kubernetes object kinds, with the names that kubectl accepts for them.

use std::fmt;

use serde::{Deserialize, Serialize};

macro_rules! kinds {
    ($($variant:ident $plural:literal [$($alias:literal),*] $scope:ident;)*) => {
        /// A kind of object; [`Kind::Other`] for custom resources.
        #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum Kind {
            $(#[doc = $plural] $variant,)*
            /// Any other kind, by the name seen in the text (plural resource or CamelCase kind).
            Other(String),
        }

        impl Kind {
            /// The built-in kinds.
            pub const BUILT_IN: &'static [Self] = &[$(Self::$variant),*];

            /// Parses a resource name, short name or kind, ignoring case. A group may follow (`deployments.apps`); a third-party group
            /// makes it a custom kind (`nodes.longhorn.io`).
            pub fn parse(name: &str) -> Self {
                let lower = name.to_ascii_lowercase();
                let (bare, group) = lower.split_once('.').unwrap_or((&lower, ""));
                if !is_own_group(group) {
                    return Self::Other(name.to_owned());
                }
                $(
                    if bare == $plural || bare.eq_ignore_ascii_case(stringify!($variant)) $(|| bare == $alias)* {
                        return Self::$variant;
                    }
                )*
                Self::Other(custom(name, bare))
            }

            /// The CamelCase name, as in `kind:`.
            pub fn name(&self) -> &str {
                match self {
                    $(Self::$variant => stringify!($variant),)*
                    Self::Other(name) => name,
                }
            }

            /// The plural resource name, as in `kubectl get`.
            pub fn plural(&self) -> &str {
                match self {
                    $(Self::$variant => $plural,)*
                    Self::Other(name) => name,
                }
            }

            /// Whether objects of this kind live in namespaces; `None` if not known.
            pub fn namespaced(&self) -> Option<bool> {
                match self {
                    $(Self::$variant => Some(kinds!(@scope $scope)),)*
                    Self::Other(_) => None,
                }
            }
        }
    };
    (@scope namespaced) => { true };
    (@scope cluster) => { false };
}

/// Well-known custom kinds of several words, whose capitalisation cannot be derived from the lowercase resource name.
const CUSTOM: &[&str] = &[
    "AnalysisRun",
    "AppProject",
    "ApplicationSet",
    "BackupStorageLocation",
    "BGPAdvertisement",
    "BGPPeer",
    "CephCluster",
    "ClusterIssuer",
    "ClusterOperator",
    "ClusterPolicy",
    "ClusterSecretStore",
    "ClusterServiceVersion",
    "ClusterVersion",
    "CertificateRequest",
    "ControllerRevision",
    "DestinationRule",
    "ExternalSecret",
    "GatewayClass",
    "GitRepository",
    "GRPCRoute",
    "HelmChart",
    "HelmRelease",
    "HelmRepository",
    "HTTPRoute",
    "ImagePolicy",
    "IngressRoute",
    "InstallPlan",
    "IPAddressPool",
    "IPPool",
    "KafkaTopic",
    "KafkaUser",
    "L2Advertisement",
    "MachineConfigPool",
    "MachineDeployment",
    "MachineSet",
    "NodeClaim",
    "NodePool",
    "OCIRepository",
    "PipelineRun",
    "PodMonitor",
    "PrometheusRule",
    "RayCluster",
    "RayJob",
    "ReferenceGrant",
    "ScaledJob",
    "ScaledObject",
    "SecretStore",
    "ServiceEntry",
    "ServiceMonitor",
    "SparkApplication",
    "TaskRun",
    "TCPRoute",
    "TLSRoute",
    "UDPRoute",
    "VirtualMachine",
    "VirtualMachineInstance",
    "VirtualService",
    "VolumeSnapshot",
    "VolumeSnapshotClass",
    "VolumeSnapshotContent",
];

/// Derives a custom kind from its resource name: `certificates.cert-manager.io` → `Certificate`. The group is kept if the name clashes with
/// a built-in kind: `nodes.longhorn.io`.
fn custom(name: &str, bare: &str) -> String {
    let built_in = name.len() > bare.len() && !matches!(Kind::parse(bare), Kind::Other(_));
    if built_in || bare.is_empty() || !bare.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit()) || name.contains([' ', '/']) {
        return name.to_owned();
    }
    if name.bytes().any(|it| it.is_ascii_uppercase()) {
        return name.to_owned();
    }
    let endings = [("ies", "y"), ("sses", "ss"), ("ches", "ch"), ("s", "")];
    let ends = endings.iter().find_map(|(many, one)| Some([bare.strip_suffix(many)?, one].concat()));
    let one = ends.filter(|_| !bare.ends_with("ss")).unwrap_or_else(|| bare.to_owned());
    let known = CUSTOM.iter().find(|it| it.eq_ignore_ascii_case(&one));
    let capital = || [one.get(..1).unwrap_or_default().to_ascii_uppercase().as_str(), one.get(1..).unwrap_or_default()].concat();
    known.map_or_else(capital, |it| (*it).to_owned())
}

/// What all spellings of a kind share: `SecretStore`, `secretstores` and `secretstore.external-secrets.io`.
pub fn stem_of(kind: &str) -> String {
    let bare = kind.split('.').next().unwrap_or_default().to_ascii_lowercase();
    bare.trim_end_matches(['s', 'e', 'i', 'y']).to_owned()
}

/// Whether an API group is built into Kubernetes: `apps`, `v1.apps`, `networking.k8s.io`.
fn is_own_group(group: &str) -> bool {
    let versioned =
        |(first, _): &(&str, &str)| first.starts_with('v') && first.as_bytes().get(1).copied().is_some_and(|it| it.is_ascii_digit());
    let group = group.split_once('.').filter(versioned).map_or(group, |(_, group)| group);
    !group.contains('.') || group.ends_with(".k8s.io")
}

impl Kind {
    /// The name, short enough for a card.
    #[doc(hidden)]
    pub fn short_name(&self) -> &str {
        match self {
            Self::PersistentVolumeClaim => "PVC",
            Self::HorizontalPodAutoscaler => "HPA",
            Self::PodDisruptionBudget => "PDB",
            Self::Other(name) if name.starts_with("clusters.") => "Cluster",
            _ => self.name().split('.').next().unwrap_or_default(),
        }
    }

    #[doc(hidden)]
    pub fn is_custom(&self) -> bool {
        matches!(self, Self::Other(_))
    }

    /// The kind of an object by its `kind` and its `apiVersion`.
    pub fn from_api(kind: &str, api_version: Option<&str>) -> Self {
        let own = Self::parse(kind);
        match api_version.and_then(|it| it.split_once('/')) {
            Some((group, _)) if !is_own_group(group) && !matches!(own, Self::Other(_)) => Self::Other(format!("{}.{group}", own.plural())),
            _ => own,
        }
    }
}

kinds! {
    Pod "pods" ["po"] namespaced;
    Node "nodes" ["no"] cluster;
    Namespace "namespaces" ["ns"] cluster;
    Service "services" ["svc"] namespaced;
    Endpoints "endpoints" ["ep"] namespaced;
    EndpointSlice "endpointslices" [] namespaced;
    Deployment "deployments" ["deploy"] namespaced;
    ReplicaSet "replicasets" ["rs"] namespaced;
    ReplicationController "replicationcontrollers" ["rc"] namespaced;
    DaemonSet "daemonsets" ["ds"] namespaced;
    StatefulSet "statefulsets" ["sts"] namespaced;
    Job "jobs" [] namespaced;
    CronJob "cronjobs" ["cj"] namespaced;
    ConfigMap "configmaps" ["cm"] namespaced;
    Secret "secrets" [] namespaced;
    ServiceAccount "serviceaccounts" ["sa"] namespaced;
    Event "events" ["ev"] namespaced;
    Ingress "ingresses" ["ing"] namespaced;
    IngressClass "ingressclasses" [] cluster;
    NetworkPolicy "networkpolicies" ["netpol"] namespaced;
    PersistentVolumeClaim "persistentvolumeclaims" ["pvc"] namespaced;
    PersistentVolume "persistentvolumes" ["pv"] cluster;
    StorageClass "storageclasses" ["sc"] cluster;
    VolumeAttachment "volumeattachments" [] cluster;
    CSINode "csinodes" [] cluster;
    CSIDriver "csidrivers" [] cluster;
    HorizontalPodAutoscaler "horizontalpodautoscalers" ["hpa"] namespaced;
    PodDisruptionBudget "poddisruptionbudgets" ["pdb"] namespaced;
    ResourceQuota "resourcequotas" ["quota"] namespaced;
    LimitRange "limitranges" ["limits"] namespaced;
    Lease "leases" [] namespaced;
    Role "roles" [] namespaced;
    RoleBinding "rolebindings" [] namespaced;
    ClusterRole "clusterroles" [] cluster;
    ClusterRoleBinding "clusterrolebindings" [] cluster;
    CustomResourceDefinition "customresourcedefinitions" ["crd", "crds"] cluster;
    APIService "apiservices" [] cluster;
    MutatingWebhookConfiguration "mutatingwebhookconfigurations" [] cluster;
    ValidatingWebhookConfiguration "validatingwebhookconfigurations" [] cluster;
    CertificateSigningRequest "certificatesigningrequests" ["csr"] cluster;
    PriorityClass "priorityclasses" ["pc"] cluster;
    RuntimeClass "runtimeclasses" [] cluster;
    ComponentStatus "componentstatuses" ["cs"] cluster;
    Cluster "clusters" [] cluster;
}

/// Whether an API group, optionally preceded by a version, is third-party. Kind names can clash: Knative has Services, Longhorn has Nodes.
pub fn is_foreign(group: &str) -> bool {
    let group =
        group.split_once('.').filter(|(version, _)| version.starts_with("v1") || version.starts_with("v2")).map_or(group, |it| it.1);
    group.contains('.') && !group.ends_with(".k8s.io")
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The plural name of a resource, from any of its names: `po`, `pod`, `deployment.apps`.
pub fn plural(name: &str) -> String {
    match Kind::parse(name) {
        // Keep unknown names as typed.
        Kind::Other(_) => name.to_owned(),
        kind => kind.plural().to_owned(),
    }
}
