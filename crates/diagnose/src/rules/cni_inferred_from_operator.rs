//! The pod network is known only by its operator: its agents are in a namespace that was not pasted.

use porthole_model::component::Certainty;
use porthole_model::products;

use crate::prelude::*;
use crate::texts::rules_cni_inferred_from_operator as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get pods", depth: Depth::Cause, site: &[Site::Network], check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let Some(cni) = input.cni.as_ref().filter(|it| it.certainty == Certainty::Inferred) else { return Vec::new() };
    // A list of all namespaces would show the agents; their absence there is a different fault.
    if input.scope.covers_all(&Kind::Pod) {
        return Vec::new();
    }
    let [first, ..] = cni.evidence.as_slice() else { return Vec::new() };
    let name = products::name(&cni.value);
    vec![
        Candidate::info(say!(title, name))
            .likely()
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl get pods -A -o wide").suggest(say!(shows)))
            .proof(Proof::new(*first, say!(note))),
    ]
}
