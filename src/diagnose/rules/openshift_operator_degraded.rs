//! An operator or a machine config pool of `OpenShift` reports that it is unavailable or degraded.

use crate::base::span::Span;
use crate::diagnose::families::termination::shorten_message;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "An OpenShift cluster operator or machine config pool is unavailable or degraded.",
        "OpenShift 的集群 operator 或机器配置池不可用或已降级。"
    ),
    needs: "oc get clusteroperators,machineconfigpools",
    check,
    explains: &[Link { effect: "openshift-operator-degraded", because: ROUTE }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for it in cluster.others.values().filter(|it| it.id.kind.name().to_ascii_lowercase().starts_with("clusteroperator")) {
        // The table and the object write the kind differently.
        if found.iter().all(|have| have.subject.name != it.id.name) {
            found.extend(finding(it));
        }
    }
    found.extend(cluster.others.values().filter(|it| crate::model::query::pods::is_machine_config_pool(&it.id)).filter_map(pool));
    found
}

// If the router fails, the console cannot be reached.
const ROUTE: Because = |cluster, cause, effect| {
    let (router, it) = (cluster.others.get(&cause.subject)?, cluster.others.get(&effect.subject)?);
    let ingress = |it: &Other| it.id.name == "ingress";
    let mentions_route = message(it).is_some_and(|it| it.to_ascii_lowercase().contains("route"));
    // Both are checked through their public route only.
    let public =
        matches!(it.id.name.as_str(), "authentication" | "console") && state(router, "Available").is_some_and(|it| it.0 == "False");
    let routes =
        ingress(router) && !ingress(it) && !crate::model::query::pods::is_machine_config_pool(&it.id) && (mentions_route || public);
    if crate::model::query::pods::is_machine_config_pool(&router.id) && it.id.name == "machine-config" {
        return Some(phrase!("the operator is waiting for this pool", "operator 在等待这个配置池"));
    }
    routes.then(|| {
        phrase!("it is reached through a route, which the ingress operator serves", "它通过路由访问，而路由由 ingress operator 提供")
    })
};

/// A column of the table, or the condition of the object.
fn state<'a>(it: &'a Other, kind: &str) -> Option<(&'a str, Span)> {
    let cell = it.fields.get(kind.to_ascii_uppercase().as_str()).map(|seen| (seen.value.as_str(), seen.span));
    cell.or_else(|| it.condition(kind).map(|it| (it.status, it.span)))
}

/// The message: the last column of the table, or that of the failing condition.
fn message(it: &Other) -> Option<&str> {
    let wrong = |kind, bad| it.condition(kind).filter(|it| it.status == bad).map(|it| it.message);
    let column = it.fields.get("MESSAGE").map(|field| field.value.as_str());
    let text = column.or_else(|| wrong("Degraded", "True")).or_else(|| wrong("Available", "False"));
    text.filter(|it| !it.is_empty())
}

/// A pool with a node that cannot apply its configuration.
fn pool(it: &Other) -> Option<Finding> {
    let name = it.id.name.as_str();
    let (_, span) = state(it, "Degraded").filter(|(value, _)| *value == "True")?;
    let node = it.condition("NodeDegraded").map(|it| it.message).filter(|it| !it.is_empty());
    Some(
        Finding::warning(phrase!("Machine config pool {name} is degraded", "机器配置池 {name} 已降级", name = name))
            .about(&it.id)
            .why(match node.map(shorten_message) {
                Some(reason) => phrase!(
                    "The pool reports: {said}. Its remaining nodes are not being updated.",
                    "它报告：{said}。池中其余节点不会更新。",
                    said = reason.trim_end_matches('.')
                ),
                None => phrase!(
                    "A node in the pool could not apply the configuration, so the remaining nodes are not being updated. The pool's \
                    conditions show which node and why.",
                    "池中有节点未能应用配置，其余节点不会更新。配置池的状况（conditions）会写明节点和原因。"
                ),
            })
            .fix(phrase!(
                "Find the node that cannot apply its configuration and read its `machineconfiguration.openshift.io/reason` \
                annotation.",
                "找出无法应用配置的节点：它的注解 `machineconfiguration.openshift.io/reason` 会说明原因。"
            ))
            .run(
                command!("oc describe machineconfigpool {name}", name)
                    .step(phrase!("the NodeDegraded condition shows which node and why", "NodeDegraded 状况会写明节点和原因")),
            )
            .run(command!("oc get nodes").step(phrase!("which node is cordoned or not Ready?", "哪个节点不可调度或未就绪？")))
            .proof(Proof::new(span, phrase!("DEGRADED is True", "DEGRADED 为 True"))),
    )
}

fn finding(it: &Other) -> Option<Finding> {
    let name = it.id.name.as_str();
    let (available, span) = state(it, "Available")?;
    let is = |kind| state(it, kind).filter(|(value, _)| *value == "True");
    let (degraded, progressing) = (is("Degraded"), is("Progressing").is_some());
    if available != "False" && degraded.is_none() {
        return None;
    }
    let span = degraded.filter(|_| available != "False").map_or(span, |(_, span)| span);
    let degraded = degraded.is_some();
    Some(
        Finding::with_severity(
            if available == "False" && !progressing { Severity::Critical } else { Severity::Warning },
            match (available == "False", degraded) {
                (true, _) => phrase!("Cluster operator {name} is unavailable", "集群 operator {name} 不可用", name = name),
                _ => phrase!("Cluster operator {name} is degraded", "集群 operator {name} 已降级", name = name),
            },
        )
        .about(&it.id)
        .why(match message(it).map(shorten_message) {
            Some(message) => phrase!(
                "The operator reports: {message}. A degraded operator prevents OpenShift upgrades from completing.",
                "它报告：{message}。operator 处于降级状态时，OpenShift 的升级无法完成。",
                message = message.trim_end_matches('.')
            ),
            None => phrase!(
                "The cause is in the operator's conditions. A degraded operator prevents OpenShift upgrades from completing.",
                "原因见其状况（conditions）。operator 处于降级状态时，OpenShift 的升级无法完成。"
            ),
        })
        .fix(if name == "machine-config" {
            phrase!(
                "Find the node that cannot apply its configuration and read its `machineconfiguration.openshift.io/reason` \
                annotation.",
                "找出无法应用配置的节点：它的注解 `machineconfiguration.openshift.io/reason` 会说明原因。"
            )
        } else {
            phrase!(
                "Read the operator's conditions, then check the pods in its namespace.",
                "先查看该 operator 的状况，再检查其命名空间中的 Pod。"
            )
        })
        .run(
            command!("oc describe clusteroperator {name}", name)
                .step(phrase!("the operator's conditions and related objects", "它的状况与相关对象")),
        )
        .run(if name == "machine-config" {
            command!("oc get machineconfigpool").step(phrase!("which pool is degraded?", "哪个配置池已降级？"))
        } else {
            command!("oc get pods -A -o wide").step(phrase!("the pods in the operator's namespace", "其命名空间中的 Pod"))
        })
        .proof(Proof::new(span, phrase!("the operator's own status", "operator 报告的自身状态"))),
    )
}
