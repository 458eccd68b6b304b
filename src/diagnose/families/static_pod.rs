//! Shared by the rules about static pods of the control plane.

use crate::base::i18n::{Phrase, thousands};
use crate::base::kind::Kind;
use crate::diagnose::command::{command, namespace_flag};
use crate::diagnose::families::log_findings;
use crate::diagnose::families::name_list::name_list;
use crate::diagnose::finding::{Finding, Proof, Severity};
use crate::model::cluster::Cluster;
use crate::model::component::Role;
use crate::model::log_fact::Level;
use crate::model::pod::{BACK_OFF_CAP_SECS, Pod};
use crate::model::query::pods::{pod_line, pod_reason, pod_status, pods_of};
use crate::model::query::workload::replica_set;
use crate::phrase;

/// A pod younger than this may still be starting.
const GRACE_SECS: i64 = 120;

/// A finding for each pod of `role` that is not ready. `impact` gets the number of others that are ready.
pub fn not_ready(cluster: &Cluster, role: Role, impact: impl Fn(usize) -> Phrase) -> Vec<Finding> {
    let others_ready = |pod: &Pod| pods_of(cluster, role).filter(|it| it.id != pod.id && it.is_ready() == Some(true)).count();
    let mut res: Vec<Finding> = Vec::new();
    let mut nodes = Vec::new();
    // Events alone do not show READY.
    let fails = |pod: &&Pod| pod.is_ready().map_or_else(|| pod_reason(pod).contains("BackOff"), |ready| !ready);
    for pod in pods_of(cluster, role).filter(fails) {
        // In a hosted control plane it runs as a Deployment, whose pod names have no node.
        let named = pod.id.name.strip_prefix(&format!("{}-", product(pod))).unwrap_or_default();
        let node = if hosted(pod) { String::new() } else { named.to_owned() };
        let node_down = cluster.nodes.get(&node).and_then(crate::model::node::Node::is_ready) == Some(false);
        let fresh = pod.age_secs.as_ref().is_some_and(|age| age.value < GRACE_SECS) && !pod_reason(pod).contains("BackOff");
        // The state of a pod on a silent node is unknown, unless its log has a fatal error.
        let unknown = node_down && log_findings::worst_line(cluster, &pod.id).is_none_or(|it| it.level < Level::Fatal);
        if fresh || unknown || pod_status(pod) == "Completed" {
            continue;
        }
        let others = others_ready(pod);
        let alone = others == 0 || matches!(role, Role::ApiServer | Role::Etcd);
        let severity = if alone { Severity::Critical } else { Severity::Warning };
        let mut found = finding(pod, severity, &node, &impact(others));
        if let Some(words) = log_findings::worst_line(cluster, &pod.id) {
            found.evidence = found.evidence.and(words.last_span, phrase!("log line", "日志原文"));
            let log_quote = phrase!("Its log says: \"{said}\".", "其日志写道：“{said}”。", said = log_findings::excerpt(&words.message));
            found.why = Phrase { en: format!("{} {}", log_quote.en, found.why.en), zh: log_quote.zh + &found.why.zh };
        }
        // One replica leads, so they are one fault.
        let one = matches!(role, Role::ControllerManager | Role::Scheduler) && !node.is_empty();
        nodes.push(node);
        match res.first_mut().filter(|_| one) {
            Some(first) => {
                let name = product(pod);
                let which = name_list(nodes.iter().map(String::as_str));
                first.title = phrase!("{name} is not ready on {which}", "{name} 在 {which} 上未就绪", name = name, which = which);
                for line in found.evidence.iter() {
                    first.evidence = first.evidence.clone().and(line.span, line.note.clone());
                }
                first.also.push(found.subject);
            }
            None => res.push(found),
        }
    }
    res
}

/// Whether a controller named it. Then its name does not end with a node.
fn hosted(pod: &Pod) -> bool {
    replica_set(pod).is_some() || pod.owner.as_ref().is_some_and(|it| it.value.kind == Kind::StatefulSet)
}

fn product(pod: &Pod) -> &str {
    pod.component.as_ref().map_or("", |it| it.product.as_str())
}

fn finding(pod: &Pod, severity: Severity, node: &str, impact: &Phrase) -> Finding {
    let name = product(pod);
    let state = pod_status(pod);
    let count = pod.restarts.as_ref().map_or(0, |it| it.value.count);
    let mut evidence = Proof::new(pod_line(pod), phrase!("not ready, STATUS is {state}", "未就绪，STATUS 为 {state}", state = state));
    for event in pod.events.iter().filter(|it| it.kind == "Warning") {
        evidence = evidence.and(event.span, phrase!("an event for this pod", "该 Pod 的事件"));
    }
    let since = since(pod);
    let why = match since {
        Some(since) => Phrase { en: format!("{} {}", since.en, impact.en), zh: format!("{}{}", since.zh, impact.zh) },
        None => impact.clone(),
    };
    // A part of a description shows the component, but not the name of its pod.
    let (who, selector) = if pod.id.is_stand_in() {
        (name, command!("-l component={name}", name))
    } else {
        (pod.id.name.as_str(), command!("{name}", name = pod.id.name))
    };
    let previous = command!("kubectl logs{of} {selector} --previous --tail=50", of = namespace_flag(&pod.id), selector);
    let on_host = command!("crictl logs --tail 50 $(crictl ps -a -q --name {pattern} | head -1)", pattern = format!("^{name}$"));
    Finding::with_severity(
        severity,
        if node.is_empty() && state == "Running" {
            phrase!("{pod} is running but not ready", "{pod} 正在运行但未就绪", pod = who)
        } else if node.is_empty() {
            phrase!("{pod} is not ready: {state}", "{pod} 未就绪：{state}", pod = who, state = state)
        } else {
            title(name, node, state, count)
        },
    )
    .about(&pod.id)
    .why(why)
    .fix(phrase!(
        "Check the previous container's log. The last lines usually give the reason.",
        "查看上次退出前的日志，最后几行通常就是原因。",
    ))
    .run(previous.step(phrase!("why the container last exited", "上一次为何退出")))
    .steps(if node.is_empty() {
        Vec::new()
    } else {
        vec![
            on_host.step_on(
                node,
                phrase!("the same log from the node, if kubectl cannot fetch it", "如果 kubectl 取不到日志，可在节点上查看"),
            ),
        ]
    })
    .proof(evidence)
}

fn title(name: &str, node: &str, state: &str, count: u64) -> Phrase {
    if count > 0 && state == "Running" {
        phrase!(
            "{name} on {node} is not ready, {count} ‹restart|restarts›",
            "{node} 上的 {name} 未就绪，已重启 {count} 次",
            name = name,
            node = node,
            count = thousands(count)
        )
    } else if count > 0 {
        phrase!(
            "{name} on {node}: {state}, {count} ‹restart|restarts›",
            "{node} 上的 {name}：{state}，已重启 {count} 次",
            name = name,
            node = node,
            state = state,
            count = thousands(count)
        )
    } else if state == "Running" {
        phrase!("{name} on {node} is running but not ready", "{node} 上的 {name} 正在运行但未就绪", name = name, node = node)
    } else {
        phrase!("{name} on {node} is not ready: {state}", "{node} 上的 {name} 未就绪：{state}", name = name, node = node, state = state)
    }
}

/// How long it has been failing, from restarts and age: the back-off allows one start in five minutes, so a higher count means a longer
/// time than the age of the mirror pod.
fn since(pod: &Pod) -> Option<Phrase> {
    let (count, age) = (i64::try_from(pod.restarts.as_ref()?.value.count).ok()?, pod.age_secs.as_ref()?.value);
    if !pod_reason(pod).contains("BackOff") || count == 0 {
        return None;
    }
    let possible = pod.restarts_possible()?;
    let days = age / 86_400;
    if count > possible && days >= 1 {
        let at_least = count * BACK_OFF_CAP_SECS / 86_400;
        let lead = if at_least >= 60 {
            phrase!(
                "The container has probably been failing for months, although the pod is only {days} ‹day|days› old.",
                "容器很可能已持续失败数月，而 Pod 只创建了 {days} 天。",
                days = days
            )
        } else {
            phrase!(
                "The container has probably been failing for longer than the pod's age of {days} ‹day|days›.",
                "容器持续失败的时间很可能超过了 Pod 的存在时间（{days} 天）。",
                days = days
            )
        };
        let sum = phrase!(
            "The kubelet waits up to 5 minutes between restarts, so {count} restarts take about {at_least} ‹day|days›, unless the \
            kubelet itself restarted often.",
            "kubelet 在两次启动之间最长等待 5 分钟，{count} 次重启大约需要 {at_least} 天，除非 kubelet 自身经常重启。",
            count = thousands(count.unsigned_abs()),
            at_least = at_least,
        );
        return Some(Phrase { en: format!("{} {}", lead.en, sum.en), zh: format!("{}{}", lead.zh, sum.zh) });
    }
    None
}
