//! Chips and node headings for the board of a class. Its large text leaves them narrow, and a class cannot hover over a shortened
//! caption, so a caption that does not fit continues on a second line.

use porthole_base::i18n::Lang;
use porthole_base::width::is_wide;
use porthole_export::captions::{caption_text, remark_texts};
use porthole_export::svg::chip::{INDENT, fit, fit_name, fitting};
use porthole_export::svg::parts;
use porthole_export::svg::shapes::text;
use porthole_export::svg::tree::{Svg, svg};
use porthole_layout::diagram::chips::{HIGH, SMALL, heading_rect};
use porthole_layout::geometry::Rect;
use porthole_layout::measure::{BOLD, ems};
use porthole_layout::scene::{Content, Drawn, Part, Scene, Texts};
use porthole_model::part::PartId;

/// The distance between two baselines.
const PITCH: f32 = 13.0;

/// A line of text with its CSS class.
type Line = (&'static str, String);

/// Like [`parts::content`], but wraps the captions that it would shorten.
pub(crate) fn content(scene: &Scene, part: &Part, lang: Lang) -> Svg {
    let Some((area, lines)) = text_area(part).and_then(|area| Some((area, wrapped_lines(part, area, lang)?))) else {
        return parts::content(scene, part, lang);
    };
    let mut frame = part.clone();
    if let Some(texts) = frame.content.texts_mut() {
        *texts = Texts { fold: texts.fold, ..Texts::default() };
    }
    let top = area.center().y - (lines.len() as f32 - 1.0) * PITCH / 2.0 + 4.5;
    let lines = lines.into_iter().enumerate().map(|(at, (class, words))| text(class, area.x, top + at as f32 * PITCH, words));
    svg![parts::content(scene, &frame, lang), lines.collect::<Svg>()]
}

/// The room for text beside the icon of a chip or a node; `None` for other parts.
fn text_area(part: &Part) -> Option<Rect> {
    let r = part.rect;
    match part.content {
        Content::Chip(_) if part.cells.is_none() && r.h > 2.0 * PITCH => {
            let has_sign = part.presence == Drawn::Inferred || part.is_fold();
            let margin = if has_sign { 22.0 } else { 6.0 };
            Some(Rect { x: r.x + INDENT, w: r.w - INDENT - margin, ..r })
        }
        Content::Band(_) if matches!(part.id, PartId::Node(_)) => {
            let heading = heading_rect(part);
            Some(Rect { x: heading.x + 21.0, y: r.y, w: heading.w - 21.0, h: HIGH })
        }
        _ => None,
    }
}

/// The lines of a part; `None` if nothing has to be wrapped.
fn wrapped_lines(part: &Part, area: Rect, lang: Lang) -> Option<Vec<Line>> {
    let texts = part.texts()?;
    let title = caption_text(&texts.name, lang);
    let details = if area.h >= HIGH { remark_texts(texts, lang) } else { Vec::new() };
    let (class, size) = if part.id == PartId::NotShown { ("dg-detail", SMALL) } else { ("dg-title", BOLD) };
    let short = fit_name(&title, area.w, size);
    let title_fits = title.ends_with(short.as_str());
    if title_fits && details.first().is_none_or(|it| ems(it) * SMALL <= area.w) {
        return None;
    }
    let titles = if title_fits { vec![short] } else { two_lines(&title, area.w, size) };
    let below = match (fitting(&details, area.w), details.first()) {
        (Some(whole), _) => vec![whole],
        (None, Some(first)) if titles.len() == 1 => two_lines(first, area.w, SMALL),
        // One line is left. The status comes before the number of restarts.
        (None, Some(first)) => vec![fit(first.split(" · ").next().unwrap_or_default(), area.w, SMALL)],
        (None, None) => Vec::new(),
    };
    Some(titles.into_iter().map(|it| (class, it)).chain(below.into_iter().map(|it| ("dg-detail", it))).collect())
}

/// Breaks a text into two lines of `room` pixels, between words if that fits. Only the second line is ever shortened.
fn two_lines(words: &str, room: f32, size: f32) -> Vec<String> {
    let fits = |it: &str| ems(it) * size <= room;
    let splits = words.char_indices().skip(1).filter_map(|(at, _)| words.split_at_checked(at));
    let splits: Vec<(&str, &str)> = splits.take_while(|(head, _)| fits(head.trim_end())).collect();
    let ends_word = |head: &str| head.ends_with(|c: char| matches!(c, ' ' | '-' | '.' | '/') || is_wide(c));
    let between_words = splits.iter().rev().find(|(head, tail)| ends_word(head) && fits(tail));
    let Some((head, tail)) = between_words.or(splits.last()) else { return vec![fit(words, room, size)] };
    vec![head.trim_end_matches([' ', '·']).to_owned(), fit(tail.trim_start_matches([' ', '·']), room, size)]
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The room for text in a chip of one of three nodes, on a projector of 1280 pixels.
    const ROOM: f32 = 135.0;

    #[test]
    fn a_long_caption_breaks_between_its_words() {
        assert_eq!(two_lines("kube-controller-manager", ROOM, BOLD), ["kube-controller-", "manager"]);
        assert_eq!(two_lines("CrashLoopBackOff · 65,301 restarts", ROOM, SMALL), ["CrashLoopBackOff", "65,301 restarts"]);
        assert_eq!(two_lines("expected here, not in the list", ROOM, SMALL).join(" "), "expected here, not in the list");
    }

    #[test]
    fn a_long_word_breaks_anywhere_and_no_line_is_too_wide() {
        assert_eq!(two_lines("CreateContainerConfigError", ROOM, SMALL).concat(), "CreateContainerConfigError");
        for words in ["x".repeat(200), "长".repeat(200)] {
            assert!(two_lines(&words, ROOM, SMALL).iter().all(|it| ems(it) * SMALL <= ROOM));
        }
    }
}
