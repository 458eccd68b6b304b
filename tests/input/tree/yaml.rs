//! The YAML parser agrees with `serde_yaml_ng`, and returns a tree for any text.

use std::fmt::Write;

use porthole_base::tree::yaml::Outcome;
use porthole_base::tree::{Sort, Value};
use proptest::prelude::*;
use serde_json::Value as Json;

use super::support::*;

/// Whether the tree equals the reference value. The tree keeps numbers as text.
fn same(value: Value<'_>, json: &Json) -> bool {
    match json {
        Json::Null => value.sort() == Sort::Null,
        Json::Bool(bool) => value.sort() == Sort::Plain && value.bool() == Some(*bool),
        Json::Number(number) => value.sort() == Sort::Plain && value.str().and_then(|it| it.parse().ok()) == number.as_f64(),
        // Kubernetes reads `0644` as an octal number, as YAML 1.1 does.
        Json::String(text) if text.starts_with('0') && text.parse::<u64>().is_ok() => value.str() == Some(text),
        Json::String(text) => value.sort() == Sort::Text && value.str() == Some(text),
        Json::Array(items) => {
            value.sort() == Sort::List
                && value.children().count() == items.len()
                && value.children().zip(items).all(|(ours, its)| same(ours, its))
        }
        Json::Object(keys) => {
            value.sort() == Sort::Map
                && value.children().count() == keys.len()
                && value.children().all(|ours| keys.get(ours.key()).is_some_and(|its| same(ours, its)))
        }
    }
}

fn agree(text: &str, json: &Json) -> Result<(), TestCaseError> {
    let (tree, outcome) = tree_of(text);
    prop_assert_eq!(outcome, Outcome::default(), "{}", text);
    prop_assert!(tree.root(text).is_some_and(|root| same(root, json)), "{}\n{}\n{}", text, printed(text), json);
    places_hold(text);
    Ok(())
}

/// Strings that need quoting or escaping.
fn words() -> impl Strategy<Value = String> {
    prop_oneof![
        "[a-z]{1,8}",
        "[ -~]{0,20}",
        r#"[-:#'"\[\]{}|>&*!? \n\t\\.a0~é节]{0,16}"#,
        "(true|null|1e3|0644|yes|---|- a|a: b| #|~|\\.\\.\\.)",
        // libyaml treats these as line breaks, but YAML 1.2 does not.
        "[\\PC--[\u{85}\u{2028}\u{2029}]]{0,12}"
    ]
}

fn values() -> impl Strategy<Value = Json> {
    let leaf = prop_oneof![
        Just(Json::Null),
        any::<bool>().prop_map(Json::from),
        any::<i32>().prop_map(Json::from),
        (-1e6..1e6_f64).prop_map(Json::from),
        words().prop_map(Json::from),
    ];
    leaf.prop_recursive(5, 40, 6, |inner| {
        prop_oneof![
            prop::collection::vec(inner.clone(), 0..6).prop_map(Json::from),
            prop::collection::btree_map(words().prop_map(|key| key.replace('\n', " ")), inner, 0..6)
                .prop_map(|keys| Json::Object(keys.into_iter().collect())),
        ]
    })
}

/// A scalar in one of the styles that can follow a key, with continuation lines indented by `deep`.
fn styled(words: &[String], style: u8, deep: usize) -> String {
    let wrap = format!("\n{}", " ".repeat(deep));
    match style % 8 {
        0 => format!(" {}", words.join(" ")),
        1 => format!(" {}", words.join(&wrap)),
        2 => format!(" '{}: it''s'", words.join(&wrap)),
        3 => format!(" \"{}:\\n\\\n{}\\u00e9\"", words.join(&wrap), " ".repeat(deep)),
        4 => format!(" |{wrap}{}", words.join(&wrap)),
        5 => format!(" >-{wrap}{}", words.join(&wrap)),
        6 => format!(" [{}]", words.join(&format!(",{wrap}"))),
        _ => format!(" # why{wrap}{} # so", words.join(" ")),
    }
}

/// A document as kubectl or a person writes it: both list indentations, every scalar style, and comments.
fn documents() -> impl Strategy<Value = String> {
    let field = (prop::collection::vec("[a-z][a-z0-9/.-]{0,8}[a-z]", 1..6), any::<u8>());
    let item = prop::collection::vec(field, 1..5);
    prop::collection::vec((prop::collection::vec(item, 0..4), any::<bool>(), any::<bool>()), 1..5).prop_map(|lists| {
        let mut out = String::from("---\napiVersion: v1\n");
        for (index, (items, indented, remark)) in lists.into_iter().enumerate() {
            let pad = if indented { "  " } else { "" };
            let _ = writeln!(out, "{}list{index}:", if remark { "# a: b\n\n" } else { "" });
            for fields in items {
                for (number, (words, style)) in fields.into_iter().enumerate() {
                    let lead = if number == 0 { "- " } else { "  " };
                    let _ = writeln!(out, "{pad}{lead}example.com/{number}:{}", styled(&words, style, 4 + pad.len()));
                }
            }
        }
        out
    })
}

/// A document whose later values repeat earlier ones, through aliases and merge keys in block and flow style.
fn linked_documents() -> impl Strategy<Value = String> {
    prop::collection::vec((0..9_u8, any::<prop::sample::Index>(), "[a-d]"), 1..8).prop_map(|fields| {
        let mut out = String::from("m0: &m0\n  a: 1\ns: &s word  # remark\n");
        for (at, (form, earlier, key)) in fields.into_iter().enumerate() {
            let (own, map) = (format!("m{}", at + 1), format!("*m{}", earlier.index(at + 1)));
            let _ = match form {
                0 => writeln!(out, "{own}: &{own}\n  {key}: {map}"),
                1 => writeln!(out, "{own}: &{own}  # remark\n  <<: {map}\n  {key}: own"),
                2 => writeln!(out, "{own}: &{own}\n  {key}: own\n  <<: [{map}, *m0]"),
                3 => writeln!(out, "{own}: &{own} {{<<: {map}, {key}: *s}}"),
                4 => writeln!(out, "{own}: &{own}\n  {key}:\n  - {map}  # remark\n  - *s"),
                5 => writeln!(out, "{own}:\n- &{own}\n  {key}: [*s, {map}]"),
                6 => writeln!(out, "{own}:\n  &{own}\n  {key}:\n    {map}"),
                7 => writeln!(out, "{own}: &{own}\n  {key}: &s{at} |\n    text {at}\n  z: *s{at}"),
                _ => writeln!(out, "{own}: [&{own} {{{key}: &s{at} 7}}, *s{at}]"),
            };
        }
        out + "...\n"
    })
}

/// What a standard parser reads, with merge keys applied; `None` if the text is not valid YAML.
fn reference(text: &str) -> Option<Json> {
    /// The crate's own `apply_merge` misses a merged map that has a merge key itself.
    fn merge(value: &mut Json) {
        match value {
            Json::Array(items) => items.iter_mut().for_each(merge),
            Json::Object(own) => {
                own.values_mut().for_each(merge);
                let merged = own.remove("<<").map(|it| it.as_array().cloned().unwrap_or_else(|| vec![it]));
                for (key, value) in merged.iter().flatten().filter_map(Json::as_object).flatten() {
                    own.entry(key).or_insert_with(|| value.clone());
                }
            }
            _ => {}
        }
    }
    // Unlike JSON, `serde_yaml_ng::Value` rejects duplicate keys.
    let mut json = serde_json::to_value(serde_yaml_ng::from_str::<serde_yaml_ng::Value>(text).ok()?).ok()?;
    merge(&mut json);
    Some(json)
}

fn reads_as(text: &str, json: &Json) -> bool {
    let (tree, outcome) = tree_of(text);
    outcome == Outcome::default() && tree.root(text).is_some_and(|root| same(root, json))
}

fn texts_below(folder: &std::path::Path) -> Vec<(String, String)> {
    let paths = std::fs::read_dir(folder).expect("a folder").map(|it| it.expect("an entry").path());
    let read = |path: &std::path::Path| Some((path.display().to_string(), std::fs::read_to_string(path).ok()?));
    paths.flat_map(|path| if path.is_dir() { texts_below(&path) } else { read(&path).into_iter().collect() }).collect()
}

#[test]
fn every_manifest_in_the_tests_agrees_with_serde_yaml() {
    let (mut count, mut different) = (0, Vec::new());
    for (path, text) in texts_below("tests".as_ref()) {
        let lines: Vec<&str> = text.lines().collect();
        for document in lines.split(|line| ["$ ", "---", "```"].iter().any(|it| line.starts_with(it))).map(|it| it.join("\n") + "\n") {
            // A template action is a map to YAML, and a string to Porthole.
            let is_manifest = document.contains("apiVersion:") && !document.contains("{{");
            let Some(json) = is_manifest.then(|| reference(&document)).flatten().filter(|it| it.get("kind").is_some()) else { continue };
            count += 1;
            different.extend((!reads_as(&document, &json)).then(|| format!("{path}: {} {}", json["kind"], json["metadata"]["name"])));
        }
    }
    assert!(count > 500 && different.is_empty(), "of {count} manifests:\n{}", different.join("\n"));
}

#[test]
fn aliases_cannot_fill_the_memory_or_the_stack() {
    let wide = (1..40).fold("a0: &a0 [x, x]\n".to_owned(), |text, at| text + &format!("a{at}: &a{at} [*a{0}, *a{0}, *a{0}]\n", at - 1));
    let deep = (1..900).fold("a0: &a0 x\n".to_owned(), |text, at| text + &format!("a{at}: &a{at} [*a{}]\n", at - 1));
    for text in [wide, deep, "a: &a [*a]\n".to_owned(), "a: *missing\n".to_owned()] {
        fn values(value: Value<'_>, depth: usize) -> Vec<Sort> {
            assert!(depth < 70);
            value.children().flat_map(|it| values(it, depth + 1)).chain([value.sort()]).collect()
        }
        let (tree, _) = tree_of(&text);
        let sorts = values(tree.root(&text).expect("a root"), 0);
        assert!(sorts.len() < 5_000 + text.len() && sorts.contains(&Sort::Skipped), "{} values", sorts.len());
    }
}

proptest! {
    #[test]
    fn aliases_and_merge_keys_agree_with_serde_yaml(text in linked_documents()) {
        prop_assert!(reads_as(&text, &reference(&text).expect("YAML")), "{}\n{}", text, printed(&text));
    }

    #[test]
    fn serialised_values_are_read_back(json in values()) {
        let text = serde_yaml_ng::to_string(&json).expect("YAML");
        agree(&text, &json)?;
    }

    #[test]
    fn documents_agree_with_serde_yaml(text in documents(), returns in any::<bool>()) {
        let json = serde_yaml_ng::from_str(&text).expect("YAML");
        agree(&if returns { text.replace('\n', "\r\n") } else { text }, &json)?;
    }

    #[test]
    fn any_text_gives_a_tree(text in r#"([-:#'"\[\]{}|>&*!?,% \n\r\t\\.a0é]|- |: |\n  |\n- ){0,120}"#) {
        places_hold(&text);
    }

    #[test]
    fn an_edited_document_gives_a_tree(edits in prop::collection::vec((any::<prop::sample::Index>(), 0..9_usize, r#"[-:#'"\[\]{}|>&a \n\t]{0,3}"#), 1..6)) {
        let mut chars: Vec<char> = SAMPLE.chars().collect();
        for (at, gone, new) in edits {
            let at = at.index(chars.len());
            let end = (at + gone).min(chars.len());
            chars.splice(at..end, new.chars());
        }
        places_hold(&chars.into_iter().collect::<String>());
    }
}
