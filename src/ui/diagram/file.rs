//! A scene as elements for a printed page.

use porthole_base::i18n::Lang;
use porthole_export::svg::elements;
use porthole_layout::scene::Scene;
use yew::Html;

use crate::ui::diagram::nodes::nodes;

/// The scene as non-interactive elements, on a background that covers the `viewBox` given in `view`.
pub(crate) fn scene_elements(scene: &Scene, view: &str, lang: Lang) -> Html {
    nodes(elements(scene, view, lang))
}
