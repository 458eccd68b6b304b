//! The legend of the diagram.

use porthole_base::i18n::{Lang, Text};
use porthole_base::text;
use porthole_export::picture::symbols::{notation, symbols};
use porthole_export::svg::tree::Svg;
use porthole_layout::scene::Scene;
use yew::prelude::*;

use crate::ui::diagram::nodes::nodes;
use crate::ui::diagram::sheet::Sheet;

#[derive(PartialEq, Properties)]
pub(crate) struct LegendProps {
    pub scene: Sheet,
    pub lang: Lang,
}

/// The line below the diagram. The cards of a fitted scene say their state in words, so it needs only its notation and a hint.
#[component]
pub(crate) fn Legend(props: &LegendProps) -> Html {
    let (scene, lang) = (&props.scene, props.lang);
    if !scene.is_fitted() {
        return legend(scene, lang);
    }
    let hint = if scene.edges.iter().any(|edge| edge.proof().is_some()) {
        text!("Select a card to see what it does, or an arrow to see its proof.", "选择卡片可了解其作用，选择箭头可查看依据。")
    } else {
        text!("Select a card to see what it does. Double-click to open it.", "选择卡片可了解其作用，双击可进入下一层。")
    };
    row(notation(scene), Some(hint), lang)
}

/// All symbols that a scene uses.
pub(crate) fn legend(scene: &Scene, lang: Lang) -> Html {
    row(symbols(scene), None, lang)
}

fn row(entries: Vec<(Svg, Text)>, hint: Option<Text>, lang: Lang) -> Html {
    html! {
        <ul class="dg-legend" aria-label={text!("Legend", "图例").get(lang)}>
            { for entries.into_iter().map(|(sign, meaning)| entry(sign, meaning, lang)) }
            if let Some(hint) = hint { <li>{ hint.get(lang) }</li> }
        </ul>
    }
}

fn entry(sign: Svg, words: Text, lang: Lang) -> Html {
    html! { <li><svg viewBox="0 0 24 20" width="24" height="20" aria-hidden="true">{ nodes(sign) }</svg>{ words.get(lang) }</li> }
}
