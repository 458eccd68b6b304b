//! What the other modules share: they read YAML, and write Rust constants.

use std::collections::BTreeSet;
use std::error::Error;
use std::fmt::Display;
use std::path::PathBuf;

use porthole_base::sentences::{MAX_BRIEF_CHARS, sentences};
use porthole_base::template::slots;
use serde::Deserialize;
use serde::de::DeserializeOwned;

pub type Result<T = String> = std::result::Result<T, Box<dyn Error>>;

/// The length that a slot is assumed to have.
const TYPICAL_VALUE_CHARS: usize = 10;

/// A YAML file.
pub struct File {
    pub path: PathBuf,
    pub text: String,
}

impl File {
    /// The file's name without the extension.
    pub fn stem(&self) -> &str {
        self.path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default()
    }

    /// Adds the file's path to an error.
    pub fn error(&self, error: impl Display) -> Box<dyn Error> {
        format!("{}: {error}", self.path.display()).into()
    }

    /// Parses the file and converts its contents.
    pub fn convert<T: DeserializeOwned, U>(&self, convert: impl FnOnce(T) -> Result<U>) -> Result<U> {
        convert(serde_yaml_ng::from_str(&self.text).map_err(|error| self.error(error))?).map_err(|error| self.error(error))
    }

    /// Converts a file that holds a list to a slice expression.
    pub(crate) fn rows<T: DeserializeOwned>(&self, row: impl Fn(&T) -> Result) -> Result {
        self.convert(|rows: Vec<T>| slice(&rows, row))
    }
}

/// A text in both languages.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Text {
    en: String,
    zh: String,
    /// Values that Chinese does not need, such as the singular or plural of a noun.
    #[serde(default)]
    english_only: Vec<String>,
}

impl Text {
    /// The expression for this text.
    pub(crate) fn code(&self) -> Result {
        check_languages(&self.en, &self.zh, &self.english_only)?;
        Ok(format!("porthole_base::text!({:?}, {:?})", self.en, self.zh))
    }
}

/// The expression for a text whose `en` and `zh` are keys of a larger entry.
pub(crate) fn text(en: &str, zh: &str) -> Result {
    Text { en: en.to_owned(), zh: zh.to_owned(), english_only: Vec::new() }.code()
}

/// Fails if a language is empty, or lacks a `{value}` that the other uses.
fn check_languages(en: &str, zh: &str, english_only: &[String]) -> Result<()> {
    if en.trim().is_empty() || zh.trim().is_empty() {
        return Err(format!("a language is missing: en: {en:?}, zh: {zh:?}").into());
    }
    if slot_names(en) != slot_names(zh).into_iter().chain(english_only.iter().map(String::as_str)).collect() {
        return Err(format!("the languages use different values: en: {en:?}, zh: {zh:?}").into());
    }
    Ok(())
}

/// Fails if the words for a card do not fit on it, or use a value that their title lacks.
pub fn check_brief(title: &str, [en, zh]: [&str; 2]) -> Result<()> {
    let is_known = |template: &str| slot_names(template).is_subset(&slot_names(title));
    if en.is_empty() || zh.is_empty() || !is_known(en) || !is_known(zh) {
        return Err(format!("`brief` needs both languages, and only values of its title: {en:?}").into());
    }
    let parts = en.split(['{', '}']).enumerate();
    let length: usize = parts.map(|(at, part)| if at % 2 == 0 { part.chars().count() } else { TYPICAL_VALUE_CHARS }).sum();
    if length > MAX_BRIEF_CHARS {
        return Err(format!("the `brief` {en:?} has more than {MAX_BRIEF_CHARS} characters").into());
    }
    Ok(())
}

fn slot_names(template: &str) -> BTreeSet<&str> {
    slots(template).map(|(name, _)| name).collect()
}

/// A string literal for a value that must not be empty.
pub(crate) fn required(key: &str, value: &str) -> Result {
    if value.trim().is_empty() { Err(format!("`{key}` is empty").into()) } else { Ok(format!("{value:?}")) }
}

/// One string literal for a list. It takes less space in the page than a slice of strings.
pub(crate) fn joined(items: &[String], separator: &str) -> Result {
    match items.iter().find(|item| item.is_empty() || item.contains(separator)) {
        Some(item) => Err(format!("{item:?} in {items:?} is empty or contains {separator:?}").into()),
        None => Ok(format!("{:?}", items.join(separator))),
    }
}

/// A slice expression with one element for each item.
pub(crate) fn slice<T>(items: impl IntoIterator<Item = T>, element: impl FnMut(T) -> Result) -> Result {
    Ok(format!("&[{}]", items.into_iter().map(element).collect::<Result<Vec<_>>>()?.join(",\n")))
}

/// The name of an enum variant: `api-server` gives `ApiServer`. The compiler rejects a variant that does not exist.
pub(crate) fn variant(name: &str) -> String {
    name.split('-').map(capitalised).collect()
}

pub fn capitalised(text: &str) -> String {
    text.chars().take(1).map(|first| first.to_ascii_uppercase()).chain(text.chars().skip(1)).collect()
}

/// The short answer chooses sentences by their numbers, so both languages need the same ones.
pub fn check_sentences(en: &str, zh: &str, numbers: &[usize]) -> Result<()> {
    let (count, translated) = (sentences(en).len(), sentences(zh).len());
    if count != translated {
        return Err(format!("the explanation has {count} sentences in English and {translated} in Chinese").into());
    }
    if numbers.iter().any(|number| !(1..=count).contains(number)) {
        return Err(format!("the numbers in `short_why` must be from 1 to {count}").into());
    }
    Ok(())
}
