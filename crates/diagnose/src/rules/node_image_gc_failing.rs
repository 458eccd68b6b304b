//! A node cannot free disk space by removing images; disk pressure comes next.

use std::collections::BTreeSet;

use porthole_catalogue::said::Said;
use porthole_model::event::Event;

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::read::recency::newest_event;
use crate::texts::rules_node_image_gc_failing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events -A; kubectl describe node …",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Kubelet],
    check,
    explains: &[Consequence::new("node-disk-pressure", |_, cause, effect| effect.is_about(&cause.subject).then(|| say!(because)))],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let nodes: BTreeSet<_> = input.events().filter(failed).filter_map(|it| it.object.clone()).collect();
    nodes.iter().filter_map(|node| finding(input, node)).collect()
}

/// Every kubelet reports "invalid capacity 0 on image filesystem" once when it starts; that is harmless.
fn failed(event: &&Event) -> bool {
    matches!(event.reason.as_str(), "FreeDiskSpaceFailed" | "ImageGCFailed")
        && !Said::KubeletStarting.is_in(&event.message)
        && event.object.as_ref().is_some_and(|it| it.kind == Kind::Node)
}

fn finding(input: &Input<'_>, node: &ObjectRef) -> Option<Candidate> {
    let event = newest_event(input.events_about(node).filter(failed))?;
    let name = node.name.as_str();
    Some(
        Candidate::warning(say!(title, name))
            .about(&ObjectRef::node(name))
            // Source: kubernetes/kubelet config/v1beta1/types.go: imageGCHighThresholdPercent.
            .why(say!(why, said = shorten_message(event.message.trim_end_matches('.'))))
            .fix(say!(fix))
            .run(
                command!("df -h; df -i; du -xsh /var/log /var/lib/containerd /var/lib/kubelet/pods 2>/dev/null")
                    .suggest_on(name, say!(shows_uses_most)),
            )
            .run(command!("kubectl describe node {name}", name).suggest(say!(shows_node_report)))
            .proof(Proof::new(event.span, say!(note))),
    )
}
