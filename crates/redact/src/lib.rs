//! Masks secrets and names in text.
//!
//! It must not know the parsers or the cluster, and works on the text alone. Start reading at `masker.rs`.
//!
//! ```text
//! password: aHVudGVyMg==      →  password: <redacted>
//! postgres://app:hunter2@db   →  postgres://app:<redacted>@db
//! ```
//! Line count, keys and format are preserved, so masked text parses like the original.

mod addresses;
pub mod aliases;
pub mod arguments;
mod assignments;
mod columns;
mod commands;
mod config;
mod directives;
mod echoed;
mod endpoints;
mod escapes;
pub mod hit;
pub mod identifier;
mod inline;
mod json;
mod keys;
mod labels;
mod line;
pub mod literals;
mod loose;
pub mod masker;
pub mod masks;
mod needles;
pub mod personal;
mod program;
pub mod random;
pub mod scan;
mod secret_data;
mod shapes;
mod siblings;
mod triggers;
mod url;
mod words;

use std::borrow::Cow;
use std::ops::Range;

use porthole_base::order::SharedSort;

pub use crate::config::called_services;
use crate::hit::{Finds, Found, Secret};
use crate::scan::Scan;

/// The replacement for a secret.
pub const MASK: &str = porthole_base::strings::MASK;

/// What replaces a value under `data` of a Secret that the API server cannot decode.
pub const NOT_BASE64: &str = "<redacted: not base64>";

/// A masked text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Redacted {
    /// The text, with the same number of lines as the original.
    pub text: String,
    /// What was replaced, in order.
    pub hits: Vec<Found>,
}

/// Masks a text.
pub fn mask_text(text: &str) -> Redacted {
    let mut scan = Scan::default();
    scan.push(text);
    let found = scan.finish();
    Redacted { text: masked(text, 0, &found).into_owned(), hits: found }
}

/// Masks a single value by its key, which may be a path (`data.password`, `env.DB_HOST`) or empty.
pub fn value<'a>(key: &str, value: &'a str) -> Cow<'a, str> {
    changed(key, value).map_or(Cow::Borrowed(value), Cow::Owned)
}

/// The masked value; `None` if it contains no secret. Called for every string of a cluster, so that case must be fast.
pub fn changed(key: &str, value: &str) -> Option<String> {
    if value.len() < 2 {
        return None;
    }
    let kind = if keys::may_be_secret(key) { keys::of_path(key, value) } else { None };
    let data_key = key.strip_prefix("data.").filter(|_| kind == Some(Secret::Data));
    if kind == Some(Secret::Env) || data_key.is_some() {
        let mut found = Vec::new();
        let finds = &mut Finds { all: &mut found, base: 0, line: 1 };
        match data_key {
            Some(key) => config::push(key, value, 0, finds),
            None => endpoints::push(keys::variable_of_path(key), value, 0, Secret::Env, finds),
        }
        return Some(masked(value, 0, &found).into_owned()).filter(|it| it != value);
    }
    // The `key` of a `secretKeyRef` is a name, even if it looks generated.
    if kind.is_some() || keys::is_labelled_secret(key, value) && !key.ends_with("KeyRef.key") {
        return Some(MASK.to_owned());
    }
    if !triggers::has_trigger(value) {
        return None;
    }
    let mut scan = Scan::default();
    scan.push(value);
    match masked(value, 0, &scan.finish()) {
        Cow::Owned(masked) => Some(masked),
        Cow::Borrowed(_) => None,
    }
}

/// Whether the name of an environment variable implies a host: `DB_HOST`, `cartAddr`. Only then is a bare word left unmasked.
pub fn is_host_variable(name: &str) -> bool {
    endpoints::names_host(name)
}

pub fn is_secret_variable(name: &str) -> bool {
    endpoints::names_secret(name)
}

/// Whether a value is a secret by its name, and not a switch, a small number or a reference.
pub fn is_named_secret(name: &str, value: &str) -> bool {
    keys::secret(name, value).is_some() && !keys::is_plain_value(value)
}

/// A text with some ranges replaced. Of overlapping ones, the first counts, and takes the rest of the others with it.
pub fn replace_ranges<'a>(text: &'a str, mut edits: Vec<(Range<usize>, Cow<'_, str>)>) -> Cow<'a, str> {
    if edits.is_empty() {
        return Cow::Borrowed(text);
    }
    edits.order_by_key(|(range, _)| range.start);
    let (mut out, mut done) = (String::new(), 0);
    for (range, replacement) in edits {
        if let Some(between) = text.get(done..range.start) {
            out.extend([between, &replacement]);
        }
        done = done.max(range.end);
    }
    Cow::Owned(out + text.get(done..).unwrap_or_default())
}

/// The mask for a value under `data` of a Secret: [`NOT_BASE64`] if the API server would refuse it, else [`MASK`].
pub fn mask_of_secret_data(value: &str) -> &'static str {
    if value != NOT_BASE64 && (secret_data::is_base64(value) || secret_data::is_hidden(value)) { MASK } else { NOT_BASE64 }
}

/// The key by which to mask the `value` beside a `name`. `item` is the path of their object, such as `env.0`.
pub fn key_of_named_value(item: &str, name: &str) -> String {
    let is_variable = item.rsplit('.').nth(1).and_then(keys::collection) == Some(keys::Collection::Env);
    if is_variable { format!("env.{name}") } else { name.to_owned() }
}

/// Whether an argument is a flag that takes a secret as the next argument.
fn is_flag(argument: &str) -> bool {
    argument.strip_prefix("--").is_some_and(|flag| keys::secret_of_key(flag).is_some())
}

/// Masks a piece of a text. `from` is its offset in the whole text, which `found` refers to.
pub fn masked<'a>(piece: &'a str, from: usize, found: &[Found]) -> Cow<'a, str> {
    let to = from + piece.len();
    let first = found.partition_point(|it| it.to as usize <= from);
    let here = found.get(first..).unwrap_or_default().iter().take_while(|it| (it.from as usize) < to);
    let (mut out, mut done) = (String::new(), 0);
    for it in here {
        let begins = (it.from as usize).saturating_sub(from);
        out.push_str(piece.get(done..begins).unwrap_or_default());
        out.push_str(MASK);
        if it.number > 0 {
            out.push_str(&it.number.to_string());
        }
        done = (it.to as usize - from).min(piece.len());
    }
    if done == 0 {
        return Cow::Borrowed(piece);
    }
    out.push_str(piece.get(done..).unwrap_or_default());
    Cow::Owned(out)
}
