//! A `ResourceQuota` has less than a tenth left.

use crate::diagnose::rule::prelude::*;
use crate::model::quantity::milli;
use crate::span::Span;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A quota is nearly used up.", "配额即将用尽。"),
    needs: "kubectl get quota -A, kubectl describe quota …",
    check: |cluster| cluster.others_of(&Kind::ResourceQuota).filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(quota: &Other) -> Option<Finding> {
    let name = quota.id.name.as_str();
    let mut tight: Vec<(String, Span, bool)> = Vec::new();
    let mut judge = |resource: &str, used: &str, hard: &str, span: Span| {
        // A hard limit of 0 forbids the resource on purpose.
        let Some((has, most)) = milli(used).zip(milli(hard)).filter(|(_, most)| *most > 0) else { return };
        if has >= most.saturating_sub(most / 10) && !tight.iter().any(|(it, _, _)| it.starts_with(&format!("{resource} "))) {
            tight.push((format!("{resource} {used}/{hard}"), span, has >= most));
        }
    };
    for (path, hard) in &quota.fields {
        if let Some(resource) = path.strip_prefix("status.hard.")
            && let Some(used) = quota.fields.get(format!("status.used.{resource}").as_str())
        {
            judge(resource, &used.value, &hard.value, hard.span);
        }
        // `pods: 2/2, requests.cpu: 800m/1`
        if matches!(path.as_str(), "REQUEST" | "LIMIT") {
            for (resource, rest) in hard.value.split(", ").filter_map(|it| it.split_once(": ")) {
                if let Some((used, most)) = rest.split_once('/') {
                    judge(resource, used, most, hard.span);
                }
            }
        }
    }
    let (_, span, _) = tight.first()?;
    let full = tight.iter().any(|(_, _, full)| *full);
    let list = tight.iter().map(|(it, _, _)| it.as_str()).collect::<Vec<_>>().join(", ");
    Some(
        Finding::info(if full {
            phrase!("Quota {name} is used up: {list}", "配额 {name} 已用尽：{list}", name = name, list = list)
        } else {
            phrase!("Quota {name} is nearly used up: {list}", "配额 {name} 即将用尽：{list}", name = name, list = list)
        })
        .about(&quota.id)
        .why(phrase!(
            "Requests beyond the quota are refused. A rolling update needs headroom too: it creates new pods before \
            it removes old ones.",
            "超出配额的请求会被拒绝。滚动更新同样需要余量：它会先创建新 Pod，再移除旧的。"
        ))
        .fix(phrase!(
            "Raise the quota, or lower requests and replicas, before the next update.",
            "在下次更新之前提高配额，或降低请求量与副本数。"
        ))
        .run(kubectl(
            format!("kubectl describe quota{} {name}", in_namespace(&quota.id)),
            phrase!("used and hard, per resource", "每种资源的已用量与上限"),
        ))
        .proof(Proof::new(*span, phrase!("used and hard", "已用量与上限"))),
    )
}
