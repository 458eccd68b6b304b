//! Shows why the cause fails on the other levels: on its card, or in a band if it has none.

use crate::base::order::SharedSort;
use crate::diagnose::finding::Finding;
use crate::diagnose::read::innermost_error::headline;
use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::diagram::application::subject::Subject;
use crate::layout::diagram::application::{containers, refusals};
use crate::layout::diagram::chips::group;
use crate::layout::diagram::fit::{Band, Wants};
use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::map::cards::is_manifest;
use crate::layout::diagram::map::inventory::{Inventory, Item};
use crate::layout::geometry::Rect;
use crate::layout::health::Ranked;
use crate::layout::scene::{Caption, Health, Setting, Shape};
use crate::phrase;

const MAX_SETTINGS: usize = 3;

/// Does nothing if a broken reference or a failing call already shows the reason.
pub(in crate::layout::diagram) fn add_reason(report: &Ranked<'_>, inventory: &mut Inventory, focus: &Focus<'_>) {
    let Some((incident, (root, _))) = focus.incident.zip(focus.findings.first()) else { return };
    let is_call = root.evidence.marks.as_ref().is_some_and(|marks| marks.call.is_some());
    if focus.is_about_node() || !focus.alike.is_empty() || is_call || inventory.items.iter().any(|item| item.callout.is_some()) {
        return;
    }
    let found = inventory.find(report, &root.subject).and_then(|at| {
        let in_words = || {
            (focus.request.height > 0 && (report.diagnosis.causes.contains(&incident.root) || inventory.items.get(at)?.brief.is_none()))
                .then(|| vec![cause(root)])
        };
        let item = inventory.items.get(at)?;
        let failing = settings(report, inventory, focus, item);
        // A manifest has no state or message that says what is wrong with the setting.
        Some((at, if is_manifest(&report.cluster, &item.card) { in_words().or(failing) } else { failing.or_else(in_words) }?))
    });
    if let Some((at, settings)) = found
        && let Some(item) = inventory.items.get_mut(at)
    {
        item.reason = settings;
    }
}

fn settings(report: &Ranked<'_>, inventory: &Inventory, focus: &Focus<'_>, item: &Item) -> Option<Vec<Setting>> {
    let id = focus.objects.iter().find(|id| item.card.objects.contains(id))?;
    let subject = Subject::new(report, inventory, focus, item, id);
    let panels = refusals::panels(&subject).into_iter().chain(containers::panels(&subject));
    let mut failing: Vec<Setting> = panels.flat_map(|panel| panel.settings).filter(|setting| setting.is_failing).collect();
    // An exit code says less than a setting or a message.
    failing.order_by_key(|setting| setting.label == containers::LAST_RUN.phrase());
    failing.truncate(MAX_SETTINGS);
    for setting in &mut failing {
        setting.figure = None;
        if setting.value.en == subject.said() {
            *setting = Setting::new(setting.label.clone(), headline(subject.said())).failing_if(true);
        }
    }
    (!failing.is_empty()).then_some(failing)
}

fn cause(root: &Finding) -> Setting {
    Setting::worded(phrase!("Fault", "故障"), root.title.clone()).failing_if(true)
}

/// The band for a cause without a card.
pub(in crate::layout::diagram) struct Reason(Option<Setting>);

impl Reason {
    /// Empty in a file, whose heading has the same words.
    pub fn new(focus: &Focus<'_>, lacks_card: bool) -> Self {
        Self(focus.findings.first().filter(|_| lacks_card && focus.is_plain() && focus.request.height > 0).map(|(root, _)| cause(root)))
    }
}

impl Band for Reason {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        if let Some(setting) = self.0.as_ref().filter(|_| level > 0) {
            let card =
                Card { health: Health::Broken, ..Card::new(group("callout", "reason"), vec![Caption::Setting(Box::new(setting.clone()))]) };
            canvas.add(None, Rect { x: 0.0, y: 0.0, w: width, h: setting.height(width) }, Shape::Callout, &card);
        }
        canvas
    }

    fn wants(&self) -> Wants {
        Wants { useful: 1, max_level: 1, ..Wants::default() }
    }
}
