//! A probe fails because of its own settings, whatever the state of the program.

use porthole_model::query::pods::pod_line;
use porthole_model::query::workload::{Group, groups_with};

use crate::families::probe_settings::{Misconfigured, Mistake, misconfigured};
use crate::families::termination::failing;
use crate::prelude::*;
use crate::texts::rules_probe_misconfigured as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl describe pod …", depth: Depth::Cause, site: &[Site::Pod], check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let pods = input.noteworthy_pods().filter(|pod| misconfigured(input, pod).is_some()).collect();
    groups_with(pods, |pod| misconfigured(input, pod).map_or("", |it| it.probe)).iter().filter_map(|it| finding(input, it)).collect()
}

fn finding(input: &Input<'_>, group: &Group<'_>) -> Option<Candidate> {
    let pod = group.first;
    let found = misconfigured(input, pod)?;
    let (name, of) = (pod.id.name.as_str(), namespace_flag(&pod.id));
    let (title, why, fix) = words(name, &found);
    let result = if found.probe == "Readiness" { say!(why_until_probe) } else { say!(why_kubelet_restarts) };
    let mut evidence = Proof::new(found.failure.span, say!(note_probe_failure));
    if let Some(definition) = found.definition {
        evidence = evidence.and(definition.span, Wording::Empty);
    }
    if let Some(kill) = found.kill {
        evidence = evidence.and(kill.span, say!(note_kubelet_kills));
    }
    let is_down = group.pods().any(|pod| failing(pod) || pod.is_ready() == Some(false));
    let is_stated = matches!(found.mistake, Mistake::NotHttp | Mistake::NotGrpc);
    Some(
        Candidate::with_severity(if is_down { Severity::Critical } else { Severity::Warning }, title)
            .confidence(if is_stated { Confidence::Certain } else { Confidence::Likely })
            .about(&pod.id)
            .also(group.also())
            .why(why.then(&result))
            .fix(fix)
            .run(command!("kubectl logs{of} {name} --tail=50", of, name).suggest(say!(shows)))
            .proof(evidence.and(pod_line(pod), Wording::Empty)),
    )
}

/// The title, the reason and the fix.
fn words(name: &str, found: &Misconfigured<'_>) -> (Wording, Wording, Wording) {
    let probe = match found.probe {
        "Liveness" => say!(liveness_probe),
        "Readiness" => say!(readiness_probe),
        _ => say!(startup_probe),
    };
    let wrong_protocol = say!(uses_wrong_protocol, name, probe);
    match found.mistake {
        Mistake::Port { probed, working } => (
            say!(uses_port_but, name, probe, probed, working),
            say!(why_no_container, probed, working),
            say!(fix_change_port, probe, working),
        ),
        Mistake::NotHttp => (wrong_protocol, say!(why_probe_uses_different), say!(fix_replace_httpget)),
        Mistake::NotGrpc => (wrong_protocol, say!(why_probe_uses_another), say!(fix_replace_grpc)),
        Mistake::NoTime(secs) => (
            say!(killed_before_finishes, name, probe, secs),
            say!(why_application_must, secs),
            if found.probe == "Startup" { say!(fix_raise_startup) } else { say!(fix_add_startup) },
        ),
    }
}
