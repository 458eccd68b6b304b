//! A `ResourceQuota` refuses pods that a controller wants to create.

use porthole_model::quantity::milli;

use crate::families::refused_pods::{Refused, between, refused};
use crate::prelude::*;
use crate::texts::rules_quota_exceeded as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events, kubectl describe rs …",
    depth: Depth::Cause,
    site: &[Site::Controllers, Site::ApiServer],
    check: |input| refused(input, &["exceeded quota"]).iter().filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(refused: &Refused<'_>) -> Option<Candidate> {
    let message = refused.event.message.as_str();
    let quota = between(message, "exceeded quota: ", ",")?;
    let name = refused.workload.name.as_str();
    let scope = namespace_flag(&refused.workload);
    let list = |from: &str, to: &str| between(message, from, to).unwrap_or_default();
    let (requested, used, hard) = (list("requested: ", ", used"), list("used: ", ", limited"), list("limited: ", "\n"));
    let of = |list: &str, key: &str| {
        list.split(',').find_map(|it| it.split_once('=').filter(|(have, _)| have.trim() == key).map(|(_, value)| value.trim().to_owned()))
    };
    let over = |key: &str| Some(milli(&of(used, key)?)?.saturating_add(milli(&of(requested, key)?)?) > milli(&of(hard, key)?)?);
    let sum = |key: &str| Some(format!("{key}: {} + {} > {}", of(used, key)?, of(requested, key)?, of(hard, key)?));
    let sums: Vec<String> = requested
        .split(',')
        .filter_map(|it| it.split_once('='))
        .map(|(key, _)| key.trim())
        .filter(|key| over(key) == Some(true))
        .filter_map(sum)
        .collect();
    let is_job = message.contains("jobs.batch \"");
    let why = if is_job {
        say!(why_one_more_job)
    } else if sums.is_empty() {
        say!(why_api_server)
    } else {
        say!(why_one_more_pod, sums = sums.join(", "))
    };
    let (objects, fix, listing) = if is_job {
        (say!(jobs), say!(fix_delete_finished), command!("kubectl get jobs{scope}", scope).suggest(say!(shows_jobs_count)))
    } else {
        (say!(pods), say!(fix_lower_requests), command!("kubectl get pods{scope}", scope).suggest(say!(shows_pods_count)))
    };
    Some(
        Candidate::critical(say!(title, name, objects, quota))
            .about(&refused.workload)
            .why(why)
            .fix(fix)
            .run(command!("kubectl describe quota{scope} {quota}", scope, quota).suggest(say!(shows_usage_limit)))
            .run(listing)
            .proof(Proof::new(refused.event.span, Wording::Empty)),
    )
}
