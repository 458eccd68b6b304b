//! Turns painted SVG into Yew's nodes.

use porthole_export::svg::tree::Svg;
use yew::Html;
use yew::virtual_dom::{VList, VTag, VText};

pub(crate) fn nodes(svg: Svg) -> Html {
    match svg {
        Svg::Element { tag, attributes, inside } => {
            let mut element = VTag::new(tag);
            for (name, value) in attributes {
                element.add_attribute(name, value);
            }
            element.add_child(nodes(*inside));
            element.into()
        }
        Svg::Text(text) => VText::new(text).into(),
        Svg::List(all) => VList::with_children(all.into_iter().map(nodes).collect(), None).into(),
    }
}
