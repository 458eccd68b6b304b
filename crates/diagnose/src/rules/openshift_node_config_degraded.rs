//! A node of `OpenShift` cannot apply its machine configuration, or its files differ from it.

use porthole_model::node::Node;

use crate::prelude::*;
use crate::texts::rules_openshift_node_config_degraded as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "oc describe nodes",
    depth: Depth::Cause,
    phases: &[Phase::Schedule],
    is_symptom: true,
    check,
    explains: &[Consequence::new("openshift-operator-degraded", OPERATOR), Consequence::new("node-cordoned", CORDON)],
    ..Rule::DEFAULT
};

/// Source: openshift/machine-config-operator, `pkg/daemon/constants`.
const STATE: &str = "machineconfiguration.openshift.io/state";
const REASON: &str = "machineconfiguration.openshift.io/reason";

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let degraded = |node: &&Node| matches!(node.annotations.get(STATE).map(String::as_str), Some("Degraded" | "Unreconcilable"));
    input.nodes.values().filter(degraded).filter_map(finding).collect()
}

const OPERATOR: Because = |_, _, effect| {
    let own = effect.subject.name == "machine-config" || porthole_model::query::pods::is_machine_config_pool(&effect.subject);
    own.then(|| say!(operator_waiting_node))
};

const CORDON: Because = |_, cause, effect| {
    let same = effect.subject == cause.subject && effect.also.is_empty();
    same.then(|| say!(cordoned_update_stuck))
};

fn finding(node: &Node) -> Option<Candidate> {
    let name = node.id.name.as_str();
    let mut evidence = Proof::new(node.sightings.last().copied()?, say!(note_annotations_show));
    if let Some(status) = &node.status {
        evidence = evidence.and(status.span, say!(note_status, status = status.value));
    }
    // It need not be cordoned. Source: OpenShift documentation, "Understanding configuration drift detection"
    let why = match node.annotations.get(REASON).filter(|it| !it.is_empty()) {
        Some(reason) => say!(why_machine_config, reason),
        None => say!(why_node_pool),
    };
    Some(
        Candidate::critical(say!(title, name))
            .about(&node.id)
            .why(why)
            .fix(say!(fix))
            .run(
                command!(
                    "oc logs -n openshift-machine-config-operator -c machine-config-daemon $(oc get pods -n \
                    openshift-machine-config-operator -o name -l k8s-app=machine-config-daemon --field-selector spec.nodeName={name})",
                    name
                )
                .suggest(say!(shows_not_match)),
            )
            .run(command!("oc get machineconfigpool").suggest(say!(shows_pool_status)))
            .proof(evidence),
    )
}
