//! Sessions that the browser stores. `session_file` writes one as text, and `packaging/boot/keep.js` stores that with the masked inputs: in
//! `sessionStorage` for a reload, and in `IndexedDB` under a name.

mod delete_button;
pub(crate) mod effects;
pub mod session_file;
pub mod state;
pub(crate) mod strings;
pub(crate) mod view;
