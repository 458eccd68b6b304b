//! The health of objects, from findings and from their own state. It does not depend on any particular rule.

mod states;

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::result::diagnosis::ByObject;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::topology::Presence;
use porthole_session::report::Report;
use porthole_session::report::excerpt::is_excerpt;

use crate::health::states::{PodState, PodStates};
use crate::scene::{Caption, Health};

/// A report with its findings indexed by object, because pictures look up every pod.
#[derive(Debug)]
pub(crate) struct Ranked<'a> {
    report: &'a Report,
    findings: ByObject<'a>,
    /// The most severe finding that names a cause, by its subject. Few do, so this is much quicker to search than `findings`.
    causes: BTreeMap<&'a ObjectRef, &'a Finding>,
    /// Filled on first use; `None` if only a few pods are looked up.
    states: Option<StateCache>,
    is_excerpt: bool,
}

/// The states of the pods of one report, for several pictures.
#[derive(Clone, Debug, Default)]
pub(crate) struct StateCache(Arc<OnceLock<PodStates>>);

impl<'a> Ranked<'a> {
    /// Indexes the findings.
    pub(crate) fn new(report: &'a Report) -> Self {
        Self::with_states(report, StateCache::default())
    }

    pub(crate) fn with_states(report: &'a Report, states: StateCache) -> Self {
        Self::with_index(report, report.diagnosis.by_object(), Some(states))
    }

    /// Indexes only findings about `wanted` objects. The others then have none.
    pub(crate) fn among(report: &'a Report, wanted: &dyn Fn(&ObjectRef) -> bool) -> Self {
        Self::with_index(report, report.diagnosis.by_object_of(wanted), None)
    }

    fn with_index(report: &'a Report, findings: ByObject<'a>, states: Option<StateCache>) -> Self {
        let mut causes: BTreeMap<&ObjectRef, &Finding> = BTreeMap::new();
        for finding in &report.diagnosis.findings {
            let names_cause = finding.root_brief().is_some() && !finding.is_bare_symptom();
            let is_worst = || causes.get(&finding.subject).is_none_or(|known| known.severity <= finding.severity);
            if names_cause && finding.severity > Severity::Info && finding.subject.kind != Kind::Node && is_worst() {
                causes.insert(&finding.subject, finding);
            }
        }
        Self { report, findings, causes, states, is_excerpt: is_excerpt(&report.sources) }
    }

    /// The finding that says why an object fails. A node keeps its own state instead.
    pub(crate) fn named_cause(&self, object: &ObjectRef) -> Option<&'a Finding> {
        self.causes.get(object).copied()
    }

    /// The findings about an object.
    pub(crate) fn findings_about(&self, object: &ObjectRef) -> impl Iterator<Item = &'a Finding> {
        self.findings.findings_about(object)
    }

    /// Whether a pod has ended, without reading it.
    pub(crate) fn has_finished(&self, pod: &Pod) -> bool {
        self.state(pod).finished
    }

    fn state(&self, pod: &Pod) -> PodState {
        let known = self.states.as_ref().and_then(|it| it.0.get_or_init(|| self.all_states()).get(pod));
        known.unwrap_or_else(|| self.look_up_state(pod))
    }

    fn look_up_state(&self, pod: &Pod) -> PodState {
        // A critical finding about another object may mention a healthy pod, which does not make the pod unhealthy.
        let counts = |it: &&Finding| pod.is_well() != Some(true) || it.severity < Severity::Critical || it.subject == pod.id;
        let found = self.findings_about(&pod.id).filter(counts).map(|it| it.severity).max();
        state_of(&self.cluster, pod, found)
    }

    /// Each pod gets the state that it shows by itself. Those with a finding or on a lost node are corrected afterwards.
    fn all_states(&self) -> PodStates {
        let cluster = &self.cluster;
        let mut states = PodStates::with_capacity(cluster.pods.len());
        for pod in cluster.pods.values() {
            let runs = PodState { health: Health::Ok, serving: Some(true), unreachable: false, finished: false };
            states.set(pod, if pod.merely_runs() { runs } else { state_of(cluster, pod, None) });
        }
        let lost = cluster.nodes.values().filter(|node| cluster.is_lost(node)).flat_map(|node| cluster.pods_on(&node.id.name));
        let static_pods = cluster.topology.control_plane.iter().flat_map(|node| node.components()).filter_map(Presence::pod);
        let with_findings = self.diagnosis.findings.iter().flat_map(Finding::objects);
        let named = with_findings.chain(static_pods).filter_map(|id| cluster.pods.get(id));
        for pod in lost.chain(named) {
            states.set(pod, self.look_up_state(pod));
        }
        states
    }
}

impl std::ops::Deref for Ranked<'_> {
    type Target = Report;

    fn deref(&self) -> &Report {
        self.report
    }
}

/// The health of a pod: from findings, else from its STATUS and READY.
/// A running pod with all containers ready is never drawn as broken, even if it is part of an incident.
pub(crate) fn pod_health(report: &Ranked<'_>, pod: &Pod) -> Health {
    report.state(pod).health
}

/// `found` is the highest severity among the findings about the pod.
fn state_of(cluster: &Cluster, pod: &Pod, found: Option<Severity>) -> PodState {
    let (well, cut_off) = (pod.reported_as_well(), cluster.is_cut_off(pod));
    let health = match (found, well) {
        (Some(Severity::Critical), Some(true)) | (Some(Severity::Warning), _) => Health::Look,
        (Some(Severity::Critical), _) => Health::Broken,
        // On an unreachable node, the last known state of a pod may be long out of date.
        (Some(Severity::Info) | None, Some(true)) if cut_off => Health::Unknown,
        (Some(Severity::Info) | None, Some(true)) => Health::Ok,
        (Some(Severity::Info) | None, Some(false)) => Health::Look,
        (Some(Severity::Info) | None, None) => Health::Unknown,
    };
    PodState { health, serving: cluster.is_serving(pod), unreachable: cut_off && well == Some(true), finished: pod.is_done() }
}

/// [`Cluster::is_serving`], from the stored states.
pub(crate) fn is_serving(report: &Ranked<'_>, pod: &Pod) -> Option<bool> {
    report.state(pod).serving
}

/// A count of pods, without those that have finished.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Readiness {
    /// Pods that serve requests.
    pub ready: u32,
    /// Pods that were last reported as ready, on a node that is lost.
    pub unreachable: u32,
    /// Pods whose readiness the text does not show.
    pub unknown: u32,
    pub all: u32,
    /// Whether pods may have been left out. The caption is then a plain count, which `layout::counts` can remove.
    pub is_of_excerpt: bool,
}

impl Readiness {
    pub(crate) fn of<'a>(report: &Ranked<'_>, pods: impl Iterator<Item = &'a Pod>) -> Self {
        let mut count = Self { is_of_excerpt: report.is_excerpt, ..Self::default() };
        for state in pods.map(|pod| report.state(pod)).filter(|it| !it.finished) {
            count.all += 1;
            count.unknown += u32::from(state.serving.is_none());
            count.ready += u32::from(state.serving == Some(true));
            count.unreachable += u32::from(state.unreachable);
        }
        count
    }

    pub(crate) fn plus(self, other: Self) -> Self {
        Self {
            ready: self.ready.saturating_add(other.ready),
            unreachable: self.unreachable.saturating_add(other.unreachable),
            unknown: self.unknown.saturating_add(other.unknown),
            all: self.all.saturating_add(other.all),
            is_of_excerpt: self.is_of_excerpt || other.is_of_excerpt,
        }
    }

    pub(crate) fn caption(self) -> Caption {
        let Self { ready, unreachable, unknown, all, is_of_excerpt } = self;
        if unknown > 0 && unknown == all {
            return Caption::Words(phrase!("readiness not shown", "未显示就绪状态"));
        }
        if unreachable == 0 || is_of_excerpt {
            return Caption::ReadyOf(ready, all);
        }
        Caption::Words(phrase!(
            "{ready} of {all} ready, {unreachable} unreachable",
            "{ready}/{all} 就绪，{unreachable} 个失联",
            ready = ready,
            all = all,
            unreachable = unreachable
        ))
    }
}

/// "2 of 4 ready", with the number of unreachable pods if there are any. If all have finished, how many of them completed.
pub(crate) fn pods_ready(report: &Ranked<'_>, pods: &[&Pod]) -> Caption {
    let count = Readiness::of(report, pods.iter().copied());
    if count.all > 0 || pods.is_empty() {
        return count.caption();
    }
    let small = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    Caption::Completed(small(pods.iter().filter(|pod| pod.is_well() == Some(true)).count()), small(pods.len()))
}

/// The health of a node itself, without its pods.
pub(crate) fn node_health(report: &Ranked<'_>, node: &Node) -> Health {
    let cordoned = node.status.as_ref().is_some_and(|it| it.value.contains("SchedulingDisabled"));
    let own = match node.is_ready() {
        Some(false) => Health::Broken,
        Some(true) if cordoned => Health::Look,
        Some(true) => Health::Ok,
        None => Health::Unknown,
    };
    let found = match report.findings.findings_about(&node.id).filter(|it| it.subject == node.id).map(|it| it.severity).max() {
        Some(Severity::Critical) if own != Health::Ok => Health::Broken,
        Some(Severity::Critical | Severity::Warning) => Health::Look,
        Some(Severity::Info) | None => Health::Ok,
    };
    own.max(found)
}

/// The health of any other object: the state shown in lists, and findings about the object itself.
pub(crate) fn object_health(report: &Ranked<'_>, id: &ObjectRef, own: Health) -> Health {
    let found = report.findings.findings_about(id).filter(|it| it.subject == *id).map(|it| it.severity).max();
    own.max(match found {
        Some(Severity::Critical) => Health::Broken,
        Some(Severity::Warning) => Health::Look,
        Some(Severity::Info) | None => Health::Ok,
    })
}
