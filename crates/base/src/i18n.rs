//! Text in English and Chinese. A text that lacks one of the two does not compile.

use std::fmt::{self, Display, Formatter};

use serde::{Deserialize, Serialize};

use crate::CHECKED;
use crate::placeholders::as_rendered;
use crate::template::{fill, slots};

/// A supported language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lang {
    #[default]
    En,
    /// Simplified Chinese (简体中文).
    Zh,
}

impl Lang {
    /// All languages, in the order of the language menu.
    pub const ALL: [Self; 2] = [Self::En, Self::Zh];

    /// The BCP 47 tag, as for the `lang` attribute.
    pub const fn tag(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::Zh => "zh-CN",
        }
    }

    /// The language of a BCP 47 tag such as `zh-Hans-CN` or `en_US`; `None` if it is not supported.
    pub fn from_tag(tag: &str) -> Option<Self> {
        let primary = tag.split(['-', '_']).next().unwrap_or_default();
        match primary.to_ascii_lowercase().as_str() {
            "zh" => Some(Self::Zh),
            "en" => Some(Self::En),
            _ => None,
        }
    }
}

/// A fixed text in both languages, created by [`text!`](crate::text!). Stored as one string with a separator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Text(&'static str);

impl Text {
    /// Wraps the joined string that the macro produces.
    pub const fn joined(both: &'static str) -> Self {
        Self(both)
    }

    /// The text in one language.
    pub fn get(self, lang: Lang) -> &'static str {
        match lang {
            Lang::En => self.en(),
            Lang::Zh => self.zh(),
        }
    }

    /// English.
    pub fn en(self) -> &'static str {
        split_languages(self.0).0
    }

    /// 简体中文.
    pub fn zh(self) -> &'static str {
        split_languages(self.0).1
    }

    /// Converts to an owned phrase.
    pub fn phrase(self) -> Phrase {
        let (en, zh) = split_languages(self.0);
        Phrase { en: as_rendered(en).into_owned(), zh: as_rendered(zh).into_owned() }
    }
}

/// Separates the parts that the macros join.
const SEPARATOR: char = '\u{1f}';

fn split_languages(both: &str) -> (&str, &str) {
    both.split_once(SEPARATOR).unwrap_or_default()
}

/// A text with values filled in, in both languages; made by [`phrase!`](crate::phrase).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Phrase {
    pub en: String,
    /// 简体中文.
    pub zh: String,
}

impl Phrase {
    /// The phrase in one language.
    pub fn get(&self, lang: Lang) -> &str {
        match lang {
            Lang::En => &self.en,
            Lang::Zh => &self.zh,
        }
    }

    /// Fills in a template; [`phrase!`](crate::phrase) expands to this. `joined` holds the two templates, then the names of `values`.
    pub fn from_template(joined: &str, values: &[&dyn Display]) -> Self {
        let mut parts = joined.split(SEPARATOR);
        let (en, zh) = (&as_rendered(parts.next().unwrap_or_default()), &as_rendered(parts.next().unwrap_or_default()));
        assert!(!CHECKED || parts.clone().all(|name| slots(en).any(|(slot, _)| slot == name)), "a slot takes no format options: {en}");
        let value = |slot: &str| parts.clone().position(|name| name == slot).and_then(|at| values.get(at));
        Self { en: fill(en, &|slot| value(slot).map(|it| it.to_string())), zh: fill(zh, &|slot| value(slot).map(|it| format!("{it:#}"))) }
    }

    /// A name that is the same in both languages.
    pub fn untranslated(name: impl Into<String>) -> Self {
        let en = name.into();
        Self { zh: en.clone(), en }
    }
}

/// Formats a number with thousands separators if it has five digits or more: `8000`, `65,301`.
pub fn thousands(number: u64) -> String {
    let digits = number.to_string();
    if digits.len() < 5 {
        return digits;
    }
    let mut out = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// Lets a phrase be a value in another phrase: `{}` is English, `{:#}` is Chinese.
impl Display for Phrase {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(if f.alternate() { &self.zh } else { &self.en })
    }
}

impl From<Text> for Phrase {
    fn from(text: Text) -> Self {
        text.phrase()
    }
}

/// A [`Phrase`] from two format strings over the same named values, each of which must use all of them.
///
/// ```
/// let p = porthole_base::phrase!("{n} ‹pod|pods›", "{n} 个 Pod", n = 3);
/// assert_eq!((p.en.as_str(), p.zh.as_str()), ("3 pods", "3 个 Pod"));
/// ```
///
/// `‹singular|plural›` agrees with the nearest number that was filled in before it.
///
/// The format strings are checked by the compiler but filled in at run time by one shared function: a `format!` for each
/// language and text would make up a good part of the WebAssembly.
#[doc(hidden)]
#[macro_export]
macro_rules! phrase {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::i18n::Phrase::from_template($crate::both!($en, $zh), &[])
    };
    ($en:literal, $zh:literal $(, $name:ident = $value:expr)+ $(,)?) => {{
        // Never called: the compiler rejects an unknown value, and one that a language leaves out.
        $(let $name = &$value;)+
        let _checked = || (::std::format_args!($en $(, $name = $name)+).as_str().is_some(), ::std::format_args!($zh $(, $name = $name)+).as_str().is_some());
        $crate::i18n::Phrase::from_template($crate::both!($en, $zh $(, $name)+), &[$($name as &dyn ::std::fmt::Display),+])
    }};
}

/// Joins two literals and the names of their values with the separator.
#[doc(hidden)]
#[macro_export]
macro_rules! both {
    ($en:literal, $zh:literal $(, $name:ident)*) => {
        ::std::concat!($en, "\u{1f}", $zh $(, "\u{1f}", stringify!($name))*)
    };
}

/// A [`Text`] from two literals.
#[doc(hidden)]
#[macro_export]
macro_rules! text {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::i18n::Text::joined($crate::both!($en, $zh))
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_agree_with_the_nearest_number_before_them() {
        for (pods, node, nodes, expected) in [
            (1, "a", 2, "1 pod on a is down; 2 nodes"),
            (0, "a", 1, "0 pods on a are down; 1 node"),
            (21, "‹x|y›", 1, "21 pods on ‹x|y› are down; 1 node"),
        ] {
            let phrase = phrase!(
                "{pods} ‹pod|pods› on {node} ‹is|are› down; {nodes} ‹node|nodes›",
                "{pods} {node} {nodes}",
                pods = pods,
                node = node,
                nodes = nodes
            );
            assert_eq!(phrase.en, expected);
        }
    }

    #[test]
    fn thousands_are_set_apart() {
        for (number, text) in [(0, "0"), (8000, "8000"), (65_301, "65,301"), (1_234_567, "1,234,567")] {
            assert_eq!(thousands(number), text);
        }
    }
}
