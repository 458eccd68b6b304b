//! Controller manager and scheduler restart every day: they exit whenever they lose their lease.

use porthole_base::time::DAY_SECS;
use porthole_model::component::Role;
use porthole_model::log_fact::LogFact;
use porthole_model::query::pods::{member_of, pod_line, pods_of};

use crate::families::lease_churn::{churning, latest_restart, lease_holders, lost, restarts_often};
use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_leader_election_churn as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::State,
    check,
    explains: &[Consequence::new("kcm-crashloop", lost_it), Consequence::new("scheduler-crashloop", lost_it)],
    ..Rule::DEFAULT
};

/// After a week without a restart, daily restarts are over.
const MAX_PAUSE_SECS: i64 = 7 * DAY_SECS;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut churning = churning(input);
    churning.order_by_key(|pod| std::cmp::Reverse(pod.restarts.as_ref().map(|it| it.value.count)));
    let lost = lost(input);
    let [first, .., last] = churning.as_slice() else { return from_logs_only(input, &lost) };
    let calmer: Vec<&Pod> =
        lease_holders(input).filter(|pod| !churning.iter().any(|it| it.id == pod.id) && pod.restarts.is_some()).collect();
    let operators: Vec<&Pod> =
        pods_of(input, Role::CniController).filter(|pod| restarts_often(pod) && churning.iter().all(|it| it.id != pod.id)).collect();
    let mut evidence = Proof::new(pod_line(first), say!(note_highest_restart));
    for pod in churning.iter().skip(1) {
        evidence = evidence.and(pod_line(pod), say!(note_similar_restart));
    }
    for pod in &calmer {
        evidence = evidence.and(pod_line(pod), say!(note_far_fewer));
    }
    for fact in &lost {
        evidence = evidence.and(fact.last_span, log_findings::log_note(fact));
    }
    for pod in &operators {
        evidence = evidence.and(pod_line(pod), say!(note_also_uses));
    }
    let (most, least) = (first.restart_count(), last.restart_count());
    let days = first.age_secs.as_ref().map_or(0, |it| it.value / DAY_SECS);
    if let Some(pause) = latest_restart(&churning).filter(|secs| *secs > MAX_PAUSE_SECS && lost.is_empty()) {
        let note = Candidate::info(say!(title_over, most, days = pause / DAY_SECS)).likely();
        return vec![note.why(say!(why_pods_exit)).fix(say!(fix_over)).proof(evidence)];
    }
    vec![
        Candidate::warning(if least == most {
            say!(title_pods_use_each, most, days)
        } else {
            say!(title_pods_use_least, least, most, days)
        })
        .confidence(if lost.is_empty() { Confidence::Possible } else { Confidence::Certain })
        .also(churning.iter().chain(&operators).map(|pod| pod.id.clone()).collect())
        .why(if lost.is_empty() { why(input, &churning, &calmer) } else { why_lease_lost() })
        .fix(say!(fix_measure_etcd))
        .run(
            command!("kubectl logs{of} {name} --previous --tail=20", of = namespace_flag(&first.id), name = first.id.name)
                .suggest(say!(shows_look_leaderelection)),
        )
        .run(command!("kubectl get lease -n kube-system kube-controller-manager kube-scheduler -o yaml").suggest(say!(shows_how_often)))
        .proof(evidence),
    ]
}

/// The pod's log says that it lost the lease; or it has no log here, but uses the same API server.
fn lost_it(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let has_logged = cause.is_about(&effect.subject);
    let silent = !lost(input).is_empty() && log_findings::worst_line(input, &effect.subject).is_none();
    match (has_logged, silent) {
        (true, _) => Some(say!(log_shows_reason)),
        (false, true) => Some(say!(renews_lease_through)),
        _ => None,
    }
}

/// The finding if only logs show it.
fn from_logs_only(cluster: &Cluster, lost: &[&LogFact]) -> Vec<Candidate> {
    log_findings::finding(
        cluster,
        lost,
        Candidate::warning(say!(title_leader_election, who = log_findings::log_names(lost)))
            .why(why_lease_lost())
            .fix(say!(fix_check_etcd))
            .run(
                command!("kubectl get lease -n kube-system kube-controller-manager kube-scheduler -o yaml").suggest(say!(shows_how_often)),
            ),
    )
}

/// Source: kube-controller-manager and kube-scheduler, `--leader-elect-renew-deadline` 10 s.
fn why_lease_lost() -> Wording {
    say!(why_leader_cannot)
}

fn why(cluster: &Cluster, churning: &[&Pod], calmer: &[&Pod]) -> Wording {
    let has_etcd = |pod: &&Pod| {
        let member = member_of(cluster, Role::ControllerManager, &pod.id).or_else(|| member_of(cluster, Role::Scheduler, &pod.id));
        member.is_some_and(|it| it.etcd.pod().is_some())
    };
    let follows_etcd = !calmer.is_empty() && churning.iter().all(has_etcd) && !calmer.iter().any(has_etcd);
    if follows_etcd { say!(why_pods_exit_most) } else { say!(why_pods_exit) }
}
