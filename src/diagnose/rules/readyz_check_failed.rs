//! A health check of the API server failed.

use crate::diagnose::families::name_list::name_list;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::Check;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An API server health check failed.", "API 服务器的某项健康检查失败。"),
    needs: "kubectl get --raw '/readyz?verbose'",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // The last answer of each check counts.
    let again = |it: &Check| {
        cluster.checks.iter().any(|later| {
            // `readyz check passed` covers all checks.
            (later.name == it.name || later.name.ends_with('z') && !later.name.contains('/'))
                && later.passed
                && later.span.source == it.span.source
                && later.span.start > it.span.start
        })
    };
    let failed: Vec<&Check> = cluster.checks.iter().filter(|it| !it.passed && !again(it)).collect();
    if !is_api_server(cluster) {
        return of_other_program(&failed).into_iter().collect();
    }
    let Some((first, rest)) = failed.split_first() else { return Vec::new() };
    let mut evidence = Proof::new(first.span, phrase!("failed", "失败"));
    for it in rest {
        evidence = evidence.and(it.span, phrase!("also failed", "同样失败"));
    }
    let is = |name: &str| failed.iter().any(|it| it.name.starts_with(name));
    let (severity, why, fix) = if is("etcd") {
        (
            Severity::Critical,
            phrase!(
                "The API server that responded is not getting timely responses from etcd, so its writes and most reads fail. Other \
                API servers may be healthy: behind a load balancer, each request can reach a different one.",
                "应答的这个 API 服务器无法及时得到 etcd 的响应，经由它的写入和大部分读取都会失败。其他 API 服务器可能正常：经过负载均衡\
                 时，每次应答的可能不是同一个。"
            ),
            phrase!(
                "Check that this API server's etcd members are running, have a leader and are not slowed by disk latency.",
                "检查这个 API 服务器所用的 etcd 成员：是否在运行，有没有领导者，磁盘是否慢？"
            ),
        )
    } else if is("shutdown") {
        (
            Severity::Warning,
            phrase!(
                "The API server that responded is shutting down. If the restart was not planned, the kubelet probably triggered it \
                after a failed liveness probe.",
                "应答的这个 API 服务器正在关闭。如果不是有意重启，很可能是存活探针失败后 kubelet 在重启它。"
            ),
            phrase!(
                "Check again in a minute. If this recurs, check that API server's log and restart count.",
                "一分钟后再查。若反复出现，查看该 API 服务器的日志与重启次数。"
            ),
        )
    } else {
        (
            Severity::Warning,
            phrase!(
                "The API server reports that it is not ready, so load balancers and Services exclude it. Startup checks normally \
                pass within seconds. One that keeps failing is waiting for a dependency such as etcd, a certificate or an \
                aggregated API.",
                "API 服务器报告自己未就绪，负载均衡和 Service 会把它摘除。启动检查通常在几秒内通过；长时间失败说明在等待某项依赖，如 \
                 etcd、证书或聚合 API。"
            ),
            phrase!(
                "Check again in a minute. If the check still fails, search that API server's log for the check's name.",
                "一分钟后再查。若仍失败，在该 API 服务器的日志中搜索检查名。"
            ),
        )
    };
    vec![
        Finding::with_severity(
            severity,
            phrase!(
                "API server health checks are failing: {checks}",
                "API 服务器的健康检查失败：{checks}",
                checks = name_list(failed.iter().map(|it| it.name.as_str()))
            ),
        )
        .why(why)
        .fix(fix)
        .run(
            command!("kubectl get --raw '/livez?verbose'; kubectl get --raw '/readyz?verbose'")
                .step(phrase!("whether the checks still fail", "是否仍然失败？")),
        )
        .run(
            command!("kubectl get pods -n kube-system -l tier=control-plane -o wide")
                .step(phrase!("status and restarts of the API servers and etcd members", "API 服务器与 etcd 成员及其重启次数")),
        )
        .proof(evidence),
    ]
}

/// The kubelet, the scheduler and most operators answer in the same form. These checks are the API server's own.
/// Source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server.
const OWN_CHECKS: [&str; 6] = ["etcd", "poststarthook/", "autoregister-completion", "informer-sync", "kms-provider", "shutdown"];

fn is_api_server(cluster: &Cluster) -> bool {
    cluster.checks.iter().any(|check| {
        let command = cluster.provenance.origin(check.span).map_or("", |it| it.command.as_str());
        OWN_CHECKS.iter().any(|name| check.name.starts_with(name)) || command.contains("--raw") && !command.contains("/proxy/")
    })
}

fn of_other_program(failed: &[&Check]) -> Option<Finding> {
    let checks = name_list(failed.iter().map(|it| it.name.as_str()));
    Some(
        Finding::warning(phrase!("Health checks are failing: {checks}", "健康检查失败：{checks}", checks = checks))
            .why(phrase!(
                "The program that answered reports that it is not healthy. The kubelet, the control plane and most operators answer in \
                this form, and the input does not show which one this is.",
                "应答的程序报告自己不健康。kubelet、控制平面和多数 Operator 都以这种格式应答，输入中看不出是哪一个。"
            ))
            .fix(phrase!("Search that program's log for the name of the check.", "在该程序的日志中搜索检查名。"))
            .run(command!("ss -ltnp").step_on("NODE", phrase!("which program listens on that port", "哪个程序在监听该端口")))
            .proof(Proof::new(failed.first()?.span, phrase!("failed", "失败"))),
    )
}
