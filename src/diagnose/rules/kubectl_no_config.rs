//! kubectl is not set up on this machine: it has no kubeconfig, cannot use it, or a proxy fails.

use crate::catalogue::stated::states;
use crate::diagnose::command::FilePath;
use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::diagnose::shell_quote::quote_path;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("kubectl has no usable kubeconfig or is blocked by a proxy.", "kubectl 没有 kubeconfig、无法使用它，或被代理阻断。"),
    needs: "any kubectl command",
    check: |cluster| [none, unusable, proxy].iter().flat_map(|look| look(cluster)).collect(),
    ..Rule::DEFAULT
};

/// A kubeconfig that this user may not read, or that names a missing file or context.
fn unusable(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| it.class == MessageClass::Kubeconfig);
    let denied = errors.iter().any(|it| states("file-not-permitted", &it.text));
    let file = errors.iter().find_map(|it| it.text.split_once("open ")?.1.split_once(": ")).map_or("~/.kube/config", |it| it.0);
    // Never `~/.kube/config`, which may hold the access to other clusters.
    let copy =
        format!("~/.kube/{}.config", file.rsplit('/').next().unwrap_or_default().trim_end_matches(".yaml").trim_end_matches(".conf"));
    let (title, fix) = if denied && file.ends_with("/.kube/config") {
        (
            phrase!("The current user has no permission to read {file}", "当前用户无权读取 {file}", file = file),
            phrase!(
                "Restore ownership if the file is in your home directory: `sudo chown -R $(id -u):$(id -g) ~/.kube`. The usual \
                cause is running kubectl or its installer with sudo.",
                "如果该文件在当前用户的主目录中，收回其所有权：`sudo chown -R $(id -u):$(id -g) ~/.kube`。通常是因为\
                曾用 sudo 运行 kubectl 或安装程序。",
            ),
        )
    } else if denied {
        (
            phrase!("The current user has no permission to read {file}", "当前用户无权读取 {file}", file = file),
            phrase!(
                "Make a copy for this user, leaving any existing kubeconfig intact: `mkdir -p ~/.kube; sudo install -m 600 -o \
                $(id -u) -g $(id -g) {from} {copy}; export KUBECONFIG={copy}`. The file grants administrator access, so keep \
                the original readable only by root.",
                "为该用户单独复制一份，不影响已有的 kubeconfig：\
                `mkdir -p ~/.kube; sudo install -m 600 -o $(id -u) -g $(id -g) {from} {copy}; export KUBECONFIG={copy}`。\
                它拥有管理员权限，原文件应保持只有 root 可读。",
                from = quote_path(file),
                copy = quote_path(&copy),
            ),
        )
    } else {
        (
            phrase!("kubectl cannot use its kubeconfig", "kubectl 无法使用它的 kubeconfig"),
            phrase!(
                "Select an existing context (`kubectl config use-context NAME`), or regenerate the kubeconfig with the tool that \
                created the cluster.",
                "切换到现有的 context（`kubectl config use-context NAME`），或用创建集群的工具重新生成 kubeconfig。",
            ),
        )
    };
    let next = vec![
        command!("ls -l {file}; id -un; kubectl config get-contexts", file = FilePath(file))
            .step(phrase!("the file's owner, the current user and the existing contexts", "文件的所有者、当前用户以及现有的 context")),
    ];
    let why = phrase!(
        "kubectl exited before it contacted any server, so this says nothing about the cluster.",
        "kubectl 在连接任何服务器之前就退出了，所以这与集群状态无关。",
    );
    kubectl_errors::finding(cluster, &errors, Finding::warning(title).why(why).fix(fix).steps(next))
}

/// The request went to a proxy and no further.
fn proxy(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| kubectl_errors::is_connection_error_of(it, MessageClass::Proxy));
    let next = vec![
        command!("env | grep -i _proxy").step(phrase!("the proxy, and the hosts that bypass it", "所用的代理，以及不经过代理的主机")),
        kubectl_errors::view_kubeconfig(),
    ];
    kubectl_errors::finding(
        cluster,
        &errors,
        Finding::warning(phrase!("A proxy prevents kubectl from reaching the API server", "代理使 kubectl 无法连接 API 服务器"))
            // Source: Go `net/http` `Transport.dialConn`: the answer to CONNECT is the error; "proxyconnect" means that the proxy was not reached.
            .likely()
            .why(phrase!(
                "This shell sends kubectl's requests through a proxy that is down or rejects them. The requests never reached \
                the API server, so this says nothing about the cluster.",
                "当前 shell 把 kubectl 的请求发给代理，而代理已停止或拒绝了请求。请求没有到达 API 服务器，所以这与集群状态无关。",
            ))
            .fix(phrase!(
                "Add the API server's host to NO_PROXY (and no_proxy), or unset HTTPS_PROXY for kubectl.",
                "把 API 服务器的主机加入 NO_PROXY（及 no_proxy），或为 kubectl 取消 HTTPS_PROXY。",
            ))
            .steps(next),
    )
}

/// No kubeconfig at all.
fn none(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| it.class == MessageClass::NoConfig);
    let next = vec![
        command!("ls -l ~/.kube/config /etc/kubernetes/admin.conf; echo \"KUBECONFIG=$KUBECONFIG\"; id -un")
            .step(phrase!("the existing kubeconfigs and the current user", "现有的 kubeconfig 与当前用户")),
        kubectl_errors::view_kubeconfig(),
    ];
    kubectl_errors::finding(
        cluster,
        &errors,
        Finding::warning(phrase!(
            "kubectl found no kubeconfig and tried localhost:8080",
            "kubectl 没有找到 kubeconfig，转而访问 localhost:8080"
        ))
        // Source: client-go `clientcmd.DefaultCluster`: without a kubeconfig the server is http://localhost:8080.
        .why(phrase!(
            "Without a kubeconfig, kubectl falls back to localhost:8080, so this says nothing about the cluster. Common \
            causes: running as a different user (for example with sudo), KUBECONFIG not set in this shell, or a node with \
            no admin kubeconfig.",
            "没有 kubeconfig 时，kubectl 会访问 localhost:8080，所以这与集群状态无关。常见原因：换了用户（例如使用了 \
            sudo），当前 shell 没有设置 KUBECONFIG，或该节点没有管理员的 kubeconfig。",
        ))
        .fix(phrase!(
            "On a kubeadm control-plane node, run `export KUBECONFIG=/etc/kubernetes/admin.conf` as root, or copy \
            that file to ~/.kube/config if there is none yet. k3s: /etc/rancher/k3s/k3s.yaml.",
            "在 kubeadm 控制平面节点上，以 root 执行 `export KUBECONFIG=/etc/kubernetes/admin.conf`，或在 \
            ~/.kube/config 不存在时把该文件复制过去。k3s：/etc/rancher/k3s/k3s.yaml。",
        ))
        .steps(next),
    )
}
