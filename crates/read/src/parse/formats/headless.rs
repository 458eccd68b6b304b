//! Rows without a header, from `--no-headers`, `grep` or a short scroll-back, recognised by their values.

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened};

pub(crate) const FORMAT: Headless = Headless;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Headless;

impl Format for Headless {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        context.asked.may_show_kubectl() && crate::parse::table::headless::is_headless_table(look, context)
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        crate::parse::table::headless::open_headless(look, context)
    }
}
