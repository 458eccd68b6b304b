//! The control plane on the cluster level: its four components, and who runs them.

use porthole_base::kind::Kind;
use porthole_base::{phrase, text};
use porthole_model::hosting::{Hosting, hosting};
use porthole_model::part::{PartId, Section};
use porthole_model::records::record;
use porthole_session::report::Report;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{GAP, HIGH, group, words};
use crate::diagram::control::CORE;
use crate::diagram::overview::areas::Workloads;
use crate::diagram::overview::known;
use crate::diagram::overview::scale::Scale;
use crate::diagram::overview::shelf::{Shelf, draw_in_heading};
use crate::diagram::wires::{Route, Wire};
use crate::geometry::Rect;
use crate::scene::{Caption, Drawn, Head, Health, Part};

const MAX_WIDTH: f32 = 250.0;
/// In a narrower band, etcd gets a row of its own.
const MIN_THREE_COLUMNS: f32 = 440.0;
/// In a narrower card, what a component does takes two lines.
const MIN_ONE_LINE: f32 = 152.0;
const ROW_GAP: f32 = 16.0;

pub(super) struct Components {
    title: Part,
    /// The API server, etcd, the scheduler and the controllers, then the chip that opens their nodes.
    cards: Vec<ObjectCard>,
}

/// Whether the four components are side by side. Otherwise, the scheduler is above the controllers.
fn is_one_row(width: f32, scale: Scale) -> bool {
    scale != Scale::DENSE && scale.card_width(width, 4) >= Scale::DENSE.min_width
}

/// The head of the scheduler and the controllers when they are above each other.
fn stacked_head(scale: Scale) -> Head {
    if scale == Scale::DENSE { Head::Line } else { Head::Low }
}

impl Components {
    pub(crate) fn height(width: f32, scale: Scale) -> f32 {
        let cards = if is_one_row(width, scale) {
            scale.head.for_name("", scale.card_width(width, 4), 1).height()
        } else {
            2.0 * stacked_head(scale).height() + GAP + if width < MIN_THREE_COLUMNS { ROW_GAP + HIGH } else { 0.0 }
        };
        scale.heading + cards + scale.pad
    }

    pub(crate) fn id() -> PartId {
        group("control-plane", "")
    }

    /// Empty if the text says nothing about it, unless the request `needs` it.
    pub(crate) fn new(report: &Report, strip: &[ObjectCard], workloads: &Workloads<'_>, needs: bool) -> Self {
        let mut cards: Vec<ObjectCard> = strip.iter().map(|card| from_pods(card, workloads).unwrap_or_else(|| card.clone())).collect();
        let hosting = hosting(&report.cluster);
        let is_unseen = cards.iter().take(CORE.len()).all(|card| card.presence == Drawn::NotShown);
        let remark = hosting.map(Hosting::phrase).or_else(|| is_unseen.then(|| phrase!("its pods are not listed", "未列出其 Pod")));
        if is_unseen && hosting.is_none() && !needs {
            cards.clear();
        }
        for card in &mut cards {
            let PartId::Product(id) = &card.id else { continue };
            card.record = record(id);
            card.details.retain(|_| card.health >= Health::Look);
            // Every cluster has these components, whether or not it lists their pods.
            if card.presence == Drawn::NotShown {
                card.presence = Drawn::Inferred;
            }
        }
        Self { title: Part::band_with(Self::id(), Caption::Section(Section::ControlPlane), remark.map(words)), cards }
    }

    /// The four components in one line.
    pub(crate) fn shelf(&self) -> Shelf {
        let cards = [2, 3, 0, 1].into_iter().filter_map(|at| self.cards.get(at)).cloned().collect();
        let title = Part::band(Self::id(), words(phrase!("Control plane", "控制平面")));
        Shelf { title, cards, fold: group("control-plane", "+") }
    }

    pub(crate) fn has_fault(&self) -> bool {
        self.cards.iter().take(CORE.len()).any(ObjectCard::is_faulty)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.cards.is_empty()
    }

    pub(crate) fn draw(&self, canvas: &mut Canvas, wires: &mut Vec<Wire>, x: f32, width: f32, scale: Scale) {
        let area = Rect { x, y: 0.0, w: width, h: Self::height(width, scale) };
        let [api_server, etcd, scheduler, controllers, nodes @ ..] = self.cards.as_slice() else { return };
        let band = canvas.add(None, area, self.title.clone());
        let first = Rect { x: x + scale.pad, y: scale.heading, w: 0.0, h: 0.0 };
        if is_one_row(width, scale) {
            let w = scale.card_width(width, 4);
            let line = [scheduler, controllers, api_server, etcd].map(ObjectCard::clone);
            ObjectCard::draw_line(canvas, band, &line, Rect { w, ..first }, scale.head.for_name("", w, 1), scale.across);
        } else {
            let (inner, columns) = (width - 2.0 * scale.pad, if width < MIN_THREE_COLUMNS { 2.0 } else { 3.0 });
            let w = ((inner - (columns - 1.0) * scale.arrow) / columns).min(MAX_WIDTH).floor();
            let (step, head) = (((inner - w) / (columns - 1.0)).floor(), stacked_head(scale));
            let both = 2.0 * head.height() + GAP;
            scheduler.draw(canvas, Some(band), Rect { w, h: head.height(), ..first }, head);
            controllers.draw(canvas, Some(band), Rect { y: first.y + both - head.height(), w, h: head.height(), ..first }, head);
            let head = match w {
                Head::MIN_TALL_WIDTH.. => Head::Tall,
                MIN_ONE_LINE.. => Head::Low,
                _ => Head::Wrapped,
            };
            let middle = Rect { x: first.x + step, y: first.y + ((both - head.height()) / 2.0).floor(), w, h: head.height() };
            api_server.draw(canvas, Some(band), middle, head);
            if width < MIN_THREE_COLUMNS {
                etcd.draw(canvas, Some(band), Rect { y: first.y + both + ROW_GAP, w: inner, h: HIGH, ..first }, Head::Low);
            } else {
                etcd.draw(canvas, Some(band), Rect { x: middle.x + step, ..middle }, head);
            }
        }
        let watches = |client: &ObjectCard| known(&client.id, &api_server.id, text!("watches objects", "监视对象"));
        let route = if is_one_row(width, scale) { Route::Over } else { Route::Free };
        wires.extend([watches(controllers), Wire { route, ..watches(scheduler) }]);
        wires.push(known(&api_server.id, &etcd.id, text!("reads, writes", "读写")));
        if let [chip] = nodes {
            draw_in_heading(canvas, band, chip);
        }
    }
}

/// A component with listed pods that belong to no known node.
fn from_pods(of_nodes: &ObjectCard, workloads: &Workloads<'_>) -> Option<ObjectCard> {
    let PartId::Product(id) = &of_nodes.id else { return None };
    let cards = workloads.get(id.as_str())?.iter().map(|item| &item.card);
    let all = ObjectCard::group(of_nodes.id.clone(), of_nodes.name.clone(), of_nodes.symbol, cards);
    let has_more = all.objects.iter().any(|id| id.kind == Kind::Pod && !of_nodes.objects.contains(id));
    (of_nodes.presence == Drawn::NotShown || has_more && (all.is_faulty() || !of_nodes.is_faulty())).then_some(all)
}
