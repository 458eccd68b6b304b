//! A namespace on the cluster level: one line, a list of its workloads, or a small map of their calls.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::application::is_system_namespace;
use porthole_model::cluster::Cluster;
use porthole_model::product::Product;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{PAD, SMALL, TILE_HEADING, group, words};
use crate::diagram::focus::Focus;
use crate::diagram::map::cards::is_manifest;
use crate::diagram::map::inventory::{Inventory, Item};
use crate::diagram::map::plan::{Plan, Style};
use crate::diagram::map::selection::Selection;
use crate::diagram::map::{MAX_SMALL, panel};
use crate::geometry::{Point, Rect};
use crate::measure::caption_ems;
use crate::scene::{Caption, Drawn, Face, Health, Part, Symbol};

/// Only the first namespaces can show their workloads, and each only its first.
pub(super) const MAX_LISTED: usize = 24;
pub(super) const MAX_ROWS: usize = 30;
/// A cluster with more workloads has no room for their cards.
const MAX_CARDS: usize = 48;
/// Among more large namespaces, none has room for a second list.
const MAX_WIDE_TILES: usize = 6;
/// The room for a row's icon and pods.
const BESIDE_NAME: f32 = 80.0;
const INSET: f32 = 3.0;

pub(super) struct Tile {
    name: String,
    pub heading: ObjectCard,
    /// Empty if only its heading can be drawn.
    pub cards: Vec<ObjectCard>,
    /// Whether the cluster is small enough to draw them as cards instead of rows.
    pub has_room: bool,
    /// Whether an incident is open that it has no part in. Its frame is then neutral, so that it never looks like an effect.
    is_aside: bool,
    /// The number of further workloads, which are all healthy.
    counted: usize,
    /// The width at which no row is shortened.
    pub row_width: f32,
    /// Whether it has none of the user's applications.
    pub is_system: bool,
    /// Its cards and arrows, if its workloads call each other.
    pub map: Option<Selection>,
}

/// How much of a namespace is drawn.
#[derive(Clone)]
pub(super) enum Detail {
    Rows(usize),
    Map(Plan),
}

/// The cards of each namespace, without those that the cluster level draws elsewhere, and whether it has such cards.
type Members<'a> = BTreeMap<&'a str, (Vec<(usize, &'a Item)>, bool)>;

/// For each card, its product. The load balancer of an add-on belongs to it.
pub(super) fn owners(inventory: &Inventory, products: &[Option<&'static Product>]) -> Vec<Option<&'static Product>> {
    let is_balancer =
        |at: usize| inventory.items.get(at).is_some_and(|item| item.card.symbol == Symbol::Entry && item.card.objects.is_empty());
    let mut owners = products.to_vec();
    for arrow in inventory.arrows.iter().filter(|arrow| is_balancer(arrow.from)) {
        if let Some(owner) = owners.get_mut(arrow.from) {
            *owner = products.get(arrow.to).copied().flatten();
        }
    }
    owners
}

/// The name of a namespace. Its count would mislead if some of its workloads are drawn elsewhere, so the title says that.
pub(super) fn title(name: &str, is_partial: bool) -> Caption {
    match name {
        "" => Caption::NamespaceNotTold,
        _ if is_partial => words(phrase!("Part of {name}", "{name} 的一部分", name = name)),
        _ => Caption::Name(name.to_owned()),
    }
}

/// The applications first, and among them the faulty and the large. `unfolded` are the positions of the cards that a map has.
pub(super) fn gather(
    cluster: &Cluster,
    inventory: &Inventory,
    owners: &[Option<&Product>],
    unfolded: &[usize],
    focus: &Focus<'_>,
) -> Vec<Tile> {
    // Beside real nodes, this level shows what runs. A manifest may be no more than an example in a log.
    let is_quoted =
        |item: &Item| !cluster.nodes.is_empty() && item.card.count.all == 0 && !item.card.matters() && is_manifest(cluster, &item.card);
    let (mut namespaces, mut of_products, mut with_add_ons) = (Members::new(), BTreeSet::new(), BTreeSet::new());
    for (at, (item, owner)) in inventory.items.iter().zip(owners).enumerate().filter(|(_, (item, _))| is_listed(item) && !is_quoted(item)) {
        let name = item.namespace.as_str();
        let (members, is_partial) = namespaces.entry(name).or_default();
        // An add-on has a card of its own, which opens into its parts.
        if owner.is_some() || unfolded.binary_search(&at).is_ok() {
            *is_partial |= item.card.count.all > 0;
        } else {
            members.push((at, item));
        }
        with_add_ons.extend(owner.map(|_| name));
        of_products.extend(owner.filter(|product| product.namespaces.contains(&name)).map(|_| name));
    }
    let mut tiles = Vec::new();
    for (name, (members, is_partial)) in namespaces {
        let has_application = members.iter().any(|(_, item)| item.card.symbol.is_workload() && !item.has_finished());
        let is_system = is_system_namespace(name) || of_products.contains(name) || !has_application && with_add_ons.contains(name);
        if members.is_empty() || is_system && !members.iter().any(|(_, item)| item.card.symbol.is_workload() || item.card.matters()) {
            continue;
        }
        let cards = members.iter().map(|(_, item)| &item.card);
        let heading = ObjectCard::group(group("namespace", name), title(name, is_partial), Symbol::Namespace, cards);
        let heading = ObjectCard { brief: None, ..heading };
        let is_aside = focus.incident.is_some() && heading.rank.is_none();
        let tile = Tile {
            name: name.to_owned(),
            heading,
            cards: Vec::new(),
            has_room: false,
            counted: 0,
            row_width: 0.0,
            is_system,
            is_aside,
            map: None,
        };
        tiles.push((tile, members));
    }
    tiles.sort_by_cached_key(|(tile, members)| {
        (tile.is_system, tile.heading.urgency(), Reverse(members.iter().map(|(_, item)| item.workloads()).sum::<usize>()))
    });
    let large_tiles = tiles.iter().filter(|(_, members)| members.len() > MAX_ROWS).count();
    let running = tiles.iter().flat_map(|(_, members)| members).filter(|(_, item)| !item.has_finished());
    let has_room = tiles.len() <= MAX_LISTED && running.map(|(_, item)| item.workloads()).sum::<usize>() <= MAX_CARDS;
    for (tile, members) in tiles.iter_mut().take(MAX_LISTED).filter(|(tile, _)| tile.heading.matters() || !focus.shows_only_faults()) {
        let (finished, running): (Vec<_>, Vec<_>) =
            members.iter().map(|(_, item)| *item).partition(|item| item.has_finished() && !item.card.is_found);
        let mut listed: Vec<&Item> = running.into_iter().filter(|item| !item.card.objects.is_empty() || item.card.is_faulty()).collect();
        tile.counted = members.iter().map(|(_, item)| item.counted.len()).sum();
        if large_tiles > MAX_WIDE_TILES {
            tile.counted += keep_one_list(&mut listed);
        }
        listed.order_by_key(|item| (item.card.urgency(), item.card.symbol != Symbol::Entry, Reverse(item.card.objects.len())));
        tile.cards = listed.into_iter().map(|item| item.card.clone()).chain(finished_jobs(&tile.name, &finished)).collect();
        focus.fold_healthy(&mut tile.cards, &tile.name);
        tile.has_room = has_room;
        tile.row_width = tile.cards.iter().map(|card| caption_ems(&card.name)).fold(0.0, f32::max) * SMALL + BESIDE_NAME;
        if !tile.is_system && members.len() <= MAX_SMALL && finished.len() < 2 && unfolded.is_empty() && !focus.shows_only_faults() {
            let places: Vec<usize> = members.iter().map(|(at, _)| *at).collect();
            tile.map =
                Some(Selection::new(inventory, &tile.name, &places, focus)).filter(|map| map.arrows.iter().any(|arrow| arrow.is_call));
        }
    }
    tiles.into_iter().map(|(tile, _)| tile).collect()
}

/// Removes the healthy workloads for which one list has no room, and returns their number.
fn keep_one_list(items: &mut Vec<&Item>) -> usize {
    let is_plain = |item: &Item| item.card.health == Health::Ok && !item.card.matters() && item.card.symbol.is_workload();
    items.sort_by_cached_key(|item| (is_plain(item), Reverse(item.card.objects.len())));
    let kept = items.partition_point(|item| !is_plain(item)).max(MAX_ROWS).min(items.len());
    items.drain(kept..).count()
}

/// Workloads, entries and whatever has a fault. The namespace's own map has the rest.
fn is_listed(item: &Item) -> bool {
    let is_part = item.card.symbol.is_workload() || item.card.symbol == Symbol::Entry;
    is_part && item.card.presence != Drawn::NotShown || item.card.is_faulty() || item.card.is_found
}

fn finished_jobs(namespace: &str, jobs: &[&Item]) -> Option<ObjectCard> {
    if let [] | [_] = jobs {
        return jobs.first().map(|only| only.card.clone());
    }
    let title = words(phrase!("{n} finished Jobs", "{n} 个已完成的 Job", n = jobs.len()));
    Some(ObjectCard::group(group("jobs", namespace), title, Symbol::Job, jobs.iter().map(|item| &item.card)))
}

impl Tile {
    /// Its heading above its workloads, which show their states themselves.
    pub(crate) fn frame(&self) -> Part {
        let health = if self.is_aside && self.heading.is_faulty() { Health::Unknown } else { self.heading.health };
        ObjectCard { state: None, health, ..self.heading.clone() }.band()
    }

    /// Its workloads as rows. A healthy one that is named after its namespace needs no second line.
    pub(crate) fn rows(&self) -> &[ObjectCard] {
        match self.cards.as_slice() {
            [only] if !only.matters() && only.name == self.heading.name => &[],
            all => all,
        }
    }

    pub(crate) fn as_map(&self, style: Style, width: f32) -> Option<Detail> {
        self.map.as_ref().map(|map| Detail::Map(Plan::new(map, map.items.len(), style, width)))
    }

    /// `columns` is the number of lists side by side.
    pub(crate) fn height(&self, detail: &Detail, columns: usize) -> f32 {
        match detail {
            Detail::Map(plan) => TILE_HEADING + 2.0 * INSET + plan.size.h + PAD,
            Detail::Rows(count) => match self.rows().len().div_ceil(columns).min(*count) {
                0 => TILE_HEADING,
                lines => TILE_HEADING + lines as f32 * Face::ROW + INSET,
            },
        }
    }

    pub(crate) fn draw(&self, canvas: &mut Canvas, band: usize, rect: Rect, detail: &Detail, columns: usize) {
        let is_folded = matches!(detail, Detail::Rows(0)) || self.rows().is_empty();
        let tile = canvas.add(Some(band), rect, if is_folded { self.heading.band() } else { self.frame() });
        match (detail, &self.map) {
            (Detail::Map(plan), Some(map)) => {
                panel::draw_plan(canvas, (tile, Some(tile)), map, plan, Point { x: rect.x, y: rect.bottom() - PAD - plan.size.h });
            }
            (Detail::Rows(lines), _) if !is_folded => self.draw_rows(canvas, tile, rect, *lines, columns),
            _ => self.heading.draw_dots(canvas, tile, Rect { w: rect.w - INSET, h: TILE_HEADING, ..rect }),
        }
    }

    fn draw_rows(&self, canvas: &mut Canvas, tile: usize, rect: Rect, lines: usize, columns: usize) {
        let lines = lines.min(self.rows().len().div_ceil(columns));
        let has_more = self.counted > 0 || self.rows().len() > lines * columns;
        let (shown, rest) = self.rows().split_at(self.rows().len().min(lines * columns - usize::from(has_more)));
        let more = has_more.then(|| ObjectCard::more(group("workloads", &self.name), rest, self.counted));
        let w = ((rect.w - 2.0 * INSET) / columns as f32).floor();
        for (at, row) in shown.iter().chain(&more).enumerate() {
            let (x, y) = (rect.x + INSET + (at / lines) as f32 * w, rect.y + TILE_HEADING + (at % lines) as f32 * Face::ROW);
            row.draw_row(canvas, Some(tile), Rect { x, y, w: if at / lines + 1 < columns { w - PAD } else { w }, h: Face::ROW });
        }
    }
}
