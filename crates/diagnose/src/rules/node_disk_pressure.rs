//! A node is short of disk space, by its condition or its kubelet's log.

use crate::families::pressure::{Words, check};
use crate::prelude::*;
use crate::texts::rules_node_disk_pressure as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Node],
    check: |input| check(input, "node-disk-pressure", "DiskPressure", &WORDS),
    explains: &[
        Consequence::new("pod-evicted", crate::families::consequences::evicts),
        Consequence::new("sched-untolerated-taint", crate::families::consequences::pressure_taint),
        Consequence::new("etcd-crashloop", crate::families::consequences::disk_of_etcd),
        Consequence::new("image-pull", crate::families::consequences::full_disk),
    ],
    ..Rule::DEFAULT
};

const WORDS: Words = Words {
    does: || say!(low_disk_space),
    // Source: kubernetes.io, "Node-pressure Eviction".
    why: || say!(why),
    fix: || say!(fix),
    next: |name| {
        vec![
            command!("df -h; df -i").suggest_on(name, say!(shows_disk_out)),
            command!("du -xhd1 /var/lib /var/log | sort -h | tail").suggest_on(name, say!(shows_largest_directories)),
            command!("kubectl get --raw /api/v1/nodes/{name}/proxy/stats/summary", name).suggest(say!(shows_disk_usage)),
        ]
    },
};
