//! A program against Porthole's library as it was at 196af58e. Its patterns have no `..`, so these structs cannot gain fields.
#![expect(unused_variables, reason = "the patterns name every field")]

use porthole::{Diagnosis, Finding, Incident, Lang, Session, Step};

const PODS: &str = "$ kubectl get pods -n shop
NAME                    READY   STATUS             RESTARTS       AGE
cart-6c5d9f8b7d-lm2vn   0/1     CrashLoopBackOff   14 (90s ago)   2h
";

#[test]
fn exhaustive_patterns_still_compile() {
    let mut session = Session::default();
    session.add("pods.txt", PODS.into());
    let Diagnosis {
        findings,
        incidents,
        posture,
        dismissed,
        rules_run,
        looked_at,
        not_judged,
        wider_search,
        shell_commands,
        unexplained,
        troubled,
        causes,
        history,
        reasoning,
        limit,
        doubt,
        last_change,
    } = session.analyze().diagnosis;
    let Incident { root, effects, severity, confidence, headline, hit, affected, still_works, at_risk, alternatives, settle } =
        &incidents[0];
    let Finding { rule, severity, confidence, subject, also, title, why, fix, next, evidence } = &findings[*root];
    let Step { command, place, purpose, safe } = &settle[0];
    assert!(rule == "crashloop" && *safe && command.contains("logs") && !why.get(Lang::En).is_empty());
}
