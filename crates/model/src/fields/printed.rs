//! The names under which kubectl prints the fields of the API.
//! Sources: kubernetes, pkg/printers/internalversion/printers.go; kubectl, pkg/describe/describe.go.

/// An API path, its columns in tables, and its labels in descriptions. A nested label follows its parent after a dot.
type Row = (&'static str, &'static [&'static str], &'static [&'static str]);

/// A list or a map is printed as one text. A name can stand for several paths, because its meaning depends on the kind.
/// Paths below `summary` are not in the API: they hold what kubectl computes from several fields or from other objects.
const PRINTED: &[Row] = &[
    // Any kind.
    ("metadata.annotations", &[], &["Annotations"]),
    ("metadata.creationTimestamp", &[], &["CreationTimestamp"]),
    ("metadata.deletionTimestamp", &[], &["Metadata.Deletion Timestamp"]),
    ("metadata.finalizers", &[], &["Metadata.Finalizers"]),
    ("metadata.labels", &["LABELS"], &["Labels"]),
    ("metadata.ownerReferences", &[], &["Controlled By"]),
    ("spec.selector", &["SELECTOR"], &["Selector"]),
    ("status.conditions", &[], &["Conditions"]),
    ("status.message", &["MESSAGE"], &[]),
    ("status.phase", &["STATUS"], &["Status"]),
    ("summary.age", &["AGE"], &[]),
    ("summary.available", &["AVAILABLE"], &[]),
    ("summary.events", &[], &["Events"]),
    ("summary.ready", &["READY"], &[]),
    // Workloads.
    ("spec.replicas", &["DESIRED"], &[]),
    ("spec.template.spec.containers.0.image", &["IMAGES"], &[]),
    ("status.currentNumberScheduled", &[], &["Current Number of Nodes Scheduled"]),
    ("status.desiredNumberScheduled", &["DESIRED"], &["Desired Number of Nodes Scheduled"]),
    ("status.numberAvailable", &["AVAILABLE"], &["Number of Nodes Scheduled with Available Pods"]),
    ("status.numberReady", &["READY"], &[]),
    ("status.replicas", &["CURRENT"], &[]),
    ("status.updatedNumberScheduled", &[], &["Number of Nodes Scheduled with Up-to-date Pods"]),
    ("status.updatedReplicas", &["UP-TO-DATE"], &[]),
    ("summary.pods", &[], &["Pods Status", "Pods Statuses"]),
    ("summary.replicas", &["READY"], &["Replicas"]),
    // Jobs and CronJobs.
    ("spec.backoffLimit", &[], &["Backoff Limit"]),
    ("spec.completions", &[], &["Completions"]),
    ("spec.schedule", &["SCHEDULE"], &["Schedule"]),
    ("spec.suspend", &["SUSPEND"], &["Suspend"]),
    ("status.active", &["ACTIVE"], &["Active Jobs"]),
    ("status.lastScheduleTime", &["LAST SCHEDULE"], &["Last Schedule Time"]),
    ("status.startTime", &[], &["Start Time"]),
    ("summary.completions", &["COMPLETIONS"], &[]),
    ("summary.duration", &["DURATION"], &["Duration"]),
    // Autoscalers, budgets and quotas.
    ("spec.maxReplicas", &["MAXPODS"], &["Max replicas"]),
    ("spec.maxUnavailable", &["MAX UNAVAILABLE"], &["Max unavailable"]),
    ("spec.minAvailable", &["MIN AVAILABLE"], &["Min available"]),
    ("spec.minReplicas", &["MINPODS"], &["Min replicas"]),
    ("spec.scaleTargetRef", &["REFERENCE"], &["Reference"]),
    ("spec.scopes", &[], &["Scopes"]),
    ("status.currentHealthy", &[], &["Status.Current"]),
    ("status.currentReplicas", &["REPLICAS"], &[]),
    ("status.desiredHealthy", &[], &["Status.Desired"]),
    ("status.disruptionsAllowed", &["ALLOWED DISRUPTIONS", "ALLOWED-DISRUPTIONS"], &["Status.Allowed disruptions"]),
    ("status.expectedPods", &[], &["Status.Total"]),
    ("summary.metrics", &["TARGETS"], &["Metrics"]),
    ("summary.usage", &["LIMIT", "REQUEST"], &[]),
    // Services, routes and policies.
    ("spec.clusterIP", &["CLUSTER-IP"], &["IP"]),
    ("spec.externalName", &["EXTERNAL-IP"], &["External Name"]),
    ("spec.host", &["HOSTS", "HOSTNAMES", "HOST/PORT"], &[]),
    ("spec.ingressClassName", &["CLASS"], &["Ingress Class"]),
    ("spec.podSelector", &["POD-SELECTOR"], &[]),
    ("spec.ports", &["PORT(S)"], &["Port"]),
    ("spec.rules", &[], &["Rules"]),
    ("spec.sessionAffinity", &[], &["Session Affinity"]),
    ("spec.tls", &[], &["TLS"]),
    ("spec.type", &["TYPE"], &["Type"]),
    ("status.loadBalancer.ingress", &["EXTERNAL-IP", "ADDRESS"], &["LoadBalancer Ingress", "Address"]),
    ("subsets", &[], &["Subsets"]),
    ("summary.endpoints", &["ENDPOINTS"], &["Endpoints"]),
    ("summary.nodePort", &[], &["NodePort"]),
    ("summary.targetPort", &[], &["TargetPort"]),
    // Storage.
    ("provisioner", &["PROVISIONER"], &["Provisioner"]),
    ("spec.accessModes", &["ACCESS MODES"], &["Access Modes"]),
    ("spec.capacity", &["CAPACITY"], &["Capacity"]),
    ("spec.claimRef.name", &["CLAIM"], &["Claim"]),
    ("spec.csi.driver", &[], &["Source.Driver"]),
    ("spec.nodeAffinity.required", &[], &["Node Affinity.0"]),
    ("spec.persistentVolumeReclaimPolicy", &["RECLAIM POLICY"], &["Reclaim Policy"]),
    ("spec.storageClassName", &["STORAGECLASS"], &["StorageClass"]),
    ("spec.volumeMode", &["VOLUMEMODE"], &["VolumeMode"]),
    ("spec.volumeName", &["VOLUME"], &["Volume"]),
    ("status.readyToUse", &["READYTOUSE"], &["Status.Ready To Use"]),
    ("summary.isDefault", &["DEFAULT"], &["IsDefaultClass"]),
    ("summary.usedBy", &[], &["Used By", "Mounted By"]),
    ("volumeBindingMode", &["VOLUMEBINDINGMODE"], &["VolumeBindingMode"]),
    // Secrets, certificate requests, Leases and APIServices.
    ("spec.holderIdentity", &["HOLDER"], &["Spec.Holder Identity"]),
    ("spec.renewTime", &[], &["Spec.Renew Time"]),
    ("spec.service", &["SERVICE"], &[]),
    ("spec.signerName", &["SIGNERNAME"], &["Signer"]),
    ("spec.username", &["REQUESTOR"], &["Requesting User"]),
    ("summary.condition", &["CONDITION"], &["Status"]),
    ("type", &["TYPE"], &["Type"]),
    // Custom resources.
    ("spec.approval", &["APPROVAL"], &["Approval"]),
    ("spec.approved", &["APPROVED"], &["Approved"]),
    ("spec.secretName", &["SECRET"], &[]),
    ("spec.url", &["URL"], &[]),
    ("status.health.status", &["HEALTH", "HEALTH STATUS"], &[]),
    ("status.state", &["STATE", "PHASE"], &[]),
];

/// The columns and the labels of an API path; both are empty if kubectl does not print it.
pub(crate) fn printed_names(path: &str) -> (&'static [&'static str], &'static [&'static str]) {
    PRINTED.iter().find(|(own, ..)| *own == path).map_or_default(|&(_, columns, labels)| (columns, labels))
}

/// Whether a key of `Other::fields` is this API path, or one of its columns or labels.
pub fn is_name_of(key: &str, path: &str) -> bool {
    let (columns, labels) = printed_names(path);
    key == path || columns.contains(&key) || labels.contains(&key)
}

/// The API paths that a column or a label can stand for.
pub(super) fn paths_of(name: &str) -> impl Iterator<Item = &'static str> {
    PRINTED.iter().filter(move |(_, columns, labels)| columns.contains(&name) || labels.contains(&name)).map(|(path, ..)| *path)
}
