//! A diagram has equal cards on a grid from the top, in frames that hold only their own parts.

use porthole_base::i18n::Lang;
use porthole_export::captions::title_text;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_layout::scene::face::{Format, Symbol};
use porthole_layout::scene::{Caption, Content, Part, Scene};
use porthole_model::part::PartId;

use super::map_rules::clusters;
use crate::support::read;

/// The stage of a window of 1440 × 900.
fn stage() -> DiagramRequest {
    DiagramRequest { width: 1080, height: 780, incident: Some(0), ..DiagramRequest::default() }
}

fn cards(scene: &Scene) -> Vec<&Part> {
    scene.parts.iter().filter(|part| part.face().is_some_and(|face| face.format == Format::Card)).collect()
}

fn named<'a>(scene: &'a Scene, name: &str) -> &'a Part {
    let is_named = |part: &&Part| title_text(part, Lang::En) == name;
    scene.parts.iter().find(is_named).unwrap_or_else(|| panic!("{name} is not drawn"))
}

/// Spare height stays below the diagram. Between two cards are at most the edges of two bands, an arrow, and two headings.
fn spread_out(scene: &Scene) -> Option<String> {
    let mut rects: Vec<_> = scene.parts.iter().filter(|part| !part.is_band()).map(|part| part.rect).collect();
    rects.sort_by(|one, other| one.y.total_cmp(&other.y));
    let mut bottom = 0.0_f32;
    for rect in rects {
        if rect.y - bottom > 140.0 {
            return Some(format!("nothing is between {bottom} and {}", rect.y));
        }
        bottom = bottom.max(rect.bottom());
    }
    None
}

/// The cards of a grid are equal. On a map, each column has its own width, and healthy cards beside a fault are rows.
fn unequal_cards(scene: &Scene) -> Option<String> {
    let is_plain = |card: &&Part| {
        let has_callout = scene.parts.iter().any(|part| matches!(part.content, Content::Callout(_)) && card.rect.contains(part.rect));
        let is_on_map = scene.parts.iter().any(|part| {
            part.is_band()
                && matches!(&part.id, PartId::Group { by, name } if by == "namespace" || by == "product" || name == "connected")
                && part.rect.contains(card.rect)
        });
        card.parent.is_some() && !is_on_map && !has_callout && card.reason().is_none()
    };
    let plain: Vec<&Part> = cards(scene).into_iter().filter(is_plain).collect();
    for card in &plain {
        let mut row = plain.iter().filter(|other| other.parent == card.parent && other.rect.y == card.rect.y);
        // In a dense control plane, two components share the height of one.
        let is_control_plane = matches!(&scene.parts[card.parent?].id, PartId::Group { by, .. } if by == "control-plane");
        if let Some(other) = row.find(|other| !is_control_plane && (other.rect.w, other.rect.h) != (card.rect.w, card.rect.h)) {
            return Some(format!("{:?} and {:?} differ in size", card.id, other.id));
        }
    }
    None
}

fn outsider_in_frame(scene: &Scene) -> Option<String> {
    let is_frame = |part: &&Part| matches!(&part.id, PartId::Group { by, .. } if by == "namespace") && part.parent.is_none();
    let frame = scene.parts.iter().filter(|part| part.is_band()).find(is_frame)?;
    let PartId::Group { name, .. } = &frame.id else { return None };
    let is_outsider = |card: &Part| {
        let is_host = card.face().is_some_and(|face| face.symbol == Symbol::Outside && face.format == Format::Card);
        is_host || matches!(&card.id, PartId::Pod(id) if id.namespace.as_ref().is_some_and(|own| own != name))
    };
    let outsider = cards(scene).into_iter().find(|card| is_outsider(card) && frame.rect.overlaps(card.rect))?;
    Some(format!("{:?} is in the frame of {name}", outsider.id))
}

#[test]
fn real_clusters_and_the_gallery_fit_their_grid_and_are_not_spread_out() {
    let mut found = Vec::new();
    for (name, report) in clusters() {
        let scene = draw(&report, &stage());
        let faults = [spread_out(&scene), unequal_cards(&scene), outsider_in_frame(&scene)];
        found.extend(faults.into_iter().flatten().map(|fault| format!("{name}: {fault}")));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

fn pods(rows: impl IntoIterator<Item = (String, String)>) -> String {
    let row = |(namespace, name)| format!("{namespace:<14}{:<56}1/1     Running   0          9d\n", format!("{name}-5d8f7c6b94-x2x4z"));
    let rows: String = rows.into_iter().map(row).collect();
    format!("$ kubectl get pods -A\nNAMESPACE     {:<56}READY   STATUS    RESTARTS   AGE\n{rows}", "NAME")
}

#[test]
fn a_cluster_gets_denser_by_steps_and_keeps_every_workload() {
    let mut heights = Vec::new();
    for count in [4, 14, 40] {
        let workloads =
            ["quay", "tides"].into_iter().flat_map(|namespace| (0..count).map(move |at| (namespace.to_owned(), format!("tug{at}"))));
        let scene = draw(&read(pods(workloads.chain([("kube-system".to_owned(), "coredns".to_owned())]))), &stage());
        let is_tug = |part: &&Part| matches!(part.title(), Some(Caption::Name(name)) if name.starts_with("tug"));
        let tugs: Vec<&Part> = scene.parts.iter().filter(is_tug).collect();
        assert!(tugs.len() >= (2 * count).min(50), "{} of {}", tugs.len(), 2 * count);
        heights.push(tugs[0].rect.h);
    }
    assert!(heights[0] >= 60.0 && heights.is_sorted_by(|one, next| one >= next) && heights[2] < 30.0, "{heights:?}");
}

#[test]
fn a_product_has_one_arrow_to_the_api_server_beyond_its_frame() {
    let parts = ["applicationset-controller", "dex-server", "notifications-controller", "redis", "repo-server", "server"];
    let report = read(pods(parts.map(|part| ("argocd".to_owned(), format!("argocd-{part}")))));
    for (width, height) in [(1080, 780), (390, 0)] {
        let opened = vec![PartId::Group { by: "product".to_owned(), name: "argocd".to_owned() }];
        let scene = draw(&report, &DiagramRequest { width, height, opened, ..stage() });
        let (frame, api_server) = (named(&scene, "Argo CD"), named(&scene, "API server"));
        let callers: Vec<&PartId> = scene.edges.iter().filter(|edge| edge.to == api_server.id).map(|edge| &edge.from).collect();
        assert_eq!(callers, [&frame.id]);
        assert_eq!(cards(&scene).iter().filter(|card| frame.rect.overlaps(card.rect)).count(), parts.len());
    }
}
