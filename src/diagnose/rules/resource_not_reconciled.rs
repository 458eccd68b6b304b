//! A custom resource is still pending, or still has no status, long after it was created.

use crate::base::span::Span;
use crate::base::time::age;
use crate::diagnose::families::wiring::{describe, described};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A custom resource stays pending or has no status.", "自定义资源一直处于等待状态，或没有状态。"),
    needs: "kubectl get KIND",
    check,
    ..Rule::DEFAULT
};

/// A controller writes a first status within seconds, and most work is done within minutes.
const GRACE_SECS: i64 = 600;
const STATES: [&str; 5] = ["STATE", "PHASE", "STATUS", "status.state", "status.phase"];

fn check(cluster: &Cluster) -> Vec<Finding> {
    let custom = cluster.others.values().filter(|it| matches!(it.id.kind, Kind::Other(_)) && !it.id.kind.name().contains(' '));
    let late: Vec<_> = custom.filter_map(|it| Some((it, sign(it)?, cluster.age_of(it).filter(|secs| *secs >= GRACE_SECS)?))).collect();
    late.chunk_by(|a, b| a.0.id.kind == b.0.id.kind && a.0.id.namespace == b.0.id.namespace && a.1.0 == b.1.0)
        .filter_map(|group| finding(cluster, group))
        .collect()
}

/// Whether the object is pending, as opposed to without a status, and the line that shows it.
fn sign(it: &Other) -> Option<(bool, Span)> {
    if let Some(state) = it.field(&STATES).filter(|state| !state.value.is_empty()) {
        return state.value.eq_ignore_ascii_case("pending").then_some((true, state.span));
    }
    // Flux does not reconcile a HelmRepository of type OCI. Source: fluxcd.io, "Helm Repositories", Helm OCI repository.
    let is_static = it.field_text(&["URL"]).starts_with("oci://");
    let ready = it.fields.get("READY").filter(|cell| cell.value.is_empty() && !is_static)?;
    Some((false, it.fields.get("AGE").map_or(ready.span, |cell| cell.span)))
}

fn finding(cluster: &Cluster, group: &[(&Other, (bool, Span), i64)]) -> Option<Finding> {
    let (&(first, (is_pending, line), secs), rest) = group.split_first()?;
    let (object, since) = (described(&first.id), age(secs));
    let (title, why) = if is_pending {
        (
            phrase!(
                "{object} is still pending, {since} after it was created",
                "{object} 创建 {since} 后仍处于 pending 状态",
                object = object,
                since = since
            ),
            phrase!(
                "Its controller has seen it, but is waiting for something. The reason is usually in its status or events.",
                "其控制器已经看到它，但在等待某个条件。原因通常写在它的状态或事件中。"
            ),
        )
    } else {
        (
            phrase!(
                "{object} has no status, {since} after it was created",
                "{object} 创建 {since} 后仍没有状态",
                object = object,
                since = since
            ),
            phrase!(
                "READY is empty, so no controller has reported on it. The controller may be down, not watch this namespace, or fail \
                before it writes a status.",
                "READY 为空，说明还没有控制器报告过它的状态。控制器可能没有运行、没有监视该命名空间，或在写入状态之前就失败了。"
            ),
        )
    };
    // A bundle has objects that wait on purpose, and nobody chose them.
    let severity = if cluster.provenance.is_collected(line) { Severity::Info } else { Severity::Warning };
    Some(
        Finding::with_severity(severity, title)
            .likely()
            .about(&first.id)
            .also(rest.iter().map(|(it, ..)| it.id.clone()).collect())
            .why(why)
            .fix(phrase!("Read its status and events, then the log of its controller.", "先查看它的状态和事件，再查看其控制器的日志。"))
            .run(describe(&first.id, phrase!("status and recent events", "状态和最近的事件")))
            .proof(Proof::new(line, phrase!("the state", "它的状态"))),
    )
}
