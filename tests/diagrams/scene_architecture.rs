//! The architecture diagram with unlimited height, for clusters of any size.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_layout::edge_purpose::EdgePurpose;
use porthole_layout::request::LayoutRequest;
use porthole_layout::scene::{Caption, Drawn, Health, Part, Scene};
use porthole_model::part::PartId;
use porthole_model::scope::Scope;
use porthole_model::topology::{EtcdLayout, Topology};
use porthole_session::report::Report;

use super::drawn::clusters;
use super::drawn::invariants::check_diagram;
use super::drawn::print;
use crate::support::seed::{SEED, report};
use clusters::{cluster, lesson};
use print::print;

/// The number of parts up to which the SVG stays responsive.
const PARTS_CAP: usize = 480;

/// Numbers of control-plane nodes and workers.
const SIZES: &[(usize, usize)] =
    &[(0, 1), (1, 0), (1, 1), (1, 2), (1, 3), (2, 0), (3, 0), (3, 3), (3, 9), (5, 2), (12, 0), (3, 47), (12, 38), (3, 48), (3, 497)];

fn check(scene: &Scene) {
    assert!(scene.parts.len() <= PARTS_CAP, "{} parts", scene.parts.len());
    assert_eq!(check_diagram(scene), [""; 0]);
}

fn layout(report: &Report) -> Scene {
    porthole_layout::layout(report, &LayoutRequest::default())
}

fn on_a_phone(report: &Report) -> Scene {
    porthole_layout::layout(report, &LayoutRequest { narrow: true, ..LayoutRequest::default() })
}

#[test]
fn every_size_keeps_the_invariants() {
    for (members, workers) in SIZES {
        let report = cluster(*members, *workers);
        let scene = layout(&report);
        check(&scene);
        check(&on_a_phone(&report));
        assert_eq!(scene, layout(&report), "not deterministic");
        let of_squares = scene.parts.iter().filter_map(|it| it.cells.as_ref()).flat_map(|it| &it.of).map(|(id, _)| id);
        let drawn: BTreeSet<_> =
            scene.parts.iter().flat_map(|it| &it.objects).chain(of_squares).filter(|it| it.kind == Kind::Node).collect();
        assert_eq!(drawn.len(), members + workers, "{members}+{workers}: every node is drawn");
    }
}

#[test]
fn among_many_nodes_no_fault_is_hidden() {
    let mut report = cluster(3, 400);
    let ill = |i: usize| i % 40 == 7;
    for (i, node) in report.cluster.nodes.values_mut().enumerate() {
        if ill(i) {
            node.status.as_mut().unwrap().value = "NotReady".to_owned();
        }
    }
    let scene = layout(&report);
    check(&scene);
    for (i, name) in report.cluster.nodes.keys().enumerate().filter(|(i, _)| ill(*i)) {
        assert_eq!(part(&scene, &PartId::Node(name.clone())).health, Health::Broken, "{i}: a card with its name");
    }
    // When nodes are too small to show their agents, one part represents all of them, and lists at most 400.
    assert_eq!(part(&scene, &PartId::Product("kube-proxy".to_owned())).objects.len(), 400);

    let last = report.cluster.pods.values_mut().filter(|pod| pod.id.name.starts_with("kube-proxy")).last().unwrap();
    last.status.as_mut().unwrap().value = "CrashLoopBackOff".to_owned();
    let last = last.id.clone();
    report.cluster.index();
    let scene = layout(&report);
    let card = part(&scene, &PartId::Product("kube-proxy".to_owned()));
    assert!(card.objects.contains(&last) && card.health >= Health::Look, "the failing pod is among them");
}

#[test]
fn every_edge_has_its_purpose_and_port() {
    let scene = layout(&lesson());
    let purpose = |from: &PartId, to: &PartId| {
        let edge = scene.edges.iter().find(|it| it.from == *from && it.to == *to).expect("a line");
        match &edge.purpose {
            Some(Caption::Talks { what, port, is_configured }) => (what.clone(), port.clone(), *is_configured),
            other => panic!("{other:?}"),
        }
    };
    let pod = |name: &str| PartId::Pod(porthole_model::object_ref::ObjectRef::pod(Some("kube-system"), name));
    assert_eq!(purpose(&PartId::Kubectl, &PartId::Endpoint), (EdgePurpose::Command, "8443".to_owned(), true));
    assert_eq!(purpose(&PartId::Endpoint, &pod("kube-apiserver-cp-1")), (EdgePurpose::Request, "6443".to_owned(), false));
    assert_eq!(purpose(&pod("kube-apiserver-cp-1"), &pod("etcd-cp-1")), (EdgePurpose::Store, "2379".to_owned(), true));
    assert_eq!(
        purpose(&pod("kube-apiserver-cp-2"), &pod("etcd-cp-2")),
        (EdgePurpose::Store, "2379".to_owned(), false),
        "another server's flags say nothing of it"
    );
    assert_eq!(purpose(&pod("etcd-cp-1"), &PartId::Quorum), (EdgePurpose::Agree, "2380".to_owned(), false));
}

#[test]
fn nodes_are_sorted_naturally() {
    let mut report = Report::default();
    for name in ["cp-10", "cp-2", "cp-1"] {
        report.cluster.nodes.insert(name.to_owned(), porthole_model::node::Node::new(name));
    }
    let nodes: Vec<String> =
        layout(&report).parts.into_iter().filter_map(|it| if let PartId::Node(name) = it.id { Some(name) } else { None }).collect();
    assert_eq!(nodes, ["cp-1", "cp-2", "cp-10"]);
}

#[test]
fn an_empty_report_gives_an_empty_scene() {
    assert_eq!(layout(&Report::default()), Scene::default());
}

#[test]
fn pods_alone_and_cluster_info_alone() {
    let mut pods = lesson();
    pods.cluster.nodes.clear();
    pods.cluster.endpoints.clear();
    pods.cluster.topology.control_plane.clear();
    pods.cluster.topology.quorum = None;
    let scene = layout(&pods);
    check(&scene);
    assert!(scene.parts.iter().all(|it| it.presence != Drawn::Absent), "nothing is called missing without a node list");
    assert!(scene.parts.iter().all(|it| it.id != PartId::Endpoint), "an endpoint that is not shown takes no room from applications");

    let mut info = lesson();
    info.cluster.nodes.clear();
    info.cluster.pods.clear();
    info.cluster.topology = Topology::default();
    info.cluster.scope = Scope::default();
    let scene = layout(&info);
    check(&scene);
    let seen = scene.parts.iter().filter(|it| it.presence == Drawn::Seen && !matches!(it.id, PartId::Group { .. }));
    assert_eq!(seen.map(|it| &it.id).collect::<Vec<_>>(), [&PartId::Kubectl, &PartId::Endpoint]);
}

fn part<'a>(scene: &'a Scene, id: &PartId) -> &'a Part {
    scene.parts.iter().find(|it| it.id == *id).unwrap_or_else(|| panic!("no {id:?}"))
}

fn on(product: &str, node: &str) -> PartId {
    PartId::Component { product: product.to_owned(), node: node.to_owned() }
}

#[test]
fn the_missing_etcd_has_a_refused_edge() {
    let scene = layout(&lesson());
    check(&scene);
    let ghost = part(&scene, &on("etcd", "cp-3"));
    assert_eq!((ghost.presence, ghost.health), (Drawn::Absent, Health::Broken));
    let refused = scene.edges.iter().find(|it| it.label == Some(Caption::Refused)).expect("a refused line");
    assert_eq!((&refused.to, refused.health), (&ghost.id, Health::Broken));
    let broken_api = scene.edges.iter().find(|it| it.from == PartId::Endpoint && it.health == Health::Broken).expect("a broken line");
    assert_eq!(broken_api.to, refused.from);
    let addressed = scene.edges.iter().filter(|it| it.label == Some(Caption::Verbatim("127.0.0.1:2379".to_owned()))).count();
    assert_eq!(addressed, 2);
    assert_eq!(scene.edges.iter().filter(|it| it.to == PartId::Quorum).count(), 3);
    assert_eq!(part(&scene, &PartId::Node("cp-3".to_owned())).health, Health::Ok, "a node is not ill for its pods");
}

#[test]
fn a_missing_etcd_whose_api_server_runs_is_not_refused() {
    let mut report = lesson();
    report.diagnosis.findings.clear();
    let scene = layout(&report);
    assert!(scene.edges.iter().all(|it| it.label != Some(Caption::Refused)));
}

#[test]
fn pods_are_placed_by_count_only_if_the_list_is_complete_and_matches() {
    let scene = layout(&lesson());
    for node in ["cp-1", "cp-2", "cp-3"] {
        let proxy = part(&scene, &on("kube-proxy", node));
        assert_eq!((proxy.presence, proxy.objects.len()), (Drawn::Inferred, 3));
    }
    let mut fewer = lesson();
    fewer.cluster.pods.remove(&porthole_model::object_ref::ObjectRef::pod(Some("kube-system"), "kube-proxy-6nkbl"));
    let scene = layout(&fewer);
    assert_eq!(part(&scene, &PartId::Product("kube-proxy".to_owned())).objects.len(), 2);
    let mut cut = lesson();
    for list in &mut cut.cluster.scope.listings {
        list.complete = false;
    }
    assert_eq!(part(&layout(&cut), &PartId::Product("kube-proxy".to_owned())).objects.len(), 3, "a cut list is not counted on");
}

#[test]
fn an_external_etcd_has_no_line_from_each_api_server() {
    let mut report = lesson();
    report.cluster.topology.etcd = EtcdLayout::External;
    let scene = layout(&report);
    assert!(scene.edges.iter().all(|it| it.to != on("etcd", "cp-3")));
}

#[test]
fn an_address_of_one_node_leads_to_that_node_alone() {
    let mut report = lesson();
    report.cluster.endpoints[0].value.host = "10.0.0.12".to_owned();
    let scene = layout(&report);
    assert_eq!(scene.edges.iter().filter(|it| it.from == PartId::Endpoint).count(), 1);
    assert!(part(&scene, &PartId::Endpoint).captions().contains(&Caption::EndpointKind { balanced: false }));
}

#[test]
fn the_lesson_in_full() {
    insta::assert_snapshot!(print(&layout(&lesson())));
}

fn seed(names: &[&str]) -> Scene {
    layout(&report(names))
}

#[test]
fn the_seed_in_full() {
    let scene = seed(&SEED);
    check(&scene);
    insta::assert_snapshot!(print(&scene));
}

#[test]
fn every_subset_of_the_lesson_keeps_the_invariants() {
    for some in 0..16_usize {
        let names: Vec<&str> = SEED.iter().enumerate().filter(|(i, _)| some >> i & 1 == 1).map(|(_, name)| *name).collect();
        let scene = seed(&names);
        check(&scene);
        let ghosts = scene.parts.iter().filter(|it| it.presence == Drawn::Absent).count();
        let could_show = names.contains(&"get-pods-kube-system");
        assert!(ghosts == 0 || could_show, "a ghost without the list that would show it: {names:?}");
    }
}
