//! Keeps the document's language, title and theme in sync with the state.

use gloo_events::EventListener;
use porthole_base::i18n::Lang;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::headline_strings;
use crate::ui::reference::view::document_title;
use crate::ui::shell::strings as page;
use crate::ui::state::view::View;
use crate::ui::theme::Theme;

const DARK: &str = "(prefers-color-scheme: dark)";

/// The first of the browser's languages that the page supports.
pub(crate) fn preferred_lang() -> Lang {
    let languages = web_sys::window().map_or_default(|window| window.navigator().languages());
    languages.iter().filter_map(|tag| tag.as_string()).find_map(|tag| Lang::from_tag(&tag)).unwrap_or_default()
}

/// Keeps `lang` and the document title up to date.
#[hook]
pub(crate) fn use_document_title(app: &App) {
    let drill = app.state.drill.as_ref();
    let found = || if drill.is_some() || app.state.view == View::Lesson { None } else { app.state.headline().map(|it| it.title.clone()) };
    let played = || drill.and_then(|it| Some(it.sheet.as_ref()?.briefing.title.clone()));
    let title = document_title(&app.state).or_else(played).or_else(found);
    let title = title.map_or_else(|| page::TITLE.phrase(), |it| headline_strings::title(&it));
    use_effect_with((app.lang(), app.p(&title)), |(lang, title)| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            set_root_attribute("lang", lang.tag());
            document.set_title(title);
        }
    });
}

/// Keeps `data-theme` in sync with the user's choice, and with the system's if the theme follows it.
#[hook]
pub(crate) fn use_document_theme(theme: Theme) {
    use_effect_with(theme, |theme| {
        let theme = *theme;
        let query = web_sys::window().and_then(|window| window.match_media(DARK).ok().flatten());
        let system_is_dark = query.as_ref().is_some_and(web_sys::MediaQueryList::matches);
        set_root_attribute("data-theme", theme.resolved(system_is_dark));
        let listener = query.map(|query| {
            EventListener::new(&query, "change", move |event| {
                let query = event.target().and_then(|target| target.dyn_into::<web_sys::MediaQueryList>().ok());
                set_root_attribute("data-theme", theme.resolved(query.is_some_and(|it| it.matches())));
            })
        });
        move || drop(listener)
    });
}

fn set_root_attribute(name: &str, value: &str) {
    if let Some(root) = web_sys::window().and_then(|window| window.document()).and_then(|document| document.document_element()) {
        // This fails only for an invalid attribute name.
        let _ = root.set_attribute(name, value);
    }
}
