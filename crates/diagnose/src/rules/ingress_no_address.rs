//! An Ingress has no address: no controller serves it, or its controller fails.

use porthole_base::span::Seen;
use porthole_model::component::Role;
use porthole_model::query::services::on_cloud;

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_ingress_no_address as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get ingress -A; kubectl describe ingress …",
    depth: Depth::Cause,
    phases: &[Phase::Expose],
    is_symptom: true,
    site: &[Site::Entry],
    check,
    ..Rule::DEFAULT
};

/// A controller writes the address within seconds, a cloud within minutes.
const GRACE_SECS: i64 = 600;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let controllers = input.pods_of(Role::Ingress).chain(input.pods_of(Role::Mesh));
    let ready: Vec<bool> = controllers.map(|pod| pod.is_ready() == Some(true)).collect();
    // Other rules report a controller that is absent or fails.
    if ready.is_empty() && input.scope.covers_all(&Kind::Pod) && !on_cloud(input) || !ready.is_empty() && !ready.contains(&true) {
        return Vec::new();
    }
    input.others_of(&Kind::Ingress).filter_map(|it| finding(input, it, !ready.is_empty())).collect()
}

fn finding(input: &Input<'_>, it: &Other, runs: bool) -> Option<Candidate> {
    // The Ingress of config.openshift.io holds cluster settings. A bundle may store it without its API group.
    if it.at("spec.domain").is_some() {
        return None;
    }
    let is_none = |it: &&Seen<String>| matches!(it.value.as_str(), "" | "<none>");
    let line = match it.at("status.loadBalancer.ingress") {
        Some(cell) => Some(cell).filter(is_none)?.span,
        // An API object omits the empty address. A manifest has no creation time.
        None => *it.sightings.first().filter(|_| it.is_live())?,
    };
    if input.age_of(it).is_some_and(|it| it < GRACE_SECS) {
        return None;
    }
    let refused = input.events_about(&it.id).filter(|it| it.kind == "Warning").min_by_key(|it| it.age_secs);
    let class = it.at("spec.ingressClassName").or(it.at("metadata.annotations.kubernetes.io/ingress.class"));
    let unclassed = class.as_ref().map_or_else(|| it.is_structured(), is_none);
    // A running controller can be set to write no addresses; one that wrote events serves the Ingress.
    if refused.is_none() && (runs && !unclassed || input.history_of(&it.id).next().is_some()) {
        return None;
    }
    let (name, of) = (it.id.name.as_str(), namespace_flag(&it.id));
    let mut evidence = Proof::new(line, say!(note_no_address));
    let (confidence, why, fix) = if let Some(event) = refused {
        evidence = evidence.and(event.span, say!(note_controller_event));
        (Confidence::Certain, say!(ingress_controller_reports, message = shorten_message(&event.message)), say!(fix_fix_error))
    } else {
        (Confidence::Possible, say!(why), say!(fix_set_ingressclassname))
    };
    Some(
        Candidate::warning(say!(title, name))
            .confidence(confidence)
            .about(&it.id)
            .why(why)
            .fix(fix)
            .run(command!("kubectl describe ingressclass").suggest(say!(shows_ingressclasses_annotation)))
            .run(command!("kubectl describe ingress{of} {name}", of, name).suggest(say!(shows_ingress_class)))
            .proof(evidence),
    )
}
