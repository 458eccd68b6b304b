//! The field for the address of a team's hosted page. With it, a page from a file or from this machine gives whole links.

use porthole_share::page_url::page_url;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::context::{App, storage};
use crate::ui::share::strings as share;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::dom::element;

const FIELD: &str = "page-url";

pub(crate) fn hosted_page(app: &App) -> Html {
    html! { <HostedPage app={app.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    app: App,
}

#[component]
fn HostedPage(Props { app }: &Props) -> Html {
    use_effect_with((), |()| {
        if let Some(field) = field() {
            field.set_value(&storage::page_url());
        }
    });
    let saving = app.clone();
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(field) = field() {
            save(&saving, &field);
        }
    });
    html! {
        <form class="share-hosted" {onsubmit} novalidate=true>
            <label for={FIELD}>{ app.t(share::PAGE_URL) }</label>
            <input id={FIELD} type="url" autocomplete="off" />
            <button type="submit" class="button">{ app.t(share::REMEMBER) }</button>
        </form>
    }
}

fn field() -> Option<HtmlInputElement> {
    element(FIELD)?.dyn_into().ok()
}

/// An empty field removes the address.
fn save(app: &App, field: &HtmlInputElement) {
    let typed = field.value();
    let url = if typed.trim().is_empty() { Ok(String::new()) } else { page_url(&typed) };
    match url {
        Ok(url) => {
            field.set_custom_validity("");
            storage::set_page_url(&url);
            app.send(Msg::Exported(share::PAGE_URL_SAVED.phrase()));
        }
        Err(wanted) => {
            field.set_custom_validity(&app.p(&share::enter(wanted)));
            field.report_validity();
        }
    }
}
