//! A Deployment is paused: later changes to its pods wait, and nothing else looks wrong.

use crate::prelude::*;
use crate::texts::rules_deploy_paused as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe deployment …; kubectl get deployments -A -o yaml",
    depth: Depth::Cause,
    site: &[Site::Controllers],
    check: |input| input.others_of(&Kind::Deployment).filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(it: &Other) -> Option<Candidate> {
    let name = it.id.name.as_str();
    // Source: kubernetes, pkg/controller/deployment/sync.go: without a progress deadline, or after it has passed, only `spec.paused` shows
    // the pause.
    let field = it.at("spec.paused").filter(|it| it.value == "true").map(|it| it.span);
    let paused = field.or_else(|| it.condition("Progressing").filter(|it| it.reason == "DeploymentPaused").map(|it| it.span))?;
    // Pods of an older version, although nothing replaces them. The API omits the number of new ones if it is 0.
    let waiting = it.replicas().filter(|it| it.created.unwrap_or(it.ready) > it.updated.unwrap_or(0));
    let of = namespace_flag(&it.id);
    let proof = Proof::new(paused, say!(note_paused));
    let (draft, proof) = match waiting {
        Some(pods) => (
            Candidate::warning(say!(title_paused_latest, name))
                .why(say!(why_pods_still, old = pods.created.unwrap_or(pods.ready).saturating_sub(pods.updated.unwrap_or(0)))),
            proof.and(pods.span, say!(note_pod_count)),
        ),
        None => (Candidate::info(say!(title_paused_changes, name)).why(say!(why_deployment_still)), proof),
    };
    Some(
        draft
            .about(&it.id)
            .fix(say!(fix, of, name))
            .run(command!("kubectl get deployment{of} {name} -o yaml --show-managed-fields", of, name).suggest(say!(shows)))
            .proof(proof),
    )
}
