//! Tests that captions fit the space that the layout reserves, and that the arrow keys reach every part.

use std::collections::BTreeSet;

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::kind::Kind;
use porthole_base::time::Stamp;
use porthole_export::captions::{caption_text, quorum};
use porthole_export::svg::labels::label;
use porthole_layout::edge_purpose::EdgePurpose;
use porthole_layout::geometry::Rect;
use porthole_layout::measure::{caption_ems, ems, quorum_ems, wrap};
use porthole_layout::request::Grouping;
use porthole_layout::scene::{Caption, Content, Drawn, Fineness, Gauge, Health, Part, Scene, Texts};
use porthole_model::moment::MomentKind;
use porthole_model::part::{PartId, Section};
use porthole_model::topology::Quorum;

use crate::ui::diagram::steer::{self, Direction};

fn samples() -> Vec<Caption> {
    let sections = [Section::ControlPlane, Section::EveryNode, Section::Workloads, Section::ClusterServices];
    let line = Caption::NodeLine { ip: Some("10.107.58.51".into()), roles: "control-plane".into(), version: Some("v1.25.16".into()) };
    let mut all = vec![
        Caption::Name("node-00002".into()),
        Caption::Product("kube-controller-manager".into()),
        Caption::Verbatim("127.0.0.1:2379".into()),
        Caption::Restarts(0, None),
        Caption::Restarts(1, Some(90_000)),
        Caption::Restarts(65_301, Some(118)),
        Caption::StatusRestarts("CrashLoopBackOff".into(), 65_301),
        Caption::ReadyOf(2, 2),
        Caption::ReadyOf(100, 112),
        line,
        Caption::ExpectedAbsent,
        Caption::NamespaceNotPasted,
        Caption::PlacedByCounting,
        Caption::EndpointKind { balanced: true },
        Caption::EndpointKind { balanced: false },
        Caption::Refused,
        Caption::More(1_234),
        Caption::OnlyNamespaces(Vec::new()),
        Caption::OnlyNamespaces(vec!["kube-system".into(), "default".into()]),
        Caption::NotPasted(Kind::Pod),
        Caption::NotPasted(Kind::Node),
        Caption::NodesReady(1, None),
        Caption::NodesReady(5_000, Some(4_998)),
        Caption::PodsReady(150_000, 150_000),
        Caption::CpuRequests(7),
        Caption::MemoryRequests(130),
        Caption::PodsOf(28, 110),
        Caption::Times(65_301),
        Caption::Ago(0),
        Caption::Ago(5_300),
        Caption::Ago(365 * 86_400),
        Caption::Between(400 * 86_400, 0),
        Caption::Between(6_000, 5_350),
        Caption::Clock(Stamp(1_763_600_000), Fineness::Day),
        Caption::Clock(Stamp(1_763_600_000), Fineness::Minute),
        Caption::Clock(Stamp(1_763_600_000), Fineness::Second),
        Caption::FirstSign { headline: Phrase { en: "etcd is missing on cp-3".into(), zh: "cp-3 上缺少 etcd".into() }, before: true },
        Caption::NamespaceNotTold,
        Caption::Workloads(1),
        Caption::Workloads(1_234),
        Caption::Completed(1, 12),
        Caption::ScaledToZero,
        Caption::NodePort("30080, 30443".into()),
    ];
    for what in [EdgePurpose::Command, EdgePurpose::Request, EdgePurpose::Store, EdgePurpose::Agree, EdgePurpose::Spread] {
        all.extend([("6443", true), ("2379", false), ("", true)].map(|(port, is_configured)| Caption::Talks {
            what: what.clone(),
            port: port.into(),
            is_configured,
        }));
    }
    all.extend(Grouping::ALL.map(Caption::NoValue));
    for (uneven, clock) in [(true, true), (true, false), (false, true), (false, false)] {
        all.push(Caption::TimeAxis { uneven, clock });
    }
    let name = || "kube-apiserver".to_owned();
    all.extend(
        [
            MomentKind::Event("FailedScheduling".into()),
            MomentKind::Created,
            MomentKind::Deleted,
            MomentKind::Restarted,
            MomentKind::Started(name()),
            MomentKind::Ended(name(), "OOMKilled".into()),
            MomentKind::Condition("Ready".into(), "Unknown".into()),
            MomentKind::Changed("RESTARTS".into()),
            MomentKind::Log(String::new()),
            MomentKind::Log("etcd-slow".into()),
            MomentKind::Renewed,
        ]
        .map(Caption::Happened),
    );
    all.extend(sections.map(Caption::Section));
    all
}

#[test]
fn the_layout_reserves_room_for_the_words() {
    let mut too_wide = Vec::new();
    for caption in samples() {
        for lang in Lang::ALL {
            let text = caption_text(&caption, lang);
            assert!(!text.is_empty());
            if ems(&text) > caption_ems(&caption) + 0.01 {
                too_wide.push(format!("{text:?} is {} wide, {} reserved", ems(&text), caption_ems(&caption)));
            }
        }
    }
    assert!(too_wide.is_empty(), "{too_wide:#?}");
    for lang in Lang::ALL {
        let (alive, needed) = quorum(Quorum::new(5, 3));
        assert!(ems(alive.get(lang)).max(ems(needed.get(lang))) <= quorum_ems(), "{alive:?} {needed:?}");
    }
}

#[test]
fn numbers_and_plurals() {
    assert_eq!(caption_text(&Caption::Restarts(1, None), Lang::En), "1 restart");
    assert_eq!(caption_text(&Caption::Restarts(65_301, Some(118)), Lang::En), "65,301 restarts, last 118s ago");
    assert_eq!(caption_text(&Caption::Restarts(1_000_000, None), Lang::Zh), "1,000,000 次重启");
}

#[test]
fn both_languages_break_into_lines() {
    let caption = Caption::OnlyNamespaces(vec!["kube-system".into()]);
    for lang in Lang::ALL {
        let text = caption_text(&caption, lang);
        let lines = wrap(&text, 14.0);
        assert!(lines.len() > 1 && lines.iter().all(|it| ems(it) <= 14.5), "{lines:?}");
        assert_eq!(lines.concat(), text);
    }
}

/// Three nodes side by side with three cards each, and a gauge across them.
fn scene() -> Scene {
    let texts = |id: &str| Texts::with_details(Caption::Product(id.to_owned()), [Caption::ExpectedAbsent]);
    let part = |id: &str, parent: Option<usize>, rect: (f32, f32, f32, f32), content: Content| Part {
        parent,
        rect: Rect { x: rect.0, y: rect.1, w: rect.2, h: rect.3 },
        health: Health::Broken,
        presence: Drawn::Absent,
        ..Part::new(PartId::Product(id.to_owned()), content)
    };
    let mut parts = vec![part("top", None, (200.0, 0.0, 80.0, 40.0), Content::Endpoint { is_balanced: false, address: None })];
    for column in 0..3 {
        let x = column as f32 * 150.0;
        let group = parts.len();
        let mut node = part("", None, (x, 60.0, 130.0, 300.0), Content::Band(Some(texts(""))));
        node.id = PartId::Node(format!("n{column}"));
        parts.push(node);
        for (row, y) in [100.0, 150.0, 250.0].into_iter().enumerate() {
            let id = format!("c{column}{row}");
            parts.push(part(&id, Some(group), (x + 10.0, y, 110.0, 36.0), Content::Note(texts(&id))));
        }
    }
    parts.push(part("gauge", None, (10.0, 200.0, 400.0, 40.0), Content::Gauge(Gauge { quorum: Quorum::new(3, 2), warning: None })));
    Scene { parts, ..Scene::default() }
}

#[test]
fn arrow_keys_reach_everything() {
    let scene = scene();
    let mut reached = BTreeSet::from([0]);
    let mut queue = vec![0];
    while let Some(at) = queue.pop() {
        for key in ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"] {
            let direction = Direction::of_key(key).expect("an arrow key");
            if let Some(next) = steer::next_in_direction(&scene, at, direction).filter(|it| reached.insert(*it)) {
                queue.push(next);
            }
        }
    }
    assert_eq!(reached.len(), scene.parts.len());
    assert_eq!(Direction::of_key("a"), None);
}

#[test]
fn a_label_says_name_place_and_state() {
    let scene = scene();
    let ghost = scene.parts.iter().find(|it| it.id == PartId::Product("c21".to_owned())).expect("a card");
    assert_eq!(label(&scene, ghost, Lang::En), "c21, expected here, not in the list, on n2, expected, absent, broken");
    assert_eq!(label(&scene, ghost, Lang::Zh), "c21, 本应在此，列表中没有, 在 n2 上, 缺失（本应存在）, 故障");
}
