//! The cluster level around an incident: one namespace or product as a map, and the rest in rows above and below it.

use std::collections::BTreeSet;

use porthole_model::product::Product;

use crate::canvas::Canvas;
use crate::diagram::fit::{Band, Wants};
use crate::diagram::focus::Focus;
use crate::diagram::level::Level;
use crate::diagram::map::inventory::Layer;
use crate::diagram::map::{Inventory, Map};
use crate::diagram::opening;
use crate::diagram::overview::namespaces::Namespaces;
use crate::diagram::overview::scale::Scale;
use crate::diagram::overview::shelf::Shelf;
use crate::diagram::overview::{middle, tile};
use crate::geometry::{Point, Rect, Size};
use crate::health::Ranked;
use crate::scene::Drawn;

/// The room for the other namespaces at each level of detail.
const HEIGHTS: [f32; 7] = [72.0, 120.0, 146.0, 192.0, 260.0, 400.0, 2000.0];
/// What an arrow and its label add to the gap between two bands.
const ARROW: f32 = 14.0;
/// More cards of connected namespaces stay in their tiles.
const MAX_CONNECTED: usize = 24;
/// The cards of an incident are larger.
const MAX_AROUND_INCIDENT: usize = 14;
const MAX_SHELF_ROWS: usize = 12;

/// The map of the incident, or else of the namespaces that call each other. `None` if the incident has no application, so that the card
/// of an add-on or a node shows it.
pub(super) fn map(report: &Ranked<'_>, inventory: &Inventory, owners: &[Option<&Product>], focus: &Focus<'_>) -> Option<Map> {
    if !focus.is_plain() {
        return None;
    }
    if let Some(Level::Product(id)) = opening::failing_product(inventory) {
        return Map::of_product(report, inventory.clone(), focus, &id).map(|map| map.inside(middle()));
    }
    let items = || inventory.items.iter().zip(owners);
    let applications = items().filter(|(item, owner)| owner.is_none() && item.card.rank.is_some()).map(|(item, _)| item);
    let name = match applications.min_by_key(|item| (item.namespace.is_empty(), item.card.rank)) {
        Some(item) => item.namespace.as_str(),
        None if focus.incident.is_none() => match opening::repaired_namespace(report, inventory) {
            Some(name) => name,
            None => return connected(report, inventory, owners, focus, None),
        },
        None => return None,
    };
    if let Some(map) = connected(report, inventory, owners, focus, Some(name)) {
        return Some(map);
    }
    let (mut own, mut has_add_ons) = (Vec::new(), false);
    for (at, (item, owner)) in items().enumerate().filter(|(_, (item, _))| item.namespace == name) {
        // The faults of a namespace are read together. The services that every cluster has keep their place.
        if owner.is_none() || item.card.is_faulty() && item.layer != Layer::Core {
            own.push(at);
        } else {
            has_add_ons |= item.card.count.all > 0;
        }
    }
    Some(Map::in_cluster(report, inventory.clone(), focus, tile::title(name, has_add_ons), name, &own).inside(middle()))
}

/// The namespaces whose applications call each other, if one map has room for them: those `around` an incident, or else the largest group.
fn connected(
    report: &Ranked<'_>,
    inventory: &Inventory,
    owners: &[Option<&Product>],
    focus: &Focus<'_>,
    around: Option<&str>,
) -> Option<Map> {
    let application =
        |at: usize| inventory.items.get(at).filter(|item| owners.get(at).is_some_and(Option::is_none) && item.layer == Layer::Application);
    let namespace_of = |at: usize| application(at).filter(|item| item.card.presence == Drawn::Seen).map(|item| item.namespace.as_str());
    let mut groups: Vec<BTreeSet<&str>> = Vec::new();
    for arrow in inventory.arrows.iter().filter(|arrow| arrow.is_call) {
        let Some((from, to)) = namespace_of(arrow.from).zip(namespace_of(arrow.to)) else { continue };
        if from != to && !from.is_empty() && !to.is_empty() {
            let joined = groups.extract_if(.., |group| group.contains(from) || group.contains(to)).flatten().chain([from, to]).collect();
            groups.push(joined);
        }
    }
    let names = groups.into_iter().filter(|group| around.is_none_or(|name| group.contains(name))).max_by_key(BTreeSet::len)?;
    let is_own = |at: &usize| application(*at).is_some_and(|item| names.contains(item.namespace.as_str()));
    let own: Vec<usize> = (0..inventory.items.len()).filter(is_own).collect();
    let most = if around.is_some() { MAX_AROUND_INCIDENT } else { MAX_CONNECTED };
    (own.len() <= most).then(|| Map::across_namespaces(report, inventory.clone(), focus, &names, &own).inside(middle()))
}

/// The other namespaces as a band.
pub(super) struct Others<'a> {
    pub namespaces: &'a Namespaces,
    pub is_opened: bool,
}

impl Others<'_> {
    /// `None` if a map is the only namespace.
    fn room(&self, level: usize, width: f32) -> Option<Size> {
        HEIGHTS.get(level).filter(|_| !self.namespaces.is_empty() || self.namespaces.id() == middle()).map(|h| Size { w: width, h: *h })
    }
}

impl Band for Others<'_> {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        if let Some(Size { w, h }) = self.room(level, width) {
            self.namespaces.draw(&mut canvas, Rect { x: 0.0, y: 0.0, w, h });
        }
        canvas
    }

    fn height(&self, level: usize, width: f32) -> f32 {
        self.room(level, width).map_or(0.0, |room| self.namespaces.height_in(room))
    }

    fn is_cramped(&self, _: f32) -> bool {
        self.namespaces.is_crowded()
    }

    fn wants(&self) -> Wants {
        let max_level = HEIGHTS.len() - 1;
        let is_needed = self.namespaces.matter() || self.namespaces.id() == middle();
        Wants {
            forced: if self.is_opened { max_level } else { 0 },
            needed: Some((usize::from(is_needed), usize::MAX)),
            useful: 2,
            max_level,
        }
    }
}

/// A shelf whose cards are one line, unless they have a fault.
pub(super) struct Lines<'a> {
    pub shelf: &'a Shelf,
    pub is_opened: bool,
}

impl Band for Lines<'_> {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let strip = self.shelf.draw(0, width, Scale::LINES);
        let is_whole = (0..strip.len()).filter_map(|at| strip.part(at)).all(|part| part.id != self.shelf.fold);
        if is_whole || level == 0 { strip } else { self.shelf.draw(level + 1, width, Scale::LINES) }
    }

    fn wants(&self) -> Wants {
        let first = self.shelf.cards.first().filter(|card| card.matters() || self.shelf.title.id == middle());
        let needed = first.map(|card| (0, card.rank.unwrap_or(usize::MAX)));
        let max_level = if self.is_opened { MAX_SHELF_ROWS } else { 2 };
        Wants { forced: if self.is_opened { max_level } else { 0 }, needed, useful: 0, max_level }
    }
}

/// A band with room for an arrow from the one above.
pub(super) struct BelowArrow<'a>(pub &'a dyn Band);

impl Band for BelowArrow<'_> {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        canvas.absorb(self.0.draw(level, width), Point { x: 0.0, y: ARROW });
        canvas
    }

    fn height(&self, level: usize, width: f32) -> f32 {
        let own = self.0.height(level, width);
        if own > 0.0 { own + ARROW } else { own }
    }

    fn wants(&self) -> Wants {
        self.0.wants()
    }

    fn is_cramped(&self, width: f32) -> bool {
        self.0.is_cramped(width)
    }
}
