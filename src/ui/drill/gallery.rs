//! The gallery of practice clusters. They are unpacked on first use.

use std::cell::OnceCell;
use std::io;
use std::rc::Rc;

use flate2::read::GzDecoder;
use porthole_base::i18n::Phrase;
use porthole_teach::drill::Drill;
use porthole_teach::drill::exercise::Briefing;
use porthole_teach::gallery::{Story, Topic, lesson, stories};
use wasm_bindgen::prelude::wasm_bindgen;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::drill::effects::play;
use crate::ui::drill::gallery_strings;
use crate::ui::state::Overlay;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::modal::modal;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = porthole, js_name = gallery)]
    fn gzipped_stories() -> Vec<u8>;
}

thread_local! {
    static STORIES: OnceCell<Rc<[Story]>> = const { OnceCell::new() };
}

/// The lesson, and the stories that `packaging/pack/src/gallery.rs` joined.
fn unpacked() -> Rc<[Story]> {
    let joined = io::read_to_string(GzDecoder::new(gzipped_stories().as_slice())).unwrap_or_default();
    lesson().into_iter().chain(stories(&joined)).collect()
}

pub(super) fn all_stories() -> Rc<[Story]> {
    STORIES.with(|it| it.get_or_init(unpacked).clone())
}

/// Whether a drill was made from that story. A link carries no solution, so the ending is looked up here.
pub(super) fn is_story(story: &Story, briefing: &Briefing) -> bool {
    story.title == briefing.title && story.situation == briefing.situation
}

/// The ending of a drill from the gallery.
pub(crate) fn ending(briefing: &Briefing) -> Option<Phrase> {
    all_stories().iter().find(|it| is_story(it, briefing)).map(|it| it.ending.clone())
}

/// Opens the story after this drill, or the easiest one if the drill is not from the gallery.
pub(crate) fn open_next(app: &App, briefing: &Briefing) {
    let stories = all_stories();
    let next = stories.iter().skip_while(|it| !is_story(it, briefing)).nth(1);
    if let Some(story) = next.or_else(|| stories.iter().min_by_key(|it| it.level)) {
        open(app, story);
    }
}

/// The gallery's section on the start screen.
pub(crate) fn gallery_offer(app: &App) -> Html {
    html! {
        <section class="start-offer gallery-offer" aria-labelledby="practise">
            <div>
                <h2 id="practise">{ app.t(gallery_strings::TITLE) }</h2>
                <p class="soft">{ app.t(gallery_strings::WHY) }</p>
            </div>
            <button type="button" class="button" onclick={app.on(Msg::Overlay(Some(Overlay::Gallery)))}>{ app.t(gallery_strings::OPEN) }</button>
        </section>
    }
}

/// The dialog that lists the stories.
pub(crate) fn gallery_overlay(app: &App) -> Html {
    let stories = all_stories();
    let topic = |topic: Topic| {
        html! {
            <section>
                <h3>{ app.t(topic.name()) }</h3>
                <ul class="gallery-list">{ for stories.iter().filter(|it| it.topic == topic).map(|it| card(app, it)) }</ul>
            </section>
        }
    };
    let any = {
        let (app, stories) = (app.clone(), stories.clone());
        Callback::from(move |_: MouseEvent| {
            // The clock's milliseconds are random enough.
            let at = js_sys::Date::new_0().get_milliseconds() as usize % stories.len();
            if let Some(story) = stories.get(at) {
                open(&app, story);
            }
        })
    };
    let content = html! {
        <>
            <div class="gallery-intro">
                <p class="soft">{ app.t(gallery_strings::HOW) }</p>
                <button type="button" class="button" onclick={any}>{ app.t(gallery_strings::ANY) }</button>
            </div>
            { for Topic::ALL.into_iter().map(topic) }
        </>
    };
    modal(app, "gallery", gallery_strings::TITLE, content)
}

/// A story's card: its title, the user's complaint and the difficulty.
fn card(app: &App, story: &Story) -> Html {
    let play = {
        let (app, story) = (app.clone(), story.clone());
        Callback::from(move |_: MouseEvent| open(&app, &story))
    };
    let level = gallery_strings::LEVELS.get(usize::from(story.level.saturating_sub(1)));
    html! {
        <li>
            <button type="button" class="gallery-story" data-story={story.id.clone()} onclick={play}>
                <span class="gallery-title">{ story.title.get(app.lang()) }</span>
                <span class="gallery-caller soft">{ story.situation.get(app.lang()) }</span>
                <span class="gallery-level soft" data-level={story.level.to_string()}>{ level.map(|it| app.t(*it)) }</span>
            </button>
        </li>
    }
}

/// Opens a story as a drill.
fn open(app: &App, story: &Story) {
    play(app, &Drill::new(&[("outputs.txt", &story.outputs)], Some(story.title.clone()), Some(story.situation.clone())));
}
