//! Compatibility with earlier releases: what their docs show still works and their stored data opens. `tests/released/` has a folder for each.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use porthole::ui::saved::session_file;
use porthole_base::i18n::{Lang, Phrase};
use porthole_catalogue::entries::{entries, entry};
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_diagnose::rules::RULES;
use porthole_read::ingest::link_format::Payload;
use porthole_read::parse::correction::Correction;
use porthole_session::Session;
use porthole_share::contents::NAME;
use porthole_share::notes::Notes;
use porthole_teach::drill::Drill;
use serde_json::{Map, Value, json};

mod calls;
mod library;

/// The files with this name in the folders of all releases.
fn kept(name: &str) -> Vec<PathBuf> {
    let releases = fs::read_dir("tests/released").expect("releases").map(|it| it.expect("a release").path());
    let mut files: Vec<_> = releases.map(|it| it.join(name)).filter(|it| it.exists()).collect();
    files.sort();
    assert!(!files.is_empty(), "no release has {name}");
    files
}

/// Compares what each case of a file shows with what it showed in its release; `missing` lists what is gone.
/// A case without `shows` is new: `RECORD=1` records what it shows in this build.
fn compare(file: &Path, show: impl Fn(&Value) -> Value, missing: impl Fn(&Value, &Value) -> Vec<String>) {
    let mut cases: Vec<Value> = serde_json::from_slice(&fs::read(file).expect("cases")).expect("JSON");
    let (mut gone, mut new) = (Vec::new(), false);
    for case in &mut cases {
        let now = show(case);
        if case["shows"].is_null() {
            new = true;
            case["shows"] = now;
        } else {
            let missing = missing(&case["shows"], &now);
            gone.extend(missing.into_iter().map(|it| format!("{}: {it}", case["case"])));
        }
    }
    assert!(gone.is_empty(), "{}: this worked in that release, and no longer does:\n  {}", file.display(), gone.join("\n  "));
    if new {
        #[expect(clippy::disallowed_methods, reason = "says whether to write, not what")]
        let record = std::env::var_os("RECORD").is_some();
        assert!(record, "{}: RECORD=1 completes the new cases", file.display());
        fs::write(file, serde_json::to_string_pretty(&cases).expect("JSON") + "\n").expect("written");
    }
}

/// The entries of one list that are not in another.
fn lost(before: &Value, now: &Value) -> Vec<String> {
    let now: BTreeSet<&str> = now.as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    before.as_array().expect("a list").iter().filter_map(Value::as_str).filter(|it| !now.contains(it)).map(str::to_owned).collect()
}

/// What the user sees of these inputs: the texts, their objects, the number of rows read and the dismissed findings.
fn seen(inputs: Vec<(String, Vec<u8>)>, corrections: Vec<Correction>, dismissals: Vec<Dismissal>) -> Value {
    let mut session = Session::default();
    let names: Vec<String> = inputs.iter().map(|it| it.0.clone()).collect();
    for (name, bytes) in inputs {
        session.add(&name, bytes);
    }
    session.correct(corrections);
    session.dismiss(dismissals);
    let report = session.analyze();
    let mut texts = Map::new();
    for (at, input) in names.iter().enumerate() {
        let held = session.held(at).expect("texts");
        texts.extend(held.into_iter().map(|(path, text)| (path.unwrap_or(input).to_owned(), text.into())));
    }
    let clusters = report.clusters();
    let objects = clusters.iter().flat_map(|(it, _)| {
        let nodes = it.nodes.values().map(|node| &node.id);
        nodes.chain(it.pods.keys()).chain(it.others.keys()).map(ToString::to_string)
    });
    let aside = clusters.iter().flat_map(|(_, it)| &it.dismissed);
    json!({
        "texts": texts,
        "objects": objects.collect::<BTreeSet<_>>(),
        "rows": report.sources.iter().flat_map(|it| &it.blocks).map(|it| it.rows).sum::<u32>(),
        "set_aside": aside.map(|it| format!("{} {}: {}", it.finding.rule, it.finding.subject, it.by.reason)).collect::<Vec<_>>(),
    })
}

/// The parts of an earlier result of `seen` that the current one lacks.
fn unseen(before: &Value, now: &Value) -> Vec<String> {
    let mut gone = [lost(&before["objects"], &now["objects"]), lost(&before["set_aside"], &now["set_aside"])].concat();
    let texts = before["texts"].as_object().expect("texts").iter().filter(|(name, text)| now["texts"][*name] != **text);
    gone.extend(texts.map(|(name, _)| format!("the text {name}")));
    if now["rows"].as_u64() < before["rows"].as_u64() {
        gone.push(format!("{} of {} rows", now["rows"], before["rows"]));
    }
    gone
}

#[test]
fn links_and_files_open_whole() {
    for file in kept("shared.json") {
        let show = |case: &Value| {
            let name = case["file"].as_str();
            let bytes = name.map_or_else(
                || case["link"].as_str().expect("a link or a file").as_bytes().to_vec(),
                |name| fs::read(file.with_file_name(name)).expect("the file"),
            );
            let notes = Payload::of_file(&bytes).map(|it| Notes::read(&it.notes, NAME)).expect("a payload");
            assert_eq!(notes.cluster, usize::from(case["case"] == "the second of two clusters"), "the cluster in sight");
            seen(vec![(NAME.to_owned(), bytes)], notes.corrections, notes.dismissals)
        };
        compare(&file, show, unseen);
    }
}

#[test]
fn a_link_keeps_its_note() {
    let cases: Value = serde_json::from_slice(&fs::read("tests/released/b93465e7/shared.json").expect("cases")).expect("JSON");
    let payload = Payload::of_file(cases[1]["link"].as_str().expect("a link").as_bytes()).expect("a payload");
    let cover = porthole_share::cover::Cover::read(&payload.notes);
    assert_eq!(cover.note, "Please look at this");
}

#[test]
fn drill_links_open_whole() {
    for file in kept("drills.json") {
        let show = |case: &Value| {
            let drill = Drill::of_link(case["link"].as_str().expect("a link")).expect("a drill");
            let both = |phrase: Option<Phrase>| phrase.map(|it| [Lang::En, Lang::Zh].map(|lang| it.get(lang).to_owned()));
            let texts: Map<String, Value> = drill.texts.into_iter().map(|it| (it.name, it.text.into())).collect();
            json!({ "texts": texts, "title": both(drill.title), "situation": both(drill.situation), "cluster": drill.cluster })
        };
        compare(&file, show, |before, now| {
            let changed = ["texts", "title", "situation", "cluster"].into_iter().filter(|it| before[it] != now[it]);
            changed.map(|it| format!("the drill's {it}")).collect()
        });
    }
}

/// The page itself is tested in `tests/browser/released.test.mjs`.
#[test]
fn saved_sessions_are_understood() {
    for file in kept("stored.json") {
        let show = |case: &Value| {
            let state = session_file::read(case["memo"].as_str().expect("a memo"), 0);
            let texts = case["texts"].as_array().expect("texts");
            let text = |id: u32| texts.iter().find(|it| it[0] == id).and_then(|it| it[1].as_str()).expect("the text of an input");
            let inputs = state.inputs.iter().chain(&state.beside);
            let inputs: Vec<_> = inputs.map(|it| (it.name.clone(), STANDARD.decode(text(it.id)).expect("base64"))).collect();
            // In one session, the newer side of a comparison would remove the objects that only the older one has.
            let first_side = seen(inputs[..state.inputs.len()].to_vec(), state.wish.corrections.clone(), Vec::new());
            let mut both = seen(inputs, state.wish.corrections, state.wish.dismissals);
            both["objects"].as_array_mut().unwrap().extend(first_side["objects"].as_array().unwrap().clone());
            both
        };
        compare(&file, show, unseen);
    }
}

/// Rule ids are printed and are stored with dismissals, so an id must stay even if a catalogue entry replaces the rule.
#[test]
fn every_rule_keeps_its_id() {
    let ids: BTreeSet<&str> = RULES.iter().map(|it| it.id).chain(entries().iter().map(|it| it.id)).collect();
    for file in kept("rules.txt") {
        let before = fs::read_to_string(&file).expect("ids");
        let gone: Vec<&str> = before.lines().filter(|it| !ids.contains(it) && entry(it).is_none()).collect();
        assert!(before.lines().count() > 100 && gone.is_empty(), "{}: nothing has these ids any more: {gone:?}", file.display());
    }
}

/// Stored dismissals of rules that catalogue entries replaced, with the subjects that `tests/rules/<id>/fires-*` give.
const SET_ASIDE: &[&str] = &[
    "conntrack-full\tknown\tnodes\t\tw-1",
    "coredns-api-unreachable\tknown\tpods\tkube-system\tcoredns-6d8d55d55d-dqbxz",
    "coredns-corefile-bad\tknown\tpods\tkube-system\tcoredns-6d8d55d55d-dqbxz",
    "coredns-upstream-timeout\tknown\tpods\tkube-system\tcoredns-6d8d55d55d-dqbxz",
    "flannel-no-interface\tknown\tpods\tkube-flannel\tkube-flannel-ds-7k2lp",
    "flannel-no-subnet\tknown\tpods\tkube-flannel\tkube-flannel-ds-7k2lp",
    "inotify-limit\tknown\tnodes\t\tw-1",
    "k3s-node-password-rejected\tknown\tnodes\t\tw-4",
    "kube-proxy-iptables-failed\tknown\tpods\tkube-system\tkube-proxy-7k2lp",
    "kubelet-cgroup-driver-mismatch\tknown\tnodes\t\tw-1",
    "kubelet-client-cert-expired\tknown\tnodes\t\tw-1",
    "kubelet-config-missing\tknown\tnodes\t\tw-1",
    "kubelet-swap-on\tknown\tnodes\t\tw-1",
    "kubelet-unknown-flag\tknown\tnodes\t\tw-1",
];

#[test]
fn what_was_set_aside_of_a_rule_stays_so_where_the_catalogue_took_its_place() {
    for line in SET_ASIDE {
        let rule = line.split('\t').next().expect("an id");
        let mut files = fs::read_dir(format!("tests/rules/{rule}")).expect("inputs").map(|it| it.expect("an input").path());
        let fires =
            files.find(|it| it.file_name().is_some_and(|it| it.to_string_lossy().starts_with("fires-"))).expect("an input that has it");
        let notes = Notes::read(&format!("0.1.0\ndismiss\t{line}"), NAME);
        let seen = seen(vec![(NAME.to_owned(), crate::support::fixture::fixture(&fires).0.into_bytes())], Vec::new(), notes.dismissals);
        assert!(seen["set_aside"][0].as_str().is_some_and(|it| it.starts_with(rule)), "{line}: {}", seen["set_aside"]);
    }
}
