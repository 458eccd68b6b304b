//! Texts of the tabs and of the inspector that the application map has replaced.

use crate::base::i18n::{Lang, Text};
use crate::export::edge_purposes::line;
use crate::layout::scene::Scene;
use crate::model::part::PartId;
use crate::text;

#[deprecated(note = "the architecture shows this view")]
pub const TRAFFIC: Text = text!("Traffic", "流量");
#[deprecated(note = "the architecture shows this view")]
pub const WORKLOADS: Text = text!("Workloads", "工作负载");

/// The descriptions of the edges that start or end at a part.
#[deprecated(note = "use `line` for each edge")]
pub fn lines_of(scene: &Scene, part: &PartId, lang: Lang) -> Vec<String> {
    let own = scene.edges.iter().filter(|it| it.from == *part || it.to == *part);
    own.filter_map(|it| line(scene, it, lang)).collect()
}
