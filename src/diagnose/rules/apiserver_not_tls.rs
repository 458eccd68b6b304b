//! kubectl uses HTTPS, but the server answers in plain HTTP.

use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The address in the kubeconfig does not serve TLS.", "kubeconfig 中的地址没有使用 TLS。"),
    needs: "any kubectl command",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| kubectl_errors::is_connection_error_of(it, MessageClass::NotTls));
    let address = kubectl_errors::server_address(cluster, &errors);
    let at = kubectl_errors::server_name(address.as_deref());
    let target = kubectl_errors::server_argument(address.as_deref());
    let next = vec![
        kubectl_errors::view_kubeconfig(),
        command!("curl -sv --max-time 5 http://{target}/", target)
            .step(phrase!("the `Server` header identifies what is responding", "是哪个程序在应答：看 `Server` 响应头")),
    ];
    kubectl_errors::finding(
        cluster,
        &errors,
        Finding::warning(phrase!("{at} does not serve TLS", "{at} 没有使用 TLS", at = at))
            .why(phrase!(
                "kubectl sent an HTTPS request and received a plain-text response. The port probably belongs to a proxy, a \
                stats page or a load balancer in HTTP mode rather than the API server.",
                "kubectl 用 HTTPS 请求，收到的却是明文。该端口很可能属于代理、统计页面或 HTTP 模式的负载均衡器，而不是 API 服务器。",
            ))
            .fix(phrase!(
                "Set the API server's port (6443 by default) in the kubeconfig. A load balancer in front of it must \
                forward TCP, not HTTP.",
                "在 kubeconfig 中填 API 服务器的端口（默认 6443）。它前面的负载均衡必须转发 TCP，而不是 HTTP。",
            ))
            .steps(next),
    )
}
