//! Kinds of secrets, their locations and their counts.

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use serde::{Deserialize, Serialize};

use crate::MASK;

/// The kind of a secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Secret {
    /// A private key, as PEM or in base64.
    PrivateKey,
    /// A password, by its key or in a URL.
    Password,
    /// A token or an API key, by its key or its shape.
    Token,
    /// A value of a Secret.
    SecretData,
    /// A value of a Secret or a ConfigMap whose kind is unknown, because `kind` comes later or was cut off.
    Data,
    /// The output of a command that prints a secret.
    Output,
    /// A value of a ConfigMap.
    ConfigData,
    /// The value of an environment variable.
    Env,
    /// An e-mail address.
    Mail,
}

impl Secret {
    /// All kinds, most sensitive first.
    pub(crate) const ALL: [Self; 9] = [
        Self::PrivateKey,
        Self::Password,
        Self::Token,
        Self::SecretData,
        Self::Data,
        Self::Output,
        Self::ConfigData,
        Self::Env,
        Self::Mail,
    ];

    /// Whether this is likely a credential. The other kinds are masked as a precaution.
    pub fn grave(self) -> bool {
        !matches!(self, Self::ConfigData | Self::Env | Self::Mail)
    }

    /// A count with its noun, such as "2 passwords".
    pub fn count_phrase(self, count: u32) -> Phrase {
        match (self, count) {
            (Self::PrivateKey, 1) => phrase!("1 private key", "1 个私钥"),
            (Self::PrivateKey, n) => phrase!("{n} private keys", "{n} 个私钥", n = n),
            (Self::Password, 1) => phrase!("1 password", "1 个密码"),
            (Self::Password, n) => phrase!("{n} passwords", "{n} 个密码", n = n),
            (Self::Token, 1) => phrase!("1 token", "1 个令牌"),
            (Self::Token, n) => phrase!("{n} tokens", "{n} 个令牌", n = n),
            (Self::SecretData, 1) => phrase!("1 Secret value", "1 个 Secret 中的值"),
            (Self::SecretData, n) => phrase!("{n} Secret values", "{n} 个 Secret 中的值", n = n),
            (Self::Data, 1) => phrase!("1 Secret or ConfigMap value", "1 个 Secret 或 ConfigMap 中的值"),
            (Self::Data, n) => phrase!("{n} Secret or ConfigMap values", "{n} 个 Secret 或 ConfigMap 中的值", n = n),
            (Self::Output, 1) => phrase!("1 line containing a secret", "1 行含敏感信息的输出"),
            (Self::Output, n) => phrase!("{n} lines containing secrets", "{n} 行含敏感信息的输出", n = n),
            (Self::ConfigData, 1) => phrase!("1 ConfigMap value", "1 个 ConfigMap 中的值"),
            (Self::ConfigData, n) => phrase!("{n} ConfigMap values", "{n} 个 ConfigMap 中的值", n = n),
            (Self::Env, 1) => phrase!("1 environment variable", "1 个环境变量"),
            (Self::Env, n) => phrase!("{n} environment variables", "{n} 个环境变量", n = n),
            (Self::Mail, 1) => phrase!("1 email address", "1 个邮箱地址"),
            (Self::Mail, n) => phrase!("{n} email addresses", "{n} 个邮箱地址", n = n),
        }
    }
}

/// The number of secrets of one kind in a text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub kind: Secret,
    pub count: u32,
    /// The 1-based lines of the first few.
    pub lines: Vec<u32>,
}

/// Maximum number of lines listed per kind.
const MAX_LISTED_LINES: usize = 20;

/// Counts secrets by kind, most sensitive first.
pub fn tally(found: &[Found]) -> Vec<Tally> {
    let mut all = Secret::ALL.map(|kind| Tally { kind, count: 0, lines: Vec::new() });
    for it in found {
        if let Some(tally) = all.get_mut(it.kind as usize) {
            tally.count += 1;
            if tally.lines.len() < MAX_LISTED_LINES && tally.lines.last() != Some(&it.line) {
                tally.lines.push(it.line);
            }
        }
    }
    all.into_iter().filter(|it| it.count > 0).collect()
}

/// Sums the tallies of several texts by kind.
pub fn totals<'a>(tallies: impl Iterator<Item = &'a Tally>) -> Vec<(Secret, u32)> {
    let mut all: Vec<(Secret, u32)> = Vec::new();
    for tally in tallies {
        match all.iter_mut().find(|(kind, _)| *kind == tally.kind) {
            Some((_, count)) => *count += tally.count,
            None => all.push((tally.kind, tally.count)),
        }
    }
    all
}

/// The location of a secret. Offsets are 32-bit, as in spans.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Found {
    /// Its first byte.
    pub from: u32,
    /// The byte after its last.
    pub to: u32,
    /// Its line, 1-based.
    pub line: u32,
    pub kind: Secret,
    /// Follows the mask unless it is 0, so that different values of one field stay different.
    pub number: u16,
}

/// Collects the secrets of a line and converts their offsets to those of the whole text.
pub(super) struct Finds<'a> {
    /// Everything found so far in the text.
    pub all: &'a mut Vec<Found>,
    /// The offset of the line, or of the part being scanned.
    pub base: usize,
    /// The 1-based line number.
    pub line: u32,
}

impl Finds<'_> {
    /// Records a secret. The offsets are relative to `base`.
    pub(crate) fn push(&mut self, from: usize, to: usize, kind: Secret) {
        let short = |at: usize| u32::try_from(self.base + at).unwrap_or(u32::MAX);
        if from < to {
            self.all.push(Found { from: short(from), to: short(to), line: self.line, kind, number: 0 });
        }
    }

    /// A collector for the part of the line that starts at `at`.
    pub(crate) fn within(&mut self, at: usize) -> Finds<'_> {
        Finds { all: self.all, base: self.base + at, line: self.line }
    }
}

/// Sorts the matches from index `before` on, merges overlapping ones and drops those that are already masked.
pub(super) fn tidy(line: &str, base: usize, before: usize, all: &mut Vec<Found>) {
    let mut fresh = all.split_off(before);
    fresh.order_by_key(|it| it.from);
    for it in fresh {
        let text = line.get((it.from as usize).saturating_sub(base)..(it.to as usize).saturating_sub(base));
        match all.get_mut(before..).and_then(<[Found]>::last_mut) {
            _ if text == Some(MASK) => {}
            Some(last) if it.from <= last.to => last.to = last.to.max(it.to),
            _ => all.push(it),
        }
    }
}
