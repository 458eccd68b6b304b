//! `kubectl top` shows a node or a pod at the limit of its CPU or memory.

use porthole_base::span::Span;
use porthole_model::node::Node;
use porthole_model::quantity::milli;

use crate::prelude::*;
use crate::result::diagnosis::Limit;
use crate::texts::rules_usage_at_limit as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl top nodes; kubectl top pods; kubectl describe pod …",
    depth: Depth::State,
    limit: Some(Limit::Unsettled),
    check: |input| input.nodes.values().filter_map(of_node).chain(input.pods.values().filter_map(of_pod)).collect(),
    ..Rule::DEFAULT
};

const LIMIT_PERCENT: i64 = 90;

fn of_node(node: &Node) -> Option<Candidate> {
    let usage = |field: &str| {
        let cell = node.fields.get(field)?;
        Some((cell.value.trim_end_matches('%').parse().ok().filter(|percent| *percent >= LIMIT_PERCENT)?, cell.span))
    };
    let name = &node.id.name;
    let (draft, line) = if let Some((percent, line)) = usage("usage.MEMORY%") {
        (Candidate::info(say!(title_node_memory, name, percent)).why(say!(why_node_memory)), line)
    } else {
        let (percent, line): (i64, Span) = usage("usage.CPU%")?;
        (Candidate::info(say!(title_node_cpu, name, percent)).why(say!(why_node_cpu)), line)
    };
    let top = command!("kubectl top pods -A --sort-by=memory").suggest(say!(shows_largest));
    Some(draft.about(&node.id).fix(say!(fix_node)).run(top).proof(Proof::new(line, say!(note_usage))))
}

fn of_pod(pod: &Pod) -> Option<Candidate> {
    // The table adds up the containers of a pod.
    let usage = |field: &str, limit: &str| {
        let cell = pod.fields.get(field)?;
        let running = pod.containers.iter().filter(|container| !container.init || container.sidecar);
        let mut total: i64 = 0;
        for container in running {
            total = total.checked_add(milli(&container.fields.get(limit)?.value)?)?;
        }
        let percent = milli(&cell.value)?.checked_mul(100)?.checked_div(total)?;
        (percent >= LIMIT_PERCENT).then_some((percent, cell.span))
    };
    let name = &pod.id.name;
    let (draft, line) = if let Some((percent, line)) = usage("usage.MEMORY(bytes)", "resources.limits.memory") {
        (Candidate::info(say!(title_pod_memory, name, percent)).why(say!(why_pod_memory)), line)
    } else {
        let (percent, line) = usage("usage.CPU(cores)", "resources.limits.cpu")?;
        (Candidate::info(say!(title_pod_cpu, name, percent)).why(say!(why_pod_cpu)), line)
    };
    let top = command!("kubectl top pod{of} {name} --containers", of = namespace_flag(&pod.id), name).suggest(say!(shows_containers));
    Some(draft.about(&pod.id).fix(say!(fix_pod)).run(top).proof(Proof::new(line, say!(note_usage))))
}
