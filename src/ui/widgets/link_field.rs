//! A link to copy, with its length, the channels that it fits, and a QR code.

use std::rc::Rc;

use porthole_base::i18n::Text;
use porthole_share::headline::{MAX_MAIL_LEN, MAX_QR_LEN};
use porthole_share::page_url::{is_loopback, page_url};
use porthole_share::qr::qr;
use porthole_share::{COMFORTABLE, MOST};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::ui::context::{App, storage};
use crate::ui::icons::{Glyph, icon};
use crate::ui::route::Route;
use crate::ui::share::strings as share;
use crate::ui::shell::strings as page;
use crate::ui::widgets::clipboard::copies;

/// A link, and whether it is a full URL that others can open.
pub(crate) type Address = (Rc<str>, bool);

/// The full URL of a route, or only its fragment if the page has no address.
pub(crate) fn whole(route: &Route) -> Address {
    let page = page_address();
    (format!("{}{}", page.as_deref().unwrap_or_default(), route.fragment()).into(), page.is_some())
}

/// The address at which others can open Porthole: the one that the user has set, else this page's if other machines can reach it.
pub(crate) fn page_address() -> Option<String> {
    if let Ok(chosen) = page_url(&storage::page_url()) {
        return Some(chosen);
    }
    page_url(&web_sys::window()?.location().href().ok()?).ok().filter(|own| !is_loopback(own))
}

/// The link, to read and to select.
pub(crate) fn link_text(app: &App, (address, _): &Address, name: Text) -> Html {
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select();
    html! { if address.len() <= MOST { <textarea class="share-link" readonly=true rows="3" aria-label={app.t(name)} onfocus={select} value={address.to_string()} /> } }
}

/// Copies a link below the lines that say what it is and how to open it.
pub(crate) fn copy_link(app: &App, (link, is_url): &Address, first_line: &str, is_primary: bool) -> Html {
    let instruction = if *is_url { String::new() } else { format!("{}\n", app.t(share::PASTE_MESSAGE)) };
    let message: Rc<str> = format!("{first_line}\n{instruction}{link}").into();
    let is_copied = app.state.copied.as_ref() == Some(&message);
    html! {
        <button type="button" class={classes!("button", is_primary.then_some("is-primary"))} onclick={copies(app, message)}>
            { icon(if is_copied { Glyph::Ok } else { Glyph::Copy }) }
            <span aria-live="polite">{ app.t(if is_copied { page::COPIED } else { share::COPY_LINK }) }</span>
        </button>
    }
}

/// The channels that a link fits, and its QR code.
pub(crate) fn link_options(app: &App, (address, opens): &Address) -> Html {
    let length = address.len();
    if length > MOST {
        return Html::default();
    }
    html! {
        <>
            <div class="share-meter" role="group" aria-label={app.t(share::SURVIVES)}>
                <strong>{ app.p(&share::length(length)) }</strong>
                if length <= MAX_MAIL_LEN {
                    { place(app, share::MAIL, true) }
                } else {
                    <span class="tag is-look">{ icon(Glyph::Look) }{ app.t(share::TOO_LONG_FOR_MAIL) }</span>
                }
                { place(app, share::CHAT, length <= COMFORTABLE) }
            </div>
            if let Some(code) = (*opens && length <= MAX_QR_LEN).then_some(address).and_then(|it| qr(it)) {
                <details class="share-qr">
                    <summary>{ app.t(share::QR) }</summary>
                    <svg viewBox={format!("0 0 {0} {0}", code.side)} role="img" aria-label={app.t(share::QR)} shape-rendering="crispEdges">
                        <rect width="100%" height="100%" fill="#fff" /><path d={code.path} fill="#000" />
                    </svg>
                </details>
            }
        </>
    }
}

/// A tag that says whether the link fits a channel.
fn place(app: &App, name: Text, fits: bool) -> Html {
    let (class, glyph, word) = if fits { ("tag is-ok", Glyph::Ok, share::FITS) } else { ("tag is-look", Glyph::Look, share::TOO_LONG) };
    html! { <span {class}>{ icon(glyph) }{ app.t(name) }{ app.t(page::COLON) }{ app.t(word) }</span> }
}
