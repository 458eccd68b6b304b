//! The API server rejects kubectl's credentials, or kubectl got none.

use crate::catalogue::server_answer::Request;
use crate::catalogue::stated::{slot, states};
use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "kubectl's credentials are missing or rejected by the API server.",
        "API 服务器拒绝 kubectl 的凭据，或 kubectl 没有得到凭据。"
    ),
    needs: "any kubectl command",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut found = refused(cluster);
    found.extend(no_credentials(cluster));
    found
}

/// The credential program of the kubeconfig is missing or failed, so no request was sent.
fn no_credentials(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| it.class == MessageClass::CredentialPlugin);
    let program = errors.iter().find_map(|it| slot(&["kube-exec-plugin-missing", "kube-exec-plugin-failed"], "plugin", &it.text));
    let program = program.as_deref().unwrap_or("`user.exec`");
    let missing = errors.iter().any(|it| states("kube-exec-plugin-missing", &it.text));
    let fix = if missing {
        phrase!(
            "Install {program} and make sure it is in the PATH of the shell that runs kubectl.",
            "安装 {program}，并确认它在运行 kubectl 的 shell 的 PATH 中。",
            program = program,
        )
    } else {
        phrase!(
            "Run {program} with the arguments from the kubeconfig to see the error: usually an expired login, the wrong \
            profile, or a version too old for this kubectl. Then regenerate the kubeconfig with your provider's tool (`aws \
            eks update-kubeconfig`, `gcloud container clusters get-credentials`, `az aks get-credentials`).",
            "按 kubeconfig 中的方式运行 {program}。它会输出原因：通常是登录已过期、profile 不对，或版本相对 kubectl \
            过旧。然后用云厂商的工具重新生成 kubeconfig（`aws eks update-kubeconfig`、\
            `gcloud container clusters get-credentials`、`az aks get-credentials`）。",
            program = program,
        )
    };
    let next = vec![
        command!("kubectl config view --minify -o jsonpath='{{.users[0].user.exec}}'")
            .step(phrase!("the credential plugin and its arguments", "所调用的程序及其参数")),
    ];
    kubectl_errors::finding(
        cluster,
        &errors,
        Finding::warning(phrase!(
            "kubectl could not get credentials from {program}",
            "kubectl 没有从 {program} 得到凭据",
            program = program
        ))
        // Source: client-go `plugin/pkg/client/auth/exec`: "getting credentials" fails before a request is sent.
        .why(phrase!(
            "The kubeconfig's credential plugin failed on this machine. No request was sent, so this says nothing about the \
            cluster.",
            "kubeconfig 通过该程序获取凭据，而它在本机上运行失败。请求并未发出，所以这与集群状态无关。",
        ))
        .fix(fix)
        .steps(next),
    )
}

/// A server answered 401.
fn refused(cluster: &Cluster) -> Vec<Finding> {
    // With `( pods/log web)`, the kubelet refuses the API server.
    let errors = kubectl_errors::messages_where(cluster, |it| {
        it.class == MessageClass::Unauthorized && !Request::read(&it.text).is_some_and(Request::is_for_kubelet)
    });
    let oc = cluster.programs.iter().any(|it| it.value == "oc");
    let mut next = vec![kubectl_errors::view_kubeconfig()];
    if oc {
        next.push(command!("oc whoami").step(phrase!("is the session still valid?", "会话是否仍有效？")));
    } else {
        // --flatten also reads certificates that the kubeconfig keeps in files.
        next.push(
            command!(
                "kubectl config view --minify --flatten -o jsonpath='{{.users[0].user.client-certificate-data}}' | base64 -d | \
                openssl x509 -noout -subject -dates"
            )
            .step(phrase!(
                "subject and expiry of the client certificate; an error if a token or plugin is used",
                "客户端证书的主体与有效期；若使用令牌或插件则会报错"
            )),
        );
    }
    kubectl_errors::finding(
        cluster,
        &errors,
        Finding::warning(phrase!("The API server rejects kubectl's credentials (401)", "API 服务器拒绝 kubectl 的凭据（401）"))
            .why(phrase!(
                "The API server is responding and its certificate is trusted, but the client certificate or token has expired or \
                belongs to another cluster. Missing RBAC permissions would show as `Forbidden`.",
                "API 服务器有应答，说明它在运行，证书也受信任；但客户端证书或令牌已过期，或属于另一个集群。如果是权限\
                （RBAC）不足，会显示 `Forbidden`。",
            ))
            .fix(if oc {
                phrase!("Log in again: `oc login`.", "重新登录：`oc login`。")
            } else {
                phrase!(
                    "Get new credentials: log in again with your provider's tool, or copy a renewed admin.conf \
                    (`kubeadm certs check-expiration` shows when it expires).",
                    "获取新的凭据：用云厂商的工具重新登录，或复制续期后的 admin.conf（\
                    `kubeadm certs check-expiration` 会显示到期时间）。",
                )
            })
            .steps(next),
    )
}
