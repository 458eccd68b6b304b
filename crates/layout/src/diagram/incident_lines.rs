//! The lines that only an incident shows, such as a lost heartbeat or a failed lookup. Each is a known connection between two
//! components. Cause and effect are shown by the numbers of the steps, never by a line.

use porthole_base::i18n::Text;
use porthole_base::kind::Kind;
use porthole_base::text;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_model::component::Role;
use porthole_model::part::PartId;
use porthole_session::report::Report;

use crate::diagram::card::nodes::kubelet_id;
use crate::diagram::chips::{group, words};
use crate::diagram::focus::Focus;
use crate::diagram::wires::{Wire, part_of};
use crate::scene::{Drawn, Health, Part, Scene};
use crate::site::{Site, Whereabouts, of_object};

/// More lines than these would hide the picture.
const MAX_LINES: usize = 3;

/// The label for a failing connection between two sites.
pub(super) fn failure(place: Whereabouts) -> Text {
    match (place.at, place.target) {
        (Site::Kubelet | Site::Node, Some(Site::ApiServer)) => text!("no heartbeat", "心跳中断"),
        (_, Some(Site::Dns)) => text!("lookup fails", "解析失败"),
        (_, Some(Site::Registry)) => text!("pull fails", "拉取失败"),
        (Site::Scheduler, Some(Site::Node)) => text!("no node fits", "没有合适的节点"),
        (_, Some(Site::Storage | Site::Config)) => text!("unavailable", "不可用"),
        _ => text!("fails", "失败"),
    }
}

pub(super) fn health_of(finding: &Finding) -> Health {
    if finding.severity == Severity::Critical { Health::Broken } else { Health::Look }
}

/// Adds the incident's lines between parts that no other line joins.
pub(super) fn add(report: &Report, focus: &Focus<'_>, scene: &mut Scene, wires: &mut Vec<Wire>) {
    mark_cluster_finding(focus, scene);
    let scene = &*scene;
    let source = |finding: &Finding| {
        find(scene, &kubelet_id(&finding.subject.name))
            .filter(|_| finding.subject.kind == Kind::Node)
            .or_else(|| part_of(scene, &finding.subject))
    };
    let to_sites = focus.findings.iter().filter_map(|(finding, place)| {
        // An API server that refuses a request was reached, and a policy looks nothing up.
        let place = place.filter(|it| it.target != Some(Site::ApiServer) || finding.subject.kind == Kind::Node)?;
        let from = source(finding).filter(|_| finding.subject.kind != Kind::NetworkPolicy)?;
        let label = words(failure(place).phrase());
        Some((from, site_part(report, scene, place.target?)?, Some(label.clone()), label))
    });
    let effects = focus.incident.into_iter().flat_map(|it| &it.effects).take(focus.findings.len());
    let dns = site_part(report, scene, Site::Dns).map(|it| &it.id);
    let lookups = effects.filter_map(|effect| {
        let subject = |at: usize| report.diagnosis.findings.get(at).map(|it| &it.subject);
        let cause = part_of(scene, subject(effect.cause)?).filter(|it| dns == Some(&it.id))?;
        let victim = subject(effect.finding).filter(|it| of_object(&report.cluster, it) == Some(Site::Pod))?;
        // A failed lookup that the text shows already has its line, so this one is a presumption.
        let label = words(text!("lookup likely fails", "解析可能失败").phrase());
        Some((part_of(scene, victim)?, cause, Some(label), words(effect.because.clone())))
    });

    let is_inside_node = |part: &Part| part.parent.and_then(|at| scene.parts.get(at)).is_some_and(|it| matches!(it.id, PartId::Node(_)));
    let limit = wires.len() + MAX_LINES;
    for (from, to, label, purpose) in to_sites.chain(lookups) {
        let is_joined = wires.iter().any(|it| it.joins(&from.id, &to.id));
        // The control plane has its own lines, and a folded chip represents too many objects to be an endpoint.
        let is_own = is_inside_node(from) && !matches!(&from.id, PartId::Component { product, .. } if product == "kubelet");
        let is_folded = matches!(from.id, PartId::Group { .. }) && !from.is_card();
        if wires.len() < limit && !is_joined && !is_own && !is_folded && !from.rect.overlaps(to.rect) {
            wires.push(Wire { label, purpose: Some(purpose), ..Wire::new(&from.id, &to.id, Health::Broken) });
        }
    }
}

fn find<'a>(scene: &'a Scene, id: &PartId) -> Option<&'a Part> {
    scene.parts.iter().find(|it| it.id == *id)
}

/// The part of a real cluster that stands for a site.
fn site_part<'a>(report: &Report, scene: &'a Scene, site: Site) -> Option<&'a Part> {
    match site {
        Site::Dns => {
            let role_of = |part: &Part| part.objects.iter().find_map(|id| Some(report.cluster.pods.get(id)?.component.as_ref()?.role));
            scene.parts.iter().find(|it| matches!(it.id, PartId::Product(_)) && role_of(it) == Some(Role::Dns))
        }
        Site::Node => find(scene, &group("nodes", "")),
        Site::ApiServer => control_part(scene, site),
        _ => None,
    }
}

fn control_part(scene: &Scene, site: Site) -> Option<&Part> {
    let product = |name: &str| find(scene, &PartId::Product(name.to_owned()));
    match site {
        Site::Kubectl => find(scene, &PartId::Kubectl),
        Site::ApiServer => product("kube-apiserver").or_else(|| find(scene, &PartId::Endpoint)),
        Site::Etcd => product("etcd").or_else(|| find(scene, &PartId::Quorum)),
        Site::Scheduler => product("kube-scheduler"),
        Site::Controllers => product("kube-controller-manager"),
        _ => None,
    }
}

/// A cause that names no object is shown at the part where it happens.
fn mark_cluster_finding(focus: &Focus<'_>, scene: &mut Scene) {
    let names_nothing = |root: &Finding| root.subject.kind == Kind::Cluster && root.also.is_empty() && root.absent_part().is_none();
    let Some((root, Some(place))) = focus.findings.first().filter(|(root, _)| names_nothing(root)) else { return };
    let id = control_part(scene, place.at).map(|it| it.id.clone());
    if let Some(part) = scene.parts.iter_mut().find(|it| Some(&it.id) == id.as_ref()) {
        part.objects.push(root.subject.clone());
        part.health = part.health.max(health_of(root));
        part.presence = part.presence.min(Drawn::Inferred);
    }
}
