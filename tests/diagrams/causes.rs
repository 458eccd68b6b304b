//! The large words on the card of a cause repeat its title, and equal faults are drawn alike.

use porthole_base::i18n::Lang;
use porthole_export::captions::title_text;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_layout::scene::{Health, Part, Scene};
use porthole_session::report::Report;

use super::application::words;
use crate::support::{parallel, read};

/// The words for a bare state, each with the words of a title that knows no more.
const STATES: [(&str, &str); 4] = [
    ("Keeps crashing", "crash-looping"),
    ("Not ready", "not ready"),
    ("Exited with an error", "exited with an error"),
    ("Cannot start", "cannot start"),
];

fn picture(report: &Report) -> Scene {
    draw(report, &DiagramRequest { width: 1005, height: 656, incident: Some(0), ..DiagramRequest::default() })
}

fn large_words(scene: &Scene, lang: Lang) -> Vec<String> {
    scene.parts.iter().filter_map(Part::reason).map(|words| words.get(lang).to_owned()).collect()
}

fn card<'a>(scene: &'a Scene, name: &str) -> &'a Part {
    let is_named = |part: &&Part| title_text(part, Lang::En) == name;
    scene.parts.iter().find(is_named).unwrap_or_else(|| panic!("no {name} in\n{}", words(scene)))
}

fn recording(name: &str) -> Report {
    read(std::fs::read(format!("lab/recordings/{name}.fault.txt.gz")).unwrap())
}

fn fault_of(name: &str) -> Option<String> {
    let report = recording(name);
    let root = &report.diagnosis.findings[report.diagnosis.incidents.first()?.root];
    let scene = picture(&report);
    let (title, drawn) = (&root.title.en, large_words(&scene, Lang::En));
    let Some(large) = drawn.first() else {
        let has_card = scene.parts.iter().any(|part| part.objects.contains(&root.subject));
        return has_card.then(|| format!("{name}: no words for {title}"));
    };
    let hides_cause = STATES.iter().any(|(state, plain)| large == state && (!title.contains(plain) || title.contains(": ")));
    let is_repeated = words(&scene).contains(&format!("Fault: {title}"));
    let is_translated = !large_words(&scene, Lang::Zh)[0].is_ascii();
    (hides_cause || is_repeated || !is_translated || large.chars().count() > 45).then(|| format!("{name}: {large} for {title}"))
}

#[test]
fn every_recorded_cause_with_a_card_has_large_words() {
    let files = std::fs::read_dir("lab/recordings").unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
    let names: Vec<String> = files.filter_map(|file| Some(file.strip_suffix(".fault.txt.gz")?.to_owned())).collect();
    assert!(names.len() > 100);
    let faults: Vec<String> = parallel::map(names.iter().map(String::as_str), fault_of).into_iter().flatten().collect();
    assert_eq!(faults, [""; 0]);
}

#[test]
fn the_words_are_the_innermost_reason_of_the_title() {
    for (name, english, chinese) in [
        ("memory-limit", "Out of memory", "内存耗尽"),
        ("volume-full", "Disk is full", "磁盘已满"),
        ("bad-command", "Image has no python", "镜像中没有 python"),
        ("claim-name", "PVC not found", "找不到 PVC"),
        ("tag-not-pushed", "Image not found", "找不到镜像"),
        ("proxy-host", "No Service named backend", "没有 Service backend"),
        ("duration-unit", "Keeps crashing", "反复崩溃"),
    ] {
        let scene = picture(&recording(name));
        assert_eq!([Lang::En, Lang::Zh].map(|lang| large_words(&scene, lang)), [[english], [chinese]], "{name}");
    }
}

#[test]
fn of_two_equal_crash_loops_neither_is_grey() {
    let scene = picture(&read(
        b"$ kubectl get pods -n quay
NAME                      READY   STATUS             RESTARTS      AGE
berths-7d9c6b8f54-k2x8p   0/1     CrashLoopBackOff   9 (40s ago)   2d
cranes-5b9c8b4c8f-x7k2p   0/1     CrashLoopBackOff   9 (50s ago)   2d
tides-6c9d7f5b84-m4w8z    1/1     Running            0             2d
",
    ));
    for name in ["berths", "cranes"] {
        let part = card(&scene, name);
        assert!(part.health == Health::Broken && part.is_card(), "{name}");
    }
}

#[test]
fn equal_victims_have_one_colour() {
    let mut text = "$ kubectl get pods -n quay\nNAME                      READY   STATUS    RESTARTS   AGE\n".to_owned();
    for name in ["berths", "cranes", "pilots"] {
        text += &format!(
            "{name}-7d9c6b8f54-k2x8p   0/1     Unknown   0          2d\n{name}-7d9c6b8f54-m4w8z   1/1     Running   0          2d\n"
        );
    }
    let scene = picture(&read(text.as_bytes()));
    assert_eq!(["berths", "cranes", "pilots"].map(|name| card(&scene, name).health), [Health::Look; 3]);
}
