//! A health check of the API server failed.

use porthole_model::cluster::Check;
use porthole_model::object_ref::NODE;

use crate::families::name_list::name_list;
use crate::prelude::*;
use crate::texts::rules_readyz_check_failed as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get --raw '/readyz?verbose'",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::ApiServer],
    tags: &[Tag::Outage],
    story: |input, _| Story { hit: is_api_server(input).then(|| say!(hit)).into_iter().collect(), ..Story::default() },
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // The last answer of each check counts.
    let again = |it: &Check| {
        input.checks.iter().any(|later| {
            // `readyz check passed` covers all checks.
            (later.name == it.name || later.name.ends_with('z') && !later.name.contains('/'))
                && later.passed
                && input.provenance.timing.follows(later.span, it.span)
        })
    };
    let failed: Vec<&Check> = input.checks.iter().filter(|it| !it.passed && !again(it)).collect();
    if !is_api_server(input) {
        return of_other_program(&failed).into_iter().collect();
    }
    let Some((first, rest)) = failed.split_first() else { return Vec::new() };
    let mut evidence = Proof::new(first.span, say!(note_failed));
    for it in rest {
        evidence = evidence.and(it.span, say!(note_also_failed));
    }
    let is = |name: &str| failed.iter().any(|it| it.name.starts_with(name));
    let (severity, why, fix) = if is("etcd") {
        (Severity::Critical, say!(why_api_server_getting), say!(fix_check_api))
    } else if is("shutdown") {
        (Severity::Warning, say!(why_api_server_shutting), say!(fix_check_again_recurs))
    } else {
        (Severity::Warning, say!(why_api_server_reports), say!(fix_check_again_still))
    };
    vec![
        Candidate::with_severity(severity, say!(title_api_server, checks = name_list(failed.iter().map(|it| it.name.as_str()))))
            .why(why)
            .fix(fix)
            .run(command!("kubectl get --raw '/livez?verbose'; kubectl get --raw '/readyz?verbose'").suggest(say!(shows_checks_still)))
            .run(command!("kubectl get pods -n kube-system -l tier=control-plane -o wide").suggest(say!(shows_status_restarts)))
            .proof(evidence),
    ]
}

/// The kubelet, the scheduler and most operators answer in the same form. These checks are the API server's own.
/// Source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server.
const OWN_CHECKS: [&str; 6] = ["etcd", "poststarthook/", "autoregister-completion", "informer-sync", "kms-provider", "shutdown"];

fn is_api_server(cluster: &Cluster) -> bool {
    cluster.checks.iter().any(|check| {
        let path = cluster.provenance.origin(check.span).and_then(|origin| origin.typed.option("raw"));
        OWN_CHECKS.iter().any(|name| check.name.starts_with(name)) || path.is_some_and(|path| !path.contains("/proxy/"))
    })
}

fn of_other_program(failed: &[&Check]) -> Option<Candidate> {
    let checks = name_list(failed.iter().map(|it| it.name.as_str()));
    Some(
        Candidate::warning(say!(title_health_checks, checks))
            .why(say!(why_program_answered))
            .fix(say!(fix_search_program))
            .run(command!("ss -ltnp").suggest_on(NODE, say!(shows_program_listens)))
            .proof(Proof::new(failed.first()?.span, say!(note_failed))),
    )
}
