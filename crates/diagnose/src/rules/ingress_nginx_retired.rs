//! The cluster runs ingress-nginx, which gets no more fixes. Source: kubernetes.io/blog/2025/11/11/ingress-nginx-retirement.

use porthole_model::component::Role;

use crate::facts::releases::day;
use crate::prelude::*;
use crate::texts::rules_ingress_nginx_retired as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A -o yaml",
    site: &[Site::Entry],
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

const LAST_DAY: &str = "2026-03-31";

/// Only the image distinguishes it from the controllers that vendors maintain.
fn finding(cluster: &Cluster) -> Option<Candidate> {
    let mut images = cluster.pods_of(Role::Ingress).flat_map(|pod| &pod.containers).filter_map(|container| container.image.as_ref());
    let image = images.find(|image| image.value.contains("ingress-nginx/controller"))?;
    let note = Candidate::info(say!(title)).why(say!(why)).fix(say!(fix)).run(command!("kubectl get ingress -A").suggest(say!(shows)));
    (day(cluster.now.as_ref().map(|now| now.value)).as_str() > LAST_DAY).then(|| note.proof(Proof::new(image.span, Wording::Empty)))
}
