//! The limit for mutating requests in flight is higher than the limit for read-only ones, and the two limits are enforced separately.

use crate::diagnose::families::flags_step::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pods_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "Without priority and fairness, --max-mutating-requests-inflight is above --max-requests-inflight.",
        "关闭优先级和公平性时，--max-mutating-requests-inflight 大于 --max-requests-inflight。"
    ),
    needs: "kubectl describe pod kube-apiserver-…",
    check,
    ..Rule::DEFAULT
};

/// Default of --max-requests-inflight. Source: `kube-apiserver --help`, 1.36; unchanged since 1.4.
const READING: u64 = 400;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut res = Vec::new();
    // By default the two are summed to one limit, and which is greater does not matter. Source: `kube-apiserver --help`.
    let apart = |pod: &&Pod| pod.flag("enable-priority-and-fairness").is_some_and(|it| it.value == "false");
    for pod in pods_of(cluster, Role::ApiServer).filter(apart) {
        let Some(mutating) = pod.flag("max-mutating-requests-inflight") else { continue };
        let reading = pod.flag("max-requests-inflight");
        let Ok(writes) = mutating.value.parse::<u64>() else { continue };
        let reads = reading.as_ref().and_then(|it| it.value.parse::<u64>().ok()).unwrap_or(READING);
        if writes <= reads {
            continue;
        }
        let mut it = Finding::info(phrase!(
            "The API server allows more concurrent writes ({writes}) than reads ({reads})",
            "API 服务器允许的并发写请求（{writes}）多于读请求（{reads}）",
            writes = writes,
            reads = reads
        ))
        .about(&pod.id)
        .why(phrase!(
            "The defaults are 200 writes and 400 reads. With `--enable-priority-and-fairness=false` the limits apply \
            separately, so a burst of writes can overload etcd.",
            "默认值是 200 个写请求和 400 个读请求。设置 `--enable-priority-and-fairness=false` 后两个上限各自生效，\
            突发的写请求可能压垮 etcd。",
        ))
        .fix(phrase!("Remove that flag, or set the write limit below the read limit.", "去掉该参数，或把写请求的上限设得低于读请求。"))
        .run(describe(pod))
        .proof(Proof::new(mutating.span, phrase!("the write limit", "写请求的上限")));
        if let Some(reading) = reading {
            it.evidence = it.evidence.and(reading.span, phrase!("the read limit", "读请求的上限"));
        }
        res.push(it);
    }
    res
}
