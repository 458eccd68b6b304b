//! Says that reading stopped at a limit, so that a partial result is not taken for a complete one.

use porthole_session::report::{SourceReport, stop_notices};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::widgets::prose::prose;

/// A notice for each limit that was reached. It goes above the verdict.
pub(crate) fn stop_notice(app: &App, sources: &[SourceReport]) -> Html {
    let notice = |why| html! { <div class="stop-notice" role="alert">{ icon(Glyph::Look) }<p>{ prose(&app.p(why)) }</p></div> };
    html! { { for stop_notices(sources).map(notice) } }
}
