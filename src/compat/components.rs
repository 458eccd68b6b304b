//! The released views that the page no longer has. Most render their successor, so their markup differs from the released one.

#![expect(deprecated, reason = "deprecated views take deprecated types")]

use yew::prelude::*;

use crate::base::i18n::Phrase;
use crate::diagnose::finding::Step;
use crate::diagnose::glance;
use crate::diagnose::unexplained::Unexplained;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::card::{printed_incident, reasons};
use crate::ui::incidents::list::rows_around_open;
use crate::ui::share::export::saves_file;
use crate::ui::share::export_menu::export_panel;
use crate::ui::share::export_strings;
use crate::ui::state::msg::Msg;
use crate::ui::whatif::state::WhatIfMsg;
use crate::ui::whatif::strings as whatif_strings;
use crate::ui::widgets::severity::{severity_class, severity_mark};
use crate::ui::worker::sharing::Sharing;
use crate::whatif::failure::Failure;

/// Whether the window is as narrow as a phone's.
#[deprecated = "use the media query `(max-width: 640px)`"]
pub fn is_narrow() -> bool {
    web_sys::window().and_then(|window| window.match_media("(max-width: 640px)").ok().flatten()).is_some_and(|query| query.matches())
}

/// The controls that take a command's output.
#[deprecated = "use `ui::incidents::reply::reply`"]
pub fn reply(app: &App, step: &Step) -> Html {
    crate::ui::incidents::reply::reply(app, step)
}

/// A button that unfolds the export panel.
#[deprecated = "use `ui::share::export_menu::export_panel`"]
pub fn export_menu(app: &App) -> Html {
    html! {
        <details id="export" class="export">
            <summary id="export-open" class="button is-quiet">{ icon(Glyph::Save) }<span>{ app.t(export_strings::EXPORT) }</span></summary>
            { export_panel(app) }
        </details>
    }
}

/// How much of an incident a card shows.
#[deprecated = "use `reasons` or `printed_incident` in `ui::incidents::card`"]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Telling {
    /// The headline, as a button that opens the incident.
    Headline,
    /// What the verdict leaves out: the reasons, the evidence and further steps.
    Reason,
    /// Everything, for print.
    All,
}

/// The card of the incident at `index` in the report.
#[deprecated = "use `reasons` or `printed_incident` in `ui::incidents::card`"]
pub fn incident_card(app: &App, index: usize, telling: Telling) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let Some(incident) = analysis.brief.diagnosis.incidents.get(index) else { return Html::default() };
    match telling {
        Telling::Headline => html! {
            <article key={index} class={classes!("incident", severity_class(incident.severity))}>
                <h3 class="incident-heading">
                    <button type="button" onclick={app.on(Msg::Incident(Some(index)))}>
                        { severity_mark(app, incident.severity) }
                        <span class="incident-title">{ app.p(&incident.headline) }</span>
                    </button>
                </h3>
            </article>
        },
        Telling::Reason => reasons(app, index, incident),
        Telling::All => printed_incident(app, index, incident),
    }
}

/// The number of sentences that the released verdict showed in each row of the impact.
#[deprecated = "use `ui::incidents::impact::impact_rows` with `Rows::First`"]
pub const SHOWN: usize = 2;

/// The fix for the open incident, if there is a command to run but nothing to say about the impact.
#[deprecated = "use `ui::incidents::verdict::fix`"]
pub fn fix_at_once(app: &App) -> Option<&Phrase> {
    let (_, incident) = app.state.shown_incident()?;
    let analysis = app.state.analysis.as_ref()?;
    let root = analysis.finding(incident.root)?;
    let no_impact = incident.still_works.is_empty() && glance::impact(&analysis.brief.diagnosis, incident).is_empty();
    (no_impact && !app.state.next_steps().is_empty()).then_some(&root.fix)
}

/// The errors that no rule explains.
#[deprecated = "use `ui::incidents::notes::unexplained`"]
pub fn unexplained(app: &App, all: &[Unexplained]) -> Html {
    crate::ui::incidents::notes::unexplained(app, all)
}

/// In what-if mode, a button for each possible failure of the selected part.
#[deprecated = "`ui::whatif::view::whatif` includes these buttons"]
pub fn choices(app: &App) -> Html {
    let Some(whatif) = &app.state.whatif else { return Html::default() };
    let failures = app.state.selected.as_ref().map(Failure::of_part).unwrap_or_default();
    let heading = match failures.first() {
        None => html! { <span>{ app.t(whatif_strings::CHOOSE_MORE) }</span> },
        Some(first) if first.of.is_empty() => html! { <strong>{ app.t(whatif_strings::part(first.what)) }</strong> },
        Some(first) => html! { <strong>{ first.of.clone() }</strong> },
    };
    let button = |failure: &Failure| {
        let pressed = whatif.failures.contains(failure).to_string();
        let label = app.t(whatif_strings::act(failure.what));
        let onclick: Callback<MouseEvent> = app.on(Msg::WhatIf(WhatIfMsg::Toggle(failure.clone())));
        html! { <button type="button" class="button" aria-pressed={pressed} {onclick}>{ label }</button> }
    };
    html! {
        <div class="whatif-choices whatif-buttons" role="group" aria-label={app.t(whatif_strings::THIS)}>
            { heading }
            { for failures.iter().map(button) }
        </div>
    }
}

/// The single points of failure, folded.
#[deprecated = "`ui::whatif::view::whatif` lists them"]
pub fn weak_points(app: &App) -> Html {
    html! {
        if app.state.analysis.as_ref().is_some_and(|it| !it.brief.empty) {
            <details class="fold"><summary>{ app.t(whatif_strings::WEAK) }</summary>{ crate::ui::whatif::view::weak(app) }</details>
        }
    }
}

pub mod board {
    //! A scene as text. The page now projects the diagram itself and has no styles for the `board` classes.

    use yew::prelude::*;

    use crate::export::captions::caption_text;
    use crate::layout::scene::{Drawn, Health, Part, Scene, Shape};
    use crate::model::part::PartId;
    use crate::ui::context::App;
    use crate::ui::icons::{Glyph, icon};
    use crate::ui::lesson::class_strings;

    /// How a part is shown.
    #[deprecated = "use the `class_of` argument of `ui::diagram::still::still`"]
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub struct Looks {
        /// Whether the part is shown at all.
        pub drawn: bool,
        /// Whether the part is highlighted.
        pub lit: bool,
        /// Whether the part fails in a simulation.
        pub lost: bool,
        /// How much of the part's state is revealed.
        pub state: Telling,
    }

    /// How much of a part's state is revealed.
    #[deprecated = "use the `class_of` argument of `ui::diagram::still::still`"]
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Telling {
        /// Nothing.
        #[default]
        Not,
        /// An icon.
        Sign,
        /// An icon and the captions.
        Words,
    }

    /// The parts of a scene as a flat list. Nodes are always listed, and other parts if they are `drawn`.
    #[deprecated = "use `ui::diagram::still::still`"]
    pub fn board(app: &App, scene: &Scene, looks: &dyn Fn(&PartId) -> Looks) -> Html {
        let parts = scene.parts.iter().filter(|part| part.shape != Shape::Note && !part.captions.is_empty());
        let tiles = parts.filter_map(|part| {
            let looks = looks(&part.id);
            (looks.drawn || matches!(part.id, PartId::Node(_))).then(|| tile(app, part, looks))
        });
        html! { <ul class="board plain-list">{ for tiles }</ul> }
    }

    fn tile(app: &App, part: &Part, looks: Looks) -> Html {
        let glyph = match (looks.state, part.presence, part.health) {
            (Telling::Not, ..) => None,
            (_, Drawn::NotShown, _) | (_, _, Health::Unknown) => Some(Glyph::Unknown),
            (_, Drawn::Absent, _) | (_, _, Health::Broken) => Some(Glyph::Broken),
            (_, _, Health::Look) => Some(Glyph::Look),
            _ => Some(Glyph::Ok),
        };
        let captions = part.captions.iter().map(|caption| caption_text(caption, app.lang()));
        let label = match looks.state {
            Telling::Words => captions.collect::<Vec<_>>().join(" · "),
            // The caption of the quorum gauge would give its state away.
            _ if matches!(part.shape, Shape::Gauge { .. }) => app.t(class_strings::ETCD).to_owned(),
            _ => captions.take(1).collect::<String>(),
        };
        html! {
            <li class={classes!("board-tile", looks.lit.then_some("is-lit"), looks.lost.then_some("is-lost"))}>
                { glyph.map(icon).unwrap_or_default() }{ label }
            </li>
        }
    }
}

/// The number of recognised outputs, but at least the number of inputs.
#[deprecated(note = "the page counts files")]
pub fn output_count(app: &App) -> usize {
    let sources = app.state.analysis.iter().flat_map(|it| it.brief.sources.iter());
    let known = sources.flat_map(|it| &it.blocks).filter(|it| it.format != "unknown").count();
    known.max(app.state.inputs.len())
}

/// A callback that downloads all inputs as a `.porthole` file or, with `as_page`, as a self-contained HTML page.
#[deprecated(note = "use the Share dialog, `ui::share::view`")]
pub fn hands_over(app: &App, as_page: bool) -> Callback<MouseEvent> {
    saves_file(app, as_page, Sharing { hide: app.state.hide, ..Sharing::default() })
}

/// The last line of a summary: the link, or advice if it is too long. Empty if the page has no public URL.
#[deprecated = "a summary no longer has a link"]
pub fn summary_link(app: &App, shared: &crate::link::Handover) -> String {
    let (address, opens) = crate::ui::share::address::address(app, shared);
    match (opens, address.len() > crate::link::COMFORTABLE) {
        (false, _) => String::new(),
        (true, true) => app.t(crate::compat::strings::LONG).to_owned(),
        (true, false) => address.to_string(),
    }
}

/// The list without the row of the open incident; nothing for a single incident.
#[deprecated = "the page shows the open incident between the rows"]
pub fn incident_list(app: &App) -> Html {
    let (above, below) = rows_around_open(app);
    html! { <>{ above }{ below }</> }
}
