//! Turns painted SVG into Yew's nodes.

use yew::Html;
use yew::virtual_dom::{VList, VTag, VText};

use crate::export::svg::tree::Svg;

impl From<Svg> for Html {
    fn from(svg: Svg) -> Self {
        match svg {
            Svg::Element { tag, attributes, inside } => {
                let mut element = VTag::new(tag);
                for (name, value) in attributes {
                    element.add_attribute(name, value);
                }
                element.add_child((*inside).into());
                element.into()
            }
            Svg::Text(text) => VText::new(text).into(),
            Svg::List(all) => VList::with_children(all.into_iter().map(Self::from).collect(), None).into(),
        }
    }
}

impl yew::html::IntoPropValue<Html> for Svg {
    fn into_prop_value(self) -> Html {
        self.into()
    }
}
