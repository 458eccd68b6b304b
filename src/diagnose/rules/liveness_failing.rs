//! The kubelet kills a container because its liveness or startup probe fails.

use crate::catalogue::container_start::{Setback, setback};
use crate::catalogue::probe::{Answer, Probe, answer};
use crate::diagnose::families::probe_settings::misconfigured;
use crate::diagnose::families::probes::{budget, explain_probe_answer, failed_probe, probe_fix};
use crate::diagnose::families::termination::{RECENT_SECS, failing, join_sentences, out_of_memory, share_object};
use crate::diagnose::read::recency::{ended_ago, newest_event};
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;
use crate::model::pod::Container;
use crate::model::query::pods::pod_status;
use crate::model::query::workload::{Group, any_status, groups_by};

pub(super) const DEPTH: Depth = Depth::Failure;

pub(super) const RULE: Rule = Rule {
    summary: text!("A container is killed because its liveness or startup probe fails.", "容器因存活探针或启动探针失败而被终止。"),
    needs: "kubectl describe pod …",
    check,
    explains: &[
        Link { effect: "crashloop", because: KILLS },
        Link { effect: "readiness-failing", because: KILLS },
        Link { effect: "restarts-recent", because: KILLS },
        Link { effect: "deploy-rollout-stuck", because: KILLS },
    ],
    ..Rule::DEFAULT
};

/// Failures of a probe until the kubelet kills the container. Source: the API's default of `failureThreshold`.
const THRESHOLD: u64 = 3;
/// This many failed checks are reported even if the container was not killed.
const MIN_FAILED_CHECKS: u64 = 10;

/// The event of the kill, or of many failed checks, and the failure before it.
fn killed(pod: &Pod) -> Option<(&Event, &Event)> {
    let failure = failed_probe(pod, "Liveness").or_else(|| failed_probe(pod, "Startup"))?;
    // Without that event: a program that often answers with an error status is killed, it does not exit by itself.
    let by_itself = |it: &Container| it.exit_code.as_ref().is_some_and(|code| !matches!(code.value, 137 | 143));
    let answers = matches!(answer(&failure.message), Some(Answer::Status(_))) && !pod.containers.iter().any(by_itself);
    let often = answers && failure.count.is_some_and(|it| it >= THRESHOLD);
    let is_kill = |it: &&Event| it.reason == "Killing" && Probe::that_killed(&it.message).is_some();
    let is_back_off = |it: &&Event| it.reason == "BackOff" && setback(&it.message) == Some(Setback::RestartBackOff);
    let back_off = || newest_event(pod.events.iter().filter(is_back_off)).filter(|_| often);
    let is_liveness = Probe::that_failed(&failure.message) == Some(Probe::Liveness);
    let many = || Some(failure).filter(|it| is_liveness && it.count.is_some_and(|count| count >= MIN_FAILED_CHECKS));
    let kill = newest_event(pod.events.iter().filter(is_kill)).or_else(back_off).or_else(many)?;
    let old = kill.age_secs.is_some_and(|age| age > RECENT_SECS) || pod.containers.iter().any(out_of_memory);
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    (!old && !own && misconfigured(pod).is_none_or(|it| it.probe == "Readiness")).then_some((kill, failure))
}

/// This many restarts, at a rate of more than one per hour, indicate a persistent fault.
const MIN_RESTARTS: u64 = 5;

/// For a pod without events: a container with a liveness probe that keeps being stopped by a signal, but not for lack of memory.
fn by_code<'a>(cluster: &Cluster, pod: &'a Pod) -> Option<&'a Container> {
    let hours = pod.age_secs.as_ref().map_or(0, |it| u64::try_from(it.value / RECENT_SECS).unwrap_or_default());
    let often = |it: &Container| it.restarts.as_ref().is_some_and(|restarts| restarts.value >= MIN_RESTARTS && restarts.value > hours);
    let signal = |it: &Container| it.exit_code.as_ref().is_some_and(|code| matches!(code.value, 137 | 143)) && !out_of_memory(it);
    let old = ended_ago(cluster, pod).is_some_and(|ago| ago > RECENT_SECS);
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let is_excluded = old || own || !pod.events.is_empty() || pod_status(pod) != "Running";
    pod.containers.iter().find(|it| often(it) && signal(it) && it.probes.contains_key("Liveness")).filter(|_| !is_excluded)
}

fn without_events(group: &Group<'_>, it: &Container) -> Option<Finding> {
    let pod = group.first;
    let (name, of) = (pod.id.name.as_str(), namespace_flag(&pod.id));
    let (code, probe) = (it.exit_code.as_ref()?, it.probes.get("Liveness")?);
    let evidence = Proof::new(code.span, phrase!("stopped by a signal", "被信号终止"))
        .and(crate::model::query::pods::pod_line(pod), phrase!("the restart count", "它的重启次数"))
        .and(probe.span, phrase!("the probe", "探针定义"));
    Some(
        Finding::warning(phrase!(
            "{name} keeps being killed (exit code {code}), probably by its liveness probe",
            "{name} 反复被终止（退出码 {code}），多半是存活探针所致",
            name = name,
            code = code.value
        ))
        .possible()
        .about(&pod.id)
        .also(group.also())
        .why(phrase!(
            "The container was stopped by a signal, and an out-of-memory kill would normally show as OOMKilled. This matches \
            how the kubelet stops a container that keeps failing its liveness probe.",
            "容器是被信号终止的，而内存不足通常会显示为 OOMKilled。这符合 kubelet 在存活探针持续失败时停止容器的方式。"
        ))
        .fix(phrase!(
            "Find the failing probe in the events. If the application is just slow, add a startup probe or raise the timeout.",
            "从事件中找出失败的探针。如果程序只是较慢，添加启动探针或调大超时。"
        ))
        .run(
            command!("kubectl describe pod{of} {name}", of, name)
                .step(phrase!("`Unhealthy` and `Killing` events", "`Unhealthy` 和 `Killing` 事件")),
        )
        .proof(evidence),
    )
}

fn probe(pod: &Pod) -> &'static str {
    if failed_probe(pod, "Liveness").is_some() { "Liveness" } else { "Startup" }
}

/// Source of the wording: kubelet, `Container %s failed %s probe, will be restarted`.
fn check(cluster: &Cluster) -> Vec<Finding> {
    let pods = cluster.noteworthy_pods().filter(|pod| killed(pod).is_some()).collect();
    let mut found: Vec<Finding> = groups_by(pods, |pod| probe(pod)).iter().filter_map(finding).collect();
    let silent = cluster.noteworthy_pods().filter(|pod| killed(pod).is_none() && by_code(cluster, pod).is_some()).collect();
    found.extend(groups_by(silent, any_status).iter().filter_map(|group| without_events(group, by_code(cluster, group.first)?)));
    found
}

const KILLS: Because = |_, cause, effect| {
    share_object(cause, effect).then(|| {
        phrase!(
            "the kubelet restarts the container each time the probe reaches its failure threshold",
            "探针每次达到失败阈值，kubelet 就会重启容器"
        )
    })
};

fn finding(group: &Group<'_>) -> Option<Finding> {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let (kill, failure) = killed(pod)?;
    let broken = group.pods().any(|pod| failing(pod) || pod.is_ready() == Some(false));
    let of = namespace_flag(&pod.id);
    let startup = probe(pod) == "Startup";
    let budget = budget(pod, probe(pod));
    let explanation = explain_probe_answer(&failure.message);
    let specific_fix = probe_fix(&failure.message);
    let time = match budget {
        Some(budget) => phrase!(
            "After each start, the container has about {budget} s to pass the probe (delay + period × failures).",
            "每次启动后，它有大约 {budget} 秒通过探针（延迟 + 周期 × 失败次数）。",
            budget = budget
        ),
        None => phrase!("The application may just be slow.", "程序可能只是较慢。"),
    };
    let mut evidence = crate::diagnose::finding::Proof::new(failure.span, phrase!("the probe failure", "失败的检查"))
        .and(kill.span, phrase!("the kubelet kills the container", "kubelet 终止容器"))
        .and(crate::model::query::pods::pod_line(pod), phrase!("the restart count", "它的重启次数"));
    if let Some(shown) = pod.containers.iter().find_map(|it| it.probes.get(probe(pod))) {
        evidence = evidence.and(shown.span, phrase!("the probe", "探针定义"));
    }
    Some(
        Finding::with_severity(
            if broken { Severity::Critical } else { Severity::Warning },
            if kill.span == failure.span {
                phrase!("{name} keeps failing its liveness probe", "{name} 的存活探针反复失败", name = name)
            } else if startup {
                phrase!(
                    "{name} is killed by its startup probe before it finishes starting",
                    "{name} 尚未启动完成就被启动探针终止",
                    name = name
                )
            } else {
                phrase!("{name} is killed by its liveness probe", "{name} 被存活探针终止", name = name)
            },
        )
        .confidence(if kill.reason == "Killing" { Confidence::Certain } else { Confidence::Likely })
        .about(&pod.id)
        .also(group.also())
        .why(if specific_fix.is_some() { explanation } else { join_sentences(&explanation, &time) })
        .fix(if let Some(specific_fix) = specific_fix {
            specific_fix
        } else if startup {
            phrase!(
                "Raise the startup probe's `failureThreshold` if the application needs longer to start. If it never responds, \
                correct the port or path.",
                "如果启动需要更久，调大启动探针的 `failureThreshold`；如果始终没有应答，更正端口或路径。"
            )
        } else {
            phrase!(
                "Add a startup probe if the container is killed during startup. If it is killed under load, raise the timeout \
                and find the bottleneck. A liveness probe should not depend on other services.",
                "如果在启动阶段被终止，添加启动探针；如果在高负载时被终止，调大超时并找出瓶颈。存活探针不应依赖其他服务。"
            )
        })
        .run(
            command!("kubectl describe pod{of} {name}", of, name)
                .step(phrase!("the probe settings, events and exit code", "探针、事件与退出码")),
        )
        .run(
            command!("kubectl logs{of} {name} --previous --tail=50", of, name)
                .step(phrase!("the container's log before it was killed", "被终止之前的日志")),
        )
        .proof(evidence),
    )
}
