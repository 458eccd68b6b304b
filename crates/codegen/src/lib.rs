//! Checks the YAML data of the other crates and converts it to Rust, so that no program parses it at run time. Only build scripts use it.
//!
//! It must not know the types for which it writes code; the compiler checks those. Start reading at `code.rs`. Each kind of file has a
//! module, which defines its keys.

pub mod articles;
pub mod code;
pub mod components;
pub mod files;
pub mod flags;
pub mod glossary;
pub mod lesson;
pub mod purposes;
pub mod recognition;
pub mod texts;

use std::process::ExitCode;

/// Ends a build script. Cargo shows the error without a backtrace.
#[expect(clippy::print_stdout, reason = "cargo reads the output of a build script")]
pub fn exit_code(result: code::Result<()>) -> ExitCode {
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            println!("cargo::error={error}");
            ExitCode::FAILURE
        }
    }
}
