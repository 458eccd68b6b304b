//! The pod template that `kubectl rollout history --revision` prints.
//!
//! ```text
//! deployment.apps/web with revision #2
//! Pod Template:
//!   Containers:
//! ```

use porthole_base::phrase;
use porthole_base::span::Span;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::outline::outline;
use crate::parse::record::{Described, Record};

pub(crate) const FORMAT: Revision = Revision;

pub(crate) struct Revision;

const HEADING: &str = "Pod Template:";
const MAX_LINES: usize = 5_000;

/// The kind, name and revision in the first line.
fn title(line: &str) -> Option<(&str, &str, i64)> {
    let (object, number) = line.trim().split_once(" with revision #")?;
    let (kind, name) = object.split_once(['/', ' '])?;
    Some((kind.split('.').next()?, name.trim_matches('"'), number.parse().ok()?))
}

impl Format for Revision {
    fn matches(&self, look: Lookahead<'_>, _context: &Context) -> bool {
        look.text(1).starts_with(HEADING) && title(look.text(0)).is_some()
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        let (kind, name, number) = title(look.text(0)).unwrap_or_default();
        let namespace = context.namespace().map(str::to_owned);
        let workload = Described { resource: kind.to_owned(), namespace, name: name.to_owned(), fields: Vec::new(), span: look.span(0) };
        Opened::Lines(Box::new(Template { workload, number, lines: Vec::new() }))
    }
}

struct Template {
    workload: Described,
    number: i64,
    lines: Vec<(String, Span)>,
}

impl Reading for Template {
    fn read_lines(&mut self, look: Lookahead<'_>, _sink: &mut dyn Sink) -> usize {
        let text = look.text(0);
        if self.lines.len() > 1 && !text.starts_with([' ', '\t']) || self.lines.len() > MAX_LINES {
            return 0;
        }
        // This command does not align its tabs as `describe` does.
        self.lines.push((text.replace('\t', "        "), look.span(0)));
        1
    }

    fn close(mut self: Box<Self>, sink: &mut dyn Sink) -> Part {
        self.workload.fields = outline(self.lines.iter().skip(1).map(|(text, span)| (text.as_str(), *span)));
        sink.record(Record::Revision(&self.workload, self.number));
        Part::new("table", 0, phrase!("rollout history", "发布的历史"))
    }
}
