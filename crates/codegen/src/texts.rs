//! The texts of the rules and stages → Rust that names each text and its slots. `NAME.yaml` has the texts of the `NAME.rs` beside it.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::code::{File, Result, check_brief, check_sentences, text};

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

/// One module for each file: `rules/crashloop.yaml` becomes `rules_crashloop`. `SHORT_WHY`, `BRIEFS` and `GUESSES` have the declarations
/// of all files.
pub fn modules(folder: &str, files: &[File]) -> Result<String> {
    let (mut code, mut declarations, mut briefs) = (String::new(), String::new(), BTreeMap::new());
    let mut guesses = BTreeSet::new();
    for file in files {
        let stem = file.path.strip_prefix(folder)?.with_extension("");
        let name: Vec<_> = stem.iter().map(|part| part.to_string_lossy()).collect();
        // Unlike a `BTreeMap`, a `Value` refuses a key that appears twice.
        let texts: Texts = file.convert(|value: serde_yaml_ng::Value| Ok(serde_yaml_ng::from_value(value)?))?;
        add_briefs(&texts, stem.starts_with("rules"), &mut briefs).map_err(|error| file.error(error))?;
        for key in &texts.guesses {
            guesses.insert(texts.en.get(key).cloned().ok_or_else(|| file.error(format!("`guesses` names the unknown text `{key}`")))?);
        }
        let items = items(texts, &mut declarations).map_err(|error| file.error(error))?;
        code += &format!("pub(crate) mod {} {{\n{items}}}\n", name.join("_"));
    }
    code += "pub(crate) static BRIEFS: &[(&str, porthole_base::i18n::Text)] = &[\n";
    for (title, words) in briefs {
        code += &format!("({title:?}, {words}),\n");
    }
    code += "];\n";
    code += &format!("pub(crate) static GUESSES: &[&str] = &{:?};\n", Vec::from_iter(guesses));
    Ok(code + &format!("pub(crate) static SHORT_WHY: &[(&str, &[usize])] = &[\n{declarations}];\n"))
}

/// Adds the expression for the words of each title, by its English text. The longest key that the title's key begins with applies.
fn add_briefs(texts: &Texts, is_rule: bool, briefs: &mut BTreeMap<String, String>) -> Result<()> {
    let begins = |key: &str, start: &str| key.strip_prefix(start).is_some_and(|rest| rest.is_empty() || rest.starts_with('_'));
    if let Some(start) = texts.brief.keys().find(|start| !texts.en.keys().any(|key| begins(key, start))) {
        return Err(format!("`brief` names the unknown text `{start}`").into());
    }
    for (key, title) in &texts.en {
        match texts.brief.iter().rfind(|(start, _)| begins(key, start)).map(|(_, words)| words.as_slice()) {
            None if is_rule && begins(key, "title") => return Err(format!("`{key}` needs a `brief`").into()),
            None | Some([]) => {}
            Some([en, zh]) => {
                check_brief(title, [en, zh])?;
                let words = text(en, zh)?;
                if briefs.insert(title.clone(), words.clone()).is_some_and(|other| other != words) {
                    return Err(format!("another title has the text of `{key}`, but a different `brief`").into());
                }
            }
            Some(_) => return Err(format!("the `brief` of `{key}` must be `[English, Chinese]`").into()),
        }
    }
    Ok(())
}

/// For each text, a function and a struct of the same name with one field for each slot. `say!` fills in the struct, so a missing or
/// surplus value does not compile, and an unused function is a warning. Constants would need upper-case names: even where it is allowed,
/// the lint `non_upper_case_globals` searches the whole crate once for each, which takes minutes.
fn items(texts: Texts, declarations: &mut String) -> Result<String> {
    let Texts { en, mut zh, short_why, .. } = texts;
    for (key, numbers) in &short_why {
        let (english, chinese) = en.get(key).zip(zh.get(key)).ok_or_else(|| format!("`short_why` names the unknown text `{key}`"))?;
        check_sentences(english, chinese, numbers).map_err(|error| format!("`{key}`: {error}"))?;
        *declarations += &format!("({english:?}, &{numbers:?}),\n");
    }
    let mut code = String::new();
    for (key, english) in &en {
        let chinese = zh.remove(key).ok_or_else(|| format!("`{key}` has no Chinese text"))?;
        let text = text(english, &chinese).map_err(|error| format!("`{key}`: {error}"))?;
        let fields: Vec<String> = slots(english).iter().map(|slot| format!("pub {slot}: ()")).collect();
        code += &format!("pub(crate) const fn {key}() -> porthole_base::i18n::Text {{ {text} }}\n");
        code += &format!("#[allow(dead_code)] pub(crate) struct {key} {{ {} }}\n", fields.join(", "));
    }
    zh.keys().next().map_or(Ok(code), |key| Err(format!("`{key}` has no English text").into()))
}

fn slots(template: &str) -> BTreeSet<&str> {
    let names = template.split('{').skip(1).filter_map(|part| Some(part.split_once('}')?.0));
    names.filter(|name| !name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')).collect()
}
