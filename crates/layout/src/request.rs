//! The request for a picture. Equal requests give equal scenes.

use porthole_model::part::PartId;
use serde::{Deserialize, Serialize};

/// What to draw, and how.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LayoutRequest {
    /// Which picture.
    pub picture: Picture,
    /// How its nodes are grouped.
    pub grouping: Grouping,
    /// The groups that the user has toggled from their initial open or folded state.
    pub toggled: Vec<PartId>,
    /// Whether the window is as narrow as a phone's. Then the picture is laid out for that width.
    pub narrow: bool,
}

/// The group in [`LayoutRequest::toggled`] that names the only namespace to draw. Storing it there makes it part of the page's URL.
pub const ONLY: &str = "only";

impl LayoutRequest {
    /// The only namespace to draw, if the user has chosen one.
    pub(crate) fn namespace(&self) -> Option<&str> {
        only_namespace(&self.toggled)
    }
}

pub fn only_namespace(toggled: &[PartId]) -> Option<&str> {
    toggled.iter().find_map(|it| match it {
        PartId::Group { by, name } if by == ONLY => Some(name.as_str()),
        _ => None,
    })
}

/// Whether the namespace filter lets a namespace through. Objects without a known namespace are shown only without a filter.
pub(crate) fn is_wanted(request: &LayoutRequest, namespace: Option<&str>) -> bool {
    request.namespace().is_none_or(|wanted| namespace == Some(wanted))
}

/// The pictures of a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Picture {
    /// The components of the cluster and their connections.
    #[default]
    Architecture,
    /// Every node with its pods.
    Nodes,
    /// The application map alone.
    Traffic,
    /// What happened when.
    Timeline,
}

/// Criteria for grouping nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Grouping {
    /// Control plane or worker, and other roles.
    #[default]
    Role,
    /// The failure zone.
    Zone,
    /// The pool or machine set of the provider.
    Pool,
    /// The kubelet's version.
    Version,
    /// The container runtime.
    Runtime,
}

impl Grouping {
    /// All, in the order of the menu.
    pub const ALL: [Self; 5] = [Self::Role, Self::Zone, Self::Pool, Self::Version, Self::Runtime];

    /// The name used in URLs and in the ids of groups.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Role => "role",
            Self::Zone => "zone",
            Self::Pool => "pool",
            Self::Version => "version",
            Self::Runtime => "runtime",
        }
    }
}
