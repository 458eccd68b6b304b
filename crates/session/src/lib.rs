//! Holds the user's inputs, and runs the stages from bytes to a [`Report`]. [`collect`] builds the commands that fetch inputs.
//!
//! It must not know the layout, the page or any process. Start reading at [`Session::analyze`]. Only `unjudged` decides what
//! the user gave that no format reads, and only `next_step` which command of an answer is still to be run.

pub mod collect;
mod kustomize;
mod lines;
mod masked;
pub mod next_step;
mod numbering;
mod output;
pub mod preview;
mod progress;
mod quote;
mod reading;
mod recurring;
pub mod report;
mod second_pass;
mod selection;
mod source_report;
mod stop;
mod text;
mod unjudged;
pub mod unread;
mod walk;
#[cfg(not(target_arch = "wasm32"))]
mod workers;

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::ControlFlow;

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_diagnose::{Options, diagnose};
use porthole_model::build::Builder;
use porthole_model::build::budget::{Amounts, Resource};
use porthole_model::cluster::{Cluster, Extent};
use porthole_model::unjudged::UnjudgedKind;
use porthole_read::ingest::origin::Origin;
use porthole_read::ingest::sources::Source;
use porthole_read::parse::correction::Correction;
use porthole_redact::literals::Literals;
use porthole_redact::masked;

use crate::progress::{Callback, Progress};
use crate::reading::{Reading, Scheduler, Sequential};
use crate::report::excerpt::Totals;
use crate::report::{Report, SourceReport, stop_notices};
use crate::selection::Selection;
use crate::text::Settings;
use crate::unread::{unread_lines, unrendered};

/// A set of inputs, with the user's corrections and dismissals.
#[derive(Default)]
pub struct Session {
    inputs: Vec<Input>,
    corrections: Vec<Correction>,
    dismissals: Vec<Dismissal>,
    successive: bool,
    sources: Vec<Source>,
    /// The number of the first source.
    #[doc(hidden)]
    pub first: u32,
    on_progress: Option<Callback>,
    /// The input at which the last read was cancelled or exhausted its budget.
    stopped_at: Option<usize>,
    /// Why reading stopped in the session that this one is a copy of.
    inherited_notices: Vec<Phrase>,
    /// The notice of the last read about outputs that were not collected.
    gap_notice: Option<Phrase>,
    /// Whether the session that this one is a copy of had a file that was not read.
    has_inherited_file: bool,
    /// The same for the last analysis of this one.
    has_unread_file: bool,
    /// Of the folders and archives in the last read: those that hold a repository, and those in which a document was skipped.
    repositories: BTreeSet<String>,
    folders_with_documents: BTreeSet<String>,
    /// Replaces the default limit for memory, in bytes.
    max_memory: Option<usize>,
    /// The estimated size of what was read, in bytes.
    used_memory: usize,
    /// The secrets that are masked wherever they recur.
    recurring: Literals,
    /// Those of the session that this one is a masked copy of. Its own text no longer has them, but a note can.
    inherited_secrets: Literals,
}

/// A file or a paste.
struct Input {
    name: String,
    origin: Box<dyn Origin>,
    /// Whether the user named this very file. Otherwise, a name with a `/` is that of a file in a folder.
    is_named: bool,
    /// Whether its first line is a command that Porthole has put there.
    has_added_command: bool,
}

impl Session {
    /// Treats the inputs as successive pastes: the later one is newer, unless their content shows otherwise.
    pub fn follow(&mut self) {
        self.successive = true;
    }

    /// An empty session with the same decoder and limits.
    pub fn another(&self) -> Self {
        Self { max_memory: self.max_memory, ..Self::default() }
    }

    /// Sets how many bytes of memory what is read may take, by its estimate.
    #[doc(hidden)]
    pub fn limit_memory(&mut self, bytes: usize) {
        self.max_memory = Some(bytes);
    }

    /// Numbers the sources from `first`, so that their spans do not collide with those of another session.
    pub fn number_from(&mut self, first: u32) {
        self.first = first;
    }

    /// Sets a callback that receives the bytes read and the bytes in total, on the calling thread, about every megabyte of every later
    /// analysis. If it breaks, that analysis keeps what was read and reports that reading was cancelled.
    pub fn on_progress(&mut self, report: Box<dyn FnMut(u64, u64) -> ControlFlow<()>>) {
        self.on_progress = Some(report);
    }

    /// Adds one input: a file's name and bytes, in any encoding, or an archive.
    pub fn add(&mut self, name: &str, bytes: Vec<u8>) {
        self.add_origin(name, Box::new(bytes));
    }

    /// Adds an input that is read on demand instead of being held in memory.
    pub fn add_origin(&mut self, name: &str, origin: Box<dyn Origin>) {
        self.inputs.push(Input { name: name.to_owned(), origin, is_named: false, has_added_command: false });
    }

    /// Like [`Self::add_origin`], for a file that is read whatever its type.
    #[doc(hidden)]
    pub fn add_named(&mut self, name: &str, origin: Box<dyn Origin>) {
        self.inputs.push(Input { name: name.to_owned(), origin, is_named: true, has_added_command: false });
    }

    /// Replaces the user's corrections of how blocks are parsed.
    pub fn correct(&mut self, corrections: Vec<Correction>) {
        self.corrections = corrections;
    }

    /// Replaces the user's dismissals.
    pub fn dismiss(&mut self, dismissals: Vec<Dismissal>) {
        self.dismissals = dismissals;
    }

    /// Diagnoses the clusters of a report again, after the dismissals have changed.
    pub fn judge(&self, report: &mut Report) {
        let namespace = report.diagnosis.namespace.take();
        self.judge_in(report, namespace.as_deref());
    }

    /// The same, limited to the incidents that concern a namespace, or without that limit.
    #[doc(hidden)]
    pub fn judge_in(&self, report: &mut Report, namespace: Option<&str>) {
        let options = Options { namespace, ..self.options(&report.sources) };
        report.diagnosis = diagnose(&report.cluster, &options);
        for (cluster, diagnosis) in &mut report.others {
            *diagnosis = diagnose(cluster, &options);
        }
    }

    /// The name and the content hash of each text.
    pub fn texts(&self) -> Vec<(String, u64)> {
        self.sources.iter().map(|it| (it.name.clone(), it.digest)).collect()
    }

    /// The masked texts of an input, each with its path if the input is an archive. Files that are not text are omitted. `None` if a text
    /// was too large to keep or was not read.
    pub fn held(&self, input: usize) -> Option<Vec<(Option<&str>, Cow<'_, str>)>> {
        let archive = &self.inputs.get(input).filter(|_| self.stopped_at.is_none_or(|at| input < at))?.name;
        let texts = self.sources.iter().filter(|it| it.input == input && it.problem.is_none());
        let held = texts.map(|it| {
            let path = it.name.strip_prefix(archive).and_then(|path| path.strip_prefix('/'));
            Some((path, self.recurring.apply(masked(it.text.as_deref()?, 0, self.secrets(it)))))
        });
        held.collect()
    }

    /// Removes all inputs and corrections.
    pub fn clear(&mut self) {
        self.inputs.clear();
        self.corrections.clear();
        self.inherited_notices.clear();
        self.has_inherited_file = false;
        self.sources.clear();
    }

    /// Reads and diagnoses all inputs. Never fails: any bytes produce a report.
    pub fn analyze(&mut self) -> Report {
        let (builder, mut sources) = self.read();
        // Indexed by source id. Ids below `first` belong to another session.
        let digests: Vec<u64> = (0..self.first).map(|_| 0).chain(self.sources.iter().map(|it| it.digest)).collect();
        let unread_lines = unread_lines(&sources);
        let unrendered = unrendered(&sources, self.first);
        let secret_values = builder.secret_values();
        let mut clusters = builder.clusters(&digests);
        self.drop_filled_gaps(&clusters, &mut sources);
        self.recurring = self.recurring_secrets(secret_values, &clusters);
        self.mask_recurring(&mut clusters, &mut sources);
        for cluster in clusters.iter().flat_map(Cluster::states) {
            self.number_masks(cluster);
        }
        for cluster in &mut clusters {
            cluster.observations.unjudged = self.unjudged(&sources, cluster);
            for state in &mut cluster.history.earlier {
                state.cluster.observations.unjudged.clone_from(&cluster.observations.unjudged);
            }
        }
        self.has_unread_file = clusters.iter().flat_map(|cluster| &cluster.observations.unjudged).any(|it| it.kind == UnjudgedKind::File);
        let options = self.options(&sources);
        let has_roots = clusters.iter().any(|cluster| cluster.extent == Extent::Kustomization);
        if has_roots && unrendered.is_empty() {
            clusters.retain(|cluster| !cluster.provenance.origins.is_empty());
        }
        let is_single = clusters.len() == 1;
        let of_sender = Totals::carried_by(&sources).filter(|_| is_single);
        let mut judged = Vec::new();
        for mut cluster in clusters {
            cluster.observations.unread_lines = unread_lines;
            cluster.observations.remarks.sender_pods = of_sender.and_then(|totals| usize::try_from(totals.pods).ok());
            cluster.observations.remarks.sender_namespaces = of_sender.map_or(0, |totals| totals.namespaces);
            if cluster.extent != Extent::Kustomization {
                cluster.observations.unrendered.clone_from(&unrendered);
            }
            let mut diagnosis = diagnose(&cluster, &options);
            if is_single {
                cluster.observations.recovered = self.missed_messages(&sources, &cluster, &diagnosis);
            }
            if !cluster.observations.recovered.is_empty() {
                diagnosis = diagnose(&cluster, &options);
            }
            judged.push((cluster, diagnosis));
        }
        if has_roots {
            judged.order_by_key(|(cluster, diagnosis)| {
                (
                    std::cmp::Reverse(diagnosis.incidents.first().map(|incident| incident.severity)),
                    cluster.observations.unrendered.is_empty(),
                )
            });
        }
        let mut clusters = judged.into_iter();
        let (cluster, diagnosis) = clusters.next().unwrap_or_default();
        let others = clusters.collect();
        Report { sources, cluster, diagnosis, others, shown: 0 }
    }

    /// Removes the notice about outputs that a collection lacked, once a newer collection has them all.
    fn drop_filled_gaps(&mut self, clusters: &[Cluster], sources: &mut Vec<SourceReport>) {
        let Some(notice) = &self.gap_notice else { return };
        let has_gaps = clusters.iter().flat_map(|cluster| &cluster.messages).any(|message| message.is_collection_gap());
        if !has_gaps && let Some(at) = sources.iter().position(|source| source.stop_notice() == Some(notice)) {
            sources.remove(at);
            self.sources.remove(at);
        }
    }

    /// Parses all inputs. Returns the model builder and a report on each source.
    pub fn read(&mut self) -> (Builder, Vec<SourceReport>) {
        #[cfg(not(target_arch = "wasm32"))]
        let threads = workers::available();
        #[cfg(target_arch = "wasm32")]
        let threads = 1;
        let buffered = self.inputs.iter().filter(|it| it.origin.is_buffered()).map(|it| it.origin.size()).sum();
        self.read_with(threads, Amounts::with_memory(self.max_memory()).beside(buffered))
    }

    /// Whether the memory limit leaves room to verify a link, which holds several models and copies of the text at a time.
    #[doc(hidden)]
    pub fn has_room_for_sharing(&self) -> bool {
        const MODELS: usize = 4;
        self.used_memory.saturating_mul(MODELS) <= self.max_memory()
    }

    fn max_memory(&self) -> usize {
        self.max_memory.unwrap_or(Resource::Memory.limit())
    }

    fn read_with(&mut self, threads: usize, limits: Amounts) -> (Builder, Vec<SourceReport>) {
        self.sources.clear();
        let settings = Settings { corrections: &self.corrections, max_memory: self.max_memory() };
        let progress = Progress::new(self.on_progress.as_mut(), self.inputs.iter().map(|it| it.origin.size()).sum());
        let read = |selection: Selection| {
            let mut reading = Reading::new(settings, Builder::new(self.successive), self.first, limits, selection);
            let mut run = |scheduler: &mut dyn Scheduler| reading.run(&self.inputs, &progress, scheduler);
            match threads {
                #[cfg(not(target_arch = "wasm32"))]
                2.. => workers::with_workers(threads, settings, limits, run),
                _ => run(&mut Sequential),
            }
            reading
        };
        let mut selection = Selection::default();
        self.inputs.iter().filter(|it| !it.is_named && it.name.contains('/')).for_each(|it| selection.learn(&it.name));
        let mut reading = read(selection);
        if reading.chose_wrongly() {
            let selection = std::mem::take(&mut reading.selection);
            drop(reading);
            reading = read(selection);
        }
        let last = self.inputs.len().saturating_sub(1);
        reading.notices.extend(self.inherited_notices.iter().map(|notice| (last, notice.clone())));
        self.gap_notice = stop::gap_notice(reading.builder.collection_gaps());
        let of_gaps = self.gap_notice.clone().filter(|it| !self.inherited_notices.contains(it));
        reading.notices.extend(of_gaps.map(|notice| (last, notice)));
        reading.builder.is_partial = !reading.notices.is_empty();
        reading.notices.extend(stop::fold_notice(reading.folded_events).map(|notice| (last, notice)));
        self.repositories = reading.selection.projects().map(str::to_owned).collect();
        self.folders_with_documents = reading.folders_with_documents().map(str::to_owned).collect();
        reading.add_notices();
        self.used_memory = self.max_memory().saturating_sub(reading.left.of(Resource::Memory));
        (self.sources, self.stopped_at) = (reading.sources, reading.stopped_at);
        (reading.builder, reading.reports)
    }

    fn options(&self, sources: &[SourceReport]) -> Options<'_> {
        Options {
            dismissals: &self.dismissals,
            namespace: None,
            is_stopped: stop_notices(sources).next().is_some(),
            is_excerpt: Totals::carried_by(sources).is_some(),
        }
    }
}

#[cfg(test)]
mod tests;
