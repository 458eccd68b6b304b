//! Tables whose columns the user chose. Their rows are translated into the columns that `kubectl get` prints by default.
//!
//! ```text
//! $ kubectl get pods -o custom-columns=Pod:.metadata.name,Up:.status.containerStatuses[*].ready
//! Pod     Up
//! web-1   true,false
//! ```

use porthole_base::span::Span;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::record::{Column, Listed, Record, Row};
use crate::parse::table::counted::count_phrase;
use crate::parse::table::custom::Layout;
use crate::parse::table::custom::meaning::Meaning;
use crate::parse::table::custom::translate::translate;

pub(crate) const FORMAT: CustomColumns = CustomColumns;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CustomColumns;

impl Format for CustomColumns {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        Layout::detect(look, context).is_some()
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        let layout = Layout::detect(look, context).unwrap_or_default();
        let whole = layout.has_header || context.asked.omits_headers();
        Opened::Lines(Box::new(Rows {
            is_at_header: layout.has_header,
            layout,
            context: context.clone(),
            count: 0,
            whole,
            span: look.span(0),
        }))
    }
}

struct Rows {
    layout: Layout,
    context: Context,
    is_at_header: bool,
    count: u32,
    /// Whether the list is complete.
    whole: bool,
    span: Span,
}

impl Reading for Rows {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        if std::mem::take(&mut self.is_at_header) {
            return 1;
        }
        let Some(values) = self.layout.row(look.text(0)) else {
            // The line may be a damaged row.
            self.whole &= look.text(0).trim().is_empty();
            return 0;
        };
        let span = look.span(0);
        emit_row(&self.layout.resource, translate(&self.layout.resource, &values), self.context.namespace(), span, sink);
        self.count += 1;
        self.span = self.span.to(span);
        1
    }

    fn close(self: Box<Self>, sink: &mut dyn Sink) -> Part {
        let Layout { resource, meanings, certainty, .. } = self.layout;
        let has_namespaces = meanings.contains(&Meaning::Column("NAMESPACE"));
        let listed = Listed { resource: &resource, has_namespaces, namespace: None, whole: self.whole, rows: self.count, span: self.span };
        sink.record(Record::Listed(listed));
        let namespace = if has_namespaces { Some("*") } else { self.context.namespace() }.map(str::to_owned);
        let part = Part::new(if resource == "events" { "events" } else { "table" }, self.count, count_phrase(self.count, &resource));
        Part { certainty: certainty.unwrap_or(part.certainty), namespace, resource: Some(resource), ..part }
    }
}

/// Emits a row from the names of kubectl's columns and their values.
pub(super) fn emit_row(resource: &str, values: Vec<(String, String)>, namespace: Option<&str>, span: Span, sink: &mut dyn Sink) {
    let (mut text, mut columns, mut cells) = (String::new(), Vec::new(), Vec::new());
    for (name, value) in values {
        columns.push(Column { name, start: text.len() });
        cells.push((text.len(), text.len() + value.len()));
        text.extend([&value, "   "]);
    }
    let row = Row { resource, namespace: None, name: "", columns: &columns, text: &text, cells: &cells, span };
    let namespace = row.cell("NAMESPACE").or(namespace);
    sink.record(Record::Row(Row { namespace, name: row.cell("NAME").unwrap_or_default(), ..row }));
}
