//! A binary was built for a different CPU architecture from its node's.

use porthole_base::span::Span;
use porthole_model::query::pods::pod_line;
use porthole_model::query::workload::{Group, any_status, groups_by};

use crate::families::log_findings::is_from_pod;
use crate::prelude::*;
use crate::texts::rules_exec_format_error as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs … --previous; kubectl describe pod …",
    depth: Depth::Cause,
    site: &[Site::Pod],
    check,
    ..Rule::DEFAULT
};

const WORDS: &str = "exec format error";

/// The line with the error, from a container's state, an event or a log.
fn error_line(input: &Input<'_>, pod: &Pod) -> Option<Span> {
    let in_state = pod.containers.iter().filter_map(|it| it.message.as_ref()).find(|it| it.value.contains(WORDS)).map(|it| it.span);
    let in_event = || input.events_of(pod).find(|it| it.message.contains(WORDS)).map(|it| it.span);
    let in_log = || {
        input.logs_named(&pod.id.name).filter(|it| is_from_pod(it, &pod.id)).find(|it| it.message.contains(WORDS)).map(|it| it.last_span)
    };
    in_state.or_else(in_event).or_else(in_log)
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let pods = input.noteworthy_pods().filter(|pod| pod.is_ready() != Some(true) && error_line(input, pod).is_some()).collect();
    groups_by(pods, any_status).iter().filter_map(|group| finding(input, group)).collect()
}

fn finding(input: &Input<'_>, group: &Group<'_>) -> Option<Candidate> {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let node = pod.node.as_ref().and_then(|it| input.nodes.get(&it.value));
    let arch = node.and_then(|it| {
        it.labels
            .get("kubernetes.io/arch")
            .cloned()
            .or_else(|| it.fields.get("status.nodeInfo.architecture").map(|field| field.value.clone()))
    });
    let mut why = say!(why_image_built);
    if let Some(arch) = arch {
        why = say!(why_node_architecture, arch).then(&why);
    }
    Some(
        Candidate::critical(group.one_or_several(say!(title_cannot_run, name), |n, workload| say!(title_pods_cannot, n, workload)))
            .about(&pod.id)
            .also(group.also())
            .why(why)
            .fix(say!(fix))
            .run(command!("kubectl get nodes -L kubernetes.io/arch").suggest(say!(shows_architecture_each)))
            .run(
                command!(
                    "kubectl get pod{of} {name} -o jsonpath='{{.spec.nodeName}} {{.spec.containers[*].image}}'",
                    of = namespace_flag(&pod.id),
                    name
                )
                .suggest(say!(shows_pod_node)),
            )
            .proof(Proof::new(error_line(input, pod)?, Wording::Empty).and(pod_line(pod), Wording::Empty)),
    )
}
