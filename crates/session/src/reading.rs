//! Unpacks the inputs and collects their texts in order, until they end, the user cancels or a limit is reached.

use std::collections::BTreeMap;
use std::io::Read;
use std::mem::discriminant;
use std::ops::ControlFlow;

use porthole_base::i18n::Phrase;
use porthole_base::span::SourceId;
use porthole_model::build::Builder;
use porthole_model::build::budget::Amounts;
use porthole_model::observations::Renderer;
use porthole_read::ingest::sources::{Source, offset};
use porthole_read::ingest::unpack::Refusal;
use porthole_read::ingest::unpack::{Limits, Refused, is_shared_file, unpack};
use porthole_read::parse::kube_context::KubeContext;

use crate::Input;
use crate::preview::HEAD_LEN;
use crate::progress::Progress;
use crate::report::{SourceReport, UNREAD_REST};
use crate::selection::{Choice, Selection, Skip, is_wanted, renderer, summary};
use crate::source_report::source_report;
use crate::stop::{Stop, cancelled};
use crate::text::{Content, File, Outcome, Role, Settings, read_text};

/// This many bytes of text are kept for quoting. Other texts are read again when one of their lines is needed.
pub(super) const KEPT: usize = 64 * 1024 * 1024;

/// Decides when and on which thread texts are read. They must reach the [`Reading`] in the order in which they were submitted.
pub(super) trait Scheduler {
    /// Takes a file; `size` is its size, if known.
    fn submit(&mut self, reading: &mut Reading<'_>, file: File, content: Content<'_>, size: Option<u64>);

    /// The number of files that were submitted but have not reached the reading yet.
    fn pending(&self) -> usize {
        0
    }

    /// Waits until no file is pending.
    fn drain(&mut self, _reading: &mut Reading<'_>) {}
}

/// Reads each text at once, on the calling thread.
pub(super) struct Sequential;

impl Scheduler for Sequential {
    fn submit(&mut self, reading: &mut Reading<'_>, file: File, content: Content<'_>, _: Option<u64>) {
        reading.read(file, content);
    }
}

/// What has been read so far.
pub(super) struct Reading<'a> {
    pub settings: Settings<'a>,
    pub builder: Builder,
    pub sources: Vec<Source>,
    pub reports: Vec<SourceReport>,
    /// Why reading stopped, each with its input.
    pub notices: Vec<(usize, Phrase)>,
    /// The input from which on nothing more is read.
    pub stopped_at: Option<usize>,
    /// The remaining budget.
    pub left: Amounts,
    /// What is known about the folders. An archive shows its files only while it is read.
    pub selection: Selection,
    /// The files of folders and archives, each with whether it is from a shared file and what was done with it.
    choices: Vec<(String, bool, Choice)>,
    /// For each folder or archive: its last input, and how many files were skipped.
    skipped: BTreeMap<String, (usize, BTreeMap<Skip, usize>)>,
    /// The number of events that were only counted.
    pub folded_events: usize,
    /// How many more bytes of text may be kept.
    pub may_keep: usize,
    /// The number of the first source.
    first: u32,
    /// The context and namespace that the pastes have selected so far.
    selected: KubeContext,
}

impl<'a> Reading<'a> {
    pub(crate) fn new(settings: Settings<'a>, builder: Builder, first: u32, left: Amounts, selection: Selection) -> Self {
        let (sources, reports, notices) = (Vec::new(), Vec::new(), Vec::new());
        let (choices, skipped) = (Vec::new(), BTreeMap::new());
        Self {
            settings,
            builder,
            sources,
            reports,
            notices,
            stopped_at: None,
            left,
            selection,
            choices,
            skipped,
            folded_events: 0,
            may_keep: KEPT,
            first,
            selected: KubeContext::default(),
        }
    }

    /// Whether later files showed that an earlier one should have been skipped, or belongs to a Kustomization.
    pub(crate) fn chose_wrongly(&mut self) -> bool {
        self.selection.find_roots(&self.choices.iter().map(|(path, ..)| path.as_str()).collect());
        self.stopped_at.is_none() && self.choices.iter().any(|(path, is_shared, choice)| self.selection.choose(path, *is_shared) != *choice)
    }

    /// How to read a file; `None` to skip it. To decide, it may read the first bytes into `head`.
    fn choose(&mut self, input: usize, path: &str, is_shared: bool, content: &mut dyn Read, head: &mut Vec<u8>) -> Option<Role> {
        self.selection.learn(path);
        let choice = self.selection.choose(path, is_shared);
        self.choices.push((path.to_owned(), is_shared, choice.clone()));
        let mut beginning = content.take(HEAD_LEN as u64);
        let skip = match choice {
            Choice::Read(role) => {
                if renderer(path) == Some(Renderer::Kustomize) && beginning.read_to_end(head).is_ok() {
                    self.selection.learn_kustomization(path, head);
                }
                return Some(role);
            }
            Choice::Preview(skip) if beginning.read_to_end(head).is_err() || is_wanted(skip, path, head) => return Some(Role::Text),
            Choice::Preview(skip) | Choice::Skip(skip) => skip,
        };
        let (last_input, counts) = self.skipped.entry(path.split('/').next().unwrap_or_default().to_owned()).or_default();
        *last_input = input;
        *counts.entry(skip).or_default() += 1;
        None
    }

    /// Reads all inputs.
    pub(crate) fn run(&mut self, inputs: &[Input], progress: &Progress<'_>, scheduler: &mut dyn Scheduler) {
        for (at, input) in inputs.iter().enumerate() {
            let origin = progress.watch(input.origin.as_ref());
            let is_shared = is_shared_file(input.origin.as_ref());
            let refused = unpack(&input.name, &origin, Limits::default(), &mut |packed| {
                let id = SourceId(self.first.saturating_add(offset(self.sources.len() + scheduler.pending())));
                let is_whole_input = packed.path.len() <= input.name.len();
                let mut head = Vec::new();
                let is_chosen = is_whole_input && (input.is_named || !packed.path.contains('/'));
                let role = if is_chosen { Some(Role::Text) } else { self.choose(at, &packed.path, is_shared, packed.content, &mut head) };
                let Some(role) = role else {
                    return if progress.cancelled().is_some() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) };
                };
                let mut bytes = head.as_slice().chain(packed.content);
                let is_cut = || progress.cancelled().is_some() || is_whole_input && input.origin.is_truncated();
                let content = Content { bytes: &mut progress.count(&mut bytes), is_cut: &is_cut };
                let is_paste = self.builder.is_paste(&packed.path);
                let selected = if is_paste { self.selected.clone() } else { KubeContext::default() };
                let file = File { id, input: at, name: packed.path, role, selected };
                // A single text gains nothing from another thread, and a paste needs the end of the one before it.
                if is_paste || (is_whole_input && inputs.len() == 1) {
                    scheduler.drain(self);
                    self.read(file, content);
                } else {
                    scheduler.submit(self, file, content, packed.size);
                }
                if self.stopped_at.is_some() || progress.cancelled().is_some() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
            });
            if !refused.is_empty() || progress.cancelled().is_some() || input.origin.is_truncated() {
                scheduler.drain(self);
            }
            // Unpacking may have run ahead of the text that exhausted the budget, and a cancelled input looks damaged. In both cases
            // the refusals mean nothing.
            if self.stopped_at.is_some() {
                break;
            }
            if let Some((read, total)) = progress.cancelled() {
                self.notices.insert(0, (at, cancelled(read, total)));
                self.stopped_at = Some(at);
                break;
            }
            if input.origin.is_truncated() {
                self.note(at, &input.name, Stop::StreamSize(input.origin.size()));
            }
            self.refuse(at, refused);
        }
        scheduler.drain(self);
    }

    /// Reads the next text on this thread.
    pub(crate) fn read(&mut self, file: File, content: Content<'_>) {
        if self.stopped_at.is_none() {
            let (builder, outcome) = read_text(self.settings, file, content, self.left, self.may_keep);
            self.append(builder, outcome);
        }
    }

    /// Adds the next text, which must fit into what is left of the budget.
    pub(crate) fn append(&mut self, builder: Builder, outcome: Outcome) {
        let Outcome { mut source, report, used, stop, is_partial, folded_events, selected } = outcome;
        if self.builder.is_paste(&source.name) {
            self.selected = selected;
        }
        self.folded_events += folded_events;
        self.left = self.left.minus(used).unwrap_or(self.left);
        let had_room = self.builder.reached_log_limit().is_none();
        self.builder.append(builder);
        if let Some(limit) = self.builder.reached_log_limit().filter(|_| had_room) {
            self.note(source.input, &source.name, Stop::LogMessages(limit));
        }
        if let Some(stop) = stop {
            self.note(source.input, &source.name, stop);
        }
        if matches!(stop, Some(Stop::Budget(..))) {
            self.stopped_at = Some(source.input);
            // The reason that ended all reading comes first.
            self.notices.rotate_right(1);
        }
        // Do not report a file that was never started as empty.
        if is_partial && source.bytes == 0 {
            return;
        }
        source.text.take_if(|text| text.len() > self.may_keep);
        self.may_keep -= source.text.as_ref().map_or(0, String::len);
        self.sources.push(source);
        self.reports.push(report);
    }

    /// The folders and archives in which a document was skipped. It may hold the output that shows the fault.
    pub(crate) fn folders_with_documents(&self) -> impl Iterator<Item = &str> {
        self.skipped.iter().filter(|(_, (_, counts))| counts.contains_key(&Skip::Document)).map(|(folder, _)| folder.as_str())
    }

    /// Adds the notices as sources, after all texts, so that they do not change the numbers of those.
    pub(crate) fn add_notices(&mut self) {
        for (folder, (input, counts)) in std::mem::take(&mut self.skipped) {
            self.add_problem(input, folder + "/", summary(counts.into_iter()));
        }
        for (input, notice) in std::mem::take(&mut self.notices) {
            self.add_problem(input, UNREAD_REST.to_owned(), notice);
        }
    }

    /// Adds a notice if `stop` is a limit, and returns whether it is.
    fn note(&mut self, input: usize, name: &str, stop: Stop) -> bool {
        stop.notice(name).map(|notice| self.notices.push((input, notice))).is_some()
    }

    /// Reports what was not unpacked. The first refusal for each limit is a notice about the whole report.
    fn refuse(&mut self, input: usize, refused: Vec<Refused>) {
        let mut noted = Vec::new();
        for Refused { path, why } in refused {
            if !noted.contains(&discriminant(&why)) && self.note(input, &path, Stop::Archive(why)) {
                noted.push(discriminant(&why));
                // Damage is also a problem of the file itself.
                if !matches!(why, Refusal::Damaged(_) | Refusal::Unreadable) {
                    continue;
                }
            }
            // The reason why unpacking failed is more useful than a guess from the file's bytes.
            let mut own = self.reports.iter_mut().rev().take_while(|it| it.input == input);
            match own.find(|it| it.name == path && it.blocks.is_empty()) {
                Some(known) => known.problem = Some(why.phrase()),
                None => self.add_problem(input, path, why.phrase()),
            }
        }
    }

    fn add_problem(&mut self, input: usize, name: String, problem: Phrase) {
        let source = Source { name, input, problem: Some(problem), ..Source::default() };
        self.reports.push(source_report(&source, Vec::new()));
        self.sources.push(source);
    }
}
