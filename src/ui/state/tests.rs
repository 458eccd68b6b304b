//! Tests of `update`: a state, some messages, and the resulting state.

use std::borrow::Cow;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::span::{SourceId, Span};
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::{Finding, Proof, Severity};
use porthole_diagnose::result::incident::Incident;
use porthole_layout::scene::{Content, Part, Scene, Texts};
use porthole_model::object_ref::ObjectRef;
use porthole_read::parse;
use porthole_read::parse::correction::Correction;
use porthole_session::report::SourceReport;

use super::*;
use crate::ui::input::{Origin, TOO_LARGE};
use crate::ui::route::Route;
use crate::ui::state::msg::Turn;
use crate::ui::worker::fault::FaultKind;
use crate::ui::worker::report_summary::ReportSummary;

pub(crate) fn input(id: u32, name: &str, bytes: u64) -> Input {
    Input { id, name: name.to_owned(), bytes, origin: Origin::Paste }
}

pub(crate) fn state_after(state: &AppState, msgs: impl IntoIterator<Item = Msg>) -> AppState {
    msgs.into_iter().fold(state.clone(), |state, msg| update(&state, msg))
}

pub(crate) fn with_inputs() -> AppState {
    state_after(&AppState::default(), [Msg::Offered(vec![input(1, "paste", 10), input(2, "paste", 20)])])
}

fn part(id: PartId, objects: Vec<ObjectRef>) -> Part {
    let rect = porthole_layout::geometry::Rect::default();
    Part { rect, objects, ..Part::new(id, Content::Note(Texts::default())) }
}

/// A result with one node in its scene and one source of three lines.
pub(crate) fn analysis(run: u32) -> Rc<Analysis> {
    let source = SourceReport { input: 0, name: "paste".to_owned(), bytes: 12, lines: 3, blocks: Vec::new(), problem: None };
    let summary = ReportSummary { sources: vec![source].into(), ..ReportSummary::default() };
    let scene = Scene { parts: vec![part(PartId::Node("a".to_owned()), vec![ObjectRef::node("a")])], ..Scene::default() };
    Rc::new(Analysis::new(run, (summary, scene), false))
}

pub(crate) fn analysed() -> AppState {
    let state = with_inputs();
    let run = state.run_no;
    state_after(&state, [Msg::Analysed(analysis(run), Answers::default())])
}

fn finding(rule: &str, severity: Severity, subject: ObjectRef) -> Finding {
    let mut finding = Finding::new(rule, subject, Proof::new(Span::default(), Phrase::default()));
    finding.severity = severity;
    finding
}

#[test]
fn an_object_that_is_not_drawn_can_be_selected() {
    let about = |subject| finding("deploy-rollout-stuck", Severity::Warning, subject);
    let web = ObjectRef::namespaced(Kind::Deployment, "shop", "web");
    let (stuck, node, pod) = (about(web.clone()), about(ObjectRef::node("a")), about(ObjectRef::pod(Some("shop"), "web-1")));
    let mut analysis = (*analysis(1)).clone();
    analysis.summary.diagnosis.to_mut().findings = vec![stuck.clone(), pod.clone()];
    assert_eq!(analysis.explainable_part(&stuck), Some((PartId::Pod(web.clone()), false)));
    assert_eq!(analysis.explainable_part(&node), Some((PartId::Node("a".to_owned()), true)));
    assert_eq!(analysis.explainable_part(&pod), Some((PartId::Pod(pod.subject.clone()), true)));
    assert!(analysis.knows(&PartId::Pod(web)));
    assert!(analysis.knows(&PartId::Pod(pod.subject)), "another picture may draw it");
    assert!(!analysis.knows(&PartId::Quorum));
}

#[test]
fn inputs_start_a_run_and_get_names_of_their_own() {
    let state = with_inputs();
    assert_eq!(state.run, Run::Busy);
    assert_eq!(state.inputs.iter().map(|it| it.name.as_str()).collect::<Vec<_>>(), ["paste", "paste (2)"]);
}

#[test]
fn what_is_too_large_is_refused_and_the_rest_taken() {
    let state = state_after(&AppState::default(), [Msg::Offered(vec![input(1, "dump", TOO_LARGE), input(2, "pods", 10)])]);
    assert_eq!(state.refused.len(), 1);
    assert_eq!(state.inputs.len(), 1);
    let state = state_after(&AppState::default(), [Msg::Offered(vec![input(1, "dump", TOO_LARGE)])]);
    assert_eq!((state.run, state.inputs.len()), (Run::Idle, 0));
}

#[test]
fn what_is_given_to_compare_with_stays_apart_from_the_inputs() {
    let state = state_after(&analysed(), [Msg::Overlay(Some(Overlay::Compare)), Msg::Offered(vec![input(3, "paste", 10)])]);
    let names = |inputs: &[Input]| inputs.iter().map(|it| it.name.clone()).collect::<Vec<_>>();
    assert_eq!((names(&state.inputs), names(&state.beside)), (vec!["paste".into(), "paste (2)".into()], vec!["paste (3)".to_owned()]));
    assert_eq!((state.overlay, state.run.clone()), (None, Run::Busy));
    let older = state_after(&state, [Msg::Older(true), Msg::Turn, Msg::Clear, Msg::Undo]);
    assert_eq!((older.beside.len(), older.wish.older, older.wish.turned), (1, true, true), "clearing can be undone");
    let alone = state_after(&older, [Msg::Compare(Vec::new())]);
    assert_eq!((alone.inputs.len(), alone.beside.len(), alone.wish.older, alone.wish.turned), (2, 0, false, false));
    let fresh = state_after(&state, [Msg::Clear, Msg::Offered(vec![input(4, "other", 10)])]);
    assert_eq!(fresh.beside, [], "another cluster is not compared with it");
}

#[test]
fn clearing_can_be_undone_in_order() {
    let state = with_inputs();
    let cleared = state_after(&state, [Msg::Clear]);
    assert_eq!((cleared.inputs.len(), cleared.analysis.is_none(), cleared.run.clone()), (0, true, Run::Idle));
    assert_eq!(state_after(&cleared, [Msg::Undo]).inputs, state.inputs);
    let removed = state_after(&state, [Msg::Remove(vec![1])]);
    assert_eq!(removed.inputs.iter().map(|it| it.id).collect::<Vec<_>>(), [2]);
    assert_eq!(state_after(&removed, [Msg::Undo]).inputs, state.inputs);
}

#[test]
fn corrections_start_a_run_and_stay_with_their_input() {
    let correction = |source: &str, line: u32, ignored: bool| {
        let fields = parse::correction::CorrectedFields { ignored, ..parse::correction::CorrectedFields::default() };
        Msg::Correct(Correction { source: source.to_owned(), line, fields })
    };
    let lines = |state: &AppState| state.wish.corrections.iter().map(|it| (it.source.clone(), it.line)).collect::<Vec<_>>();
    let state = state_after(&analysed(), [correction("paste", 1, true), correction("paste (2)", 7, true), correction("paste", 1, true)]);
    assert_eq!(state.run, Run::Busy);
    assert_eq!(lines(&state), [("paste (2)".to_owned(), 7), ("paste".to_owned(), 1)]);
    assert_eq!(lines(&state_after(&state, [correction("paste", 1, false)])), [("paste (2)".to_owned(), 7)], "nothing said takes it back");
    let removed = state_after(&state, [Msg::Remove(vec![1])]);
    assert_eq!(state_after(&removed, [Msg::Undo]).wish, state.wish);
    let another = state_after(&removed, [Msg::Offered(vec![input(3, "paste", 5)])]);
    assert_eq!(lines(&another), [("paste (2)".to_owned(), 7)], "a new input of the same name is another one");
}

#[test]
fn another_cluster_is_a_run_and_new_inputs_begin_with_the_first() {
    let state = state_after(&analysed(), [Msg::Cluster(1)]);
    assert_eq!((state.run.clone(), state.wish.cluster), (Run::Busy, 1));
    assert_eq!(state_after(&state, [Msg::Offered(vec![input(3, "more", 1)])]).wish.cluster, 0);
    // The worker's result decides, because there may be no such cluster.
    let run = state.run_no;
    assert_eq!(state_after(&state, [Msg::Analysed(analysis(run), Answers::default())]).wish.cluster, 0);
}

#[test]
fn the_drawer_stays_open_while_the_text_stays_the_same() {
    let state = state_after(&analysed(), [Msg::Open(0, None), Msg::Cluster(1)]);
    let run = state.run_no;
    assert!(state_after(&state, [Msg::Analysed(analysis(run), Answers::default())]).drawer.is_some());
    let state = state_after(&state, [Msg::Offered(vec![input(3, "more", 1)])]);
    let mut other = (*analysis(state.run_no)).clone();
    other.summary.sources = Vec::new().into();
    assert!(state_after(&state, [Msg::Analysed(Rc::new(other), Answers::default())]).drawer.is_none());
}

#[test]
fn results_of_an_older_run_are_dropped() {
    let state = with_inputs();
    let old = state.run_no;
    let state = state_after(&state, [Msg::Offered(vec![input(3, "more", 1)])]);
    assert_eq!(state_after(&state, [Msg::Analysed(analysis(old), Answers::default())]), state);
    let fault = Fault { kind: FaultKind::Panic, place: String::new() };
    assert_eq!(state_after(&state, [Msg::Failed(old, fault)]), state);
}

#[test]
fn cancel_and_faults_keep_the_inputs() {
    let state = with_inputs();
    let run = state.run_no;
    let cancelled = state_after(&state, [Msg::Cancel]);
    assert_eq!((cancelled.run.clone(), &cancelled.inputs), (Run::Cancelled, &state.inputs));
    assert_eq!(state_after(&cancelled, [Msg::Analysed(analysis(run), Answers::default())]), cancelled);
    assert_eq!(state_after(&cancelled, [Msg::Again]).run, Run::Busy);
    let fault = Fault { kind: FaultKind::Death, place: "out of memory".to_owned() };
    let failed = state_after(&state, [Msg::Failed(run, fault.clone())]);
    assert_eq!((failed.run, failed.inputs), (Run::Failed(fault), state.inputs));
}

#[test]
fn a_selection_that_is_not_drawn_is_dropped() {
    let node = PartId::Node("a".to_owned());
    for (selection, kept) in [(node.clone(), true), (PartId::Node("b".to_owned()), false)] {
        let state = state_after(&with_inputs(), [Msg::Select(Some(selection.clone()))]);
        let run = state.run_no;
        let state = state_after(&state, [Msg::Analysed(analysis(run), Answers::default())]);
        assert_eq!(state.selected.is_some(), kept, "{selection:?}");
    }
    let state = state_after(&analysed(), [Msg::Routed(Route { selection: Some(PartId::Quorum), ..Route::default() })]);
    assert_eq!(state.selected, None);
    assert_eq!(state.part_of(&ObjectRef::node("a")), Some(node));
}

#[test]
fn the_state_and_the_url_follow_each_other() {
    let state = state_after(&analysed(), [Msg::Lang(Lang::Zh), Msg::Select(Some(PartId::Node("a".to_owned()))), Msg::View(View::Lesson)]);
    assert_eq!(state.route().fragment(), "#v=lesson&s=node/a&l=zh");
    let back = state_after(&state, [Msg::Routed(Route { lang: Some(Lang::En), ..Route::default() })]);
    assert_eq!((back.selected, back.view, back.lang), (None, View::Architecture, Lang::Zh));
}

#[test]
fn a_reference_entry_keeps_the_view_and_the_selection() {
    let node = Some(PartId::Node("a".to_owned()));
    let state = state_after(&analysed(), [Msg::Select(node.clone()), Msg::View(View::Lesson), Msg::Find("web".to_owned())]);
    let open = state_after(&state, [Msg::Routed(Route::parse("#ref=etcd"))]);
    assert_eq!(open.route().fragment(), "#v=lesson&s=node/a&ref=etcd&l=en");
    assert_eq!(state_after(&open, [Msg::Routed(state.route())]), state, "Back");
    assert_eq!((state_after(&open, [Msg::Escape]).reference, state_after(&open, [Msg::Escape]).selected), (None, node.clone()));
    assert_eq!(state_after(&open, [Msg::Select(node)]).reference, None);
    assert_eq!(state_after(&open, [Msg::Offered(vec![input(3, "more", 1)])]).reference, None);
}

#[test]
fn evidence_opens_the_text_at_its_lines() {
    let span = Span { source: SourceId(0), line: 2, last: 3, start: 5, end: 10 };
    let state = state_after(&analysed(), [Msg::Show(span)]);
    assert_eq!(state.drawer, Some(Place { source: 0, lines: Some((2, 3)), asked: 0 }));
    let again = state_after(&state, [Msg::Show(span)]);
    assert_ne!(again.drawer, state.drawer);
    let nowhere = Span { source: SourceId(7), ..span };
    assert_eq!(state_after(&analysed(), [Msg::Show(nowhere)]).drawer, None);
}

#[test]
fn escape_closes_one_layer_at_a_time() {
    let state =
        state_after(&analysed(), [Msg::Select(Some(PartId::Node("a".to_owned()))), Msg::Open(0, None), Msg::Overlay(Some(Overlay::Keys))]);
    let state = state_after(&state, [Msg::Escape]);
    assert_eq!((state.overlay, state.drawer.is_some(), state.selected.is_some()), (None, true, true));
    let state = state_after(&state, [Msg::Escape]);
    assert_eq!((state.drawer.is_some(), state.selected.is_some()), (false, true));
    assert_eq!(state_after(&state, [Msg::Escape]).selected, None);
}

#[test]
fn lines_of_another_run_are_dropped() {
    let state = analysed();
    let lines = |run| Msg::Lines { run, came: vec![(0, 2, vec!["NAME".to_owned()])] };
    assert_eq!(state_after(&state, [lines(state.run_no)]).lines.get(0, 2).map(|it| &**it), Some("NAME"));
    assert_eq!(state_after(&state, [lines(state.run_no + 1)]).lines.get(0, 2), None);
}

#[test]
fn walking_highlights_an_incident_until_another_part_is_selected() {
    let state = AppState { view: View::Timeline, ..with_incidents() };
    assert_eq!((state.incident, state.highlighted()), (Some(0), Vec::new()));
    let state = state_after(&state, [Msg::Walk(Turn::Next)]);
    assert_eq!((state.incident, state.highlighted()), (Some(0), vec![PartId::Node("a".to_owned())]));
    assert_eq!(state.selected, None, "the inspector would cover the incident");
    assert_eq!(state_after(&state, [Msg::Walk(Turn::Next)]).incident, Some(1));
    assert_eq!(state_after(&state, [Msg::Walk(Turn::Previous)]).incident, Some(1));
    assert_eq!(state_after(&state, [Msg::Select(Some(PartId::Quorum))]).highlighted(), Vec::new());
    assert_eq!(state_after(&state, [Msg::Escape]).highlighted(), Vec::new());
}

#[test]
fn the_architecture_opens_for_its_room_and_the_open_incident() {
    let state = state_after(&with_incidents(), [Msg::Room(1000, 650)]);
    let drawn = |state: &AppState| state.diagram_request().map(|it| (it.width, it.incident));
    assert_eq!((state.view, state.incident_of_selected(), drawn(&state)), (View::Architecture, None, Some((1000, Some(0)))));
    assert_eq!(drawn(&state_after(&state, [Msg::Walk(Turn::Next)])), Some((1000, Some(1))));
    assert_eq!(drawn(&state_after(&state, [Msg::View(View::Lesson)])), Some((1000, None)), "a lesson does not give it away");
    let selected = state_after(&state, [Msg::Select(Some(PartId::Node("a".to_owned())))]);
    assert_eq!((selected.diagram_request(), selected.incident_of_selected()), (state.diagram_request(), Some(0)));
}

/// A result with two incidents about the same node.
fn with_incidents() -> AppState {
    let state = with_inputs();
    let plain = analysis(state.run_no);
    let root = finding("node-not-ready", Severity::Critical, ObjectRef::node("a"));
    let incidents = vec![Incident::new(0, &root), Incident::new(1, &root)];
    let diagnosis = Diagnosis { findings: vec![root.clone(), root], incidents, ..Diagnosis::default() };
    let summary = ReportSummary { diagnosis: Cow::Owned(diagnosis), ..plain.summary.clone() };
    state_after(&state, [Msg::Analysed(Rc::new(Analysis { summary, ..Analysis::clone(&plain) }), Answers::default())])
}
