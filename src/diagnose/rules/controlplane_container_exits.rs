//! A control-plane container keeps exiting, as `crictl ps -a` or `docker ps -a` on its host or the kubelet's log shows.

use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::LogFact;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A control-plane container is crash-looping.", "控制平面的某个容器反复退出。"),
    needs: "crictl ps -a; journalctl -u kubelet",
    check,
    explains: &[
        Link { effect: "apiserver-down", because: GONE },
        Link { effect: "kubelet-api-unreachable", because: GONE },
        Link { effect: "kubeadm-failed", because: crate::diagnose::families::causal_links::kubeadm_waits },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut facts = log_findings::current_facts(cluster, "controlplane-container-exits");
    // Without etcd the API server cannot start, and without that the others cannot either.
    facts.sort_by_key(|it| {
        let names = ["etcd", "kube-apiserver"];
        names.iter().position(|name| part(it) == *name).unwrap_or(names.len())
    });
    let Some(first) = facts.first() else { return Vec::new() };
    let name = part(first);
    // The list begins with the container's id.
    let id = first.message.split(' ').next().filter(|it| it.len() > 8 && it.bytes().all(|byte| byte.is_ascii_hexdigit()));
    let id = id.map_or_else(|| command!("$(crictl ps -a -q --name {name} | head -1)", name), |id| command!("{id}", id));
    let tool = if ["Exited (", "Restarting (", " Up "].iter().any(|it| first.message.contains(it)) { "docker" } else { "crictl" };
    let host = first.node(cluster);
    let of_prompt = cluster.provenance.origin(first.span).and_then(|it| it.host.as_deref());
    let host = if host.kind == Kind::Node { host.name.as_str() } else { of_prompt.unwrap_or("control-plane") };
    log_findings::finding(
        cluster,
        &facts,
        Finding::critical(phrase!("{name} is crash-looping on this host", "本机上的 {name} 反复退出", name = name))
            .why(match name {
                "etcd" => phrase!(
                    "Without etcd, the API server cannot start and the other components exit too. Fix etcd first.",
                    "没有 etcd，API 服务器无法启动，其他组件也会随之退出：请先修复 etcd。"
                ),
                "kube-apiserver" => phrase!(
                    "The controller manager and scheduler exit without the API server. There is no sign that etcd is crashing.",
                    "没有 API 服务器，控制器管理器和调度器也会退出。没有迹象表明 etcd 在崩溃。"
                ),
                _ => phrase!("There is no sign that etcd or the API server is crashing.", "没有迹象表明 etcd 或 API 服务器在崩溃。"),
            })
            .fix(phrase!(
                "Read the end of the container's log and fix the error. The kubelet restarts the container automatically.",
                "查看该容器日志的末尾并修复其中的错误；kubelet 会自动重启容器。"
            ))
            .run(command!("{tool} logs --tail 30 {id}", tool, id).step_on(host, phrase!("why the container exited", "它为何退出"))),
    )
}

const GONE: Because = |cluster, _, _| {
    let server = |it: &&str| ["etcd", "kube-apiserver"].contains(it);
    let down = log_findings::current_facts(cluster, "controlplane-container-exits").into_iter().map(part).any(|it| server(&it));
    down.then(|| phrase!("the API server depends on this container", "API 服务器依赖该容器"))
};

/// The program that exits; the kubelet names it as `container=etcd`.
fn part(fact: &LogFact) -> &str {
    let container = fact.message.split_once("container=").and_then(|(_, rest)| rest.split(' ').next());
    container.or(fact.program.as_deref()).unwrap_or_default()
}
