//! An entry in a catalogue of flags.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::phrase;

use crate::explanation::Verdict;
use crate::flags::command::Command;

/// The judgement of a value, with a reason if that adds to the flag's meaning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Opinion {
    /// Good, bad or in between.
    pub(crate) verdict: Verdict,
    /// The reason.
    pub(crate) remark: Option<Phrase>,
}

/// Judges a value in the context of its command; `None` if there is nothing to say.
pub(crate) type Judge = fn(value: &str, command: &Command<'_>) -> Option<Opinion>;

/// Judges the absence of a flag; `None` if that is fine.
pub(crate) type JudgeAbsence = fn(command: &Command<'_>) -> Option<Opinion>;

/// A flag of a component.
#[derive(Clone, Copy, Debug)]
pub struct Flag {
    /// Without dashes.
    pub(crate) name: &'static str,
    /// What it sets.
    pub(crate) meaning: Text,
    /// The default, if it is the same in all current releases.
    pub(crate) default: Option<&'static str>,
    /// The first release of its component that does not have it, if it was removed.
    pub(crate) removed: Option<&'static str>,
    /// Whether it is boolean: `--profiling` means `--profiling=true`.
    pub(crate) switch: bool,
    /// Judges a value.
    pub(crate) judge: Option<Judge>,
    /// Judges its absence.
    pub(crate) absence: Option<JudgeAbsence>,
}

impl Flag {
    /// What it sets and, if it was removed, since when.
    pub(crate) fn explained(&self) -> Phrase {
        let means = self.meaning.phrase();
        let Some(release) = self.removed else { return means };
        let gone = phrase!("{release} and later do not start with this flag.", "{release} 起，带有该参数时无法启动。", release = release);
        Phrase { en: [means.en.as_str(), " ", gone.en.as_str()].concat(), zh: means.zh + &gone.zh }
    }
}

impl Opinion {
    fn some(verdict: Verdict, remark: impl Into<Phrase>) -> Option<Self> {
        Some(Self { verdict, remark: Some(remark.into()) })
    }

    /// A risk or a mistake.
    pub(crate) fn bad(remark: impl Into<Phrase>) -> Option<Self> {
        Self::some(Verdict::Bad, remark)
    }

    /// Worth knowing.
    pub(crate) fn notable(remark: impl Into<Phrase>) -> Option<Self> {
        Self::some(Verdict::Notable, remark)
    }

    /// As it should be.
    pub(crate) fn good(remark: impl Into<Phrase>) -> Option<Self> {
        Self::some(Verdict::Good, remark)
    }

    /// Neither good nor bad, but with a comment.
    pub(crate) fn plain(remark: impl Into<Phrase>) -> Option<Self> {
        Self::some(Verdict::Plain, remark)
    }
}
