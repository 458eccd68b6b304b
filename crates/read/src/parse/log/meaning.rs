//! What one log line means.

use porthole_catalogue::entries::entry;
use porthole_catalogue::entry::{Entry, Harm};
use porthole_catalogue::schema::Tag;
use porthole_catalogue::{Circumstances, look_up};

use crate::parse::log::line::Line;
use crate::parse::record::{Level, LogOf};

/// The meaning of a line: the signature that rules use, else the catalogue entry.
pub(super) fn signature(text: &str, level: Level, of: &LogOf<'_>) -> Option<&'static str> {
    // If the container is unknown, the pod is usually named after its program.
    let known = look_up(text, Circumstances { program: of.program.or(of.name), reason: None, level });
    // Known noise at level info is not kept.
    let meaning =
        known.meaning.map(|it| it.entry).filter(|it| it.harm != Harm::None || level >= Level::Warning || it.has_tag(Tag::FaultIfChosen));
    Some(known.signal).filter(|it| !it.is_empty()).or_else(|| Some(meaning?.id))
}

/// In `ERROR: Permission denied`, a generic pattern takes the level for the name of a file. The line would then replace the last one that
/// names a real file, so the meaning of the message alone is preferred.
pub(super) fn signature_of_line(text: &str, line: &Line<'_>, level: Level, of: &LogOf<'_>) -> Option<&'static str> {
    let whole = signature(text, level, of)?;
    let follows_colon = text.strip_suffix(line.rest).is_some_and(|prefix| prefix.trim_end().ends_with(':'));
    if follows_colon && entry(whole).is_some_and(Entry::is_generic) {
        return signature(line.rest, level, of).or(Some(whole));
    }
    Some(whole)
}

/// Whether a line is from the help that a program prints after a wrong option: `--port int    The port to…`.
pub(super) fn describes_option(text: &str) -> bool {
    if !text.starts_with('-') {
        return false;
    }
    let option =
        text.split_once("   ").map(|(option, _)| option).filter(|it| it.starts_with("--") || it.starts_with('-') && it.contains(", --"));
    option.is_some_and(|it| it.split(' ').count() <= 3 && !it.contains([':', '=']))
}

/// How often the previous line was repeated, as syslog writes it.
pub(super) fn repeated(text: &str) -> Option<u64> {
    text.strip_prefix("last message repeated ")?.strip_suffix(" times")?.parse().ok()
}

/// The number in the line that stands for ordinary lines in a shared log.
pub(super) fn left_out(text: &str) -> Option<u32> {
    text.strip_prefix("… ")?.strip_suffix(" ordinary lines follow")?.parse().ok()
}
