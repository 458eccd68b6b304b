//! The API server, or the load balancer in front of it, answers 503.

use crate::catalogue::server_answer::Request;
use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("The API returns 503: no backend is ready.", "API 返回 503：后端没有就绪的实例。"),
    needs: "any kubectl command",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // `(get nodes.metrics.k8s.io)`: a name with a group is an aggregated API; the server itself answers.
    let errors = kubectl_errors::messages_where(cluster, |it| {
        it.class == MessageClass::Unavailable
            && !it.text.contains("URL")
            // In that case only a kubelet is unreachable.
            && !Request::read(&it.text).is_some_and(Request::is_for_kubelet)
            && kubectl_errors::unavailable_api_groups(&it.text).next().is_none()
            && !Request::read(&it.text).is_some_and(Request::reads_group)
    });
    let address = kubectl_errors::server_address(cluster, &errors);
    let next = vec![
        kubectl_errors::view_kubeconfig(),
        command!("curl -k 'https://127.0.0.1:6443/readyz?verbose'").step_at(
            kubectl_errors::control_plane(cluster, address.as_deref()),
            phrase!(
                "on each control-plane node: whether the API server responds, and which check fails",
                "在每个控制平面节点上执行：该 API 服务器是否应答，哪一项检查失败？"
            ),
        ),
        command!("crictl ps -a --name 'kube-apiserver|etcd'").step_at(
            kubectl_errors::control_plane(cluster, address.as_deref()),
            phrase!("whether both are running there", "两者在那里是否在运行？"),
        ),
    ];
    kubectl_errors::finding(
        cluster,
        &errors,
        Finding::critical(phrase!(
            "The API returns 503: no API server is ready at this address",
            "API 返回 503：该地址后面没有就绪的 API 服务器"
        ))
        .likely()
        .why(phrase!(
            "A load balancer returns 503 when no API server passes its health check. An API server also returns 503 while \
            starting or shutting down. This kubectl error does not include the address.",
            "负载均衡在所有 API 服务器都未通过健康检查时返回 503；API 服务器在启动或关闭期间也会返回 503。此处 \
            kubectl 没有打印地址。",
        ))
        .fix(phrase!(
            "Test each API server directly, bypassing the load balancer. If one responds, fix the load balancer's health check \
            or backends. If none does, find out why they are down.",
            "绕过负载均衡，逐个访问 API 服务器。若有一个应答，就修正负载均衡的健康检查或后端列表；若都不应答，再查明\
            它们为何没有运行。",
        ))
        .steps(next),
    )
}
