//! Reads what the learner types for the simulated kubectl.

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

/// The result of parsing a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reading {
    /// A valid kubectl command.
    Kubectl(Box<CommandLine>),
    /// The name of another program.
    Program(String),
    /// An invalid kubectl command, with kubectl's error message.
    Wrong(String),
}

/// Parses a command line. The words after `--` count as operands, and unknown or empty options are dropped.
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
    command.options.retain(|(name, value)| matches!(name, Cow::Borrowed(_)) && !value.is_empty());
    if line.trim_start().starts_with("watch ") {
        command.options.insert(0, ("watch".into(), "true".to_owned()));
    }
    command.operands.append(&mut command.passed_on);
    Reading::Kubectl(Box::new(command))
}

/// The flags that affect the output, sorted.
pub(crate) fn output_flags(command: &CommandLine) -> Vec<String> {
    let mut flags = Vec::new();
    for (name, value) in &command.options {
        if !IGNORED_FLAGS.contains(&format!(" {name} ")) && value != "false" && name != "namespace" {
            flags.push(format!("--{name}={value}"));
        }
    }
    flags.order();
    flags
}
