//! The messages between the page and its worker, encoded with postcard. Both sides run the same build, so the format has no version.
//!
//! Inputs and storable texts can be very large. They travel next to the encoded message, so that the browser can transfer them instead of
//! copying them; `packaging/boot/worker.js` describes the envelope.

use porthole_base::i18n::{Lang, Phrase};
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_explain::connection::Connection;
use porthole_explain::explanation::Explanation;
use porthole_explain::incident::Group;
use porthole_explain::whatif::Course;
use porthole_explain::whatif::failure::Failure;
use porthole_layout::diagram::DiagramRequest;
use porthole_layout::request::LayoutRequest;
use porthole_layout::scene::Scene;
use porthole_layout::table::{Rows, RowsRequest};
use porthole_model::object_ref::ObjectRef;
use porthole_read::parse::correction::Correction;
use porthole_redact::hit::Tally;
use porthole_teach::drill::exercise::Reply;
use porthole_teach::drill::sheet::{Made, Opened};
use porthole_teach::lesson::{Question, Step};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::ui::lesson::excerpts::Excerpt;
use crate::ui::worker::further_input::{Examined, Screen};
use crate::ui::worker::report_summary::ReportSummary;
use crate::ui::worker::sharing::{Review, SharedPicture, SharingRequest};

/// A message from the page to the worker. Most variants call the method of the same name on `WorkerState`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Removes all inputs.
    Reset,
    /// Adds the input that is attached to the message.
    Add {
        name: String,
    },
    /// The same, below the command that has printed it.
    AddOutput {
        name: String,
        command: String,
    },
    /// Looks at the attached input without adding it.
    Examine {
        name: String,
        screen: Screen,
    },
    /// Starts a comparison: later inputs form the second side.
    StartComparison,
    Analyze(AnalysisOptions),
    Scene(LayoutRequest),
    Diagram(DiagramRequest),
    /// Analyses a text on its own, without changing the worker's inputs.
    Sample {
        text: String,
        request: DiagramRequest,
    },
    Reach {
        from: String,
        to: String,
    },
    Find {
        query: String,
    },
    Rows(RowsRequest),
    /// `part` is written as in the page's URL.
    Explain {
        part: String,
    },
    Fault {
        incident: usize,
    },
    Course(Vec<Failure>),
    Steps,
    Lesson {
        set: u32,
    },
    Excerpts(Vec<Question>),
    Secrets,
    Lines {
        source: u32,
        from: u32,
        to: u32,
    },
    /// The text is attached to the response, unless it is too large to store.
    Storable {
        input: usize,
        beside: bool,
    },
    SetMasks(Vec<String>),
    MaskCounts,
    Json {
        #[serde(with = "LangDef")]
        lang: Lang,
    },
    /// Every drill request carries the drill's payload, so that a restarted worker can continue it.
    OpenDrill {
        payload: String,
    },
    RunDrillCommand {
        payload: String,
        command: String,
    },
    CompleteDrillCommand {
        payload: String,
        command: String,
    },
    Sharing(SharingRequest),
    Log(crate::ui::logs::reader::PageRequest),
    Journey(porthole_explain::journey::Subject, Vec<Failure>),
}

/// The worker's answer to one [`Request`]. It borrows from the report when it is encoded, and owns its data when it is decoded.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Response<'a> {
    /// The request has no result.
    Done,
    /// The request needs a report, but the worker has none, for example because it was restarted.
    NoReport,
    Analysis((ReportSummary<'a>, Scene)),
    Examined(Examined),
    Scene(Scene),
    /// The headline and the diagram.
    Sample((Phrase, Scene)),
    Connection(Connection),
    Objects(Vec<ObjectRef>),
    Rows(Rows),
    Explanation(Explanation),
    Fault(Vec<Group>),
    Course(Course),
    Steps(Vec<Step>),
    Questions(Vec<Question>),
    Excerpts(Vec<Vec<Excerpt>>),
    Secrets(Vec<Vec<Tally>>),
    Lines(Vec<String>),
    MaskCounts(Vec<usize>),
    Text(String),
    Review(Review),
    MadeDrill(Made),
    OpenedDrill(Opened),
    DrillReply(Reply),
    Completions(Vec<String>),
    Log(crate::ui::logs::reader::Page),
    Journey(porthole_explain::journey::Journey),
    Picture(Box<SharedPicture>),
}

/// The user's settings for an analysis.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnalysisOptions {
    /// The user's corrections of how blocks were recognised.
    pub corrections: Vec<Correction>,
    /// The findings that the user has dismissed.
    pub dismissals: Vec<Dismissal>,
    /// Index of the cluster to show, if the inputs contain several.
    pub cluster: usize,
    /// In a comparison, whether to show the older side.
    pub older: bool,
    /// In a comparison, whether the first side is the newer one. Only used if the texts do not show their order.
    pub turned: bool,
    /// Whether the window is as narrow as a phone's.
    pub narrow: bool,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Lang")]
enum LangDef {
    En,
    Zh,
}

/// The result of encoding, decoding or answering a message. Only a fault in Porthole gives an error.
pub type Coded<T> = Result<T, Box<dyn std::error::Error>>;

/// Encodes a message.
pub fn encode<T: Serialize>(message: &T) -> Coded<Vec<u8>> {
    Ok(postcard::to_vec(message)?)
}

/// Decodes a message. Trailing bytes are an error.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Coded<T> {
    Ok(postcard::from_bytes_exact(bytes).map_err(|error| format!("a message cannot be decoded: {error:?}"))?)
}
