//! Ingresses wait for an address, and the list of all pods shows no ingress controller.

use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::list_names;
use crate::model::query::services::on_cloud;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Ingresses exist, but no ingress controller is running.", "存在 Ingress，但没有 Ingress 控制器在运行。"),
    needs: "kubectl get ingress -A; kubectl get pods -A",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // A cloud controller runs outside the cluster; a mesh can serve Ingresses, too.
    let serves = |role: Role| matches!(role, Role::Ingress | Role::Mesh);
    let any = cluster.has_role(serves);
    if any || on_cloud(cluster) || !cluster.scope.covers_all(&Kind::Pod) || cluster.pods.is_empty() {
        return Vec::new();
    }
    let waiting: Vec<&Other> = cluster.others_of(&Kind::Ingress).filter(|it| waits(cluster, it)).collect();
    finding(&waiting).into_iter().collect()
}

/// A controller writes the address within seconds.
const GRACE_SECS: i64 = 300;

fn waits(cluster: &Cluster, it: &Other) -> bool {
    let none = match it.fields.get("ADDRESS") {
        Some(cell) => matches!(cell.value.as_str(), "" | "<none>"),
        None => {
            it.fields.contains_key("metadata.creationTimestamp")
                && !it.fields.keys().any(|path| path.starts_with("status.loadBalancer.ingress"))
        }
    };
    none && cluster.age_of(it).is_some_and(|it| it > GRACE_SECS)
}

fn finding(waiting: &[&Other]) -> Option<Finding> {
    let first = waiting.first()?;
    let mut evidence = Proof::new(first.sightings.first().copied()?, phrase!("no address", "没有地址"));
    for it in waiting.iter().skip(1).take(3) {
        evidence = evidence.and(it.sightings.first().copied().unwrap_or_default(), phrase!("same here", "同上"));
    }
    let which = list_names(waiting.iter().map(|it| it.id.name.as_str()));
    Some(
        Finding::warning(phrase!("No ingress controller is running for Ingress {which}", "没有 Ingress 控制器处理 {which}", which = which))
            .likely()
            .about(&first.id)
            .also(waiting.iter().skip(1).map(|it| it.id.clone()).collect())
            .why(phrase!(
                "An Ingress has no effect without a controller. The full pod list shows no known controller, and no address \
                has been assigned for over five minutes.",
                "没有控制器，Ingress 就不起作用。所有 Pod 的列表中没有已知的控制器，而这些 Ingress 超过五分钟仍没有地址。"
            ))
            // Source: kubernetes.io/blog/2025/11/11/ingress-nginx-retirement
            .fix(phrase!(
                "Install an ingress controller and set `ingressClassName` to its class. Do not choose ingress-nginx: it \
            was retired in March 2026.",
                "安装一个 Ingress 控制器，并把 `ingressClassName` 设为它的类。不要选择 ingress-nginx：它已于 2026 年 3 月停止维护。"
            ))
            .run(command!("kubectl get ingressclass").step(phrase!("whether a controller was ever installed", "是否安装过控制器？")))
            .proof(evidence),
    )
}
