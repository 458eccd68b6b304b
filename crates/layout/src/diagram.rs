//! The architecture diagram, fitted to the available space (the "room"). The parts involved in the open incident are drawn in full, and the
//! rest are folded into chips that still show their health.
//!
//! Only one `level` is laid out: the cluster by `overview`, the nodes by `hosts`, a namespace or product by `map`, and a workload by
//! `application`. All draw the cards of `card`, most of which are in one inventory. `opening` chooses the level if the request does not.

mod application;
pub mod arrivals;
mod backends;
mod bystanders;
mod card;
pub mod chips;
pub mod connections;
mod control;
mod fit;
mod focus;
mod generic;
mod ghost;
mod hosts;
mod incident_lines;
pub mod journey;
mod last_band;
mod letters;
pub mod level;
pub(crate) mod machines;
mod map;
mod next_output;
pub mod node_groups;
pub(crate) mod on_nodes;
mod opening;
mod overview;
mod pod_sample;
mod router;
pub mod when;
mod wires;

use std::collections::BTreeSet;

use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_session::report::Report;
use serde::{Deserialize, Serialize};

use crate::canvas::Canvas;
use crate::counts::without_partial_counts;
use crate::diagram::card::{ObjectCard, nodes};
use crate::diagram::chips::{LOW, group, words};
use crate::diagram::fit::{Band, Stack};
use crate::diagram::focus::Focus;
use crate::diagram::level::Level;
use crate::diagram::map::inventory::Item;
use crate::geometry::{Rect, Size};
use crate::health::{Ranked, StateCache};
use crate::natural::compare_names;
use crate::request::{LayoutRequest, Picture};
use crate::scene::{Content, Fold, Part, Scene, Texts};

/// The minimum layout width, in CSS pixels.
const MIN_WIDTH: u32 = 300;
/// The widths for a diagram without a viewport, such as one that is saved to a file.
const DEFAULT_WIDTH: u32 = 1200;
const PHONE_WIDTH: u32 = 390;

/// The space available for a diagram, and what it must show in full.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiagramRequest {
    /// The available width, in CSS pixels.
    pub width: u32,
    /// The available height; 0 for no limit.
    pub height: u32,
    /// The index of the open incident. If there is none with that index, the architecture is drawn as that of a healthy cluster.
    pub incident: Option<usize>,
    /// Further objects to draw in full.
    pub objects: Vec<ObjectRef>,
    /// Further parts to draw in full.
    pub parts: Vec<PartId>,
    /// The namespace that fills the diagram.
    pub namespace: Option<String>,
    /// The folded chips that the user has opened. They can make the diagram taller than its room.
    pub opened: Vec<PartId>,
    /// Whether to leave out the bands that have nothing to show in full, as on a projector.
    pub only_focus: bool,
    /// The pods that a failure displaces, each with a node on which its replacement could start.
    pub moves: Vec<(ObjectRef, String)>,
}

impl DiagramRequest {
    /// The same request, if the objects have other names.
    pub fn renamed(&self, rename: &mut dyn FnMut(&str) -> String) -> Self {
        Self {
            objects: self.objects.iter().map(|id| id.renamed(rename)).collect(),
            parts: self.parts.iter().map(|part| part.renamed(rename)).collect(),
            opened: self.opened.iter().map(|part| part.renamed(rename)).collect(),
            moves: self.moves.iter().map(|(pod, node)| (pod.renamed(rename), rename(node))).collect(),
            namespace: self.namespace.as_deref().map(rename),
            ..*self
        }
    }
}

/// The chip that folds everything that the user has opened.
pub fn close_chip() -> PartId {
    group("close", "")
}

/// Among the opened chips of a request, it folds everything without a fault.
pub fn faults_only() -> PartId {
    healthy_fold("")
}

/// The card for what [`faults_only`] has folded in one area.
fn healthy_fold(area: &str) -> PartId {
    group("healthy", area)
}

pub fn is_healthy_fold(chip: &PartId) -> bool {
    matches!(chip, PartId::Group { by, .. } if by == "healthy")
}

/// Among the parts of a request, it leaves out everything but the applications.
fn only_map() -> PartId {
    group("applications", "")
}

/// Draws the nodes and their components without a height limit. For `Traffic` and `Workloads`, and without nodes, it draws the applications.
pub(crate) fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    draw(report, &detailed_request(report, request))
}

/// The request that `layout` draws.
pub fn detailed_request(report: &Report, request: &LayoutRequest) -> DiagramRequest {
    let opened = match request.picture {
        Picture::Nodes => vec![Level::Nodes.chip(), machines::all_nodes(), node_groups::chip(request.grouping)],
        Picture::Architecture if request.namespace().is_none() && opening::has_nodes(&report.cluster) => vec![Level::Nodes.chip()],
        _ => Vec::new(),
    };
    DiagramRequest { opened, ..diagram_request(request) }
}

/// The picture for a file. The architecture is drawn at the level on which the page opens.
pub fn for_file(report: &Report, request: &LayoutRequest) -> Scene {
    match request.picture {
        Picture::Architecture => draw(report, &diagram_request(request)),
        _ => crate::layout(report, request),
    }
}

/// The request for a diagram without a height limit.
pub fn diagram_request(request: &LayoutRequest) -> DiagramRequest {
    let (width, namespace) = (if request.narrow { PHONE_WIDTH } else { DEFAULT_WIDTH }, request.namespace().map(str::to_owned));
    let parts = if matches!(request.picture, Picture::Architecture | Picture::Nodes) { Vec::new() } else { vec![only_map()] };
    DiagramRequest { width, incident: Some(0), namespace, parts, ..DiagramRequest::default() }
}

/// Draws the cluster for a room. Text is 12 pixels high when the scene's width is scaled to the room's, or larger if there is room to spare.
pub fn draw(report: &Report, request: &DiagramRequest) -> Scene {
    draw_cached(report, request, &mut DiagramCache::default())
}

/// What the diagrams of one report have in common.
#[derive(Default)]
pub struct DiagramCache {
    states: StateCache,
    survey: Option<Survey>,
    /// The cards and arrows for the last focus, with the part of the request that they depend on. All levels share them.
    focused: Option<(DiagramRequest, map::Inventory)>,
    /// The last cluster level, with its request. It does not depend on the size, so a resize only has to fit it again.
    overview: Option<(DiagramRequest, overview::Overview)>,
}

/// What takes a pass over all pods or nodes, and does not depend on the request.
struct Survey {
    node_names: BTreeSet<String>,
    /// The nodes of the control plane and the others, each in natural order.
    members: Vec<ObjectCard>,
    workers: Vec<ObjectCard>,
    /// The positions of the pods for which the text names no node.
    unplaced: Vec<usize>,
    inventory: map::Inventory,
}

impl Survey {
    fn new(report: &Ranked<'_>) -> Self {
        let node_names = nodes::names(report);
        let unplaced = report.cluster.pods.values().enumerate().filter(|(_, pod)| pod.node.is_none()).map(|(at, _)| at).collect();
        let mut cards: Vec<ObjectCard> = node_names.iter().map(|name| nodes::node(report, name)).collect();
        cards.order_by(|one, other| compare_names(one.title(), other.title()));
        let is_member = |card: &ObjectCard| report.cluster.topology.control_plane.iter().any(|member| member.node == card.title());
        let (members, workers) = cards.into_iter().partition(is_member);
        Self { members, workers, unplaced, inventory: map::Inventory::new(report), node_names }
    }
}

/// Like [`draw`], but reuses what earlier calls have computed.
pub fn draw_cached(report: &Report, request: &DiagramRequest, cache: &mut DiagramCache) -> Scene {
    let height = if request.height == 0 { f32::INFINITY } else { request.height as f32 };
    let room = Size { w: request.width.max(MIN_WIDTH) as f32, h: height };
    let report = &Ranked::with_states(report, cache.states.clone());
    if let Some(band) = backends::Backends::new(report, &request.parts) {
        return stacked(&[&band], room);
    }
    if request.only_focus && request.parts.contains(&PartId::pods_on_nodes()) {
        return stacked(&[&pod_sample::PodSample::new(&report.cluster, &nodes::names(report))], room);
    }
    let focus = &Focus::new(report, request);
    let survey = &*cache.survey.get_or_insert_with(|| Survey::new(report));
    let marked = DiagramRequest {
        incident: request.incident,
        objects: request.objects.clone(),
        parts: request.parts.clone(),
        opened: request.opened.iter().filter(|chip| level::found_object(chip).is_some()).cloned().collect(),
        ..DiagramRequest::default()
    };
    cache.focused.take_if(|(built_for, _)| *built_for != marked);
    let (_, inventory) = &*cache.focused.get_or_insert_with(|| (marked, survey.inventory.focused(report, focus, None)));
    let with_reason = || {
        let mut all = inventory.clone();
        application::add_reason(report, &mut all, focus);
        all
    };
    let is_only_map = request.parts.contains(&only_map());
    let when = when::Moments::new(report, focus);
    let above_when = when.as_ref().map_or(room, |when| when.room_above(room));
    let finish = |mut scene: Scene| {
        letters::add(&mut scene, focus);
        bystanders::make_neutral(&mut scene, report, focus);
        if let Some(when) = &when {
            last_band::add(when, &mut scene, room);
        } else if room.h.is_finite() && Level::of_scene(&scene) == Some(Level::Cluster) {
            last_band::add(&map::progress::Progress::of_cluster(report, focus, inventory), &mut scene, room);
        }
        without_partial_counts(report, scene)
    };
    let mut draw = |level: &Level| match level {
        Level::Workload(id) => application::draw(report, &survey.inventory, focus, id, above_when),
        _ if generic::applies(report, focus) => None,
        Level::Cluster => {
            let content = DiagramRequest { width: 0, height: request.height.min(1), ..request.clone() };
            cache.overview.take_if(|(built_for, _)| *built_for != content);
            let (_, overview) =
                cache.overview.get_or_insert_with(|| (content, overview::Overview::new(report, survey, &with_reason(), focus)));
            Some(overview.draw(report, focus, above_when))
        }
        Level::Nodes => Some(hosts::draw(report, survey, inventory, focus, above_when)),
        Level::Namespace(name) => {
            let is_whole = request.namespace.is_none() && (is_only_map || !opening::is_live(&report.cluster));
            Some(namespace_map(report, focus, &survey.inventory, with_reason(), (name, is_whole), room).scene(
                report,
                focus,
                when.as_ref(),
                room,
            ))
        }
        Level::Product(id) => Some(map::Map::of_product(report, with_reason(), focus, id)?.scene(report, focus, when.as_ref(), room)),
    };
    let of_map = || Some(Level::Namespace(is_only_map.then(|| opening::main_namespace(inventory))??.to_owned()));
    if let Some(scene) = Level::of_request(request).or_else(of_map).and_then(|level| draw(&level)) {
        return finish(scene);
    }
    let mut scene = Scene::default();
    for level in opening::levels(report, inventory, focus) {
        let Some(drawn) = level.as_ref().map_or_else(|| Some(generic::draw(report, focus, room)), &mut draw) else { continue };
        scene = drawn;
        let fits = scene.size.h * room.w / scene.size.w <= room.h + 0.5 || Line::close(request).0.is_some();
        if fits && opening::shows_steps(&scene, focus) {
            break;
        }
    }
    finish(scene)
}

/// The map of a namespace from the `focused` inventory. Its Services get their own cards if all of them fit.
fn namespace_map(
    report: &Ranked<'_>,
    focus: &Focus<'_>,
    plain: &map::Inventory,
    mut focused: map::Inventory,
    (name, is_whole): (&str, bool),
    room: Size,
) -> map::Map {
    focused.unfold(report, name);
    let joined = map::Map::of_namespace(report, focused, focus, name, is_whole);
    if !joined.has_room_for_services() {
        return joined;
    }
    let mut all = plain.clone();
    map::ways_in::unfold(&mut all, report, name);
    let mut all = all.focused(report, focus, None);
    map::ways_in::mark(&mut all);
    application::add_reason(report, &mut all, focus);
    let unfolded = map::Map::of_namespace(report, all, focus, name, is_whole);
    if unfolded.fits(report, focus, room) { unfolded } else { joined }
}

/// The areas of one level from top to bottom, each with as much detail as fits.
fn stacked(bands: &[&dyn Band], room: Size) -> Scene {
    let (canvas, size) = Stack::new(bands, room).draw();
    let mut scene = Scene { size, ..canvas.finish() };
    make_ids_unique(&mut scene);
    scene
}

/// An object can belong in two bands, such as a pod that has the name of a missing component. The later part gets a new id.
fn make_ids_unique(scene: &mut Scene) {
    let mut seen = BTreeSet::new();
    for (at, part) in scene.parts.iter_mut().enumerate().filter(|(_, it)| !seen.insert(it.id.clone())) {
        part.id = group("copy", &at.to_string());
    }
}

/// A band of at most one chip.
struct Line(Option<Part>);

impl Line {
    fn close(request: &DiagramRequest) -> Self {
        let texts = Texts { fold: Some(Fold::Open), ..Texts::new(words(phrase!("Show less", "收起"))) };
        Self(
            (request.height > 0 && request.opened.iter().any(|chip| Level::of_fold(chip).is_some()))
                .then(|| Part::new(close_chip(), Content::Chip(texts))),
        )
    }

    /// Counts the workloads that a level leaves out, and leads to the level `above` it.
    fn other_workloads<'a>(items: impl Iterator<Item = &'a Item>, above: &Level) -> Self {
        let items: Vec<&Item> = items.filter(|item| item.card.symbol.is_workload()).collect();
        let n: usize = items.iter().map(|item| item.workloads()).sum();
        let title = phrase!("{n} other ‹workload|workloads›", "另有 {n} 个工作负载", n = n);
        Self((n > 0).then(|| ObjectCard::fold(above.chip(), title, items.into_iter().map(|item| &item.card)).chip()))
    }

    /// The note about missing input. For manifests, the answer says that nothing shows what runs.
    fn note(report: &Report, focus: &Focus<'_>) -> Self {
        Self(next_output::note(report, focus).filter(|_| opening::is_live(&report.cluster)))
    }
}

impl Band for Line {
    fn draw(&self, _: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        if let Some(card) = &self.0 {
            let w = match &card.id {
                PartId::NotShown => width,
                id if *id == close_chip() => 150.0,
                _ => width.min(290.0),
            };
            canvas.add(None, Rect { x: 0.0, y: 0.0, w, h: LOW - 4.0 }, card.clone());
        }
        canvas
    }
}
