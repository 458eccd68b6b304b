//! Secrets in JSON, whether a line holds one pair or a whole list, also in JSON that is a string of other JSON.

use memchr::memchr_iter;
use porthole_base::tree::bytes::pass_strings;

use crate::escapes::Resolved;
use crate::hit::{Finds, Found, Secret};
use crate::is_flag;
use crate::keys::{Collection, collection, entry, is_harmless_value, is_plain_value, is_secret_name, named_value, secret, variable};
use crate::loose::{self, Open};
use crate::program::{Argument, Program};
use crate::random::is_random;
use crate::triggers::{self, Triggers};
use crate::{config, endpoints};

/// Longer lines are only scanned near trigger words.
const LONG_LINE_LEN: usize = 1_000;

/// The state of the JSON scanner. It carries over between lines, starting at the first line with a trigger word.
#[derive(Clone, Debug, Default)]
pub(super) struct Json {
    depth: i32,
    /// The depth and the kind of the collection whose values are being masked.
    hide: Option<(i32, Collection)>,
    /// That collection is called `data`, so it may be that of a ConfigMap.
    is_config: bool,
    key: String,
    /// The `name` of the current object, if its `value` may be a secret.
    name: String,
    /// The previous string was a flag whose value is a secret.
    flag: bool,
    /// The previous string was a flag whose value is a secret if it looks generated.
    label: bool,
    /// The program whose arguments are read, if it takes a password in a short flag.
    program: Option<Program>,
}

impl Json {
    /// A reader for the value of a key that introduces a collection.
    pub(crate) fn of_collection(collection: Collection) -> Self {
        Self { hide: Some((1, collection)), ..Self::default() }
    }

    /// Whether the state affects the next line.
    pub(crate) fn open(&self) -> bool {
        self.hide.is_some() || self.flag || self.label || self.program.is_some() || !self.name.is_empty()
    }

    /// Records the secrets in a piece of a line; `quote` is the number of backslashes before each string delimiter. Returns the number of
    /// bytes consumed: all of them, unless the piece is not the `last` and ends in a string.
    pub(crate) fn find(&mut self, text: &str, quote: usize, last: bool, finds: &mut Finds<'_>) -> usize {
        let bytes = text.as_bytes();
        let (mut at, mut next_search) = (0, 0);
        let mut ahead = (quote == 0 && text.len() > LONG_LINE_LEN).then(|| Triggers::new(text));
        while let Some(byte) = bytes.get(at) {
            if at >= next_search
                && !self.open()
                && let Some(triggers) = &mut ahead
            {
                // Skip to the next trigger word. The depth is irrelevant outside a masked collection.
                let next = triggers.next(text, at);
                if next.is_none() && last {
                    return text.len();
                }
                let next = next.unwrap_or(text.len());
                next_search = next + 1;
                at = pass_strings(bytes, at, next);
                self.key.clear();
                continue;
            }
            match byte {
                b'"' => {
                    let from = at + 1;
                    let end = close(text, from, quote);
                    let after = end.map_or(text.len(), |end| end + quote + 1);
                    let next = bytes.get(after..).unwrap_or_default().iter().find(|it| !it.is_ascii_whitespace());
                    if !last && next.is_none() {
                        return at.saturating_sub(quote);
                    }
                    let value = text.get(from..end.unwrap_or(text.len())).unwrap_or_default();
                    // Ruby prints `"password" => "x"`.
                    if matches!(next, Some(b':' | b'=')) {
                        self.key = Resolved::new(value).map_or_else(|| value.to_owned(), |it| it.text);
                    } else {
                        self.value(value, quote, &mut finds.within(from));
                    }
                    at = after;
                    continue;
                }
                b'{' | b'[' => {
                    self.depth += 1;
                    let hide = match self.key.as_str() {
                        // The data of a ControllerRevision is the template of a pod.
                        "spec" if self.hide == Some((self.depth - 1, Collection::Data)) => {
                            self.hide = None;
                            None
                        }
                        // The keys of `managedFields` (`f:env`) are not fields.
                        key if key.starts_with("f:") => None,
                        key => collection(key).filter(|it| *byte == b'{' || *it == Collection::Env),
                    };
                    self.is_config = if self.hide.is_none() { self.key == "data" } else { self.is_config };
                    self.hide = self.hide.or(hide.map(|hide| (self.depth, hide)));
                    self.key.clear();
                    (self.flag, self.label, self.program) = (false, false, None);
                }
                b'}' | b']' => {
                    if self.hide.is_some_and(|(depth, _)| self.depth <= depth) {
                        self.hide = None;
                    }
                    self.depth -= 1;
                    self.name.clear();
                    (self.flag, self.label, self.program) = (false, false, None);
                }
                b',' => self.key.clear(),
                b'0'..=b'9' => {
                    let rest = text.get(at..).unwrap_or_default();
                    let end = rest.find([',', '}', ']', ' ', '\n', '"', '\\']).unwrap_or(rest.len());
                    // A number is unlikely to be a token, but may be a password.
                    if let Some(kind @ Secret::Password) = secret(&self.key, rest.get(..end).unwrap_or_default()) {
                        finds.push(at, at + end, kind);
                    }
                    at += end.max(1);
                    continue;
                }
                _ => {}
            }
            at += 1;
        }
        text.len()
    }

    fn value(&mut self, value: &str, quote: usize, finds: &mut Finds<'_>) {
        let flag = std::mem::take(&mut self.flag);
        let key = self.key.as_str();
        let label = std::mem::take(&mut self.label);
        let is = |word: &str| key.eq_ignore_ascii_case(word);
        let kind = match self.hide {
            Some((_, Collection::Env)) if is("value") => variable(&self.name, value),
            Some((_, Collection::Env)) if is("name") || is("key") => {
                value.clone_into(&mut self.name);
                None
            }
            // Container runtimes print a list of `NAME=value`.
            Some((_, Collection::Env)) if key.is_empty() => {
                if let Some((name, text)) = value.split_once('=')
                    && let Some(kind) = variable(name, text)
                {
                    return finds.push(name.len() + 1, value.len(), kind);
                }
                None
            }
            Some((depth, collection)) if collection != Collection::Env || depth == self.depth => entry(collection, key, value),
            _ if is("value") && !self.name.is_empty() => named_value(&self.name, value),
            _ if (is("name") || is("key") || is("path")) && is_secret_name(value) => {
                value.clone_into(&mut self.name);
                secret(key, value)
            }
            _ if label && is_random(value) => Some(Secret::Token),
            _ if flag && !value.starts_with('-') => (!is_harmless_value(value)).then_some(Secret::Password),
            _ if key == "auth" && value.len() > 7 && !is_plain_value(value) => Some(Secret::Password),
            _ => secret(key, value),
        };
        if kind == Some(Secret::Data) && self.is_config && quote == 0 {
            return config::push(key, value, 0, finds);
        }
        if let Some(kind) = kind {
            let name = if is("value") { self.name.as_str() } else { key };
            return endpoints::push(if self.hide.is_some() { name } else { "" }, value, 0, kind, finds);
        }
        if key == "kind" {
            resolve(value, finds.all);
        }
        match self.program.map(|it| it.argument(value)) {
            Some(Argument::Flag) => {
                self.flag = true;
                return;
            }
            Some(Argument::Attached(at)) => return finds.push(at, value.len(), Secret::Password),
            _ => {}
        }
        if !triggers::has_trigger(value) {
            return;
        }
        // Only a list has values without a key.
        if key.is_empty() {
            self.program = self.program.or(Program::from_argument(value));
        }
        if value.trim_start().starts_with(['{', '[']) && value.contains("\\\"") {
            Self::default().find(value, quote * 2 + 1, true, finds);
        } else {
            let Open { flag, label, .. } = loose::find(value, finds);
            self.label = label && value.starts_with("--");
            self.flag = flag || is_flag(value);
        }
    }
}

/// The end of the string that starts at `from`. Quotes of more deeply nested strings are skipped.
fn close(text: &str, from: usize, quote: usize) -> Option<usize> {
    let rest = text.as_bytes().get(from..)?;
    let ends = memchr_iter(b'"', rest).find_map(|at| {
        let slashes = rest.get(..at)?.iter().rev().take_while(|it| **it == b'\\').count();
        (level(slashes) <= level(quote)).then_some(at.saturating_sub(quote))
    })?;
    Some(from + ends)
}

/// The nesting level of a quote, given the backslashes before it. Each level doubles them and adds one.
fn level(mut slashes: usize) -> u32 {
    let mut level = 0;
    while slashes % 2 == 1 {
        slashes /= 2;
        level += 1;
    }
    level
}

/// Reclassifies the preceding `data` values once the object's `kind`, which is printed after them, is known.
pub(super) fn resolve(kind: &str, all: &mut [Found]) {
    let kind = match kind {
        "Secret" => Secret::SecretData,
        "ConfigMap" => Secret::ConfigData,
        _ => return,
    };
    for found in all.iter_mut().rev().take_while(|it| !matches!(it.kind, Secret::SecretData | Secret::ConfigData)) {
        if found.kind == Secret::Data {
            found.kind = kind;
        }
    }
}
