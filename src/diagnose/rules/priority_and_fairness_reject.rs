//! The API server rejects requests because there are too many.

use crate::catalogue::said::Said;
use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The API server is throttling requests (429).", "API 服务器拒绝请求：过多（429）。"),
    needs: "kubectl logs, or the error of kubectl",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // An eviction that a PodDisruptionBudget refuses has the same code, which is normal in a drain.
    let error = cluster.messages.iter().find(|it| it.class == MessageClass::Throttled && !Said::BudgetForbidsEviction.is_in(&it.text));
    let facts = log_findings::current_facts(cluster, "priority-and-fairness-reject");
    let lines = log_findings::line_count(&facts);
    let evidence = match (error, facts.first()) {
        (Some(error), _) => Proof::new(error.span, phrase!("kubectl's error", "kubectl 的报错")),
        (None, Some(fact)) if lines >= MIN_REJECTIONS => log_findings::log_proof(fact),
        _ => return Vec::new(),
    };
    vec![
        Finding::warning(phrase!("The API server is rejecting requests: too many requests (429)", "API 服务器拒绝请求：并发过多（429）"))
            .also(facts.iter().map(|it| log_findings::log_object(cluster, it)).filter(|it| *it != ObjectRef::cluster()).collect())
            .why(phrase!(
                "The API server gives each group of clients a share of its concurrency limit. Either one group exceeds its share \
                (a controller in a hot loop, or many clients listing everything), or the server is slow and requests are piling \
                up.",
                "API 服务器同时处理的请求按客户端类别分配份额。某类客户端超出了份额（控制器陷入循环，或大量全量 list），\
                或服务器变慢导致请求堆积。",
            ))
            .fix(phrase!(
                "Find and throttle the client that sends the most requests before raising any limits.",
                "找出请求最多的客户端并对其限流；之后才考虑提高上限。"
            ))
            // Source: kubernetes/apiserver pkg/util/flowcontrol/apf_controller_debug.go.
            .run(
                command!("kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels")
                    .step(phrase!("which priority level has RejectedRequests", "RejectedRequests：哪个优先级在拒绝请求")),
            )
            .proof(evidence),
    ]
}

/// After fewer rejections, clients simply retry.
const MIN_REJECTIONS: u64 = 5;
