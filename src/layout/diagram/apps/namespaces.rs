//! Sorts workloads, Services and the objects around them into namespaces and rows.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::layout::card::Card;
use crate::layout::diagram::addons::is_infrastructure;
use crate::layout::diagram::apps::cards::{ends, is_given, object, pods_of, target, workload};
use crate::layout::diagram::apps::links::{callout, suspect};
use crate::layout::diagram::apps::row::{ENTRY, NEEDS, Row, SERVICE, WORKLOAD};
use crate::layout::diagram::apps::row_index::RowIndex;
use crate::layout::diagram::chips::{folded, group, words};
use crate::layout::diagram::focus::Focus;
use crate::layout::health::{Ranked, Readiness};
use crate::layout::scene::{Caption, Drawn, Health};
use crate::layout::site::Site;
use crate::layout::traffic::routes::is_way_in;
use crate::layout::{traffic, workloads};
use crate::model::graph::Relation;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::pod::Pod;
use crate::model::topology::Presence;
use crate::phrase;

/// Maximum number of stacked cards in one lane of a row.
const MAX_STACKED: usize = 3;
/// Maximum number of rows per namespace whose dependencies are added.
const MAX_ROWS: usize = 160;

pub(super) struct Namespace {
    /// Empty if it is unknown.
    pub name: String,
    /// The chip shown while the namespace is folded.
    pub chip: Card,
    /// The most important first.
    pub rows: Vec<Row>,
    /// Each Service with the pods behind it, and the health of the line to them.
    pub behind: Vec<(ObjectRef, Vec<ObjectRef>, Health)>,
}

/// A namespace while its rows are collected.
#[derive(Default)]
struct Draft<'a> {
    rows: Vec<Row>,
    row_of: RowIndex,
    pods: Vec<&'a Pod>,
    behind: Vec<(ObjectRef, Vec<ObjectRef>, Health)>,
}

impl Draft<'_> {
    /// Adds a card to a row, or to a new one.
    fn add(&mut self, row: Option<usize>, lane: usize, card: Card) {
        let at = row.unwrap_or(self.rows.len());
        if at == self.rows.len() {
            self.rows.push(Row::default());
        }
        for id in &card.objects {
            self.row_of.insert(id, at);
        }
        if let Some(row) = self.rows.get_mut(at) {
            row.push(lane, card);
        }
    }

    fn row_of_any<'o>(&self, objects: impl IntoIterator<Item = &'o ObjectRef>) -> Option<usize> {
        objects.into_iter().find_map(|id| self.row_of.get(id))
    }
}

type Drafts<'a> = BTreeMap<String, Draft<'a>>;

fn name_of(id: &ObjectRef) -> String {
    id.namespace.clone().unwrap_or_default()
}

/// All namespaces that have applications, with their entries, Services and workloads.
pub(super) fn namespaces<'a>(report: &'a Ranked<'a>, focus: &Focus<'_>) -> Vec<Namespace> {
    let mut drafts = Drafts::new();
    // Objects that another band draws, or that are not worth a card.
    let mut elsewhere: BTreeSet<ObjectRef> = BTreeSet::new();
    for (name, of_namespace) in workloads::gather::gather(report) {
        for it in of_namespace.values() {
            let pods = pods_of(it);
            let Some(card) = workload(report, it) else { continue };
            let is_subject = it.listed.is_some_and(|it| focus.has(&it.id));
            if !pods.is_empty() && pods.iter().all(|it| is_infrastructure(it)) && !is_subject {
                elsewhere.extend(card.objects);
                continue;
            }
            let draft = drafts.entry(name.to_owned()).or_default();
            draft.pods.extend(pods);
            draft.add(None, WORKLOAD, card);
        }
    }
    add_services(report, focus, &mut drafts, &elsewhere);
    add_entries(report, focus, &mut drafts);
    add_loose(report, focus, &mut drafts, &elsewhere);
    drafts.into_iter().filter(|(_, it)| !it.rows.is_empty()).map(|(name, it)| finish(report, focus, name, it)).collect()
}

fn add_services<'a>(report: &'a Ranked<'a>, focus: &Focus<'_>, drafts: &mut Drafts<'a>, elsewhere: &BTreeSet<ObjectRef>) {
    let graph = &report.cluster.graph;
    let of_add_ons: BTreeSet<&str> = elsewhere.iter().filter_map(|it| it.namespace.as_deref()).collect();
    for (name, paths) in traffic::gather::gather(report) {
        let draft = drafts.entry(name.to_owned()).or_default();
        let is_of_add_ons = name == "kube-system" || draft.rows.is_empty() && of_add_ons.contains(name);
        for row in paths.rows.into_iter().filter(|it| it.service.presence == Drawn::Seen) {
            let Some(id) = row.service.objects.first().cloned() else { continue };
            let pods: Vec<ObjectRef> = row.pods.iter().map(|it| it.id.clone()).collect();
            let selected = graph.selection(&id).map(ends).unwrap_or_default();
            let line = row.behind.as_ref().map_or(Health::Unknown, |it| it.2);
            // A table shows no selector. A workload of the same name is then the likely target, and the line is dotted.
            let is_namesake = |it: &Card| it.captions.first() == Some(&Caption::Name(id.name.clone()));
            let namesake = || {
                draft.rows.iter().take(MAX_ROWS).position(|it| it.lanes.get(WORKLOAD).is_some_and(|cards| cards.iter().any(is_namesake)))
            };
            let known = draft.row_of_any(pods.iter().chain(selected));
            let at = known.or_else(|| namesake().filter(|_| pods.is_empty()));
            let is_own = id.name == "kubernetes" || pods.iter().any(|it| elsewhere.contains(it)) || is_of_add_ons;
            if at.is_none() && is_own && !focus.has(&id) && row.service.health < Health::Look {
                continue;
            }
            let guessed = at.filter(|_| known.is_none()).and_then(|at| draft.rows.get(at)?.lanes.get(WORKLOAD)?.first());
            draft.behind.push(match guessed {
                Some(card) => (id, card.objects.clone(), if line == Health::Broken { line } else { Health::Unknown }),
                None => (id, pods, line),
            });
            let mut card = row.service;
            if row.behind.is_some_and(|it| it.0.card.presence == Drawn::Absent) {
                card.captions.insert(1, Caption::NoEndpoints);
            }
            draft.add(at, SERVICE, card);
        }
    }
}

/// Adds each route to the row of its first Service, and a placeholder for each Service that it names and the text does not have.
fn add_entries(report: &Ranked<'_>, focus: &Focus<'_>, drafts: &mut Drafts<'_>) {
    let routes = report.cluster.graph.links().iter().filter(|it| it.relation == Relation::Routes);
    let mut seen: BTreeSet<&ObjectRef> = BTreeSet::new();
    // Webhooks and APIServices are not entry points for user traffic.
    for link in routes.filter(|it| it.from.namespace.is_some() || it.from.kind.namespaced() != Some(false) || focus.has(&it.from)) {
        let Some(card) = target(report, link) else { continue };
        let home = card.objects.first().map(name_of).unwrap_or_default();
        let is_apart = card.presence == Drawn::Seen && !home.is_empty() && link.from.namespace.as_ref().is_some_and(|it| *it != home);
        if is_apart && seen.insert(&link.from) {
            drafts.entry(name_of(&link.from)).or_default().add(None, ENTRY, object(report, &link.from));
        }
        let draft = drafts.entry(home).or_default();
        let at = draft.row_of_any(&card.objects).unwrap_or(draft.rows.len());
        if at == draft.rows.len() {
            draft.add(None, SERVICE, card);
        }
        if seen.insert(&link.from) {
            draft.add(Some(at), ENTRY, object(report, &link.from));
        }
    }
    // A table of Ingresses does not show their Services.
    for it in report.cluster.others.values().filter(|it| is_way_in(&it.id.kind) && !seen.contains(&it.id)) {
        drafts.entry(name_of(&it.id)).or_default().add(None, ENTRY, object(report, &it.id));
    }
}

/// Adds the objects of the focus that are in no row yet, beside the workload that they concern.
fn add_loose(report: &Ranked<'_>, focus: &Focus<'_>, drafts: &mut Drafts<'_>, elsewhere: &BTreeSet<ObjectRef>) {
    let cluster = &report.cluster;
    let find = |drafts: &Drafts<'_>, id: &ObjectRef| drafts.iter().find_map(|(name, it)| Some((name.clone(), it.row_of.get(id)?)));
    let members = cluster.topology.control_plane.iter();
    let components = members.flat_map(|it| [&it.api_server, &it.etcd, &it.scheduler, &it.controller_manager]);
    let is_component = |id: &ObjectRef| components.clone().any(|it| matches!(it, Presence::Absent { expected, .. } if expected == id));
    for id in &focus.objects {
        let is_drawn =
            id.kind == Kind::Node || elsewhere.contains(id) || id.kind == Kind::Pod && (cluster.pods.contains_key(id) || is_component(id));
        if is_drawn || find(drafts, id).is_some() {
            continue;
        }
        let holders = cluster.graph.links().iter().filter(|it| ends(it).contains(&id));
        let link = holders.clone().next();
        let referenced = cluster.graph.links_from(id).iter().flat_map(ends);
        let is_workload =
            matches!(id.kind, Kind::Pod | Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicaSet | Kind::Job);
        let lane = match id.kind {
            _ if is_workload => WORKLOAD,
            Kind::Service => SERVICE,
            _ if id.kind.name() == "Gateway" => ENTRY,
            _ => NEEDS,
        };
        let mut related = holders.map(|it| &it.from).chain(referenced).chain(&focus.objects);
        let near = related
            .find_map(|it| find(drafts, it))
            .filter(|(name, _)| matches!(lane, ENTRY | NEEDS) && id.namespace.as_ref().is_none_or(|it| it == name));
        let card = link.and_then(|it| target(report, it)).filter(|it| it.objects.contains(id)).unwrap_or_else(|| object(report, id));
        let (name, row) = near.map_or_else(|| (name_of(id), None), |(name, row)| (name, Some(row)));
        drafts.entry(name).or_default().add(row, lane, card);
    }
}

fn finish(report: &Ranked<'_>, focus: &Focus<'_>, name: String, draft: Draft<'_>) -> Namespace {
    let Draft { mut rows, row_of, pods, behind } = draft;
    for row in &mut rows {
        row.rank = row.cards().filter_map(|it| focus.rank(it)).min();
    }
    // Callers of a failing Service in focus are affected too.
    let touched = rows.iter().filter(|it| it.rank.is_some()).filter_map(|it| it.lanes.get(SERVICE)).flatten();
    let services: Vec<ObjectRef> = touched.filter(|it| it.health >= Health::Look).flat_map(|it| it.objects.clone()).collect();
    let callers = report.cluster.graph.dependents(&services);
    for it in callers {
        if let Some(row) = row_of.get(&it.link.from).and_then(|at| rows.get_mut(at)) {
            row.rank = row.rank.or(Some(focus.objects.len() + it.distance));
        }
    }
    rows.sort_by_cached_key(|row| {
        let worst = row.cards().map(|it| it.health).max().unwrap_or_default().max(Health::Unknown);
        (row.rank.unwrap_or(usize::MAX), Reverse(worst), row.lanes.first().is_none_or(Vec::is_empty) || !row.is_flow(), !row.is_flow())
    });
    let title = if name.is_empty() { phrase!("Applications", "应用") } else { Phrase::untranslated(&name) };
    let mut chip = folded(group("namespace", &name), title, rows.iter().flat_map(Row::cards));
    if pods.iter().any(|it| it.status.is_some()) {
        chip.captions.truncate(1);
        chip.captions.extend([Readiness::of(report, pods.into_iter()).caption(), Caption::Fold(true)]);
    }
    Namespace { name, chip, rows, behind }
}

impl Namespace {
    pub fn rank(&self) -> Option<usize> {
        self.rows.first()?.rank
    }

    pub fn entries(&self) -> usize {
        self.rows.iter().filter_map(|it| it.lanes.first()).map(Vec::len).sum()
    }

    /// The lines that the rows in focus fill at most.
    pub fn touched_lines(&self) -> usize {
        let touched = || self.rows.iter().take_while(|it| it.rank.is_some());
        let flows = touched().filter(|it| it.is_flow()).count();
        flows + (touched().count() - flows).div_ceil(3)
    }

    /// Adds what each workload depends on. `drawn` has the parts of all namespaces so far, since each object gets one card.
    pub fn add_dependencies(&mut self, report: &Ranked<'_>, focus: &Focus<'_>, drawn: &mut BTreeSet<PartId>) {
        let cluster = &report.cluster;
        drawn.extend(self.rows.iter().flat_map(Row::cards).map(|it| it.id.clone()));
        for row in self.rows.iter_mut().take(MAX_ROWS) {
            let objects = row.lanes.get(WORKLOAD).into_iter().flatten().flat_map(|it| &it.objects).take(3);
            let spec = objects.into_iter().find_map(|id| cluster.graph.workload_of(cluster, id));
            let links = spec.map_or(&[][..], |it| cluster.graph.links_from(&it.id));
            row.calls = links.iter().filter(|it| it.relation == Relation::Calls).flat_map(ends).cloned().collect();
            let holder = row.lanes.get(WORKLOAD).and_then(|it| it.first());
            let suspect = holder.and_then(|it| suspect(focus, &it.objects, links));
            let mut needs: Vec<(bool, Card)> = Vec::new();
            for link in links.iter().filter(|it| it.relation != Relation::Selects && (it.broken().is_some() || !is_given(&it.wanted))) {
                // A pasted Service has a row of its own.
                let card = target(report, link).filter(|it| link.wanted.kind != Kind::Service || it.presence != Drawn::Seen);
                let card = card.map(|it| if suspect == Some(link) { Card { health: it.health.max(Health::Look), ..it } } else { it });
                needs.extend(card.map(|it| (link.broken().is_some() || it.health >= Health::Look, it)));
            }
            needs.sort_by_key(|(is_faulty, card)| (!is_faulty, card.objects.first().is_some_and(|it| it.kind == Kind::ServiceAccount)));
            for (is_faulty, card) in needs {
                let has_room = row.lanes.last().is_some_and(|it| it.len() < if is_faulty { MAX_STACKED } else { 1 });
                if has_room && drawn.insert(card.id.clone()) {
                    row.push(NEEDS, card);
                }
            }
            if row.rank == Some(0) && focus.targets(Site::Registry) {
                let id = PartId::Component { product: "registry".to_owned(), node: String::new() };
                let captions = vec![words(phrase!("Image registry", "镜像仓库")), words(phrase!("not shown", "未展示"))];
                let card = Card { health: Health::Unknown, presence: Drawn::NotShown, ..Card::new(id, captions) };
                if drawn.insert(card.id.clone()) {
                    row.push(NEEDS, card);
                }
            }
            for lane in &mut row.lanes {
                lane.sort_by_key(|it| (focus.rank(it).unwrap_or(usize::MAX), Reverse(it.health.max(Health::Unknown))));
                let important = lane.iter().filter(|it| focus.rank(it).is_some() || it.health >= Health::Look).count();
                lane.truncate(important.clamp(2, MAX_STACKED));
            }
            row.callout = row.rank.and_then(|_| callout(report, focus, row)).filter(|it| drawn.insert(it.id.clone()));
        }
    }
}
