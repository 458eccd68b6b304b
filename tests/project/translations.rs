//! Checks both languages of every `text!` and `phrase!` in `src/`, and of the rules, articles, flags, glossary and lesson in YAML.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde_yaml_ng::Value;

use crate::support::prose::is_han;
use crate::support::source::{Source, product};

/// Lower-case names that are not translated.
const NAMES: [&str; 13] = [
    "operator",
    "etcd",
    "kubectl",
    "kubelet",
    "containerd",
    "flannel",
    "calico",
    "cilium",
    "kubeadm",
    "docker",
    "porthole",
    "runc",
    "systemd",
];

/// A text with its two languages.
#[derive(Debug)]
struct Pair {
    place: String,
    en: String,
    zh: String,
}

/// The texts in a file, or an error for each malformed call. Unit tests are skipped because they use arbitrary strings.
fn pairs(source: &Source) -> Vec<Result<Pair, String>> {
    let code = source.product_code();
    let mut found = Vec::new();
    for (at, name) in ["text!", "phrase!"].iter().flat_map(|name| code.match_indices(*name)) {
        let before = code[..at].chars().next_back();
        let opens = code[at + name.len()..].trim_start();
        // `text!($en…)` is part of a macro definition.
        if before.is_some_and(|c| c.is_alphanumeric() || c == '_') || !opens.starts_with(['(', '[', '{']) || opens.starts_with("($") {
            continue;
        }
        let place = format!("{}:{}", source.path, source.line(at));
        let literals: Vec<_> = source.literals.iter().filter(|(offset, _)| *offset > at).take(2).collect();
        let [(first, en), (second, zh)] = literals.as_slice() else {
            found.push(Err(format!("{place}: two literals expected")));
            continue;
        };
        // Between the two offsets, the first literal is blank apart from its quotes.
        let lead = code[at + name.len()..*first].trim();
        let between = code[*first..*second].trim_matches(|c: char| c == '"' || c.is_whitespace());
        if lead.len() == 1 && between == "," {
            found.push(Ok(Pair { place, en: en.clone(), zh: zh.clone() }));
        } else {
            found.push(Err(format!("{place}: `{name}` takes an English literal, a comma and a Chinese literal")));
        }
    }
    found
}

/// The texts of all YAML files at or below a path.
fn yaml_pairs(path: &Path) -> Vec<Pair> {
    if path.is_dir() {
        return fs::read_dir(path).unwrap().flat_map(|entry| yaml_pairs(&entry.unwrap().path())).collect();
    }
    if path.extension().is_none_or(|it| it != "yaml") {
        return Vec::new();
    }
    pairs_in(&serde_yaml_ng::from_str(&fs::read_to_string(path).unwrap()).unwrap(), path)
}

/// Every mapping that has `en` and `zh`, at any depth. The values listed in `english_only` are removed from the English text.
fn pairs_in(value: &Value, path: &Path) -> Vec<Pair> {
    let children = value.as_sequence().into_iter().flatten().chain(value.as_mapping().into_iter().flat_map(|it| it.values()));
    let mut found: Vec<Pair> = children.flat_map(|child| pairs_in(child, path)).collect();
    if let (Some(en), Some(zh)) = (value["en"].as_str(), value["zh"].as_str()) {
        let english_only = value["english_only"].as_sequence().into_iter().flatten().filter_map(Value::as_str);
        let en = english_only.fold(en.to_owned(), |en, name| en.replace(&format!("{{{name}}}"), ""));
        found.push(Pair { place: path.display().to_string(), en, zh: zh.to_owned() });
    }
    // The texts of a rule are two blocks with the same keys.
    for (key, en) in value["en"].as_mapping().into_iter().flatten() {
        let texts = en.as_str().zip(value["zh"][key].as_str());
        found.extend(texts.map(|(en, zh)| Pair { place: path.display().to_string(), en: en.to_owned(), zh: zh.to_owned() }));
    }
    found
}

fn all_pairs() -> Vec<Pair> {
    let found: Vec<_> = product().iter().flat_map(pairs).collect();
    let wrong: Vec<&String> = found.iter().filter_map(|it| it.as_ref().err()).collect();
    assert!(wrong.is_empty(), "calls that cannot be read:\n{wrong:#?}");
    let in_yaml =
        ["crates/diagnose/src", "crates/explain/src", "crates/teach/src"].into_iter().flat_map(|folder| yaml_pairs(Path::new(folder)));
    found.into_iter().flatten().chain(in_yaml).collect()
}

fn check(rule: &str, holds: impl Fn(&Pair) -> bool) {
    let breaches: Vec<String> =
        all_pairs().iter().filter(|it| !holds(it)).map(|it| format!("{}\n    en: {}\n    zh: {}", it.place, it.en, it.zh)).collect();
    assert!(breaches.is_empty(), "\n{rule}:\n  {}\n", breaches.join("\n  "));
}

/// Whether a text consists of names only: Kubernetes terms, products, code, values.
fn only_names(text: &str) -> bool {
    let without_code: String = text.split('`').step_by(2).collect::<Vec<_>>().join(" ");
    let without_values = placeholders(&without_code).iter().fold(without_code, |text, it| text.replace(it.as_str(), " "));
    without_values.split(|c: char| c.is_whitespace() || c.is_ascii_punctuation() && !"-._".contains(c)).all(|word| {
        let word = word.trim_matches(|c: char| !c.is_alphanumeric());
        word.is_empty() || NAMES.contains(&word) || word.contains(|c: char| c.is_uppercase() || c.is_ascii_digit() || "-._".contains(c))
    })
}

/// The placeholders `{name}` and `{name:…}`, without their format specifier.
fn placeholders(text: &str) -> BTreeSet<String> {
    let text = text.replace("{{", "  ").replace("}}", "  ");
    let inside =
        text.split('{').skip(1).filter_map(|rest| rest.split_once('}')).map(|(inside, _)| inside.split(':').next().unwrap_or_default());
    inside.filter(|name| name.chars().all(|c| c.is_alphanumeric() || c == '_')).map(|name| format!("{{{name}}}")).collect()
}

#[test]
fn the_texts_are_found() {
    assert!(all_pairs().len() > 50, "only {} texts were found in src/", all_pairs().len());
    for path in ["crates/explain/src/articles", "crates/explain/src/flags", "crates/explain/src/glossary.yaml", "crates/teach/src/lesson"] {
        assert!(yaml_pairs(Path::new(path)).len() > 50, "too few texts were found in {path}");
    }
}

#[test]
fn no_language_is_empty() {
    check("both languages have words", |it| !it.en.trim().is_empty() && !it.zh.trim().is_empty());
}

#[test]
fn the_second_text_is_chinese() {
    check("the second text is Chinese, unless it is names only", |it| it.zh.contains(is_han) || only_names(&it.zh));
}

#[test]
fn the_first_text_is_not_chinese() {
    check("the first text is not Chinese", |it| {
        !it.en.contains(|c: char| is_han(c) || ('\u{3000}'..='\u{303F}').contains(&c) || ('\u{FF00}'..='\u{FF5E}').contains(&c))
            || it.en == it.zh
    });
}

#[test]
fn chinese_uses_full_width_punctuation() {
    check("no half-width mark after a Chinese character where Chinese goes on or ends", |it| {
        let chars: Vec<char> = it.zh.chars().collect();
        !(1..chars.len())
            .any(|at| is_han(chars[at - 1]) && ",.;:!?".contains(chars[at]) && chars.get(at + 1).is_none_or(|next| is_han(*next)))
    });
}

#[test]
fn a_space_separates_chinese_from_latin() {
    check("a space stands between Chinese and Latin letters or digits", |it| {
        let chars: Vec<char> = it.zh.chars().collect();
        !chars
            .windows(2)
            .any(|pair| is_han(pair[0]) && pair[1].is_ascii_alphanumeric() || pair[0].is_ascii_alphanumeric() && is_han(pair[1]))
    });
}

#[test]
fn both_languages_have_the_same_placeholders() {
    check("both languages fill in the same values", |it| placeholders(&it.en) == placeholders(&it.zh));
}

#[test]
fn the_helpers_recognise_names_and_placeholders() {
    assert!(only_names("etcd") && only_names("CoreDNS {n}") && only_names("`kubectl get pods`") && only_names("Kubernetes v1.25"));
    assert!(!only_names("the ledger") && !only_names("API server") && !only_names("{n} pods"));
    let expected: BTreeSet<String> = ["{a}".to_owned(), "{b}".to_owned()].into();
    assert_eq!(placeholders("{a} of {b:>3}, {{not}} {\"json\": 1}"), expected);
}
