//! The cluster's own services, such as DNS, the pod network and storage drivers: one chip for each product.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::base::order::SharedSort;
use crate::layout::architecture::cards::{Detail, group_card};
use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::diagram::chips::{HIGH, LOW, NARROW, PAD, band_of_chips, folded, group, limited, per_row, strip_width, words};
use crate::layout::diagram::fit::{Band, Wants};
use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::map::Map;
use crate::layout::geometry::Rect;
use crate::layout::health::{Ranked, Readiness};
use crate::layout::scene::{Caption, Health};
use crate::layout::site::Site;
use crate::model::cluster::Cluster;
use crate::model::component::{Placement, Role};
use crate::model::part::{PartId, Section};
use crate::model::pod::Pod;
use crate::phrase;

const MAX_ROWS: usize = 9;

/// Whether a pod is drawn here or in the control plane, and not among the applications.
pub(super) fn is_infrastructure(pod: &Pod) -> bool {
    pod.component.as_ref().is_some_and(|it| {
        let is_application = matches!(it.role, Role::Monitoring | Role::Logging | Role::Delivery | Role::Management | Role::AddOn);
        !is_application || it.placement == Placement::PerNode || pod.id.namespace.as_deref() == Some("kube-system")
    })
}

/// The positions of those pods in the cluster.
pub(super) fn infrastructure(cluster: &Cluster) -> Vec<usize> {
    cluster.pods.values().enumerate().filter(|(_, pod)| is_infrastructure(pod)).map(|(at, _)| at).collect()
}

fn is_in_control_plane(cluster: &Cluster, pod: &Pod, role: Role) -> bool {
    role.is_core() && cluster.topology.control_plane.iter().any(|it| it.presence(role).and_then(|presence| presence.pod()) == Some(&pod.id))
}

/// The band of cluster services.
pub(super) struct AddOns {
    /// The most important first.
    cards: Vec<Card>,
    wants: Wants,
}

impl AddOns {
    pub fn new(report: &Ranked<'_>, positions: &[usize], focus: &Focus<'_>, map: &Map) -> Self {
        let mut products: BTreeMap<(bool, Role, &str), Vec<&Pod>> = BTreeMap::new();
        for pod in report.cluster.pods_at(positions) {
            if let Some(it) = pod.component.as_ref().filter(|it| !is_in_control_plane(&report.cluster, pod, it.role)) {
                products.entry((it.placement == Placement::PerNode, it.role, &it.product)).or_default().push(pod);
            }
        }
        products.retain(|(_, role, _), pods| *role == Role::Dns || !pods.iter().all(|it| map.has_victim(&it.id)));
        let card = |((_, role, product), pods): ((bool, Role, &str), Vec<&Pod>)| {
            let mut card = group_card(report, &pods, None, Detail::Job)?;
            // The strip of the control plane has the ids of its own products.
            card.id = if role.is_core() { group("product", product) } else { PartId::Product(product.to_owned()) };
            let count = Readiness::of(report, pods.iter().copied());
            if count.unreachable > 0 {
                card.health = card.health.max(Health::Look);
            } else if card.health == Health::Unknown && count.ready > 0 && pods.len() > 2 {
                // A few pods without a known state do not hide that the others are ready.
                card.health = Health::Ok;
            }
            if card.health >= Health::Look {
                card.captions.retain(|it| !matches!(it, Caption::Role(_)));
                if count.ready == 0 {
                    card.put_status_first();
                }
            } else if let Some(role) = card.captions.iter_mut().find(|caption| matches!(caption, Caption::Role(_))) {
                *role = Caption::Component(product.to_owned());
            }
            let is_lit = focus.request.parts.iter().any(|it| matches!(it, PartId::Component { product: lit, .. } if lit == product));
            let is_target = role == Role::Dns && focus.targets(Site::Dns);
            Some((focus.rank(&card).or((is_lit || is_target).then_some(focus.objects.len())), card))
        };
        let mut cards: Vec<(Option<usize>, Card)> = products.into_iter().filter_map(card).collect();
        cards.order_by_key(|(rank, card)| (rank.unwrap_or(usize::MAX), Reverse(card.health.max(Health::Unknown))));
        let max_level = cards.len().div_ceil(4).min(MAX_ROWS);
        let touched = cards.iter().filter(|(rank, _)| rank.is_some()).count();
        let wants = Wants {
            forced: if focus.is_opened(&group("services", "+")) { cards.len() } else { 0 },
            needed: cards.first().and_then(|(rank, _)| *rank).map(|rank| (usize::from(rank == 0 || touched > 3), rank)),
            useful: usize::from(touched > 0),
            max_level,
        };
        Self { cards: cards.into_iter().map(|(_, card)| card).collect(), wants }
    }
}

impl Band for AddOns {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        if self.cards.is_empty() {
            return canvas;
        }
        let (columns, h) = match level {
            _ if width < NARROW => (2, if level == 0 { LOW } else { HIGH }),
            0 => (per_row(strip_width(width), 190.0), LOW),
            _ => (per_row(width - 2.0 * PAD, 220.0), HIGH),
        };
        let more = |rest: &[Card]| folded(group("services", "+"), phrase!("{n} more", "另有 {n} 个", n = rest.len()), rest);
        let (mut cards, more) = limited(&self.cards, columns * level.max(1), more);
        cards.extend(&more);
        let id = PartId::Section { of: String::new(), section: Section::ClusterServices };
        let title = Card::new(id, vec![words(phrase!("Cluster services", "集群服务"))]);
        band_of_chips(&mut canvas, &title, &cards, Rect { x: 0.0, y: 0.0, w: width, h }, columns);
        canvas
    }

    fn wants(&self) -> Wants {
        self.wants
    }
}
