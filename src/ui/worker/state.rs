//! The worker's inputs, the report on them, and the queries on that report. Queries return `None` while there is no report.

use std::borrow::Cow;
use std::cell::{OnceCell, RefCell};
use std::ops::ControlFlow;

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::visible::reveal_for_page;
use porthole_explain::compare::follow_up::Conversation;
use porthole_explain::connection::{Connection, connection};
use porthole_explain::explanation::Explanation;
use porthole_explain::find::find;
use porthole_explain::incident::{self as fault, Group};
use porthole_explain::panel::explain;
use porthole_explain::whatif::failure::Failure;
use porthole_explain::whatif::{self, Course};
use porthole_export::json::json;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_layout::request::LayoutRequest;
use porthole_layout::scene::Scene;
use porthole_layout::table::{Rows, RowsRequest, TableData};
use porthole_model::object_ref::ObjectRef;
use porthole_model::object_ref::is_placeholder;
use porthole_read::ingest::origin::Origin;
use porthole_redact::hit::Tally;
use porthole_redact::masks::Masks;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::cover::CoverDraft;
use porthole_share::outgoing::contents::Contents;
use porthole_teach::lesson::{Question, Step, questions, steps};

use crate::ui::lesson::excerpts::{Excerpt, excerpts};
use crate::ui::logs::reader::{Page, PageRequest, Reader};
use crate::ui::route::parse_part;
use crate::ui::worker::comparison::OtherSide;
use crate::ui::worker::further_input::{Examined, Screen, examine};
use crate::ui::worker::masked::MaskedCopy;
use crate::ui::worker::pictures::Pictures;
use crate::ui::worker::prepared::Prepared;
use crate::ui::worker::protocol;
use crate::ui::worker::report_summary::ReportSummary;
use crate::ui::worker::storable::storable;

/// Longer lines are truncated for display, because a whole JSON file can be one line.
const MAX_LINE_CHARS: usize = 4_000;

/// The inputs of the page and the report on them.
#[derive(Default)]
pub struct WorkerState {
    session: Session,
    pub(super) report: Option<Report>,
    /// The options of the last analysis.
    pub(super) last_options: protocol::AnalysisOptions,
    conversation: Conversation,
    table: TableData,
    /// The second side of a comparison.
    other_side: Option<OtherSide>,
    /// Whether new inputs go to the second side.
    adds_to_other_side: bool,
    pub(super) prepared: RefCell<Option<Prepared>>,
    /// The text that the user has chosen to mask in everything that is shared.
    pub(super) masks: Masks,
    /// The inputs with these masks applied, made when they are first shared.
    masked: OnceCell<MaskedCopy>,
    pictures: RefCell<Pictures>,
    /// The open log.
    log: Option<Reader>,
    /// Receives the bytes read and the total size.
    on_progress: Option<fn(u64, u64) -> ControlFlow<()>>,
}

impl WorkerState {
    /// Creates a state that adds its inputs to `session`.
    pub fn new(session: Session) -> Self {
        Self { session, ..Self::default() }
    }

    /// Reports the progress of every read, including that of a text to compare with.
    #[must_use]
    pub fn with_progress(mut self, report: fn(u64, u64) -> ControlFlow<()>) -> Self {
        self.session.on_progress(Box::new(report));
        Self { on_progress: Some(report), ..self }
    }

    /// Removes all inputs and the report.
    pub fn clear(&mut self) {
        self.session.clear();
        self.report = None;
        self.pictures.take();
        self.forget_shared();
        self.other_side = None;
        self.adds_to_other_side = false;
    }

    /// Starts a comparison: later inputs form the second side, replacing any earlier one. If none follow, the comparison ends.
    pub fn aside(&mut self) {
        self.show_first_side();
        self.other_side = None;
        self.adds_to_other_side = true;
    }

    /// Swaps the reports back if the second side is shown, so that `self.report` is about the first side.
    fn show_first_side(&mut self) {
        self.pictures.take();
        if let Some(other) = self.other_side.as_mut()
            && std::mem::take(&mut other.shown)
        {
            std::mem::swap(&mut self.report, &mut other.report);
        }
    }

    /// Adds an input.
    pub fn add(&mut self, name: &str, origin: Box<dyn Origin>) {
        if self.adds_to_other_side {
            let other = self.other_side.get_or_insert_with(|| OtherSide::new(self.session.another()));
            if let Some(report) = self.on_progress {
                other.session.on_progress(Box::new(report));
            }
            return other.session.add_origin(name, origin);
        }
        self.report = None;
        self.session.add_origin(name, origin);
    }

    /// Adds an input below the command that has printed it, as a terminal shows it. A placeholder would be read as a name, so a command
    /// with one is left out.
    pub fn add_output(&mut self, name: &str, origin: Box<dyn Origin>, command: &str) {
        if command.split([' ', '=', '/', ':', ';']).any(is_placeholder) {
            return self.add(name, origin);
        }
        self.report = None;
        self.session.add_output(name, origin, command);
    }

    /// Examines a further input without adding it. `None` before the first analysis.
    pub fn examine(&self, name: &str, origin: Box<dyn Origin>, screen: &Screen) -> Option<Examined> {
        Some(examine(&self.session, self.report.as_ref()?, name, origin, screen))
    }

    /// Returns the summary and the first scene. The previous report is reused unless the inputs or the corrections have changed.
    pub fn analyze(&mut self, options: protocol::AnalysisOptions) -> (ReportSummary<'_>, Scene) {
        self.show_first_side();
        self.forget_shared();
        self.session.dismiss(options.dismissals.clone());
        let is_reusable = self.last_options.corrections == options.corrections;
        let report = match self.report.take().filter(|_| is_reusable) {
            Some(mut report) => {
                if self.last_options.dismissals != options.dismissals {
                    self.session.judge(&mut report);
                }
                report
            }
            None => {
                self.session.correct(options.corrections.clone());
                self.session.follow();
                let report = self.session.analyze();
                self.conversation.add_report(self.session.texts(), &report);
                report
            }
        };
        self.log.take();
        self.table.close();
        let report = match &mut self.other_side {
            Some(other) => other.compare(report, &options, &self.last_options),
            None => report,
        };
        let report = self.report.insert(report);
        report.select_cluster(options.cluster);
        let request = LayoutRequest { narrow: options.narrow, ..LayoutRequest::default() };
        self.last_options = options;
        let mut report_summary = ReportSummary::new(report);
        match &self.other_side {
            Some(other) => other.add_to_summary(&mut report_summary),
            None => report_summary.rounds = Cow::Borrowed(self.conversation.rounds()),
        }
        (report_summary, self.pictures.get_mut().scene(report, &request))
    }

    /// [`Self::scene`] as an encoded response. The last one of each view is cached.
    pub(super) fn scene_response(&mut self, request: &LayoutRequest) -> protocol::Coded<Vec<u8>> {
        match &self.report {
            Some(report) => self.pictures.get_mut().scene_response(report, request),
            None => protocol::encode(&protocol::Response::NoReport),
        }
    }

    /// The architecture diagram, laid out for the requested size.
    pub fn diagram(&self, request: &DiagramRequest) -> Option<Scene> {
        self.report.as_ref().map(|report| self.pictures.borrow_mut().diagram(report, request))
    }

    /// Whether a pod or workload can connect to `to`.
    pub fn reach(&self, from: &str, to: &str) -> Option<Connection> {
        self.report.as_ref().map(|report| connection(&report.cluster, from, to))
    }

    /// The objects that match a search query.
    pub fn find(&self, query: &str) -> Option<Vec<ObjectRef>> {
        self.report.as_ref().map(|report| find(report, query))
    }

    /// Rows of the table.
    pub fn rows(&mut self, request: &RowsRequest) -> Option<Rows> {
        self.report.as_ref().map(|report| self.table.page(report, request))
    }

    /// Explains a part, given as in the page's URL. Also `None` if `part` does not parse.
    pub fn explain(&self, part: &str) -> Option<Explanation> {
        Some(explain(self.report.as_ref()?, &parse_part(part)?))
    }

    /// The fault view of the incident with this index.
    pub fn fault(&self, incident: usize) -> Option<Vec<Group>> {
        self.report.as_ref().map(|report| fault::picture(report, incident))
    }

    /// The simulated consequences of some failures.
    pub fn course(&self, failures: &[Failure]) -> Option<Course> {
        self.report.as_ref().map(|report| whatif::course(&report.cluster, failures))
    }

    /// The steps of the guided lesson about the cluster.
    pub fn steps(&self) -> Option<Vec<Step>> {
        self.report.as_ref().map(steps)
    }

    /// A set of questions about the cluster.
    pub fn lesson(&self, set: u32) -> Option<Vec<Question>> {
        self.report.as_ref().map(|it| questions(it, set))
    }

    /// The output that each question is about.
    pub(crate) fn excerpts(&self, questions: &[Question]) -> Option<Vec<Vec<Excerpt>>> {
        self.report.as_ref().map(|report| questions.iter().map(|question| excerpts(report, question)).collect())
    }

    /// Sets the text to mask in links, files, summaries, reports and drills.
    pub fn set_masks(&mut self, masks: Masks) {
        if masks != self.masks {
            self.masks = masks;
            self.forget_shared();
        }
    }

    fn forget_shared(&mut self) {
        self.masked.take();
        self.prepared.take();
    }

    /// The number of occurrences of each mask in the inputs.
    pub fn mask_counts(&self) -> Vec<usize> {
        self.masked().map_or_default(|it| it.counts.clone())
    }

    /// The masked copy of the inputs that are shown; `None` if there are no masks or no report.
    fn masked(&self) -> Option<&MaskedCopy> {
        let report = self.report.as_ref().filter(|_| !self.masks.is_empty())?;
        Some(self.masked.get_or_init(|| MaskedCopy::new(self.shown_session(), report, &self.masks)))
    }

    /// The session and the report that everything shared is made from.
    pub(super) fn shared(&self) -> Option<(&Session, &Report)> {
        self.masked().map(|it| (&it.session, &it.report)).or(self.report.as_ref().map(|it| (self.shown_session(), it)))
    }

    /// The side of a comparison that the page does not show.
    pub(super) fn hidden_side(&self) -> Option<(&Session, &Report)> {
        let other = self.other_side.as_ref()?;
        Some((if other.shown { &self.session } else { &other.session }, other.report.as_ref().filter(|report| report.understood())?))
    }

    pub(super) fn shows_second_side(&self) -> bool {
        self.other_side.as_ref().is_some_and(|other| other.shown)
    }

    pub(super) fn shown_session(&self) -> &Session {
        self.other_side.as_ref().filter(|it| it.shown).map_or(&self.session, |it| &it.session)
    }

    /// The sender's choices as those for the report that is shared. Masks can change its names and its order.
    pub(super) fn shared_contents(&self, contents: &Contents) -> Contents {
        self.masked()
            .zip(self.report.as_ref())
            .map_or_else(|| contents.clone(), |(copy, original)| copy.contents(original, contents, &self.masks))
    }

    pub(super) fn shared_cover(&self, draft: &CoverDraft) -> CoverDraft {
        self.masked().zip(self.report.as_ref()).map_or_else(|| draft.clone(), |(copy, original)| copy.cover(original, draft, &self.masks))
    }

    /// The whole report with whole lines, for the user's own programs.
    pub fn json(&self, lang: Lang) -> Option<String> {
        let (session, report) = self.shared()?;
        serde_json::to_string_pretty(&json(report, lang, &|span| session.line_text(span).into())).ok()
    }

    /// The number of secrets in each text, by kind.
    pub fn secrets(&self) -> Vec<Vec<Tally>> {
        self.session.tallies()
    }

    /// An input in the form that may be stored; `None` if it is too large. `beside` selects the second side of a comparison.
    pub fn storable(&self, input: usize, beside: bool) -> Option<Vec<u8>> {
        let session = if beside { &self.other_side.as_ref()?.session } else { &self.session };
        storable(session, input)
    }

    /// Lines `from..to` of a source, 1-based, with invisible characters made visible.
    pub fn lines(&self, source: u32, from: u32, to: u32) -> Vec<String> {
        self.session_of(source).lines(source, from, to).into_iter().map(truncate_for_display).collect()
    }

    pub(super) fn log_page(&mut self, request: &PageRequest) -> Option<Page> {
        let cluster = &self.report.as_ref()?.cluster;
        let mut reader =
            self.log.take().filter(|reader| reader.answers(&request.query)).unwrap_or_else(|| Reader::new(cluster, &request.query));
        let page = reader.page(request, &|source, from, to| self.session_of(source).lines(source, from, to));
        self.log = Some(reader);
        Some(page)
    }

    /// The session that a source belongs to.
    fn session_of(&self, source: u32) -> &Session {
        self.other_side.as_ref().filter(|it| it.contains_source(source)).map_or(&self.session, |it| &it.session)
    }
}

/// The headline and the diagram of a text that is analysed on its own, apart from the user's inputs.
pub fn sample(text: &str, request: &DiagramRequest) -> (Phrase, Scene) {
    let mut session = Session::default();
    session.add("sample", text.as_bytes().to_vec());
    let report = session.analyze();
    let diagnosis = &report.diagnosis;
    let headline = diagnosis.incidents.first().map_or_else(|| diagnosis.headline().title, |it| it.headline.clone());
    (headline, draw(&report, request))
}

fn truncate_for_display(mut line: String) -> String {
    if let Some((at, _)) = line.char_indices().nth(MAX_LINE_CHARS) {
        line.truncate(at);
        line.push('…');
    }
    reveal_for_page(&line)
}
