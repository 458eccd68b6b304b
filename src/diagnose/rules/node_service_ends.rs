//! The kubelet, the container runtime or k3s of a node keeps exiting; its last error says why.

use crate::diagnose::families::log_findings;
use crate::diagnose::families::service_log::{OF_SERVICE, is_up};
use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::{Level, LogFact};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("The kubelet or another service of a node keeps exiting.", "节点上的 kubelet 或其他服务反复退出。"),
    needs: "systemctl status kubelet; journalctl -u kubelet",
    check,
    explains: OF_SERVICE,
    ..Rule::DEFAULT
};

/// Services that a node cannot do without.
const SERVICES: [&str; 8] = ["kubelet", "k3s", "rke2", "containerd", "crio", "k0s", "microk8s", "etcd"];

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for fact in cluster.logs.iter().filter(|it| it.namespace.is_none()) {
        let Some(service) = service(fact) else { continue };
        let host = fact.node(cluster);
        if is_up(cluster, fact) || log_findings::is_past(cluster, fact) {
            continue;
        }
        match found.iter_mut().find(|it| it.subject == host) {
            Some(have) => have.evidence = have.evidence.clone().and(fact.last_span, phrase!("it exited", "它已退出")),
            None => found.push(finding(cluster, fact, service, host)),
        }
    }
    found
}

/// The service whose exit a line reports, if it is one of [`SERVICES`].
fn service(fact: &LogFact) -> Option<&str> {
    let program = fact.program.as_deref()?;
    let message = fact.message.as_str();
    // `kubelet.service: Main process exited, code=exited, status=1/FAILURE` is systemd's.
    let unit = if program == "systemd" { message.split_once(".service: ")?.0 } else { program };
    // Without a host name in the log, etcd is a pod.
    let named = fact.name.is_some() || unit != "etcd";
    let own = named && SERVICES.iter().any(|it| unit == *it || unit.strip_prefix(it).is_some_and(|rest| rest.starts_with('-')));
    // A service that was stopped on purpose ends by a signal.
    let ended = fact.signature == "systemd-unit-failed" && !message.contains("code=killed") && !message.contains("status=0");
    (own && (ended || is_last_word(fact))).then_some(unit)
}

/// Whether a program gives the reason for its exit. Source: kubernetes, `component-base/cli/run.go`: `"command failed" err="…"`, at level error.
fn is_last_word(fact: &LogFact) -> bool {
    fact.level == Level::Fatal || ["failed to run Kubelet", "\"command failed\""].iter().any(|words| fact.message.contains(words))
}

fn finding(cluster: &Cluster, fact: &LogFact, service: &str, host: ObjectRef) -> Finding {
    let place = if host.kind == Kind::Cluster { "NODE" } else { host.name.as_str() };
    let last =
        cluster.logs.iter().filter(|it| it.namespace.is_none() && it.name == fact.name && is_last_word(it)).max_by_key(|it| it.last_span);
    let ends = || phrase!("it exited", "它已退出");
    let proof = Proof::new(last.unwrap_or(fact).last_span, if last.is_some() { phrase!("its last error", "它最后的错误") } else { ends() });
    // It may only wait for another service.
    let waits =
        last.is_some_and(|it| ["connection refused", "i/o timeout", "deadline exceeded"].iter().any(|words| it.message.contains(words)));
    Finding::critical(match &host.kind {
        Kind::Cluster => phrase!("{service} keeps exiting", "{service} 反复退出", service = service),
        _ => phrase!("{service} on {place} keeps exiting", "{place} 上的 {service} 反复退出", service = service, place = place),
    })
    .likely()
    .about(&host)
    .why(match last {
        Some(last) => phrase!(
            "systemd restarts it every few seconds. Its last error: \"{said}\".",
            "systemd 每隔几秒就会重新启动它。最后的错误：“{said}”。",
            said = log_findings::excerpt(&last.message)
        ),
        None => phrase!(
            "systemd restarts it every few seconds. The reason is in its log, not in the state of the unit.",
            "systemd 每隔几秒就会重新启动它。退出的原因在它的日志里，而不在单元状态中。"
        ),
    })
    .fix(if waits {
        phrase!(
            "Restore the service at the address in that line, which does not answer. This one then stays up.",
            "该行中的地址没有响应：先修复那里的服务，本服务随后会自行恢复。"
        )
    } else {
        phrase!("Fix what its last error names. Restarting it does not help.", "解决最后一条错误所指的问题。仅仅重启没有用。")
    })
    .run(on_node(
        place,
        format!(
            "journalctl -u {service} --no-pager -n 200 | grep -iE 'fatal|failed to run|command failed|error:' | tail \
            -5"
        ),
        phrase!("the line with the reason", "说明原因的那一行"),
    ))
    .proof(proof.and(fact.last_span, ends()))
}
