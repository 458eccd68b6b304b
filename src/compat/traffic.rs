//! The traffic picture: ingress, load balancer or node port → Service → pods, by namespace. Failing connections are drawn as broken.
#![allow(deprecated, reason = "these items refer to each other")]

pub(crate) mod backends;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod draw;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod gather;

use std::cmp::Reverse;

use crate::base::kind::Kind;
use crate::base::order::SharedSort;
use crate::layout::card::Card;
use crate::layout::health::{Ranked, is_serving};
use crate::layout::request::{LayoutRequest, is_wanted};
use crate::layout::scene::{Caption, Drawn, Health, Scene};
use crate::layout::spaces::{self, Space};
use crate::layout::traffic::draw::Widths;
use crate::layout::traffic::gather::{Paths, Row};
use crate::model::part::{PartId, Section};
use crate::report::Report;

/// Draws the picture.
#[deprecated(note = "use `layout::diagram::draw`")]
pub fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    let ranked = Ranked::new(report);
    let wanted = gather::gather(&ranked).into_iter().filter(|(name, _)| is_wanted(request, Some(*name)));
    let mut all: Vec<(Space, Paths<'_>)> = wanted.map(|(name, paths)| (space(&ranked, name, &paths), paths)).collect();
    spaces::sort_faults_first(&mut all);
    // Services that are reachable from outside come first.
    all.order_by_key(|it| it.1.ways.is_empty());
    let note = note(report, &all);
    let (spaces, paths): (Vec<Space>, Vec<Paths<'_>>) = all.into_iter().unzip();
    let room = spaces::rows_per_namespace(&spaces, request);
    let open: Vec<(&Space, Paths<'_>)> =
        spaces.iter().zip(paths).zip(&room).filter_map(|((space, paths), room)| Some((space, capped(space, paths, (*room)?)))).collect();
    let widths = Widths::new(open.iter().map(|it| &it.1));
    let areas = open.into_iter().map(|(space, paths)| draw::area(space, paths, widths)).collect();
    let folded: Vec<Space> = spaces.iter().zip(&room).filter(|(_, room)| room.is_none()).map(|(it, _)| it.clone()).collect();
    spaces::arrange(areas, &folded, note.as_ref()).finish()
}

fn space(report: &Ranked<'_>, name: &str, paths: &Paths<'_>) -> Space {
    let ways = paths.ways.iter().map(|it| it.card.health);
    let rows = paths.rows.iter().map(row_health);
    // Two Services may have pods in common. Only their number matters, so comparing addresses in memory is enough, and fast.
    let pods = paths.rows.iter().flat_map(|it| &it.pods);
    let mut pods: Vec<(usize, bool)> = pods.map(|pod| (std::ptr::from_ref(*pod).addr(), is_serving(report, pod) == Some(true))).collect();
    pods.sort_unstable();
    pods.dedup();
    let small = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    Space {
        name: name.to_owned(),
        health: ways.chain(rows).max().unwrap_or_default(),
        count: Caption::Services(small(paths.rows.iter().filter(|it| it.service.presence == Drawn::Seen).count())),
        pods: (small(pods.iter().filter(|it| it.1).count()), small(pods.len())),
        cost: 1 + paths.ways.len() + paths.rows.iter().map(cost).sum::<usize>(),
    }
}

fn row_health(row: &Row<'_>) -> Health {
    row.behind.as_ref().map_or(row.service.health, |it| it.0.card.health.max(it.2).max(row.service.health))
}

fn cost(row: &Row<'_>) -> usize {
    1 + usize::from(row.behind.is_some())
}

/// As many rows as fit, keeping the worst.
fn capped<'a>(space: &Space, mut paths: Paths<'a>, room: usize) -> Paths<'a> {
    if space.cost <= room {
        return paths;
    }
    paths.ways.order_by_key(|it| Reverse(it.card.health));
    paths.ways.truncate(room / 3);
    paths.rows.order_by_key(|it| Reverse(row_health(it)));
    let mut used = 2 + paths.ways.len();
    let fits = paths.rows.iter().take_while(|it| {
        used += cost(it);
        used <= room
    });
    let fits = fits.count();
    let left = paths.rows.split_off(fits);
    let id = PartId::Section { of: format!("{}+", space.name), section: Section::ClusterServices };
    let caption = Caption::More(u32::try_from(left.len()).unwrap_or(u32::MAX));
    let health = left.iter().map(row_health).max().unwrap_or_default();
    let objects = left.into_iter().flat_map(|it| it.service.objects).collect();
    paths.rows.push(Row { service: Card { health, objects, ..Card::new(id, vec![caption]) }, behind: None, pods: Vec::new() });
    paths
}

/// A note about missing input.
fn note(report: &Report, spaces: &[(Space, Paths<'_>)]) -> Option<Card> {
    let services = report.cluster.others_of(&Kind::Service).next().is_some();
    let mut captions = Vec::new();
    if !services && !report.cluster.scope.covers_all(&Kind::Service) && !(report.cluster.pods.is_empty() && spaces.is_empty()) {
        captions.push(Caption::NotPasted(Kind::Service));
    }
    let hidden = |row: &Row<'_>| row.behind.as_ref().is_some_and(|it| it.0.card.presence == Drawn::NotShown);
    if spaces.iter().flat_map(|(_, paths)| &paths.rows).any(hidden) {
        captions.push(Caption::BehindHint);
    }
    (!captions.is_empty()).then(|| Card { presence: Drawn::NotShown, health: Health::Unknown, ..Card::new(PartId::NotShown, captions) })
}
