//! Requests without credentials are accepted as system:anonymous.

use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pods_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("--anonymous-auth=true is set.", "设置了 --anonymous-auth=true。"),
    needs: "kubectl describe pod kube-apiserver-…",
    posture: true,
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    pods_of(cluster, Role::ApiServer)
        .filter_map(|pod| Some((pod, pod.flag("anonymous-auth").filter(|it| it.value == "true")?)))
        .map(|(pod, set)| {
            Finding::info(phrase!(
                "Requests without credentials are accepted as system:anonymous",
                "没有凭据的请求会以 system:anonymous 身份被接受"
            ))
            .about(&pod.id)
            .why(phrase!(
                "This is the default. With RBAC, anonymous callers can read little more than the health and version endpoints, \
                unless a binding grants them more.",
                "这是默认行为。启用 RBAC 时，匿名请求几乎只能读取健康状态和版本，除非有绑定授予更多权限。",
            ))
            .fix(phrase!(
                "Review the bindings for system:anonymous and system:unauthenticated. `system:public-info-viewer` (health \
                checks) and kubeadm's `kubeadm:bootstrap-signer-clusterinfo` (joining nodes) are expected.",
                "检查 system:anonymous 和 system:unauthenticated 的绑定。`system:public-info-viewer`（健康检查）和 \
                kubeadm 的 `kubeadm:bootstrap-signer-clusterinfo`（节点加入）属于正常。"
            ))
            // Source: kubernetes.io, "Using RBAC Authorization", discovery roles; kubeadm, phases/bootstraptoken/clusterinfo.
            .run(
                command!("kubectl auth can-i --list --as=system:anonymous")
                    .step(phrase!("the permissions of anonymous callers", "匿名请求拥有的权限")),
            )
            .proof(Proof::new(set.span, phrase!("set explicitly, although it is the default", "在此显式设置，不过这就是默认值")))
        })
        .collect()
}
