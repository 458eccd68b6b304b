//! A tree of SVG elements. The page turns it into DOM nodes, and a file gets it as text.

use crate::xml::xml;

/// An element, a text, or several of them.
#[derive(Clone, Debug)]
pub enum Svg {
    Element { tag: &'static str, attributes: Vec<(&'static str, String)>, inside: Box<Self> },
    Text(String),
    List(Vec<Self>),
}

/// A list of values that are each an [`Svg`] or an optional one.
#[macro_export]
macro_rules! svg {
    ($($item:expr),* $(,)?) => { $crate::svg::tree::Svg::List(vec![$($item.into()),*]) };
}
pub use svg;

impl Svg {
    pub(crate) fn element(tag: &'static str) -> Self {
        Self::Element { tag, attributes: Vec::new(), inside: Box::default() }
    }

    pub(crate) fn group(inside: Self) -> Self {
        Self::element("g").around(inside)
    }

    /// Adds an attribute to an element.
    pub(crate) fn with(mut self, name: &'static str, value: impl Into<String>) -> Self {
        if let Self::Element { attributes, .. } = &mut self {
            attributes.push((name, value.into()));
        }
        self
    }

    /// Sets the content of an element.
    pub(crate) fn around(mut self, content: Self) -> Self {
        if let Self::Element { inside, .. } = &mut self {
            **inside = content;
        }
        self
    }

    /// Appends it as XML.
    pub(crate) fn write(&self, out: &mut String) {
        match self {
            Self::Element { tag, attributes, inside } => {
                *out += &format!("<{tag}");
                for (name, value) in attributes {
                    *out += &format!(" {name}=\"{}\"", xml(value));
                }
                out.push('>');
                inside.write(out);
                *out += &format!("</{tag}>");
            }
            Self::Text(text) => *out += &xml(text),
            Self::List(all) => all.iter().for_each(|it| it.write(out)),
        }
    }
}

impl Default for Svg {
    fn default() -> Self {
        Self::List(Vec::new())
    }
}

impl From<Option<Self>> for Svg {
    fn from(it: Option<Self>) -> Self {
        it.unwrap_or_default()
    }
}

impl FromIterator<Self> for Svg {
    fn from_iter<I: IntoIterator<Item = Self>>(all: I) -> Self {
        Self::List(all.into_iter().collect())
    }
}
