//! Accessible names of parts, and the text for their health and presence.

use porthole_base::i18n::{Lang, Text};
use porthole_base::strings::truncate;
use porthole_base::visible::reveal_for_page;
use porthole_base::{phrase, text};
use porthole_layout::measure::SHOWN_CHARS;
use porthole_layout::scene::{Caption, Content, Drawn, Fold, Health, Part, Scene};
use porthole_model::part::PartId;

use crate::captions::{caption_text, quorum, title_text};
use crate::edge_purposes::node_of;

/// The accessible name of a part: its visible text, then its node and its state.
///
/// Voice control users say what they see, so the visible text comes first.
pub fn label(scene: &Scene, part: &Part, lang: Lang) -> String {
    let (mut pieces, unseen): (Vec<Caption>, Vec<Caption>) = part.remarks().into_iter().partition(|it| *it != Caption::PlacedByCounting);
    pieces.extend(part.fold().map(Fold::caption));
    let title = part.title().map(|caption| title(&caption, lang));
    // A long name is drawn truncated. The visible form comes first, and the full name follows.
    let whole = title.clone().filter(|it| it.chars().count() > SHOWN_CHARS && matches!(part.content, Content::Note(_)));
    let title = title.map(|it| if whole.is_some() { truncate(&it, SHOWN_CHARS) } else { it });
    let details = pieces.iter().map(|it| caption_text(it, lang)).collect::<Vec<_>>().join(match part.content {
        Content::Note(_) | Content::Chip(_) | Content::Band(_) | Content::Mark(_) | Content::Card(..) => " · ",
        _ => " ",
    });
    let mut pieces: Vec<String> = title.into_iter().chain((!details.is_empty()).then_some(details)).collect();
    pieces.extend(whole);
    pieces
        .extend(part.letter.map(|letter| phrase!("incident {letter}", "故障 {letter}", letter = letter.to_string()).get(lang).to_owned()));
    pieces.extend(unseen.iter().map(|it| caption_text(it, lang)));
    if matches!(part.content, Content::Mark(_)) {
        let lane = part.parent.and_then(|at| scene.parts.get(at)).map(|lane| title_text(lane, lang));
        pieces.extend(lane);
        pieces.push(grade(part.health).get(lang).to_owned());
        return pieces.join(", ");
    }
    if let Some(node) = node_of(scene, part).filter(|_| !matches!(part.content, Content::Lane { .. })) {
        let node = reveal_for_page(node);
        let on = match lang {
            Lang::En => format!("on {node}"),
            Lang::Zh => format!("在 {node} 上"),
        };
        pieces.push(on);
    }
    if let Some(presence) = presence(part.presence) {
        pieces.push(presence.get(lang).to_owned());
    }
    // An area around other parts has no state of its own.
    // Nor has an object that the map knows only from its spec.
    let is_declared = (part.is_card() || part.frame().is_some()) && part.health == Health::Unknown && part.cells.is_none();
    if part.presence != Drawn::NotShown && !is_declared && (!part.is_band() || part.is_tile() || matches!(part.id, PartId::Node(_))) {
        pieces.push(health(part.health).get(lang).to_owned());
    }
    pieces.join(", ")
}

/// A title as text. For the etcd ring, this includes both of its lines and whether the quorum holds.
fn title(caption: &Caption, lang: Lang) -> String {
    let Caption::Quorum(numbers) = caption else { return caption_text(caption, lang) };
    let (lives, allows) = quorum(*numbers);
    // Without a majority, the next caption says so.
    let majority = numbers.has_majority().then(|| text!("quorum holds", "满足法定人数").get(lang));
    [lives.get(lang), allows.get(lang)].into_iter().chain(majority).collect::<Vec<_>>().join(" ")
}

pub fn health(health: Health) -> Text {
    match health {
        Health::Ok => text!("healthy", "正常"),
        Health::Unknown => text!("state unknown", "状态未知"),
        Health::Look => text!("warning", "警告"),
        Health::Broken => text!("broken", "故障"),
    }
}

/// The severity of a timeline event.
pub(crate) fn grade(health: Health) -> Text {
    match health {
        Health::Ok | Health::Unknown => text!("normal", "正常过程"),
        Health::Look => text!("warning", "警告"),
        Health::Broken => text!("failure", "故障"),
    }
}

/// The text for a part's presence; `None` if the input shows the part.
pub(crate) fn presence(drawn: Drawn) -> Option<Text> {
    match drawn {
        Drawn::Seen => None,
        Drawn::Inferred => Some(text!("inferred", "推断")),
        Drawn::Absent => Some(text!("expected, absent", "缺失（本应存在）")),
        Drawn::NotShown => Some(text!("not shown", "未展示")),
    }
}
