//! An Ingress names a class that the cluster does not have, and no controller has given it an address.

use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An Ingress references an IngressClass that does not exist.", "Ingress 引用了不存在的 IngressClass。"),
    needs: "kubectl get ingress,ingressclass -A",
    check,
    explains: &[Link { effect: "ingress-no-address", because: crate::diagnose::families::service_links::link_same_ingress }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    if !cluster.scope.covers_all(&Kind::IngressClass) {
        return Vec::new();
    }
    cluster.others_of(&Kind::Ingress).filter_map(|ingress| finding(cluster, ingress)).collect()
}

fn finding(cluster: &Cluster, ingress: &Other) -> Option<Finding> {
    let class =
        ingress.field(&["CLASS", "Ingress Class", "spec.ingressClassName"]).filter(|it| !matches!(it.value.as_str(), "" | "<none>"))?;
    if cluster.others.contains_key(&ObjectRef::cluster_scoped(Kind::IngressClass, class.value.as_str())) {
        return None;
    }
    // Some controllers only compare the name and need no IngressClass. Source: projectcontour/contour site/content/docs/main/config/ingress.md
    let address = ingress.field(&["ADDRESS", "Address"]).is_some_and(|it| !matches!(it.value.as_str(), "" | "<none>"));
    if address || ingress.fields.keys().any(|path| path.starts_with("status.loadBalancer.ingress")) {
        return None;
    }
    let name = ingress.id.name.as_str();
    let have: Vec<&str> = cluster.others_of(&Kind::IngressClass).map(|it| it.id.name.as_str()).collect();
    let why = if have.is_empty() {
        phrase!(
            "The cluster has no IngressClass, so an ingress controller is probably not installed.",
            "集群中没有任何 IngressClass：很可能没有安装 Ingress 控制器。"
        )
    } else {
        phrase!(
            "Existing classes: {which}. Probably no controller serves {class}; only a few controllers, such as Contour, work \
            without an IngressClass.",
            "现有的 IngressClass：{which}。很可能没有控制器处理 {class}；只有 Contour 等少数控制器不需要 IngressClass。",
            which = list_names(have.into_iter()),
            class = class.value
        )
    };
    Some(
        Finding::warning(phrase!(
            "Ingress {name} references IngressClass {class}, which does not exist",
            "Ingress {name} 引用的 IngressClass {class} 不存在",
            name = name,
            class = class.value
        ))
        .likely()
        .about(&ingress.id)
        .why(why)
        .fix(phrase!(
            "Set `ingressClassName` to an existing class, or install the controller that provides this one.",
            "把 `ingressClassName` 改为现有的 IngressClass，或安装提供该类的控制器。"
        ))
        .run(command!("kubectl get ingressclass").step(phrase!("the classes and their controllers", "IngressClass 及其控制器")))
        .proof(Proof::new(class.span, phrase!("the referenced class", "它引用的 IngressClass"))),
    )
}
