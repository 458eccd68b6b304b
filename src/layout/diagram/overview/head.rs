//! The control plane on the cluster level: its four components, and who runs them.

use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::diagram::chips::{HEADING, HIGH, PAD, group, merged, words};
use crate::layout::diagram::overview::areas::Workloads;
use crate::layout::diagram::overview::block::Block;
use crate::layout::diagram::overview::shelf::draw_in_heading;
use crate::layout::diagram::overview::{ARROW, known};
use crate::layout::diagram::wires::Wire;
use crate::layout::geometry::Rect;
use crate::layout::scene::{Caption, Drawn, Face, Format, Shape, Symbol};
use crate::model::hosting::{Hosting, hosting};
use crate::model::part::{PartId, Section};
use crate::report::Report;
use crate::{phrase, text};

const BOX: f32 = 62.0;
const MAX_WIDTH: f32 = 250.0;
/// In a narrower band, etcd gets a row of its own.
const MIN_ONE_ROW_WIDTH: f32 = 440.0;
const ROW_GAP: f32 = 16.0;

pub(super) struct Head {
    title: Card,
    /// The API server, etcd, the scheduler and the controllers, then the chip that opens their nodes.
    blocks: Vec<Block>,
}

impl Head {
    pub fn height(width: f32) -> f32 {
        HEADING + BOX + PAD + if width < MIN_ONE_ROW_WIDTH { ROW_GAP + HIGH } else { 0.0 }
    }

    pub fn id() -> PartId {
        group("control-plane", "")
    }

    pub fn new(report: &Report, strip: &[Card], workloads: &Workloads<'_>) -> Self {
        let strip: Vec<Card> = strip.iter().map(|card| from_pods(card, workloads).unwrap_or_else(|| card.clone())).collect();
        let hosting = hosting(&report.cluster);
        let is_unseen = strip.first().is_none_or(|api_server| api_server.presence == Drawn::NotShown);
        let remark = hosting.map(Hosting::phrase).or_else(|| is_unseen.then(|| phrase!("its pods are not listed", "未列出其 Pod")));
        let captions = std::iter::once(Caption::Section(Section::ControlPlane)).chain(remark.map(words)).collect();
        Self { title: Card::new(Self::id(), captions), blocks: strip.into_iter().map(block).collect() }
    }

    /// Manifests show no control plane.
    pub fn is_empty(&self) -> bool {
        self.blocks.is_empty()
    }

    pub fn draw(&self, canvas: &mut Canvas, wires: &mut Vec<Wire>, x: f32, width: f32) {
        let area = Rect { x, y: 0.0, w: width, h: Self::height(width) };
        let [api_server, etcd, scheduler, controllers, nodes @ ..] = self.blocks.as_slice() else { return };
        let band = canvas.add(None, area, Shape::Band, &self.title);
        let (inner, has_one_row) = (width - 2.0 * PAD, width >= MIN_ONE_ROW_WIDTH);
        let columns = if has_one_row { 3.0 } else { 2.0 };
        let w = ((inner - (columns - 1.0) * ARROW) / columns).min(MAX_WIDTH).floor();
        let step = ((inner - w) / (columns - 1.0)).floor();
        let first = Rect { x: x + PAD, y: HEADING, w, h: BOX };
        for (client, y) in [(scheduler, HEADING), (controllers, first.bottom() - Face::SMALL)] {
            client.draw(canvas, Some(band), Rect { y, h: Face::SMALL, ..first }, Format::Box);
            wires.push(known(&client.card.id, &api_server.card.id, text!("watches objects", "监视对象")));
        }
        api_server.draw(canvas, Some(band), Rect { x: first.x + step, ..first }, Format::Box);
        let store = if has_one_row {
            Rect { x: first.x + 2.0 * step, ..first }
        } else {
            Rect { y: first.bottom() + ROW_GAP, w: inner, h: HIGH, ..first }
        };
        etcd.draw(canvas, Some(band), store, Format::Box);
        wires.push(known(&api_server.card.id, &etcd.card.id, text!("reads, writes", "读写")));
        if let [chip] = nodes {
            draw_in_heading(canvas, band, chip);
        }
    }
}

/// A component whose pods are listed, but not their nodes.
fn from_pods(unseen: &Card, workloads: &Workloads<'_>) -> Option<Card> {
    let (PartId::Product(id), Drawn::NotShown) = (&unseen.id, unseen.presence) else { return None };
    let cards: Vec<&Card> = workloads.get(id.as_str())?.iter().map(|item| &item.card).collect();
    Some(merged(unseen.id.clone(), unseen.captions.first()?.clone(), &cards))
}

fn block(mut card: Card) -> Block {
    let PartId::Product(id) = card.id.clone() else { return Block::new(card, Symbol::Node) };
    // Every cluster has these components, whether or not it lists their pods.
    if card.presence == Drawn::NotShown {
        card.presence = Drawn::Inferred;
        card.captions.truncate(1);
    }
    let symbol = Symbol::of_product(&id);
    card.captions.insert(1, Caption::Component(id));
    Block::new(card, symbol)
}
