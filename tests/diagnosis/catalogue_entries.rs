//! The catalogue: every entry is complete, matches its own samples, and does not match those of another entry.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::template::slots;
use porthole_catalogue::entries::{entries, entry};
use porthole_catalogue::entry::{Command, Entry, EntryText, Harm};
use porthole_catalogue::{Circumstances, find, slot_names};
use porthole_diagnose::rules::RULES;

use crate::support::catalogue::{definitions, parse};

/// Slots that are filled from the affected object rather than from a pattern.
const OF_OBJECT: &[&str] = &["object", "pod", "in", "all", "name", "namespace", "node"];

/// Entries without patterns, which the code selects by id.
const WITHOUT_WORDING: &[&str] = &["own-state", "own-remark", "program-gives-up", "command-ends-in-error", "log-keeps-repeating"];

/// Fails with all violations at once, one per line.
fn none(breaches: Vec<String>) {
    assert!(breaches.is_empty(), "\n  {}\n", breaches.join("\n  "));
}

/// Runs `check` on every entry and reports the violations with the entry's id.
fn each(check: impl Fn(&Entry) -> Vec<String>) {
    none(
        entries()
            .iter()
            .flat_map(|entry| check(entry).into_iter().map(|breach| format!("{}: {breach}", entry.id)).collect::<Vec<_>>())
            .collect(),
    );
}

#[test]
fn every_entry_has_a_pattern_and_a_sample() {
    // The samples of entries that only rules read are in `tests/input/logs/signatures.txt`.
    let bare =
        definitions().filter(|it| it.stated.is_none()).filter(|it| it.patterns.is_empty() || it.samples.is_empty() && !it.id.is_empty());
    none(bare.map(|it| it.id).filter(|id| !WITHOUT_WORDING.contains(&id.as_str())).collect());
}

#[test]
fn every_entry_declares_its_role_and_speakers() {
    none(definitions().filter(|it| !it.id.is_empty() && (it.role.is_none() || it.speakers.is_none())).map(|it| it.id).collect());
}

#[test]
fn every_entry_names_its_source() {
    let is_source = |it: &str| it == "unconfirmed" || it.split("; ").all(|part| part.contains('/') || part.contains('.'));
    none(definitions().filter(|it| !it.id.is_empty() && !is_source(&it.source)).map(|it| format!("{}: {:?}", it.id, it.source)).collect());
}

#[test]
fn the_schema_rejects_unknown_keys_and_values() {
    for (yaml, error) in [
        ("- {id: a, severity: critcal}", "unknown variant `critcal`"),
        ("- {id: a, severty: critical}", "unknown field `severty`"),
        ("- {id: a}", "a needs a `severity`"),
        ("- {severity: info}", "entry 1 needs an `id` or a `signal`"),
        ("- {id: a, severity: info, fatal: maybe}", "expected a boolean"),
        ("- {id: a, severity: info, role: unknown}", "unknown variant `unknown`"),
        ("- {id: a, severity: info, en: {title: t, why: w}}", "missing field `fix`"),
        ("- {id: a, severity: info, next: [{run: ls, ch: x}]}", "a command, or `run` or `node`"),
        ("- id: a\n  severity: info\n  patterns: cause: effect", "mapping values are not allowed"),
    ] {
        let found = parse(yaml).expect_err(yaml);
        assert!(found.contains(error), "{yaml}: {found}");
    }
}

#[test]
fn every_entry_has_both_languages() {
    let chinese = |text: &str| text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
    let whole = |it: &EntryText| [it.title, it.why, it.fix].iter().filter(|text| !text.is_empty()).count();
    each(|entry| {
        let mut breaches = Vec::new();
        // Only a harmless entry may have no texts.
        let (en, zh) = (whole(&entry.en), whole(&entry.zh));
        if en != zh || en != 3 && !(entry.harm == Harm::None && en == 0) {
            breaches.push(format!("{en} texts in English, {zh} in Chinese; 3 each: title, why, fix"));
        }
        if en > 0 && [entry.zh.title, entry.zh.why, entry.zh.fix].iter().any(|text| !chinese(text)) {
            breaches.push("a Chinese text without Chinese words".to_owned());
        }
        if [entry.en.title, entry.en.why, entry.en.fix].iter().any(|text| chinese(text)) {
            breaches.push("an English text with Chinese words".to_owned());
        }
        breaches.extend(
            entry
                .next
                .iter()
                .filter(|it| it.en.is_empty() != it.zh.is_empty())
                .map(|it| format!("`{}`: its purpose in both languages, or in neither", it.run)),
        );
        breaches
    });
}

#[test]
fn every_slot_that_is_used_is_in_every_pattern() {
    let stated: BTreeMap<String, Vec<String>> = definitions().filter_map(|it| Some((it.id, it.stated?))).collect();
    each(|entry| {
        let is_stated = |name: &str| stated.get(entry.id).is_some_and(|slots| slots.iter().any(|it| it == name));
        let texts = [entry.en, entry.zh].into_iter().flat_map(|it| [it.title, it.why, it.fix]);
        // A command needs its slots in only one pattern, because it is omitted when a value is unknown.
        let used: BTreeSet<&str> = texts.flat_map(|text| slots(text).filter(|(_, other)| !other).map(|(name, _)| name)).collect();
        let known = |says: &'static str, name: &str| slot_names(says).contains(&name);
        let missing = entry.says.iter().flat_map(|says| {
            used.iter()
                .filter(|name| !known(says, name))
                .map(move |name| format!("`{{{name}}}` is not in `{says}`: write {{{name}|other words}}"))
        });
        let commands = entry.next.iter().flat_map(|Command { run, .. }| slots(run).map(|(name, _)| name));
        let unknown =
            commands.filter(|name| !OF_OBJECT.contains(name) && !is_stated(name) && !entry.says.iter().any(|says| known(says, name)));
        let unstated = used.iter().filter(|name| stated.contains_key(entry.id) && !is_stated(name));
        let missing = missing.chain(unstated.map(|name| format!("`{{{name}}}` is not in `stated`")));
        missing.chain(unknown.map(|name| format!("no wording has `{{{name}}}` of a command"))).collect()
    });
}

#[test]
fn samples_find_their_own_entry() {
    let mut breaches = Vec::new();
    for entry in definitions() {
        let (program, reason) = (entry.programs.first().map(String::as_str), entry.event_reasons.first().map(String::as_str));
        for text in &entry.samples {
            let found = find(text, Circumstances { program, reason, ..Circumstances::default() }).map(|it| it.entry.id);
            if found != Some(&entry.id) {
                breaches.push(format!("{}: {found:?} is found for {text}", entry.id));
            }
        }
    }
    none(breaches);
}

/// A message that a pattern describes.
fn filled_in(pattern: &str) -> String {
    let pattern = pattern.replace("{api_address}", "10.1.0.1");
    let pattern = pattern.as_str();
    let escaped =
        pattern.trim_start_matches('^').replace("{{{", "\u{1}{").replace("}}}", "}\u{2}").replace("{{", "\u{1}").replace("}}", "\u{2}");
    let mut text = escaped.replace('…', "q7");
    while let Some((open, close)) = text.find('{').and_then(|open| Some((open, open + text[open..].find('}')?))) {
        text.replace_range(open..=close, "q7");
    }
    text.replace('\u{1}', "{").replace('\u{2}', "}")
}

#[test]
fn every_pattern_filled_in_finds_its_entry() {
    let speakers: BTreeMap<String, String> = definitions().map(|it| (it.id, format!("{:?}", it.speakers))).collect();
    each(|entry| {
        let circumstances =
            Circumstances { program: entry.by.first().copied(), reason: entry.reason.first().copied(), ..Default::default() };
        let breach = |pattern: &&str| {
            let found = porthole_catalogue::look_up(&filled_in(pattern), circumstances);
            let id = found.meaning.map_or("", |it| it.entry.id);
            // A fallback yields to any other entry, and a twin for other speakers may have the same words.
            let may_yield =
                !id.is_empty() && (entry.general || entry.by == [porthole_catalogue::PEOPLE] || speakers[id] != speakers[entry.id]);
            let is_found = if entry.id.is_empty() { found.signal == entry.signal } else { id == entry.id || may_yield };
            (!is_found).then(|| format!("`{pattern}` finds {id:?}"))
        };
        entry.says.iter().filter_map(breach).collect()
    });
}

#[test]
fn every_pattern_has_a_literal_of_six_bytes() {
    each(|entry| {
        let short = entry.says.iter().filter(|says| porthole_catalogue::anchor(says).len() < 6);
        short.map(|says| format!("`{says}` has no six signs in a row to be looked for")).collect()
    });
}

#[test]
fn ids_are_unique_kebab_case_and_resolvable() {
    let mut seen: BTreeMap<&str, usize> = BTreeMap::new();
    for entry in entries().iter().filter(|it| !it.id.is_empty() || it.signal.is_empty()) {
        *seen.entry(entry.id).or_default() += 1;
    }
    let twice = seen.iter().filter(|(_, count)| **count > 1).map(|(id, _)| format!("{id}: twice"));
    let kebab = |id: &str| {
        !id.is_empty() && id.split('-').all(|part| !part.is_empty() && part.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit()))
    };
    let is_rule = |id: &str| RULES.iter().any(|rule| rule.id == id);
    let odd = entries()
        .iter()
        .filter(|it| !kebab(if it.id.is_empty() { it.signal } else { it.id }))
        .map(|it| format!("{}: not in kebab-case", it.id));
    let listed_as_rules = std::fs::read_to_string("crates/diagnose/src/rules/of_entries.rs").unwrap();
    let rules = entries()
        .iter()
        .filter(|it| is_rule(it.id) && !listed_as_rules.contains(&format!("id: {:?}", it.id)))
        .map(|it| format!("{}: a rule has that id; name it with `superseded_by:`", it.id));
    let unknown = entries().iter().flat_map(|it| {
        it.rule.split_whitespace().filter(|id| !is_rule(id) && entry(id).is_none()).map(|id| format!("{}: nothing is called `{id}`", it.id))
    });
    none(twice.chain(odd).chain(rules).chain(unknown).collect());
}

#[test]
fn an_alias_leads_to_the_entry_that_replaced_it() {
    let mut names: BTreeSet<String> = RULES.iter().map(|it| it.id).chain(entries().iter().map(|it| it.id)).map(str::to_owned).collect();
    for definition in definitions() {
        for alias in &definition.aliases {
            assert!(names.insert(alias.clone()), "{alias} stands for two things");
            assert_eq!(entry(alias).map(|it| it.id), Some(definition.id.as_str()));
            assert!(porthole_explain::reference::entry::entry(alias).is_some(), "{alias} is not in the reference");
        }
        // These lists are compared with the ids of findings, which are never aliases.
        for id in definition.superseded_by.iter().chain(&definition.covers) {
            assert!(entry(id).is_none_or(|it| it.id == id.as_str()), "{}: {id} is an alias", definition.id);
        }
    }
}
