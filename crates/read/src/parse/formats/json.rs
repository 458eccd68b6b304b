//! Objects in JSON: `kubectl get -o json`, dumps, output of jq.
//!
//! ```text
//! {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web-1"}, …}
//! ```

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened};
use crate::parse::log::shapes::json::is_json_log;
use crate::parse::objects::json_lines::JsonLines;
use crate::parse::objects::json_text::JsonText;

pub(crate) const FORMAT: Json = Json;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Json;

/// How many lines ahead are checked for quoting and colours.
const LOOKAHEAD: usize = 16;

impl Format for Json {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        let text = look.text(0).trim();
        let Some(rest) = text.strip_prefix(['{', '[']) else { return false };
        let next = if rest.trim().is_empty() { look.text(1).trim() } else { rest.trim_start() };
        let map = text.starts_with('{') && next.starts_with(['"', '}', '{']);
        let list = text.starts_with('[') && next.starts_with(['{', ']']);
        (map || list) && !is_json_log(text) && context.asked.verb != "logs"
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        if look.cleaned(LOOKAHEAD) {
            return Opened::Lines(Box::new(JsonLines::new(context)));
        }
        Opened::Text(Box::new(JsonText::new(context)))
    }
}
