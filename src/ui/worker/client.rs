//! The page's side of the worker: posts `[id, function, ...arguments]`, gets `[id, result]` or `[id, null, {message, panic}]`.

mod reading;
mod sharing;

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{ErrorEvent, File, MessageEvent, Worker};
use yew::Callback;

use gloo_events::EventListener;

use crate::base::i18n::Phrase;
use crate::explain::connection::Connection;
use crate::explain::explanation::Explanation;
use crate::explain::incident::Group;
use crate::layout::diagram::DiagramRequest;
use crate::layout::request::LayoutRequest;
use crate::layout::scene::Scene;
use crate::layout::table::{Rows, RowsRequest};
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::redact::hit::Tally;
use crate::redact::masks::Masks;
use crate::teach::drill::exercise::Reply;
use crate::teach::drill::sheet::Opened;
use crate::teach::lesson::{Question, Step};
use crate::ui::route::part_word;
use crate::ui::worker::fault::{Fault, FaultKind};
use crate::ui::worker::report_summary::ReportSummary;
use crate::ui::worker::state::AnalysisOptions;
use crate::whatif::Course;
use crate::whatif::failure::Failure;
use crate::wire;
use crate::wire::Wire;

#[wasm_bindgen]
extern "C" {
    /// Given by the boot script: a worker with this very module.
    #[wasm_bindgen(js_namespace = porthole, js_name = spawnWorker)]
    fn spawn_worker() -> Worker;
}

/// What is handed to the worker.
pub enum Body {
    /// A text's bytes.
    Bytes(Uint8Array),
    /// A file of the browser.
    File(File),
}

/// A handle to the worker; clones share it. The worker starts with the first call.
#[derive(Clone, Default)]
pub struct Client {
    inner: Rc<RefCell<Inner>>,
}

#[derive(Default)]
struct Inner {
    running: Option<Running>,
    next_id: u32,
    /// Counts the workers, so that a call that failed with one does not stop its successor.
    workers: u32,
    pending: Vec<Pending>,
    /// The inputs that the running worker has.
    holds: Option<Vec<u32>>,
    /// Those that it compares them with.
    beside: Vec<u32>,
    /// The text to mask in everything that is shared. It is kept outside the page's state, so it is never stored.
    masks: Masks,
    on_progress: Option<Callback<(u64, u64)>>,
    /// The run whose result the worker has rebuilt after a later run was cancelled.
    restored: Option<u32>,
}

impl Inner {
    /// The worker has no inputs any more.
    fn forget(&mut self) {
        self.holds = None;
        self.restored = None;
        self.beside.clear();
    }
}

struct Running {
    worker: Worker,
    _listeners: [EventListener; 2],
}

struct Pending {
    id: u32,
    resolve: Function,
    reject: Function,
}

impl PartialEq for Client {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.inner, &other.inner)
    }
}

impl Client {
    /// Whether the running worker has exactly these inputs.
    pub fn has_inputs(&self, inputs: &[u32]) -> bool {
        self.inner.borrow().holds.as_deref() == Some(inputs)
    }

    /// Notes that the running worker has exactly these inputs.
    pub fn note_inputs(&self, inputs: Vec<u32>) {
        self.inner.borrow_mut().holds = Some(inputs);
    }

    /// Whether the running worker compares its inputs with exactly these.
    pub fn compares(&self, beside: &[u32]) -> bool {
        self.inner.borrow().beside == beside
    }

    /// Notes that the running worker compares its inputs with exactly these.
    pub fn has_beside(&self, beside: Vec<u32>) {
        self.inner.borrow_mut().beside = beside;
    }

    /// Has the inputs that are added from now on compared with those before.
    pub async fn aside(&self) -> Result<(), Fault> {
        // Half of them are none: who stops here begins anew.
        self.inner.borrow_mut().beside = vec![u32::MAX];
        self.call("worker_aside", &[], None).await.map(drop)
    }

    /// Forgets every input in the worker.
    pub async fn reset(&self) -> Result<(), Fault> {
        self.inner.borrow_mut().forget();
        self.call("worker_reset", &[], None).await.map(drop)
    }

    /// Hands one input over. Bytes move, they are not copied; of a file only the handle goes.
    pub async fn add(&self, name: &str, body: Body) -> Result<(), Fault> {
        match body {
            Body::Bytes(bytes) => {
                let buffer = bytes.buffer();
                self.call("worker_add", &[name.into(), bytes.into()], Some(buffer.into())).await.map(drop)
            }
            Body::File(file) => self.call("worker_add_file", &[name.into(), file.into()], None).await.map(drop),
        }
    }

    /// Has everything read and laid out.
    pub async fn analyze(&self, wish: &AnalysisOptions) -> Result<(ReportSummary<'static>, Scene), Fault> {
        let wish = Uint8Array::from(wire::encode(wish).as_slice());
        read(&self.ask("worker_analyze", &[wish.into()]).await?)
    }

    /// Has another picture drawn.
    pub async fn scene(&self, request: &LayoutRequest) -> Result<Scene, Fault> {
        let request = Uint8Array::from(wire::encode(request).as_slice());
        read::<Option<_>>(&self.ask("worker_scene", &[request.into()]).await?)?.ok_or_else(lost)
    }

    /// Has a picture laid out ahead of time.
    pub(crate) async fn prepare_scene(&self, request: &LayoutRequest) -> Result<(), Fault> {
        let request = Uint8Array::from(wire::encode(request).as_slice());
        self.call("worker_prepare_scene", &[request.into()], None).await.map(drop)
    }

    /// Fetches the architecture, laid out for a room.
    pub async fn diagram(&self, request: &DiagramRequest) -> Result<Scene, Fault> {
        let request = Uint8Array::from(wire::encode(request).as_slice());
        read::<Option<_>>(&self.ask("worker_diagram", &[request.into()]).await?)?.ok_or_else(lost)
    }

    /// Fetches the headline and the diagram of a text. The worker's inputs are not touched.
    pub async fn sample(&self, text: &str, request: &DiagramRequest) -> Result<(Phrase, Scene), Fault> {
        let request = Uint8Array::from(wire::encode(request).as_slice());
        read(&self.ask("worker_sample", &[text.into(), request.into()]).await?)
    }

    /// Checks whether a pod or workload can connect to `to`.
    pub async fn reach(&self, from: &str, to: &str) -> Result<Connection, Fault> {
        read::<Option<_>>(&self.ask("worker_reach", &[from.into(), to.into()]).await?)?.ok_or_else(lost)
    }

    /// Has objects looked for.
    pub async fn find(&self, query: &str) -> Result<Vec<ObjectRef>, Fault> {
        read::<Option<_>>(&self.ask("worker_find", &[query.into()]).await?)?.ok_or_else(lost)
    }

    /// Fetches rows of the table.
    pub async fn rows(&self, request: &RowsRequest) -> Result<Rows, Fault> {
        let request = Uint8Array::from(wire::encode(request).as_slice());
        read::<Option<_>>(&self.ask("worker_rows", &[request.into()]).await?)?.ok_or_else(lost)
    }

    /// Has a part explained.
    pub async fn explain(&self, part: &PartId) -> Result<Explanation, Fault> {
        read::<Option<_>>(&self.ask("worker_explain", &[part_word(part).into()]).await?)?.ok_or_else(lost)
    }

    /// Has an incident drawn in words, by its place.
    pub async fn fault(&self, incident: usize) -> Result<Vec<Group>, Fault> {
        read::<Option<_>>(&self.ask("worker_fault", &[incident.into()]).await?)?.ok_or_else(lost)
    }

    /// Has failures played through.
    pub async fn course(&self, failures: &Vec<Failure>) -> Result<Course, Fault> {
        let failures = Uint8Array::from(wire::encode(failures).as_slice());
        read::<Option<_>>(&self.ask("worker_course", &[failures.into()]).await?)?.ok_or_else(lost)
    }

    /// Fetches the steps of the guided lesson.
    pub async fn steps(&self) -> Result<Vec<Step>, Fault> {
        read::<Option<_>>(&self.ask("worker_steps", &[]).await?)?.ok_or_else(lost)
    }

    /// Fetches a set of questions about what was read.
    pub async fn lesson(&self, set: u32) -> Result<Vec<Question>, Fault> {
        read::<Option<_>>(&self.ask("worker_lesson", &[set.into()]).await?)?.ok_or_else(lost)
    }

    /// Opens a drill.
    pub async fn drill(&self, payload: &str) -> Result<Opened, Fault> {
        read(&self.ask("worker_drill", &[payload.into()]).await?)
    }

    /// Has a command answered in a drill.
    pub async fn drill_ask(&self, payload: &str, command: &str) -> Result<Reply, Fault> {
        read(&self.ask("worker_drill_ask", &[payload.into(), command.into()]).await?)
    }

    /// Has the last word of a command completed.
    pub async fn drill_complete(&self, payload: &str, command: &str) -> Result<Vec<String>, Fault> {
        read(&self.ask("worker_drill_complete", &[payload.into(), command.into()]).await?)
    }

    /// Has the secrets of each text counted.
    pub async fn secrets(&self) -> Result<Vec<Vec<Tally>>, Fault> {
        read(&self.ask("worker_secrets", &[]).await?)
    }

    /// Fetches lines `from..to` of a source.
    pub async fn lines(&self, source: u32, from: u32, to: u32) -> Result<Vec<String>, Fault> {
        read(&self.ask("worker_lines", &[source.into(), from.into(), to.into()]).await?)
    }

    /// Fetches an input, or one of those `beside` them, by its place, as it may be stored: bytes, or nothing where it is too large.
    pub async fn storable(&self, input: u32, beside: bool) -> Result<JsValue, Fault> {
        self.call("worker_storable", &[input.into(), beside.into()], None).await
    }

    /// Ends the worker with whatever it does; the next call starts a new, empty one.
    pub fn stop(&self) {
        let (running, pending) = {
            let mut inner = self.inner.borrow_mut();
            inner.workers += 1;
            inner.forget();
            (inner.running.take(), std::mem::take(&mut inner.pending))
        };
        if let Some(running) = running {
            running.worker.terminate();
        }
        for call in pending {
            reject(&call, "stopped", &JsValue::NULL);
        }
    }

    async fn ask(&self, function: &str, arguments: &[JsValue]) -> Result<Vec<u8>, Fault> {
        self.call(function, arguments, None).await.map(|it| Uint8Array::new(&it).to_vec())
    }

    async fn call(&self, function: &str, arguments: &[JsValue], transfer: Option<JsValue>) -> Result<JsValue, Fault> {
        let mut outcome = Err(JsValue::NULL);
        let promise = Promise::new(&mut |resolve, reject| {
            outcome = self.post(function, arguments, transfer.as_ref(), resolve, reject);
        });
        outcome.map_err(|error| death(&describe(&error)))?;
        let worker = self.inner.borrow().workers;
        JsFuture::from(promise).await.map_err(|error| {
            // Whatever failed there has left the worker half way: the next call gets a fresh one.
            if self.inner.borrow().workers == worker {
                self.stop();
            }
            read_fault(&error)
        })
    }

    fn post(
        &self,
        function: &str,
        arguments: &[JsValue],
        transfer: Option<&JsValue>,
        resolve: Function,
        reject: Function,
    ) -> Result<(), JsValue> {
        let mut inner = self.inner.borrow_mut();
        inner.next_id += 1;
        let id = inner.next_id;
        let running = inner.running.get_or_insert_with(|| self.spawn());
        let message = Array::of2(&id.into(), &function.into());
        for argument in arguments {
            message.push(argument);
        }
        let transfers = transfer.into_iter().collect::<Array>();
        running.worker.post_message_with_transfer(&message, &transfers)?;
        inner.pending.push(Pending { id, resolve, reject });
        Ok(())
    }

    fn spawn(&self) -> Running {
        let worker = spawn_worker();
        let client = self.clone();
        let on_message = EventListener::new(&worker, "message", move |event| {
            if let Some(event) = event.dyn_ref::<MessageEvent>() {
                client.receive(&Array::from(&event.data()));
            }
        });
        let client = self.clone();
        let on_error = EventListener::new(&worker, "error", move |event| {
            let place = event.dyn_ref::<ErrorEvent>().map(ErrorEvent::message).unwrap_or_default();
            let pending = std::mem::take(&mut client.inner.borrow_mut().pending);
            for call in pending {
                reject(&call, &place, &JsValue::NULL);
            }
        });
        Running { worker, _listeners: [on_message, on_error] }
    }

    fn receive(&self, answer: &Array) {
        let Some(id) = answer.get(0).as_f64() else { return };
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the number that was sent as u32")]
        let id = id as u32;
        if id == reading::PROGRESS_ID {
            return self.receive_progress(answer);
        }
        let call = {
            let pending = &mut self.inner.borrow_mut().pending;
            let Some(at) = pending.iter().position(|it| it.id == id) else { return };
            pending.swap_remove(at)
        };
        let failure = answer.get(2);
        let told = if failure.is_undefined() {
            call.resolve.call1(&JsValue::NULL, &answer.get(1))
        } else {
            call.reject.call1(&JsValue::NULL, &failure)
        };
        debug_assert!(told.is_ok(), "settling a promise does not throw");
    }
}

fn reject(call: &Pending, message: &str, panic: &JsValue) {
    let failure = js_sys::Object::new();
    for (key, value) in [("message", &JsValue::from_str(message)), ("panic", panic)] {
        // Setting a field of a fresh object does not fail.
        let _ = Reflect::set(&failure, &JsValue::from_str(key), value);
    }
    let _ = call.reject.call1(&JsValue::NULL, &failure);
}

fn read<T: Wire>(answer: &[u8]) -> Result<T, Fault> {
    wire::decode(answer).ok_or_else(|| death("an answer that cannot be read"))
}

/// The worker ended unseen, and with it what it had read.
fn lost() -> Fault {
    death("nothing was read")
}

fn read_fault(failure: &JsValue) -> Fault {
    let text = |key: &str| Reflect::get(failure, &JsValue::from_str(key)).ok().and_then(|it| it.as_string());
    match text("panic") {
        Some(place) => Fault { kind: FaultKind::Panic, place },
        None => death(&text("message").unwrap_or_default()),
    }
}

fn death(place: &str) -> Fault {
    Fault { kind: FaultKind::Death, place: place.to_owned() }
}

fn describe(error: &JsValue) -> String {
    error.dyn_ref::<js_sys::Error>().map(|it| String::from(it.message())).unwrap_or_default()
}
