//! The interleaved logs of several pods, as stern, kubetail and kail print them. Each container's lines are read as a log of its own.
//!
//! ```text
//! + web-7d4b9c6f5d-2x4kz › app
//! web-7d4b9c6f5d-2x4kz app 2026/11/23 20:15:01 starting
//! ```

pub(super) mod prefix;

use std::rc::Rc;

use porthole_base::command_line::CommandLine;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::log::begin::LogEvidence;
use crate::parse::log::containers::ContainerLogs;
use crate::parse::log::reading::LogReading;
use crate::parse::log::shapes::line;
use prefix::{Container, Known, announced, is_kubetail_banner, split};

pub(crate) const FORMAT: Tailed = Tailed;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tailed;

/// How many lines ahead are searched for a line with a prefix.
const LOOKAHEAD: usize = 4;

impl Format for Tailed {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        let text = look.text(0);
        if announced(text).is_some() || is_kubetail_banner(text) {
            return true;
        }
        let known = Known::new(context.asked.is_tail());
        let Some(first) = split(text, &known).filter(|_| context.asked.may_show_kubectl()) else { return false };
        if context.asked.is_tail() || first.is_certain {
            return true;
        }
        // Two words before a sentence may be anything, unless a log line follows them.
        let mut lines = (0..LOOKAHEAD).map_while(|at| split(look.text(at), &known));
        context.asked.verb.is_empty() && lines.any(|it| line(&it.message).is_some())
    }

    fn open(&self, _look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(Logs::new(context)))
    }
}

pub(super) struct Logs {
    context: Context,
    known: Known,
    by_container: ContainerLogs,
    /// Whether kubetail is still listing its pods.
    in_banner: bool,
}

impl Logs {
    pub(super) fn new(context: &Context) -> Self {
        Self {
            context: context.clone(),
            known: Known::new(context.asked.is_tail()),
            by_container: ContainerLogs::default(),
            in_banner: false,
        }
    }

    pub(super) fn add(&mut self, of: Container, message: &str, look: Lookahead<'_>, sink: &mut dyn Sink) {
        let begin = || {
            let command = CommandLine {
                verb: "logs".to_owned(),
                names: vec![of.pod.clone()],
                container: of.name.clone(),
                namespace: of.namespace.clone().or_else(|| self.context.namespace().map(str::to_owned)),
                ..CommandLine::default()
            };
            LogReading::new(LogEvidence::Asked, look.until(0), &Context { asked: Rc::new(command), ..self.context.clone() })
        };
        let name = [of.namespace.as_deref().unwrap_or_default(), &of.pod, of.name.as_deref().unwrap_or_default()].join("/");
        self.by_container.select(&name, &begin, sink);
        if let Some(log) = self.by_container.current() {
            log.read_message(message, look.span(0), sink);
        }
    }
}

impl Reading for Logs {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let text = look.text(0);
        if let Some(container) = announced(text) {
            self.known.add(container);
            return 1;
        }
        if is_kubetail_banner(text) || self.in_banner && self.known.add_listed(text) {
            self.in_banner = true;
            return 1;
        }
        self.in_banner = false;
        if let Some(it) = split(text, &self.known) {
            self.add(it.container, &it.message, look, sink);
            return 1;
        }
        // A terminal wrapped the line above, or the tool printed a message of its own.
        let continues = (1..LOOKAHEAD).any(|at| announced(look.text(at)).is_some() || split(look.text(at), &self.known).is_some());
        let Some(last) = self.by_container.current().filter(|_| continues) else { return 0 };
        last.read_message(text, look.span(0), sink);
        1
    }

    fn close(self: Box<Self>, sink: &mut dyn Sink) -> Part {
        self.by_container.close(sink)
    }
}
