//! Failed probes, from events and definitions.

use crate::base::i18n::Phrase;
use crate::diagnose::read::recency::newest_event;
use crate::model::event::Event;
use crate::model::pod::Pod;
use crate::phrase;

/// The newest event in which a probe of that name (`Readiness`, `Liveness`, `Startup`) failed.
pub fn failed_probe<'a>(pod: &'a Pod, probe: &str) -> Option<&'a Event> {
    newest_event(pod.events.iter().filter(|it| it.reason == "Unhealthy" && it.message.starts_with(probe)))
}

/// What the answer to a probe says about the cause.
pub fn explain_probe_answer(message: &str) -> Phrase {
    let code = message.split_once("statuscode: ").map(|(_, code)| code.trim());
    let has = |words: &[&str]| words.iter().any(|word| message.contains(word));
    match code {
        Some("404") => phrase!("The probe gets a 404: the application does not serve that path.", "探针得到 404：程序不提供该路径。"),
        Some("401" | "403") => phrase!(
            "The probe gets a {code}: its path requires authentication.",
            "探针得到 {code}：该路径需要认证。",
            code = code.unwrap_or_default()
        ),
        Some("400") => phrase!(
            "The probe gets a 400, usually because it sends HTTP to an HTTPS port. In that case it needs `scheme: HTTPS`.",
            "探针得到 400：通常是向 HTTPS 端口发送了 HTTP 请求。这种情况下需要设置 `scheme: HTTPS`。"
        ),
        Some(code) if code.starts_with('5') => phrase!(
            "The application is running but reports itself unhealthy ({code}), often because a dependency is down.",
            "程序在运行，但报告自身不健康（{code}），往往是它依赖的服务不可用。",
            code = code
        ),
        _ if has(&["connection refused", "failed to connect service"]) => phrase!(
            "Nothing is listening on the probe's port. The application is still starting, uses a different port, or listens only on \
            localhost.",
            "该端口没有进程监听：程序仍在启动、监听了其他端口，或只监听 localhost。"
        ),
        _ if has(&["context deadline exceeded", "timeout", "Timeout", "timed out"]) => phrase!(
            "The probe timed out (the default timeout is 1 s). The application may be still starting, starved of CPU, or hung.",
            "探针超时（默认 1 秒）。程序可能仍在启动、CPU 不足或已卡死。"
        ),
        _ if has(&["no route to host", "network is unreachable"]) => phrase!(
            "The node has no route to the pod. Check that node's pod network, not the application.",
            "节点没有到该 Pod 的路由：应检查该节点的 Pod 网络，而不是程序。"
        ),
        _ => phrase!("The event shows the probe's result.", "事件中有探针得到的结果。"),
    }
}

/// The fix for a probe failure that more time would not help: the probe got a response, or there is no route.
pub fn probe_fix(message: &str) -> Option<Phrase> {
    let code = message.split_once("statuscode: ").map(|(_, code)| code.trim());
    Some(match code {
        Some("404") => phrase!(
            "Correct the probe's `path`, and its port if the pod runs several servers. The response status must be between 200 and \
            399.",
            "修正探针的 `path`；如果 Pod 中运行着多个服务，也要修正端口。响应状态码必须在 200 到 399 之间。"
        ),
        Some("401" | "403") => phrase!(
            "Use a path that needs no authentication, or send credentials in `httpHeaders`. A `tcpSocket` probe only checks that the \
            port is open.",
            "让探针请求一个无需认证的路径，或在 `httpHeaders` 中发送认证信息。`tcpSocket` 探针只检查端口是否打开。"
        ),
        Some("400") => phrase!(
            "Set `scheme: HTTPS` in the probe if the port uses HTTPS. Otherwise, check which header or host name the application \
            expects.",
            "如果该端口使用 HTTPS，在探针中设置 `scheme: HTTPS`；否则查看程序要求的请求头或主机名。"
        ),
        Some(code) if code.starts_with('5') => phrase!(
            "Find the failing check in the application's log. A liveness probe should not check dependencies because a restart \
            cannot fix them.",
            "在程序日志中查看哪项检查失败。存活探针不应检查其他服务：重启并不能让它们恢复。"
        ),
        None if ["no route to host", "network is unreachable"].iter().any(|it| message.contains(it)) => {
            phrase!("Fix the pod network on that node.", "修复该节点的 Pod 网络。")
        }
        _ => return None,
    })
}

/// Seconds that a probe gives a container before it is killed: delay + period × failures.
pub fn budget(pod: &Pod, probe: &str) -> Option<u64> {
    budget_of(&pod.containers.iter().find_map(|it| it.probes.get(probe))?.value)
}

/// Like [`budget`], from the probe's definition: `http-get http://:8080/ delay=10s timeout=1s period=10s #success=1 #failure=3`.
pub fn budget_of(definition: &str) -> Option<u64> {
    let number = |key: &str| definition.split(' ').find_map(|word| word.strip_prefix(key)?.trim_end_matches('s').parse::<u64>().ok());
    // Releases after 1.36 print the field names of the API.
    let failures = number("#failure=").or_else(|| number("failureThreshold="))?;
    Some(number("delay=")?.saturating_add(number("period=")?.saturating_mul(failures)))
}
