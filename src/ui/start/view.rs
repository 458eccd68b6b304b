//! The start screen: the input area beside a live diagram, the examples, the class, the collection, and the privacy panel.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_export::about;
use porthole_teach::examples::{EXAMPLES, Example, PREVIEW};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::drill::gallery::gallery_offer;
use crate::ui::icons::{Glyph, icon};
use crate::ui::input::Origin;
use crate::ui::lesson::class_route::lesson_example;
use crate::ui::lesson::class_start::start_class;
use crate::ui::lesson::class_state::ClassMsg;
use crate::ui::lesson::class_strings;
use crate::ui::reference::view::start_section;
use crate::ui::saved::view::saved_offer;
use crate::ui::start::collect::CollectPanel;
use crate::ui::start::input_area::InputArea;
use crate::ui::start::preview::StartPreview;
use crate::ui::start::privacy::privacy;
use crate::ui::start::strings as start;
use crate::ui::state::Overlay;
use crate::ui::state::msg::Msg;
use crate::ui::state::view::View;
use crate::ui::widgets::command::command_line;
use crate::ui::widgets::prose::prose;

/// The suggested commands, each with what it shows.
pub(crate) const COMMANDS: [(&str, Text); 4] = [
    ("kubectl get nodes -o wide", start::NODES_WHY),
    ("kubectl get pods -A -o wide", start::PODS_WHY),
    ("kubectl cluster-info", start::INFO_WHY),
    ("kubectl describe pod -n kube-system -l component=kube-apiserver", start::DESCRIBE_WHY),
];

/// The picture beside it is drawn from this command's output.
const FIRST_COMMAND: &str = "kubectl get pods -A -o wide";

pub(crate) fn start(app: &App) -> Html {
    html! {
        <main key="start" class="start" id="main" tabindex="-1">
            <div class="start-hero">
                <h1>{ app.t(start::PROMISE) }</h1>
                <p class="start-how">{ app.t(start::HOW) }</p>
                <p class="start-private">{ icon(Glyph::Lock) }{ app.t(text!("Nothing is uploaded. Your text stays in this page.", "不会上传任何内容，你的文本只留在这个页面中。")) }</p>
            </div>
            { saved_offer(app) }
            <div class="start-first">
                <div class="start-input">
                    <InputArea app={app.clone()} />
                    <div class="start-command"><p class="soft">{ app.t(start::FIRST_COMMAND) }</p>{ command_line(app, FIRST_COMMAND) }</div>
                    { input_kinds(app) }
                </div>
                <StartPreview app={app.clone()} />
            </div>
            { examples(app) }
            <div class="start-offers">{ class_offer(app) }{ gallery_offer(app) }</div>
            <CollectPanel app={app.clone()} />
            { start_section(app) }
            { privacy(app) }
            <button type="button" class="link-button" onclick={app.on(Msg::Overlay(Some(Overlay::About)))}>{ app.t(about::LICENCES) }</button>
        </main>
    }
}

fn input_kinds(app: &App) -> Html {
    let row = |(kind, such_as): (Text, Text)| html! { <><dt>{ app.t(kind) }</dt><dd>{ prose(app.t(such_as)) }</dd></> };
    html! {
        <div class="start-kinds">
            <p class="soft">{ app.t(start::ACCEPTED) }</p>
            <dl>{ for start::INPUT_KINDS.map(row) }</dl>
        </div>
    }
}

/// The example cards. In the comparison dialog, the chosen example becomes the second output.
pub(crate) fn examples(app: &App) -> Html {
    // The start page draws the bookshop, and has nothing to compare yet.
    let is_offered = |example: &&Example| app.state.overlay.is_some() || example.earlier.is_empty() && example.files != [PREVIEW];
    html! {
        <section class="start-examples" aria-labelledby="examples">
            <h2 id="examples">{ app.t(start::EXAMPLES) }</h2>
            <div class="start-cards">{ for EXAMPLES.iter().filter(is_offered).map(|example| example_card(app, example)) }</div>
        </section>
    }
}

/// The list of [`COMMANDS`].
pub(crate) fn command_list(app: &App) -> Html {
    html! {
        <ul class="command-list">
            { for COMMANDS.iter().map(|(command, why)| html! {
                <li>{ command_line(app, command) }<p class="step-purpose">{ app.t(*why) }</p></li>
            }) }
        </ul>
    }
}

fn example_card(app: &App, example: &'static Example) -> Html {
    let app_then = app.clone();
    let open = Callback::from(move |_: MouseEvent| open_example(&app_then, example));
    html! {
        <button type="button" class="start-card" data-example={example.id} onclick={open}>
            <span class="start-card-title">{ app.t(example.title) }</span>
            <span class="soft">{ app.t(example.about) }</span>
        </button>
    }
}

fn open_example(app: &App, example: &Example) {
    let keep = |(name, text): &(&str, &str)| app.services.vault.keep_text(name, text, Origin::Example);
    app.send(Msg::Offered(example.files.iter().map(keep).collect()));
}

fn class_offer(app: &App) -> Html {
    html! {
        <section class="start-offer" aria-labelledby="class-offer">
            <div>
                <h2 id="class-offer">{ app.t(start::CLASS_TITLE) }</h2>
                <p class="soft">{ app.t(start::CLASS_WHY) }</p>
            </div>
            <button type="button" class="button" onclick={open_class(app, false)}>{ app.t(start::CLASS) }</button>
            <button type="button" class="link-button" onclick={open_class(app, true)}>{ app.t(class_strings::FULL) }</button>
        </section>
    }
}

pub(crate) fn open_lesson_example(app: &App) {
    if let Some(example) = lesson_example() {
        open_example(app, example);
    }
}

/// Starts the class with the lesson's cluster. It ends at the lesson's questions, so that the diagnosis gives no answer away.
pub(crate) fn open_class(app: &App, is_full: bool) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_: MouseEvent| {
        open_lesson_example(&app);
        app.send(Msg::Refer(None));
        app.send(Msg::View(View::Lesson));
        app.send(Msg::Class(ClassMsg::Full(is_full)));
        start_class(&app);
    })
}
