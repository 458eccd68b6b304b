//! Answers the page's requests. It needs no browser, so tests can call it directly.

use porthole_read::ingest::origin::Origin;
use porthole_redact::masks::Masks;
use porthole_teach::drill::player::Player;
use porthole_teach::lesson::journeys::journey;

use crate::ui::worker::protocol::{Coded, Request, Response, decode, encode};
use crate::ui::worker::state::{WorkerState, sample};

/// Everything that the worker keeps between requests.
#[derive(Default)]
pub struct Handler {
    pub(crate) state: WorkerState,
    pub(crate) player: Player,
}

/// What the worker sends back to the page.
#[derive(Debug)]
pub struct Answer {
    /// An encoded [`Response`].
    pub response: Vec<u8>,
    /// The text for [`Request::Storable`].
    pub attachment: Option<Vec<u8>>,
}

impl Handler {
    pub fn new(state: WorkerState) -> Self {
        Self { state, player: Player::default() }
    }

    /// Answers an encoded [`Request`]. Fails if the bytes are invalid, or if a request about an input comes without it.
    pub fn handle(&mut self, request: &[u8], input: Option<Box<dyn Origin>>) -> Coded<Answer> {
        let Self { state, player } = self;
        let mut attachment = None;
        let attached = || input.ok_or("the request came without its input");
        let response = match decode::<Request>(request)? {
            Request::Reset => {
                state.clear();
                Some(Response::Done)
            }
            Request::Add { name } => {
                state.add(&name, attached()?);
                Some(Response::Done)
            }
            Request::AddOutput { name, command } => {
                state.add_output(&name, attached()?, &command);
                Some(Response::Done)
            }
            Request::Examine { name, screen } => state.examine(&name, attached()?, &screen).map(Response::Examined),
            Request::StartComparison => {
                state.aside();
                Some(Response::Done)
            }
            Request::Analyze(options) => Some(Response::Analysis(state.analyze(options))),
            Request::Scene(request) => return Ok(Answer { response: state.scene_response(&request)?, attachment }),
            Request::Diagram(request) => state.diagram(&request).map(Response::Scene),
            Request::Sample { text, request } => Some(Response::Sample(sample(&text, &request))),
            Request::Reach { from, to } => state.reach(&from, &to).map(Response::Connection),
            Request::Find { query } => state.find(&query).map(Response::Objects),
            Request::Rows(request) => state.rows(&request).map(Response::Rows),
            Request::Explain { part } => state.explain(&part).map(Response::Explanation),
            Request::Fault { incident } => state.fault(incident).map(Response::Fault),
            Request::Course(failures) => state.course(&failures).map(Response::Course),
            Request::Steps => state.steps().map(Response::Steps),
            Request::Lesson { set } => state.lesson(set).map(Response::Questions),
            Request::Excerpts(questions) => state.excerpts(&questions).map(Response::Excerpts),
            Request::Secrets => Some(Response::Secrets(state.secrets())),
            Request::Lines { source, from, to } => Some(Response::Lines(state.lines(source, from, to))),
            Request::Storable { input, beside } => {
                attachment = state.storable(input, beside);
                Some(Response::Done)
            }
            Request::SetMasks(texts) => {
                let mut masks = Masks::default();
                for text in &texts {
                    masks.add(text);
                }
                state.set_masks(masks);
                Some(Response::Done)
            }
            Request::MaskCounts => Some(Response::MaskCounts(state.mask_counts())),
            Request::Json { lang } => state.json(lang).map(Response::Text),
            Request::Sharing(request) => state.answer_sharing(&request),
            Request::Log(request) => state.log_page(&request).map(Response::Log),
            Request::Journey(subject, failures) => {
                state.report.as_ref().map(|report| Response::Journey(journey(report, subject, &failures)))
            }
            Request::OpenDrill { payload } => Some(Response::OpenedDrill(player.open(&payload))),
            Request::RunDrillCommand { payload, command } => Some(Response::DrillReply(player.ask(&payload, &command))),
            Request::CompleteDrillCommand { payload, command } => Some(Response::Completions(player.complete(&payload, &command))),
        };
        Ok(Answer { response: encode(&response.unwrap_or(Response::NoReport))?, attachment })
    }
}
