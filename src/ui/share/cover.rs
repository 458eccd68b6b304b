//! Shows a received cover: the sender's note, what a reply adds, and the sender's log with its gaps.

use porthole_base::i18n::{Text, thousands};
use porthole_base::visible::reveal_for_page;
use porthole_base::{phrase, text};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::logs::view::{scroll_to_anchor, shared_line};
use crate::ui::shell::strings::CLOSE;
use crate::ui::state::msg::Msg;

const LOG: Text = text!("Log lines from the sender", "发送方附上的日志");

pub(super) fn from_sender(app: &App) -> Html {
    let cover = &app.state.received.cover;
    let added: Vec<&str> = cover.added.iter().map(|what| what.get(app.lang())).collect();
    if cover.note.is_empty() && added.is_empty() && cover.log.lines.is_empty() {
        return Html::default();
    }
    html! {
        <div class="shared-cover">
            if !cover.note.is_empty() {
                <p><strong>{ app.t(text!("The sender wrote:", "发送方留言：")) }</strong>{ " " }<q>{ reveal_for_page(&cover.note) }</q></p>
            }
            if !added.is_empty() {
                <p><strong>{ app.t(text!("The sender added:", "发送方新增：")) }</strong>{ " " }{ reveal_for_page(&added.join(" · ")) }</p>
            }
            if !cover.log.lines.is_empty() {
                <button type="button" class="link-button" onclick={app.on(Msg::SharedLog(true))}>{ app.t(LOG) }</button>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub app: App,
}

#[component]
pub(crate) fn SharedLogPanel(Props { app }: &Props) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), scroll_to_anchor);
    let log = &app.state.received.cover.log;
    let (mut rows, mut previous) = (Vec::new(), 0);
    for (number, line) in &log.lines {
        rows.push(gap(app, number.saturating_sub(previous).saturating_sub(1)));
        rows.push(shared_line(line, *number == log.open_line));
        previous = *number;
    }
    rows.push(gap(app, log.last_line.saturating_sub(previous)));
    html! {
        <section class="drawer log" aria-label={app.t(LOG)}>
            <header class="drawer-header">
                <h2>{ app.t(LOG) }</h2>
                <button type="button" class="icon-button" onclick={app.on(Msg::SharedLog(false))} aria-label={app.t(CLOSE)}>{ icon(Glyph::Close) }</button>
            </header>
            <div class="text-viewer">
                <p class="log-summary soft">{ reveal_for_page(&log.name) }</p>
                <div ref={node} class="text-scroll" tabindex="0" role="region" aria-label={app.t(text!("Log lines", "日志行"))}>{ for rows }</div>
            </div>
        </section>
    }
}

fn gap(app: &App, lines: u32) -> Html {
    let words = phrase!("⋯ lines not shared: {n}", "⋯ 有 {n} 行未分享", n = thousands(lines.into()));
    html! { if lines > 0 { <div class="text-row"><span class="log-note">{ app.p(&words) }</span></div> } }
}
