//! kubectl cannot reach the API server: the connection is refused or times out, or the name is unknown.

use crate::catalogue::connection::Failure;
use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::{KubectlMessage, MessageClass};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("kubectl cannot reach the API server.", "kubectl 连不上 API 服务器。"),
    needs: "any kubectl command",
    check,
    explains: &[
        Link { effect: "apiserver-unavailable", because: SAME },
        Link { effect: "node-all-notready-same-time", because: crate::diagnose::families::causal_links::nobody_listens },
        Link { effect: "kubelet-api-unreachable", because: SAME },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| {
        matches!(it.class, MessageClass::Refused | MessageClass::Timeout | MessageClass::Unreachable)
            && kubectl_errors::is_connection_error(it)
    });
    let Some(first) = errors.first() else { return Vec::new() };
    let address = kubectl_errors::server_address(cluster, &errors);
    let at = kubectl_errors::server_name(address.as_deref());
    let host = kubectl_errors::host_of(at);
    let (title, why, fix) = words(first, at, host);
    let mut next = Vec::new();
    // A name that this machine cannot resolve says nothing about the cluster.
    let is_resolved = !Failure::read(&first.text).is_some_and(Failure::is_of_name);
    if let Some(address) = address.as_deref().filter(|_| is_resolved) {
        next.push(command!("curl -k --max-time 5 {url}", url = format!("https://{address}/livez")).step(phrase!(
            "no response means no API server is running there; \"ok\" or JSON means it is up",
            "没有响应说明那里没有 API 服务器在运行；返回 \"ok\" 或 JSON 则说明它在运行"
        )));
    }
    if is_resolved {
        next.push(command!("crictl ps -a --name 'kube-apiserver|etcd'").step_at(
            kubectl_errors::control_plane(cluster, address.as_deref()),
            phrase!(
                "on each control-plane node: check that both are running; if one has exited, read its log with `crictl logs ID`",
                "在每个控制平面节点上执行：两者是否在运行？如有容器已退出，用 `crictl logs ID` 查看其日志"
            ),
        ));
    }
    next.push(kubectl_errors::view_kubeconfig());
    let severity = if is_resolved { Severity::Critical } else { Severity::Warning };
    kubectl_errors::finding(cluster, &errors, Finding::with_severity(severity, title).why(why).fix(fix).steps(next))
}

// In one paste some commands time out while the load balancer refuses others.
const SAME: Because = |_, _, _| Some(phrase!("the same server at a different time", "同一台服务器，只是时刻不同"));

fn words(error: &KubectlMessage, at: &str, host: &str) -> (Phrase, Phrase, Phrase) {
    let failure = Failure::read(&error.text);
    let title = if at == kubectl_errors::server_name(None) {
        phrase!("kubectl cannot reach the API server", "kubectl 连不上 API 服务器")
    } else {
        phrase!("kubectl cannot reach the API server at {at}", "kubectl 连不上 API 服务器 {at}", at = at)
    };
    if error.class == MessageClass::Refused {
        return (
            phrase!(
                "Nothing is listening on {at}: the API server is down, or the address is wrong",
                "{at} 上没有程序在监听：API 服务器已停止，或地址有误",
                at = at
            ),
            phrase!(
                "{host} refused the connection: nothing is listening on that port, or a firewall rejects connections to it. \
                Either kube-apiserver or its load balancer is down, or the kubeconfig has the wrong port.",
                "{host} 拒绝了连接：该端口上没有程序在监听，或被防火墙拒绝。要么 kube-apiserver 或其前面的负载均衡没有运\
                行，要么 kubeconfig 中的端口不对。",
                host = host,
            ),
            phrase!(
                "Check on a control-plane node that kube-apiserver is running. If it is crash-looping, check etcd first: the \
                API server cannot start without it.",
                "在控制平面节点上查看 kube-apiserver 是否在运行；如果它反复退出，先检查 etcd：没有 etcd 它无法启动。",
            ),
        );
    }
    if failure.is_some_and(Failure::is_of_name) {
        return (
            phrase!("The API server hostname {host} cannot be resolved", "无法解析 API 服务器的域名 {host}", host = host),
            phrase!(
                "This machine cannot resolve the hostname in the kubeconfig. The cluster was never contacted and may be healthy.",
                "本机的 DNS 无法解析 kubeconfig 中的域名。请求没有到达集群，集群本身可能正常。"
            ),
            phrase!(
                "Check this machine's VPN and DNS settings. If the cluster's hostname has changed, update the server in the \
                kubeconfig.",
                "检查本机的 VPN 与 DNS 设置。如果集群的域名已变更，请更新 kubeconfig 中的 server。"
            ),
        );
    }
    if failure == Some(Failure::HandshakeTimeout) {
        return (
            title,
            phrase!(
                "{at} accepted the connection but did not complete the TLS handshake. The API server may be short of CPU or \
                memory, a proxy may be interfering, or the path MTU may be too small.",
                "{at} 接受了连接，却没有完成 TLS 握手。可能是 API 服务器缺 CPU 或内存、代理干扰了连接，或链路 MTU 太小。",
                at = at
            ),
            phrase!(
                "Check load and memory on the control-plane nodes. If both are normal, retry without the proxy or VPN.",
                "查看控制平面节点的负载与内存；如果正常，再绕开代理和 VPN 试一次。"
            ),
        );
    }
    if matches!(failure, Some(Failure::Closed | Failure::Reset)) {
        return (
            title,
            phrase!(
                "{at} accepted the connection, then closed it without responding. Usually the load balancer has no healthy API \
                server behind it, or the API server is shutting down.",
                "{at} 接受连接后没有应答就断开了。通常是负载均衡后面没有健康的 API 服务器，或 API 服务器正在退出。",
                at = at
            ),
            phrase!(
                "Test each API server directly, bypassing the load balancer, and investigate any that do not respond.",
                "绕过负载均衡，逐个访问 API 服务器；再排查没有应答的那些。"
            ),
        );
    }
    if matches!(failure, Some(Failure::NoRoute | Failure::NetworkUnreachable)) {
        return (
            title,
            phrase!(
                "There is no route to {host}: the host is down, no node holds the virtual IP, or this machine is on a \
                different network.",
                "没有到 {host} 的路由：主机已关机，虚拟 IP 没有节点持有，或本机不在同一网络。",
                host = host
            ),
            phrase!(
                "Check which node should hold that address (keepalived, kube-vip) and whether it is up.",
                "查明哪个节点应持有该地址（keepalived、kube-vip），以及它是否在运行。"
            ),
        );
    }
    (
        title,
        phrase!(
            "The request timed out. Either packets to {host} are being dropped (firewall, VPN, host down), or the API server \
            is stalled, usually on etcd.",
            "请求超时。要么发往 {host} 的报文被丢弃（防火墙、VPN、主机关机），要么 API 服务器卡住了，通常是在等待 etcd。",
            host = host
        ),
        phrase!(
            "Test the port first. If it accepts connections, the API server is slow: check etcd and its disk. Otherwise check \
            the network.",
            "先测试端口：能连通说明 API 服务器慢，应检查 etcd 及其磁盘；不通则检查网络。"
        ),
    )
}
