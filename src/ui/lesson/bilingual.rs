//! Text for a class, in one language or in both.

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::visible::reveal_for_page;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::lesson::class_state::Class;
use crate::ui::widgets::prose::prose;

/// A phrase in the current language, followed by the other language in bilingual mode.
pub(crate) fn say(app: &App, class: &Class, phrase: &Phrase) -> Html {
    let other = if app.lang() == Lang::En { Lang::Zh } else { Lang::En };
    html! {
        <>
            { prose(&app.p(phrase)) }
            if class.both && phrase.en != phrase.zh { <span class="class-other" lang={other.tag()}>{ prose(&reveal_for_page(phrase.get(other))) }</span> }
        </>
    }
}
