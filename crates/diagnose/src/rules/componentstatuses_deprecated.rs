//! `kubectl get cs` shows scheduler and controller manager as unhealthy although they run.

use porthole_catalogue::connection::{Failure, host_on_port};

use crate::prelude::*;
use crate::texts::rules_componentstatuses_deprecated as texts;

pub(super) const RULE: Rule = Rule { summary: texts::summary(), needs: "kubectl get cs", depth: Depth::Cause, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // Source: kubernetes/kubernetes#93472 and the changelog of 1.19: componentstatuses are deprecated. Old API servers probe the insecure
    // ports 10251 and 10252, which `--port=0` (kubeadm) closes; newer ones probe 10259 and 10257, where a refusal is a real fault.
    let closed = |message: &str| {
        Failure::read(message) == Some(Failure::Refused) && [10251, 10252].into_iter().any(|port| host_on_port(message, port).is_some())
    };
    // If one of the two answers there, those ports are in use and the other component is down.
    let answers = |name: &str| {
        let mut all = input.others.values().filter(|it| it.id.kind == Kind::ComponentStatus && it.id.name == name);
        all.any(|it| it.column("status.phase").is_some_and(|status| status.value == "Healthy"))
    };
    let down = match (answers("scheduler"), answers("controller-manager")) {
        (false, true) => "kube-scheduler",
        (true, false) => "kube-controller-manager",
        _ => "",
    };
    let mut lines = input.others.values().filter(|it| it.id.kind == Kind::ComponentStatus).filter_map(|it| {
        let message = it.values().find(|field| closed(&field.value))?;
        Some((it, message.span))
    });
    let Some((first, span)) = lines.next() else { return Vec::new() };
    let mut evidence = Proof::new(span, say!(note_check_used));
    let mut also = Vec::new();
    for (it, span) in lines {
        evidence = evidence.and(span, Wording::Empty);
        also.push(it.id.clone());
    }
    if !down.is_empty() {
        return vec![half(first.id.clone(), down, evidence)];
    }
    vec![
        Candidate::info(say!(title_kubectl_get))
            .about(&first.id)
            .also(also)
            .why(say!(why_check_probes))
            .fix(say!(fix_no_action))
            .run(
                command!(
                    "kubectl get lease -n kube-system kube-scheduler kube-controller-manager \
            -o custom-columns=NAME:.metadata.name,RENEWED:.spec.renewTime"
                )
                .suggest(say!(shows_lease_renewed)),
            )
            .run(command!("kubectl get --raw '/readyz?verbose'").suggest(say!(shows_api_server)))
            .proof(evidence),
    ]
}

/// The finding where one of the two answers and the other does not.
fn half(subject: ObjectRef, down: &str, evidence: Proof<Wording>) -> Candidate {
    Candidate::warning(say!(title_not_responding, down))
        .possible()
        .about(&subject)
        .why(say!(why_kubectl_get, down))
        .fix(say!(fix_check_component))
        .run(
            command!("systemctl status {down} --no-pager || crictl ps -a --name {down}", down)
                .suggest_on("control-plane", say!(shows_component_running)),
        )
        .proof(evidence)
}
