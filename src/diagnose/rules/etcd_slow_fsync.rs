//! etcd logs that its disk or its answers are too slow.

use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("etcd is logging slow writes and slow requests.", "etcd 过慢：其日志警告写入和应答缓慢。"),
    needs: "kubectl logs -n kube-system etcd-…",
    check,
    explains: &[
        Link { effect: "leader-election-churn", because: LATE },
        // The whole k3s process exits when its controllers lose their lease.
        Link { effect: "node-service-ends", because: LATE },
        Link { effect: "apiserver-request-timeout-etcd", because: STALLS },
    ],
    ..Rule::DEFAULT
};

/// A few slow answers happen at any start and during every large list.
const MIN_LINES: u64 = 3;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut facts = log_findings::current_facts(cluster, "etcd-slow-fsync");
    facts.extend(log_findings::current_facts(cluster, "etcd-readindex-slow"));
    let lines = log_findings::line_count(&facts);
    let lost = !log_findings::current_facts(cluster, "leader-election-lost").is_empty();
    let Some(first) = facts.first().filter(|_| lost || lines >= MIN_LINES) else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let timed_out = !log_findings::current_facts(cluster, "apiserver-request-timeout-etcd").is_empty();
    // Source: etcd's own limits, 100 ms for an answer and 1 s for a write to disk, as its messages print them.
    let (severity, title) = if lost {
        (
            Severity::Warning,
            phrase!(
                "etcd is too slow ({who}): controllers are losing their leader leases",
                "etcd 过慢（{who}）：控制器因此丢失领导者租约",
                who = who
            ),
        )
    } else if timed_out {
        (
            Severity::Warning,
            phrase!("etcd is too slow ({who}): API requests are timing out", "etcd 过慢（{who}）：API 请求因此超时", who = who),
        )
    } else {
        (
            Severity::Info,
            phrase!(
                "etcd reports slow requests ({who}, {lines} log ‹line|lines›)",
                "etcd 警告应答缓慢（{who}，{lines} 行）",
                who = who,
                lines = lines
            ),
        )
    };
    let name = first.name.as_deref();
    let node = name.map_or("control-plane", |it| it.strip_prefix("etcd-").unwrap_or(it));
    let logs = name.filter(|it| it.starts_with("etcd-")).map_or_else(|| command!("-l component=etcd"), |pod| command!("{pod}", pod));
    log_findings::finding(
        cluster,
        &facts,
        Finding::with_severity(severity, title)
            .likely()
            .why(phrase!(
                "etcd logs a warning when a request takes more than 100 ms or a disk write more than a second. Every write \
                waits for the disks of a majority of members, so slow disks delay the whole API, including lease renewals. \
                The usual cause is a slow or shared disk, but CPU starvation or a slow network between members has the same \
                symptoms.",
                "请求超过 100 毫秒，或一次落盘超过一秒，etcd 就会记录警告。每次写入都要等多数成员落盘，所以磁盘慢会拖慢整个 API 和租约的\
                 续期。常见原因是磁盘慢或与其他程序共用；CPU 不足或成员间网络慢也会出现同样的日志。",
            ))
            .fix(phrase!(
                "Give etcd a dedicated SSD, and move other I/O (images, logs, databases) off that disk.",
                "给 etcd 独占的 SSD，并把其他写入（镜像、日志、数据库）移出该磁盘。",
            ))
            .run(command!("kubectl logs -n kube-system {logs} --tail=200", logs).step(phrase!(
                "\"slow fdatasync\" points to the disk; \"took too long\" alone may be CPU or network",
                "“slow fdatasync” 说明是磁盘；若只有 “took too long”，也可能是 CPU 或网络"
            )))
            .run(
                // kubeadm, k3s and RKE2 serve etcd's metrics there.
                command!(
                    "curl -s http://127.0.0.1:2381/metrics | grep -e wal_fsync_duration_seconds_sum -e wal_fsync_duration_seconds_count"
                )
                .step_on(
                    node,
                    phrase!(
                        "sum divided by count is the mean disk write latency; above 0.01 s is too slow",
                        "sum 除以 count 是平均落盘时间：超过 0.01 秒就太慢"
                    ),
                ),
            ),
    )
}

const LATE: Because = |cluster, cause, _| {
    let lost = cause.severity > Severity::Info && !log_findings::current_facts(cluster, "leader-election-lost").is_empty();
    lost.then(|| {
        phrase!(
            "their logs show lease renewals timing out, and etcd's log shows slow requests",
            "它们的日志显示续租超时，而 etcd 的日志显示请求缓慢"
        )
    })
};

const STALLS: Because =
    |_, cause, _| (cause.severity > Severity::Info).then(|| phrase!("etcd's log shows slow requests", "etcd 的日志显示请求缓慢"));
