//! A program in a pod cannot reach the API server through Service `kubernetes`.

use porthole_catalogue::connection::Failure;
use porthole_model::log_fact::LogFact;

use crate::families::log_findings;
use crate::families::service_log::same_pod;
use crate::prelude::*;
use crate::texts::rules_pod_api_unreachable as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    is_symptom: true,
    site: &[Site::Pod, Site::ApiServer],
    check,
    explains: &[Consequence::new("dns-no-answer", same_pod)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // A pod that is ready by now has reached it: right after a node starts, Services do not work yet.
    let ready = |fact: &&LogFact| input.pods.get(&log_findings::log_object(input, fact)).and_then(Pod::is_ready) == Some(true);
    let facts: Vec<&LogFact> = input.logs_meaning("pod-api-unreachable").filter(|it| !ready(it)).collect();
    let again = log_findings::line_count(&facts) > 1;
    let rejected = !facts.is_empty() && facts.iter().all(|it| Failure::read(&it.message) == Some(Failure::NoRoute));
    log_findings::finding(
        input,
        &facts,
        Candidate::with_severity(if again { Severity::Critical } else { Severity::Warning }, say!(title))
            .likely()
            .why(if rejected { say!(why_pods_reach_no) } else { say!(why_pods_reach_kube) })
            .fix(say!(fix))
            .run(command!("kubectl get pods -n kube-system -o wide").suggest(say!(shows_kube_proxy)))
            .run(command!("kubectl get endpoints -n default kubernetes").suggest(say!(shows_address_port))),
    )
}
