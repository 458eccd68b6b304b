//! Effects of what-if: runs the clock and scrolls to the current moment.

use gloo_timers::callback::Interval;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::ids::WHATIF_NOW;
use crate::ui::state::msg::Msg;
use crate::ui::whatif::state::{WhatIfMsg, begun};
use crate::ui::widgets::scroll::{page_scrolls, scroll_near};

/// The duration of a tick, slow enough to read each moment.
const TICK_MS: u32 = 300;

/// Scrolls the current moment into view, unless that would scroll the whole page and hide the diagram.
#[hook]
pub(crate) fn use_moment_in_view(app: &App) {
    let begun = app.state.whatif.as_ref().zip(app.state.course()).map(|(it, course)| begun(&course, it.at));
    use_effect_with(begun, |begun| {
        if begun.is_some() && !page_scrolls() {
            scroll_near(WHATIF_NOW);
        }
    });
}

/// Sends ticks while the clock is running.
#[hook]
pub(crate) fn use_clock(app: &App) {
    let dispatcher = app.dispatcher.clone();
    use_effect_with(app.state.whatif.as_ref().is_some_and(|it| it.runs), move |runs| {
        let ticking = runs.then(|| Interval::new(TICK_MS, move || dispatcher.dispatch(Msg::WhatIf(WhatIfMsg::Tick))));
        move || drop(ticking)
    });
}
