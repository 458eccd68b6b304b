//! One typed method for each request. `WorkerState` documents the results.

use porthole_base::i18n::{Lang, Phrase};
use porthole_explain::connection::Connection;
use porthole_explain::explanation::Explanation;
use porthole_explain::incident::Group;
use porthole_explain::journey::{Journey, Subject};
use porthole_explain::whatif::Course;
use porthole_explain::whatif::failure::Failure;
use porthole_layout::diagram::DiagramRequest;
use porthole_layout::request::LayoutRequest;
use porthole_layout::scene::Scene;
use porthole_layout::table::{Rows, RowsRequest};
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_redact::hit::Tally;
use porthole_teach::drill::exercise::Reply;
use porthole_teach::drill::sheet::{Made, Opened};
use porthole_teach::lesson::{Question, Step};
use wasm_bindgen::JsValue;

use crate::ui::lesson::excerpts::Excerpt;
use crate::ui::logs::reader::{Page, PageRequest};
use crate::ui::route::part_word;
use crate::ui::worker::client::{Body, Client, invalid_response};
use crate::ui::worker::fault::Fault;
use crate::ui::worker::further_input::{Examined, Screen};
use crate::ui::worker::protocol::{AnalysisOptions, Request, Response};
use crate::ui::worker::report_summary::ReportSummary;
use crate::ui::worker::sharing::{DrillOrder, Review, SharedPicture, Sharing, SharingRequest, TextForm};

/// The content of a response of the given variant. Any other variant is an error.
macro_rules! content {
    ($variant:ident, $response:expr) => {
        match $response {
            Response::$variant(content) => Ok(content),
            _ => Err(invalid_response()),
        }
    };
}

impl Client {
    /// Removes all inputs from the worker.
    pub(crate) async fn reset(&self) -> Result<(), Fault> {
        self.inner.borrow_mut().clear_inputs();
        self.call(Request::Reset).await.map(drop)
    }

    /// Sends one input. Bytes are transferred rather than copied; for a file, only the handle is sent.
    pub(crate) async fn add(&self, name: &str, body: Body, command: Option<&str>) -> Result<(), Fault> {
        let name = name.to_owned();
        let request = match command {
            Some(command) => Request::AddOutput { name, command: command.to_owned() },
            None => Request::Add { name },
        };
        self.exchange(request, Some(body)).await.map(drop)
    }

    /// Looks at an input without adding it.
    pub(crate) async fn examine(&self, name: &str, body: Body, screen: Screen) -> Result<Examined, Fault> {
        content!(Examined, self.call_with(Request::Examine { name: name.to_owned(), screen }, Some(body)).await?)
    }

    /// Starts a comparison: later inputs form the second side.
    pub(crate) async fn aside(&self) -> Result<(), Fault> {
        // Mark the set as incomplete, so that an interrupted upload restarts.
        self.inner.borrow_mut().compared_inputs = vec![u32::MAX];
        self.call(Request::StartComparison).await.map(drop)
    }

    /// Analyses the inputs and lays out the first scene.
    pub(crate) async fn analyze(&self, options: &AnalysisOptions) -> Result<(ReportSummary<'static>, Scene), Fault> {
        content!(Analysis, self.call(Request::Analyze(options.clone())).await?)
    }

    /// Fetches the scene of a view.
    pub(crate) async fn scene(&self, request: &LayoutRequest) -> Result<Scene, Fault> {
        content!(Scene, self.call(Request::Scene(request.clone())).await?)
    }

    /// Fetches the architecture diagram, laid out for the requested size.
    pub(crate) async fn diagram(&self, request: &DiagramRequest) -> Result<Scene, Fault> {
        content!(Scene, self.call(Request::Diagram(request.clone())).await?)
    }

    /// Fetches the headline and the diagram of a text, without changing the worker's inputs.
    pub(crate) async fn sample(&self, text: &str, request: &DiagramRequest) -> Result<(Phrase, Scene), Fault> {
        content!(Sample, self.call(Request::Sample { text: text.to_owned(), request: request.clone() }).await?)
    }

    /// Checks whether a pod or workload can connect to `to`.
    pub(crate) async fn reach(&self, from: &str, to: &str) -> Result<Connection, Fault> {
        content!(Connection, self.call(Request::Reach { from: from.to_owned(), to: to.to_owned() }).await?)
    }

    pub(crate) async fn log_page(&self, request: PageRequest) -> Result<Page, Fault> {
        content!(Log, self.call(Request::Log(request)).await?)
    }

    pub(crate) async fn journey(&self, subject: Subject, failures: Vec<Failure>) -> Result<Journey, Fault> {
        content!(Journey, self.call(Request::Journey(subject, failures)).await?)
    }

    /// Searches for objects.
    pub(crate) async fn find(&self, query: &str) -> Result<Vec<ObjectRef>, Fault> {
        content!(Objects, self.call(Request::Find { query: query.to_owned() }).await?)
    }

    /// Fetches rows of the table.
    pub(crate) async fn rows(&self, request: &RowsRequest) -> Result<Rows, Fault> {
        content!(Rows, self.call(Request::Rows(request.clone())).await?)
    }

    /// Fetches the explanation of a part.
    pub(crate) async fn explain(&self, part: &PartId) -> Result<Explanation, Fault> {
        content!(Explanation, self.call(Request::Explain { part: part_word(part) }).await?)
    }

    /// Fetches the fault view of the incident with this index.
    pub(crate) async fn fault(&self, incident: usize) -> Result<Vec<Group>, Fault> {
        content!(Fault, self.call(Request::Fault { incident }).await?)
    }

    /// Simulates failures.
    pub(crate) async fn course(&self, failures: &[Failure]) -> Result<Course, Fault> {
        content!(Course, self.call(Request::Course(failures.to_vec())).await?)
    }

    /// Fetches the steps of the guided lesson.
    pub(crate) async fn steps(&self) -> Result<Vec<Step>, Fault> {
        content!(Steps, self.call(Request::Steps).await?)
    }

    /// Fetches a set of questions about the cluster.
    pub(crate) async fn lesson(&self, set: u32) -> Result<Vec<Question>, Fault> {
        content!(Questions, self.call(Request::Lesson { set }).await?)
    }

    /// Fetches the output that each question is about.
    pub(crate) async fn excerpts(&self, questions: Vec<Question>) -> Result<Vec<Vec<Excerpt>>, Fault> {
        content!(Excerpts, self.call(Request::Excerpts(questions)).await?)
    }

    /// Fetches the number of secrets in each text.
    pub(crate) async fn secrets(&self) -> Result<Vec<Vec<Tally>>, Fault> {
        content!(Secrets, self.call(Request::Secrets).await?)
    }

    /// Fetches lines `from..to` of a source.
    pub(crate) async fn lines(&self, source: u32, from: u32, to: u32) -> Result<Vec<String>, Fault> {
        content!(Lines, self.call(Request::Lines { source, from, to }).await?)
    }

    /// Fetches the input with this index in the form that may be stored: a `Uint8Array`, or `undefined` if it is too large. `beside`
    /// selects the second side of a comparison.
    pub(crate) async fn storable(&self, input: u32, beside: bool) -> Result<JsValue, Fault> {
        let buffers = self.exchange(Request::Storable { input: input as usize, beside }, None).await?;
        Ok(buffers.get(1))
    }

    /// Opens a drill.
    pub(crate) async fn drill(&self, payload: &str) -> Result<Opened, Fault> {
        content!(OpenedDrill, self.call(Request::OpenDrill { payload: payload.to_owned() }).await?)
    }

    /// Runs a command in a drill.
    pub(crate) async fn drill_ask(&self, payload: &str, command: &str) -> Result<Reply, Fault> {
        let request = Request::RunDrillCommand { payload: payload.to_owned(), command: command.to_owned() };
        content!(DrillReply, self.call(request).await?)
    }

    /// Fetches completions for the last word of a command.
    pub(crate) async fn drill_complete(&self, payload: &str, command: &str) -> Result<Vec<String>, Fault> {
        let request = Request::CompleteDrillCommand { payload: payload.to_owned(), command: command.to_owned() };
        content!(Completions, self.call(request).await?)
    }

    /// Fetches the whole report as JSON.
    pub(crate) async fn json(&self, lang: Lang) -> Result<String, Fault> {
        content!(Text, self.call_masked(Request::Json { lang }).await?)
    }

    /// Fetches the number of occurrences of each mask.
    pub(crate) async fn mask_counts(&self) -> Result<Vec<usize>, Fault> {
        content!(MaskCounts, self.call_masked(Request::MaskCounts).await?)
    }

    /// Fetches the quotes and the link of a share.
    pub(crate) async fn review(&self, sharing: Sharing) -> Result<Review, Fault> {
        content!(Review, self.call_masked(Request::Sharing(SharingRequest::Review(sharing))).await?)
    }

    pub(crate) async fn picture(&self, request: SharingRequest) -> Result<SharedPicture, Fault> {
        content!(Picture, self.call_masked(Request::Sharing(request)).await?).map(|picture| *picture)
    }

    pub(crate) async fn shared_text(&self, sharing: Sharing, form: TextForm, lang: Lang) -> Result<String, Fault> {
        content!(Text, self.call_masked(Request::Sharing(SharingRequest::Text { sharing, form, is_chinese: lang == Lang::Zh })).await?)
    }

    /// Adds the headline that a link's page shows while it loads.
    pub(crate) async fn with_headline(&self, link: &str, lang: Lang) -> Result<String, Fault> {
        content!(
            Text,
            self.call(Request::Sharing(SharingRequest::WithHeadline { link: link.to_owned(), is_chinese: lang == Lang::Zh })).await?
        )
    }

    /// Creates a drill from the inputs.
    pub(crate) async fn make_drill(&self, order: &DrillOrder) -> Result<Made, Fault> {
        content!(MadeDrill, self.call_masked(Request::Sharing(SharingRequest::Drill(order.clone()))).await?)
    }

    /// For requests whose result leaves the page. The masks are sent each time, because the worker may have been restarted.
    async fn call_masked(&self, request: Request) -> Result<Response<'static>, Fault> {
        let masks = self.masks().texts().to_vec();
        self.call(Request::SetMasks(masks)).await?;
        self.call(request).await
    }
}
