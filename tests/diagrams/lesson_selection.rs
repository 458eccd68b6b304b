//! What the folded cards of the lesson's cluster open and explain.

use porthole_explain::panel::explain;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_model::part::PartId;

use crate::support::{seed, session};

#[test]
fn the_agents_of_a_control_plane_node_unfold() {
    let report = session(&seed()).analyze();
    let mut request = DiagramRequest { width: 920, height: 690, incident: Some(0), ..DiagramRequest::default() };
    let is_of_agents = |id: &PartId| matches!(id, PartId::Group { by, name } if by == "control-plane" && name.starts_with("agents/"));
    let fold = draw(&report, &request).parts.into_iter().find(|part| is_of_agents(&part.id) && part.is_fold()).unwrap();
    request.opened.push(fold.id);
    let scene = draw(&report, &request);
    assert!(scene.parts.iter().all(|part| !is_of_agents(&part.id)));
    assert!(scene.parts.iter().any(|part| matches!(&part.id, PartId::Component { product, .. } if product == "kube-proxy")));
}

#[test]
fn etcd_counts_its_missing_member_and_the_add_ons_are_no_applications() {
    let report = session(&seed()).analyze();
    assert_eq!(explain(&report, &PartId::Product("etcd".to_owned())).title.en, "etcd ×3");
    let middle = PartId::Group { by: "namespaces".to_owned(), name: String::new() };
    assert_eq!(explain(&report, &middle).title.en, "Cluster services");
}

#[test]
fn a_class_on_a_phone_shows_a_component_on_every_node() {
    let report = session(&seed()).analyze();
    let is_api_server = |id: &PartId| matches!(id, PartId::Pod(pod) if pod.name.starts_with("kube-apiserver"));
    let parts: Vec<PartId> = report.cluster.pods.keys().cloned().map(PartId::Pod).filter(is_api_server).collect();
    assert_eq!(parts.len(), 3);
    let scene = draw(&report, &DiagramRequest { width: 370, height: 380, parts, only_focus: true, ..DiagramRequest::default() });
    assert_eq!(scene.parts.iter().filter(|part| is_api_server(&part.id)).count(), 3);
}
