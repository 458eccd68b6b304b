//! A flag of a static pod names a file that is not in its container.

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_apiserver_flag_file_not_mounted as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system kube-apiserver-… --previous",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    site: &[Site::ApiServer],
    tags: &[Tag::BlocksApi],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let facts: Vec<_> = input.logs_meaning("apiserver-flag-file-not-mounted").collect();
    let Some(first) = facts.first() else { return Vec::new() };
    let file = first
        .message
        .split_once("open /")
        .and_then(|(_, rest)| rest.split([':', ' ', '"']).next())
        .map_or_else(|| "?".to_owned(), |it| format!("/{it}"));
    let who = log_findings::log_names(&facts);
    let node = first.name.as_deref().and_then(|it| it.strip_prefix("kube-apiserver-")).unwrap_or("control-plane");
    let folder = file.rsplit_once('/').map_or("/", |(folder, _)| folder);
    log_findings::finding(
        input,
        &facts,
        Candidate::critical(say!(title, who, file)).why(say!(why, file)).fix(say!(fix, folder)).run(
            command!("ls -l {file}; grep -n -e {folder} -e mountPath /etc/kubernetes/manifests/kube-apiserver.yaml", file, folder)
                .suggest_on(node, say!(shows)),
        ),
    )
}
