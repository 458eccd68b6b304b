//! The terminal program, run as a process.

#[cfg(unix)]
mod collect;
mod commands;
mod conventions;
mod diagnose;
mod short_answer;
