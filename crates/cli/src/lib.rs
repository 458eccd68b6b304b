//! Porthole in a terminal: the same core as the page, for files, folders, standard input and live clusters.
//!
//! It must not know the page. Only this crate touches files, the environment and exit codes, and only `collector` runs kubectl. Start reading
//! at `commands.rs`: each command is one constant, from which the parser, help, completions and manual page are generated.

mod analysis;
mod arguments;
mod collector;
mod commands;
mod definition;
mod environment;
mod flags;
mod folder;
mod inputs;
mod mcp;
mod memory;
mod namespaces;
mod options;
mod origins;
mod output;
mod paint;
mod progress;
mod report;
mod save;
mod share;
mod typos;

use std::process::ExitCode;

use crate::options::Options;

/// Exit code: a usage, read or write error.
const FAILED: u8 = 1;
/// Exit code: nothing in the input was output of kubectl.
const NOT_KUBECTL: u8 = 2;
/// Exit code: a finding has the severity of `--fail-on` or a higher one, or `reach` found a hop that fails.
const FOUND: u8 = 3;

/// Runs the command of the process's arguments.
pub fn run() -> ExitCode {
    let (is_plugin, arguments) = environment::arguments();
    let mut options = Options { lang: environment::lang(), is_plugin, ..Options::default() };
    let command = arguments::read(&arguments, &mut options);
    progress::start(options.lang);
    let code = command.and_then(|command| (command.run)(&options)).unwrap_or_else(|problem| {
        output::notice(&problem, options.lang);
        FAILED
    });
    progress::erase();
    ExitCode::from(code)
}
