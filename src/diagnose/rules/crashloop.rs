//! A container keeps crashing.

use crate::base::i18n::thousands;
use crate::base::span::Seen;
use crate::diagnose::families::container_start::{explain_start_error, start_error};
use crate::diagnose::families::jobs::{is_job_finished, job_family};
use crate::diagnose::families::log_findings::worst_line;
use crate::diagnose::families::refused_pods::between;
use crate::diagnose::families::termination::{
    RECENT_SECS, exit_code_meaning, fix_for_log, join_sentences, out_of_memory, share_object, shorten_message,
};
use crate::diagnose::read::recency::ended_ago;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::object_ref::CONTAINER_NAME;
use crate::model::pod::Container;
use crate::model::query::pods::{pod_reason, pod_status};
use crate::model::query::workload::{Group, groups_by, replica_set};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A container is crash-looping or has exited with an error.", "容器反复退出，或出错退出。"),
    needs: "kubectl get pods",
    check,
    explains: crate::diagnose::families::causal_links::of_pods![
        "coredns-not-ready" because network_agent,
        "deploy-rollout-stuck" because |_, cause, effect| share_object(cause, effect).then(|| phrase!("its new pods keep crashing", "它的新 Pod 反复崩溃")),
    ],
    ..Rule::DEFAULT
};

/// Between two starts a crashing container shows how it exited: `Error`. With fewer restarts it may be an attempt of a Job.
const MIN_RESTARTS: u64 = 3;
/// Pods that failed earlier are leftovers that nobody has deleted.
const TODAY_SECS: i64 = 86_400;

/// Whether the pod's containers are never restarted.
fn never_restarts(pod: &Pod) -> bool {
    pod_status(pod).ends_with("Error") && pod.fields.get("restartPolicy").is_some_and(|it| it.value == "Never")
}

fn crashing(pod: &Pod) -> bool {
    let static_pod = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let restarts = pod.restarts.as_ref().map_or(0, |it| it.value.count);
    !static_pod
        && !never_restarts(pod)
        && match pod_reason(pod) {
            "CrashLoopBackOff" | "RunContainerError" | "StartError" | "ContainerCannotRun" => true,
            "Error" => restarts >= MIN_RESTARTS || pod_status(pod) == "Init:Error",
            "Running" => restarts >= MIN_RESTARTS && pod.containers.iter().any(runs_again),
            // Pods of a Deployment should never complete. Those on a node that was shut down remain, but are not started again.
            "Completed" => {
                replica_set(pod).is_some()
                    && pod.restarts.as_ref().is_some_and(|it| it.value.last_ago_secs.is_some_and(|ago| ago <= RECENT_SECS))
            }
            _ => false,
        }
}

/// Whether a container is running between two crashes: it is not ready, and its last run failed.
fn runs_again(it: &Container) -> bool {
    let is = |state: &Option<Seen<String>>| state.as_ref().is_some_and(|it| it.value == "Running");
    let failed = it.exit_code.as_ref().is_some_and(|code| code.value != 0);
    is(&it.state) && !it.init && failed && it.ready.as_ref().is_some_and(|it| !it.value) && !it.probes.contains_key("Readiness")
}

/// Whether the pod has failed, possibly permanently as Job pods do, and no other attempt succeeded.
fn gave_up(cluster: &Cluster, pod: &Pod) -> bool {
    let well = |it: &Pod| it.is_well() == Some(true) && job_family(it) == job_family(pod);
    let recent = pod.age_secs.as_ref().is_none_or(|it| it.value < TODAY_SECS);
    (pod_status(pod) == "Error" || never_restarts(pod))
        && recent
        && !is_job_finished(cluster, pod)
        && !cluster.pods_in(pod.id.namespace.as_deref()).any(well)
}

/// The runtime could not start its program, so there is no log.
fn never_ran(pod: &Pod) -> bool {
    matches!(pod_reason(pod), "RunContainerError" | "StartError" | "ContainerCannotRun")
}

/// Groups pods whose container has just failed with those that wait for the next start.
fn alike(pod: &Pod) -> &str {
    if matches!(pod_reason(pod), "Error" | "Running" | "Completed") && crashing(pod) { "CrashLoopBackOff" } else { pod_reason(pod) }
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let long_ago = |pod: &Pod| pod_status(pod) == "Running" && ended_ago(cluster, pod).is_some_and(|secs| secs > RECENT_SECS);
    let pods = cluster.noteworthy_pods().filter(|pod| crashing(pod) && !long_ago(pod) || gave_up(cluster, pod));
    groups_by(pods.filter(|pod| !cluster.is_replaced(pod)).collect(), alike).iter().map(|group| finding(cluster, group)).collect()
}

/// DNS cannot start, because the network agent fails on every node that the text shows.
fn network_agent(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let fails = |pod: &Pod| cause.objects().any(|id| *id == pod.id);
    let product = cluster.pods.get(&cause.subject)?.component.as_ref().filter(|it| it.role == Role::Cni)?.product.as_str();
    let all = cluster
        .pods
        .values()
        .filter(|pod| pod.component.as_ref().is_some_and(|it| it.role == Role::Cni && it.product == product))
        .all(fails);
    let starting = matches!(pod_reason(cluster.pods.get(&effect.subject)?), "ContainerCreating" | "Pending" | "Unknown");
    (all && starting).then(|| {
        phrase!("its pods depend on these network agents, which are all failing", "DNS 的 Pod 需要这些代理建立的网络，而代理全部失败")
    })
}

/// The container that fails: one that waits or has exited, init containers first.
fn culprit(pod: &Pod) -> Option<&Container> {
    let waits = |it: &&Container| {
        it.state.as_ref().is_some_and(|state| state.value != "Running")
            && it.exit_code.as_ref().is_some_and(|code| !it.init || code.value != 0)
    };
    pod.containers.iter().find(waits).or_else(|| pod.containers.iter().find(|it| it.exit_code.is_some() && !it.init))
}

fn finding(cluster: &Cluster, group: &Group<'_>) -> Finding {
    let pod = group.first;
    let count = group.pods().filter_map(|pod| pod.restarts.as_ref()).map(|it| it.value.count).max();
    let note = if count.is_some() {
        phrase!("STATUS and RESTARTS", "STATUS 与 RESTARTS")
    } else {
        phrase!("the kubelet's message", "kubelet 报告的原因")
    };
    let mut evidence = group.proof(note);
    let init = pod_status(pod).starts_with("Init:");
    let once = !crashing(pod);
    let (mut why, mut fix) = (
        if once {
            phrase!(
                "The container exited with an error, and no other pod of this workload is running or has completed.",
                "它出错退出，也没有同一工作负载的其他 Pod 在运行或已完成。"
            )
        } else if init {
            phrase!("An init container is failing, so the main containers cannot start.", "主容器要等待 Init 容器，而其中一个失败了。")
        } else {
            phrase!(
                "The container starts, exits and is restarted. The back-off delay doubles each time, up to five minutes by default.",
                "容器启动后就退出，又被重新启动；两次启动的间隔逐次加倍，默认最长五分钟。"
            )
        },
        phrase!("Read the log of the failed run. The last lines usually show the cause.", "查看上次退出前的日志，最后几行通常就是原因。"),
    );
    let never = never_ran(pod);
    if never {
        why = phrase!(
            "The runtime could not start the container: the command is missing from the image or is not executable, or a mount \
            is invalid. The process never ran, so there is no log.",
            "容器运行时无法启动它的程序：镜像中没有该命令、命令没有执行权限，或挂载无效。程序从未运行，因此没有日志。"
        );
        fix = phrase!(
            "Check the message in the container's state for the command or mount that failed.",
            "查看容器状态中的消息，确认是哪个命令或挂载失败。"
        );
    }
    let mut is_explained = never;
    let failed = group.pods().find_map(culprit);
    if let Some((container, code)) = failed.and_then(|it| Some((it, it.exit_code.as_ref()?))) {
        let name = if container.name == CONTAINER_NAME {
            phrase!("the container", "容器")
        } else {
            phrase!("container {name}", "容器 {name} ", name = container.name)
        };
        evidence = evidence.and(code.span, phrase!("how {name} exited", "{name}的退出方式", name = name));
        why = phrase!(
            "The last run of {name} exited with code {code}.",
            "{name}上一次运行的退出码是 {code}。",
            name = name,
            code = code.value
        );
        if !out_of_memory(container) {
            let meaning = exit_code_meaning(code.value);
            (why, fix) = (join_sentences(&why, &meaning.why.phrase()), meaning.fix.phrase());
        }
        is_explained = true;
    }
    // Another output shows it between two starts: it exited without an error.
    let completed = |pod: &Pod| {
        let now = pod.status.as_ref().filter(|it| it.value == "Completed").map(|it| it.span);
        now.or_else(|| {
            cluster
                .changes
                .iter()
                .find(|it| it.object == pod.id && it.field == "STATUS" && it.from.value == "Completed")
                .map(|it| it.from.span)
        })
    };
    if failed.and_then(|it| it.exit_code.as_ref()).is_none()
        && let Some(seen) = group.pods().find_map(completed)
    {
        evidence = evidence.and(seen, phrase!("Completed: that run exited successfully", "Completed：那次运行正常结束"));
        (why, fix) = (exit_code_meaning(0).why.phrase(), exit_code_meaning(0).fix.phrase());
        is_explained = true;
    }
    let refused = group.pods().find_map(start_error);
    let what = if let Some(refused) = &refused {
        evidence = evidence.and(refused.span, phrase!("the runtime's message", "容器运行时报告的原因"));
        let (what, because, start_fix) = explain_start_error(&refused.value);
        (why, fix) = (because, start_fix);
        Some(what)
    } else if let Some(log) = group.pods().find_map(|pod| worst_line(cluster, &pod.id)) {
        evidence = evidence.and(log.last_span, phrase!("from the log", "日志原文"));
        why = join_sentences(&why, &phrase!("The log shows `{message}`.", "日志：`{message}`。", message = shorten_message(&log.message)));
        fix = fix_for_log(cluster, log);
        None
    } else {
        if !is_explained {
            why = join_sentences(&why, &phrase!("The input does not show why the container exits.", "仅凭输入看不出退出原因。"));
        }
        let is_own = |name: &str| group.pods().any(|pod| pod.id.name == name);
        let has_log = cluster.log_texts.iter().any(|it| it.name.as_deref().is_some_and(is_own)) && unread(cluster, &pod.id).is_none();
        // The advice for an exit without a more specific code is to read the log.
        if has_log && (!is_explained || fix == exit_code_meaning(2).fix.phrase()) {
            fix = phrase!(
                "Check what changed before the first crash: the image, the configuration or a dependency. The pasted log does \
                not show why the container exits.",
                "检查首次崩溃之前有哪些变更：镜像、配置，或程序依赖的服务。已粘贴的日志没有显示退出原因。"
            );
        }
        None
    };
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    // Without `-c` kubectl takes the pod's first main container, which waits for the init containers.
    // `--all-containers` stops at the first that has no log yet.
    let which = match failed.filter(|it| it.init || pod.containers.len() > 1) {
        Some(it) if once => command!(" -c {name}", name = it.name),
        Some(it) => command!(" -c {name} --previous", name = it.name),
        None if init => command!(" --all-containers --ignore-errors"),
        None if once => Command::default(),
        None => command!(" --previous"),
    };
    let log = command!("kubectl logs{of} {name}{which} --tail=50", of, name, which)
        .step(phrase!("the last log lines before the exit", "上次退出前的日志"));
    let log = unread(cluster, &pod.id).unwrap_or(log);
    let describe = command!("kubectl describe pod{of} {name}", of, name).step(phrase!("exit code, probes, events", "退出码、探针与事件"));
    Finding::with_severity(if once { Severity::Warning } else { Severity::Critical }, title(group, failed, what, count))
        .confidence(if pod_reason(pod) == "Running" { Confidence::Likely } else { Confidence::Certain })
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(fix)
        .steps(if never { vec![describe] } else { vec![log, describe] })
        .proof(evidence)
}

/// How to read the log where the text shows that `kubectl logs` fails, because the API server cannot reach the kubelet.
/// Source: kubernetes/kubernetes, `pkg/registry/core/pod/strategy.go`, `LogLocation`.
fn unread(cluster: &Cluster, pod: &ObjectRef) -> Option<Step> {
    let path = format!("/containerLogs/{}/{}/", pod.namespace.as_deref().unwrap_or("default"), pod.name);
    let (before, after) = cluster.messages.iter().find_map(|it| it.text.split_once(&path))?;
    let host = between(before, "https://", ":")?;
    let container = after.split(['?', ':', '"']).next()?;
    let command = command!("crictl logs --tail=50 $(crictl ps --all --quiet --name {container} | head -n 1)", container);
    Some(command.step_on(
        host,
        phrase!(
            "the log, read on the node because `kubectl logs` cannot fetch it",
            "直接在节点上查看它的日志：`kubectl logs` 访问不到该节点"
        ),
    ))
}

fn title(group: &Group<'_>, failed: Option<&Container>, refused: Option<Phrase>, count: Option<u64>) -> Phrase {
    // A part of a description may show the product, but not the name of its pod.
    let product = group.first.component.as_ref().filter(|_| group.first.id.is_stand_in());
    let name = product.map_or(group.first.id.name.as_str(), |it| it.product.as_str());
    if let Some(what) = refused {
        let start = group.title(phrase!("{name} cannot start: ", "{name} 无法启动：", name = name), |n, workload| {
            phrase!("{n} pods of {workload} cannot start: ", "{workload} 的 {n} 个 Pod 无法启动：", n = n, workload = workload)
        });
        return Phrase { en: start.en + &what.en, zh: start.zh + &what.zh };
    }
    if !crashing(group.first) {
        return group.title(phrase!("{name} exited with an error", "{name} 出错退出", name = name), |n, workload| {
            phrase!("{n} pods of {workload} exited with an error", "{workload} 的 {n} 个 Pod 出错退出", n = n, workload = workload)
        });
    }
    if never_ran(group.first) {
        return group.title(phrase!("{name} cannot start", "{name} 无法启动", name = name), |n, workload| {
            phrase!("{n} pods of {workload} cannot start", "{workload} 的 {n} 个 Pod 无法启动", n = n, workload = workload)
        });
    }
    let one = if !pod_status(group.first).starts_with("Init:") {
        phrase!("{name} is crash-looping", "{name} 反复退出", name = name)
    } else if let Some(init) = failed.filter(|it| it.init) {
        phrase!(
            "{name} cannot start: init container {init} is failing",
            "{name} 无法启动：Init 容器 {init} 失败",
            name = name,
            init = init.name
        )
    } else {
        phrase!("{name} cannot start: an init container is failing", "{name} 无法启动：Init 容器失败", name = name)
    };
    let title = group.title(one, |n, workload| {
        phrase!("{n} pods of {workload} are crash-looping", "{workload} 的 {n} 个 Pod 反复退出", n = n, workload = workload)
    });
    // Events alone do not show the number of restarts.
    let Some(count) = count.filter(|it| *it > 0) else { return title };
    let one = count == 1;
    let count = thousands(count);
    let times = if one {
        phrase!(", 1 restart", "，已重启 1 次")
    } else if group.rest.is_empty() {
        phrase!(", {count} restarts", "，已重启 {count} 次", count = count)
    } else {
        phrase!(", up to {count} restarts", "，最多已重启 {count} 次", count = count)
    };
    Phrase { en: title.en + &times.en, zh: title.zh + &times.zh }
}
