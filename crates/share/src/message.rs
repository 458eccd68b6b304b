//! Finds a link inside a chat message or a mail, which may have wrapped, quoted or escaped it.

mod escapes;

use porthole_read::ingest::link_format::MARK;
use porthole_read::ingest::link_format::wrapped::{DRILL, declared_length};
use porthole_session::preview::{Output, begins_like_output, declares_objects};

use self::escapes::ESCAPES;

const IN_LINK: &str = "#d=";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoundLink {
    /// `1d.…`; it may be truncated.
    pub payload: String,
    /// What follows the payload: `&v=lesson&l=en`.
    pub(crate) route: String,
    /// The text without the link, if that has kubectl output or a manifest. The link is then only offered.
    pub output: Option<String>,
}

impl FoundLink {
    fn is_whole(&self) -> bool {
        declared_length(&self.payload) == Some(self.payload.len())
    }

    pub fn fragment(&self) -> String {
        format!("{IN_LINK}{}{}", self.payload, self.route)
    }
}

/// The first link in a text. If that is not whole, the escapes of mail filters and chats are undone, one after the other.
pub fn find_link(text: &str) -> Option<FoundLink> {
    let mut best = find_unescaped(text);
    let has_mark = [MARK, DRILL].iter().any(|mark| text.contains(&format!("{mark}.")) || text.contains(&format!("{mark}%2E")));
    if !has_mark {
        return best;
    }
    let mut plain = text.to_owned();
    for unescape in ESCAPES {
        if best.as_ref().is_some_and(FoundLink::is_whole) {
            break;
        }
        plain = unescape(&plain);
        let Some(found) = find_unescaped(&plain) else { continue };
        if best.as_ref().is_none_or(|best| found.payload.len() > best.payload.len()) {
            // The output beside the link was not escaped, so it must stay as it is.
            best = Some(FoundLink { output: found.output.map(|_| text.to_owned()), ..found });
        }
    }
    best
}

fn find_unescaped(text: &str) -> Option<FoundLink> {
    let mut splits = text.match_indices(IN_LINK).filter_map(|(at, _)| text.get(..at).zip(text.get(at + IN_LINK.len()..)));
    let (before, link) = splits.find(|(_, link)| matches!(link.as_bytes(), [b'1'..=b'9', b'a'..=b'z', b'.', ..]))?;
    let is_of_payload = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let length = declared_length(&joined(link, is_of_payload, |start| start.len() > 16).0)?;
    let (payload, rest) = joined(link, is_of_payload, |payload| payload.len() == length);
    let (mut route, mut after) = (String::new(), rest);
    if rest.trim_start_matches(is_gap).starts_with('&') {
        // The language is the last part of a route.
        let is_of_route = |c: char| c.is_ascii_alphanumeric() || "&=;,/%-_.~:".contains(c);
        let is_whole = |route: &str| ["&l=en", "&l=zh", ";l=en", ";l=zh"].iter().any(|end| route.ends_with(end));
        (route, after) = joined(rest, is_of_route, is_whole);
    }
    let other_text = [before, after].concat();
    let has_input = begins_like_output(other_text.as_bytes(), Output::Message) || declares_objects(other_text.as_bytes());
    let output = has_input.then_some(other_text);
    Some(FoundLink { payload, route: route.replace("&amp;", "&").trim_end_matches(['.', ',']).to_owned(), output })
}

/// A line break inside a link, with the quotation mark of a mail.
fn is_gap(c: char) -> bool {
    c.is_whitespace() || c == '>'
}

/// Joins characters across gaps until they are whole, and returns them with the rest. If they never are, only up to the first gap.
fn joined(text: &str, belongs: impl Fn(char) -> bool, is_whole: impl Fn(&str) -> bool) -> (String, &str) {
    let (mut part, mut rest) = (String::new(), text.chars());
    while let Some(c) = rest.find(|c| !is_gap(*c)).filter(|c| belongs(*c)) {
        part.push(c);
        if is_whole(&part) {
            return (part, rest.as_str());
        }
    }
    (text.chars().take_while(|c| belongs(*c)).collect(), text.trim_start_matches(belongs))
}
