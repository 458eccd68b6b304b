//! The sizes and distances of the cluster level. A small cluster gets the roomiest scale at which all its cards fit.

use crate::diagram::chips::{GAP, HEADING, PAD, column_width};
use crate::scene::Head;

#[derive(Clone, Copy, PartialEq)]
pub(in crate::diagram) struct Scale {
    pub head: Head,
    /// The narrowest card in a band.
    pub min_width: f32,
    /// The padding of a band, and the room for its heading.
    pub pad: f32,
    pub heading: f32,
    /// The gaps between cards. That between columns also holds the borders of two namespaces.
    pub across: f32,
    pub down: f32,
    /// The length of an arrow between two bands.
    pub arrow: f32,
    /// The width of a side column.
    pub column: f32,
}

impl Scale {
    /// For a large cluster, whose workloads are rows.
    pub(crate) const DENSE: Self =
        Self { head: Head::Low, min_width: 168.0, pad: PAD, heading: HEADING, across: GAP, down: GAP, arrow: 24.0, column: 188.0 };
    /// Beside an unfolded namespace, a card without a fault is one line.
    pub(crate) const LINES: Self = Self { head: Head::Line, ..Self::DENSE };
    const ROOMY: Self =
        Self { head: Head::Tall, min_width: 196.0, pad: 16.0, heading: 40.0, across: 48.0, down: 18.0, arrow: 34.0, column: 208.0 };
    const SNUG: Self =
        Self { min_width: Head::MIN_TALL_WIDTH, pad: 12.0, heading: 35.0, across: 36.0, down: 10.0, arrow: 26.0, ..Self::ROOMY };
    const LOW: Self = Self { head: Head::Low, min_width: 164.0, column: 188.0, ..Self::SNUG };
    /// The scales at which workloads are cards, the roomiest first.
    pub(crate) const OF_CARDS: [Self; 3] = [Self::ROOMY, Self::SNUG, Self::LOW];

    /// How many columns a band of this width has.
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a small whole number, at least 1")]
    pub(crate) fn columns(self, width: f32) -> usize {
        ((width - 2.0 * self.pad + self.across) / (self.min_width + self.across)).floor().max(1.0) as usize
    }

    /// The width of a card in such a band.
    pub(crate) fn card_width(self, width: f32, columns: usize) -> f32 {
        column_width(width - 2.0 * self.pad, columns, self.across)
    }
}
