//! Where the captions of a tile or a group are painted.

use crate::layout::scene::Caption;

/// Whether a caption is a line below the name.
pub fn is_line(caption: &Caption) -> bool {
    matches!(caption, Caption::Trouble(_) | Caption::NodeLine { .. } | Caption::Taint(..))
}

/// Whether a caption belongs to a bar.
pub fn is_of_meter(caption: &Caption) -> bool {
    matches!(caption, Caption::CpuRequests(_) | Caption::MemoryRequests(_) | Caption::PodsOf(..))
}

/// Factor for the width of a bold heading, which is small for monospaced fonts.
pub fn heavy(title: &Caption) -> f32 {
    if matches!(title, Caption::Name(_)) { 1.08 } else { 1.2 }
}

/// Where a heading's text begins, in units of its font size.
pub const SIGN: f32 = 2.5;
