//! Estimates the width of a text from its characters, because the core has no fonts. Estimates are generous, so that the text fits in any
//! common sans-serif font. For captions whose text is chosen by the painter, a fixed width is reserved, and a test checks it against that
//! text.

use porthole_base::strings::truncate;
use porthole_base::width::is_wide;
use porthole_model::moment::MomentKind;
use porthole_model::products;
use porthole_model::records::record;

use crate::scene::{Caption, Fineness};

/// Maximum characters of a name; longer ones are cut and shown in full on request.
pub const SHOWN_CHARS: usize = 34;
/// Maximum characters of an incident's headline in the timeline.
pub const SIGN_CHARS: usize = 64;
/// Font size of a card's details.
pub const DETAIL: f32 = 11.5;
/// Height of a card with one line.
pub const ONE_LINE_CARD: f32 = 36.0;
/// Factor for the width of bold titles.
pub const HEAVY: f32 = 1.13;
/// The width of a title's em, at a font size of 13.
pub const BOLD: f32 = 13.0 * HEAVY;

/// Width of a proportional text in units of its font size.
pub fn ems(text: &str) -> f32 {
    text.chars().map(letter).sum()
}

fn letter(c: char) -> f32 {
    match c {
        'i' | 'j' | 'l' | '.' | ',' | ':' | ';' | '\'' | '|' | '!' | '·' => 0.31,
        ' ' => 0.34,
        's' | 'c' | 'z' => 0.55,
        'f' | 't' | 'r' | '-' | '(' | ')' | '/' => 0.41,
        'm' | 'w' | 'M' | 'W' | '@' | '%' => 0.94,
        'A'..='Z' | '&' | '_' => 0.71,
        c if is_wide(c) => 1.03,
        _ => 0.61,
    }
}

/// Width of a monospaced text in units of its font size.
pub(crate) fn mono_ems(text: &str) -> f32 {
    text.chars().map(|c| if is_wide(c) { 1.03 } else { 0.61 }).sum()
}

/// `text`, cut to a width in units of its font size.
pub fn truncate_to_width(text: &str, room: f32) -> String {
    let mut used = 0.0;
    let fits = text.chars().take_while(|c| {
        used += letter(*c);
        used <= room
    });
    let fits = fits.count();
    truncate(text, if fits < text.chars().count() { fits } else { usize::MAX })
}

/// Wraps a text to lines of this width, in units of the font size. Chinese may break between any two characters.
pub fn wrap(text: &str, room: f32) -> Vec<String> {
    let mut lines = vec![String::new()];
    let mut used = 0.0;
    for word in text.split_inclusive(|c: char| c == ' ' || is_wide(c)) {
        let width = ems(word);
        if used > 0.0 && used + width > room {
            lines.push(String::new());
            used = 0.0;
        }
        used += width;
        if let Some(line) = lines.last_mut() {
            line.push_str(word);
        }
    }
    lines
}

/// Width of the wider of the quorum's two lines.
pub fn quorum_ems() -> f32 {
    19.0
}

/// Width of a caption in units of its font size, in whichever language is wider.
pub fn caption_ems(caption: &Caption) -> f32 {
    let shown = |text: &str| mono_ems(&truncate(text, SHOWN_CHARS));
    match caption {
        Caption::Name(name) | Caption::Verbatim(name) => shown(name),
        Caption::Product(id) => ems(&truncate(products::name(id), SHOWN_CHARS)),
        Caption::Restarts(count, last) => digits(*count) + 4.8 + last.map_or(0.0, |_| 8.0),
        Caption::StatusRestarts(status, count) => ems(status) + digits(*count) + 6.0,
        Caption::ReadyOf(ready, total) => digits(u64::from(*ready)) + digits(u64::from(*total)) + 5.6,
        Caption::Component(id) => record(id).map_or(0.0, |record| ems(record.label.en()).max(ems(record.label.zh()))),
        Caption::JoinedByName => 17.0,
        Caption::Section(_) => 16.0,
        Caption::NodeLine { ip, roles, version } => {
            ip.as_deref().map_or(0.0, |it| ems(it) + 1.13) + ems(roles) + version.as_deref().map_or(0.0, |it| ems(it) + 1.13)
        }
        Caption::Quorum(_) => quorum_ems(),
        Caption::ExpectedAbsent => 16.0,
        Caption::NamespaceNotPasted => 20.0,
        Caption::PlacedByCounting => 18.0,
        Caption::EndpointKind { .. } => 15.2,
        Caption::Refused => 4.6,
        Caption::Words(text) | Caption::Reference { words: text, .. } => ems(&text.en).max(ems(&text.zh)),
        Caption::Port(ports) => ems(ports) + letter(':'),
        Caption::More(n) => digits(u64::from(*n)) + 4.0,
        Caption::OnlyNamespaces(names) => names.iter().map(|it| ems(it) + 1.0).sum::<f32>() + 56.0,
        Caption::NotPasted(kind) => ems(kind.plural()) + 30.5,
        Caption::NodesReady(all, ready) => number(*all) + ready.map_or(0.0, |it| number(it) + 4.9) + 3.6,
        Caption::NoValue(_) => 10.6,
        Caption::PodsReady(ready, all) => number(*ready) + number(*all) + 9.4,
        Caption::CpuRequests(percent) => number(*percent) + 8.6,
        Caption::MemoryRequests(percent) => number(*percent) + 10.6,
        Caption::PodsOf(count, most) => number(*count) + number(*most) + 3.5,
        Caption::Happened(what) => happened_ems(what),
        Caption::Times(count) => digits(*count) + 2.0,
        Caption::Ago(_) => 10.0,
        Caption::Between(..) => 22.0,
        Caption::Clock(_, Fineness::Day) => 6.5,
        Caption::Clock(..) => 5.0,
        Caption::TimeAxis { .. } => 88.0,
        Caption::FirstSign { headline, .. } => ems(&truncate(&headline.en, SIGN_CHARS)).max(ems(&truncate(&headline.zh, SIGN_CHARS))) + 8.0,
        Caption::NamespaceNotTold => 14.5,
        Caption::Workloads(n) => digits(u64::from(*n)) + 6.8,
        Caption::Completed(done, all) => digits(u64::from(*done)) + digits(u64::from(*all)) + 7.2,
        Caption::ScaledToZero => 7.6,
        Caption::NodePort(ports) => ems(ports) + 10.6,
        Caption::Talks { port, .. } => ems(port) + 72.0,
    }
}

fn happened_ems(what: &MomentKind) -> f32 {
    let names: &[&String] = match what {
        MomentKind::Event(a) | MomentKind::Started(a) | MomentKind::Changed(a) | MomentKind::Log(a) => &[a],
        MomentKind::Ended(a, b) | MomentKind::Condition(a, b) => &[a, b],
        MomentKind::Created | MomentKind::Deleted | MomentKind::Restarted | MomentKind::Renewed => &[],
    };
    names.iter().map(|it| ems(it)).sum::<f32>() + 18.0
}

fn number(n: u32) -> f32 {
    digits(u64::from(n))
}

/// Number of characters of a number with thousands separators.
fn digits(number: u64) -> f32 {
    let digits = number.checked_ilog10().unwrap_or(0) + 1;
    digits as f32 * 0.61 + ((digits - 1) / 3) as f32 * 0.31
}
