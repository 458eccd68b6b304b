//! A `HorizontalPodAutoscaler` is at its maximum while the metric is above its target.

use crate::prelude::*;
use crate::texts::rules_hpa_at_max as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get hpa",
    depth: Depth::Cause,
    site: &[Site::Controllers],
    check: |input| input.others_of(&Kind::HorizontalPodAutoscaler).filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(hpa: &Other) -> Option<Candidate> {
    let held = hpa.at_most()?;
    let name = hpa.id.name.as_str();
    Some(
        Candidate::warning(if held.above.is_empty() {
            say!(title_hpa_maximum_needs, name, most = held.most)
        } else {
            say!(title_hpa_maximum_still, name, most = held.most, above = held.above)
        })
        .about(&hpa.id)
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("kubectl describe hpa{of} {name}", of = namespace_flag(&hpa.id), name).suggest(say!(shows)))
        .proof(Proof::new(held.span, say!(note))),
    )
}
