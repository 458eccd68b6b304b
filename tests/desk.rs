//! What crosses the border between the page and its worker: the same on both sides, and answered only from what was read.

use crate::support::seed::{SEED, report};

use porthole::explain::explanation::Explanation;
use porthole::explain::panel::explain;
use porthole::layout::diagram::{DiagramRequest, draw};
use porthole::layout::layout;
use porthole::layout::request::{LayoutRequest, Picture};
use porthole::layout::scene::Scene;
use porthole::parse::correction::{CorrectedFields, Correction};
use porthole::teach::lesson::{Question, questions};
use porthole::ui::route::part_word;
use porthole::ui::worker::report_summary::ReportSummary;
use porthole::ui::worker::state::{AnalysisOptions, WorkerState, sample};
use porthole::wire::{Wire, decode, encode};

fn crossed<T: Wire>(value: &impl Wire) -> T {
    decode(&encode(value)).expect("read")
}

/// A desk with the lesson on it.
fn desk() -> WorkerState {
    let mut desk = WorkerState::default();
    for name in SEED {
        let path = format!("{}/tests/corpus/seed/{name}.txt", env!("CARGO_MANIFEST_DIR"));
        desk.add(name, Box::new(std::fs::read(path).expect("the seed is part of the repository")));
    }
    desk
}

#[test]
fn the_brief_and_the_picture_arrive_as_they_were_made() {
    let report = report(&SEED);
    let (brief, scene): (ReportSummary<'static>, Scene) = crossed(&desk().analyze(AnalysisOptions::default()));
    assert_eq!((&*brief.sources, &*brief.diagnosis), (&*report.sources, &report.diagnosis));
    assert_eq!((brief.facts.len(), brief.empty, brief.understood()), (8, false, true));
    assert_eq!(scene, layout(&report, &LayoutRequest::default()));
}

#[test]
fn kept_pictures_equal_those_that_are_drawn_afresh() {
    let (report, mut desk) = (report(&SEED), desk());
    desk.analyze(AnalysisOptions::default());
    for (width, height, incident) in [(1400, 800, Some(0)), (390, 600, Some(0)), (390, 600, None), (1400, 800, Some(0))] {
        let request = DiagramRequest { width, height, incident, ..DiagramRequest::default() };
        assert_eq!(desk.diagram(&request), Some(draw(&report, &request)), "{request:?}");
    }
    let [nodes, workloads] = [Picture::Nodes, Picture::Workloads].map(|picture| LayoutRequest { picture, ..LayoutRequest::default() });
    for request in [&nodes, &workloads, &nodes] {
        assert_eq!(decode(&desk.encoded_scene(request)), Some(Some(layout(&report, request))), "{request:?}");
    }
    desk.add(
        "more",
        Box::new(b"$ kubectl get nodes\nNAME    STATUS   ROLES    AGE   VERSION\nadded   Ready    <none>   1d    v1.25.16\n".to_vec()),
    );
    desk.analyze(AnalysisOptions::default());
    let after = decode::<Option<Scene>>(&desk.encoded_scene(&nodes)).flatten();
    assert_eq!(after, desk.scene(&nodes), "nothing is kept of the earlier report");
}

#[test]
fn every_drawn_part_is_explained_across_the_border() {
    let report = report(&SEED);
    let mut desk = desk();
    let scene = desk.analyze(AnalysisOptions::default()).1;
    for part in scene.parts {
        let told: Explanation = crossed(&desk.explain(&part_word(&part.id)).expect("it was read"));
        assert_eq!(told, explain(&report, &part.id), "{:?}", part.id);
        assert_eq!(told.part, part.id, "the page tells by it that the answer fits");
    }
    let told: Vec<Question> = crossed(&desk.lesson(0).expect("it was read"));
    assert_eq!(told, questions(&report, 0));
}

#[test]
fn nothing_is_told_of_what_was_not_read() {
    let mut desk = desk();
    assert_eq!((desk.explain("quorum"), desk.lesson(0)), (None, None));
    desk.analyze(AnalysisOptions::default());
    assert_eq!(desk.explain("no/such/part/at/all"), None);
    assert!(desk.explain("quorum").is_some() && desk.lesson(0).is_some() && !desk.lines(0, 1, 3).is_empty());
    desk.clear();
    assert_eq!((desk.explain("quorum"), desk.lesson(0), desk.lines(0, 1, 3)), (None, None, Vec::new()));
    let (brief, _) = desk.analyze(AnalysisOptions::default());
    assert!(brief.empty && !brief.understood() && brief.facts.is_empty());
}

#[test]
fn a_long_line_is_cut_for_the_screen() {
    let mut desk = WorkerState::default();
    desk.add("one line", Box::new("节".repeat(5_000).into_bytes()));
    desk.analyze(AnalysisOptions::default());
    let lines = desk.lines(0, 1, 2);
    assert_eq!(lines.iter().map(|line| line.chars().count()).collect::<Vec<_>>(), [4_001]);
}

#[test]
fn a_wish_arrives_as_it_was_sent_and_changes_what_is_told() {
    let mut desk = WorkerState::default();
    let nodes = |name: &str, count: usize| {
        let row = |n| format!("{name}-{n}   Ready    <none>   9d    v1.33.1\n");
        let rows: Vec<String> = (1..=count).map(row).collect();
        format!("NAME     STATUS   ROLES    AGE   VERSION\n{}", rows.concat())
    };
    desk.add("a.txt", Box::new(nodes("red", 3).into_bytes()));
    desk.add("b.txt", Box::new(nodes("blue", 2).into_bytes()));
    let names = |brief: &ReportSummary<'_>| brief.clusters.iter().map(|it| it.en.clone()).collect::<Vec<_>>();
    let nodes = |brief: &ReportSummary<'_>| brief.facts.first().map(|fact| fact.value.en.clone());
    let both = ["the cluster containing red-1 (3 nodes)", "the cluster containing blue-1 (2 nodes)"];
    for (cluster, shown, told) in [(0, 0, 3), (1, 1, 2), (0, 0, 3), (7, 0, 3)] {
        let wish: AnalysisOptions = crossed(&AnalysisOptions { cluster, ..AnalysisOptions::default() });
        let (brief, _) = desk.analyze(wish);
        assert_eq!((names(&brief), brief.shown), (both.map(str::to_owned).to_vec(), shown));
        assert_eq!(nodes(&brief), Some(format!("0 control plane, {told} workers")));
    }
    let told = CorrectedFields { ignored: true, ..CorrectedFields::default() };
    let wish =
        AnalysisOptions { corrections: vec![Correction { source: "a.txt".to_owned(), line: 1, told }], ..AnalysisOptions::default() };
    assert_eq!(names(&desk.analyze(crossed(&wish)).0), ["the cluster containing blue-1 (2 nodes)"]);
}

#[test]
fn a_diagram_needs_inputs_but_a_sample_does_not() {
    let request = DiagramRequest::default();
    assert!(WorkerState::default().diagram(&request).is_none());
    let (headline, scene) = sample(include_str!("rules/etcd-member-missing/fires-pods-only.txt"), &request);
    assert!(headline.en.contains("etcd"), "{}", headline.en);
    assert!(!scene.parts.is_empty());
}
