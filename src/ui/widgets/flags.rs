//! The flags of a component, each of which unfolds to its meaning.

use porthole_base::visible::reveal_for_page;
use porthole_explain::explanation::{FlagNote, Verdict};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::inspector::strings as details;
use crate::ui::shell::strings as page;
use crate::ui::widgets::evidence::evidence_line;
use crate::ui::widgets::prose::prose;

pub(crate) fn flags(app: &App, flags: &[FlagNote]) -> Html {
    html! {
        <section class="flags">
            <h3>{ app.t(details::FLAGS) }<span class="count">{ flags.len() }</span></h3>
            { for flags.iter().map(|flag| flag_entry(app, flag)) }
        </section>
    }
}

fn flag_entry(app: &App, flag: &FlagNote) -> Html {
    let verdict = match flag.verdict {
        Verdict::Bad => Some(("is-broken", Glyph::Broken, details::BAD)),
        Verdict::Notable => Some(("is-look", Glyph::Look, details::NOTABLE)),
        Verdict::Good => Some(("is-ok", Glyph::Ok, details::GOOD)),
        Verdict::Plain => None,
    };
    let value = match (flag.evidence.is_some(), flag.value.is_empty()) {
        (false, _) => format!(" {}", app.t(details::NOT_SET)),
        (true, true) => String::new(),
        (true, false) => format!("{}{}", if flag.field { app.t(page::COLON) } else { "=" }, reveal_for_page(&flag.value)),
    };
    html! {
        <details class="flag" key={flag.flag.clone()}>
            <summary>
                <code>{ if flag.field { "" } else { "--" } }{ reveal_for_page(&flag.flag) }<span class="flag-value">{ value }</span></code>
                if let Some((class, glyph, text)) = verdict { <span class={classes!("tag", class)}>{ icon(glyph) }{ app.t(text) }</span> }
            </summary>
            <p>{ prose(&app.p(&flag.meaning)) }</p>
            if let Some(remark) = &flag.remark { <p class="flag-remark">{ prose(&app.p(remark)) }</p> }
            if let Some(default) = &flag.default { <p class="soft">{ app.t(details::DEFAULT) }{ app.t(page::COLON) }<code>{ default }</code></p> }
            if let Some(evidence) = &flag.evidence { { evidence_line(app, evidence, false) } }
        </details>
    }
}
