//! A node is short of process IDs, by its condition or its kubelet's log.

use crate::families::pressure::{Words, check};
use crate::prelude::*;
use crate::texts::rules_node_pid_pressure as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Node],
    check: |input| check(input, "node-pid-pressure", "PIDPressure", &WORDS),
    explains: &[
        Consequence::new("pod-evicted", crate::families::consequences::evicts),
        Consequence::new("sched-untolerated-taint", crate::families::consequences::pressure_taint),
    ],
    ..Rule::DEFAULT
};

const WORDS: Words = Words {
    does: || say!(running_out_process),
    why: || say!(why),
    // Source: kubernetes/kubelet config/v1beta1/types.go.
    fix: || say!(fix),
    next: |name| {
        vec![
            command!("ps -eLo pid,ppid,comm | sort -k3 | uniq -cf2 | sort -rn | head").suggest_on(name, say!(shows_processes_most)),
            command!("kubectl get pods -A -o wide --field-selector spec.nodeName={name}", name).suggest(say!(shows_pods_node)),
        ]
    },
};
