//! A probe fails because of its own settings, whatever the state of the program.

use crate::diagnose::families::causal_links::{of_pods, rollout};
use crate::diagnose::families::probe_settings::{Misconfigured, Mistake, misconfigured};
use crate::diagnose::families::termination::{failing, join_sentences, share_object};
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_line;
use crate::model::query::workload::{Group, groups_by};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A probe uses the wrong port or protocol, or allows too little time for startup.",
        "探针使用了错误的端口或协议，或留给启动的时间太短。"
    ),
    needs: "kubectl describe pod …",
    check,
    explains: of_pods![
        "crashloop" because FAILS,
        "restarts-recent" because FAILS,
        "running-not-ready" because FAILS,
        "svc-no-endpoints" because FAILS,
        "deploy-rollout-stuck" because rollout,
    ],
    ..Rule::DEFAULT
};

const FAILS: Because =
    |_, cause, effect| share_object(cause, effect).then(|| phrase!("these pods cannot pass their probe", "这些 Pod 的探针无法通过"));

fn check(cluster: &Cluster) -> Vec<Finding> {
    let pods = cluster.noteworthy_pods().filter(|pod| misconfigured(pod).is_some()).collect();
    groups_by(pods, |pod| misconfigured(pod).map_or("", |it| it.probe)).iter().filter_map(finding).collect()
}

fn finding(group: &Group<'_>) -> Option<Finding> {
    let pod = group.first;
    let found = misconfigured(pod)?;
    let (name, of) = (pod.id.name.as_str(), namespace_flag(&pod.id));
    let (title, why, fix) = words(name, &found);
    let result = if found.probe == "Readiness" {
        phrase!("Until the probe passes, the pod gets no traffic from its Services.", "探针通过之前，该 Pod 不会从 Service 收到流量。")
    } else {
        phrase!(
            "The kubelet restarts the container each time this probe reaches its failure threshold.",
            "该探针每次达到失败阈值，kubelet 就会重启容器。"
        )
    };
    let mut evidence = Proof::new(found.failure.span, phrase!("the probe failure", "失败的检查"));
    if let Some(definition) = found.definition {
        evidence = evidence.and(definition.span, phrase!("the probe", "探针定义"));
    }
    if let Some(kill) = found.kill {
        evidence = evidence.and(kill.span, phrase!("the kubelet kills the container", "kubelet 终止容器"));
    }
    let is_down = group.pods().any(|pod| failing(pod) || pod.is_ready() == Some(false));
    let is_stated = matches!(found.mistake, Mistake::NotHttp | Mistake::NotGrpc);
    Some(
        Finding::with_severity(if is_down { Severity::Critical } else { Severity::Warning }, title)
            .confidence(if is_stated { Confidence::Certain } else { Confidence::Likely })
            .about(&pod.id)
            .also(group.also())
            .why(join_sentences(&why, &result))
            .fix(fix)
            .run(command!("kubectl logs{of} {name} --tail=50", of, name).step(phrase!(
                "which port the application listens on, and how long it takes to start",
                "程序监听哪个端口，以及多久开始监听"
            )))
            .proof(evidence.and(pod_line(pod), phrase!("the pod", "该 Pod"))),
    )
}

/// The title, the reason and the fix.
fn words(name: &str, found: &Misconfigured<'_>) -> (Phrase, Phrase, Phrase) {
    let probe = match found.probe {
        "Liveness" => phrase!("liveness probe", "存活探针"),
        "Readiness" => phrase!("readiness probe", "就绪探针"),
        _ => phrase!("startup probe", "启动探针"),
    };
    let wrong_protocol =
        phrase!("{name}: the {probe} uses the wrong protocol", "{name}：{probe}使用了错误的协议", name = name, probe = probe);
    match found.mistake {
        Mistake::Port { probed, working } => (
            phrase!(
                "{name}: the {probe} uses port {probed}, but the container listens on port {working}",
                "{name}：{probe}使用端口 {probed}，而容器监听的是端口 {working}",
                name = name,
                probe = probe,
                probed = probed,
                working = working
            ),
            phrase!(
                "No container declares port {probed}, and the probe gets no response on it. The other probe passes on port \
                {working}.",
                "没有容器声明端口 {probed}，探针在该端口上得不到响应。另一个探针在端口 {working} 上能够通过。",
                probed = probed,
                working = working
            ),
            phrase!("Change the port of the {probe} to {working}.", "把{probe}的端口改为 {working}。", probe = probe, working = working),
        ),
        Mistake::NotHttp => (
            wrong_protocol,
            phrase!(
                "The probe uses HTTP/1.1, but the port serves a different protocol, such as gRPC, TLS or a database protocol.",
                "探针发送的是 HTTP/1.1，而该端口以其他协议响应，例如 gRPC、TLS 或数据库协议。"
            ),
            phrase!(
                "Replace `httpGet` with `grpc` or `tcpSocket`, or use the port that serves HTTP. For a TLS port, set `scheme: HTTPS`.",
                "把 `httpGet` 换成 `grpc` 或 `tcpSocket`，或改用提供 HTTP 的端口。如果是 TLS 端口，设置 `scheme: HTTPS`。"
            ),
        ),
        Mistake::NotGrpc => (
            wrong_protocol,
            phrase!(
                "The probe uses gRPC, but the port serves HTTP/1.1 or another protocol.",
                "探针发送的是 gRPC，而该端口以 HTTP/1.1 或其他协议响应。"
            ),
            phrase!(
                "Replace `grpc` with `httpGet` or `tcpSocket`, or use the port that serves gRPC.",
                "把 `grpc` 换成 `httpGet` 或 `tcpSocket`，或改用提供 gRPC 的端口。"
            ),
        ),
        Mistake::NoTime(secs) => (
            phrase!(
                "{name} is killed before it finishes starting: its {probe} allows only {secs} s",
                "{name} 尚未启动完成就被终止：{probe}只留了 {secs} 秒",
                name = name,
                probe = probe,
                secs = secs
            ),
            phrase!(
                "The application must respond within about {secs} s of starting (delay + period × failures), which is too short.",
                "每次启动后，程序必须在大约 {secs} 秒内响应（延迟 + 周期 × 失败次数）。这个时间太短。",
                secs = secs
            ),
            if found.probe == "Startup" {
                phrase!(
                    "Raise the startup probe's `failureThreshold` or `periodSeconds`.",
                    "调大启动探针的 `failureThreshold` 或 `periodSeconds`。"
                )
            } else {
                phrase!(
                    "Add a startup probe, or raise the liveness probe's `initialDelaySeconds` and `failureThreshold`.",
                    "添加启动探针，或调大存活探针的 `initialDelaySeconds` 和 `failureThreshold`。"
                )
            },
        ),
    }
}
