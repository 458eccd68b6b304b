//! Rules for the code that decides a diagnosis.

use porthole_catalogue::entries::entry;
use porthole_diagnose::rules::RULES;

use super::{first_word, report, words};
use crate::support::prose::is_han;
use crate::support::source::{Source, product, sources};

/// The code that must not depend on wording, as path prefixes.
const LOGIC: [&str; 5] = [
    "crates/diagnose/src/",
    "crates/model/src/query/",
    "crates/session/src/report.rs",
    "crates/explain/src/compare/follow_up.rs",
    "crates/share/src",
];

/// The parts of it that write the words.
const RENDERING: [&str; 2] = ["crates/diagnose/src/render", "crates/share/src/headline.rs"];

/// Code that two rules share belongs in `model` or in `diagnose::families`.
#[test]
fn a_rule_imports_no_rule() {
    let mut violations = Vec::new();
    for source in sources("crates/diagnose/src") {
        let code = source.product_code();
        let inside = source.path.strip_prefix("crates/diagnose/src/rules/");
        let rule = inside.is_some();
        // In the folder of a large rule, `super` is that rule.
        let up = "super::".repeat(inside.map_or(1, |path| path.split('/').count()));
        let ways = ["crate::rules::", up.as_str()];
        for at in ways.iter().take(if rule { 2 } else { 1 }).flat_map(|way| code.match_indices(way)).map(|(at, _)| at) {
            violations.push(format!("{}:{}: only the list of rules may import a rule", source.path, source.line(at)));
        }
    }
    violations.retain(|it| !it.starts_with("crates/diagnose/src/rules.rs"));
    report("rules are independent of each other", violations);
}

/// The rules, and the stages before `render`.
const ENGINE: [&str; 11] = ["rules", "families", "read", "collect", "merge", "join", "gate", "rank", "judge", "advise", "candidate"];

fn engine() -> Vec<Source> {
    let is_engine = |it: &Source| {
        ENGINE.iter().any(|name| [".rs", "/"].iter().any(|end| it.path.starts_with(&format!("crates/diagnose/src/{name}{end}"))))
    };
    let files: Vec<Source> = sources("crates/diagnose/src").into_iter().filter(is_engine).collect();
    assert!(files.len() > 250, "only {} files", files.len());
    files
}

#[test]
fn no_stage_before_render_handles_a_phrase_or_a_finding() {
    let mut violations = Vec::new();
    for source in engine() {
        for name in ["Phrase", "phrase", "Finding", "Step"] {
            violations.extend(words(source.product_code(), name).map(|at| format!("{}:{}: `{name}`", source.path, source.line(at))));
        }
    }
    report("rules and stages work with candidates and wordings", violations);
}

/// A new rule or entry must get its causes, its effects and its rank without a change to these stages.
#[test]
fn joining_and_ranking_name_no_rule() {
    let is_id = |text: &str| RULES.iter().any(|rule| rule.id == text) || !text.is_empty() && entry(text).is_some();
    let mut violations = Vec::new();
    for source in engine()
        .iter()
        .filter(|file| ["crates/diagnose/src/join", "crates/diagnose/src/rank"].iter().any(|path| file.path.starts_with(path)))
    {
        let ids = source.literals.iter().filter(|(_, text)| is_id(text));
        violations.extend(ids.map(|(at, id)| format!("{}:{}: `{id}`", source.path, source.line(*at))));
    }
    report("causes follow from phases and objects", violations);
}

/// The rules and the code that they share.
fn rules() -> Vec<Source> {
    engine()
        .into_iter()
        .filter(|it| ["crates/diagnose/src/rules/", "crates/diagnose/src/families/"].iter().any(|path| it.path.starts_with(path)))
        .collect()
}

/// Only `read` decides whether a message is still true, so a rule must ask its `Input` for messages.
#[test]
fn no_rule_reads_events_or_logs_directly() {
    let mut violations = Vec::new();
    for source in rules() {
        let places = direct_reads(source.product_code());
        violations.extend(places.into_iter().map(|at| format!("{}:{}: use a method of `Input`", source.path, source.line(at))));
    }
    report("rules get their messages from `read`", violations);
}

/// Offsets at which a list of messages is used as a field, or an index of them is asked on anything but the input.
fn direct_reads(code: &str) -> Vec<usize> {
    let receiver = |at: usize| code[..at].strip_suffix('.').map(str::trim_end);
    let is_field = |name: &str, at: usize| !code[at + name.len()..].starts_with('(');
    let mut places = Vec::new();
    for name in ["events", "logs", "log_texts"] {
        places.extend(words(code, name).filter(|at| receiver(*at).is_some() && is_field(name, *at)));
    }
    for name in ["events_about", "logs_named", "logs_meaning", "logs_in", "logs_about", "log_texts_in"] {
        places.extend(words(code, name).filter(|at| receiver(*at).is_some_and(|it| !it.ends_with("input"))));
    }
    places.extend(words(code, "messages").filter(|at| receiver(*at).is_some_and(|it| it.ends_with("cluster"))));
    places
}

#[test]
fn direct_reads_are_recognised() {
    for code in ["input.events.iter()", "&pod.events", "cluster\n  .logs\n  .iter()", "cluster.events_about(id)", "input.cluster.messages"]
    {
        assert_eq!(direct_reads(code).len(), 1, "{code}");
    }
    assert!(direct_reads("input.events().chain(input\n  .events_about(id)); let logs = input.logs_meaning(a); it.messages").is_empty());
}

/// `crates/model/src/fields/printed.rs` maps each API path to its columns, so that a rule works on every form of an object.
#[test]
fn no_rule_looks_up_a_printed_name() {
    let table = sources("crates/model/src/fields").into_iter().find(|it| it.path.ends_with("printed.rs")).unwrap();
    let printed: Vec<&String> = table.literals.iter().map(|(_, text)| text).filter(|it| it.starts_with(char::is_uppercase)).collect();
    assert!(printed.len() > 100, "only {} names", printed.len());
    let mut violations = Vec::new();
    for source in rules() {
        let code = source.product_code();
        let is_lookup = |at: usize| {
            let before = code.get(..at).unwrap_or_default().trim_end_matches(['"', '[', '&']);
            ["fields.get(", "fields.contains_key(", "at(", "field(", "field_text(", "field_number(", "below("]
                .iter()
                .any(|it| before.ends_with(it))
        };
        let lookups = source.literals.iter().filter(|(at, text)| printed.contains(&text) && is_lookup(*at));
        violations.extend(lookups.map(|(at, text)| format!("{}:{}: use the API path of `{text}`", source.path, source.line(*at))));
    }
    report("rules read fields by API path", violations);
}

/// Every sentence for a user has a Chinese version, while the English in a rule is what it looks for in the input.
#[test]
fn no_rule_contains_a_sentence() {
    let mut violations = Vec::new();
    for source in engine() {
        let end = source.product_code().len();
        let chinese = source.literals.iter().filter(|(at, text)| *at < end && text.chars().any(is_han)).map(|(at, _)| *at);
        let places = chinese.chain(source.product_code().match_indices("text!").map(|(at, _)| at));
        violations.extend(places.map(|at| format!("{}:{}: move the text to the YAML file beside it", source.path, source.line(at))));
    }
    report("texts are data", violations);
}

/// Editing a sentence must not change a verdict, so only `render` may look into one. Comparing whole phrases is fine.
#[test]
fn no_logic_reads_rendered_text() {
    let all = product();
    for prefix in LOGIC {
        assert!(all.iter().any(|file| file.path.starts_with(prefix)), "{prefix} has moved");
    }
    let is_in = |prefixes: &[&str], path: &str| prefixes.iter().any(|prefix| path.starts_with(prefix));
    let mut violations = Vec::new();
    for source in all.iter().filter(|it| is_in(&LOGIC, &it.path) && !is_in(&RENDERING, &it.path)) {
        let places = reads_of_rendered_text(source.product_code());
        violations.extend(places.into_iter().map(|at| format!("{}:{}: use a typed value", source.path, source.line(at))));
    }
    report("words are rendered last, and no logic reads them", violations);
}

/// Offsets at which one language of a phrase is searched, cut or compared.
fn reads_of_rendered_text(code: &str) -> Vec<usize> {
    let is_read = |at: &usize| {
        let rest = code[at + 2..].trim_start_matches("()").trim_start().trim_start_matches(".as_str()").trim_start();
        let method = rest.strip_prefix('.').filter(|call| call[first_word(call).len()..].starts_with('(')).map(first_word);
        let before = code[..*at].trim_end_matches(|c: char| c.is_alphanumeric() || "_.&*".contains(c)).trim_end();
        let is_compared = ["==", "!="].iter().any(|it| rest.starts_with(it) || before.ends_with(it)) || before.ends_with("contains(");
        is_compared || method.is_some_and(|name| !["clone", "to_owned", "is_empty"].contains(&name))
    };
    let fields = ["en", "zh"].into_iter().flat_map(|field| words(code, field)).filter(|at| code[..*at].ends_with('.'));
    fields.filter(is_read).chain(words(code, "Lang")).collect()
}

#[test]
fn reads_of_rendered_text_are_recognised() {
    for code in ["it.title.en.ends_with(a)", "a.zh == b", "a != b.title.en", "a.contains(&b.en)", "a.en\n  .split(b)", "a.get(Lang::En)"] {
        assert_eq!(reads_of_rendered_text(code).len(), 1, "{code}");
    }
    assert!(reads_of_rendered_text("Phrase { en: a.en + &b.en, zh: a.zh.clone() } == c && entry.en.title.is_empty()").is_empty());
}
