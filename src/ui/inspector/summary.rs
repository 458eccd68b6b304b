//! The first tab of the inspector: findings, facts, evidence, the explanation, and what-if.

use yew::prelude::*;

use crate::base::i18n::{Phrase, Text};
use crate::explain::article::Article;
use crate::explain::explanation::Explanation;
use crate::explain::reference::entry::{CHECK, WITHOUT};
use crate::explain::reference::topic;
use crate::export::edge_purposes::line;
use crate::layout::scene::Edge;
use crate::model::part::PartId;
use crate::ui::compare::view::of_selected;
use crate::ui::context::App;
use crate::ui::incidents::finding_note::finding_note;
use crate::ui::incidents::stages::fault_of_part;
use crate::ui::inspector::facts::section;
use crate::ui::inspector::reach::reach;
use crate::ui::inspector::strings as details;
use crate::ui::state::Column;
use crate::ui::state::msg::Msg;
use crate::ui::whatif::view::what_can_happen;
use crate::ui::widgets::command::steps;
use crate::ui::widgets::evidence::evidence_list;
use crate::ui::widgets::flags::flags;
use crate::ui::widgets::prose::{Seen, linked};

pub fn summary(app: &App, explanation: &Explanation) -> Html {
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
            if let Some(it) = explanation.article { { article(app, it, &seen) } }
            { lines(app, &explanation.part) }
            if !explanation.flags.is_empty() { { flags(app, &explanation.flags) } }
            { sentences(app, details::WHAT_IF, &explanation.what_if, &seen) }
            if !inspection.is_down { { what_can_happen(app, &explanation.part) } }
        </>
    }
}

/// What it is, what happens without it, and how to check it.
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

/// The purposes of the part's edges, for users who cannot point at them. Those of the map lead to their proof.
fn lines(app: &App, part: &PartId) -> Html {
    let Some(scene) = app.state.scene() else { return Html::default() };
    let entry = |edge: &Edge| {
        let words = line(&scene, edge, app.lang())?;
        Some(match edge.proof() {
            Some(proof) => {
                html! { <li><button type="button" class="link-button" onclick={app.on(Msg::Select(Some(proof.clone())))}>{ words }</button></li> }
            }
            None => html! { <li>{ words }</li> },
        })
    };
    let connections: Vec<Html> = scene.edges.iter().filter(|it| it.from == *part || it.to == *part).filter_map(entry).collect();
    html! {
        if !connections.is_empty() {
            <h3>{ app.t(details::LINES) }</h3>
            <ul class="plain-list">{ for connections }</ul>
        }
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
