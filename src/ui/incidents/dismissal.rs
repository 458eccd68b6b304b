//! The form that dismisses a finding, and the list of dismissed findings.

use porthole_diagnose::result::dismissal::Dismissal;
use porthole_diagnose::result::finding::Finding;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::dismissal_strings;
use crate::ui::shell::strings as page;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::severity_mark;

/// The Dismiss button or, once pressed, the form for the reason. `index` is the finding's index in the report.
pub(crate) fn dismiss(app: &App, index: usize, finding: &Finding) -> Html {
    let Some((_, reason)) = app.state.dismissing.as_ref().filter(|(at, _)| *at == index) else {
        return html! {
            <button type="button" class="link-button" onclick={app.on(Msg::Dismissing(Some((index, String::new()))))}>
                { icon(Glyph::Close) }{ app.t(dismissal_strings::DISMISS) }
            </button>
        };
    };
    let field = NodeRef::default();
    let (rule, subject, typed) = (finding.rule.clone(), finding.subject.clone(), field.clone());
    let onsubmit = app.on_with(move |event: SubmitEvent| {
        event.prevent_default();
        // Enter can arrive before the last letters have been rendered, so `reason` may be out of date.
        let reason = typed.cast::<HtmlInputElement>().map_or_default(|field| field.value());
        Msg::Dismiss(Dismissal { rule: rule.clone(), subject: Some(subject.clone()), reason: reason.trim().to_owned() })
    });
    // The text is kept in the state, because a new result renders the form again and may move the finding.
    let oninput = app.on_with(move |event: InputEvent| {
        let field = event.target_dyn_into::<HtmlInputElement>();
        Msg::Dismissing(Some((index, field.map_or_default(|it| it.value()))))
    });
    html! {
        <form class="dismiss" {onsubmit}>
            <label>{ app.t(dismissal_strings::WHY) }<input ref={field} name="reason" maxlength="200" autocomplete="off" placeholder={app.t(dismissal_strings::EXAMPLE)} value={reason.clone()} {oninput} /></label>
            <p class="soft">{ app.t(dismissal_strings::MEANS) }</p>
            <button type="submit" class="button">{ app.t(dismissal_strings::DISMISS) }</button>
            <button type="button" class="button is-quiet" onclick={app.on(Msg::Dismissing(None))}>{ app.t(dismissal_strings::CANCEL) }</button>
        </form>
    }
}

/// The dismissed findings with their reasons; nothing if there are none.
pub(crate) fn dismissed(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let dismissals = &app.state.wish.dismissals;
    if dismissals.is_empty() {
        return Html::default();
    }
    let found = &analysis.summary.diagnosis.dismissed;
    let entry = |(place, by): (usize, &Dismissal)| {
        let finding = found.iter().find(|it| it.by == *by).map(|it| &it.finding);
        html! {
            <li>
                if let Some(finding) = finding {
                    <p>{ severity_mark(app, finding.severity) }{ prose(&app.p(&finding.title)) }</p>
                } else {
                    <p class="soft">{ &by.rule }{ app.t(page::COLON) }{ app.t(dismissal_strings::GONE) }</p>
                }
                if !by.reason.is_empty() { <p class="soft">{ &by.reason }</p> }
                <button type="button" class="link-button" onclick={app.on(Msg::Restore(place))}>{ app.t(dismissal_strings::RESTORE) }</button>
            </li>
        }
    };
    html! {
        <section class="fold-part dismissed">
            <h3>{ app.t(dismissal_strings::DISMISSED) }<span class="count">{ dismissals.len() }</span></h3>
            <ul class="plain-list">{ for dismissals.iter().enumerate().map(entry) }</ul>
        </section>
    }
}
