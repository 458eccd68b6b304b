//! The pods that could start on a node after a failure, as chips inside that node. The scheduler chooses the real node, so the chips have
//! no state.

use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{GAP, LOW, grid, group, limited, per_row, words};
use crate::diagram::focus::Focus;
use crate::geometry::Rect;
use crate::scene::{Caption, Content, Drawn, Part, Symbol};

/// The group of the chips and their heading.
const ARRIVAL: &str = "arrival";
const MIN_CHIP: f32 = 135.0;
const HEADING_HEIGHT: f32 = 18.0;

/// Whether a part shows new pods. Its objects are the pods that they replace.
pub fn is_arrival(part: &Part) -> bool {
    matches!(&part.id, PartId::Group { by, .. } if by == ARRIVAL)
}

/// A chip for each pod that the request moves to a node, first those that users need.
pub(super) fn cards(focus: &Focus<'_>, node: &str) -> Vec<ObjectCard> {
    let mut pods: Vec<&ObjectRef> = focus.request.moves.iter().filter(|(_, to)| to == node).map(|(pod, _)| pod).collect();
    pods.order_by_key(|pod| (!focus.has(pod), pod.namespace.as_deref() == Some("kube-system")));
    pods.into_iter().map(card).collect()
}

/// The chip has the name of the workload, because the new pod gets another generated suffix.
fn card(pod: &ObjectRef) -> ObjectCard {
    let (namespace, name) = pod.workload();
    let card = ObjectCard::new(group(ARRIVAL, &ObjectRef::path(namespace, &pod.name)), Caption::Name(name.to_owned()), Symbol::Workload);
    let details = namespace.map(|it| Caption::Verbatim(it.to_owned())).into_iter().collect();
    ObjectCard { details, presence: Drawn::NotShown, objects: vec![pod.clone()], ..card }
}

/// Draws a heading and the first chips from the upper left of `area`. Returns the lower edge, with a gap.
pub(super) fn draw(canvas: &mut Canvas, band: usize, node: &str, all: &[ObjectCard], area: Rect) -> f32 {
    if all.is_empty() {
        return area.y;
    }
    let summary = |id: &str, title: Caption, of: &[ObjectCard]| ObjectCard {
        presence: Drawn::NotShown,
        ..ObjectCard::group(group(ARRIVAL, id), title, Symbol::Group, of)
    };
    let heading = ObjectCard { presence: Drawn::Seen, ..summary(node, words(phrase!("Possible new pods", "可能调度到此")), all) };
    let first = canvas.add(
        Some(band),
        Rect { h: HEADING_HEIGHT, ..area },
        heading.part(Content::Section { title: heading.name.clone(), remark: None }),
    );
    let columns = per_row(area.w, MIN_CHIP);
    let more = |rest: &[ObjectCard]| summary(&format!("{node}+"), words(phrase!("+{n} more", "另有 {n} 个", n = rest.len())), rest);
    let (mut shown, more) = limited(all, (2 * columns).max(3), more);
    shown.extend(&more);
    let bottom = grid(canvas, Some(band), &shown, Rect { y: area.y + HEADING_HEIGHT + 2.0, h: LOW - 6.0, ..area }, columns);
    // These pods do not exist, so they cannot be selected.
    canvas.disable_focus_from(first);
    bottom + GAP
}
