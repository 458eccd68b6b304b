//! The reason for an incident in a few words, for the card of its cause.

use crate::base::i18n::{Phrase, Text};
use crate::catalogue::mention::missing;
use crate::catalogue::probe::Probe;
use crate::catalogue::schema::{PullFailure, Speaker};
use crate::diagnose::families::last_run::merely_finishes;
use crate::diagnose::prelude::*;
use crate::diagnose::read::Message;
use crate::diagnose::read::scheduler::{RefusalReason, refusal};
use crate::model::query::pods::pod_reason;
use crate::{phrase, text};

const NO_NODE: Text = text!("No node fits", "没有合适的节点");

/// A finding can quote thousands of messages.
const MAX_MESSAGES: usize = 4;

/// `None` if only the title can say it.
pub(super) fn brief(input: &Input<'_>, root: &Candidate) -> Option<Phrase> {
    let mut messages = root.lead(input).into_iter().chain(root.quotes(input)).take(MAX_MESSAGES);
    let unscheduled = || (root.subject.kind == Kind::Pod && root.phases(input) == [Phase::Schedule]).then(|| NO_NODE.phrase());
    messages
        .find_map(of_message)
        .or_else(|| of_state(root, input.pods.get(&root.subject)?))
        .or_else(|| of_requests(input, root))
        .or_else(unscheduled)
}

fn of_requests(input: &Input<'_>, root: &Candidate) -> Option<Phrase> {
    if !root.has_tag(Tag::FailsRequests) {
        return None;
    }
    let mut flows = input.provenance.traffic.iter().filter(|log| log.pod == root.subject).flat_map(|log| log.flows.values());
    if flows.clone().any(|flow| flow.ends_in_outage()) {
        return Some(phrase!("Requests fail", "请求失败"));
    }
    flows.any(|flow| flow.slowdown().is_some()).then(|| phrase!("Requests are slow", "请求变慢"))
}

fn of_message(message: &Message<'_>) -> Option<Phrase> {
    // A program's own errors can quote those of Kubernetes.
    if message.speaker == Some(Speaker::Pod) {
        return None;
    }
    let words = message.statement.text;
    if let Some(failure) = message.chain.as_ref().and_then(|chain| chain.cause().entry.pull_failure()) {
        return Some(of_pull(failure).phrase());
    }
    if let Some(probe) = Probe::that_failed(words) {
        return Some(match probe {
            Probe::Liveness => phrase!("Liveness probe fails", "存活探针失败"),
            Probe::Readiness => phrase!("Readiness probe fails", "就绪探针失败"),
            Probe::Startup => phrase!("Startup probe fails", "启动探针失败"),
        });
    }
    if let Some(kind) = missing(words).map(|(resource, _)| Kind::parse(resource)).filter(|kind| !kind.is_custom()) {
        return Some(phrase!("{kind} not found", "找不到 {kind}", kind = kind.short_name()));
    }
    match crate::diagnose::phase::of_message(message)? {
        [Phase::Create] => Some(phrase!("Cannot create pods", "无法创建 Pod")),
        [Phase::Mount] => Some(phrase!("Cannot mount a volume", "无法挂载卷")),
        [Phase::Sandbox] => Some(phrase!("No pod sandbox", "无法创建 Pod 沙箱")),
        _ => None,
    }
}

fn of_pull(failure: PullFailure) -> Text {
    match failure {
        PullFailure::Denied => text!("Image missing or private", "镜像不存在或需登录"),
        PullFailure::NotFound => text!("Image not found", "找不到镜像"),
        PullFailure::Unauthorized => text!("Registry denies access", "镜像仓库拒绝访问"),
        PullFailure::RateLimit => text!("Registry rate limit", "镜像仓库限流"),
        PullFailure::Name => text!("Cannot resolve registry", "无法解析镜像仓库"),
        PullFailure::Tls => text!("Registry TLS error", "镜像仓库 TLS 错误"),
        PullFailure::Unreachable => text!("Registry unreachable", "无法连接镜像仓库"),
        PullFailure::Platform => text!("Wrong image platform", "镜像平台不匹配"),
        PullFailure::Disk => text!("Node disk is full", "节点磁盘已满"),
    }
}

fn of_state(root: &Candidate, pod: &Pod) -> Option<Phrase> {
    let mut endings = pod.containers.iter().flat_map(|container| [&container.reason, &container.last_reason]).flatten();
    let is_quoted = |line| root.evidence.iter().take(MAX_MESSAGES).any(|quoted| quoted.span == line);
    if pod_reason(pod) == "OOMKilled" || endings.any(|ending| ending.value == "OOMKilled" && is_quoted(ending.span)) {
        return Some(phrase!("Out of memory", "内存耗尽"));
    }
    if pod.is_well() == Some(true) {
        return None;
    }
    if let Some(refusal) = refusal(pod) {
        let commonest = refusal.reasons.iter().rev().filter(|reason| reason.resource().is_some()).max_by_key(|reason| reason.nodes);
        let scarce = commonest.and_then(|reason| reason.resource()).filter(|_| refusal.closest() == RefusalReason::Insufficient);
        return Some(match scarce {
            Some("cpu") => phrase!("Not enough CPU", "CPU 不足"),
            Some("memory") => phrase!("Not enough memory", "内存不足"),
            _ => NO_NODE.phrase(),
        });
    }
    let words = match pod_reason(pod) {
        "InvalidImageName" => text!("Invalid image name", "镜像名称无效"),
        "ErrImagePull" | "ImagePullBackOff" => text!("Cannot pull its image", "无法拉取镜像"),
        "CrashLoopBackOff" if merely_finishes(pod) => text!("Exits without an error", "无错误却反复退出"),
        "CrashLoopBackOff" => text!("Keeps crashing", "反复崩溃"),
        "Error" => text!("Exited with an error", "出错退出"),
        "CreateContainerConfigError" => text!("Configuration error", "配置错误"),
        _ if matches!(pod.state(), PodState::CannotConfigure | PodState::CannotStart) => text!("Cannot start", "无法启动"),
        "Pending" | "ContainerCreating" => text!("Has not started", "尚未启动"),
        "Evicted" => text!("Evicted", "已被驱逐"),
        "Running" if pod.is_ready() == Some(false) => text!("Not ready", "未就绪"),
        _ => return None,
    };
    Some(words.phrase())
}
