//! The page: Yew components over one state. The only place that may import `yew`, `web_sys` or `wasm_bindgen`.
//!
//! [`state`] holds what is shown and changes it in one pure function; `effects` carry it out into the browser (worker,
//! address bar, clipboard, keys); everything else only draws. Analysis and layout run in [`worker`], off the main thread.
//! What needs no browser is compiled without feature `web` too, so that it is tested with the core.
//!
//! The page is one file and a classic script, because browsers refuse modules, `fetch` and module workers on `file://`. The worker runs the same
//! WebAssembly; the report with its cluster stays there, and the page gets a summary and a scene at once, explanations and lines when they are to
//! be shown. Cancelling ends the worker. The painters' own elements are also what is written into an SVG file.
//! Parts without state of their own are plain functions, not Yew components.

pub mod compare;
pub mod diagram;
pub mod drill;
pub mod incidents;
pub mod input;
pub mod inspector;
pub mod lesson;
pub mod lines;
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

#[cfg(feature = "web")]
pub mod app;
#[cfg(feature = "web")]
pub mod context;
#[cfg(feature = "web")]
pub mod icons;

#[doc(hidden)]
pub use crate::compat::paths::ui::*;
