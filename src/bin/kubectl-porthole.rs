//! `kubectl-porthole` for `cargo install`: starts the `porthole` beside it as a kubectl plugin, so that the library is linked only once.
//! Release archives and krew give the program itself this name.

use std::env;
use std::io::{self, Write};
use std::process::{Command, ExitCode};

fn main() -> ExitCode {
    let program =
        env::current_exe().and_then(std::fs::canonicalize).map(|own| own.with_file_name(format!("porthole{}", env::consts::EXE_SUFFIX)));
    program.and_then(|path| run(Command::new(path).arg("--as-kubectl-plugin").args(env::args_os().skip(1)))).unwrap_or_else(|error| {
        let _ = writeln!(io::stderr(), "kubectl-porthole: cannot start porthole, which must be in the same folder: {error}");
        ExitCode::FAILURE
    })
}

#[cfg(unix)]
fn run(command: &mut Command) -> io::Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(command))
}

#[cfg(not(unix))]
fn run(command: &mut Command) -> io::Result<ExitCode> {
    // An interrupt reaches porthole too, which then still prints its report.
    signal_hook::flag::register(signal_hook::consts::SIGINT, std::sync::Arc::default())?;
    Ok(ExitCode::from(command.status()?.code().and_then(|code| u8::try_from(code).ok()).unwrap_or(1)))
}
