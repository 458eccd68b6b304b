//! The application level: the stages of a pod's start, and one pod between what leads to it and what it needs.
//!
//! It has no code for a rule. A setting is marked if a finding quotes its line, or if it belongs to the stage at which the pod fails.

mod containers;
mod history;
mod listed;
mod neighbours;
mod panel;
mod reason;
mod refusals;
mod replicas;
mod subject;

use porthole_explain::incident::State;
use porthole_explain::incident::start::StageState;
use porthole_model::object_ref::ObjectRef;

use self::panel::{Panel, Strip};
pub(super) use self::reason::{Reason, add_reason};
use self::subject::Subject;
pub(super) use self::subject::only_workload;
use crate::canvas::Canvas;
use crate::diagram::chips::{GAP, HEADING, PAD, group, words};
use crate::diagram::fit::{Band, Wants};
use crate::diagram::focus::Focus;
use crate::diagram::level::Level;
use crate::diagram::map::Inventory;
use crate::diagram::wires::connect;
use crate::diagram::{Line, stacked};
use crate::geometry::{Rect, Size};
use crate::health::Ranked;
use crate::scene::{Content, Face, Format, Health, Part, Scene, Symbol, Texts};

const STAGES_HEIGHT: f32 = 42.0;
/// The least width of the stage that fails, which is always named.
const NAMED_STAGE: f32 = 112.0;
const ARROW: f32 = 38.0;
const SIDE: f32 = 224.0;
const MAX_POD_WIDTH: f32 = 640.0;
const MIN_WIDTH_WITH_SIDES: f32 = 760.0;
/// For each level of detail: the panels in a column, and the settings in a panel besides those that fail.
const DETAILS: [(usize, usize); 8] = [(1, 0), (2, 0), (3, 1), (4, 2), (5, 4), (6, 8), (8, 12), (30, 12)];

struct Application {
    stages: Vec<Part>,
    /// The pods that work, above the one that fails.
    working: Option<Panel>,
    frame: Part,
    containers: Vec<Panel>,
    /// Entries, Services, the workload and its revisions.
    left: Vec<Panel>,
    /// What the pod needs, or the nodes that refuse it.
    right: Vec<Panel>,
    is_refused: bool,
    is_unfolded: bool,
}

/// `None` if the object has no card that runs pods.
pub(super) fn draw(report: &Ranked<'_>, inventory: &Inventory, focus: &Focus<'_>, id: &ObjectRef, room: Size) -> Option<Scene> {
    let inventory = inventory.focused(report, focus, Some(id));
    let item = inventory.items.iter().find(|item| item.is_open && item.card.symbol.is_workload())?;
    let subject = Subject::new(report, &inventory, focus, item, id);
    let (mut left, mut right) = (neighbours::incoming(&subject), neighbours::needed(&subject));
    let refusals = refusals::panels(&subject);
    let is_refused = !refusals.is_empty();
    if is_refused {
        left.extend(std::mem::replace(&mut right, refusals));
    }
    let application = Application {
        stages: stages(&subject),
        working: replicas::working(&subject),
        frame: subject.frame(),
        containers: containers::panels(&subject),
        left,
        right,
        is_refused,
        is_unfolded: focus.request.opened.iter().any(panel::is_fold),
    };
    let others = inventory.items.iter().filter(|other| !other.is_open && other.card.symbol.is_workload()).map(|other| &**other);
    let above = if others.clone().all(|other| other.namespace == item.namespace) {
        Level::Namespace(item.namespace.clone())
    } else {
        Level::Cluster
    };
    let reason = Reason::new(focus, focus.objects.is_empty());
    let differences = Strip(replicas::differences(&subject));
    // A file has no spare room to fill, and is easily passed on.
    let history = Strip(history::panel(&subject).filter(|_| room.h.is_finite()));
    let pods = Strip(listed::panel(&subject));
    let mut scene = stacked(
        &[&application, &reason, &differences, &history, &pods, &Line::other_workloads(others, &above), &Line::note(report, focus)],
        room,
    );
    connect(&mut scene, application.left.iter().chain(&application.right).filter_map(|panel| panel.wire.clone()).collect());
    Some(scene)
}

fn stages(subject: &Subject<'_>) -> Vec<Part> {
    let card = |StageState { name, state, .. }: &StageState| {
        let health = match state {
            State::Done => Health::Ok,
            State::Failed => Health::Broken,
            State::Look => Health::Look,
            State::Waits | State::NotShown => Health::Unknown,
        };
        let content = Content::Card(Face::new(Symbol::Other, Format::Stage), Texts::new(words(name.phrase())));
        Part { health, ..Part::new(group("stage", name.en()), content) }
    };
    let mut cards: Vec<Part> = subject.stages.iter().map(card).collect();
    // Success after the stage that fails is that of an earlier attempt or of another container.
    for later in cards.iter_mut().skip_while(|card| card.health != Health::Broken).filter(|card| card.health == Health::Ok) {
        later.health = Health::Unknown;
    }
    if cards.iter().all(|card| card.health == Health::Unknown) { Vec::new() } else { cards }
}

impl Application {
    fn draw_stages(&self, canvas: &mut Canvas, width: f32) {
        let count = self.stages.len() as f32;
        let failing = self.stages.iter().position(|stage| stage.health >= Health::Look).filter(|_| width < count * NAMED_STAGE);
        let plain = if failing.is_some() { (width - NAMED_STAGE) / (count - 1.0) } else { width / count };
        let mut x = 0.0;
        for (at, stage) in self.stages.iter().enumerate() {
            let w = if failing == Some(at) { NAMED_STAGE } else { plain.floor() };
            canvas.add(None, Rect { x, y: 0.0, w, h: STAGES_HEIGHT }, stage.clone());
            x += w;
        }
        // The inspector lists the stages in words.
        canvas.disable_focus_from(0);
    }
}

impl Band for Application {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let is_wide = width >= MIN_WIDTH_WITH_SIDES;
        let mut canvas = Canvas::default();
        let detail = DETAILS.get(level).copied().unwrap_or_default();
        self.draw_stages(&mut canvas, width);
        let top = if self.stages.is_empty() { 0.0 } else { STAGES_HEIGHT + 2.0 * GAP };
        let room_for = |panels: &[Panel], w: f32| if is_wide && !panels.is_empty() { w + ARROW } else { 0.0 };
        let left = room_for(&self.left, SIDE);
        let right = room_for(&self.right, if self.is_refused { ((width - left) / 2.0).floor() } else { SIDE });
        let w = (width - left - right).min(MAX_POD_WIDTH).floor();
        let frame = Rect { x: left + ((width - left - right - w) / 2.0).floor(), y: top, w, h: 0.0 };
        let mut y = top;
        if self.working.is_some() && level > 0 {
            panel::draw_column(&mut canvas, None, "working", self.working.as_slice(), frame, (1, 1));
            y = canvas.bottom() + GAP;
        }
        let band = canvas.add(None, Rect { y, ..frame }, self.frame.clone());
        let inner = Rect { x: frame.x + PAD, y: y + HEADING + 4.0, w: w - 2.0 * PAD, h: 0.0 };
        panel::draw_column(&mut canvas, Some(band), "containers", &self.containers, inner, detail);
        canvas.stretch(band, canvas.bottom() + PAD);
        for (name, panels, x, room) in [("needs", &self.right, frame.right() + ARROW, right), ("sources", &self.left, frame.x - left, left)]
        {
            let below = Rect { x: frame.x + 2.0 * PAD, y: canvas.bottom() + 22.0, w: w - 4.0 * PAD, h: 0.0 };
            panel::draw_column(&mut canvas, None, name, panels, if is_wide { Rect { x, w: room - ARROW, ..frame } } else { below }, detail);
        }
        if is_wide {
            canvas.stretch(band, canvas.bottom());
        }
        canvas
    }

    fn wants(&self) -> Wants {
        let max_level = DETAILS.len() - 1;
        Wants { forced: if self.is_unfolded { max_level } else { 0 }, needed: Some((max_level / 2, 0)), useful: max_level, max_level }
    }

    fn is_cramped(&self, width: f32) -> bool {
        !self.left.is_empty() && !self.right.is_empty() && width < MIN_WIDTH_WITH_SIDES + SIDE
    }
}
