//! What a text will say: which template, with which values. Only `render` turns it into sentences.

pub(crate) mod duration;
pub(crate) mod entry_fix;
pub(crate) mod entry_title;
pub(crate) mod short_why;
pub(crate) mod template;

use std::borrow::Cow;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::template::slots;
use porthole_catalogue::entry::Entry;
use porthole_model::graph::Port;
use porthole_model::object_ref::{NAME, NODE, POD};

use crate::command::Command;
use crate::wording::template::{DeclaredText, Source, Template};

/// A text of the YAML file that the calling module imports as `texts`, with a value for each slot: `say!(title, name, n = pods.len())`.
macro_rules! say {
    (@value $slot:ident) => {
        $slot
    };
    (@value $slot:ident $value:expr) => {
        $value
    };
    ($key:ident $(, $slot:ident $(= $value:expr)?)* $(,)?) => {{
        let _ = texts::$key { $($slot: ()),* };
        $crate::wording::Wording::new(
            texts::$key().into(),
            &[$((stringify!($slot), &$crate::wording::say!(@value $slot $($value)?))),*],
        )
    }};
}
pub(crate) use say;

/// The slots that hold the name of an object. Any other slot holds the user's own words, even if they look like a placeholder.
const NAME_SLOTS: [&str; 7] = ["name", "node", "pod", "workload", "host", "which", "who"];

/// The values of a template, by slot.
pub(crate) type Values = Vec<(&'static str, Wording)>;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wording {
    #[default]
    Empty,
    /// A name, a number or a quote. It is shown unchanged in both languages.
    Value(String),
    /// The name of an object that the input does not show.
    Unknown(Noun),
    /// The words for a pod with a generated name. They also replace the noun "pod" before their slot.
    Object(Box<Self>),
    /// A text of a rule, a stage or the catalogue.
    Template(Template, Values),
    /// A text whose commands contain these values, which need quotes in a shell.
    Quoting(Box<Self>, Vec<String>),
    Joined(Joint, Box<[Self; 2]>),
    /// In a fix, one of several possible causes with its own advice.
    Cause(Box<Self>),
    /// In a fix, the commands that were written for this input, in order.
    Change(Vec<Command>),
    /// A title and the name of its subject, which may be empty.
    About {
        title: Box<Self>,
        who: Box<Self>,
        is_harmless: bool,
    },
    /// A text that the model or a user of the library has already written in both languages.
    Finished(Phrase),
}

/// What an unknown name stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Noun {
    Pod,
    Node,
    Other,
}

/// How two texts are joined.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Joint {
    /// Two parts of one sentence.
    Direct,
    Sentences,
    /// A title and its reason.
    Reason,
}

impl Wording {
    /// [`say!`] expands to this.
    pub(crate) fn new(template: Template, values: &[(&'static str, &dyn Worded)]) -> Self {
        Self::Template(template, values.iter().map(|(slot, value)| (*slot, value.wording().in_slot(slot))).collect())
    }

    pub(crate) fn value(value: impl Into<String>) -> Self {
        Self::Value(value.into())
    }

    /// The name of an object, for which the model may have only a placeholder.
    pub(crate) fn name(name: &str) -> Self {
        match name {
            POD => Self::Unknown(Noun::Pod),
            NODE => Self::Unknown(Noun::Node),
            NAME => Self::Unknown(Noun::Other),
            _ => Self::value(name),
        }
    }

    pub(crate) fn entry_title(entry: &'static Entry, value: &dyn Fn(&str) -> Option<Self>) -> Self {
        Self::of_catalogue(Template { texts: [entry.en.title, entry.zh.title], source: Source::EntryTitle(entry) }, value)
    }

    pub(crate) fn entry_why(entry: &'static Entry, value: &dyn Fn(&str) -> Option<Self>) -> Self {
        Self::of_catalogue(Template { texts: [entry.en.why, entry.zh.why], source: Source::EntryWhy(entry) }, value)
    }

    /// Any other text of the catalogue, in English and in Chinese.
    pub(crate) fn of_templates(texts: [&'static str; 2], value: &dyn Fn(&str) -> Option<Self>) -> Self {
        Self::of_catalogue(Template { texts, source: Source::Catalogue }, value)
    }

    /// Takes the values of the slots that the template uses.
    fn of_catalogue(template: Template, value: &dyn Fn(&str) -> Option<Self>) -> Self {
        let mut names: Vec<&str> = template.texts.into_iter().flat_map(slots).map(|(name, _)| name).collect();
        names.sort_unstable();
        names.dedup();
        match template.texts {
            ["", _] => Self::Empty,
            _ => Self::Template(template, names.into_iter().filter_map(|name| Some((name, value(name)?))).collect()),
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::Empty
    }

    /// Whether any slot and its value pass a test.
    pub(crate) fn has_value(&self, test: &dyn Fn(&str, &str) -> bool) -> bool {
        match self {
            Self::Value(value) => test("", value),
            Self::Template(_, values) => {
                values.iter().any(|(slot, value)| if let Self::Value(text) = value { test(slot, text) } else { value.has_value(test) })
            }
            Self::Joined(_, parts) => parts.iter().any(|part| part.has_value(test)),
            Self::About { title, who, .. } => title.has_value(test) || who.has_value(test),
            Self::Object(inner) | Self::Quoting(inner, _) | Self::Cause(inner) => inner.has_value(test),
            Self::Empty | Self::Unknown(_) | Self::Change(_) | Self::Finished(_) => false,
        }
    }

    /// Whether a rule or a stage lists any part of it under `guesses`.
    pub(crate) fn is_guess(&self) -> bool {
        match self {
            Self::Template(template, _) if template.declared().is_some_and(|declared| declared.is_guess) => true,
            Self::Template(_, values) => values.iter().any(|(_, value)| value.is_guess()),
            Self::Joined(_, parts) => parts.iter().any(Self::is_guess),
            Self::About { title, .. } => title.is_guess(),
            _ => false,
        }
    }

    /// Whether a reason was appended to this title.
    pub(crate) fn has_reason(&self) -> bool {
        match self {
            Self::Joined(joint, parts) => *joint == Joint::Reason || parts.iter().any(Self::has_reason),
            Self::About { title, .. } => title.has_reason(),
            _ => false,
        }
    }

    /// The value of a slot, in any part of this text.
    pub(crate) fn slot(&self, name: &str) -> Option<&str> {
        match self {
            Self::Template(_, values) => values.iter().find_map(|(slot, value)| match value {
                Self::Value(text) if *slot == name => Some(text.as_str()),
                _ => value.slot(name),
            }),
            Self::Joined(_, parts) => parts.iter().find_map(|part| part.slot(name)),
            Self::About { title: inner, .. } | Self::Object(inner) | Self::Quoting(inner, _) | Self::Cause(inner) => inner.slot(name),
            _ => None,
        }
    }

    /// Replaces each outermost template for which `with` returns a text.
    pub(crate) fn replace_templates(&mut self, with: &mut dyn FnMut([&'static str; 2], &Self) -> Option<Self>) {
        match self {
            Self::Template(template, _) => {
                if let Some(replacement) = with(template.texts, self) {
                    *self = replacement;
                }
            }
            Self::Joined(_, parts) => parts.iter_mut().for_each(|part| part.replace_templates(with)),
            Self::Quoting(inner, _) => inner.replace_templates(with),
            _ => {}
        }
    }

    /// Other templates with the values of this one.
    pub(crate) fn with_templates(&self, templates: [&'static str; 2]) -> Self {
        match self {
            Self::Template(template, values) => Self::Template(template.part(templates), values.clone()),
            _ => Self::of_templates(templates, &|_| None),
        }
    }

    /// A part of this template, with only the values that it uses.
    pub(crate) fn excerpt(&self, templates: [&'static str; 2]) -> Self {
        let mut excerpt = self.with_templates(templates);
        if let Self::Template(_, values) = &mut excerpt {
            values.retain(|(slot, _)| templates.into_iter().flat_map(slots).any(|(name, _)| name == *slot));
        }
        excerpt
    }

    /// This sentence, then another.
    pub(crate) fn then(&self, sentence: &Self) -> Self {
        Self::Joined(Joint::Sentences, Box::new([self.clone(), sentence.clone()]))
    }

    /// This start of a sentence, then its end.
    pub(crate) fn followed_by(self, end: Self) -> Self {
        Self::Joined(Joint::Direct, Box::new([self, end]))
    }

    /// This title with a reason, unless the title already contains it.
    pub(crate) fn with_reason(self, reason: Self) -> Self {
        Self::Joined(Joint::Reason, Box::new([self, reason]))
    }

    /// This title, with the name of its subject unless it already contains that.
    pub(crate) fn about(self, who: Self, is_harmless: bool) -> Self {
        Self::About { title: Box::new(self), who: Box::new(who), is_harmless }
    }

    fn in_slot(self, slot: &str) -> Self {
        match self {
            Self::Value(name) if NAME_SLOTS.contains(&slot) && [POD, NODE, NAME].contains(&name.as_str()) => Self::name(&name),
            other => other,
        }
    }
}

/// A text without values in a table, with or without declarations: `&texts::why()`.
pub(crate) type AnyText = &'static (dyn Worded + Sync);

/// What can fill a slot.
pub(crate) trait Worded {
    fn wording(&self) -> Wording;
}

impl Worded for Wording {
    fn wording(&self) -> Wording {
        self.clone()
    }
}

impl Worded for Text {
    fn wording(&self) -> Wording {
        Wording::new((*self).into(), &[])
    }
}

impl Worded for &'static DeclaredText {
    fn wording(&self) -> Wording {
        Wording::new((*self).into(), &[])
    }
}

impl Worded for Phrase {
    fn wording(&self) -> Wording {
        Wording::Finished(self.clone())
    }
}

impl<T: Worded + ?Sized> Worded for &T {
    fn wording(&self) -> Wording {
        T::wording(self)
    }
}

macro_rules! shown_as_is {
    ($($type:ty),*) => {$(
        impl Worded for $type {
            fn wording(&self) -> Wording {
                Wording::Value(self.to_string())
            }
        }
    )*};
}
shown_as_is!(str, String, Cow<'_, str>, Command, Port<'_>, usize, u16, u32, u64, i32, i64);
