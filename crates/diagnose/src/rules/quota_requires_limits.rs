//! A `ResourceQuota` counts requests or limits, so pods that set none are refused.

use crate::families::refused_pods::{Refused, between, refused};
use crate::prelude::*;
use crate::texts::rules_quota_requires_limits as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events, kubectl describe rs …",
    depth: Depth::Cause,
    site: &[Site::Controllers, Site::ApiServer],
    check: |input| refused(input, &["must specify"]).iter().filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(refused: &Refused<'_>) -> Option<Candidate> {
    let message = refused.event.message.as_str();
    let quota = between(message, "failed quota: ", ":")?;
    // `must specify requests.cpu for: x; requests.memory for: x`; without the containers before 1.24.
    let wanted = message.split_once("must specify ")?.1;
    let wanted: Vec<&str> = wanted
        .split([';', ','])
        .filter_map(|it| it.trim().split(' ').next())
        .filter(|it| it.contains('.') || matches!(*it, "cpu" | "memory"))
        .collect();
    let wanted = wanted.join(", ");
    let name = refused.workload.name.as_str();
    let scope = namespace_flag(&refused.workload);
    Some(
        Candidate::critical(say!(title, name, quota, wanted))
            .about(&refused.workload)
            .why(say!(why))
            .fix(say!(fix, wanted))
            .run(command!("kubectl describe quota{scope} {quota}", scope, quota).suggest(say!(shows_resources_quota)))
            .run(command!("kubectl describe limitrange{scope}", scope).suggest(say!(shows_limitrange_sets)))
            .proof(Proof::new(refused.event.span, Wording::Empty)),
    )
}
