//! The result of layout: parts and edges in a plane. No colours, no DOM.

mod caption;
mod content;
pub mod face;
mod part;
mod setting;

use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use serde::{Deserialize, Serialize};

pub use self::caption::{Caption, Fineness};
pub use self::content::{Callout, Content, Fold, Frame, FrameRole, Gauge, Mismatch, MismatchEnd, Passed, Texts};
pub use self::face::{Face, Format, Head, Symbol};
pub use self::part::Part;
pub use self::setting::{Figure, Setting};
use crate::geometry::{Point, Rect, Size};

/// A picture: parts in painting order (parents before children) and the edges between them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Scene {
    /// Width and height of everything.
    pub size: Size,
    /// Parts, parents before children.
    pub parts: Vec<Part>,
    /// Edges, drawn above groups and below cards.
    pub edges: Vec<Edge>,
}

impl Scene {
    /// How many SVG elements it takes to draw it.
    pub fn shapes(&self) -> usize {
        self.parts.len() + self.edges.len() + self.parts.iter().filter(|it| it.cells.is_some()).count() * 3
    }

    /// Whether it was laid out for its room, and is shown at that room's width.
    pub fn is_fitted(&self) -> bool {
        self.parts.iter().any(|it| matches!(it.content, Content::Band(_) | Content::Chip(_)))
    }
}

/// Squares in rows, one for each object, because hundreds of thousands of pods as separate parts would be too many.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Cells {
    /// Upper left corner of the first square.
    pub at: Point,
    /// Squares per row.
    pub columns: u32,
    /// Distance from one square to the next. A square fills four fifths of it.
    pub pitch: f32,
    /// The object and health of each square, in order.
    pub of: Vec<(ObjectRef, Health)>,
}

impl Cells {
    /// Size of a square relative to the distance.
    pub(crate) const FILL: f32 = 0.8;

    /// The rectangle of a square.
    pub fn rect(&self, index: usize) -> Rect {
        let columns = self.columns.max(1) as usize;
        let (row, column) = (index / columns, index % columns);
        let side = self.pitch * Self::FILL;
        Rect { x: self.at.x + column as f32 * self.pitch, y: self.at.y + row as f32 * self.pitch, w: side, h: side }
    }

    /// The square at a point, including the gap beside it.
    pub fn index_at(&self, point: Point) -> Option<usize> {
        let (x, y) = ((point.x - self.at.x) / self.pitch, (point.y - self.at.y) / self.pitch);
        if x < 0.0 || y < 0.0 || x >= self.columns as f32 {
            return None;
        }
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "not negative, and no wider than the picture")]
        let index = y as usize * self.columns as usize + x as usize;
        (index < self.of.len()).then_some(index)
    }

    /// Total height of the rows.
    pub fn height(&self) -> f32 {
        self.of.len().div_ceil(self.columns.max(1) as usize) as f32 * self.pitch
    }
}

/// Health, best first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Health {
    #[default]
    Ok,
    Unknown,
    /// Needs attention.
    Look,
    Broken,
}

/// How a part is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Drawn {
    /// Seen in the text.
    #[default]
    Seen,
    /// Inferred (a DaemonSet pod's node by counting, a kubelet from its node).
    Inferred,
    /// Missing although it should exist.
    Absent,
    /// Unknown, because no output would show it.
    NotShown,
}

/// An edge between two parts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Edge {
    pub from: PartId,
    pub to: PartId,
    /// Its corners. The first and last are on the borders of the parts. A slanted stretch is painted as a curve.
    pub points: Vec<Point>,
    /// Its health: a broken connection is drawn as broken.
    pub health: Health,
    /// Its label in the middle.
    pub label: Option<Caption>,
    /// Its purpose and port, shown on request.
    pub purpose: Option<Caption>,
}

impl Edge {
    /// Whether it is an arrow of the application map. Those are neutral unless they fail, because a reference does not show that it works.
    pub fn is_reference(&self) -> bool {
        matches!(self.purpose, Some(Caption::Reference { .. } | Caption::JoinedByName))
    }

    /// What to select in order to see its proof.
    pub fn proof(&self) -> Option<&PartId> {
        if let Some(Caption::Reference { proof, .. }) = &self.purpose { proof.as_deref() } else { None }
    }
}
