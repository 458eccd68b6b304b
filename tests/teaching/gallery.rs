//! The gallery: the diagnosis names each story's fault first, and the drill's commands reveal it.

use std::fs;
use std::path::Path;

use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_session::report::Report;
use porthole_teach::drill::Drill;
use porthole_teach::drill::exercise::{Exercise, Judgement};
use porthole_teach::gallery::{Story, lesson, stories};

use crate::support::{self, prose};

/// All stories, joined as the packer joins them.
fn gallery() -> Vec<Story> {
    let folder = Path::new("gallery");
    let mut joined = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let story = entry.unwrap().path();
        let read = |name: &str| fs::read_to_string(story.join(name)).unwrap_or_else(|error| panic!("{}/{name}: {error}", story.display()));
        joined.push([story.file_name().unwrap().to_str().unwrap(), &read("story.txt"), &read("outputs.txt")].join("\u{1e}"));
    }
    let all = stories(&joined.join("\u{1f}"));
    assert_eq!(all.len(), joined.len(), "a story.txt has not all its parts");
    all.into_iter().chain(lesson()).collect()
}

/// The root finding of the first incident.
fn first(report: &Report) -> Option<&Finding> {
    report.diagnosis.findings.get(report.diagnosis.incidents.first()?.root)
}

/// The problems of a story, if any.
fn flaws(story: &Story) -> Vec<String> {
    let report = support::read(&story.outputs);
    let mut flaws = Vec::new();
    let found = first(&report).map(|it| (it.rule.as_str(), format!("{} {}", it.subject, it.title.en)));
    match (&story.finding, &found) {
        (None, None) => {
            let asks = report.diagnosis.findings.iter().filter(|it| it.severity != Severity::Info);
            flaws.extend(asks.map(|it| format!("all is well, yet: {}", support::line(it))));
        }
        (Some((rule, word)), Some((named, about))) if rule == named && about.contains(word.as_str()) => {}
        _ => flaws.push(format!("hides {:?}, found {found:?}", story.finding)),
    }
    let exercise = Exercise::new(Drill::new(&[("outputs.txt", &story.outputs)], Some(story.title.clone()), Some(story.situation.clone())));
    let (briefing, solution) = (exercise.briefing(), exercise.solution());
    let right = (0..briefing.choices.len()).filter(|it| exercise.judge(*it) == Judgement::Right).count();
    if right != 1 {
        flaws.push(format!("{right} right answers of {:?}", briefing.choices));
    }
    if briefing.hints != 3 || briefing.choices.len() != 6 {
        flaws.push(format!("{} hints, {} choices", briefing.hints, briefing.choices.len()));
    }
    if story.finding.is_some() && !solution.way.iter().any(|it| exercise.ask(it).found) {
        flaws.push(format!("no command shows the cause: {:?}", solution.way));
    }
    flaws
}

#[test]
fn the_diagnosis_finds_the_fault_of_each_story() {
    let all = gallery();
    assert!(all.len() >= 20, "{}", all.len());
    assert!(all.iter().any(|it| it.finding.is_none()), "healthy clusters belong to it");
    let wrong: Vec<String> = all.iter().flat_map(|it| flaws(it).into_iter().map(|flaw| format!("{}: {flaw}", it.id))).collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn wrong_choices_are_related_and_no_choice_quotes_the_fault() {
    let network = &["DNS", "NetworkPolicy", "network", "kube-proxy"][..];
    for (id, specific, family) in
        [("post-office", "foward", network), ("bank", "audit-2026-17", network), ("travel", "vouchers", &["database"][..])]
    {
        let story = gallery().into_iter().find(|it| it.id == id).unwrap();
        let choices = Exercise::new(Drill::new(&[("outputs.txt", &story.outputs)], None, None)).briefing().choices;
        assert!(choices.iter().all(|it| !it.en.contains(specific) && !it.zh.contains(specific)), "{id}: {choices:?}");
        assert!(choices.iter().filter(|it| family.iter().any(|word| it.en.contains(word))).count() > 2, "{id}: {choices:?}");
    }
}

#[test]
fn each_story_has_both_languages() {
    for story in gallery() {
        prose::check(&story.id, &story.title.en, &story.title.zh);
        prose::check(&story.id, &story.situation.en, &story.situation.zh);
        prose::check_sentences(&story.id, &story.ending.en, &story.ending.zh);
    }
}

#[test]
fn an_incomplete_story_is_skipped() {
    let whole =
        "inn\u{1e}level 1\ntopic storage\nfinding none\n\n# The inn\nAll is well.\n\n# 客栈\n一切正常。\n\u{1e}$ kubectl get nodes\n";
    for (joined, count) in
        [("", 0), (whole, 1), ("inn\u{1e}level 1", 0), (&whole.replace("topic storage", "topic beds"), 0), (&whole[..60], 0)]
    {
        assert_eq!(stories(joined).len(), count, "{joined:?}");
    }
}
