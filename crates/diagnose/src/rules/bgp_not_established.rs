//! Calico nodes do not exchange routes, because their BGP sessions are down.

use porthole_base::span::Span;
use porthole_catalogue::said::Said;
use porthole_model::event::Event;
use porthole_model::object_ref::NODE;

use crate::prelude::*;
use crate::texts::rules_bgp_not_established as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pods of calico-node; its log",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Network],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // From pods that are not ready and say why; otherwise from the log alone.
    let by_pod: Vec<(&Pod, &Event)> = input
        .noteworthy_pods()
        .filter(|pod| pod.is_ready() == Some(false))
        .filter_map(|pod| Some((pod, input.events_of(pod).find(says)?)))
        .collect();
    if let Some((first, event)) = by_pod.first() {
        let spans: Vec<Span> = by_pod.iter().skip(1).map(|(_, event)| event.span).collect();
        let also = by_pod.iter().skip(1).map(|(pod, _)| pod.id.clone()).collect();
        return vec![finding(
            first.id.clone(),
            also,
            Confidence::Certain,
            event.span,
            &spans,
            first.node.as_ref().map(|it| it.value.as_str()),
        )];
    }
    let mut facts = input.logs_meaning("bgp-not-established");
    let Some(first) = facts.next() else { return Vec::new() };
    let subject = match &first.name {
        Some(name) => ObjectRef::pod(first.namespace.as_deref(), name.as_str()),
        None => ObjectRef { kind: Kind::DaemonSet, namespace: first.namespace.clone(), name: "calico-node".to_owned() },
    };
    let spans: Vec<Span> = facts.map(|it| it.span).collect();
    vec![finding(subject, Vec::new(), Confidence::Likely, first.span, &spans, None)]
}

fn says(event: &&Event) -> bool {
    event.reason == "Unhealthy" && Said::BgpDown.is_in(&event.message)
}

fn finding(subject: ObjectRef, also: Vec<ObjectRef>, confidence: Confidence, first: Span, rest: &[Span], node: Option<&str>) -> Candidate {
    let evidence =
        rest.iter().take(3).fold(Proof::new(first, say!(note_calico_node)), |proof, span| proof.and(*span, say!(note_same_error)));
    let name = subject.name.clone();
    Candidate::with_severity(if confidence == Confidence::Certain { Severity::Critical } else { Severity::Warning }, say!(title, name))
        .confidence(confidence)
        .about(&subject)
        .also(also)
        // Source: projectcalico/calico node/pkg/health and node/pkg/lifecycle/startup.
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("calicoctl node status").suggest_on(node.unwrap_or(NODE), say!(shows_sessions_not)))
        .run(
            command!(
                "kubectl get nodes -o \
        custom-columns='NAME:.metadata.name,CALICO:.metadata.annotations.projectcalico\\.org/IPv4Address'"
            )
            .suggest(say!(shows_address_calico)),
        )
        .run(
            command!("kubectl logs{of} {name} -c calico-node --tail=50", of = namespace_flag(&subject), name).suggest(say!(shows_bird_log)),
        )
        .proof(evidence)
}
