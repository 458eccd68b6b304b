//! OLM has a new version of an operator ready, and waits for someone to approve it.

use crate::base::span::Span;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An operator installation or update is awaiting approval.", "Operator 的安装或更新在等待批准。"),
    needs: "oc get installplans -A",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let of = |kind: &'static str| {
        cluster.others.values().filter(move |it| it.id.kind.name().to_ascii_lowercase().trim_end_matches('s').starts_with(kind))
    };
    let plans: Vec<Finding> = of("installplan").filter_map(|it| Some(finding(it, plan(it)?))).collect();
    // A Subscription only points to its plan.
    if plans.is_empty() { of("subscription").filter_map(|it| Some(finding(it, subscription(it)?))).collect() } else { plans }
}

/// The line that shows that a plan is not approved.
fn plan(it: &Other) -> Option<Span> {
    let manual = it.field_text(&["APPROVAL", "Approval", "spec.approval"]) == "Manual";
    let approved = it.field(&["APPROVED", "Approved", "spec.approved"])?;
    (manual && approved.value.eq_ignore_ascii_case("false")).then_some(approved.span)
}

// Source: operator-framework/api, pkg/operators/v1alpha1/subscription_types.go.
fn subscription(it: &Other) -> Option<Span> {
    it.condition("InstallPlanPending").filter(|it| it.status == "True" && it.reason == "RequiresApproval").map(|it| it.span)
}

fn finding(it: &Other, line: Span) -> Finding {
    let (name, place) = (it.id.name.as_str(), namespace_flag(&it.id));
    let approve = command!("kubectl patch installplan{place} NAME --type merge -p '{{\"spec\":{{\"approved\":true}}}}'", place);
    Finding::warning(phrase!("{name}: the OLM installation is awaiting approval", "{name}：OLM 在等待人工批准安装", name = name))
        .about(&it.id)
        .why(phrase!(
            "The Subscription has `installPlanApproval: Manual`, so nothing is installed or updated until its InstallPlan is \
            approved. One plan may update several operators in the namespace.",
            "该 Subscription 设置了 `installPlanApproval: Manual`。在 InstallPlan 获得批准之前，不会安装或更新任何内容。同一个计划可能\
        包含该命名空间中多个 Operator 的更新。"
        ))
        .fix(phrase!("Review the plan, then approve it: `{approve}`.", "先查看计划的内容，然后批准：`{approve}`。", approve = approve))
        .run(command!("kubectl get installplans{place}", place).step(phrase!("which plans are awaiting approval", "哪些计划在等待")))
        .proof(Proof::new(line, phrase!("not approved", "尚未批准")))
}
