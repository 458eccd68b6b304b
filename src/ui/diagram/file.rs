//! A scene as a standalone SVG document, and as elements for a printed page.

use porthole_base::i18n::Lang;
use porthole_export::svg::{document, elements};
use porthole_layout::scene::Scene;
use yew::Html;

use crate::ui::diagram::nodes::nodes;

/// The SVG document. `view` is its `viewBox` (empty for the whole scene), and `style` is the CSS to embed.
pub fn svg(scene: &Scene, view: &str, style: &str, lang: Lang) -> String {
    document(scene, view, style, lang)
}

/// The scene as non-interactive elements, on a background that covers the `viewBox` given in `view`.
pub fn scene_elements(scene: &Scene, view: &str, lang: Lang) -> Html {
    nodes(elements(scene, view, lang))
}
