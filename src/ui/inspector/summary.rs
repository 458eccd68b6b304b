//! The first tab of the inspector: findings, facts, evidence, the explanation, and what-if.

use porthole_base::i18n::{Phrase, Text};
use porthole_explain::article::Article;
use porthole_explain::explanation::Explanation;
use porthole_explain::reference::entry::{CHECK, WITHOUT};
use porthole_explain::reference::topic;
use yew::prelude::*;

use crate::ui::compare::view::of_selected;
use crate::ui::context::App;
use crate::ui::incidents::finding_note::finding_note;
use crate::ui::incidents::stages::fault_of_part;
use crate::ui::inspector::connections::connections;
use crate::ui::inspector::facts::section;
use crate::ui::inspector::purpose::own_article;
use crate::ui::inspector::reach::reach;
use crate::ui::inspector::strings as details;
use crate::ui::state::Column;
use crate::ui::whatif::view::what_can_happen;
use crate::ui::widgets::command::steps;
use crate::ui::widgets::evidence::evidence_list;
use crate::ui::widgets::prose::{Seen, linked};

pub(crate) fn summary(app: &App, explanation: &Explanation) -> Html {
    let inspection = &explanation.inspection;
    let seen = Seen::new(explanation.article.iter().filter_map(|it| Some(topic(it.id)?.id.as_str())).collect());
    // A part that the text does not show has few facts, so the sentence on its state comes first.
    let (lead, rest) = explanation.state.split_at_checked(usize::from(inspection.sources.is_empty())).unwrap_or_default();
    html! {
        <>
            { for lead.iter().map(|it| html! { <p class="details-lead">{ linked(&app.p(it), &seen) }</p> }) }
            if !explanation.findings.is_empty() {
                <h3>{ app.t(details::FINDINGS) }</h3>
                <div>{ for explanation.findings.iter().map(|index| finding_note(app, Column::Details, *index)) }</div>
            }
            { of_selected(app) }
            { fault_of_part(app, inspection) }
            { connections(app, &explanation.part) }
            { for inspection.sections.iter().map(|it| section(app, it)) }
            { reach(app, inspection) }
            { sentences(app, details::HERE, rest, &seen) }
            if !explanation.evidence.is_empty() {
                <h3>{ app.t(details::PROOF) }</h3>
                { evidence_list(app, &explanation.evidence, 6, true) }
            }
            if !explanation.next.is_empty() {
                <h3>{ app.t(details::NEXT) }</h3>
                { steps(app, &explanation.next) }
            }
            if let Some(it) = explanation.article.filter(|_| own_article(explanation).is_none()) { { article(app, it, &seen) } }
            { sentences(app, details::WHAT_IF, &explanation.what_if, &seen) }
            if !inspection.is_down { { what_can_happen(app, &explanation.part) } }
        </>
    }
}

/// The article about the state of a pod: what it means, why it matters, and how to find the cause.
fn article(app: &App, article: &Article, seen: &Seen) -> Html {
    html! {
        <section class="article">
            <h3>{ app.t(article.name) }</h3>
            <p>{ linked(app.t(article.what), seen) }</p>
            <p class="article-picture">{ app.t(article.picture) }</p>
            <h4>{ app.t(WITHOUT) }</h4>
            <p>{ linked(app.t(article.without), seen) }</p>
            <h4>{ app.t(CHECK) }</h4>
            <p>{ linked(app.t(article.check), seen) }</p>
        </section>
    }
}

fn sentences(app: &App, heading: Text, sentences: &[Phrase], seen: &Seen) -> Html {
    if sentences.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h3>{ app.t(heading) }</h3>
            { for sentences.iter().map(|sentence| html! { <p>{ linked(&app.p(sentence), seen) }</p> }) }
        </>
    }
}
