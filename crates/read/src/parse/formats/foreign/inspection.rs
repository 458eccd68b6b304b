//! What `ls`, `ss`, `netstat` and `lsof` print on a host or through `kubectl exec`: the files of a directory, and the ports that are listened on.

use core::net::IpAddr;

use porthole_base::command_line::without_pod_kind;
use porthole_base::span::{Seen, Span};

use crate::parse::format::{Context, Sink};
use crate::parse::record::{LogOf, Record};

/// A longer listing is not kept.
const MAX_FILES: usize = 500;

pub(super) struct Inspection {
    /// `None` on a host.
    pod: Option<String>,
    /// The operand of `ls`; `None` for a list of sockets.
    directory: Option<String>,
    files: Vec<Seen<String>>,
}

impl Inspection {
    /// `None` for other commands, and for a listing that a pipe may have shortened.
    pub(super) fn of(context: &Context) -> Option<Self> {
        let is_exec = context.asked.verb == "exec";
        if !is_exec && !matches!(context.asked.launcher.as_str(), "ls" | "ll" | "ss" | "netstat" | "lsof") {
            return None;
        }
        let command = &context.typed.command;
        if !is_exec && command.program == "lsof" {
            return Some(Self { pod: None, directory: None, files: Vec::new() });
        }
        let pod = if is_exec { Some(without_pod_kind(command.operands.first()?).to_owned()) } else { None };
        let words = std::iter::once(&command.program).chain(&command.operands).chain(&command.passed_on).map(String::as_str);
        let mut words = words.skip_while(|word| !matches!(*word, "ls" | "ll" | "ss" | "netstat"));
        let directory = match (words.next()?, words.filter(|word| !word.starts_with('-')).collect::<Vec<_>>().as_slice()) {
            ("ss" | "netstat", []) => None,
            ("ls" | "ll", [path]) if path.starts_with('/') && !path.contains('*') => Some(path.trim_end_matches('/').to_owned()),
            _ => return None,
        };
        // One row shows who holds a port of the host. Everything else is used as a complete list.
        (command.pipes.is_empty() || !is_exec && directory.is_none()).then_some(Self { pod, directory, files: Vec::new() })
    }

    /// Whether the command has printed a listing, and not an error.
    pub(super) fn begins(&self, line: &str) -> bool {
        if self.directory.is_none() {
            return self.pod.is_none() && (listener(line).is_some() || line.starts_with("COMMAND "));
        }
        !line.trim().is_empty() && !line.contains(": ") && !line.starts_with("command terminated")
    }

    pub(super) fn read(&mut self, line: &str, span: Span, context: &Context, sink: &mut dyn Sink) {
        if self.directory.is_none() {
            if let Some((ip, port)) = listener(line) {
                match process(line).filter(|_| self.pod.is_none()) {
                    Some(name) => sink.record(Record::PortHolder(port, name, span)),
                    None => sink.record(Record::LogListener(self.owner(context), ip, port, span)),
                }
            }
        } else if self.begins(line) && self.files.len() <= MAX_FILES {
            self.files.extend(file_names(line).into_iter().map(|name| Seen::new(name.to_owned(), span)));
        }
    }

    pub(super) fn end(&self, context: &Context, sink: &mut dyn Sink) {
        if let Some(path) = self.directory.as_ref().filter(|_| (1..=MAX_FILES).contains(&self.files.len())) {
            sink.record(Record::Directory(self.owner(context), path, &self.files));
        }
    }

    fn owner<'a>(&'a self, context: &'a Context) -> LogOf<'a> {
        LogOf { namespace: context.namespace(), name: self.pod.as_deref(), program: None }
    }
}

/// The names in a line of `ls` or `ls -l`.
fn file_names(line: &str) -> Vec<&str> {
    let words: Vec<&str> = line.split(" -> ").next().unwrap_or_default().split_whitespace().collect();
    match words.as_slice() {
        ["total", _] => Vec::new(),
        [mode, _, _, _, .., name] if mode.len() >= 10 && mode.chars().all(|c| "-dlrwxstcbpST.+@".contains(c)) => vec![name],
        _ => words,
    }
}

/// The local address in a row of `ss` or `netstat` that listens for TCP connections.
fn listener(line: &str) -> Option<(Option<IpAddr>, u16)> {
    let (host, port) = line.split_whitespace().find(|word| word.contains(':')).filter(|_| line.contains("LISTEN"))?.rsplit_once(':')?;
    Some((host.trim_matches(['[', ']']).parse().ok(), port.parse().ok()?))
}

/// The name in `users:(("haproxy",pid=1874,fd=7))` of `ss`, in `1874/haproxy` of `netstat`, or at the start of a row of `lsof`.
fn process(line: &str) -> Option<&str> {
    let rest = if line.trim_end().ends_with("(LISTEN)") { line } else { line.split_once("((\"").or_else(|| line.split_once('/'))?.1 };
    rest.split(['"', ' ', ':'])
        .next()
        .filter(|name| !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)))
}
