//! The terminal program, run as a process.

mod checks;
#[cfg(unix)]
mod collect;
mod commands;
mod conventions;
mod diagnose;
mod handing_over;
mod messages;
mod short_answer;
