//! The values of all options, and the other arguments of a command.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use anstream::ColorChoice;
use porthole_base::i18n::{Lang, Phrase};
use porthole_base::phrase;
use porthole_diagnose::result::dismissal::Dismissal;
use porthole_diagnose::result::finding::Severity;
use porthole_layout::request::Picture;
use porthole_redact::aliases::HideOptions;
use porthole_redact::masks::Masks;
use porthole_share::outgoing::contents::Scope;

use crate::definition::Definition;
use crate::output::width;

/// A field is named after the option that sets it; see `flags.rs`.
#[expect(clippy::struct_excessive_bools, reason = "one for each flag")]
#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    /// Whether the program was started as `kubectl porthole`.
    pub is_plugin: bool,
    /// The name of the command.
    pub command: &'static str,
    /// The arguments after the command that are not options.
    pub words: Vec<OsString>,
    pub lang: Lang,
    pub help: bool,
    pub version: bool,

    pub format: Format,
    pub verbose: bool,
    pub quiet: bool,
    pub color: ColorChoice,
    pub fail_on: Option<Severity>,
    pub dismissals: Vec<Dismissal>,
    /// The user's own dismissals, if `dismissals` also has a sender's that must not pass `--fail-on`.
    pub own_dismissals: Option<Vec<Dismissal>>,

    pub masks: Masks,
    pub hide: HideOptions,
    pub review: bool,
    /// The value of `--incident` or `--everything`.
    pub scope: Scope,
    /// The value of `--note`, or the note of the shared diagnosis that is open.
    pub note: String,
    /// The size of the text for an assistant, in characters.
    pub size: Option<usize>,
    /// In bytes.
    pub max_memory: Option<u64>,
    pub page_url: Option<String>,
    pub saves: Vec<PathBuf>,
    pub open: bool,

    /// The options that are passed on to kubectl, by name. A switch has no value.
    pub kubectl_flags: Vec<(&'static str, Option<OsString>)>,
    /// The program that stands for kubectl, with its first arguments.
    pub client: Option<OsString>,
    pub namespace: Option<String>,
    /// The value of `--namespace` for a report. For `collect`, that option selects what is read.
    pub only_namespace: Option<String>,
    pub all_namespaces: bool,
    pub timeout: Option<Duration>,

    pub drawing: Drawing,
    pub view: Picture,
    pub set: u32,
    pub key: bool,
    /// The values of `--if`.
    pub failures: Vec<String>,
}

/// The output format of a drawing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Drawing {
    #[default]
    Mermaid,
    Drawio,
    Svg,
}

/// The output format of a report.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Format {
    #[default]
    Text,
    Markdown,
    Json,
    Assistant,
}

impl Options {
    /// What the user types to start the program.
    pub(crate) fn program(&self) -> &'static str {
        if self.is_plugin { "kubectl porthole" } else { "porthole" }
    }

    pub(crate) fn definition(&self) -> Definition {
        Definition { program: self.program(), lang: self.lang, width: width() }
    }

    /// The words after the first `skipped`, as at least one path.
    pub(crate) fn paths(&self, skipped: usize) -> Result<Vec<PathBuf>, Phrase> {
        if self.words.len() <= skipped {
            return Err(self.usage_error(&phrase!(
                "{command} requires a file, a folder, or - for standard input",
                "{command} 需要一个文件、一个目录，或用 - 表示标准输入",
                command = self.command,
            )));
        }
        Ok(self.words.iter().skip(skipped).map(PathBuf::from).collect())
    }

    /// A problem with the arguments, followed by the command that shows the help.
    pub(crate) fn usage_error(&self, problem: &Phrase) -> Phrase {
        let help = [self.program(), "help", self.command].join(" ");
        phrase!("{problem}; see: {help}", "{problem}；参见：{help}", problem = problem.clone(), help = help.trim_end())
    }
}
