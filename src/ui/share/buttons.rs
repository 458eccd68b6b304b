//! The buttons of the share dialog. They wait until the list above them is that of the current choices.

use porthole_base::i18n::Text;
use porthole_share::{COMFORTABLE, MOST};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::share::export::{ExportTarget, Format, copies_summary, exports, saves_file};
use crate::ui::share::hiding::switches;
use crate::ui::share::hosted_page::hosted_page;
use crate::ui::share::view::Made;
use crate::ui::share::{export_strings, strings as share};
use crate::ui::shell::strings as page;
use crate::ui::state::Overlay;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::link_field::{copy_link, link_options, link_text, page_address};
use crate::ui::worker::sharing::Sharing;

/// Identifies the summary among the things that can be copied.
const SUMMARY: &str = "shared summary";

pub(super) fn buttons(app: &App, sharing: &Sharing, made: Option<&Made>, is_current: bool) -> Html {
    let is_homework = sharing.homework.is_some();
    let length = made.map_or(0, |made| made.address.0.len());
    // Without an address, a link opens only for someone who has Porthole already.
    let leads_with_page = page_address().is_none() || length > COMFORTABLE;
    let link = made.filter(|_| length <= MOST).map(|Made { review, address }| {
        let first_line = if is_homework {
            app.t(share::HOMEWORK_MESSAGE).to_owned()
        } else {
            format!("Porthole{}{}", app.t(page::COLON), app.p(&review.headline))
        };
        copy_link(app, address, &first_line, !leads_with_page)
    });
    let page = html! {
        <button type="button" class={classes!("button", leads_with_page.then_some("is-primary"))} title={app.t(share::PAGE_WHY)}
            onclick={saves_file(app, true, sharing.clone())}>{ icon(Glyph::Save) }{ app.t(share::SAVE_PAGE) }</button>
    };
    let summary = if app.state.copied.as_deref() == Some(SUMMARY) { page::COPIED } else { share::COPY_SUMMARY };
    html! {
        <fieldset class="share-buttons" disabled={!is_current}>
            <div>
                if leads_with_page { { page }{ link } } else { { link }{ page } }
                if !is_homework {
                    <button type="button" class="button" onclick={copies_summary(app, Some(sharing.clone()), SUMMARY)}>
                        <span aria-live="polite">{ app.t(summary) }</span>
                    </button>
                }
                if length > 0 { <span class="soft share-length">{ app.p(&share::length(length)) }</span> }
            </div>
            if let Some(made) = made { { link_remarks(app, made, is_homework) } }
            <details class="share-more">
                <summary>{ app.t(share::MORE_OPTIONS) }</summary>
                <div>
                    { other_forms(app, sharing) }
                    if let Some(Made { review, address }) = made {
                        { link_text(app, address, share::LINK) }
                        { link_options(app, address) }
                        { hosted_page(app) }
                        { switches(app, &review.replaced) }
                    }
                </div>
            </details>
        </fieldset>
    }
}

fn link_remarks(app: &App, Made { review, address: (link, is_url) }: &Made, is_homework: bool) -> Html {
    let problem = |words: Text| html! { <p class="source-problem">{ icon(Glyph::Look) }<span>{ app.t(words) }</span></p> };
    if link.len() > MOST {
        return problem(share::NO_LINK);
    }
    html! {
        <>
            if link.len() > COMFORTABLE { { problem(share::TAKE_FILE) } }
            if let Some(lack) = &review.link_lacks { <p class="soft">{ app.p(lack) }</p> }
            if !is_url { <p class="soft">{ app.t(if is_homework { share::HOMEWORK_FROM_FILE } else { share::FROM_FILE }) }</p> }
        </>
    }
}

fn other_forms(app: &App, sharing: &Sharing) -> Html {
    use ExportTarget::{Clipboard, Download};
    use Format::{Drawio, Markdown, Mermaid, Png, Svg};
    let has_picture = app.state.scene().is_some_and(|scene| !scene.parts.is_empty());
    html! {
        <div role="group" aria-label={app.t(export_strings::EXPORT)}>
            <div class="export-row">
                <span>{ app.t(share::FILE_WHY) }</span>
                <button type="button" class="button" onclick={saves_file(app, false, sharing.clone())}>{ app.t(share::FILE) }</button>
            </div>
            if has_picture {
                { row(app, sharing, export_strings::WHOLE, &[(Svg, Download), (Png, Download)]) }
                { row(app, sharing, export_strings::EDITABLE, &[(Drawio, Download), (Mermaid, Download), (Mermaid, Clipboard)]) }
            }
            if sharing.homework.is_none() {
                { row(app, sharing, export_strings::REPORT, &[(Markdown, Download), (Markdown, Clipboard)]) }
                <div class="export-row">
                    <span>{ app.t(share::ASSISTANT_WHY) }</span>
                    <button type="button" class="button" onclick={app.on(Msg::Overlay(Some(Overlay::Assistant)))}>{ app.t(share::FOR_ASSISTANT) }</button>
                </div>
            }
        </div>
    }
}

fn row(app: &App, sharing: &Sharing, of: Text, buttons: &[(Format, ExportTarget)]) -> Html {
    let of = app.t(of);
    let button = |&(format, target): &(Format, ExportTarget)| {
        let onclick = exports(app, sharing.clone(), format, target);
        if target == ExportTarget::Clipboard {
            let label = app.p(&export_strings::copy(format.name()));
            return html! { <button type="button" class="icon-button" aria-label={label.clone()} title={label} {onclick}>{ icon(Glyph::Copy) }</button> };
        }
        html! { <button type="button" class="button" aria-label={format!("{of}: {}", format.name())} {onclick}>{ format.name() }</button> }
    };
    html! { <div class="export-row" role="group" aria-label={of}><span aria-hidden="true">{ of }</span>{ for buttons.iter().map(button) }</div> }
}
