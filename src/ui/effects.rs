//! What the state asks of the browser, and what the browser tells the state. Decides nothing.

pub mod analyse;
pub mod class;
pub mod clipboard;
pub mod document;
pub mod drill;
pub mod drop;
pub mod export;
pub mod fetch_details;
pub mod fetch_lines;
pub mod focus;
pub mod fragment;
pub mod full_screen;
pub mod input_store;
pub mod keep;
pub mod keys;
pub mod paste;
pub mod pointer;
pub mod print;
pub mod scroll;
pub mod second_window;
pub mod shared;
pub mod storage;
pub mod whatif;
