//! How a card looks, on any level.

use serde::{Deserialize, Serialize};

use crate::layout::diagram::chips::HIGH;
use crate::layout::measure::{BOLD, HEAVY, ems, truncate_to_width};
use crate::layout::scene::Caption;
use crate::model::component::Role;
use crate::model::records::drawn_role;

/// The look of a card. Its captions are its name, its port and its details, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Face {
    pub symbol: Symbol,
    /// Whether its fault is not part of the open incident.
    pub is_muted: bool,
    pub format: Format,
    /// Whether it is outside the namespace or product that is open.
    pub is_outside: bool,
    /// How many words at the beginning of its name are left out, because its neighbours have them too.
    pub shared_words: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Format {
    /// A card of the application map.
    Card,
    /// A component or a node: its name above what it does.
    Box,
    /// One line without a border.
    Row,
    /// A name and a state above settings.
    Panel,
    /// One stage of a pod's start.
    Stage,
}

impl Face {
    /// The height of a card with nothing but its name.
    pub(crate) const SMALL: f32 = 28.0;
    /// The height of the line with the reason, and the width of an em in it.
    pub(crate) const REASON_LINE: f32 = 23.0;
    pub(crate) const REASON_EM: f32 = 15.0 * HEAVY;
    /// The height of the line with the node ports.
    pub(crate) const BADGE_LINE: f32 = 21.0;
    /// The height of each further line.
    pub(crate) const LINE: f32 = 17.0;
    /// Where the name begins, after the icon.
    pub(crate) const INDENT: f32 = 32.0;
    /// The margin of the other lines.
    pub(crate) const PAD: f32 = 11.0;
    /// The height of a row.
    pub(crate) const ROW: f32 = 23.0;

    pub(crate) const fn new(symbol: Symbol, format: Format) -> Self {
        Self { symbol, is_muted: false, format, is_outside: false, shared_words: 0 }
    }

    /// A name without its first words.
    pub(crate) fn own_name(name: &str, shared_words: u8) -> &str {
        let shared = usize::from(shared_words);
        name.splitn(shared + 1, '-').nth(shared).unwrap_or(name)
    }

    /// The height of a panel above its settings.
    pub(crate) fn panel_head(captions: &[Caption], width: f32) -> f32 {
        let second_line = if Self::wrapped_name(captions, width).is_some() { Self::LINE } else { 0.0 };
        if captions.iter().any(|caption| matches!(caption, Caption::Reason(_))) {
            return second_line + HIGH + 38.0;
        }
        second_line + if matches!(captions.get(1), Some(Caption::Setting(_))) { Self::SMALL } else { HIGH }
    }

    /// The two lines of a panel's name, if it needs them.
    pub(crate) fn wrapped_name(captions: &[Caption], width: f32) -> Option<[String; 2]> {
        let Some(Caption::Name(name)) = captions.first() else { return None };
        Self::title_lines(name, width).try_into().ok()
    }

    pub(crate) fn badge(node_ports: &str) -> String {
        format!("NodePort {node_ports}")
    }

    /// A name in one or two lines, for a card of this width. The second begins below the icon.
    pub(crate) fn title_lines(name: &str, width: f32) -> Vec<String> {
        let room = (width - Self::INDENT - 4.0) / BOLD;
        let mut breaks = name.rmatch_indices(if name.contains(' ') { [' '; 2] } else { ['-', '.'] }).map(|(at, _)| name.split_at(at + 1));
        match breaks.find(|(first, _)| ems(first.trim_end()) <= room).filter(|_| ems(name) > room) {
            Some((first, rest)) => vec![first.trim_end().to_owned(), truncate_to_width(rest, room + (Self::INDENT - Self::PAD) / BOLD)],
            None => vec![truncate_to_width(name, room)],
        }
    }
}

/// What a card stands for. Each has its own icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Symbol {
    /// A Deployment, or pods without a known controller.
    Workload,
    StatefulSet,
    DaemonSet,
    /// A Job or a `CronJob`.
    Job,
    /// A database or a cache.
    Database,
    /// A message broker.
    Queue,
    /// Several workloads with the same fault.
    Group,
    /// An Ingress, a route, a gateway, a load balancer or a node port.
    Entry,
    /// A host outside the cluster.
    Outside,
    /// A Service that has no workload, or several.
    Service,
    Config,
    Secret,
    /// A claim, a volume or a storage class.
    Volume,
    /// A policy, a budget, a quota or a webhook.
    Guard,
    Other,
    Namespace,
    Node,
    /// A component of the cluster.
    Role(Role),
}

impl Symbol {
    /// The icon of a product, or of a part of the generic diagram.
    pub(crate) fn of_product(id: &str) -> Self {
        match id {
            "kubelet" | "runtime" => Self::Node,
            "cni" => Self::Role(Role::Cni),
            "storage" => Self::Volume,
            "ingress" => Self::Entry,
            "service" => Self::Service,
            "pod" => Self::Workload,
            "configmap" => Self::Config,
            "external" | "registry" => Self::Outside,
            _ => drawn_role(id).map_or(Self::Other, Self::Role),
        }
    }

    /// Whether it runs pods.
    pub(crate) fn is_workload(self) -> bool {
        matches!(
            self,
            Self::Workload | Self::StatefulSet | Self::DaemonSet | Self::Job | Self::Database | Self::Queue | Self::Group | Self::Role(_)
        )
    }
}
