//! The texts of the rules and stages → Rust that names each text and its slots. `NAME.yaml` has the texts of the `NAME.rs` beside it.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::template::slots;
use serde::Deserialize;

use crate::code::{File, Result, check_brief, check_sentences, text};

const DECLARED: &str = "crate::wording::template::DeclaredText";

/// The `en` and `zh` blocks of a catalogue entry, with keys of the author's choice.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Texts {
    en: BTreeMap<String, String>,
    zh: BTreeMap<String, String>,
    /// The numbers of the sentences that the short answer shows, by key.
    #[serde(default)]
    short_why: BTreeMap<String, Vec<usize>>,
    /// The words for a card, in English and in Chinese, by the key of a title or its first words. An empty list declares that it has none.
    #[serde(default)]
    brief: BTreeMap<String, Vec<String>>,
    /// The keys of the titles and explanations that offer a guess or several causes.
    #[serde(default)]
    guesses: Vec<String>,
}

/// One module for each file: `rules/crashloop.yaml` becomes `rules_crashloop`.
pub fn modules(folder: &str, files: &[File]) -> Result<String> {
    let mut code = String::new();
    for file in files {
        let stem = file.path.strip_prefix(folder)?.with_extension("");
        let name: Vec<_> = stem.iter().map(|part| part.to_string_lossy()).collect();
        // Unlike a `BTreeMap`, a `Value` refuses a key that appears twice.
        let texts: Texts = file.convert(|value: serde_yaml_ng::Value| Ok(serde_yaml_ng::from_value(value)?))?;
        let items = texts.check_keys().and_then(|()| texts.items(stem.starts_with("rules"))).map_err(|error| file.error(error))?;
        code += &format!("pub(crate) mod {} {{\n{items}}}\n", name.join("_"));
    }
    Ok(code)
}

impl Texts {
    fn check_keys(&self) -> Result<()> {
        if let Some(start) = self.brief.keys().find(|start| !self.en.keys().any(|key| begins(key, start))) {
            return Err(format!("`brief` names the unknown text `{start}`").into());
        }
        match self.zh.keys().chain(self.short_why.keys()).chain(&self.guesses).find(|key| !self.en.contains_key(*key)) {
            Some(key) => Err(format!("`{key}` has no English text").into()),
            None => Ok(()),
        }
    }

    /// For each text, a function and a struct of the same name with one field for each slot. `say!` fills in the struct, so a missing or
    /// surplus value does not compile, and an unused function is a warning. Constants would need upper-case names: even where it is
    /// allowed, the lint `non_upper_case_globals` searches the whole crate once for each, which takes minutes.
    fn items(&self, is_rule: bool) -> Result<String> {
        let mut code = String::new();
        for (key, english) in &self.en {
            let function = self.function(key, english, is_rule).map_err(|error| format!("`{key}`: {error}"))?;
            let fields: BTreeSet<String> = slots(english).map(|(slot, _)| format!("pub {slot}: ()")).collect();
            code += &format!("{function}\n#[allow(dead_code)] pub(crate) struct {key} {{ {} }}\n", Vec::from_iter(fields).join(", "));
        }
        Ok(code)
    }

    /// A text with declarations is a `DeclaredText`, so that no code can pass it on without them.
    fn function(&self, key: &str, english: &str, is_rule: bool) -> Result<String> {
        let chinese = self.zh.get(key).ok_or("the Chinese text is missing")?;
        let (text, brief) = (text(english, chinese)?, self.brief(key, english, is_rule)?);
        let (short_why, is_guess) = (self.short_why.get(key), self.guesses.iter().any(|guess| guess == key));
        if brief.is_none() && short_why.is_none() && !is_guess {
            return Ok(format!("pub(crate) const fn {key}() -> porthole_base::i18n::Text {{ {text} }}"));
        }
        if let Some(numbers) = short_why {
            check_sentences(english, chinese, numbers)?;
        }
        let brief = brief.map_or_else(|| "None".to_owned(), |words| format!("Some({words})"));
        let short_why = short_why.map_or_else(|| "None".to_owned(), |numbers| format!("Some(&{numbers:?})"));
        let fields = format!("text: {text}, brief: {brief}, short_why: {short_why}, is_guess: {is_guess}");
        Ok(format!("pub(crate) const fn {key}() -> &'static {DECLARED} {{ &const {{ {DECLARED} {{ {fields} }} }} }}"))
    }

    /// The expression for the words of a title. The longest key that the title's key begins with applies.
    fn brief(&self, key: &str, title: &str, is_rule: bool) -> Result<Option<String>> {
        match self.brief.iter().rfind(|(start, _)| begins(key, start)).map(|(_, words)| words.as_slice()) {
            None if is_rule && begins(key, "title") => Err("a title needs a `brief`".into()),
            None | Some([]) => Ok(None),
            Some([en, zh]) => check_brief(title, [en, zh]).and_then(|()| text(en, zh)).map(Some),
            Some(_) => Err("its `brief` must be `[English, Chinese]`".into()),
        }
    }
}

fn begins(key: &str, start: &str) -> bool {
    key.strip_prefix(start).is_some_and(|rest| rest.is_empty() || rest.starts_with('_'))
}
