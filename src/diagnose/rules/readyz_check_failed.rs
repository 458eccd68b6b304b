//! A health check of the API server failed.

use crate::diagnose::queries::list_names;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::Check;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A health check of the API server failed.", "API 服务器的某项健康检查失败。"),
    needs: "kubectl get --raw '/readyz?verbose'",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // The last answer of each check counts.
    let again = |it: &Check| {
        cluster.checks.iter().any(|later| {
            // `readyz check passed` stands for all checks.
            (later.name == it.name || later.name.ends_with('z') && !later.name.contains('/'))
                && later.passed
                && later.span.source == it.span.source
                && later.span.start > it.span.start
        })
    };
    let failed: Vec<&Check> = cluster.checks.iter().filter(|it| !it.passed && !again(it)).collect();
    let Some((first, rest)) = failed.split_first() else { return Vec::new() };
    let mut evidence = Proof::new(first.span, phrase!("failed", "失败"));
    for it in rest {
        evidence = evidence.and(it.span, phrase!("failed too", "同样失败"));
    }
    let is = |name: &str| failed.iter().any(|it| it.name.starts_with(name));
    let (severity, why, fix) = if is("etcd") {
        (
            Severity::Critical,
            phrase!(
                "The API server that answered does not reach its etcd in time, so writes and most reads through it fail. \
                Others may be healthy: behind a load balancer, each answer may come from a different one.",
                "应答的这个 API 服务器无法及时连上 etcd，经由它的写入和大部分读取都会失败。其他 API 服务器可能正常：经过\
                负载均衡时，每次应答的可能不是同一个。"
            ),
            phrase!(
                "Check the etcd members that this API server uses: are they running, is there a leader, is a disk slow?",
                "检查这个 API 服务器所用的 etcd 成员：是否在运行，有没有领导者，磁盘是否慢？"
            ),
        )
    } else if is("shutdown") {
        (
            Severity::Warning,
            phrase!(
                "The API server that answered is shutting down. If nobody restarted it, the kubelet did so because its \
                liveness probe failed.",
                "应答的这个 API 服务器正在关闭。如果不是有意重启，就是存活探针失败后 kubelet 在重启它。"
            ),
            phrase!(
                "Check again in a minute. If it repeats, read the log of that API server and count its restarts.",
                "一分钟后再查。若反复出现，查看该 API 服务器的日志与重启次数。"
            ),
        )
    } else {
        (
            Severity::Warning,
            phrase!(
                "The API server reports that it is not ready, so load balancers and Services exclude it. Start-up checks \
                pass within seconds; one that fails longer waits for something: etcd, a certificate, or an aggregated \
                API.",
                "API 服务器报告自己未就绪，负载均衡和 Service 会把它摘除。启动检查应在几秒内通过；长时间失败说明在等待某\
                样东西：etcd、证书或聚合 API。"
            ),
            phrase!(
                "Check again in a minute. If the check still fails, search the log of that API server for its name.",
                "一分钟后再查。若仍失败，在该 API 服务器的日志中搜索检查名。"
            ),
        )
    };
    vec![
        Finding::with_severity(
            severity,
            phrase!(
                "The API server fails its health checks: {checks}",
                "API 服务器的健康检查失败：{checks}",
                checks = list_names(failed.iter().map(|it| it.name.as_str()))
            ),
        )
        .why(why)
        .fix(fix)
        .run(
            command!("kubectl get --raw '/livez?verbose'; kubectl get --raw '/readyz?verbose'")
                .step(phrase!("does it still fail?", "是否仍然失败？")),
        )
        .run(
            command!("kubectl get pods -n kube-system -l tier=control-plane -o wide")
                .step(phrase!("the API servers and etcd members, with restarts", "API 服务器与 etcd 成员及其重启次数")),
        )
        .proof(evidence),
    ]
}
