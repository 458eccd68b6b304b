//! The findings of all incidents, by object and by the part of the cluster that they take down.

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_catalogue::schema::{Site, Tag};
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_diagnose::views::site::whereabouts;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::identity::{role_of, whole_of};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::on_lost_node;
use porthole_session::report::Report;

use crate::lesson::steps::sentence;

/// A warning or critical finding of an incident.
#[derive(Clone, Copy)]
pub(super) struct Fault<'a> {
    /// Its position in the diagnosis: by incident, and cause before effect.
    pub rank: usize,
    pub finding: &'a Finding,
    headline: &'a Phrase,
    cluster: &'a Cluster,
}

/// Why a path ends.
pub(super) struct Obstacle {
    /// The rank of its fault; `None` if no incident explains it.
    pub rank: Option<usize>,
    pub text: Phrase,
}

pub(super) struct Faults<'a> {
    cluster: &'a Cluster,
    all: Vec<Fault<'a>>,
    /// A fault of a pod is also listed under its workload, and one of Endpoints under their Service.
    by_object: BTreeMap<ObjectRef, Vec<Fault<'a>>>,
    /// The faults with the tag `Outage`.
    outages: Vec<Fault<'a>>,
}

impl Fault<'_> {
    /// The part that fails, and the part that it cannot reach.
    pub(crate) fn sites(&self) -> (Option<Site>, Option<Site>) {
        whereabouts(self.cluster, self.finding).map_or((None, None), |ends| (Some(ends.at), ends.target))
    }

    pub(crate) fn is_outage(&self) -> bool {
        self.finding.has_tag(Tag::Outage)
    }

    pub(crate) fn names(&self, id: &ObjectRef) -> bool {
        self.finding.objects().any(|own| own == id)
    }

    /// Its title, and the headline of its incident if that is another finding's.
    pub(crate) fn obstacle(self) -> Obstacle {
        let title = sentence(&self.finding.title);
        if self.finding.title == *self.headline {
            Obstacle { rank: Some(self.rank), text: title }
        } else {
            Obstacle::new(title, Some(self))
        }
    }
}

impl Obstacle {
    /// What does not work, with the headline of the incident that explains it.
    pub(crate) fn new(effect: Phrase, fault: Option<Fault<'_>>) -> Self {
        let Some(fault) = fault else { return Self { rank: None, text: effect } };
        let text = phrase!("{effect} Diagnosis: {headline}.", "{effect}诊断：{headline}。", effect = effect, headline = fault.headline);
        Self { rank: Some(fault.rank), text }
    }
}

impl<'a> Faults<'a> {
    pub(crate) fn new(report: &'a Report) -> Self {
        let cluster = &report.cluster;
        let mut faults = Self { cluster, all: Vec::new(), by_object: BTreeMap::new(), outages: Vec::new() };
        for incident in &report.diagnosis.incidents {
            let findings = incident.findings().filter_map(|at| report.diagnosis.findings.get(at));
            for finding in findings.filter(|finding| finding.severity >= Severity::Warning) {
                faults.add(Fault { rank: faults.all.len(), finding, headline: &incident.headline, cluster });
            }
        }
        faults
    }

    fn add(&mut self, fault: Fault<'a>) {
        self.all.push(fault);
        if fault.is_outage() {
            self.outages.push(fault);
        }
        for id in fault.finding.objects().flat_map(|id| [id.clone(), whole_of(self.cluster, id)]) {
            let listed = self.by_object.entry(id).or_default();
            if listed.last().is_none_or(|last| last.rank != fault.rank) {
                listed.push(fault);
            }
        }
    }

    pub(crate) fn all(&self) -> &[Fault<'a>] {
        &self.all
    }

    pub(crate) fn outages(&self) -> impl Iterator<Item = Fault<'a>> {
        self.outages.iter().copied()
    }

    /// The first fault that names one of the objects and passes the test.
    pub(crate) fn about<'i>(&self, ids: impl IntoIterator<Item = &'i ObjectRef>, test: &dyn Fn(&Fault<'a>) -> bool) -> Option<Fault<'a>> {
        let first_of = |id: &ObjectRef| self.by_object.get(id)?.iter().copied().find(|fault| test(fault));
        ids.into_iter().filter_map(first_of).min_by_key(|fault| fault.rank)
    }

    /// The first fault of the pods that are down in the text, or of their lost nodes.
    pub(crate) fn of_pods<'p>(&self, pods: impl IntoIterator<Item = &'p Pod>) -> Option<Fault<'a>> {
        let mut down = Vec::new();
        for pod in pods {
            if on_lost_node(self.cluster, pod) {
                down.extend(pod.node.as_ref().map(|node| ObjectRef::node(node.value.as_str())));
            } else if pod.is_ready() == Some(false) {
                down.push(pod.id.clone());
            }
        }
        self.about(&down, &|_| true)
    }

    /// The first fault of an instance of a component that is down or missing.
    pub(crate) fn of_role(&self, role: Role) -> Option<Fault<'a>> {
        let is_missing = |id: &ObjectRef| !self.cluster.pods.contains_key(id) && self.has_role(id, role);
        self.of_pods(self.cluster.pods_of(role)).or_else(|| self.all.iter().copied().find(|fault| fault.finding.objects().any(is_missing)))
    }

    pub(crate) fn has_role(&self, id: &ObjectRef, role: Role) -> bool {
        role_of(self.cluster, id).is_some_and(|(own, _)| own == role)
    }
}
