//! The API server rejects kubectl's credentials, or kubectl got none.

use porthole_catalogue::server_answer::Request;
use porthole_catalogue::stated::{slot, states};
use porthole_model::cluster::MessageClass;

use crate::families::kubectl_errors;
use crate::prelude::*;
use crate::texts::rules_kubectl_unauthorized as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "any kubectl command",
    depth: Depth::Cause,
    site: &[Site::Kubectl, Site::ApiServer],
    tags: &[Tag::BlocksKubectl, Tag::Outage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut found = refused(input);
    found.extend(no_credentials(input));
    found
}

/// The credential program of the kubeconfig is missing or failed, so no request was sent.
fn no_credentials(cluster: &Cluster) -> Vec<Candidate> {
    let errors = cluster.messages_where(|it| it.class == MessageClass::CredentialPlugin);
    let program = errors.iter().find_map(|it| slot(&["kube-exec-plugin-missing", "kube-exec-plugin-failed"], "plugin", &it.text));
    let program = program.as_deref().unwrap_or("`user.exec`");
    let missing = errors.iter().any(|it| states("kube-exec-plugin-missing", &it.text));
    let fix = if missing { say!(fix_install_make, program,) } else { say!(fix_run_arguments, program) };
    let next = vec![command!("kubectl config view --minify -o jsonpath='{{.users[0].user.exec}}'").suggest(say!(shows_credential_plugin))];
    kubectl_errors::candidates(
        cluster,
        &errors,
        Candidate::warning(say!(title_kubectl_could, program))
            // Source: client-go `plugin/pkg/client/auth/exec`: "getting credentials" fails before a request is sent.
            .why(say!(why_kubeconfig_credential))
            .fix(fix)
            .steps(next),
    )
}

/// A server answered 401.
fn refused(cluster: &Cluster) -> Vec<Candidate> {
    // With `( pods/log web)`, the kubelet refuses the API server.
    let errors = cluster
        .messages_where(|it| it.class == MessageClass::Unauthorized && !Request::read(&it.text).is_some_and(Request::is_for_kubelet));
    let oc = cluster.programs.iter().any(|it| it.value == "oc");
    let mut next = vec![kubectl_errors::show_kubeconfig()];
    if oc {
        next.push(command!("oc whoami").suggest(say!(shows_session_still)));
    } else {
        // --flatten also reads certificates that the kubeconfig keeps in files.
        next.push(
            command!(
                "kubectl config view --minify --flatten -o jsonpath='{{.users[0].user.client-certificate-data}}' | base64 -d | \
                openssl x509 -noout -subject -dates"
            )
            .suggest(say!(shows_subject_expiry)),
        );
    }
    kubectl_errors::candidates(
        cluster,
        &errors,
        Candidate::warning(say!(title_api_server))
            .why(say!(why_api_server))
            .fix(if oc { say!(fix_log_again) } else { say!(fix_get_new) })
            .steps(next),
    )
}
