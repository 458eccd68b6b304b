//! The marks that a comparison, a what-if or a repair puts on the parts of a scene.

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::text;
use porthole_diagnose::result::answer::State;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_explain::compare::comparison::{Difference, ObjectChange, Trend};
use porthole_layout::scene::{Format, Health, Part};
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;

use crate::picture::fates::Fates;
use crate::picture::mark::Mark;

/// The changes to mark, by object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    of: Vec<(ObjectRef, Trend, ObjectChange)>,
    /// Whether the older output is drawn, so that the marks describe later changes.
    ahead: bool,
    /// The effects of a simulated failure, in what-if mode.
    fates: Fates,
    /// The subjects of the resolved incidents.
    resolved: Vec<ObjectRef>,
}

impl Marks {
    /// The marks of a comparison. `ahead` means that the older output is drawn.
    pub fn new(differences: &[Difference], ahead: bool) -> Self {
        let objects = |it: &Difference| it.objects.iter().map(|id| (id.clone(), it.trend, it.fate)).collect::<Vec<_>>();
        let mut all: Vec<_> = differences.iter().flat_map(objects).collect();
        all.order();
        all.dedup_by(|a, b| a.0 == b.0);
        Self { of: all, ahead, ..Self::default() }
    }

    /// The marks of the incidents that are resolved.
    pub fn of_repairs(diagnosis: &Diagnosis) -> Self {
        let resolved = diagnosis.past_incidents().filter(|(_, past)| past.state == State::Resolved);
        Self { resolved: resolved.map(|(note, _)| note.subject.clone()).collect(), ..Self::default() }
    }

    /// Whether it is the healthy card of a resolved incident's cause. The repair may have replaced its pods.
    fn is_repaired(&self, part: &Part) -> bool {
        let is_card = part.face().is_some_and(|face| face.format == Format::Card);
        let has = |subject: &ObjectRef| part.objects.iter().any(|id| WorkloadId::of(id).is_same(WorkloadId::of(subject)));
        is_card && part.health < Health::Look && self.resolved.iter().any(has)
    }

    /// The marks of a simulated failure.
    pub fn of_fates(fates: Fates) -> Self {
        Self { fates, ..Self::default() }
    }

    /// Whether a simulated failure has taken the part out of service.
    pub fn is_off(&self, part: &Part) -> bool {
        self.fates.is_off(part)
    }

    /// Whether the part still runs in a simulated failure, but cannot do its work.
    pub fn is_stuck(&self, part: &Part) -> bool {
        self.fates.is_stuck(part)
    }

    /// Whether the part only appears later in a simulated failure. Such a part is not painted.
    pub fn is_ahead(&self, part: &Part) -> bool {
        self.fates.is_ahead(part)
    }

    /// The scene as a simulated failure leaves it; `None` if there is none.
    pub fn applied_to(&self, scene: &porthole_layout::scene::Scene) -> Option<porthole_layout::scene::Scene> {
        (!self.fates.is_empty()).then(|| crate::picture::simulated::simulated(scene, &self.fates))
    }

    fn find(&self, object: &ObjectRef) -> Option<(Trend, ObjectChange)> {
        let at = self.of.binary_search_by(|(have, ..)| have.cmp(object)).ok()?;
        self.of.get(at).map(|(_, trend, fate)| (*trend, *fate))
    }

    /// The mark of a part: the worst change among its objects and squares, with a count.
    pub fn mark_of(&self, part: &Part) -> Option<Mark> {
        if !self.fates.is_empty() && part.focusable {
            return self.fates.mark_of(part);
        }
        if self.is_repaired(part) {
            return Some(Mark { trend: Trend::Better, sign: "✓", words: phrase!("Resolved", "已解决"), low: false });
        }
        if self.of.is_empty() || !part.focusable {
            return None;
        }
        let of_cells = part.cells.iter().flat_map(|cells| &cells.of).map(|(object, _)| object);
        let mut found: Vec<(Trend, ObjectChange)> = part.objects.iter().chain(of_cells).filter_map(|object| self.find(object)).collect();
        found.order();
        let (trend, fate) = *found.first()?;
        let same = || found.iter().filter(|it| it.0 == trend);
        let (count, fate) = (same().count(), if same().all(|it| it.1 == fate) { fate } else { ObjectChange::Changed });
        let sign = match (trend, fate) {
            (Trend::Worse, _) => "▼",
            (Trend::Better, _) => "▲",
            (Trend::Neutral, ObjectChange::Appeared) => "+",
            (Trend::Neutral, ObjectChange::Vanished) => "−",
            (Trend::Neutral, _) => "≠",
        };
        let mut words = words(trend, fate, count);
        if self.ahead {
            words = Phrase { en: format!("then {}", words.en), zh: format!("后来{}", words.zh) };
        }
        Some(Mark { trend, sign, words, low: false })
    }
}

fn words(trend: Trend, fate: ObjectChange, count: usize) -> Phrase {
    let one = match (fate, trend) {
        (ObjectChange::Appeared, Trend::Better) => text!("back", "再次出现"),
        (ObjectChange::Appeared, _) if count == 1 => text!("new", "新增"),
        (ObjectChange::Vanished, _) if count == 1 => text!("gone", "已消失"),
        (ObjectChange::Replaced, Trend::Neutral) => text!("replaced", "已替换"),
        (_, Trend::Worse) => text!("worse", "变差"),
        (_, Trend::Better) => text!("better", "好转"),
        (_, Trend::Neutral) => text!("changed", "有变化"),
    };
    if count == 1 {
        return one.phrase();
    }
    let (en, zh) = (one.en(), one.zh());
    Phrase { en: format!("{count} {en}"), zh: phrase!("{n} pods", "{n} 个", n = count).zh + zh }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use porthole_base::i18n::Lang;
    use porthole_layout::canvas::Canvas;
    use porthole_layout::geometry::Rect;
    use porthole_layout::scene::Content;
    use porthole_layout::scene::Texts;
    use porthole_model::part::PartId;

    use super::*;

    #[test]
    fn a_mark_shows_the_worst_change_of_a_part() {
        let pod = |name: &str| ObjectRef::pod(Some("a"), name);
        let difference = |name: &str, fate, trend| Difference {
            fate,
            trend,
            is_of_spec: false,
            name: name.to_owned(),
            objects: vec![pod(name)],
            what: Phrase::default(),
            fields: Vec::new(),
            before: Vec::new(),
            after: Vec::new(),
        };
        let differences = [
            difference("ill", ObjectChange::Changed, Trend::Worse),
            difference("back", ObjectChange::Appeared, Trend::Better),
            difference("moved", ObjectChange::Changed, Trend::Neutral),
            difference("slow", ObjectChange::Changed, Trend::Worse),
        ];
        let labels_for = |ahead: bool, names: &[&str]| {
            let marks = Marks::new(&differences, ahead);
            let mut canvas = Canvas::default();
            let rect = Rect { x: 0.0, y: 0.0, w: 90.0, h: 90.0 };
            let objects = names.iter().map(|name| pod(name)).collect();
            canvas.add(None, rect, Part { objects, ..Part::new(PartId::Quorum, Content::Note(Texts::default())) });
            canvas.finish().parts.first().and_then(|part| marks.mark_of(part)).map(|it| (it.label(Lang::En), it.label(Lang::Zh)))
        };
        let labels = |names: &[&str]| labels_for(false, names);
        let expected = |en: &str, zh: &str| Some((en.to_owned(), zh.to_owned()));
        assert_eq!(labels(&["well"]), None);
        assert_eq!(labels(&["back"]), expected("▲ back", "▲ 再次出现"));
        assert_eq!(labels_for(true, &["back"]), expected("▲ then back", "▲ 后来再次出现"));
        assert_eq!(labels(&["moved", "well"]), expected("≠ changed", "≠ 有变化"));
        assert_eq!(labels(&["back", "ill", "moved", "slow"]), expected("▼ 2 worse", "▼ 2 个变差"));
    }

    #[test]
    fn a_new_pod_appears_when_the_old_one_is_replaced() {
        use porthole_explain::whatif::Fate;

        let pod = ObjectRef::pod(Some("shop"), "cart");
        let id = PartId::Group { by: "arrival".to_owned(), name: "shop/cart".to_owned() };
        let mut canvas = Canvas::default();
        canvas.add(None, Rect::default(), Part { objects: vec![pod.clone()], ..Part::new(id, Content::Chip(Texts::default())) });
        let scene = canvas.finish();
        let is_ahead = |fate: Fate| {
            let mut of = BTreeMap::new();
            of.insert(pod.clone(), fate);
            Marks::of_fates(Fates::new(of, false)).is_ahead(&scene.parts[0])
        };
        assert!(is_ahead(Fate::Stopped));
        assert!(!is_ahead(Fate::Replaced));
    }
}
