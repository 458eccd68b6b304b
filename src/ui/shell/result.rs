//! The result: one column with the findings, the lesson or what-if, which the inspector covers; beside it the stage.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::view::findings;
use crate::ui::inspector::view::details;
use crate::ui::lesson::class_strings::BACK_TO_CLASS;
use crate::ui::lesson::journey::JourneyScreen;
use crate::ui::lesson::view::lesson;
use crate::ui::logs::view::log_panel;
use crate::ui::shell::full_screen::use_full_screen;
use crate::ui::shell::handout::want_proofs;
use crate::ui::shell::stage::stage;
use crate::ui::shell::stage_bar::stage_bar;
use crate::ui::shell::strings as page;
use crate::ui::sources::drawer::drawer;
use crate::ui::state::msg::Msg;
use crate::ui::state::view::View;
use crate::ui::whatif::state::WhatIfMsg;
use crate::ui::whatif::view::whatif;
use crate::ui::widgets::focus::{use_inspector_focus, use_returning_focus};

pub(crate) fn result_screen(app: &App) -> Html {
    if app.state.has_drawn() {
        want_proofs(app);
    }
    if let Some(subject) = app.state.journey {
        return html! { <div key={subject.title().en()} class="result whatif-view">{ way_back(app) }<JourneyScreen app={app.clone()} {subject} />{ details(app) }</div> };
    }
    let (mode, column) = match (&app.state.whatif, app.state.view) {
        (Some(it), _) => (Some("whatif-view"), whatif(app, it)),
        (None, View::Lesson) => (Some("lesson-view"), lesson(app)),
        (None, _) => (None, findings(app)),
    };
    // In what-if, selecting a part offers its failures instead of opening the inspector. A class explains the part itself.
    let inspects = app.state.class.is_none() && (app.state.whatif.is_none() || app.state.reference.is_some());
    html! {
        <div key="result" class={classes!("result", mode)}>
            if mode.is_some() && !app.state.is_homework() { { way_back(app) } }
            { column }
            <StageFrame app={app.clone()} />
            if inspects { { details(app) } }
        </div>
    }
}

/// Leaves the lesson and what-if.
fn way_back(app: &App) -> Html {
    let leaving = app.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if leaving.state.journey.is_some() {
            return leaving.send(Msg::Journey(None));
        }
        leaving.send(Msg::WhatIf(WhatIfMsg::End));
        leaving.send(Msg::Select(None));
        if leaving.state.view == View::Lesson {
            leaving.send(Msg::View(View::Architecture));
        }
    });
    let label = app.t(if app.state.is_class_paused() && app.state.journey.is_none() { BACK_TO_CLASS } else { page::BACK });
    html! {
        <nav class="way-back" aria-label={label}>
            <button type="button" class="button is-quiet" {onclick}>{ icon(Glyph::Back) }{ label }</button>
        </nav>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct StageFrameProps {
    app: App,
}

/// The stage with its bar and the drawer. It owns the full-screen state.
#[component]
fn StageFrame(props: &StageFrameProps) -> Html {
    let app = &props.app;
    let (full, switch) = use_full_screen();
    use_inspector_focus(app.state.explanation().is_some());
    use_returning_focus(app.state.drawer.is_some() || app.state.log.is_some() || app.state.received.is_log_open);
    html! {
        <main class={classes!("stage", full.then_some("is-full"))} id="main" tabindex="-1">
            <h1 class="sr-only">{ app.t(page::RESULT) }</h1>
            { stage_bar(app, full, switch) }
            <div class="stage-view">{ stage(app) }</div>
            if app.state.drawer.is_some() { { drawer(app) } } else { { log_panel(app) } }
        </main>
    }
}
