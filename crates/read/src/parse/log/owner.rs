//! The owner of a log: from its first line, the command, the file's path or the log lines.

use std::rc::Rc;

use crate::ingest::window::Lookahead;
use crate::parse::format::Context;
use crate::parse::log::begin::LogEvidence;
use crate::parse::log::line::Line;
use crate::parse::log::of_path::of_path;
use crate::parse::log::program::{program_of_line, program_of_pod};
use crate::parse::log::section::{headed, section_start, unit};
use crate::parse::log::shapes::line;
use crate::parse::record::LogOf;

/// How many lines are searched for the owner.
const LOOKAHEAD: usize = 24;

/// Pod and container, or host and program.
pub(crate) struct Owner {
    /// The pod's namespace.
    pub namespace: Option<Rc<str>>,
    /// The pod; for a journal, the host.
    pub name: Option<Rc<str>>,
    /// The container or program.
    pub program: Option<Rc<str>>,
    /// Whether the command, a header or the path has named a pod.
    is_pod: bool,
    /// Whether lines have named an owner, and whether they named several.
    named: bool,
    mixed: bool,
}

impl Owner {
    /// The owner of a log that begins at the first line ahead.
    pub(crate) fn new(how: LogEvidence, look: Lookahead<'_>, context: &Context) -> Self {
        let text = look.text(0);
        let path = || of_path(&context.path).unwrap_or_default();
        let (namespace, name, program) = match how {
            LogEvidence::Block => section_start(text)
                .map_or((None, None, None), |(namespace, name, container)| (Some(namespace), Some(name), Some(container))),
            LogEvidence::Path => (path().namespace, path().name, path().program),
            LogEvidence::Named if headed(text).is_some() => (None, None, headed(text).filter(|it| !it.contains('/'))),
            LogEvidence::Status => (None, None, unit(look)),
            LogEvidence::Asked => (context.namespace(), pod_of_command(context), context.asked.container.as_deref()),
            LogEvidence::Named | LogEvidence::Shape => (None, path().name, None),
        };
        let own = |value: Option<&str>| value.filter(|it| !it.is_empty()).map(Rc::from);
        let program = own(program).or_else(|| own(name.and_then(program_of_pod))).or_else(|| program_ahead(how, look));
        let is_pod = match how {
            LogEvidence::Asked => context.typed.command.is_kubectl() && context.asked.verb == "logs",
            _ => namespace.is_some() && name.is_some(),
        };
        Self { namespace: own(namespace), name: own(name), program, is_pod, named: false, mixed: false }
    }

    /// A program in a pod can write lines in syslog's form. Their host is no node.
    pub(crate) fn without_own_host<'a>(&self, line: Line<'a>) -> Line<'a> {
        if self.is_pod || !line.pod.is_empty() { Line { host: "", ..line } } else { line }
    }

    /// The owner of one line.
    pub(crate) fn owner_of<'a>(&'a self, line: &Line<'a>) -> LogOf<'a> {
        let of = LogOf { namespace: self.namespace.as_deref(), name: self.name.as_deref(), program: self.program.as_deref() };
        match named_owner(line) {
            Some((name, program)) if line.host.is_empty() => LogOf { name: Some(name), program: Some(program), ..of },
            Some((name, program)) => LogOf { namespace: None, name: Some(name), program: Some(program) },
            None => of,
        }
    }

    /// Notes the owner that a line names. If all lines agree, it is the owner of the log.
    pub(crate) fn note(&mut self, line: &Line<'_>) {
        let Some((name, program)) = named_owner(line).filter(|_| !self.mixed) else { return };
        let same = |have: &Option<Rc<str>>, value: &str| have.as_deref() == Some(value);
        if same(&self.name, name) && same(&self.program, program) {
            return;
        }
        if std::mem::replace(&mut self.named, true) {
            self.mixed = true;
            self.name = self.name.take().filter(|it| **it == *name);
            self.program = self.program.take().filter(|it| **it == *program);
        } else {
            self.name = Some(name.into());
            self.program = self.program.take().or_else(|| Some(program.into()));
        }
    }
}

/// The pod that the command names.
fn pod_of_command(context: &Context) -> Option<&str> {
    let command = &context.asked;
    let of_pods = command.resources.is_empty() || command.resource() == Some("pods");
    command.names.first().filter(|_| of_pods).map(String::as_str)
}

/// Pod and program that a line names.
fn named_owner<'a>(line: &Line<'a>) -> Option<(&'a str, &'a str)> {
    let of_pod = if line.pod.is_empty() { None } else { line.pod.split_once('/') };
    of_pod.or_else(|| (!line.host.is_empty()).then_some((line.host, line.program)))
}

/// The program named by the lines ahead, if they agree.
fn program_ahead(how: LogEvidence, look: Lookahead<'_>) -> Option<Rc<str>> {
    for at in 0..LOOKAHEAD.min(look.len()) {
        match line(look.text(at)) {
            // These name the program on each line.
            Some(it) if named_owner(&it).is_some() => return None,
            Some(it) => {
                let program = Some(it.program).filter(|it| !it.is_empty()).or_else(|| program_of_line(&it));
                if let Some(program) = program {
                    return Some(program.into());
                }
            }
            None if how == LogEvidence::Shape && at > 0 => return None,
            None => {}
        }
    }
    None
}
