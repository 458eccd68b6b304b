//! etcd does not answer the API server in time.

use crate::catalogue::said::Said;
use crate::diagnose::families::log_findings;
use crate::diagnose::kubectl_errors::has_signal;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::{KubectlMessage, MessageClass};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("API requests time out waiting for etcd.", "etcd 应答超时，导致 API 请求失败。"),
    needs: "kubectl logs, or the error of kubectl",
    check,
    explains: &[Link { effect: "leader-election-churn", because: RENEWALS }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let facts = log_findings::current_facts(cluster, "apiserver-request-timeout-etcd");
    // A full database has a rule of its own.
    let of_etcd =
        |it: &&KubectlMessage| it.class == MessageClass::Etcd && !has_signal(it, "etcd-nospace-alarm") && !Said::DiskFull.is_in(&it.text);
    let error = cluster.messages.iter().find(of_etcd);
    let evidence = match (error, facts.first()) {
        (Some(error), _) => Proof::new(error.span, phrase!("kubectl reports the etcd error", "kubectl 显示了 etcd 的错误")),
        (None, Some(fact)) if log_findings::line_count(&facts) >= MIN_LINES => log_findings::log_proof(fact),
        _ => return Vec::new(),
    };
    let evidence = facts.iter().fold(evidence, |proof, fact| proof.and(fact.last_span, log_findings::log_note(fact)));
    let no_leader = error.is_some_and(|it| has_signal(it, "etcd-no-leader"));
    vec![
        Finding::with_severity(
            if error.is_some() { Severity::Critical } else { Severity::Warning },
            if no_leader {
                phrase!("etcd has no leader: the API cannot read or write", "etcd 没有领导者：API 无法读写")
            } else {
                phrase!("API server requests to etcd are timing out", "etcd 未能及时应答 API 服务器")
            },
        )
        .also(facts.iter().map(|it| log_findings::log_object(cluster, it)).filter(|it| *it != ObjectRef::cluster()).collect())
        .why(if no_leader {
            phrase!(
                "An API server is responding, but too few etcd members can reach each other, or a leader election is in \
                progress. If this lasts more than a few seconds, quorum has been lost.",
                "API 服务器有应答，但能互通的 etcd 成员不足多数，或正在选主。若持续超过几秒，就是失去了法定人数。"
            )
        } else {
            phrase!(
                "etcd is not completing the API server's requests: too few members are up, a leader election is in progress, \
                or the disk is too slow.",
                "API 服务器把请求转给 etcd，但 etcd 没有完成：存活成员太少、正在选主，或磁盘太慢。"
            )
        })
        .fix(phrase!(
            "Check that all etcd members are up, then check their disk latency. The API server itself is not at fault.",
            "先确认所有 etcd 成员都在运行，再检查其磁盘延迟。问题不在 API 服务器本身。"
        ))
        .run(command!("kubectl get --raw '/readyz?verbose'").step(phrase!("whether the etcd checks pass", "etcd 的检查是否通过？")))
        .run(command!("kubectl get pods -n kube-system -l component=etcd -o wide").step(phrase!(
            "the members and their nodes; if the API is down, run `crictl ps -a --name etcd` on each node",
            "各成员及其节点；若 API 不应答，在每个节点执行 `crictl ps -a --name etcd`"
        )))
        .proof(evidence),
    ]
}

const RENEWALS: Because =
    |_, _, _| Some(phrase!("lease renewals go through etcd, which is timing out", "续租要写入 etcd，而 etcd 未能及时应答"));

/// Fewer lines than this are one short stall.
const MIN_LINES: u64 = 3;
