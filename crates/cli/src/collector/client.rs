//! The program that stands for kubectl, and the options that every command gets.

use std::ffi::OsString;
use std::path::Path;
use std::process::Command;

use porthole_session::collect::kuberc::kuberc_overrides;
use porthole_session::collect::query::Query;
use porthole_session::collect::transcript::command_line;

use super::flags::RECORDED;
use crate::environment::variable;
use crate::options::Options;

pub(crate) struct Client {
    pub program: OsString,
    arguments: Vec<OsString>,
    /// The options that may be shown.
    recorded: Vec<String>,
}

impl Client {
    /// `--kubectl` comes first, then the kubectl that has started the plugin, then the one on `PATH`.
    pub(crate) fn new(options: &Options) -> Self {
        let chosen = options.client.clone().or_else(|| variable("KUBECTL_PATH").filter(|_| options.is_plugin));
        let chosen = chosen.unwrap_or_else(|| "kubectl".into());
        let mut words: Vec<OsString> = match chosen.to_str() {
            // A path can contain spaces.
            Some(text) if !Path::new(text).is_file() => text.split_whitespace().map(OsString::from).collect(),
            _ => vec![chosen],
        };
        let program = if words.is_empty() { OsString::new() } else { words.remove(0) };
        let mut recorded = Vec::new();
        for (name, value) in &options.kubectl_flags {
            let mut option = OsString::from(format!("--{name}"));
            // After `=`, a value cannot be taken for another option.
            option.extend(value.iter().flat_map(|value| ["=".as_ref(), value.as_os_str()]));
            recorded.extend(RECORDED.contains(name).then(|| option.to_string_lossy().into_owned()));
            words.push(option);
        }
        Self { program, arguments: words, recorded }
    }

    /// Names the current context in all later commands, unless the options already choose the cluster.
    pub(crate) fn pin_context(&mut self, context: &str, options: &Options) {
        let is_chosen = options.kubectl_flags.iter().any(|(name, _)| matches!(*name, "context" | "server"));
        if !context.is_empty() && !is_chosen {
            let option = format!("--context={context}");
            self.arguments.push(option.clone().into());
            self.recorded.push(option);
        }
    }

    pub(crate) fn command(&self, query: &Query) -> Command {
        let mut command = Command::new(&self.program);
        command.args(&self.arguments).args(query.arguments()).args(kuberc_overrides(query));
        command
    }

    /// The command as it is shown and recorded.
    pub(crate) fn line(&self, query: &Query) -> String {
        command_line(self.recorded.iter().chain(&query.arguments()).map(String::as_str))
    }
}
