//! etcd does not answer the API server in time.

use porthole_catalogue::said::Said;
use porthole_model::cluster::{KubectlMessage, MessageClass};

use crate::families::kubectl_errors::has_signal;
use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_apiserver_request_timeout_etcd as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs, or the error of kubectl",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::ApiServer, Site::Etcd],
    tags: &[Tag::BlocksApi, Tag::Outage],
    check,
    explains: &[Consequence::new("leader-election-churn", RENEWALS)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let facts: Vec<_> = input.logs_meaning("apiserver-request-timeout-etcd").collect();
    // A full database has a rule of its own.
    let of_etcd =
        |it: &&KubectlMessage| it.class == MessageClass::Etcd && !has_signal(it, "etcd-nospace-alarm") && !Said::DiskFull.is_in(&it.text);
    let error = input.answers().find(of_etcd);
    let evidence = match (error, facts.first()) {
        (Some(error), _) => Proof::new(error.span, say!(note)),
        (None, Some(fact)) if log_findings::line_count(&facts) >= MIN_LINES => log_findings::log_proof(fact),
        _ => return Vec::new(),
    };
    let evidence = facts.iter().fold(evidence, |proof, fact| proof.and(fact.last_span, log_findings::log_note(fact)));
    let no_leader = error.is_some_and(|it| has_signal(it, "etcd-no-leader"));
    vec![
        Candidate::with_severity(
            if error.is_some() { Severity::Critical } else { Severity::Warning },
            if no_leader { say!(title_etcd_no) } else { say!(title_api_server) },
        )
        .also(facts.iter().map(|it| log_findings::log_object(input, it)).filter(|it| *it != ObjectRef::cluster()).collect())
        .why(if no_leader { say!(why_api_server) } else { say!(why_etcd_not) })
        .fix(say!(fix))
        .run(command!("kubectl get --raw '/readyz?verbose'").suggest(say!(shows_etcd_checks)))
        .run(command!("kubectl get pods -n kube-system -l component=etcd -o wide").suggest(say!(shows_members_nodes)))
        .proof(evidence),
    ]
}

const RENEWALS: Because = |_, _, _| Some(say!(lease_renewals_go));

/// Fewer lines than this are one short stall.
const MIN_LINES: u64 = 3;
