//! How much memory the process may use, and which share of it reading may fill.

use std::fs::read_to_string;
use std::path::Path;

/// Used where the system does not show its limits.
const DEFAULT_BYTES: u64 = 2 << 30;

/// The limit for what is read: 1300 MiB of every 2 GiB. The diagnosis and the output need the rest.
pub(crate) fn for_reading(chosen: Option<u64>) -> usize {
    let bytes = chosen.or_else(allowed).unwrap_or(DEFAULT_BYTES);
    usize::try_from(bytes / 2048 * 1300).unwrap_or(usize::MAX)
}

/// The lowest of the machine's memory, the limits of the process and those of its cgroups, on Linux.
fn allowed() -> Option<u64> {
    let number_after = |file: &Path, label: &str| -> Option<u64> {
        read_to_string(file).ok()?.split_once(label)?.1.split_whitespace().next()?.parse().ok()
    };
    let mut limits = vec![
        number_after(Path::new("/proc/meminfo"), "MemTotal:").map(|kib| kib * 1024),
        number_after(Path::new("/proc/self/limits"), "Max address space"),
        number_after(Path::new("/proc/self/limits"), "Max data size"),
    ];
    for line in read_to_string("/proc/self/cgroup").unwrap_or_default().lines() {
        let (mount, file, group) = match line.splitn(3, ':').collect::<Vec<_>>()[..] {
            [_, "", group] => ("/sys/fs/cgroup", "memory.max", group),
            [_, "memory", group] => ("/sys/fs/cgroup/memory", "memory.limit_in_bytes", group),
            _ => continue,
        };
        for group in Path::new(group.trim_start_matches('/')).ancestors() {
            limits.push(number_after(&Path::new(mount).join(group).join(file), ""));
        }
    }
    limits.into_iter().flatten().min()
}
