//! The web page: Yew views over a single state. This is the only module that may import `yew`, `web_sys` or `wasm_bindgen`.
//!
//! # Layout
//!
//! Each feature has a folder with its views, its user-facing text (`strings`) and, where needed, its own `state` and `effects`:
//!
//! - [`shell`]: the frame that puts the other features on the page, with the top bar, notices and keyboard shortcuts.
//! - [`start`]: the start screen, and input from a paste, a drop or a shared link.
//! - [`incidents`]: the verdict, the incidents and their evidence.
//! - [`diagram`] and [`table`]: the views of the cluster.
//! - [`inspector`]: the details of the selected part.
//! - [`sources`]: the input text, and corrections to how it was parsed.
//! - [`mod@reference`]: the reference and the search.
//! - [`compare`], [`whatif`], [`lesson`] and [`drill`]: the modes that build on a diagnosis.
//! - [`share`] and [`saved`]: links, exports and stored sessions.
//!
//! All features may use these modules:
//!
//! - [`state`]: `AppState`, which holds each feature's state, and the pure `update` function that applies a message to it.
//! - `context`: `App`, which gives a view the state, the dispatcher and the services.
//! - `logs`: the log below the map.
//! - [`route`]: the URL fragment.
//! - [`widgets`]: small shared views and DOM helpers. `ids` has the element ids that effects need.
//! - [`worker`]: analysis and layout, off the main thread.
//!
//! `app` is the root component, which installs every feature's effects.
//!
//! # Conventions
//!
//! Views only read the state and send messages. Effects are hooks that observe the state and act on the browser. A view without
//! state of its own is a plain function, not a Yew component. The native tests compile all of it, and run what needs no browser.
//!
//! The page is one file with a classic script, because browsers block modules, `fetch` and module workers on `file://`. The worker
//! runs the same WebAssembly and keeps the report. The page receives a summary and a scene at once, and fetches details and lines
//! on demand. Cancelling an analysis terminates the worker.

pub mod app;
pub mod compare;
pub mod context;
pub mod diagram;
pub mod drill;
pub mod icons;
pub(crate) mod ids;
pub mod incidents;
pub mod input;
pub mod inspector;
pub mod lesson;
pub mod lines;
mod logs;
pub mod reference;
pub mod route;
pub mod saved;
pub mod share;
pub mod shell;
pub mod sources;
pub mod start;
pub mod state;
pub mod table;
pub mod theme;
pub mod whatif;
pub mod widgets;
pub mod worker;
