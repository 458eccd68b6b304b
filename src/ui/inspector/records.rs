//! The tabs of the inspector for events, logs and source lines.

use porthole_base::span::Span;
use porthole_base::visible::reveal_for_page;
use porthole_diagnose::result::incident::Incident;
use porthole_explain::inspection::{EventRow, Excerpt, Tone};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::context::fetch_lines::want_lines;
use crate::ui::inspector::facts::sign;
use crate::ui::inspector::strings as details;
use crate::ui::logs::view::open_log;
use crate::ui::sources::strings as sources;
use crate::ui::state::msg::Msg;

/// The events; the reason of each opens its line in the text.
pub(crate) fn events(app: &App, events: &[EventRow]) -> Html {
    let row = |it: &EventRow| {
        let tone = if it.is_warning { Tone::Warning } else { Tone::Plain };
        let name = if it.reason.is_empty() { app.t(details::OPEN_IN_TEXT).to_owned() } else { reveal_for_page(&it.reason) };
        html! {
            <li>
                <div class="inspector-row">
                    { sign(app, tone) }
                    <button type="button" class="link-button" onclick={app.on(Msg::Show(it.span))}>{ name }</button>
                    <span class="inspector-note">{ app.p(&it.details) }</span>
                </div>
                <p>{ reveal_for_page(&it.message) }</p>
            </li>
        }
    };
    html! { <ul class="inspector-events">{ for events.iter().map(row) }</ul> }
}

/// The logs, each of which opens below the map.
pub(super) fn logs(app: &App, logs: &[Excerpt]) -> Html {
    let entry = |log: &Excerpt| html! { <section class="inspector-excerpt"><p>{ reveal_for_page(&log.title) }</p>{ open_log(app, decisive_line(app, log)) }</section> };
    logs.iter().map(entry).collect()
}

/// The line of a log that an incident quotes, or else its last.
pub(super) fn decisive_line(app: &App, log: &Excerpt) -> Span {
    let quoted = app.state.analysis.iter().flat_map(|analysis| {
        analysis.summary.diagnosis.incidents.iter().flat_map(Incident::findings).filter_map(|at| analysis.finding(at)?.log_line())
    });
    let mut own = quoted.filter(|line| line.source == log.span.source && (log.span.line..=log.last).contains(&line.line));
    own.next().unwrap_or(Span { line: log.last, ..log.span })
}

/// Lines of the text. The worker masks their secrets.
pub(crate) fn excerpts(app: &App, excerpts: &[Excerpt]) -> Html {
    excerpts.iter().map(|it| excerpt(app, it)).collect()
}

fn excerpt(app: &App, excerpt: &Excerpt) -> Html {
    let source = excerpt.span.source.0;
    want_lines(app, source, excerpt.first, excerpt.last.saturating_add(1));
    let lines: Vec<&str> = (excerpt.first..=excerpt.last).map_while(|at| app.state.lines.get(source, at).map(|it| &**it)).collect();
    // Objects in a dump are deeply indented, which the narrow column has no room for.
    let indent = lines.iter().filter(|it| !it.trim().is_empty()).map(|it| it.len() - it.trim_start_matches(' ').len()).min().unwrap_or(0);
    let line = |it: &&str| html! { <code>{ it.get(indent..).unwrap_or_default().to_owned() }</code> };
    html! {
        <section class="inspector-excerpt">
            if !excerpt.title.is_empty() { <h3>{ reveal_for_page(&excerpt.title) }</h3> }
            <div class="inspector-row">
                <span class="inspector-note">{ app.p(&sources::lines(&excerpt.first, &excerpt.last)) }</span>
                <button type="button" class="link-button" onclick={app.on(Msg::Show(excerpt.span))}>
                    { app.t(details::OPEN_IN_TEXT) }
                </button>
            </div>
            <div class="inspector-lines">
                if lines.is_empty() { <span class="soft">{ app.t(sources::LOADING) }</span> }
                { for lines.iter().map(line) }
            </div>
        </section>
    }
}
