//! The share dialog: a link with its length and a QR code, the masking options, and files.

use yew::prelude::*;

use crate::base::i18n::Text;
use crate::link::Handover;
use crate::link::excerpt::Detail;
use crate::redact::aliases::{AliasKind, HideOptions, Replacement};
use crate::ui::context::App;
use crate::ui::drill::strings as drill;
use crate::ui::icons::{Glyph, icon};
use crate::ui::lesson::strings as lesson;
use crate::ui::share::address::address;
use crate::ui::share::export::hands_over;
use crate::ui::share::review::ShareReview;
use crate::ui::share::strings as share;
use crate::ui::state::msg::Msg;
use crate::ui::state::view::View;
use crate::ui::state::{Overlay, Run};
use crate::ui::widgets::link_field::link_field;
use crate::ui::widgets::modal::modal;

/// Maximum number of replacements listed. The most frequent come first.
const MAX_REPLACEMENTS: usize = 200;

pub fn share_overlay(app: &App) -> Html {
    // While an analysis runs, the link in the state may lack a mask that was just added.
    let shared = app.state.told.shared.as_ref().filter(|_| app.state.run == Run::Idle).map(|(_, it)| it.clone());
    let content = html! {
        <>
            <p>{ app.t(if app.state.view == View::Lesson { lesson::FOR_ALL_WHY } else { share::LINK_WHY }) }</p>
            { match &shared {
                Some(shared) => link(app, shared),
                None => html! { <p class="soft" role="status">{ app.t(share::PACKING) }</p> },
            } }
            <h3>{ app.t(share::HIDDEN) }</h3>
            { hiding(app) }
            { replaced(app) }
            <h3>{ app.t(share::REVIEW) }</h3>
            <ShareReview app={app.clone()} {shared} />
            <h3>{ app.t(share::FILES) }</h3>
            <div class="share-files">
                { file(app, true, share::PAGE, share::PAGE_WHY) }
                { file(app, false, share::FILE, share::FILE_WHY) }
            </div>
            <button type="button" class="link-button" onclick={app.on(Msg::Overlay(Some(Overlay::Drill)))}>{ icon(Glyph::Target) }{ app.t(drill::INSTEAD) }</button>
            <p class="export-said" role="status">
                if let Some(outcome) = &app.state.exported { { app.p(outcome) } }
            </p>
        </>
    };
    modal(app, "share", share::SHARE, content)
}

fn link(app: &App, shared: &Handover) -> Html {
    let detail = match shared.detail {
        Detail::Whole => Html::default(),
        Detail::ReportSummary => html! { <p class="soft">{ app.t(share::BRIEF) }</p> },
        Detail::Incidents => html! { <p class="soft">{ app.t(share::INCIDENTS) }</p> },
    };
    let detail = html! { <>{ detail }if shared.differs { <p class="soft" role="alert">{ app.t(share::DIFFERS) }</p> }</> };
    link_field(app, &address(app, shared), share::LINK, share::FROM_FILE, detail)
}

/// The checkboxes for what is masked in links, files and exports.
pub fn hiding(app: &App) -> Html {
    let hide = app.state.hide;
    let switches = [
        (share::ADDRESSES, hide.addresses, HideOptions { addresses: !hide.addresses, ..hide }),
        (share::HOSTS, hide.hosts, HideOptions { hosts: !hide.hosts, ..hide }),
        (share::NAMESPACES, hide.namespaces, HideOptions { namespaces: !hide.namespaces, ..hide }),
        (share::REGISTRIES, hide.registries, HideOptions { registries: !hide.registries, ..hide }),
    ];
    html! {
        <div class="share-hide" role="group" aria-label={app.t(share::HIDDEN)}>
            <label><input type="checkbox" checked=true disabled=true />{ app.t(share::SECRETS) }</label>
            { for switches.map(|(name, on, next)| html! {
                <label><input type="checkbox" checked={on} onchange={app.on(Msg::Hide(next))} />{ app.t(name) }</label>
            }) }
        </div>
    }
}

/// The table of masked values and their replacements.
fn replaced(app: &App) -> Html {
    let Some((_, shared)) = app.state.told.shared.as_ref().filter(|(_, it)| !it.replaced.is_empty()) else { return Html::default() };
    let row = |it: &Replacement| {
        let was = match it.kind {
            AliasKind::Secret(kind) => app.p(&kind.count_phrase(it.count)),
            _ => AttrValue::from(it.was.clone()),
        };
        html! { <tr><td>{ was }</td><td>{ "→ " }{ &it.is }</td><td>{ "×" }{ it.count }</td></tr> }
    };
    html! {
        <details class="share-replaced">
            <summary>{ app.t(share::REPLACED) }<span class="count">{ shared.replaced.len() }</span></summary>
            <div><table><tbody>{ for shared.replaced.iter().take(MAX_REPLACEMENTS).map(row) }</tbody></table></div>
        </details>
    }
}

fn file(app: &App, as_page: bool, name: Text, why: Text) -> Html {
    html! {
        <button type="button" class="start-card" onclick={hands_over(app, as_page)}>
            <span class="start-card-title">{ icon(Glyph::Save) }{ app.t(name) }</span>
            <span class="soft">{ app.t(why) }</span>
        </button>
    }
}
