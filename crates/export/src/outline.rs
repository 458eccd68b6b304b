//! The parts of a scene with their nesting and text, shared by the Mermaid and draw.io exporters.

use porthole_base::i18n::Lang;
use porthole_base::phrase;
use porthole_layout::diagram::chips::group;
use porthole_layout::diagram::when::when_band;
use porthole_layout::scene::{Caption, Content, Drawn, Face, Format, Health, Part, Scene};

use crate::picture::steps::circled;

/// Renders a caption as text.
pub(crate) type CaptionText<'a> = &'a dyn Fn(&Caption) -> String;

/// The parts of a scene as a tree.
pub(crate) struct Outline<'a> {
    /// Its parts by their index in the scene, without meters and axis lines, which need the exact layout.
    pub parts: Vec<Option<&'a Part>>,
    /// The direct children of each part.
    pub inside: Vec<Vec<usize>>,
}

impl<'a> Outline<'a> {
    /// The outline of a scene.
    pub(crate) fn new(scene: &'a Scene) -> Self {
        // In the architecture, a section is only a title above a lane.
        let has_titles = scene.is_fitted();
        let is_kept = |it: &&Part| {
            !matches!(
                it.content,
                Content::Card(Face { format: Format::Stage, .. }, _)
                    | Content::Meter { .. }
                    | Content::Tick { .. }
                    | Content::Label(_)
                    | Content::Track(..)
                    | Content::Moment(_)
            ) && ![group("progress", ""), when_band()].contains(&it.id)
                && (!matches!(it.content, Content::Section { .. }) || !has_titles)
        };
        let parts: Vec<Option<&Part>> = scene.parts.iter().map(|it| Some(it).filter(is_kept)).collect();
        let mut inside = vec![Vec::new(); parts.len()];
        for (at, part) in parts.iter().enumerate().filter_map(|(at, part)| Some((at, (*part)?))) {
            if let Some(children) = part.parent.and_then(|parent| inside.get_mut(parent)) {
                children.push(at);
            }
        }
        Self { parts, inside }
    }

    /// Whether it contains other parts.
    pub(crate) fn has_children(&self, part: usize) -> bool {
        self.inside.get(part).is_some_and(|it| !it.is_empty())
    }

    /// Whether one of the two contains the other, or both are the same.
    pub(crate) fn nested(&self, a: usize, b: usize) -> bool {
        self.within(a, b) || self.within(b, a)
    }

    fn within(&self, inner: usize, outer: usize) -> bool {
        let mut at = Some(inner);
        while let Some(part) = at.filter(|it| *it != outer) {
            at = self.parts.get(part).copied().flatten().and_then(|it| it.parent);
        }
        at.is_some()
    }
}

/// The lines on a part, with the number of its squares.
pub(crate) fn lines(part: &Part, words: CaptionText<'_>, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(title) = part.title() {
        let numbers = part.steps.iter().map(|step| circled(*step));
        lines.push(numbers.chain(part.letter.map(|letter| format!("[{letter}]"))).chain([words(&title)]).collect::<Vec<_>>().join(" "));
    }
    lines.extend(part.remarks().iter().map(words));
    lines.retain(|line| !line.is_empty());
    // The dots of a card say no more than its state and its count.
    if let Some(cells) = part.cells.as_ref().filter(|_| !part.is_card() && !part.is_tile()) {
        let broken = cells.of.iter().filter(|(_, health)| *health >= Health::Look).count();
        let counts = phrase!("{all} total, {broken} with a fault", "共 {all} 个，故障 {broken} 个", all = cells.of.len(), broken = broken);
        lines.push(counts.get(lang).to_owned());
    }
    lines
}

/// The look of a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Look {
    /// Healthy.
    Ok,
    /// Needs attention.
    Attention,
    /// Broken.
    Broken,
    /// Missing.
    Absent,
    /// Unknown.
    Unknown,
}

/// The look of a part.
pub(crate) fn shape_look(part: &Part) -> Look {
    match (part.presence, part.health) {
        (Drawn::Absent, _) => Look::Absent,
        (Drawn::NotShown, _) | (_, Health::Unknown) => Look::Unknown,
        (_, Health::Broken) => Look::Broken,
        (_, Health::Look) => Look::Attention,
        (_, Health::Ok) => Look::Ok,
    }
}
