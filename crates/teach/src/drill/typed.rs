//! A command as the simulated kubectl sees it.

use std::borrow::Cow;

use porthole_base::command_line::CommandLine;
pub(crate) use porthole_base::command_line::clients::VERBS;
use porthole_base::order::SharedSort;
use porthole_base::shell;

/// Flags that do not affect a drill's output.
const IGNORED_FLAGS: &str = " chunk-size ignore-not-found request-timeout v watch follow watch-only cache-dir server-print \
    allow-missing-template-keys use-protocol-buffers ignore-errors max-log-requests pod-running-timeout context kubeconfig cluster user ";

/// Splits a line into the commands that a shell would run in sequence.
pub(crate) fn commands(line: &str) -> Vec<&str> {
    let parts = shell::split(line, ';').into_iter().flat_map(|part| shell::split(part, '&'));
    parts.filter(|it| !it.trim().is_empty()).collect()
}

/// A parsed kubectl command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Typed {
    /// The subcommand, such as `get`.
    pub verb: String,
    /// The positional arguments after the verb.
    pub args: Vec<String>,
    /// Long flag names with their values. Boolean flags default to `true`.
    pub flags: Vec<(&'static str, String)>,
    /// The commands that its output is piped through.
    pub pipes: Vec<String>,
}

/// The result of parsing a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reading {
    /// A valid kubectl command.
    Kubectl(Typed),
    /// The name of another program.
    Program(String),
    /// An invalid kubectl command, with kubectl's error message.
    Wrong(String),
}

impl Typed {
    /// Parses a command line.
    pub(crate) fn read(line: &str) -> Reading {
        let mut command = CommandLine::parse(line);
        // The program name is optional: `get pods` works too.
        if VERBS.contains(&command.launcher.as_str()) {
            command = CommandLine::parse(&line.replacen(&command.launcher, &format!("kubectl {}", command.launcher), 1));
        }
        if !command.is_kubectl() || command.ssh_host.is_some() {
            return Reading::Program(command.launcher);
        }
        if let Some(message) = command.usage_error {
            return Reading::Wrong(format!("error: {message}\nSee '{} --help' for usage.", format!("kubectl {}", command.verb).trim_end()));
        }
        let mut flags = Vec::from_iter(line.trim_start().starts_with("watch ").then(|| ("watch", "true".to_owned())));
        for (name, value) in command.options {
            if let Cow::Borrowed(known) = name {
                flags.push((known, value));
            }
        }
        Reading::Kubectl(Self { verb: command.verb, args: [command.operands, command.passed_on].concat(), flags, pipes: command.pipes })
    }

    /// The value of a flag. If the flag is repeated, the last value wins.
    pub(crate) fn flag(&self, name: &str) -> Option<&str> {
        self.flags.iter().rev().find(|(known, _)| *known == name).map(|(_, value)| value.as_str()).filter(|it| !it.is_empty())
    }

    /// Whether a boolean flag is set.
    pub(crate) fn is(&self, name: &str) -> bool {
        self.flag(name) == Some("true")
    }

    /// The flags that affect the output, sorted.
    pub(crate) fn output_flags(&self) -> Vec<String> {
        let matters =
            |(name, value): &&(&str, String)| !IGNORED_FLAGS.contains(&format!(" {name} ")) && value != "false" && *name != "namespace";
        let mut flags: Vec<String> = self.flags.iter().filter(matters).map(|(name, value)| format!("--{name}={value}")).collect();
        flags.order();
        flags
    }
}
