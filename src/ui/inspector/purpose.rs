//! The top of the inspector: what the part is for, with folds for what fails without it and for its configuration.

use yew::prelude::*;

use crate::base::kind::Kind;
use crate::explain::article::Article;
use crate::explain::articles::article_for;
use crate::explain::explanation::Explanation;
use crate::explain::purpose::purpose;
use crate::explain::reference::entry::CHECK;
use crate::explain::reference::topic;
use crate::model::part::PartId;
use crate::model::products;
use crate::ui::context::App;
use crate::ui::inspector::strings as details;
use crate::ui::widgets::flags::flags;
use crate::ui::widgets::prose::{Seen, linked, prose};

/// The article about the part itself. That of an ordinary pod can be about its state instead.
pub(super) fn own_article(explanation: &Explanation) -> Option<&'static Article> {
    let is_pod = matches!(&explanation.part, PartId::Pod(id) if id.kind == Kind::Pod);
    let is_about_product = |id: &str| products::all_products().any(|it| article_for(it.id).is_some_and(|it| it.id == id));
    explanation.article.filter(|it| !is_pod || it.id == "pod" || is_about_product(it.id))
}

pub(super) fn about(app: &App, explanation: &Explanation) -> Html {
    let (scene, article) = (app.state.scene(), own_article(explanation));
    let drawn = scene.as_ref().and_then(|scene| scene.parts.iter().find(|it| it.id == explanation.part));
    // A pod that is only a square in the diagram has the article of its product.
    let product = drawn
        .and_then(|it| it.product())
        .or(article.map(|it| it.id).filter(|_| matches!(explanation.part, PartId::Pod(_) | PartId::Node(_))));
    let purpose = purpose(&explanation.part, product);
    let seen = Seen::new(article.iter().filter_map(|it| Some(topic(it.id)?.id.as_str())).collect());
    let without = article.map(|it| it.without).or(purpose.as_ref().and_then(|it| it.without));
    html! {
        <>
            if let Some(it) = &purpose { <p class="details-purpose">{ prose(&app.p(&it.sentence)) }</p> }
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
