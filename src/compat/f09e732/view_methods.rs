//! Earlier names of the methods and variants in `layout`, `export`, `link` and `ui`.

use crate::base::i18n::Lang;
use crate::compare::comparison::Difference;
use crate::diagnose::finding::Finding;
use crate::export::counts::NodeCounts;
use crate::export::outline::Outline;
use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::geometry::Point;
use crate::layout::health::Ranked;
use crate::layout::nodes::gather::Plan;
use crate::layout::nodes::level::Level;
use crate::layout::nodes::names::Names;
use crate::layout::nodes::place::Grid;
use crate::layout::request::Grouping;
use crate::layout::scene::{Cells, Edge, Health, Part, Scene};
use crate::layout::squares::Filled;
use crate::layout::traffic::behind::Index;
use crate::layout::traffic::gather::Paths;
use crate::layout::workloads::tree::Tree;
use crate::layout::{traffic, workloads};
use crate::link::excerpt::Detail;
use crate::link::notes::Notes;
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::report::Report;
use crate::ui::diagram::changes::{Mark, Marks};
use crate::ui::diagram::emphasis::Emphasis;
use crate::ui::diagram::raster::{Color, Palette};
use crate::ui::input::Input;
use crate::ui::state::AppState;
use crate::ui::state::analysis::Analysis;
use crate::ui::state::view::View;
use crate::ui::table::state::{TableMsg, TableState};
use crate::ui::worker::report_summary::ReportSummary;

#[doc(hidden)]
impl NodeCounts {
    #[deprecated(note = "use `new`")]
    pub fn of(cluster: &Cluster) -> Self {
        Self::new(cluster)
    }
}

#[doc(hidden)]
impl<'a> Outline<'a> {
    #[deprecated(note = "use `has_children`")]
    pub fn holds(&self, part: usize) -> bool {
        self.has_children(part)
    }

    #[deprecated(note = "use `new`")]
    pub fn of(scene: &'a Scene) -> Self {
        Self::new(scene)
    }
}

#[doc(hidden)]
impl Canvas {
    #[deprecated(note = "use `set_cells`")]
    pub fn fill(&mut self, index: usize, cells: Cells) {
        self.set_cells(index, cells);
    }
}

#[doc(hidden)]
impl<'a> Ranked<'a> {
    #[deprecated(note = "use `findings_about`")]
    pub fn about(&self, object: &ObjectRef) -> impl Iterator<Item = &'a Finding> {
        self.findings_about(object)
    }

    #[deprecated(note = "use `new`")]
    pub fn of(report: &'a Report) -> Self {
        Self::new(report)
    }
}

#[doc(hidden)]
impl Level {
    #[deprecated(note = "use `squares_per_row`")]
    pub fn abreast(&self, width: f32) -> usize {
        self.squares_per_row(width)
    }

    #[deprecated(note = "use `shows_ready_count`")]
    pub fn counts(&self) -> bool {
        self.shows_ready_count()
    }

    #[deprecated(note = "use `for_nodes`")]
    pub const fn of(nodes: usize) -> Self {
        Self::for_nodes(nodes)
    }
}

#[doc(hidden)]
impl Names {
    #[deprecated(note = "use `new`")]
    pub fn of(plan: &Plan, level: &Level) -> Self {
        Self::new(plan, level)
    }
}

#[doc(hidden)]
impl Grid {
    #[deprecated(note = "use `best_fit`")]
    pub fn of(plan: &Plan, level: Level, tile: f32) -> Self {
        Self::best_fit(plan, level, tile)
    }
}

#[doc(hidden)]
impl Grouping {
    #[deprecated(note = "use `as_str`")]
    pub const fn word(self) -> &'static str {
        self.as_str()
    }
}

#[doc(hidden)]
impl Cells {
    #[deprecated(note = "use `index_at`")]
    pub fn hit(&self, point: Point) -> Option<usize> {
        self.index_at(point)
    }
}

#[doc(hidden)]
impl Filled<'_> {
    #[deprecated(note = "use `without_squares`")]
    pub fn bare(card: Card) -> Self {
        Self::without_squares(card)
    }
}

#[doc(hidden)]
impl<'a> Index<'a> {
    #[deprecated(note = "use `new`")]
    pub fn of(report: &'a Report) -> Self {
        Self::new(report)
    }
}

#[doc(hidden)]
impl traffic::draw::Widths {
    #[deprecated(note = "use `new`")]
    pub fn of<'a>(all: impl Iterator<Item = &'a Paths<'a>> + Clone) -> Self {
        Self::new(all)
    }
}

#[doc(hidden)]
impl workloads::draw::Widths {
    #[deprecated(note = "use `new`")]
    pub fn of<'a>(trees: impl Iterator<Item = &'a Tree<'a>>) -> Self {
        Self::new(trees)
    }
}

#[doc(hidden)]
impl<'a> Tree<'a> {
    #[deprecated(note = "use `single_card`")]
    pub const fn of(owner: Filled<'a>) -> Self {
        Self::single_card(owner)
    }
}

#[doc(hidden)]
impl Notes {
    #[deprecated(note = "use `to_text`")]
    pub fn written(&self) -> String {
        self.to_text()
    }
}

#[doc(hidden)]
impl Mark {
    #[deprecated(note = "use `label`")]
    pub fn drawn(&self, lang: Lang) -> String {
        self.label(lang)
    }
}

#[doc(hidden)]
impl Marks {
    #[deprecated(note = "use `new`")]
    pub fn of(differences: &[Difference], ahead: bool) -> Self {
        Self::new(differences, ahead)
    }

    #[deprecated(note = "use `mark_of`")]
    pub fn on(&self, part: &Part) -> Option<Mark> {
        self.mark_of(part)
    }
}

#[doc(hidden)]
impl Emphasis {
    #[deprecated(note = "use `highlights_edge`")]
    pub fn belongs(&self, edge: &Edge) -> bool {
        self.highlights_edge(edge)
    }
}

#[doc(hidden)]
impl Palette {
    #[deprecated(note = "use `color_of`")]
    pub fn of(&self, health: Health) -> Color {
        self.color_of(health)
    }
}

#[doc(hidden)]
impl Input {
    #[deprecated(note = "use `contains_source`")]
    pub fn holds(&self, source: &str) -> bool {
        self.contains_source(source)
    }
}

#[doc(hidden)]
impl AppState {
    #[deprecated(note = "use `from_memo`")]
    pub fn taken_up(memo: &str, is_held: &dyn Fn(u32) -> bool) -> Self {
        Self::from_memo(memo, is_held)
    }
}

#[doc(hidden)]
impl Analysis {
    #[deprecated(note = "use `find_same`")]
    pub fn again(&self, other: &Finding) -> Option<usize> {
        self.find_same(other)
    }

    #[deprecated(note = "use `explainable_part`")]
    pub fn telling(&self, finding: &Finding) -> Option<(PartId, bool)> {
        self.explainable_part(finding)
    }
}

#[doc(hidden)]
impl View {
    #[deprecated(note = "use `as_str`")]
    pub const fn word(self) -> &'static str {
        self.as_str()
    }
}

#[doc(hidden)]
impl TableState {
    #[deprecated(note = "use `apply`")]
    pub fn take(&mut self, msg: TableMsg) {
        self.apply(msg);
    }
}

#[doc(hidden)]
impl<'a> ReportSummary<'a> {
    #[deprecated(note = "use `new`")]
    pub fn of(report: &'a Report) -> Self {
        Self::new(report)
    }
}

#[doc(hidden)]
impl Detail {
    #[deprecated(note = "use `Detail::ReportSummary`")]
    #[expect(non_upper_case_globals, reason = "replaces a variant")]
    pub const Brief: Self = Self::ReportSummary;
}
