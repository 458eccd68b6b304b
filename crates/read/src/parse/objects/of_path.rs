//! The namespace of objects from the path of a file in a dump or support bundle.
//!
//! `kubectl cluster-info dump --output-directory` writes `<namespace>/pods.json`; support bundles write
//! `cluster-resources/pods/<namespace>.json`; must-gather `namespaces/<namespace>/core/pods.yaml`.

/// The files of a dump, one of each in every namespace. Source: kubectl's `clusterinfo_dump.go`.
const DUMP_FILES: &[&str] = &[
    "events.json",
    "replication-controllers.json",
    "services.json",
    "daemonsets.json",
    "deployments.json",
    "replicasets.json",
    "pods.json",
];

/// Whether the file is one that `cluster-info dump` writes.
pub fn is_of_dump(path: &str) -> bool {
    let mut parts = path.rsplit('/');
    let file = parts.next().unwrap_or_default();
    let folder = parts.next().unwrap_or_default();
    !folder.is_empty() && DUMP_FILES.contains(&file) && !matches!(folder, "core" | "apps" | "cluster-resources")
}

/// The folder of the dump that would have a file at this path. It is empty for the current folder.
pub fn dump_folder(path: &str) -> Option<&str> {
    let depth = match path.rsplit('/').next()? {
        "nodes.json" => 1,
        "logs.txt" => 3,
        _ if is_of_dump(path) => 2,
        _ => return None,
    };
    let mut parts = path.rsplitn(depth + 1, '/');
    parts.nth(depth - 1)?;
    Some(parts.next().unwrap_or_default())
}

/// The namespace that the path names.
pub(crate) fn namespace(path: &str) -> Option<&str> {
    if let Some((_, rest)) = path.split_once("namespaces/") {
        return rest.split_once('/').map(|(namespace, _)| namespace);
    }
    let mut parts = path.rsplit('/');
    let (file, folder, above) = (parts.next()?, parts.next()?, parts.next());
    if is_of_dump(path) {
        return Some(folder);
    }
    (above == Some("cluster-resources")).then(|| file.split_once(".json").or_else(|| file.split_once(".yaml")).map(|(stem, _)| stem))?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn namespaces_come_from_paths() {
        for (path, expected) in [
            ("dump/kube-system/pods.json", Some("kube-system")),
            ("dump/nodes.json", None),
            ("bundle/cluster-resources/pods/default.json", Some("default")),
            ("bundle/cluster-resources/nodes.json", None),
            ("must-gather/namespaces/openshift-etcd/core/pods.yaml", Some("openshift-etcd")),
            ("pods.json", None),
        ] {
            assert_eq!(namespace(path), expected, "{path}");
        }
        assert!(is_of_dump("dump/default/replicasets.json") && !is_of_dump("pods.json"));
    }
}
