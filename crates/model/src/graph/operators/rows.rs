//! What custom resources need, create and control. To support an operator, add rows here and an input to `tests/diagnosis/operators/chains.txt`.
//!
//! Kinds and fields are separated by spaces. A field is a column with `_` for a space, or an API path without the places in lists.
//! Sources: the API reference of each operator.

/// A reference to another custom resource. One in `spec` whose key ends in `Ref` and that has a `kind` needs no row.
pub(super) struct Need {
    pub from: &'static str,
    pub fields: &'static str,
    /// The possible kinds, the default first.
    pub kinds: &'static str,
}

pub(super) const NEEDS: &[Need] = &[
    need("Certificate CertificateRequest Order Challenge", "spec.issuerRef.name ISSUER", "Issuer ClusterIssuer"),
    need("ExternalSecret PushSecret", "spec.secretStoreRef.name spec.secretStoreRefs.name STORE", "SecretStore ClusterSecretStore"),
    need("VaultStaticSecret VaultDynamicSecret VaultPKISecret", "spec.vaultAuthRef", "VaultAuth"),
    need("Kustomization", "spec.dependsOn.name", "Kustomization"),
    need("HelmRelease", "spec.dependsOn.name", "HelmRelease"),
    need("HelmRelease", "status.helmChart", "HelmChart"),
    need("HelmChart", "SOURCE_NAME", "HelmRepository GitRepository Bucket"),
    need("ImagePolicy", "spec.imageRepositoryRef.name", "ImageRepository"),
    need("KafkaTopic KafkaUser", "metadata.labels.strimzi.io/cluster CLUSTER", "Kafka"),
    need("Backup ScheduledBackup Pooler Database", "spec.cluster.name CLUSTER", "Cluster"),
    need("Backup", "spec.storageLocation", "BackupStorageLocation"),
    need("Kibana", "spec.elasticsearchRef.name", "Elasticsearch"),
    need("Subscription", "status.installPlanRef.name", "InstallPlan"),
    need("Subscription", "status.currentCSV", "ClusterServiceVersion"),
    need("Gateway", "spec.gatewayClassName CLASS", "GatewayClass"),
];

/// Kinds that all namespaces use. A table gives even a cluster-scoped object the namespace of its command.
pub(super) const SHARED: &str = "ClusterIssuer ClusterSecretStore GatewayClass";

/// References with a `kind` that name what their holder acts on, and not what it needs.
pub(super) const TARGETS: &str = "claimRef scaleTargetRef targetRef";

/// Objects that a custom resource creates.
pub(super) struct Product {
    pub from: &'static str,
    pub kind: &'static str,
    /// `{}` is the name of the resource, and `*` each value of the fields. Without a value, the names without `*` apply.
    pub names: &'static str,
    pub fields: &'static str,
    /// A field that must be true, if any.
    pub switch: &'static str,
}

pub(super) const ANY_KIND: &str = "*";

/// Pods with ordinals count as a `StatefulSet`, and pods with a template hash as a Deployment, whatever their controller is.
/// A resource that creates either is drawn as one card with them.
pub(super) const PRODUCTS: &[Product] = &[
    product("ExternalSecret", "Secret", "* {}").named_by("spec.target.name"),
    product("Certificate", "Secret", "*").named_by("spec.secretName SECRET"),
    product("SealedSecret OnePasswordItem KafkaUser ObjectBucketClaim", "Secret", "{}"),
    Product {
        switch: "spec.destination.create",
        ..product("VaultStaticSecret VaultDynamicSecret VaultPKISecret", "Secret", "*").named_by("spec.destination.name")
    },
    product("SecretProviderClass", "Secret", "*").named_by("spec.secretObjects.secretName"),
    product("InstallPlan", "ClusterServiceVersion", "*").named_by("spec.clusterServiceVersionNames CSV"),
    product("ObjectBucketClaim", "ConfigMap", "{}"),
    // Crossplane's providers have thousands of kinds.
    product(ANY_KIND, "Secret", "*").named_by("spec.writeConnectionSecretToRef.name"),
    product("Rollout Pooler", "Deployment", "{}"),
    product("Pooler", "Service", "{}"),
    product("Cluster.postgresql.cnpg.io", "Service", "{}-rw {}-ro {}-r"),
    product("Cluster.postgresql.cnpg.io", "Secret", "{}-app {}-ca"),
    product("Cluster.postgresql.cnpg.io postgresql MariaDB MongoDBCommunity Keycloak", "StatefulSet", "{}"),
    product("postgresql", "Service", "{} {}-repl"),
    product("MariaDB", "Service", "{} {}-primary {}-secondary"),
    product("MongoDBCommunity", "Service", "{}-svc"),
    product("Keycloak", "Service", "{}-service"),
    product("PerconaXtraDBCluster", "StatefulSet", "{}-pxc {}-haproxy {}-proxysql"),
    product("PerconaXtraDBCluster", "Service", "{}-pxc {}-haproxy {}-proxysql"),
    product("Kafka", "StatefulSet", "{}-kafka {}-zookeeper"),
    product("Kafka", "Service", "{}-kafka-bootstrap {}-kafka-brokers"),
    product("KafkaConnect", "StatefulSet", "{}-connect"),
    product("KafkaConnect", "Service", "{}-connect-api"),
    product("RabbitmqCluster", "StatefulSet", "{}-server"),
    product("RabbitmqCluster", "Service", "{} {}-nodes"),
    product("RabbitmqCluster", "Secret", "{}-default-user"),
    product("Elasticsearch", "StatefulSet", "{}-es-* {}-es-default").named_by("spec.nodeSets.name"),
    product("Elasticsearch", "Service", "{}-es-http"),
    product("Elasticsearch", "Secret", "{}-es-elastic-user"),
    product("Kibana", "Deployment", "{}-kb"),
    product("Kibana", "Service", "{}-kb-http"),
    product("Prometheus", "StatefulSet", "prometheus-{}"),
    product("Prometheus", "Service", "prometheus-operated"),
    product("Alertmanager", "StatefulSet", "alertmanager-{}"),
    product("Alertmanager", "Service", "alertmanager-operated"),
    product("OpenTelemetryCollector", "Deployment", "{}-collector"),
    product("OpenTelemetryCollector", "Service", "{}-collector"),
];

/// The kinds that a resource creates under generated names, and that hold the reason when it fails.
pub(super) const STEPS: &[(&str, &str)] =
    &[("Certificate", "CertificateRequest Order Challenge"), ("Rollout", "AnalysisRun"), ("PipelineRun", "TaskRun")];

/// Parts that name their whole in a field, and not in an owner reference: the kind, that field, and the kind of the whole.
pub(in crate::graph) const PARTS: &[(&str, &str, &str)] = &[("KafkaNodePool", "metadata.labels.strimzi.io/cluster", "Kafka")];

/// A label or annotation with which a delivery tool marks its objects, because an owner reference cannot cross namespaces.
pub struct Mark {
    pub tool: &'static str,
    pub(super) kind: &'static str,
    pub(super) name: &'static str,
    pub(super) namespace: &'static str,
}

/// Flux installs Helm charts, which gives the order.
pub(super) const MARKS: &[Mark] = &[
    Mark { tool: "Flux", kind: "HelmRelease", name: "helm.toolkit.fluxcd.io/name", namespace: "helm.toolkit.fluxcd.io/namespace" },
    Mark {
        tool: "Flux",
        kind: "Kustomization",
        name: "kustomize.toolkit.fluxcd.io/name",
        namespace: "kustomize.toolkit.fluxcd.io/namespace",
    },
    Mark { tool: "Argo CD", kind: "Application", name: "argocd.argoproj.io/tracking-id", namespace: "" },
    Mark { tool: "Argo CD", kind: "Application", name: "argocd.argoproj.io/instance", namespace: "" },
    Mark { tool: "Helm", kind: "Helm release", name: "meta.helm.sh/release-name", namespace: "meta.helm.sh/release-namespace" },
];

const fn need(from: &'static str, fields: &'static str, kinds: &'static str) -> Need {
    Need { from, fields, kinds }
}

const fn product(from: &'static str, kind: &'static str, names: &'static str) -> Product {
    Product { from, kind, names, fields: "", switch: "" }
}

impl Product {
    const fn named_by(self, fields: &'static str) -> Self {
        Self { fields, ..self }
    }
}
