//! After `join`: in a dump or bundle, does a finding harm anything? Every cluster has odd settings, and the harmless ones are notes.
//!
//! What the user chose to paste keeps its severity, and so do failing pods and nodes, lost redundancy and expiry.

mod need;

use std::cmp::Reverse;

use porthole_model::health::Health;
use porthole_model::identity::runs_pods;

use self::need::Needs;
use crate::families::wiring::is_unchosen;
use crate::join::Cascade;
use crate::prelude::*;
use crate::read::Record;
use crate::read::standing::RECENT_SECS;
use crate::texts::gate as texts;

/// How the namespaces or pods of Sonobuoy, must-gather and the support bundles begin.
const COLLECTORS: [&str; 5] = ["sonobuoy", "heptio-sonobuoy", "openshift-must-gather", "supportbundle-", "longhorn-support-bundle"];

/// Turns the incidents that harm nothing into notes, and moves them behind the alarms. Returns whether there were any.
pub(super) fn demote_harmless(input: &Input<'_>, candidates: &mut [Candidate], cascades: &[Cascade]) -> bool {
    let needs = Needs::new(input);
    let is_harmless = |alarm: &Candidate| {
        alarm.rule.is_some_and(|rule| rule.for_effects.is_some())
            || is_of_collector(input, &alarm.subject)
            || is_passing_event(input, alarm)
            || (is_setting(input, alarm) && !needs.concern(alarm))
    };
    let mut harmless = Vec::new();
    for cascade in cascades {
        let alarms = cascade.members().filter(|at| candidates.get(*at).is_some_and(Candidate::is_alarm));
        if alarms.clone().filter_map(|at| candidates.get(at)).all(is_harmless) {
            harmless.extend(alarms);
        }
    }
    for at in &harmless {
        if let Some(alarm) = candidates.get_mut(*at) {
            demote(input, alarm);
        }
    }
    if !harmless.is_empty() {
        candidates.order_by_key(|candidate| Reverse(candidate.is_alarm()));
    }
    !harmless.is_empty()
}

/// Whether an object belongs to the program that made the bundle.
pub(super) fn is_of_collector(cluster: &Cluster, id: &ObjectRef) -> bool {
    let has_name =
        COLLECTORS.iter().any(|name| id.name.starts_with(name) || id.namespace.as_ref().is_some_and(|own| own.starts_with(name)));
    has_name && cluster.sightings(id).first().is_some_and(|line| cluster.provenance.is_collected(*line))
}

fn demote(input: &Input<'_>, alarm: &mut Candidate) {
    let was_setting = is_setting(input, alarm);
    alarm.severity = Severity::Info;
    if !was_setting {
        return;
    }
    alarm.why = alarm.why.clone().then(&say!(harms_nothing));
    alarm.fix = say!(check_first).then(&alarm.fix);
    alarm.fix_commands = None;
    // `cluster-info dump` has no Ingresses, and no dump shows who requests one or an exposed Service.
    let lacks_routes = input.scope.covering(&Kind::Ingress, alarm.subject.namespace.as_deref()).is_none();
    if alarm.subject.kind == Kind::Service && lacks_routes && !input.graph.spec(&alarm.subject).is_some_and(Spec::is_for_scraping) {
        alarm.may_be_needed = true;
        alarm.why = alarm.why.clone().then(&say!(no_routes));
        alarm.next.insert(0, command!("kubectl get ingresses{of}", of = namespace_flag(&alarm.subject)).suggest(say!(shows_routes)));
    }
    alarm.may_be_needed |= alarm.subject.kind == Kind::Ingress || input.graph.spec(&alarm.subject).is_some_and(Spec::is_exposed);
}

/// Whether a rule has only compared what collected objects declare, and nothing among them fails.
fn is_setting(input: &Input<'_>, alarm: &Candidate) -> bool {
    let is_declaration = match alarm.subject.kind {
        Kind::Service | Kind::Ingress | Kind::NetworkPolicy => true,
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet => alarm.depth == Depth::Cause,
        _ => false,
    };
    is_declaration
        && alarm.severity == Severity::Warning
        && alarm.messages.is_empty()
        && alarm.call.is_none()
        && input.graph.spec(&alarm.subject).is_some_and(|spec| spec.form != Form::Manifest && is_unchosen(input, spec))
        && !alarm.objects().any(|id| (runs_pods(&id.kind) || id.kind == Kind::Node) && input.health(id) == Health::Harmed)
}

/// Whether it rests on collected events that a controller reported once, a while ago, about objects that show no harm.
fn is_passing_event(input: &Input<'_>, alarm: &Candidate) -> bool {
    let has_passed = alarm.quotes(input).all(|message| {
        let is_old = matches!(message.record, Record::Event(event) if event.age_secs > Some(RECENT_SECS));
        is_old && message.statement.count <= 1 && message.is_collected()
    });
    let is_unharmed = |id: &ObjectRef| !runs_pods(&id.kind) && id.kind != Kind::Node && input.health(id) != Health::Harmed;
    alarm.rule.is_none() && !alarm.messages.is_empty() && has_passed && alarm.objects().all(is_unharmed)
}
