//! What the program takes from its environment: its name, the language and the terminal's width.

use std::env;
use std::ffi::OsString;
use std::io;
use std::path::Path;

use porthole_base::i18n::Lang;
use terminal_size::{Width, terminal_size_of};

/// Lines stay between these widths: narrower ones leave no room beside the indentation, and wider ones are hard to read.
const MIN_WIDTH: usize = 40;
const MAX_WIDTH: usize = 140;

/// Whether the program was started as `kubectl porthole`, and its arguments. `kubectl-porthole` passes the option.
pub(crate) fn arguments() -> (bool, Vec<OsString>) {
    let mut all = env::args_os().peekable();
    let has_plugin_name = all.next().is_some_and(|program| Path::new(&program).file_stem().is_some_and(|it| it == "kubectl-porthole"));
    (all.next_if(|first| first == "--as-kubectl-plugin").is_some() || has_plugin_name, all.collect())
}

/// A variable that is set and not empty.
#[expect(clippy::disallowed_methods, reason = "only the terminal program reads the environment")]
pub(crate) fn variable(name: &str) -> Option<OsString> {
    env::var_os(name).filter(|value| !value.is_empty())
}

/// The language of the locale, in the order that POSIX gives the variables; English by default.
pub(crate) fn lang() -> Lang {
    let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().find_map(variable);
    locale.and_then(|it| lang_of(&it.to_string_lossy())).unwrap_or_default()
}

/// The language of a tag or a locale: `zh`, `zh-CN`, `zh_CN.UTF-8`.
pub(crate) fn lang_of(locale: &str) -> Option<Lang> {
    Lang::from_tag(locale.split('.').next().unwrap_or_default())
}

/// The columns of the screen that shows standard output: `COLUMNS`, else those of the terminal. `None` for a file or a pipe.
pub(crate) fn screen_width() -> Option<usize> {
    let chosen = variable("COLUMNS").and_then(|it| it.to_str()?.parse().ok()).filter(|columns| *columns > 0);
    let measured = || terminal_size_of(io::stdout()).map(|(Width(columns), _)| usize::from(columns));
    chosen.or_else(measured).map(|columns| columns.clamp(MIN_WIDTH, MAX_WIDTH))
}

/// The columns of the terminal that shows standard error.
pub(crate) fn error_width() -> Option<usize> {
    terminal_size_of(io::stderr()).map(|(Width(columns), _)| usize::from(columns))
}
