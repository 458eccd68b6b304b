//! The top of the inspector: what the part is for, with folds for what fails without it and for its configuration.

use porthole_base::kind::Kind;
use porthole_explain::article::Article;
use porthole_explain::articles::article_about;
use porthole_explain::components::facts;
use porthole_explain::explanation::Explanation;
use porthole_explain::purpose::purpose;
use porthole_explain::reference::entry::CHECK;
use porthole_explain::reference::topic;
use porthole_model::part::PartId;
use porthole_model::products;
use porthole_model::records::record;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::inspector::strings as details;
use crate::ui::widgets::flags::flags;
use crate::ui::widgets::prose::{Seen, linked, prose};

/// The article about the part itself. That of an ordinary pod can be about its state instead.
pub(crate) fn own_article(explanation: &Explanation) -> Option<&'static Article> {
    let is_pod = matches!(&explanation.part, PartId::Pod(id) if id.kind == Kind::Pod);
    let is_about_product = |id: &str| products::all_products().any(|it| article_about(it.id).is_some_and(|it| it.id == id));
    explanation.article.filter(|it| !is_pod || it.id == "pod" || is_about_product(it.id))
}

pub(super) fn about(app: &App, explanation: &Explanation) -> Html {
    let (article, component) = (own_article(explanation), explanation.inspection.component.as_deref());
    let of_article = article.map(|it| it.id).filter(|_| matches!(explanation.part, PartId::Pod(_) | PartId::Node(_)));
    let purpose = purpose(&explanation.part, component.or(of_article));
    let sentence = explanation.inspection.purpose.as_ref().or(purpose.as_ref().map(|it| &it.sentence));
    // An article about the component itself says more than its record.
    let record = component.filter(|id| article_about(id).is_none() || article.is_none()).and_then(record);
    let facts = record.map_or_default(facts);
    let seen = Seen::new(article.iter().filter_map(|it| Some(topic(it.id)?.id.as_str())).collect());
    let without = article.map(|it| it.without).or(purpose.as_ref().and_then(|it| it.without)).filter(|_| record.is_none());
    html! {
        <>
            if let Some(it) = sentence { <p class="details-purpose">{ prose(&app.p(it)) }</p> }
            for (heading, text) in facts {
                <p class="details-record"><strong>{ app.t(heading) }</strong>{ prose(&app.p(&text)) }</p>
            }
            if let Some(without) = without {
                <details class="details-fold is-without">
                    <summary>{ app.t(if article.is_some() { details::WITHOUT_AND_HOW } else { details::WITHOUT }) }</summary>
                    <p>{ linked(app.t(without), &seen) }</p>
                    if let Some(it) = article {
                        <section class="article">
                            <h3>{ app.t(it.name) }</h3>
                            <p>{ linked(app.t(it.what), &seen) }</p>
                            <p class="article-picture">{ app.t(it.picture) }</p>
                            <h4>{ app.t(CHECK) }</h4>
                            <p>{ linked(app.t(it.check), &seen) }</p>
                        </section>
                    }
                </details>
            }
            if !explanation.flags.is_empty() {
                <details class="details-fold is-configuration">
                    <summary>{ app.t(details::CONFIGURATION) }</summary>
                    { flags(app, &explanation.flags) }
                </details>
            }
        </>
    }
}
