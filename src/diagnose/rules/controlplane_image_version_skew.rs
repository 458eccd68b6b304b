//! Control-plane components run versions that do not work together.

use crate::base::span::Span;
use crate::diagnose::facts::releases::minor;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pods_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Control-plane components are running incompatible versions.", "控制平面组件的版本不匹配。"),
    needs: "kubectl describe pod -n kube-system",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let servers: Vec<Running<'_>> = pods_of(cluster, Role::ApiServer).filter_map(running).collect();
    let (Some(oldest), Some(newest)) = (servers.iter().min_by_key(|it| it.minor), servers.iter().max_by_key(|it| it.minor)) else {
        return Vec::new();
    };
    // Source: kubernetes.io, "Version Skew Policy": API servers within one minor version; controller-manager and scheduler not newer
    // than any API server they may talk to, and at most one older.
    if newest.minor > oldest.minor + 1 {
        return vec![finding(oldest, newest)];
    }
    let followers = pods_of(cluster, Role::ControllerManager).chain(pods_of(cluster, Role::Scheduler));
    followers
        .filter_map(running)
        .find_map(|it| {
            if it.minor > oldest.minor {
                Some(finding(oldest, &it))
            } else if it.minor + 1 < newest.minor {
                Some(finding(&it, newest))
            } else {
                None
            }
        })
        .into_iter()
        .collect()
}

struct Running<'a> {
    pod: &'a Pod,
    minor: u32,
    version: &'a str,
    span: Span,
}

fn running(pod: &Pod) -> Option<Running<'_>> {
    let image = pod.containers.iter().find_map(|it| it.image.as_ref())?;
    let version = image.value.split('@').next()?.rsplit_once(':')?.1;
    Some(Running { pod, minor: minor(version)?, version, span: image.span })
}

fn finding(old: &Running<'_>, new: &Running<'_>) -> Finding {
    Finding::warning(phrase!(
        "Unsupported version skew: {behind} runs {was}, but {ahead} runs {is}",
        "版本偏差不受支持：{behind} 为 {was}，而 {ahead} 为 {is}",
        behind = old.pod.id.name,
        was = old.version,
        ahead = new.pod.id.name,
        is = new.version
    ))
    .about(&old.pod.id)
    .also(vec![new.pod.id.clone()])
    .why(phrase!(
        "API servers may differ by one minor version. The controller manager and scheduler may be one minor version older than \
        the API servers, but never newer. Beyond that, one component may use fields and APIs that another does not support. \
        The usual cause is an unfinished upgrade.",
        "API 服务器之间最多相差一个次要版本；控制器管理器和调度器可以比 API 服务器旧一个次要版本，但不能比它新。否则一方可能使用另一方不\
         支持的字段和 API。通常是升级没有完成。",
    ))
    .fix(phrase!(
        "Finish the upgrade node by node, one minor version at a time, starting with the API servers.",
        "逐个节点完成升级，每次一个次要版本，先升级 API 服务器。"
    ))
    .run(
        command!(
            "kubectl get pods -n kube-system -l tier=control-plane -o \
        custom-columns='POD:.metadata.name,IMAGE:.spec.containers[0].image'"
        )
        .step(phrase!("same here", "各组件的版本")),
    )
    .proof(Proof::new(old.span, phrase!("the older version", "较旧的")).and(new.span, phrase!("the newer version", "较新的")))
}
