//! The kind of objects without `kind`, such as items of old dumps and fragments: from their fields, else from their file.

use porthole_base::tree::Value;

/// Fields that only this kind has.
const SHAPES: &[(&str, &str)] = &[
    ("spec.containers", "Pod"),
    ("status.podIP", "Pod"),
    ("status.containerStatuses", "Pod"),
    ("status.nodeInfo", "Node"),
    ("involvedObject", "Event"),
    ("regarding", "Event"),
    ("spec.clusterIP", "Service"),
    ("subsets", "Endpoints"),
    ("status.numberReady", "DaemonSet"),
    ("spec.strategy", "Deployment"),
    ("spec.serviceName", "StatefulSet"),
    ("spec.claimRef", "PersistentVolume"),
    ("spec.accessModes", "PersistentVolumeClaim"),
    ("provisioner", "StorageClass"),
    ("spec.holderIdentity", "Lease"),
    ("spec.jobTemplate", "CronJob"),
    ("spec.completions", "Job"),
    ("spec.scaleTargetRef", "HorizontalPodAutoscaler"),
];

/// Files of dumps and support bundles, by the name of the file or its folder.
const FILES: &[(&str, &str)] = &[
    ("pods", "Pod"),
    ("nodes", "Node"),
    ("events", "Event"),
    ("services", "Service"),
    ("deployments", "Deployment"),
    ("daemonsets", "DaemonSet"),
    ("replicasets", "ReplicaSet"),
    ("statefulsets", "StatefulSet"),
    ("replication-controllers", "ReplicationController"),
    ("jobs", "Job"),
    ("cronjobs", "CronJob"),
    ("configmaps", "ConfigMap"),
    ("endpoints", "Endpoints"),
    ("ingress", "Ingress"),
    ("namespaces", "Namespace"),
    ("pvcs", "PersistentVolumeClaim"),
    ("pvs", "PersistentVolume"),
    ("persistentvolumeclaims", "PersistentVolumeClaim"),
    ("persistentvolumes", "PersistentVolume"),
    ("storage-classes", "StorageClass"),
    ("storageclasses", "StorageClass"),
    ("leases", "Lease"),
];

/// The kind according to the fields, else according to the file's path.
pub(crate) fn kind_by_shape(value: Value<'_>, path: &str) -> Option<&'static str> {
    // Any data may have one of these keys. Only events of old dumps have no metadata.
    let known = ["metadata", "spec", "status", "involvedObject"].iter().any(|key| value.get(key).is_some());
    let by_field = SHAPES.iter().find(|(path, _)| value.at(path).is_some()).map(|(_, kind)| *kind).filter(|_| known);
    by_field.or_else(|| {
        if !known {
            return None;
        }
        let mut parts = path.rsplit('/');
        let file = parts.next()?.split('.').next()?;
        let folder = parts.next().unwrap_or_default();
        FILES.iter().find(|(name, _)| *name == file || *name == folder).map(|(_, kind)| *kind)
    })
}
