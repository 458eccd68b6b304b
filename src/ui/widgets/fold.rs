//! A fold whose content is costly to render, or fetches lines from the worker.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct FoldProps {
    pub class: &'static str,
    pub summary: &'static str,
    /// Called only once the fold has been opened.
    pub content: Callback<(), Html>,
}

#[component]
pub(crate) fn Fold(props: &FoldProps) -> Html {
    let was_opened = use_state_eq(|| false);
    let (on_click, on_toggle) = (was_opened.setter(), was_opened.setter());
    html! {
        <details class={props.class} ontoggle={move |_| on_toggle.set(true)}>
            // The toggle event comes later than the click, which would show an empty fold for a frame.
            <summary onclick={move |_| on_click.set(true)}>{ props.summary }</summary>
            if *was_opened { { props.content.emit(()) } }
        </details>
    }
}
