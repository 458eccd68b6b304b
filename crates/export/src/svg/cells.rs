//! Paints the pods of a part as squares or dots.

use std::fmt::Write as _;

use porthole_layout::geometry::Rect;
use porthole_layout::scene::{Cells, Health};

use crate::svg::parts::health_class;
use crate::svg::shapes::{n, path};
use crate::svg::tree::Svg;

/// Paints the squares as one path per health, so that thousands of them need only a few elements.
pub(crate) fn cells(cells: &Cells) -> Svg {
    shapes(cells, outline)
}

/// Like [`cells`], with a dot for each healthy pod.
pub(super) fn dots(cells: &Cells) -> Svg {
    shapes(cells, |path, at, rank| match rank {
        Health::Ok => *path += &format!("M{} {}a{r} {r} 0 1 0 0 .1z", n(at.right()), n(at.center().y), r = n(at.w / 2.0)),
        _ => outline(path, at, rank),
    })
}

fn shapes(cells: &Cells, outline: fn(&mut String, Rect, Health)) -> Svg {
    let ranks = [Health::Ok, Health::Unknown, Health::Look, Health::Broken];
    let of_rank = |rank: Health| {
        let mut d = String::new();
        for (i, _) in cells.of.iter().enumerate().filter(|(_, (_, health))| *health == rank) {
            outline(&mut d, cells.rect(i), rank);
        }
        (!d.is_empty()).then(|| Svg::group(path("dg-cell", d)).with("class", format!("dg-cells {}", health_class(rank))))
    };
    ranks.into_iter().filter_map(of_rank).collect()
}

/// Appends one square's outline to `path`: a square if healthy, a triangle for a warning, a diamond if broken, hollow if unknown.
fn outline(path: &mut String, at: Rect, rank: Health) {
    let w = at.w;
    // Writing to a String cannot fail.
    let _ = match rank {
        Health::Ok => write!(path, "M{} {}h{w}v{w}h-{w}z", n(at.x), n(at.y), w = n(w)),
        Health::Unknown => {
            write!(path, "M{} {}h{w}v{w}h-{w}zm{i} {i}v{s}h{s}v-{s}z", n(at.x), n(at.y), w = n(w), i = n(w * 0.25), s = n(w * 0.5))
        }
        Health::Look => write!(path, "M{} {}l{h} {w}h-{w}z", n(at.x + w / 2.0), n(at.y), h = n(w / 2.0), w = n(w)),
        Health::Broken => write!(path, "M{} {}l{h} {h}-{h} {h}-{h}-{h}z", n(at.x + w / 2.0), n(at.y - w * 0.08), h = n(w * 0.58)),
    };
}
