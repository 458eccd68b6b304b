//! Ingresses wait for an address, and the list of all pods shows no ingress controller.

use porthole_model::component::Role;
use porthole_model::query::pods::list_names;
use porthole_model::query::services::on_cloud;

use crate::prelude::*;
use crate::texts::rules_ingress_controller_absent as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get ingress -A; kubectl get pods -A",
    depth: Depth::Cause,
    site: &[Site::Entry],
    absent_part: Some("ingress"),
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // A cloud controller runs outside the cluster; a mesh can serve Ingresses, too.
    let serves = |role: Role| matches!(role, Role::Ingress | Role::Mesh);
    let any = input.has_role(serves);
    if any || on_cloud(input) || !input.scope.covers_all(&Kind::Pod) || input.pods.is_empty() {
        return Vec::new();
    }
    let waiting: Vec<&Other> = input.others_of(&Kind::Ingress).filter(|it| waits(input, it)).collect();
    finding(&waiting).into_iter().collect()
}

/// A controller writes the address within seconds.
const GRACE_SECS: i64 = 300;

fn waits(cluster: &Cluster, it: &Other) -> bool {
    let none = match it.column("status.loadBalancer.ingress") {
        Some(cell) => matches!(cell.value.as_str(), "" | "<none>"),
        None => it.is_live() && it.at("status.loadBalancer.ingress").is_none(),
    };
    none && cluster.age_of(it).is_some_and(|it| it > GRACE_SECS)
}

fn finding(waiting: &[&Other]) -> Option<Candidate> {
    let first = waiting.first()?;
    let mut evidence = Proof::new(first.sightings.first().copied()?, say!(note_no_address));
    for it in waiting.iter().skip(1).take(3) {
        evidence = evidence.and(it.sightings.first().copied().unwrap_or_default(), Wording::Empty);
    }
    let which = list_names(waiting.iter().map(|it| it.id.name.as_str()));
    Some(
        Candidate::warning(say!(title, which))
            .likely()
            .about(&first.id)
            .also(waiting.iter().skip(1).map(|it| it.id.clone()).collect())
            .why(say!(why))
            // Source: kubernetes.io/blog/2025/11/11/ingress-nginx-retirement
            .fix(say!(fix))
            .run(command!("kubectl get ingressclass").suggest(say!(shows)))
            .proof(evidence),
    )
}
