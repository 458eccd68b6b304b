//! The notice that the input contains secrets: how many of each kind, and where.

use porthole_base::i18n::Phrase;
use porthole_diagnose::result::diagnosis::Limit;
use porthole_redact::hit::{Tally, totals};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::shell::strings as page;
use crate::ui::sources::secret_strings;
use crate::ui::state::msg::Msg;

/// Maximum number of sources whose lines are listed.
const MAX_SOURCES: usize = 12;

/// The notice; nothing if there are no secrets or the user has acknowledged them.
pub(crate) fn secrets_card(app: &App) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let found = &app.state.secrets;
    let count = count(found);
    // Manifests are expected to have Secrets.
    if count <= app.state.secrets_known || analysis.summary.diagnosis.limit == Some(Limit::OnlyManifests) {
        return Html::default();
    }
    let holding = found.iter().zip(0..).filter(|(found, _)| usable_secrets(found).next().is_some()).take(MAX_SOURCES);
    let named = |index: u32| analysis.summary.sources.get(index as usize).map_or("", |it| it.name.as_str());
    html! {
        <section class="answers" aria-label={app.t(secret_strings::HEADING)} role="status">
            <h3>{ icon(Glyph::Lock) }{ " " }{ app.p(&secret_strings::found(count)) }</h3>
            <p>{ app.p(&kinds(found)) }</p>
            <p class="soft">{ app.t(secret_strings::MASKED) }</p>
            <details>
                <summary>{ app.t(secret_strings::WHERE) }</summary>
                { for holding.map(|(found, index)| lines(app, index, named(index), found)) }
            </details>
            <button type="button" class="button is-quiet" onclick={app.on(Msg::SecretsKnown(count))}>{ app.t(secret_strings::KNOWN) }</button>
        </section>
    }
}

/// The secrets that an attacker could use. The others are masked without a notice.
#[expect(clippy::ptr_arg, reason = "passed to `flat_map`, which yields `&Vec`")]
fn usable_secrets(found: &Vec<Tally>) -> impl Iterator<Item = &Tally> {
    found.iter().filter(|it| it.kind.grave())
}

fn count(found: &[Vec<Tally>]) -> u32 {
    found.iter().flat_map(usable_secrets).map(|it| it.count).sum()
}

/// `2 passwords, 1 token`.
fn kinds(found: &[Vec<Tally>]) -> Phrase {
    let words: Vec<Phrase> = totals(found.iter().flat_map(usable_secrets)).iter().map(|(kind, count)| kind.count_phrase(*count)).collect();
    let joined = |part: fn(&Phrase) -> &str, comma: &str| words.iter().map(part).collect::<Vec<_>>().join(comma);
    Phrase { en: joined(|it| &it.en, ", "), zh: joined(|it| &it.zh, "、") }
}

/// The line numbers of one source's secrets, each of which opens the text.
fn lines(app: &App, index: u32, name: &str, found: &Vec<Tally>) -> Html {
    let mut lines: Vec<u32> = usable_secrets(found).flat_map(|it| it.lines.iter().copied()).collect();
    lines.sort_unstable();
    lines.dedup();
    let to = |line: &u32| {
        html! { <><button type="button" class="link-button" onclick={app.on(Msg::Open(index, Some((*line, *line))))}>{ line }</button>{ " " }</> }
    };
    html! { <p class="soft">{ name }{ app.t(page::COLON) }{ for lines.iter().map(to) }</p> }
}
