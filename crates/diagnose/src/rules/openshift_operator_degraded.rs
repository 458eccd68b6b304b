//! An operator or a machine config pool of `OpenShift` reports that it is unavailable or degraded.

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_openshift_operator_degraded as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "oc get clusteroperators,machineconfigpools",
    depth: Depth::Cause,
    is_symptom: true,
    check,
    relays: true,
    explains: &[Consequence::new("openshift-operator-degraded", ROUTE)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut found: Vec<Candidate> = Vec::new();
    for it in input.others.values().filter(|it| it.id.kind.name().to_ascii_lowercase().starts_with("clusteroperator")) {
        // The table and the object write the kind differently.
        if found.iter().all(|have| have.subject.name != it.id.name) {
            found.extend(finding(it));
        }
    }
    found.extend(input.others.values().filter(|it| porthole_model::query::pods::is_machine_config_pool(&it.id)).filter_map(pool));
    found
}

// If the router fails, the console cannot be reached.
const ROUTE: Because = |cluster, cause, effect| {
    let (router, it) = (cluster.others.get(&cause.subject)?, cluster.others.get(&effect.subject)?);
    let ingress = |it: &Other| it.id.name == "ingress";
    let mentions_route = message(it).is_some_and(|it| it.to_ascii_lowercase().contains("route"));
    // Both are checked through their public route only.
    let public = matches!(it.id.name.as_str(), "authentication" | "console")
        && router.condition_status("Available").is_some_and(|it| it.0 == "False");
    let routes =
        ingress(router) && !ingress(it) && !porthole_model::query::pods::is_machine_config_pool(&it.id) && (mentions_route || public);
    if porthole_model::query::pods::is_machine_config_pool(&router.id) && it.id.name == "machine-config" {
        return Some(say!(operator_waiting_pool));
    }
    routes.then(|| say!(reached_through_route))
};

/// The message: the last column of the table, or that of the failing condition.
fn message(it: &Other) -> Option<&str> {
    let wrong = |kind, bad| it.condition(kind).filter(|it| it.status == bad).map(|it| it.message);
    let column = it.column("status.message").map(|field| field.value.as_str());
    let text = column.or_else(|| wrong("Degraded", "True")).or_else(|| wrong("Available", "False"));
    text.filter(|it| !it.is_empty())
}

/// A pool with a node that cannot apply its configuration.
fn pool(it: &Other) -> Option<Candidate> {
    let name = it.id.name.as_str();
    let (_, span) = it.condition_status("Degraded").filter(|(value, _)| *value == "True")?;
    let node = it.condition("NodeDegraded").map(|it| it.message).filter(|it| !it.is_empty());
    Some(
        Candidate::warning(say!(title_machine_config, name))
            .about(&it.id)
            .why(match node.map(shorten_message) {
                Some(reason) => say!(why_pool_reports, said = reason.trim_end_matches('.')),
                None => say!(why_node_pool),
            })
            .fix(say!(fix_find_node))
            .run(command!("oc describe machineconfigpool {name}", name).suggest(say!(shows_nodedegraded_condition)))
            .run(command!("oc get nodes").suggest(say!(shows_node_cordoned)))
            .proof(Proof::new(span, say!(note_degraded_true))),
    )
}

fn finding(it: &Other) -> Option<Candidate> {
    let name = it.id.name.as_str();
    let (available, span) = it.condition_status("Available")?;
    let is = |kind| it.condition_status(kind).filter(|(value, _)| *value == "True");
    let (degraded, progressing) = (is("Degraded"), is("Progressing").is_some());
    if available != "False" && degraded.is_none() {
        return None;
    }
    let span = degraded.filter(|_| available != "False").map_or(span, |(_, span)| span);
    let degraded = degraded.is_some();
    Some(
        Candidate::with_severity(
            if available == "False" && !progressing { Severity::Critical } else { Severity::Warning },
            match (available == "False", degraded) {
                (true, _) => say!(title_cluster_operator_unavailable, name),
                _ => say!(title_cluster_operator_degraded, name),
            },
        )
        .about(&it.id)
        .why(match message(it).map(shorten_message) {
            Some(message) => say!(why_operator_reports, message = message.trim_end_matches('.')),
            None => say!(why_cause_operator),
        })
        .fix(if name == "machine-config" { say!(fix_find_node) } else { say!(fix_read_operator) })
        .run(command!("oc describe clusteroperator {name}", name).suggest(say!(shows_operator_conditions)))
        .run(if name == "machine-config" {
            command!("oc get machineconfigpool").suggest(say!(shows_pool_degraded))
        } else {
            command!("oc get pods -A -o wide").suggest(say!(shows_pods_operator))
        })
        .proof(Proof::new(span, say!(note_operator_own))),
    )
}
