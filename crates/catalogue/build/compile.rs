//! Converts the catalogue to the JSON and the index that the programs embed. Samples and sources are left out: no program reads them.

use std::collections::{BTreeMap, BTreeSet};

use porthole_codegen::code::{File, Result, check_brief, check_sentences};
use serde_json::Value;

use super::index::Index;
use super::literals::Literals;
use super::schema::Definition;
use super::source;
use super::syntax::{MAX_SHORT_WEIGHT, Pattern, stem};

/// Longer anchors are hardly more selective, and would miss a line that was cut.
const MAX_ANCHOR_LEN: usize = 20;

/// A word that this many entries use says nothing about any of them.
const MIN_COMMON_USES: usize = 100;

pub(crate) fn parse(files: &[File]) -> Result<Vec<Definition>> {
    let mut definitions = Vec::new();
    for file in files {
        definitions.extend(source::parse(&file.text).map_err(|error| file.error(error))?);
    }
    for definition in &definitions {
        check_why(definition).and_then(|()| check_briefs(definition)).map_err(|error| format!("{}: {error}", definition.id))?;
    }
    Ok(definitions)
}

fn check_briefs(definition: &Definition) -> Result<()> {
    let of_variants = definition.variants.iter().map(|variant| (&variant.en, &variant.brief));
    for (texts, brief) in definition.en.iter().map(|texts| (texts, &definition.brief)).chain(of_variants) {
        if let Some([en, zh]) = brief {
            check_brief(&texts.title, [en, zh])?;
        }
    }
    Ok(())
}

fn check_why(definition: &Definition) -> Result<()> {
    if let Some((en, zh)) = definition.en.as_ref().zip(definition.zh.as_ref()) {
        check_sentences(&en.why, &zh.why, definition.short_why.as_deref().unwrap_or_default())?;
    }
    definition.variants.iter().try_for_each(|variant| check_sentences(&variant.en.why, &variant.zh.why, &[]))
}

/// The entries, one JSON object after the other, and their encoded [`Index`].
pub(crate) fn compile(mut definitions: Vec<Definition>) -> Result<(String, Vec<u8>)> {
    let common = add_vocabularies(&mut definitions);
    let (mut json, mut index, mut anchors) = (String::new(), Index::default(), Vec::new());
    // A pattern borrows its text for the life of the program.
    for (at, definition) in definitions.leak().iter().enumerate() {
        let start = json.len();
        json += &to_json(definition)?;
        index.entries.push(start..json.len());
        index.ids.extend(std::iter::once(&definition.id).chain(&definition.aliases).map(|id| (id.as_str(), at)));
        for (nth, pattern) in definition.patterns.iter().enumerate() {
            let mut anchor = Pattern::new(pattern).anchor().to_owned();
            anchor.truncate(anchor.floor_char_boundary(MAX_ANCHOR_LEN));
            anchors.push((anchor, definition.matches_info));
            index.patterns.push((at, nth));
        }
    }
    index.common_words = &common;
    index.ids.sort_unstable();
    index.ids.dedup_by_key(|(id, _)| *id);
    index.anchors = Literals::new(anchors.iter().map(|(anchor, _)| anchor.as_str()));
    let sample: String = anchors.iter().flat_map(|(anchor, _)| [anchor.as_str(), " "]).collect();
    index.anchors_for_info =
        Literals::rare_in(anchors.iter().map(|(anchor, matches_info)| if *matches_info { anchor } else { "" }), &sample);
    Ok((json, postcard::to_vec(&index).map_err(|error| error.to_string())?))
}

/// Returns the common words, which it leaves out.
fn add_vocabularies(definitions: &mut [Definition]) -> String {
    let vocabularies: Vec<BTreeSet<String>> = definitions.iter().map(vocabulary).collect();
    let mut uses: BTreeMap<&str, usize> = BTreeMap::new();
    for word in vocabularies.iter().flatten() {
        *uses.entry(word).or_default() += 1;
    }
    uses.retain(|_, count| *count >= MIN_COMMON_USES);
    for (definition, words) in definitions.iter_mut().zip(&vocabularies) {
        if definition.patterns.iter().any(|pattern| Pattern::new(pattern.clone().leak()).weight() <= MAX_SHORT_WEIGHT) {
            definition.vocabulary = words.iter().map(String::as_str).filter(|word| !uses.contains_key(word)).collect::<Vec<_>>().join(" ");
        }
    }
    uses.into_keys().collect::<Vec<_>>().join(" ")
}

fn vocabulary(definition: &Definition) -> BTreeSet<String> {
    let texts = definition.en.iter().flat_map(|texts| [&texts.title, &texts.why, &texts.fix]);
    let all = texts.chain(&definition.patterns).chain(&definition.samples);
    all.flat_map(|text| text.split(|c: char| !c.is_ascii_alphabetic())).filter_map(stem).collect()
}

fn to_json(definition: &Definition) -> Result {
    let mut entry = serde_json::to_value(definition)?;
    if let Value::Object(fields) = &mut entry {
        fields.retain(|key, value| !matches!(key.as_str(), "samples" | "source" | "stated") && !is_default(key, value));
    }
    Ok(entry.to_string())
}

fn is_default(key: &str, value: &Value) -> bool {
    let is_empty_list = key != "short_why" && value.as_array().is_some_and(Vec::is_empty);
    matches!(value, Value::Null | Value::Bool(false)) || value == "" || is_empty_list
}
