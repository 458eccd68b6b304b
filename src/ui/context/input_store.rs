//! Holds the contents of the inputs on the page's side, so that they survive a worker restart and can be restored by undo.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

use crate::ui::context::storage::recall;
use crate::ui::input::{Input, Origin};
use crate::ui::worker::client;
use crate::ui::worker::fault::{Fault, FaultKind};

/// The contents of the inputs, indexed by input id. Clones share them.
#[derive(Clone, Default)]
pub(crate) struct Vault {
    bodies: Rc<RefCell<Vec<Body>>>,
}

#[derive(Clone)]
enum Body {
    Text(Rc<str>),
    /// A handle. The browser reads the file on demand.
    File(File),
    /// The contents are in the browser's storage.
    Stored,
}

impl PartialEq for Vault {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.bodies, &other.bodies)
    }
}

impl Vault {
    pub(crate) fn keep_text(&self, name: &str, text: &str, origin: Origin) -> Input {
        let bytes = u64::try_from(text.len()).unwrap_or(u64::MAX);
        self.keep(name, bytes, origin, Body::Text(text.into()))
    }

    /// Adds a file. `name` is its path if it was dropped as part of a folder.
    pub(crate) fn keep_file(&self, name: &str, file: File) -> Input {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a size in bytes: a whole number below 2^53")]
        let bytes = file.size() as u64;
        self.keep(name, bytes, Origin::File, Body::File(file))
    }

    /// An input's contents for the worker: a copy of the bytes, or the handle of a file that is still readable.
    pub(crate) async fn body(&self, id: u32) -> Result<client::Body, Fault> {
        let body = usize::try_from(id).ok().and_then(|at| self.bodies.borrow().get(at).cloned());
        match body {
            Some(Body::Text(text)) => Ok(client::Body::Bytes(Uint8Array::from(text.as_bytes()))),
            Some(Body::File(file)) => {
                // The only way to check that the file is still readable is to read from it.
                let first = file.slice_with_f64_and_f64(0.0, 1.0).map_err(|_error| unreadable())?;
                JsFuture::from(first.array_buffer()).await.map_err(|_error| unreadable())?;
                Ok(client::Body::File(file))
            }
            Some(Body::Stored) => {
                let text = JsFuture::from(recall(id)).await.map_err(|_error| unreadable())?;
                Ok(client::Body::Bytes(text.unchecked_into()))
            }
            None => Err(unreadable()),
        }
    }

    pub(crate) fn next_id(&self) -> u32 {
        u32::try_from(self.bodies.borrow().len()).unwrap_or(u32::MAX)
    }

    /// Sets the next id. The contents for ids that this skips are looked up in the browser's storage.
    pub(crate) fn count_from(&self, next_id: u32) {
        self.bodies.borrow_mut().resize(next_id as usize, Body::Stored);
    }

    fn keep(&self, name: &str, bytes: u64, origin: Origin, body: Body) -> Input {
        let id = self.next_id();
        self.bodies.borrow_mut().push(body);
        Input { id, name: name.to_owned(), bytes, origin }
    }
}

fn unreadable() -> Fault {
    Fault { kind: FaultKind::Unreadable, place: "Blob.arrayBuffer".to_owned() }
}
