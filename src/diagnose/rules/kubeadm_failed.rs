//! kubeadm stopped: a preflight check failed, the token has expired, or the control plane does not start.
//! Source: kubernetes/kubernetes, `cmd/kubeadm/app/preflight/checks.go`, `cmd/kubeadm/app/discovery/token`.

use crate::catalogue::stated::{slot, states};
use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::LogFact;

pub(super) const DEPTH: Depth = Depth::Outcome;

pub(super) const RULE: Rule = Rule {
    summary: text!("kubeadm stopped with an error.", "kubeadm 因错误而中止。"),
    needs: "kubeadm init, join, upgrade",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // A later success in the same output resolves the error.
    let done = |fact: &LogFact| {
        let later = |it: &LogFact| it.span.source == fact.span.source && it.span.start > fact.last_span.start;
        cluster.logs.iter().any(|it| it.signature == "kubeadm-done" && later(it))
    };
    // Failed checks come before timeouts.
    let waits = cluster.logs.iter().filter(|it| it.signature == "kubeadm-control-plane");
    let facts: Vec<&LogFact> =
        cluster.logs.iter().filter(|it| log_findings::kubeadm_complains(it)).chain(waits).filter(|it| !done(it)).collect();
    let Some(first) = facts.first() else { return Vec::new() };
    let mut evidence = Proof::new(first.span, phrase!("kubeadm's error", "kubeadm 的报错"));
    // The first error says more than `[preflight] Some fatal errors occurred:`.
    let named = facts.iter().find(|it| states("kubeadm-check-other", &it.message)).map(|it| it.span);
    for fact in &facts {
        evidence =
            evidence.and(fact.span, phrase!("another error", "另一个错误")).and(fact.last_span, phrase!("another error", "另一个错误"));
    }
    // `[WARNING Hostname]: hostname "cp-1" could not be reached`
    let mut beside = cluster.logs.iter().filter(|it| it.span.source == first.span.source);
    let host = beside.find_map(|it| slot(&["kubeadm-warnings"], "host", &it.message));
    let (title, why, fix, next) = words(first, host.as_deref().unwrap_or("NODE"));
    vec![Finding::critical(title).why(why).fix(fix).run(next).proof(evidence.led_by(named.unwrap_or_default()))]
}

/// Title, reason, fix, and a command to run on the host.
fn words(fact: &LogFact, host: &str) -> (Phrase, Phrase, Phrase, Step) {
    if log_findings::kubeadm_complains(fact) {
        return (
            phrase!("kubeadm failed its preflight checks and made no changes", "kubeadm 在预检阶段中止，没有做任何改动"),
            phrase!(
                "kubeadm reports: \"{said}\".",
                "它报告：“{said}”。",
                said = log_findings::excerpt(fact.message.trim_start_matches("error execution phase "))
            ),
            phrase!("Fix each listed error, then rerun kubeadm.", "解决其中列出的所有错误，然后重新执行。"),
            command!("systemctl status containerd kubelet --no-pager")
                .step_on(host, phrase!("are the container runtime and the kubelet running?", "容器运行时和 kubelet 是否在运行？")),
        );
    }
    if states("kubeadm-upgrade-stuck", &fact.message) {
        return (
            phrase!(
                "kubeadm upgrade failed and tried to restore the previous control plane",
                "kubeadm upgrade 失败，并已尝试恢复原来的控制平面"
            ),
            // Source: cmd/kubeadm/app/phases/upgrade/staticpods.go, rollbackOldManifests.
            phrase!(
                "The kubelet did not start a new static pod in time, so kubeadm restored the saved manifests. Verify that the \
                cluster is running as before.",
                "kubelet 没有及时启动某个新的静态 Pod，因此 kubeadm 放回了事先保存的清单。请确认集群仍按原样运行。"
            ),
            phrase!(
                "Check the new pod's image and log to find out why it did not start, then rerun the same upgrade.",
                "查明新的 Pod 为何没有启动（镜像、日志），然后重新执行同一升级命令。"
            ),
            command!("crictl ps -a; journalctl -u kubelet -n 50 --no-pager; ls /etc/kubernetes/tmp")
                .step_on(host, phrase!("the containers, the kubelet's log and the saved manifests", "容器、kubelet 日志以及保存的清单")),
        );
    }
    (
        phrase!("kubeadm timed out: the control plane on this host did not start", "kubeadm 等待超时：本机的控制平面没有启动"),
        phrase!(
            "The kubelet should have started kube-apiserver, etcd and the other components from the new manifests. Either \
            the kubelet is not running, or one of the containers exits immediately.",
            "kubelet 本应按新写入的清单启动 kube-apiserver、etcd 等。要么 kubelet 没有运行，要么其中某个容器一启动就退出。"
        ),
        phrase!(
            "Read the log of the exited container, etcd first, then kube-apiserver. If there are no containers, read the \
            kubelet's log. Common causes: mismatched cgroup drivers, a pause image that cannot be pulled, or an advertise \
            address that belongs to another host.",
            "查看已退出容器的日志，先看 etcd 再看 kube-apiserver；如果没有任何容器，就看 kubelet 的日志。常见原因：\
            cgroup 驱动不一致，拉取不到 pause 镜像，advertise 地址不属于本机。"
        ),
        command!("crictl ps -a; journalctl -u kubelet -n 50 --no-pager")
            .step_on(host, phrase!("the exited containers and the kubelet's log", "已退出的容器与 kubelet 日志")),
    )
}
