//! Chooses and sorts the objects that get a lane.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::time::Stamp;
use porthole_diagnose::result::finding::Finding;
use porthole_model::identity::whole_of;
use porthole_model::moment::{Grade, Moment, all_moments};
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_session::report::Report;

use crate::health::{Ranked, node_health, object_health, pod_health};
use crate::measure::mono_ems;
use crate::request::LayoutRequest;
use crate::request::is_wanted;
use crate::scene::{Caption, Content, Health, Part};
use crate::timeline::axis::Axis;
use crate::timeline::marks;

/// Maximum number of lanes.
const MAX_LANES: usize = 60;

/// A workload with its pods and revisions, or any other object, and what happened to them.
pub(crate) struct Lane {
    pub id: ObjectRef,
    pub members: Vec<ObjectRef>,
    /// Each with the index of its member.
    pub moments: Vec<(usize, Moment)>,
}

impl Lane {
    pub(crate) fn height(&self, axis: &Axis, end: Stamp) -> f32 {
        let tracks = marks::marks(self, axis, end).iter().map(|it| it.track + 1).max().unwrap_or(1);
        (12.0 + tracks as f32 * marks::TRACK).max(40.0)
    }

    /// The lane before layout.
    pub(crate) fn part(&self, report: &Ranked<'_>) -> Part {
        let id = &self.id;
        let kind = id.kind.name();
        let detail = id.namespace.as_ref().map_or_else(|| kind.to_owned(), |namespace| format!("{kind} · {namespace}"));
        let first = self.members.first().unwrap_or(id);
        let part = if id.kind == Kind::Node { PartId::Node(id.name.clone()) } else { PartId::Pod(first.clone()) };
        Part {
            health: self.health(report),
            objects: self.members.clone(),
            ..Part::new(part, Content::Lane { name: Caption::Name(shorten_name(&id.name)), kind: Caption::Verbatim(detail) })
        }
    }

    /// The current health, as in the other views. Old warnings colour only their own marks.
    fn health(&self, report: &Ranked<'_>) -> Health {
        let cluster = &report.cluster;
        if let Some(node) = cluster.nodes.get(&self.id.name).filter(|_| self.id.kind == Kind::Node) {
            return node_health(report, node);
        }
        let named = cluster.pods_starting(self.id.namespace.as_deref(), &self.id.name).filter(|pod| whole_of(cluster, &pod.id) == self.id);
        let pods = named.chain(self.members.iter().filter_map(|id| cluster.pods.get(id)));
        let own = pods.map(|pod| pod_health(report, pod)).max().unwrap_or(Health::Unknown);
        let others = self.members.iter().chain([&self.id]).filter(|id| !cluster.pods.contains_key(id));
        others.fold(own, |health, id| object_health(report, id, health))
    }
}

/// A long name keeps its end, which distinguishes it from other pods.
fn shorten_name(name: &str) -> String {
    const MAX_CHARS: usize = 31;
    let letters: Vec<char> = name.chars().collect();
    if letters.len() <= MAX_CHARS || mono_ems(name) <= 19.0 {
        return name.to_owned();
    }
    let head: String = letters.iter().take(MAX_CHARS - 12).collect();
    let tail: String = letters.iter().skip(letters.len() - 11).collect();
    format!("{head}…{tail}")
}

/// The lanes, most relevant first, and how many are left out: objects of incidents, cause before effect; then by warnings.
pub(crate) fn lanes(report: &Report, request: &LayoutRequest) -> (Vec<Lane>, u32) {
    let places = places(report);
    let mut by_workload: BTreeMap<ObjectRef, Lane> = BTreeMap::new();
    for (id, moments) in all_moments(&report.cluster).into_iter().filter(|(id, _)| is_wanted(request, id.namespace.as_deref())) {
        let lane = by_workload.entry(whole_of(&report.cluster, &id)).or_insert_with_key(|whole| Lane {
            id: whole.clone(),
            members: Vec::new(),
            moments: Vec::new(),
        });
        lane.moments.extend(moments.into_iter().map(|moment| (lane.members.len(), moment)));
        lane.members.push(id);
    }
    let mut ranked: Vec<((usize, u64, u64), Lane)> = by_workload
        .into_values()
        .map(|lane| {
            let count = |grade: Grade| lane.moments.iter().filter(|(_, it)| it.grade == grade).map(|(_, it)| it.count.min(50)).sum::<u64>();
            let bad = count(Grade::Failure) * 2 + count(Grade::Warning);
            let place = lane.members.iter().filter_map(|id| places.get(id)).copied().min().unwrap_or(usize::MAX);
            ((place, u64::MAX - bad, u64::MAX - lane.moments.len() as u64), lane)
        })
        .collect();
    ranked.order_by_key(|it| it.0);
    let more = ranked.len().saturating_sub(MAX_LANES);
    ranked.truncate(MAX_LANES);
    (ranked.into_iter().map(|(_, lane)| lane).collect(), u32::try_from(more).unwrap_or(u32::MAX))
}

/// The objects of incidents, in the order of cause and effect. If a finding is about hundreds of objects, only a few are used.
fn places(report: &Report) -> BTreeMap<ObjectRef, usize> {
    const MAX_OTHER_OBJECTS: usize = 6;
    let mut places = BTreeMap::new();
    for finding in (0..report.diagnosis.incidents.len()).flat_map(|incident| findings(report, incident)) {
        for object in std::iter::once(&finding.subject).chain(finding.also.iter().take(MAX_OTHER_OBJECTS)) {
            let next = places.len();
            places.entry(object.clone()).or_insert(next);
        }
    }
    places
}

/// The findings of an incident, cause before effect.
pub(crate) fn findings(report: &Report, incident: usize) -> Vec<&Finding> {
    let Some(incident) = report.diagnosis.incidents.get(incident) else { return Vec::new() };
    incident.findings().filter_map(|index| report.diagnosis.findings.get(index)).collect()
}
