//! klog and glog: `E1123 20:54:37.003297   10174 file.go:265] message`.

use memchr::memmem;

use crate::parse::log::clock::matches_pattern;
use crate::parse::log::level::level_of_letter;
use crate::parse::log::line::{Body, Line};
use crate::parse::log::shapes::note;
use crate::parse::record::Level;

/// Date, time and the dot before the fraction, without the letter in front.
const HEAD: &str = "9999 99:99:99.";
/// Maximum length of the header.
const MAX_HEADER_LEN: usize = 160;

/// Parses such a line.
pub(crate) fn read<'a>(text: &'a str, line: &mut Line<'a>) -> bool {
    let (Some(first), Some(after)) = (text.as_bytes().first(), text.get(1..)) else { return false };
    if !matches_pattern(after, HEAD) {
        return false;
    }
    note(line, 2, level_of_letter(*first).unwrap_or_default(), text);
    line.body = Body::Klog;
    true
}

/// Parses a line whose first letter was not copied.
pub(crate) fn read_headless<'a>(text: &'a str, line: &mut Line<'a>) -> bool {
    if !matches_pattern(text, HEAD) || split_klog(text).is_none() {
        return false;
    }
    note(line, 2, Level::Unknown, text);
    line.body = Body::Klog;
    true
}

/// The source file with its line, and the message.
pub(crate) fn split_klog(text: &str) -> Option<(&str, &str)> {
    let near = text.as_bytes().get(..text.len().min(MAX_HEADER_LEN))?;
    let end = memmem::find(near, b"] ")?;
    let caller = text.get(..end)?.rsplit(' ').next()?;
    Some((caller, text.get(end + 2..)?))
}
