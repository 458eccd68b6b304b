//! A systemd unit that the cluster needs is stopped, disabled or masked. Nothing restarts it.

use crate::base::span::Span;
use crate::diagnose::families::log_findings::excerpt;
use crate::diagnose::families::service_log::{Duty, OF_UNIT, duty, host_name, last_word, node_of, pods_hit, service_on, units_down};
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::rule::prelude::*;
use crate::model::unit::{Activity, Unit, UnitState};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The kubelet or another node service is stopped.", "节点上的 kubelet 或其他服务已停止。"),
    needs: "systemctl status kubelet; journalctl -u kubelet",
    check,
    explains: OF_UNIT,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let stopped = units_down(cluster).filter(|(_, activity, _)| *activity == Activity::Stopped);
    stopped.map(|(unit, _, line)| finding(cluster, unit, line)).collect()
}

fn finding(cluster: &Cluster, unit: &Unit, line: Span) -> Finding {
    let node = node_of(cluster, unit);
    let (service, name) = (service_on(&unit.name, &node), command!("{name}", name = unit.name));
    let (masked, disabled) = (unit.line(UnitState::Masked), unit.line(UnitState::Disabled));
    let (title, mut why, fix) = if masked.is_some() {
        (
            phrase!("{service} is stopped and masked", "{service} 已停止并被屏蔽", service = service),
            phrase!("A masked unit cannot be started, even manually.", "被屏蔽的单元无法启动，手动启动也不行。"),
            phrase!(
                "Find out why it was masked. Then run `systemctl unmask {name}` and `systemctl enable --now {name}`.",
                "先查明屏蔽的原因，再执行 `systemctl unmask {name}` 和 `systemctl enable --now {name}`。",
                name = name
            ),
        )
    } else if disabled.is_some() {
        (
            phrase!("{service} is stopped and disabled", "{service} 已停止且未设置开机启动", service = service),
            phrase!("A disabled unit does not start at boot.", "未启用的单元不会在开机时启动。"),
            phrase!(
                "Start and enable it: `systemctl enable --now {name}`.",
                "启动并启用它：`systemctl enable --now {name}`。",
                name = name
            ),
        )
    } else {
        (
            phrase!("{service} is stopped", "{service} 已停止", service = service),
            phrase!("The unit is not running, and systemd does not restart it.", "该单元没有运行，systemd 也不会重启它。"),
            phrase!(
                "Run `systemctl start {name}`, unless the unit was stopped for maintenance.",
                "如果不是因维护而停止，请启动它：`systemctl start {name}`。",
                name = name
            ),
        )
    };
    why = join_sentences(&why, &consequence(duty(&unit.name)));
    let mut proof = Proof::new(line, phrase!("not running", "它没有运行"));
    if let Some(loaded) = masked.or(disabled) {
        proof = proof.and(loaded, phrase!("does not start at boot", "它不会在开机时启动"));
    }
    if let Some(last) = last_word(cluster, unit) {
        let error =
            phrase!("An earlier run exited with: \"{error}\".", "之前的一次运行退出时报错：“{error}”。", error = excerpt(&last.message));
        why = join_sentences(&why, &error);
        proof = proof.and(last.last_span, phrase!("its last error", "它最后的错误"));
    }
    Finding::with_severity(severity(cluster, unit), title)
        .confidence(if unit.status().is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&node)
        .also(pods_hit(cluster, unit))
        .why(why)
        .fix(fix)
        .run(
            command!("journalctl -u {name} -n 50 --no-pager", name)
                .step_on(host_name(&node), phrase!("when the unit stopped, and any errors before that", "它何时停止，之前是否有报错")),
        )
        .proof(proof)
}

fn severity(cluster: &Cluster, unit: &Unit) -> Severity {
    let runs = |it: &Unit| it.name == unit.name && matches!(it.activity(), Some((Activity::Running, _)));
    match duty(&unit.name) {
        // Many services of a host are off on purpose.
        None => Severity::Info,
        Some(Duty::Support) => Severity::Warning,
        // Another replica takes over.
        Some(Duty::Scheduler | Duty::ControllerManager) if cluster.provenance.units.iter().any(runs) => Severity::Warning,
        Some(_) => Severity::Critical,
    }
}

fn consequence(duty: Option<Duty>) -> Phrase {
    match duty {
        Some(Duty::Kubelet | Duty::Distribution) => {
            phrase!(
                "Without this service, the node becomes NotReady and cannot start pods.",
                "没有它，节点会变为 NotReady，也不会启动 Pod。"
            )
        }
        Some(Duty::Runtime) => phrase!(
            "Without the container runtime, the kubelet cannot start or stop containers, and the node becomes NotReady.",
            "没有容器运行时，kubelet 无法启动或停止容器，节点会变为 NotReady。"
        ),
        Some(Duty::ApiServer) => phrase!("This host cannot serve API requests.", "该主机不再响应 API 请求。"),
        Some(Duty::Etcd) => {
            phrase!(
                "The API server works only while a majority of etcd members are running.",
                "只有多数 etcd 成员在运行，API 服务器才能工作。"
            )
        }
        Some(Duty::Scheduler) => {
            phrase!(
                "Without a running scheduler, new pods stay Pending with no events.",
                "没有调度器运行时，新 Pod 会一直 Pending，且没有任何事件。"
            )
        }
        Some(Duty::ControllerManager) => phrase!(
            "Without a running controller manager, Deployments create no pods and endpoints are not updated.",
            "没有控制器管理器运行时，Deployment 不会创建 Pod，端点也不会更新。"
        ),
        Some(Duty::Proxy) => phrase!(
            "This node's Service rules are no longer updated, so its pods cannot reach new or changed endpoints.",
            "该节点的 Service 规则不再更新，其中的 Pod 无法访问新增或变更的端点。"
        ),
        Some(Duty::Support) | None => phrase!("This matters only if the cluster uses the service.", "只有集群用到该服务时才有影响。"),
    }
}
