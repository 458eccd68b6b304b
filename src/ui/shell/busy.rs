//! The progress notice shown while the worker reads, with a Cancel button.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::input::{LARGE, human_size, size_range};
use crate::ui::shell::notice_strings;
use crate::ui::state::msg::Msg;

/// The notice. It fades in, so that it does not flash for a small input.
pub(crate) fn busy(app: &App) -> Html {
    let bytes: u64 = app.state.inputs.iter().map(|input| input.bytes).sum();
    html! {
        <div class="busy">
            // The numbers are outside the live region: a screen reader would announce every change.
            <p id="busy-title" role="status">
                <strong>{ app.t(notice_strings::READING) }</strong>{ " " }{ app.p(&notice_strings::reading(app.state.inputs.len(), &human_size(bytes))) }
            </p>
            <ReadProgress app={app.clone()} />
            if bytes >= LARGE { <p class="soft">{ app.t(notice_strings::LARGE) }</p> }
            <button type="button" class="button" onclick={app.on(Msg::Cancel)}>{ app.t(notice_strings::CANCEL) }</button>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ReadProgressProps {
    app: App,
}

/// The bar and its numbers. It has its own state, so that progress does not render the whole page again.
#[component]
fn ReadProgress(props: &ReadProgressProps) -> Html {
    let app = &props.app;
    let progress = use_state_eq(|| None::<(u64, u64)>);
    let (client, setter) = (app.services.client.clone(), progress.setter());
    use_effect_with(app.state.run_no, move |_| {
        setter.set(None);
        client.watch_progress(Some(Callback::from(move |bytes| setter.set(Some(bytes)))));
        move || client.watch_progress(None)
    });
    let text = progress.map(|(read, total)| {
        let (read, total) = size_range(read, total);
        app.p(&notice_strings::bytes_read(&read, &total))
    });
    html! {
        <div class="busy-progress">
            if let Some((read, total)) = *progress {
                <progress max={total.to_string()} value={read.to_string()} aria-labelledby="busy-title" aria-valuetext={text.clone()} />
            } else {
                <progress aria-labelledby="busy-title" />
            }
            <p class="soft" aria-hidden="true">{ text }</p>
        </div>
    }
}
