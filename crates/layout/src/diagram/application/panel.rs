//! A card with settings, and a column of them.

use porthole_base::order::SharedSort;
use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{PAD, group};
use crate::diagram::fit::{Band, Wants};
use crate::diagram::wires::Wire;
use crate::geometry::Rect;
use crate::scene::{Content, Face, Format, Health, Setting};

/// Room for the arrow from one panel to the next.
const ARROW: f32 = 26.0;

pub(super) struct Panel {
    pub card: ObjectCard,
    pub settings: Vec<Setting>,
    /// Its arrow to or from the pod, or to another panel.
    pub wire: Option<Wire>,
}

impl Panel {
    pub(crate) fn new(card: ObjectCard) -> Self {
        Self { card, settings: Vec::new(), wire: None }
    }
}

pub(super) fn is_fold(chip: &PartId) -> bool {
    matches!(chip, PartId::Group { by, .. } if by == "panels")
}

/// Draws the `most` urgent panels in their order, each with its failing settings and `plain` others, and folds the rest.
pub(super) fn draw_column(
    canvas: &mut Canvas,
    parent: Option<usize>,
    name: &str,
    panels: &[Panel],
    area: Rect,
    (most, plain): (usize, usize),
) {
    let mut shown: Vec<(usize, &Panel)> = panels.iter().enumerate().collect();
    shown.order_by_key(|(_, panel)| std::cmp::Reverse(panel.card.health.max(Health::Unknown)));
    let rest = shown.split_off(most.min(shown.len()));
    shown.order_by_key(|(at, _)| *at);
    let (mut y, mut previous) = (area.y, None::<&Wire>);
    for (_, panel) in shown {
        if previous.is_some_and(|wire| wire.to == panel.card.id) {
            y += ARROW - PAD;
        }
        let (mut texts, mut h, mut others) = (panel.card.texts(), 0.0, 0);
        for setting in &panel.settings {
            others += usize::from(!setting.is_failing);
            if setting.is_failing || others <= plain {
                h += setting.height(area.w);
                texts.settings.push(setting.clone());
            }
        }
        h += Face::panel_head(&texts, area.w) + if h > 0.0 { 4.0 } else { 0.0 };
        canvas.add(parent, Rect { y, h, ..area }, panel.card.part(Content::Card(Face::new(panel.card.symbol, Format::Panel), texts)));
        (y, previous) = (y + h + PAD, panel.wire.as_ref());
    }
    if !rest.is_empty() {
        let chip = ObjectCard::more(group("panels", name), rest.iter().map(|(_, panel)| &panel.card), 0);
        canvas.add(parent, Rect { y, h: Face::SMALL, ..area }, chip.chip());
    }
}

/// A panel across the level. It shows as many settings as there is room for: the failing ones, and then the last.
pub(super) struct Strip(pub Option<Panel>);

impl Band for Strip {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        let Some(whole) = self.0.as_ref().filter(|_| level > 0) else { return canvas };
        let mut settings = whole.settings.clone();
        while settings.len() > level {
            settings.remove(settings.iter().position(|setting| !setting.is_failing).unwrap_or(0));
        }
        let panel = Panel { settings, ..Panel::new(whole.card.clone()) };
        draw_column(&mut canvas, None, "", &[panel], Rect { x: 0.0, y: 0.0, w: width, h: 0.0 }, (1, level));
        canvas
    }

    fn wants(&self) -> Wants {
        let max_level = self.0.as_ref().map_or(0, |panel| panel.settings.len());
        Wants { useful: max_level.min(3), max_level, ..Wants::default() }
    }
}
