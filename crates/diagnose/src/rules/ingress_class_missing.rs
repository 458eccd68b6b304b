//! An Ingress names a class that the cluster does not have, and no controller has given it an address.

use porthole_model::query::pods::list_names;

use crate::prelude::*;
use crate::texts::rules_ingress_class_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get ingress,ingressclass -A",
    depth: Depth::Cause,
    phases: &[Phase::Expose],
    site: &[Site::Entry],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    if !input.scope.covers_all(&Kind::IngressClass) {
        return Vec::new();
    }
    input.others_of(&Kind::Ingress).filter_map(|ingress| finding(input, ingress)).collect()
}

fn finding(cluster: &Cluster, ingress: &Other) -> Option<Candidate> {
    let class = ingress.at("spec.ingressClassName").filter(|it| !matches!(it.value.as_str(), "" | "<none>"))?;
    if cluster.others.contains_key(&ObjectRef::cluster_scoped(Kind::IngressClass, class.value.as_str())) {
        return None;
    }
    // Some controllers only compare the name and need no IngressClass. Source: projectcontour/contour site/content/docs/main/config/ingress.md
    if ingress.known_at("status.loadBalancer.ingress").is_some() {
        return None;
    }
    let name = ingress.id.name.as_str();
    let have: Vec<&str> = cluster.others_of(&Kind::IngressClass).map(|it| it.id.name.as_str()).collect();
    let why = if have.is_empty() {
        say!(why_cluster_no)
    } else {
        say!(why_existing_classes, which = list_names(have.into_iter()), class = class.value)
    };
    Some(
        Candidate::warning(say!(title, name, class = class.value))
            .likely()
            .about(&ingress.id)
            .why(why)
            .fix(say!(fix))
            .run(command!("kubectl get ingressclass").suggest(say!(shows)))
            .proof(Proof::new(class.span, say!(note))),
    )
}
