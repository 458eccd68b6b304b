//! A node is short of memory, by its condition or its kubelet's log.

use crate::families::pressure::{Words, check};
use crate::prelude::*;
use crate::texts::rules_node_memory_pressure as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Node],
    check: |input| check(input, "node-memory-pressure", "MemoryPressure", &WORDS),
    explains: &[
        Consequence::new("pod-evicted", crate::families::consequences::evicts),
        Consequence::new("sched-untolerated-taint", crate::families::consequences::pressure_taint),
        Consequence::new("exit-137-node-oom", crate::families::consequences::same_node),
    ],
    ..Rule::DEFAULT
};

const WORDS: Words = Words {
    does: || say!(low_memory_memorypressure),
    // Source: kubernetes.io, "Node-pressure Eviction".
    why: || say!(why),
    fix: || say!(fix),
    next: |name| {
        vec![
            command!("kubectl top pods -A --sort-by=memory").suggest(say!(shows_pods_using)),
            command!("kubectl describe node {name}", name).suggest(say!(shows_requests_limits)),
            command!("ps aux --sort=-rss | head").suggest_on(name, say!(shows_largest_processes)),
        ]
    },
};
