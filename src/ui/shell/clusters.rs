//! The bar that switches between clusters when the input covers several.

use porthole_base::i18n::Phrase;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::shell::notice_strings;
use crate::ui::state::msg::Msg;

/// The bar; nothing for a single cluster.
pub(crate) fn clusters(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.as_ref().filter(|it| it.summary.clusters.len() > 1) else { return Html::default() };
    let button = |(at, name): (usize, &Phrase)| {
        let shown = at == analysis.summary.shown;
        html! { <button type="button" aria-pressed={shown.to_string()} onclick={app.on(Msg::Cluster(at))}>{ app.p(name) }</button> }
    };
    html! {
        <div class="clusters" role="group" aria-label={app.t(notice_strings::CLUSTERS)}>
            <span>{ icon(Glyph::Look) }{ app.p(&notice_strings::clusters(&analysis.summary.clusters.len())) }</span>
            { for analysis.summary.clusters.iter().enumerate().map(button) }
        </div>
    }
}
