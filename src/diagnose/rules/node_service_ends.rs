//! The kubelet, the container runtime or another service of a node exits, is killed or does not finish starting.

use crate::base::span::Span;
use crate::base::strings::truncate;
use crate::diagnose::families::log_findings::{excerpt, is_past};
use crate::diagnose::families::service_log::{Duty, OF_UNIT, duty, host_name, is_up, last_word, node_of, pods_hit, service_on, units_down};
use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::LogFact;
use crate::model::unit::{Activity, Unit, UnitState};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("The kubelet or another node service failed or was killed.", "节点上的 kubelet 或其他服务失败或被终止。"),
    needs: "systemctl status kubelet; journalctl -u kubelet",
    check,
    explains: OF_UNIT,
    ..Rule::DEFAULT
};

/// Longest error in a title.
const MAX_ERROR_CHARS: usize = 120;

/// The title, reason and fix of a finding, and the command that shows more with its purpose.
struct Words {
    title: Phrase,
    why: Phrase,
    fix: Phrase,
    command: (Command, Phrase),
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let failing = units_down(cluster).filter(|(_, activity, _)| *activity != Activity::Stopped);
    let mut found: Vec<Finding> = failing.map(|(unit, activity, line)| of_unit(cluster, unit, activity, line)).collect();
    // Without a message from systemd, a program's last error shows that it exited.
    let mut nodes = Vec::new();
    for fact in cluster.logs.iter().rev().filter(|it| !it.is_of_pod(cluster) && it.is_last_word()) {
        let Some(service) = fact.program.as_deref().filter(|it| is_service(it, fact)) else { continue };
        let node = fact.node(cluster);
        let has_state = cluster.provenance.units.iter().any(|unit| unit.wrote(fact) && unit.activity().is_some());
        if has_state || nodes.contains(&node) || is_up(cluster, fact) || is_past(cluster, fact) {
            continue;
        }
        let words = exited(&service_on(service, &node), service, Activity::Failed, Some(fact));
        found.push(draft(Severity::Critical, words, &node).likely().proof(Proof::new(fact.last_span, last_error())));
        nodes.push(node);
    }
    found
}

/// Without a host name in the log, a component of the control plane is a pod.
fn is_service(program: &str, fact: &LogFact) -> bool {
    match duty(program) {
        Some(Duty::Kubelet | Duty::Distribution | Duty::Runtime) => true,
        Some(Duty::Etcd) => fact.name.as_deref().is_some_and(|host| !host.starts_with("etcd")),
        _ => false,
    }
}

fn of_unit(cluster: &Cluster, unit: &Unit, activity: Activity, line: Span) -> Finding {
    let node = node_of(cluster, unit);
    let (service, name) = (service_on(&unit.name, &node), unit.name.as_str());
    let (failure, last) = (unit.failure(), last_word(cluster, unit));
    let state = || phrase!("reported by systemd", "systemd 的报告");
    let killed = failure.and_then(|(how, line)| Some((killed(&service, name, how)?, Proof::new(line, state()))));
    let (words, proof) = killed.unwrap_or_else(|| {
        let proof = last.map_or_else(|| Proof::new(line, state()), |it| Proof::new(it.last_span, last_error()));
        (if activity == Activity::Starting { starting(&service, name) } else { exited(&service, name, activity, last) }, proof)
    });
    let others = [UnitState::Killed, UnitState::Exited, UnitState::Restarted].into_iter().filter_map(|it| unit.line(it));
    let proof = others.fold(proof.and(line, state()), |proof, line| proof.and(line, state()));
    let severity = if matches!(duty(&unit.name), None | Some(Duty::Support)) { Severity::Warning } else { Severity::Critical };
    draft(severity, words, &node).likely().also(pods_hit(cluster, unit)).proof(proof)
}

fn draft(severity: Severity, words: Words, node: &ObjectRef) -> Draft {
    let Words { title, why, fix, command: (command, purpose) } = words;
    Finding::with_severity(severity, title).about(node).why(why).fix(fix).run(command.step_on(host_name(node), purpose))
}

fn last_error() -> Phrase {
    phrase!("the last error", "它最后的错误")
}

fn last_lines(name: &str) -> (Command, Phrase) {
    (
        command!("journalctl -u {name} -n 50 --no-pager", name),
        phrase!("what the service was doing or waiting for", "它当时在做什么或等待什么"),
    )
}

/// The text for a service that did not exit by itself.
fn killed(service: &Phrase, name: &str, how: UnitState) -> Option<Words> {
    let kernel_log = || {
        let command = command!("journalctl -k --no-pager -n 200 | grep -i -e oom -e 'killed process'");
        (command, phrase!("whether the kernel killed it, and what used the memory", "是否被内核终止，内存被什么占用"))
    };
    Some(match how {
        UnitState::TimedOut => Words {
            title: phrase!("{service} timed out, and systemd killed it", "{service} 超时，被 systemd 终止", service = service),
            why: phrase!(
                "The service did not finish starting or stopping in time. It was slow or blocked, and did not exit with an error.",
                "它没有按时完成启动或停止。它并非因报错退出，而是过慢或被阻塞。"
            ),
            fix: phrase!(
                "Check what the service is waiting for: a slow disk, etcd or an unreachable address. Only raise TimeoutStartSec \
                or TimeoutStopSec if it really needs longer.",
                "检查它在等待什么：过慢的磁盘、etcd，或无法访问的地址。只有确实需要更长时间时，才调高 TimeoutStartSec 或 \
                 TimeoutStopSec。"
            ),
            command: last_lines(name),
        },
        UnitState::Watchdog => Words {
            title: phrase!(
                "{service} hung, and systemd killed it after a watchdog timeout",
                "{service} 卡住，看门狗超时后被 systemd 终止",
                service = service
            ),
            why: phrase!(
                "The service missed its watchdog deadline (WatchdogSec), usually because the host is overloaded or its disk has \
                stalled.",
                "它没有按时向看门狗报告（WatchdogSec）。通常是主机过载或磁盘卡顿。"
            ),
            fix: phrase!("Check the host's CPU, memory and disk load at that time.", "检查主机当时的 CPU、内存和磁盘负载。"),
            command: last_lines(name),
        },
        UnitState::OutOfMemory => Words {
            title: phrase!("{service} ran out of memory and was killed (OOM)", "{service} 因内存不足（OOM）被终止", service = service),
            why: phrase!("The host ran out of memory, or the unit reached its MemoryMax.", "主机内存耗尽，或该单元达到了 MemoryMax。"),
            fix: phrase!(
                "Set memory limits on pods, and reserve host memory with systemReserved in the kubelet configuration.",
                "为 Pod 设置内存限制，并在 kubelet 配置中用 systemReserved 为主机预留内存。"
            ),
            command: kernel_log(),
        },
        UnitState::Killed => Words {
            title: phrase!("{service} was killed with SIGKILL", "{service} 被 SIGKILL 终止", service = service),
            why: phrase!(
                "The signal came from the kernel's OOM killer, from systemd after a timeout, or from a user. The service did not \
                exit on its own.",
                "它并非自行退出。信号来自内核的 OOM killer、超时后的 systemd，或某个用户。"
            ),
            fix: phrase!("Check the kernel log for an OOM kill at that time.", "查看内核日志，确认当时是否发生了 OOM。"),
            command: kernel_log(),
        },
        _ => return None,
    })
}

fn starting(service: &Phrase, name: &str) -> Words {
    Words {
        title: phrase!("{service} is stuck starting", "{service} 一直没有完成启动", service = service),
        why: phrase!(
            "The unit is still activating: it is either blocked, or failing and being restarted by systemd.",
            "该单元仍处于 activating：它被阻塞，或者失败后被 systemd 重新启动。"
        ),
        fix: phrase!("Read the service's log on that host and fix the recurring error.", "在该主机上查看它的日志，解决反复出现的错误。"),
        command: last_lines(name),
    }
}

fn exited(service: &Phrase, name: &str, activity: Activity, last: Option<&LogFact>) -> Words {
    let (title, state) = if activity == Activity::Restarting {
        (
            phrase!("{service} is crash-looping", "{service} 反复退出", service = service),
            phrase!("systemd restarts the service every few seconds.", "systemd 每隔几秒就会重新启动它。"),
        )
    } else {
        (
            phrase!("{service} exited with an error", "{service} 因错误退出", service = service),
            phrase!("The service failed.", "该服务运行失败。"),
        )
    };
    // An error that the catalogue knows has its own finding.
    let title = match last.filter(|it| it.meaning().is_none()) {
        Some(it) => phrase!("{title}: {reason}", "{title}：{reason}", title = title, reason = truncate(&it.message, MAX_ERROR_CHARS)),
        None => title,
    };
    let reason = last.map_or_else(
        || phrase!("The cause is in the service's log, not in the unit status.", "退出的原因在它的日志里，而不在单元状态中。"),
        |it| phrase!("Last error: \"{error}\".", "最后的错误：“{error}”。", error = excerpt(&it.message)),
    );
    // It may only wait for another service.
    let waits =
        last.is_some_and(|it| ["connection refused", "i/o timeout", "deadline exceeded"].iter().any(|words| it.message.contains(words)));
    let fix = if waits {
        phrase!(
            "Restore the unreachable service at the address in that line. This service should then stay up.",
            "该行中的地址无法访问：先修复那里的服务，本服务随后应能保持运行。"
        )
    } else {
        phrase!("Fix the last error in the service's log. A restart alone will not help.", "修复服务日志中的最后一条错误。仅仅重启没有用。")
    };
    let command = command!("journalctl -u {name} --no-pager -n 200 | grep -iE 'fatal|failed to run|command failed|error:' | tail -5", name);
    let why = phrase!("{state} {reason}", "{state}{reason}", state = state, reason = reason);
    Words { title, why, fix, command: (command, phrase!("the line that shows the cause", "说明原因的那一行")) }
}
