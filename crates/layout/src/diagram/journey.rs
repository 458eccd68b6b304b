//! The parts that a command or a request passes, with the cards and lines of the levels and more room between them.

use porthole_explain::journey::{Actor, Hop, Journey};
use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::chips::{HEADING, HIGH, PAD, group, words};
use crate::diagram::wires::{Wire, connect};
use crate::geometry::{Rect, Size};
use crate::scene::{Content, Drawn, Face, Format, Health, Part, Scene, Symbol, Texts};

const CARD_WIDTH: f32 = 172.0;
const COLUMN_PITCH: f32 = 204.0;
const MARGIN: f32 = PAD + 2.0;

/// The column, the top, and the product whose icon it has.
const fn place(actor: Actor) -> (f32, f32, &'static str) {
    match actor {
        Actor::Kubectl => (0.0, 82.0, ""),
        Actor::ApiServer => (1.0, 82.0, "kube-apiserver"),
        Actor::Etcd => (2.0, 30.0, "etcd"),
        Actor::Controllers => (2.0, 82.0, "kube-controller-manager"),
        Actor::Scheduler => (2.0, 134.0, "kube-scheduler"),
        Actor::Kubelet => (2.0, 262.0, "kubelet"),
        Actor::Runtime => (1.0, 262.0, "runtime"),
        Actor::Network => (0.0, 236.0, "cni"),
        Actor::NewPod => (0.0, 288.0, "pod"),
        Actor::User => (0.0, 12.0, "external"),
        Actor::PublicDns => (1.0, 12.0, "coredns"),
        Actor::Entry => (0.0, 130.0, "ingress"),
        Actor::Caller => (0.0, 130.0, "pod"),
        Actor::Service => (1.0, 130.0, "service"),
        Actor::Backend => (2.0, 130.0, "pod"),
        Actor::Dns => (1.0, 230.0, "coredns"),
    }
}

pub fn part_of(actor: Actor) -> PartId {
    group("journey", &format!("{actor:?}"))
}

/// All parts, with solid arrows for the `current` steps and dotted ones for the `earlier`. A narrow picture has only the current step.
pub fn draw(journey: &Journey, earlier: &[Hop], current: &[Hop], is_narrow: bool) -> Scene {
    let rect_of = |actor: Actor| match current {
        [hop] if is_narrow => {
            let y = [(hop.from, 30.0), (hop.to, 170.0)].into_iter().find(|(end, _)| *end == actor)?.1;
            Some(Rect { x: MARGIN + PAD, y, w: 2.0 * CARD_WIDTH, h: HIGH })
        }
        _ => {
            let (column, y, _) = place(actor);
            Some(Rect { x: MARGIN + column * COLUMN_PITCH, y, w: CARD_WIDTH, h: HIGH })
        }
    };
    let neutral = |part| Part { health: Health::Unknown, ..part };
    let mut canvas = Canvas::default();
    for area in &journey.areas {
        let stations: Vec<_> = area.stations.iter().filter_map(|station| Some((station, rect_of(station.actor)?))).collect();
        let frame = frame_around(stations.iter().map(|(_, rect)| *rect)).filter(|_| !area.title.en.is_empty());
        let band = frame.map(|rect| canvas.add(None, rect, neutral(Part::band(group("area", &area.title.en), words(area.title.clone())))));
        for (station, rect) in stations {
            let texts = Texts::with_details(words(station.name.clone()), [words(station.label.clone())]);
            let face = Face::new(Symbol::of_product(place(station.actor).2), Format::Card);
            let content = if station.actor == Actor::Kubectl { Content::Client(texts) } else { Content::Card(face, texts) };
            let mut card = neutral(Part::new(part_of(station.actor), content));
            match station.actor {
                Actor::NewPod if earlier.iter().all(|hop| hop.from != Actor::Scheduler) => continue,
                Actor::NewPod if earlier.iter().chain(current).all(|hop| hop.to != Actor::NewPod) => card.presence = Drawn::NotShown,
                _ => {}
            }
            canvas.add(band, rect, card);
        }
    }
    let size = Size { w: canvas.right() + MARGIN, h: canvas.bottom() + 2.0 };
    let mut scene = Scene { size, ..canvas.finish() };
    // All lines are routed, so that none moves from one step to the next.
    connect(&mut scene, journey.hops.iter().map(|hop| Wire::new(&part_of(hop.from), &part_of(hop.to), Health::Unknown)).collect());
    scene.edges.retain_mut(|edge| {
        let is_it = |hop: &&Hop| part_of(hop.from) == edge.from && part_of(hop.to) == edge.to;
        let Some(hop) = current.iter().find(is_it) else { return earlier.iter().any(|hop| is_it(&hop)) };
        edge.health = if hop.obstacle.is_some() { Health::Broken } else { Health::Ok };
        true
    });
    scene
}

fn frame_around(cards: impl Iterator<Item = Rect>) -> Option<Rect> {
    let all = cards.reduce(Rect::union)?;
    Some(Rect { x: all.x - PAD, y: all.y - HEADING, w: all.w + 2.0 * PAD, h: all.h + HEADING + PAD })
}
