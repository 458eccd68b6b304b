//! Reads one text into a builder of its own, within a budget. It does not depend on other texts, so any thread can do it.

use std::io::{self, Read};
use std::rc::Rc;

use porthole_base::phrase;
use porthole_base::span::SourceId;
use porthole_model::build::budget::{Amounts, Budget, Resource};
use porthole_model::build::{Builder, Builders, Placement};
use porthole_read::ingest::sources::Source;
use porthole_read::ingest::window::Window;
use porthole_read::parse::correction::Correction;
use porthole_read::parse::format::MatchCertainty;
use porthole_read::parse::kube_context::KubeContext;
use porthole_read::parse::reader::read_in;

use crate::report::{BlockReport, SourceReport};
use crate::source_report::source_report;
use crate::stop::Stop;

/// Lines count as short where their average length in bytes is below this. YAML, the narrowest output of kubectl, has about 30.
pub(super) const SHORT_LINE: usize = 12;

/// The format of the block of a file that marks a chart or an overlay.
pub(super) const UNRENDERED: &str = "unrendered";
/// The same for a Kustomization whose resources were read.
pub(super) const KUSTOMIZATION: &str = "kustomization";

/// How all texts of a session are read.
#[derive(Clone, Copy, Default)]
pub(super) struct Settings<'a> {
    pub corrections: &'a [Correction],
    /// The limit for memory in bytes, for the notice that it was reached.
    pub max_memory: usize,
}

/// A file or a paste that is to be read.
#[derive(Clone)]
pub(super) struct File {
    pub id: SourceId,
    pub input: usize,
    pub name: String,
    pub role: Role,
    /// The context and namespace that the pastes before it have selected.
    pub selected: KubeContext,
}

/// What a file is read as.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Text,
    /// A manifest that these Kustomizations include.
    Resource(Vec<Placement>),
    /// The entry point of a chart or an overlay. It is not parsed.
    Unrendered,
    /// A Kustomization that was followed. It is not parsed.
    Kustomization,
}

/// The result of reading one text, apart from its builder.
pub(super) struct Outcome {
    pub source: Source,
    pub report: SourceReport,
    pub used: Amounts,
    pub stop: Option<Stop>,
    /// Whether its end was ignored, because the budget ran out or the bytes were cut off on purpose.
    pub is_partial: bool,
    pub folded_events: usize,
    /// The context and namespace that are selected at its end.
    pub selected: KubeContext,
}

/// The bytes of a text, and what may be kept of them.
pub(super) struct Content<'a> {
    pub bytes: &'a mut dyn Read,
    /// Says at the end of the bytes whether they were cut off on purpose. The last lines are then ignored, so that half a row is not
    /// misread and a list is not taken for complete.
    pub is_cut: &'a dyn Fn() -> bool,
}

/// Reads a text. `may_keep` is how many bytes of it may be kept for quoting.
pub(super) fn read_text(settings: Settings<'_>, file: File, content: Content<'_>, allowed: Amounts, may_keep: usize) -> (Builder, Outcome) {
    let budget = Rc::new(Budget::new(allowed));
    let placements = if let Role::Resource(placements) = &file.role { placements.as_slice() } else { &[] };
    let mut builders = Builders::new(&budget, placements);
    let marker = marker_block(&file.role);
    let mut source = Source { name: file.name, input: file.input, ..Source::default() };
    let mut metered = Metered { content, budget: &budget, has_ended: false };
    let (mut blocks, mut selected) = (Vec::new(), file.selected);
    match Window::new(file.id, &mut metered, may_keep) {
        Ok(mut window) => {
            if marker.is_some() {
                while let lines @ 1.. = window.look().len() {
                    window.advance(lines);
                }
            } else {
                blocks = read_in(&mut selected, &mut window, &source.name, settings.corrections, builders.sink());
            }
            window.finish(&mut source);
        }
        Err(problem) => source.problem = Some(problem),
    }
    // The window reads every text to its end, unless the offsets would overflow.
    let is_too_long = !metered.has_ended && source.bytes > 1 << 30;
    let stop = match budget.exceeded() {
        Some(Resource::Memory) => Some(Stop::Budget(Resource::Memory, settings.max_memory)),
        Some(resource) => Some(Stop::Budget(resource, resource.limit())),
        None => is_too_long.then_some(Stop::TextSize),
    };
    let used = allowed.minus(budget.left()).unwrap_or(allowed);
    let mut report = source_report(&source, blocks);
    if let Some(marker) = marker
        && source.problem.is_none()
    {
        (report.problem, report.blocks) = (None, vec![BlockReport { lines: (1, source.lines.max(1)), ..marker }]);
    }
    (
        builders.join(),
        Outcome { source, report, used, stop, is_partial: budget.is_closed(), folded_events: budget.folded_events.get(), selected },
    )
}

/// The only block of a file that is not parsed.
fn marker_block(role: &Role) -> Option<BlockReport> {
    let (format, taken_for) = match role {
        Role::Text | Role::Resource(_) => return None,
        Role::Unrendered => {
            (UNRENDERED, phrase!("the entry point of a chart or an overlay, not rendered", "Chart 或 overlay 的入口文件，未渲染"))
        }
        Role::Kustomization => (KUSTOMIZATION, phrase!("a Kustomization that lists manifests", "列出清单的 Kustomization")),
    };
    Some(BlockReport {
        format: format.to_owned(),
        resource: None,
        command: None,
        whole: None,
        namespace: None,
        lines: (1, 1),
        rows: 0,
        taken_for,
        certainty: MatchCertainty::Certain,
        issues: Vec::new(),
    })
}

/// Bytes that end as soon as the budget is closed.
struct Metered<'a, 'b> {
    content: Content<'a>,
    budget: &'b Budget,
    has_ended: bool,
}

impl Read for Metered<'_, '_> {
    /// Fills all of `into`, so that the place where reading stops does not depend on the pieces in which the bytes arrive.
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        self.has_ended |= self.budget.is_closed();
        let mut filled = 0;
        while let Some(rest) = into.get_mut(filled..).filter(|rest| !rest.is_empty() && !self.has_ended) {
            match self.content.bytes.read(rest) {
                Ok(count) if count > 0 => filled += count,
                _ => self.has_ended = true,
            }
        }
        if self.has_ended && (self.content.is_cut)() {
            self.budget.close();
        }
        let bytes = into.get(..filled).unwrap_or_default();
        let lines = bytecount::count(bytes, b'\n').max(bytecount::count(bytes, b'\r'));
        if lines > filled / SHORT_LINE {
            self.budget.take(Resource::ShortLines, lines);
        }
        Ok(if self.budget.is_closed() { 0 } else { filled })
    }
}
