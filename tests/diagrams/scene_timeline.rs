//! The timeline, for inputs of any size.

use porthole::ui::route::{parse_part, part_word};
use porthole_base::kind::Kind;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Stamp;
use porthole_explain::panel::explain;
use porthole_layout::geometry::Rect;
use porthole_layout::layout;
use porthole_layout::request::{LayoutRequest, Picture};
use porthole_layout::scene::{Caption, Content, Health, Part, Scene};
use porthole_model::event::Event;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::{Pod, Restarts};
use porthole_session::report::Report;
use proptest::prelude::*;

use super::drawn::print;
use crate::support::read;
use print::print;

fn drawn(report: &Report) -> Scene {
    layout(report, &LayoutRequest { picture: Picture::Timeline, ..LayoutRequest::default() })
}

fn lanes_of(scene: &Scene) -> Vec<&Part> {
    scene.parts.iter().filter(|it| matches!(it.content, Content::Lane { .. })).collect()
}

fn marks_of(scene: &Scene) -> Vec<&Part> {
    scene.parts.iter().filter(|it| matches!(it.content, Content::Mark(_))).collect()
}

fn check(scene: &Scene) {
    let whole = Rect { x: 0.0, y: 0.0, w: scene.size.w, h: scene.size.h };
    let mut words: Vec<String> = Vec::new();
    for part in &scene.parts {
        assert!(whole.contains(part.rect), "{:?} leaves the picture", part.id);
        assert!(part.rect.w > 0.0 && part.rect.h > 0.0, "{:?} has no size", part.id);
        let word = part_word(&part.id);
        assert_eq!(parse_part(&word).as_ref(), Some(&part.id), "{word}");
        words.push(word);
    }
    words.sort();
    let count = words.len();
    words.dedup();
    assert_eq!(words.len(), count, "an identity twice");
    let lanes = lanes_of(scene);
    for pair in lanes.windows(2) {
        assert!(pair[0].rect.bottom() < pair[1].rect.y, "lanes in order, apart");
    }
    // Within a lane, marks are in time order and do not overlap.
    let marks = marks_of(scene);
    for (i, mark) in marks.iter().enumerate() {
        let lane = &scene.parts[mark.parent.expect("a lane")];
        assert!(matches!(lane.content, Content::Lane { .. }) && lane.rect.contains(mark.rect), "{:?} leaves its lane", mark.id);
        for other in marks[i + 1..].iter().filter(|it| it.parent == mark.parent) {
            assert!(!mark.rect.overlaps(other.rect), "{:?} {:?} overlaps {:?} {:?}", mark.id, mark.rect, other.id, other.rect);
            let (PartId::Moment { from, to, lasting, .. }, PartId::Moment { from: next, to: last, lasting: lasts, .. }) =
                (&mark.id, &other.id)
            else {
                panic!("marks are moments")
            };
            if lasting == lasts {
                let in_order = if *lasting { from <= next } else { to <= last };
                assert!(in_order, "{:?} before {:?}", mark.id, other.id);
            }
        }
    }
    let ticks: Vec<(i64, f32)> = scene
        .parts
        .iter()
        .filter_map(
            |it| if let Content::Tick { label: Caption::Ago(secs), .. } = it.content { Some((secs, it.rect.center().x)) } else { None },
        )
        .collect();
    assert!((4..=13).contains(&ticks.len()), "{} ticks", ticks.len());
    for pair in ticks.windows(2) {
        assert!(pair[0].0 < pair[1].0 && pair[0].1 > pair[1].1 + 60.0, "{pair:?}");
    }
}

fn event(id: &ObjectRef, reason: &str, last: i64, first: Option<i64>, kind: &str) -> Event {
    Event {
        object: Some(id.clone()),
        kind: kind.to_owned(),
        reason: reason.to_owned(),
        message: format!("{reason} {last}"),
        last: None,
        age_secs: Some(last),
        first_age_secs: first,
        count: first.map(|_| 5),
        source: None,
        span: Span::default(),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]
    #[test]
    fn arbitrary_events_are_drawn_in_order(
        events in prop::collection::vec((0usize..9, prop_oneof![0i64..600, 0i64..90_000, 0i64..40_000_000], prop::option::of(0i64..100_000), 0usize..4), 1..120),
        now in prop::option::of(1_700_000_000i64..1_800_000_000),
    ) {
        let mut report = Report::default();
        for (object, last, lasted, reason) in events {
            let id = ObjectRef::namespaced(Kind::Deployment, "shop", format!("web-{object}"));
            let (reason, kind) = [("ScalingReplicaSet", "Normal"), ("Unhealthy", "Warning"), ("FailedCreate", "Warning"), ("NodeNotReady", "Normal")][reason];
            report.cluster.events.push(event(&id, reason, last, lasted.map(|it| last + it), kind));
        }
        report.cluster.now = now.map(|it| Seen::new(Stamp(it), Span::default()));
        let scene = drawn(&report);
        check(&scene);
        prop_assert_eq!(&drawn(&report), &scene);
        for mark in marks_of(&scene) {
            let explanation = explain(&report, &mark.id);
            prop_assert!(!explanation.state.is_empty() && explanation.subtitle.en != "not in this text", "{:?}", mark.id);
        }
    }
}

#[test]
fn input_without_times_gives_an_empty_scene() {
    assert_eq!(drawn(&Report::default()), Scene::default());
    assert_eq!(drawn(&read("NAME    STATUS   ROLES    AGE   VERSION\ncp-1    Ready    <none>   9d    v1.33.1\n")), Scene::default());
}

const EVENTS: &str = "$ kubectl get events -n shop
LAST SEEN   TYPE      REASON      OBJECT      MESSAGE
10m         Normal    Scheduled   pod/web-1   Successfully assigned shop/web-1 to w-1
9m          Normal    Pulled      pod/web-1   Container image \"web:1\" already present on machine
2m          Warning   Unhealthy   pod/web-1   Readiness probe failed: HTTP probe failed with statuscode: 503
30s         Warning   BackOff     pod/web-1   Back-off restarting failed container web in pod web-1
4d          Normal    NodeNotReady   node/w-1   Node w-1 status is now: NodeNotReady
$ kubectl get pods -n shop
NAME    READY   STATUS             RESTARTS      AGE
web-1   0/1     CrashLoopBackOff   7 (90s ago)   10m
web-2   1/1     Running            0             34d
";

#[test]
fn a_small_timeline_in_full() {
    let report = read(EVENTS);
    let scene = drawn(&report);
    check(&scene);
    insta::assert_snapshot!(print(&scene));
}

#[test]
fn marks_show_health_and_quiet_objects_have_no_lane() {
    let scene = drawn(&read(EVENTS));
    let lanes: Vec<&PartId> = lanes_of(&scene).into_iter().map(|it| &it.id).collect();
    let web = PartId::Pod(ObjectRef::pod(Some("shop"), "web-1"));
    assert_eq!(lanes, [&web, &PartId::Node("w-1".to_owned())]);
    let ranks: Vec<Health> = marks_of(&scene).into_iter().map(|it| it.health).collect();
    assert!(ranks.contains(&Health::Ok) && ranks.contains(&Health::Look) && ranks.contains(&Health::Broken));
    let signs = scene.parts.iter().filter(|it| matches!(it.title(), Some(Caption::FirstSign { .. }))).count();
    assert!(signs > 0, "an incident has a first sign");
}

#[test]
fn an_event_in_both_a_list_and_a_description_appears_once() {
    let id = ObjectRef::namespaced(Kind::Deployment, "shop", "web");
    let mut report = Report::default();
    let one = event(&id, "FailedCreate", 300, None, "Warning");
    report.cluster.events = vec![Event { age_secs: Some(318), count: Some(9), ..one.clone() }, one];
    let scene = drawn(&report);
    let mark = marks_of(&scene)[0];
    assert!(!mark.captions().iter().any(|it| matches!(it, Caption::More(_))) && mark.captions().contains(&Caption::Times(9)), "{mark:?}");
}

#[test]
fn lanes_beyond_the_limit_are_counted() {
    let mut report = Report::default();
    for i in 0..150_000 {
        let id = ObjectRef::pod(Some("load"), format!("web-{i:06}"));
        let mut pod = Pod::new(id.clone());
        pod.age_secs = Some(Seen::new(90_000 + i, Span::default()));
        if i % 3 == 0 {
            pod.restarts = Some(Seen::new(Restarts { count: 3, last_ago_secs: Some(i) }, Span::default()));
        }
        report.cluster.pods.insert(id, pod);
    }
    let scene = drawn(&report);
    check(&scene);
    assert_eq!(lanes_of(&scene).len(), 60);
    assert!(scene.parts.iter().any(|it| it.captions() == [Caption::More(49_940)]));
}

#[test]
fn the_summary_says_whether_there_is_a_timeline() {
    for (row, has_timeline) in [("0/1     Pending   0         ", false), ("1/1     Running   1 (5m ago)", true)] {
        let report = read(format!("$ kubectl get pods -n shop\nNAME    READY   STATUS    RESTARTS     AGE\nweb-1   {row}   9d\n"));
        let summary = porthole::ui::worker::report_summary::ReportSummary::new(&report);
        assert_eq!(!drawn(&report).parts.is_empty(), has_timeline, "{row}");
        assert_eq!(!summary.timeline_namespaces.is_empty(), has_timeline, "{row}");
    }
}

#[test]
fn old_restarts_neither_colour_a_healthy_lane_nor_are_a_first_sign() {
    let scene = drawn(&read(
        "$ kubectl get pods -n shop\nNAME    READY   STATUS             RESTARTS       AGE\n\
         web-1   0/1     CrashLoopBackOff   39 (90s ago)   2d\napi-1   1/1     Running            1 (88m ago)    2d\n",
    ));
    let lanes: Vec<Health> = lanes_of(&scene).into_iter().map(|it| it.health).collect();
    assert_eq!(lanes, [Health::Broken, Health::Ok]);
    assert!(!scene.parts.iter().any(|it| matches!(it.title(), Some(Caption::FirstSign { .. }))));
}

#[test]
fn a_mark_quotes_its_log_line_and_names_no_rule() {
    let report = read(
        "$ kubectl logs -n shop web-1 --timestamps\n2026-03-02T14:03:10Z ERROR dial tcp 10.96.0.7:5432: connect: connection refused\n",
    );
    let scene = drawn(&report);
    let mark = marks_of(&scene)[0];
    assert!(matches!(mark.title(), Some(Caption::Verbatim(line)) if line.contains("connection refused")), "{mark:?}");
    assert!(!explain(&report, &mark.id).title.en.contains(&report.cluster.logs[0].signature));
}
