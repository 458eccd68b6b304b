//! kubectl is not set up on this machine: it has no kubeconfig, cannot use it, or a proxy fails.

use porthole_catalogue::stated::states;
use porthole_model::cluster::MessageClass;

use crate::command::FilePath;
use crate::command::shell_quote::quote_path;
use crate::families::kubectl_errors;
use crate::prelude::*;
use crate::texts::rules_kubectl_no_config as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "any kubectl command",
    depth: Depth::Cause,
    site: &[Site::Kubectl],
    tags: &[Tag::BlocksKubectl, Tag::Outage],
    check: |input| [none, unusable, proxy].iter().flat_map(|look| look(input)).collect(),
    ..Rule::DEFAULT
};

/// A kubeconfig that this user may not read, or that names a missing file or context.
fn unusable(cluster: &Cluster) -> Vec<Candidate> {
    let errors = cluster.messages_where(|it| it.class == MessageClass::Kubeconfig);
    let denied = errors.iter().any(|it| states("file-not-permitted", &it.text));
    let file = errors.iter().find_map(|it| it.text.split_once("open ")?.1.split_once(": ")).map_or("~/.kube/config", |it| it.0);
    // Never `~/.kube/config`, which may hold the access to other clusters.
    let copy =
        format!("~/.kube/{}.config", file.rsplit('/').next().unwrap_or_default().trim_end_matches(".yaml").trim_end_matches(".conf"));
    let (title, fix) = if denied && file.ends_with("/.kube/config") {
        (say!(current_user_no, file), say!(fix_restore_ownership))
    } else if denied {
        (say!(current_user_no, file), say!(fix_make_copy, from = quote_path(file), copy = quote_path(&copy)))
    } else {
        (say!(kubectl_cannot_use), say!(why_select_existing))
    };
    let next = vec![command!("ls -l {file}; id -un; kubectl config get-contexts", file = FilePath(file)).suggest(say!(shows_file_owner))];
    let why = say!(why_kubectl_exited);
    kubectl_errors::candidates(cluster, &errors, Candidate::warning(title).why(why).fix(fix).steps(next))
}

/// The request went to a proxy and no further.
fn proxy(cluster: &Cluster) -> Vec<Candidate> {
    let errors = cluster.messages_where(|it| kubectl_errors::is_connection_error_of(it, MessageClass::Proxy));
    let next = vec![command!("env | grep -i _proxy").suggest(say!(shows_proxy_hosts)), kubectl_errors::show_kubeconfig()];
    kubectl_errors::candidates(
        cluster,
        &errors,
        Candidate::warning(say!(title_proxy_prevents))
            // Source: Go `net/http` `Transport.dialConn`: the answer to CONNECT is the error; "proxyconnect" means that the proxy was not reached.
            .likely()
            .why(say!(why_shell_sends))
            .fix(say!(fix_add_api))
            .steps(next),
    )
}

/// No kubeconfig at all.
fn none(cluster: &Cluster) -> Vec<Candidate> {
    let errors = cluster.messages_where(|it| it.class == MessageClass::NoConfig);
    let next = vec![
        command!("ls -l ~/.kube/config /etc/kubernetes/admin.conf; echo \"KUBECONFIG=$KUBECONFIG\"; id -un")
            .suggest(say!(shows_existing_kubeconfigs)),
        kubectl_errors::show_kubeconfig(),
    ];
    kubectl_errors::candidates(
        cluster,
        &errors,
        Candidate::warning(say!(title_kubectl_found))
            // Source: client-go `clientcmd.DefaultCluster`: without a kubeconfig the server is http://localhost:8080.
            .why(say!(why_without_kubeconfig))
            .fix(say!(fix_kubeadm_control))
            .steps(next),
    )
}
