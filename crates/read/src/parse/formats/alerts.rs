//! Alerts of Prometheus: a list of labels, the JSON of Alertmanager, or a chat message.
//!
//! ```text
//! [FIRING:1] KubePodCrashLooping
//! Labels:
//!  - namespace = shop
//!  - pod = cart-65fbb986f8-c86mp
//! ```

mod fields;
mod json;
mod text;

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::span::Seen;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part};

pub(crate) const FORMAT: Alerts = Alerts;
/// The resource of such a block.
pub const ALERTS: &str = "alerts";

pub(crate) struct Alerts;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alert {
    pub name: Seen<String>,
    pub namespace: Option<Seen<String>>,
    pub object: Option<(Kind, Seen<String>)>,
    pub description: Option<Seen<String>>,
    pub is_firing: bool,
}

impl Format for Alerts {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        // The log of a receiver is a history of alerts.
        text::begins(look) || (context.typed.command.verb != "logs" && json::begins(look))
    }

    fn open(&self, look: Lookahead<'_>, _context: &Context) -> Opened {
        Opened::Lines(if json::begins(look) { Box::<json::Document>::default() } else { Box::<text::Message>::default() })
    }
}

/// Its format is that of any program's free text, so that shared forms reduce it.
fn part(n: u32) -> Part {
    Part { resource: Some(ALERTS.to_owned()), ..Part::new("log", n, phrase!("{n} ‹alert|alerts›", "{n} 条告警", n = n)) }
}
