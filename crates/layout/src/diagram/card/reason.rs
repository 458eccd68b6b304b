//! Why a card is red or amber, where neither its pods nor their count show it.

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;

use crate::diagram::card::ObjectCard;
use crate::diagram::chips::words;
use crate::health::Ranked;
use crate::scene::Caption;

/// The objects of a card are sorted so that the first ones have its findings.
const MAX_OBJECTS: usize = 24;

impl ObjectCard {
    /// The warnings and critical findings that name its objects, each with that object.
    pub(crate) fn alarms<'a>(&'a self, report: &'a Ranked<'_>) -> impl Iterator<Item = (&'a ObjectRef, &'a Finding)> {
        let about = |id: &'a ObjectRef| report.findings_about(id).map(move |finding| (id, finding));
        self.objects.iter().take(MAX_OBJECTS).flat_map(about).filter(|(_, finding)| finding.severity > Severity::Info)
    }

    fn shows_state(&self) -> bool {
        self.state.is_some() || self.lacks_pods()
    }

    /// Gives a red or amber card a state if it has none. The known cause of another incident replaces a mere STATUS.
    pub(crate) fn explain_colour(&mut self, report: &Ranked<'_>) {
        self.state = self.better_state(report, None).or(self.state.take());
    }

    /// The new state, for a card that may depend on the failing one with the name `needed`. `None` if it keeps its own.
    pub(crate) fn better_state(&self, report: &Ranked<'_>, needed: Option<&str>) -> Option<Caption> {
        let depends = || needed.map(|name| words(phrase!("depends on {name}", "依赖 {name}", name = name)));
        if !self.is_faulty() || self.brief.is_some() {
            return None;
        }
        let causes = self.objects.iter().take(MAX_OBJECTS).filter_map(|id| report.named_cause(id));
        // A cause that is absent has a card of its own while its incident is open.
        let causes = causes.filter(|cause| self.rank.is_none() || cause.absent_part().is_none());
        if let Some(cause) = causes.max_by_key(|finding| finding.severity) {
            return cause_of(cause);
        }
        if self.shows_state() {
            return None;
        }
        match self.alarms(report).max_by_key(|(id, finding)| (finding.subject == **id, finding.severity)) {
            Some((id, finding)) => Some(of_finding(report, id, finding, depends())),
            None if report.diagnosis.incidents.is_empty() => Some(words(phrase!("not ready", "未就绪"))),
            None => depends().or_else(|| Some(words(phrase!("part of this fault", "与此故障有关")))),
        }
    }
}

/// The words of an incident's root, if they say more than a state.
pub(in crate::diagram) fn cause_of(finding: &Finding) -> Option<Caption> {
    finding.root_brief().filter(|_| !finding.is_bare_symptom()).cloned().map(words)
}

fn of_finding(report: &Ranked<'_>, id: &ObjectRef, finding: &Finding, depends: Option<Caption>) -> Caption {
    let restarts = report.cluster.pods.get(id).map_or(0, Pod::restart_count);
    let is_logged = finding.log_line().is_some();
    if let Some(call) = finding.call().filter(|call| call.from == *id) {
        return words(phrase!("calls to {name} fail", "对 {name} 的调用失败", name = call.to.workload().1));
    }
    if restarts > 0 && !is_logged && matches!(finding.subject.kind, Kind::Pod | Kind::Node | Kind::Cluster) {
        return Caption::Restarts(restarts, None);
    }
    if finding.is_possible_effect() {
        return words(phrase!("possibly affected", "可能受影响"));
    }
    // The words of a finding describe its subject, and not the other objects that it names.
    if finding.subject != *id {
        return depends.unwrap_or_else(|| words(finding.title.clone()));
    }
    match finding.brief() {
        Some(brief) => words(brief.clone()),
        None if is_logged && id.kind == Kind::Pod => words(phrase!("ready, logs errors", "已就绪，日志报错")),
        None => words(finding.title.clone()),
    }
}
