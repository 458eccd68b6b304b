//! The grammars of messages about evictions: by the kubelet, and by `kubectl drain`.

/// What a node is short of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pressure {
    Disk,
    Memory,
    Pids,
}

/// Why the kubelet evicted or rejected a pod: `The node was low on resource: memory. …`, `The node had condition: [DiskPressure].`
/// Empty for a pod that exceeded its own limit. Source: kubernetes/kubernetes, `pkg/kubelet/eviction/helpers.go`.
pub fn pressures(message: &str) -> impl Iterator<Item = Pressure> {
    let rest = ["low on resource: ", "had condition: "].into_iter().find_map(|lead| message.split_once(lead)).map_or("", |(_, rest)| rest);
    let names = rest.split('.').next().unwrap_or_default();
    names.split([' ', ',', '[', ']']).filter_map(|name| match name {
        "ephemeral-storage" | "inodes" | "nodefs" | "nodefsInodes" | "imagefs" | "imagefsInodes" | "DiskPressure" => Some(Pressure::Disk),
        "memory" | "MemoryPressure" => Some(Pressure::Memory),
        "pids" | "PIDPressure" => Some(Pressure::Pids),
        _ => None,
    })
}

/// For each pod that a message of a drain names, its namespace if it is given: `error when evicting pods/"web-0" -n "shop": …`.
/// Source: kubernetes/kubectl, `pkg/drain/drain.go`.
pub fn drained_namespaces(message: &str) -> impl Iterator<Item = Option<&str>> {
    message.split("evicting pod").skip(1).map(|rest| rest.split_once(" -n \"").and_then(|(_, rest)| rest.split('"').next()))
}

#[cfg(test)]
mod tests {
    use super::{Pressure, pressures};

    #[test]
    fn only_the_node_is_under_pressure() {
        for (message, wanted) in [
            (
                "The node was low on resource: memory. Container inodes was using 9Mi, which exceeds its request of 0.",
                vec![Pressure::Memory],
            ),
            ("The node had condition: [DiskPressure PIDPressure]. ", vec![Pressure::Disk, Pressure::Pids]),
            ("Pod ephemeral local storage usage exceeds the total limit of containers 1Gi.", vec![]),
        ] {
            assert_eq!(pressures(message).collect::<Vec<_>>(), wanted, "{message}");
        }
    }
}
