//! Explains the decisions of the stages: why the first incident comes first, and why other candidates were set aside.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::object_ref::ObjectRef;

use crate::rank::{Loss, Rank};
use crate::read::standing::Resolution;
use crate::render::Reasoned;
use crate::result::finding::Finding;
use crate::trace::Decision;

/// How many decisions are listed.
const MAX_DECISIONS: usize = 20;

pub(super) fn reasoning(reasoned: &Reasoned<'_>, findings: &[Finding]) -> Vec<Phrase> {
    let mut all = Vec::new();
    let mut incidents = reasoned.incidents.iter().filter_map(|(cascade, rank)| Some((findings.get(cascade.root)?, rank)));
    if let (Some((first, rank)), Some((second, other))) = (incidents.next(), incidents.next()) {
        all.push(phrase!(
            "“{first}” ranks above “{second}” because {reason}.",
            "“{first}”排在“{second}”之前，因为{reason}。",
            first = &first.title,
            second = &second.title,
            reason = why_first(rank, other)
        ));
    }
    let decisions: BTreeSet<Phrase> = reasoned.trace.0.iter().map(|(subject, decision)| describe(subject, decision)).collect();
    let more = decisions.len().saturating_sub(MAX_DECISIONS);
    all.extend(decisions.into_iter().take(MAX_DECISIONS));
    all.extend((more > 0).then(|| phrase!("… and {n} more", "……还有 {n} 项", n = more)));
    all
}

/// The first field of the rank in which two incidents differ.
fn why_first(first: &Rank, second: &Rank) -> Phrase {
    if first.is_live != second.is_live {
        phrase!("the other is about a manifest that was not applied", "后者涉及的是尚未应用的清单")
    } else if first.may_explain_others {
        phrase!("it may be the cause of the other", "它可能就是后者的原因")
    } else if first.severity != second.severity {
        phrase!("it is more severe", "它更严重")
    } else if first.loss != second.loss {
        match first.loss {
            Loss::ControlPlane => phrase!("it may affect the whole cluster", "它可能影响整个集群"),
            Loss::Platform => phrase!("it affects nodes, DNS or the pod network", "它影响节点、DNS 或 Pod 网络"),
            Loss::Entry => phrase!("it stops a workload that users reach", "它使用户访问的工作负载不可用"),
            Loss::Dependency => phrase!("it stops a workload that others call", "它使其他工作负载调用的服务不可用"),
            _ if second.loss == Loss::Unused => {
                phrase!("the other is idle, or has been failing for over a week", "后者处于闲置状态，或已故障一周以上")
            }
            Loss::Workload => phrase!("it leaves a workload with no ready pods", "它使某个工作负载没有任何就绪的 Pod"),
            Loss::Capacity | Loss::Unknown | Loss::Unused => phrase!("its objects are visibly unhealthy", "相关对象的状态显示已受影响"),
        }
    } else if first.is_fresh != second.is_fresh {
        phrase!("the other incident's objects are more than a week old", "后者涉及的对象已存在一周以上")
    } else if first.effects != second.effects {
        phrase!("it explains more of the other findings", "它能解释更多其他提示")
    } else if (first.is_specific, first.depth, first.quotes_error) != (second.is_specific, second.depth, second.quotes_error) {
        phrase!("its cause is more specific", "它的原因更明确")
    } else if first.pods_down != second.pods_down {
        phrase!("more pods are down", "不可用的 Pod 更多")
    } else if first.confidence != second.confidence {
        phrase!("its diagnosis is more certain", "它更确定")
    } else {
        phrase!("they rank equally, so their order is arbitrary", "两者权重相同，先后不分主次")
    }
}

fn describe(subject: &ObjectRef, decision: &Decision) -> Phrase {
    let what = match subject.kind {
        Kind::Cluster => phrase!("A message", "一条消息"),
        _ => phrase!("A message about {name}", "关于 {name} 的一条消息", name = subject.name),
    };
    let reason = match decision {
        Decision::Resolved(resolution) => why_resolved(*resolution),
        Decision::Passing => phrase!("its messages are normal for a short time", "这类消息短时间内出现属于正常"),
        Decision::Hearsay => phrase!("the output is more specific than the problem description", "输出比问题描述提供了更多信息"),
    };
    phrase!("{what} was ignored: {reason}.", "{what}未予采用：{reason}。", what = what, reason = reason)
}

pub(super) fn why_resolved(resolution: Resolution) -> Phrase {
    match resolution {
        Resolution::Succeeded => phrase!("a later line reports success", "后面的行显示已经成功"),
        Resolution::Superseded => phrase!("a newer message or attempt superseded it", "已被较新的消息或尝试取代"),
        Resolution::Healthy => phrase!("the object is now healthy", "相关对象现在是正常的"),
        Resolution::Gone => phrase!("the object no longer exists", "相关对象已不存在"),
        Resolution::Old => phrase!("the message has stopped", "该消息已不再出现"),
        Resolution::Isolated | Resolution::Occasional => phrase!("the message did not recur", "该消息没有反复出现"),
        Resolution::Background => phrase!("the message does not come with the failed requests", "该消息并非伴随失败的请求出现"),
        Resolution::Shutdown => phrase!("the program was shutting down", "程序当时正在关闭"),
        Resolution::Rollout => phrase!("this is normal while an old pod is terminating", "旧 Pod 终止期间的正常现象"),
        Resolution::Unchosen => phrase!("no object in the bundle appears to be affected", "诊断包中没有对象因此受到影响"),
    }
}
