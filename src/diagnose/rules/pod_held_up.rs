//! A pod is stuck in a state that is neither running nor finished, and nothing else in the text explains it.

use crate::base::i18n::Text;
use crate::diagnose::families::termination::{join_sentences, shorten_message};
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::{is_row_without_age, on_lost_node, pod_status};
use crate::model::query::workload::{Group, groups_by, youngest_sibling};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod is stuck, neither running nor finished.", "Pod 停滞在某个状态，既没有运行，也没有结束。"),
    needs: "kubectl get pods; kubectl describe pod …",
    check: |cluster| {
        groups_by(cluster.noteworthy_pods().filter(|pod| held_up(cluster, pod)).collect(), pod_status).iter().filter_map(finding).collect()
    },
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout],
    ..Rule::DEFAULT
};

/// States that are healthy, or that another rule covers.
const COVERED_STATES: &str = " Running Completed Succeeded Pending CrashLoopBackOff Error OOMKilled RunContainerError \
    StartError ContainerCannotRun ImagePullBackOff ErrImagePull InvalidImageName ErrImageNeverPull \
    ImageInspectError RegistryUnavailable SignatureValidationFailed CreateContainerConfigError \
    CreateContainerError Evicted ";

/// Mounting volumes, setting up the network and pulling images takes a while.
const STARTING_SECS: i64 = 600;

/// What a state means.
struct Meaning {
    /// How STATUS begins.
    words: &'static [&'static str],
    /// Whether the state is final; otherwise the pod must be old enough.
    last: bool,
    title: Text,
    why: Text,
}

/// Sources: kubelet, `lifecycle/predicate.go`, `kuberuntime_container.go`, `status_manager.go`; the API server's printers, `printPod`.
static MEANINGS: &[Meaning] = &[
    Meaning {
        words: &["ContainerCreating", "PodInitializing"],
        last: false,
        title: text!("has not started", "一直没有启动"),
        why: text!(
            "The pod is scheduled, but its containers have not been created: a volume cannot be mounted, the pod network \
            cannot be set up, a Secret or ConfigMap is missing, or a large image is still being pulled.",
            "它已分配到节点，但容器没有创建：卷无法挂载、Pod 网络无法建立、Secret 或 ConfigMap 不存在，或仍在拉取很\
            大的镜像。"
        ),
    },
    Meaning {
        words: &["PreStartHookError", "PreCreateHookError"],
        last: false,
        title: text!("cannot start: the kubelet cannot assign its resources", "无法启动：kubelet 无法为它分配资源"),
        why: text!(
            "An internal kubelet hook (CPU, memory or topology manager) failed. The pod's own `lifecycle` hooks are not \
            involved.",
            "kubelet 的内部钩子（CPU、内存或拓扑管理器）执行失败。这与 Pod 自己的 `lifecycle` 钩子无关。"
        ),
    },
    Meaning {
        words: &["SchedulingGated"],
        last: false,
        title: text!("is held back by a scheduling gate", "被调度门控阻挡"),
        why: text!(
            "The scheduler ignores the pod until its `spec.schedulingGates` are removed. The controller that added them, such as a \
            job queue, is waiting for capacity or is not running.",
            "移除 `spec.schedulingGates` 之前，调度器不会处理该 Pod。添加门控的控制器（例如作业队列）在等待资源，或没有运行。"
        ),
    },
    Meaning {
        words: &["Preempting"],
        last: true,
        title: text!("was killed to make room for a critical pod", "被终止，以便为关键 Pod 腾出资源"),
        why: text!(
            "The node did not have enough resources for a static pod or a pod with a system priority class, so the kubelet \
            preempted this pod.",
            "节点容纳不下某个静态 Pod 或具有系统优先级的 Pod，因此 kubelet 抢占了该 Pod。"
        ),
    },
    Meaning {
        words: &["Terminated", "NodeShutdown", "Shutdown"],
        last: true,
        title: text!("was stopped because its node shut down", "因节点关机而停止"),
        why: text!(
            "The kubelet stops all pods before its node shuts down. They are not restarted; their controllers create new ones.",
            "节点关机前，kubelet 会停止所有 Pod。这些 Pod 不会重新启动，由控制器另行创建。"
        ),
    },
    Meaning {
        words: &["PostStartHookError"],
        last: false,
        title: text!("keeps restarting because its postStart hook fails", "因启动钩子失败而重启"),
        why: text!(
            "The kubelet kills and restarts a container whose `lifecycle.postStart` hook fails. The application itself may \
            be fine.",
            "容器的启动钩子（`lifecycle.postStart`）失败时，kubelet 会终止并重新启动该容器。程序本身可能没有问题。"
        ),
    },
    Meaning {
        words: &[
            "UnexpectedAdmissionError",
            "OutOf",
            "NodeAffinity",
            "NodePorts",
            "AppArmor",
            "PodOSNotSupported",
            "SysctlForbidden",
            "TopologyAffinityError",
            "SMTAlignmentError",
            "VolumeAttachmentLimitExceeded",
        ],
        last: true,
        title: text!("was rejected by its node", "被节点拒绝"),
        why: text!(
            "The kubelet did not admit the pod because the node cannot meet a requirement, such as CPU, a device or a label. \
            Rejected pods are not retried; their controller creates new ones.",
            "kubelet 没有接纳它：节点缺少它需要的东西，例如 CPU、设备或标签。这样的 Pod 不会重试，由控制器另行创建。"
        ),
    },
    Meaning {
        words: &["Unknown", "NodeLost", "ContainerStatusUnknown"],
        last: false,
        title: text!("is in an unknown state", "状态未知"),
        why: text!(
            "The pod's node stopped reporting or was restarted, and the kubelet could not determine the state of the \
            containers.",
            "节点曾经失联或重启，kubelet 无法得知容器的结果。"
        ),
    },
    Meaning {
        words: &["Init:"],
        last: false,
        title: text!("cannot start: an init container is failing", "无法启动：Init 容器失败"),
        // Not "all must have succeeded": a sidecar only has to start.
        why: text!(
            "An init container failed, so the pod's other containers cannot start.",
            "它的一个 Init 容器失败，因此其他容器不会启动。"
        ),
    },
    Meaning {
        words: &["DeadlineExceeded"],
        last: true,
        title: text!("exceeded its deadline", "运行时间超出限制"),
        why: text!("The pod was terminated because it ran longer than `activeDeadlineSeconds`.", "超过 `activeDeadlineSeconds` 后被终止。"),
    },
    Meaning {
        words: &["NotReady"],
        last: false,
        title: text!(
            "is only partly finished: one container has exited while others are still running",
            "只完成了一部分：有容器已退出，其他容器仍在运行"
        ),
        why: text!(
            "A Job only completes when all containers have exited, and a sidecar proxy never exits. A native sidecar (an \
            init container with `restartPolicy: Always`) stops automatically with the other containers.",
            "Job 要在所有容器退出后才算完成，而边车代理不会退出。改为原生边车容器（带 `restartPolicy: Always` 的 Init 容器）后，它会随其\
             他容器一起停止。"
        ),
    },
    Meaning {
        words: &["Failed"],
        last: true,
        title: text!("has failed", "已失败"),
        why: text!("A pod in the Failed phase is not restarted.", "处于 Failed 阶段的 Pod 不会重新启动。"),
    },
    Meaning {
        words: &["ExitCode:", "Signal:"],
        last: true,
        title: text!("has failed", "已失败"),
        why: text!("One of the pod's containers exited with an error and will not be restarted.", "它的一个容器出错退出，且不会重新启动。"),
    },
    Meaning {
        words: &[""],
        last: false,
        title: text!("is stuck", "停滞不前"),
        why: text!("The pod's STATUS shows the reason.", "STATUS 说明了原因。"),
    },
];

fn meaning(pod: &Pod) -> Option<&'static Meaning> {
    MEANINGS.iter().find(|it| it.words.iter().any(|word| pod_status(pod).starts_with(word)))
}

fn held_up(cluster: &Cluster, pod: &Pod) -> bool {
    let state = pod_status(pod);
    // `Init:0/1` is waiting; anything else after the colon is the state of a container.
    let bare = state.strip_prefix("Init:").unwrap_or(state);
    let is_covered =
        COVERED_STATES.split(' ').any(|it| it == bare) || bare.starts_with(|c: char| c.is_ascii_digit()) || bare.starts_with("Terminating");
    let last = meaning(pod).is_some_and(|it| it.last);
    let old = is_row_without_age(pod) || pod.age_secs.as_ref().is_some_and(|it| it.value >= STARTING_SECS);
    // Other rules cover the control plane and DNS, if their containers were created at all.
    let core = pod.component.as_ref().is_some_and(|it| it.role.is_core() || it.role == Role::Dns);
    // Other rules cover what its events say; a pod that was replaced is only a record.
    let warned = pod.events.iter().any(|it| it.kind == "Warning");
    let replaced = || cluster.is_replaced(pod) || youngest_sibling(cluster, pod).is_some();
    !is_covered && (!core || last) && !warned && (last || old) && !on_lost_node(cluster, pod) && !replaced()
}

fn advice(state: &str) -> Phrase {
    match state {
        "Terminated" | "NodeShutdown" | "Shutdown" => phrase!(
            "Check that a replacement is running, then delete this pod. If the shutdown was unplanned, find out what caused it.",
            "确认替代的 Pod 已在运行，然后删除该 Pod。如果不是计划内关机，查明关机原因。"
        ),
        "Preempting" => phrase!(
            "Check that a replacement is running, then delete this pod. Leave room on the node for critical pods.",
            "确认替代的 Pod 已在运行，然后删除该 Pod。在节点上为关键 Pod 留出资源。"
        ),
        "SchedulingGated" => phrase!(
            "Read the names in the pod's `spec.schedulingGates`, then check the controller that they belong to.",
            "查看该 Pod 的 `spec.schedulingGates` 中的名称，再检查对应的控制器。"
        ),
        "DeadlineExceeded" => phrase!(
            "Find out why the pod ran so long, or increase `activeDeadlineSeconds`.",
            "查明 Pod 为何运行这么久，或调大 `activeDeadlineSeconds`。"
        ),
        _ => phrase!("Fix the error shown in the pod's events and status message.", "修复 Pod 的事件和状态消息中的错误。"),
    }
}

fn finding(group: &Group<'_>) -> Option<Finding> {
    let pod = group.first;
    let (name, state, of) = (pod.id.name.as_str(), pod_status(pod), namespace_flag(&pod.id));
    let Meaning { title, why, .. } = meaning(pod)?;
    let (title, mut why) = (title.phrase(), why.phrase());
    // None of its containers has run.
    let starts = ["ContainerCreating", "PodInitializing"].iter().any(|it| state.starts_with(it));
    // These two would only repeat the title.
    let status = if matches!(state, "Failed" | "Unknown") {
        Phrase::default()
    } else {
        Phrase { en: format!(" ({state})"), zh: format!("（{state}）") }
    };
    let words =
        |en: &str, zh: &str| Phrase { en: format!("{en} {}{}", title.en, status.en), zh: format!("{zh} {}{}", title.zh, status.zh) };
    let mut evidence = group.proof_of_status(phrase!("the pod's STATUS", "它的 STATUS"));
    if let Some(message) = pod.fields.get("message") {
        evidence = evidence.and(message.span, phrase!("the kubelet's message", "kubelet 报告的原因"));
        let sentence = phrase!(
            "The kubelet reports: `{message}`.",
            "kubelet 报告：`{message}`。",
            message = shorten_message(message.value.trim_end_matches('.'))
        );
        why = join_sentences(&sentence, &why);
    } else if let Some(disruption) = pod.conditions.get("DisruptionTarget")
        && let Some(message) = &disruption.value.message
    {
        evidence = evidence.and(disruption.span, phrase!("why it was stopped", "它被停止的原因"));
        let sentence = phrase!(
            "The pod was stopped with the message `{message}`.",
            "它被停止时的消息：`{message}`。",
            message = shorten_message(message.trim_end_matches('.'))
        );
        why = join_sentences(&sentence, &why);
    }
    Some(
        Finding::with_severity(
            if starts && pod.age_secs.is_some() { Severity::Critical } else { Severity::Warning },
            group.title(words(name, name), |n, workload| {
                let who = phrase!("Each of {n} pods of {workload}", "{workload} 的 {n} 个 Pod", n = n, workload = workload);
                words(&who.en, &who.zh)
            }),
        )
        .likely()
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(advice(state))
        .run(command!("kubectl describe pod{of} {name}", of, name).step(phrase!("the pod's status message and events", "它的消息与事件")))
        .proof(evidence),
    )
}
