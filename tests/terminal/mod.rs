//! The terminal program, run as a process.

#[cfg(unix)]
mod collect;
mod commands;
mod conventions;
mod diagnose;
mod handing_over;
mod short_answer;
