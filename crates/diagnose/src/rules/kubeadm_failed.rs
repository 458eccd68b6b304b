//! kubeadm stopped: a preflight check failed, the token has expired, or the control plane does not start.
//! Source: kubernetes/kubernetes, `cmd/kubeadm/app/preflight/checks.go`, `cmd/kubeadm/app/discovery/token`.

use porthole_catalogue::stated::{slot, states};
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::NODE;

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_kubeadm_failed as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubeadm init, join, upgrade", depth: Depth::Outcome, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // Failed checks come before timeouts.
    let waits = input.logs_meaning("kubeadm-control-plane");
    let facts: Vec<&LogFact> = input.logs().filter(|it| log_findings::kubeadm_complains(it)).chain(waits).collect();
    let Some(first) = facts.first() else { return Vec::new() };
    let mut evidence = Proof::new(first.span, say!(note_kubeadm_error));
    // The first error says more than `[preflight] Some fatal errors occurred:`.
    let named = facts.iter().find(|it| states("kubeadm-check-other", &it.message)).map(|it| it.span);
    for fact in &facts {
        evidence = evidence.and(fact.span, say!(note_another_error)).and(fact.last_span, say!(note_another_error));
    }
    // `[WARNING Hostname]: hostname "cp-1" could not be reached`
    let mut beside = input.log_history().filter(|it| input.provenance.timing.are_in_one_text(it.span, first.span));
    let host = beside.find_map(|it| slot(&["kubeadm-warnings"], "host", &it.message));
    let (title, why, fix, next) = words(first, host.as_deref().unwrap_or(NODE));
    vec![Candidate::critical(title).why(why).fix(fix).run(next).proof(evidence.led_by(named.unwrap_or_default()))]
}

/// Title, reason, fix, and a command to run on the host.
fn words(fact: &LogFact, host: &str) -> (Wording, Wording, Wording, Suggestion) {
    if log_findings::kubeadm_complains(fact) {
        return (
            say!(kubeadm_failed_preflight),
            say!(why_kubeadm_reports, said = log_findings::excerpt(fact.message.trim_start_matches("error execution phase "))),
            say!(fix_fix_each),
            command!("systemctl status containerd kubelet --no-pager").suggest_on(host, say!(shows_container_runtime)),
        );
    }
    if states("kubeadm-upgrade-stuck", &fact.message) {
        return (
            say!(kubeadm_upgrade_failed),
            // Source: cmd/kubeadm/app/phases/upgrade/staticpods.go, rollbackOldManifests.
            say!(why_kubelet_did),
            say!(fix_check_new),
            command!("crictl ps -a; journalctl -u kubelet -n 50 --no-pager; ls /etc/kubernetes/tmp")
                .suggest_on(host, say!(shows_containers_kubelet)),
        );
    }
    (
        say!(kubeadm_timed_out),
        say!(why_kubelet_should),
        say!(fix_read_log),
        command!("crictl ps -a; journalctl -u kubelet -n 50 --no-pager").suggest_on(host, say!(shows_exited_containers)),
    )
}
