//! A `LimitRange` rejects pods whose requests or limits are outside its bounds.

use crate::families::refused_pods::{Refused, between, refused};
use crate::prelude::*;
use crate::texts::rules_limitrange_violation as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events, kubectl describe rs …",
    depth: Depth::Cause,
    site: &[Site::Controllers, Site::ApiServer],
    check: |input| refused(input, &[" usage per ", "limit to request ratio per"]).iter().filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(refused: &Refused<'_>) -> Option<Candidate> {
    // `pods "x" is forbidden: [maximum memory usage per Container is 1Gi, but limit is 2Gi, …]`
    let bound = between(&refused.event.message, " is forbidden: ", "\n")?.trim_matches(['[', ']']);
    let name = refused.workload.name.as_str();
    Some(
        Candidate::critical(say!(title, name))
            .about(&refused.workload)
            .why(say!(why, bound))
            .fix(say!(fix))
            .run(command!("kubectl describe limitrange{of}", of = namespace_flag(&refused.workload)).suggest(say!(shows)))
            .proof(Proof::new(refused.event.span, Wording::Empty)),
    )
}
