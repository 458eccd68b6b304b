//! Requests without credentials are accepted as system:anonymous.

use porthole_model::component::Role;
use porthole_model::query::pods::pods_of;

use crate::prelude::*;
use crate::texts::rules_apiserver_anonymous_auth as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod kube-apiserver-…",
    posture: true,
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    pods_of(input, Role::ApiServer)
        .filter_map(|pod| Some((pod, pod.flag("anonymous-auth").filter(|it| it.value == "true")?)))
        .map(|(pod, set)| {
            Candidate::info(say!(title))
                .about(&pod.id)
                .why(say!(why))
                .fix(say!(fix))
                // Source: kubernetes.io, "Using RBAC Authorization", discovery roles; kubeadm, phases/bootstraptoken/clusterinfo.
                .run(command!("kubectl auth can-i --list --as=system:anonymous").suggest(say!(shows)))
                .proof(Proof::new(set.span, say!(note)))
        })
        .collect()
}
