//! Shows why the cause fails on the other levels: on its card, or in a band if it has none.

use porthole_base::phrase;
use porthole_diagnose::result::finding::Finding;

use crate::canvas::Canvas;
use crate::diagram::application::subject::Subject;
use crate::diagram::application::{containers, refusals};
use crate::diagram::chips::group;
use crate::diagram::fit::{Band, Wants};
use crate::diagram::focus::Focus;
use crate::diagram::map::inventory::{Inventory, Item};
use crate::geometry::Rect;
use crate::health::Ranked;
use crate::scene::{Callout, Content, Health, Part, Setting};

const MAX_SETTINGS: usize = 3;

/// Does nothing if a broken reference or a failing call already shows the reason.
pub(in crate::diagram) fn add_reason(report: &Ranked<'_>, inventory: &mut Inventory, focus: &Focus<'_>) {
    let Some((root, _)) = focus.findings.first().filter(|_| focus.incident.is_some()) else { return };
    let is_call = root.call().is_some();
    let has_equals = !focus.alike.is_empty() || !root.peers().is_empty();
    if focus.is_about_node() || has_equals || is_call || inventory.items.iter().any(|item| item.callout.is_some()) {
        return;
    }
    let Some(at) = inventory.find(report, &root.subject) else { return };
    let failing = inventory.items.get(at).map_or_default(|item| settings(report, inventory, focus, item));
    if let Some(item) = inventory.items.get_mut(at) {
        let lacks_words = failing.is_empty() && item.card.brief.is_none() && focus.request.height > 0;
        item.reason = if lacks_words { vec![cause(root)] } else { failing };
    }
}

/// The failing settings that add a fact to the large words.
fn settings(report: &Ranked<'_>, inventory: &Inventory, focus: &Focus<'_>, item: &Item) -> Vec<Setting> {
    let Some(id) = focus.objects.iter().find(|id| item.card.objects.contains(id)) else { return Vec::new() };
    let subject = Subject::new(report, inventory, focus, item, id);
    let panels = refusals::panels(&subject).into_iter().chain(containers::panels(&subject));
    let mut failing: Vec<Setting> = panels.flat_map(|panel| panel.settings).filter(|setting| setting.is_failing).collect();
    // How the last run ended matters only while the cause is unknown.
    if focus.findings.first().is_some_and(|(root, _)| root.is_root() && !root.is_bare_symptom()) {
        failing.retain(|setting| setting.label != containers::LAST_RUN.phrase());
    }
    failing.truncate(MAX_SETTINGS);
    for setting in &mut failing {
        setting.figure = None;
    }
    failing
}

fn cause(root: &Finding) -> Setting {
    Setting::worded(phrase!("Fault", "故障"), root.title.clone()).failing_if(true)
}

/// The band for a cause without a card.
pub(in crate::diagram) struct Reason(Option<Setting>);

impl Reason {
    /// Empty in a file, whose heading has the same words.
    pub(crate) fn new(focus: &Focus<'_>, lacks_card: bool) -> Self {
        Self(focus.findings.first().filter(|_| lacks_card && focus.is_plain() && focus.request.height > 0).map(|(root, _)| cause(root)))
    }
}

impl Band for Reason {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        if let Some(setting) = self.0.as_ref().filter(|_| level > 0) {
            let callout = Part::new(group("callout", "reason"), Content::Callout(Callout::Settings(vec![setting.clone()])));
            canvas.add(None, Rect { x: 0.0, y: 0.0, w: width, h: setting.height(width) }, Part { health: Health::Broken, ..callout });
        }
        canvas
    }

    fn wants(&self) -> Wants {
        Wants { useful: 1, max_level: 1, ..Wants::default() }
    }
}
