//! Messages of kubectl: errors, "No resources found", notices.
//!
//! ```text
//! The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?
//! Error from server (Forbidden): pods is forbidden: User "x" cannot list resource "pods" …
//! No resources found in default namespace.
//! ```

use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::formats::sentence::{emit_sentence, join_wrapped_sentence, sentence_meaning};
use crate::parse::message::{REMARK, classify, describe_message, is_notice};
use crate::parse::record::{Message, MessageClass, Record};

pub(crate) const FORMAT: ServerMessage = ServerMessage;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ServerMessage;

impl Format for ServerMessage {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        let text = look.text(0).trim();
        context.asked.may_show_kubectl() && (classify(text).is_some() || is_notice(text))
    }

    fn open(&self, _look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(Messages {
            context: context.clone(),
            class: None,
            namespace: None,
            open: false,
            noticed: false,
            patch: false,
            conflict: false,
            is_remark: false,
        }))
    }
}

/// Beginnings of the lines below a conflict. Source: kubectl, `cmd/apply`.
const CONFLICT: &[&str] =
    &["- .", "conflicts with ", "Please review the fields above", "are the ways you can", "* If you ", "* You may ", "  ", "See https://"];

/// Consecutive messages of one class: kubectl retries five times and prints five errors.
#[expect(clippy::struct_excessive_bools, reason = "each is another thing that was printed")]
struct Messages {
    context: Context,
    class: Option<MessageClass>,
    namespace: Option<String>,
    /// Whether a message has been read. A message of another class starts another part.
    open: bool,
    noticed: bool,
    /// Whether the rejected patch is still being printed.
    patch: bool,
    conflict: bool,
    is_remark: bool,
}

impl Reading for Messages {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let text = look.text(0).trim();
        // Below the error for a rejected patch, kubectl prints the patch and its object. Source: kubectl, `addSourceToErr` in `cmd/apply`.
        if self.patch {
            self.patch = !text.starts_with("for: ") && !look.text(1).trim().is_empty();
            emit_sentence(text, look.span(0), sink);
            return 1;
        }
        // The fields and the advice below a conflict of server-side apply.
        if self.conflict && CONFLICT.iter().any(|it| look.text(0).starts_with(it)) {
            return 1;
        }
        if !self.open && is_notice(text) {
            self.noticed = true;
            emit_sentence(text, look.span(0), sink);
            return 1;
        }
        let Some((class, namespace)) = classify(text) else { return 0 };
        if self.noticed || self.class.is_some_and(|have| have != class || class == MessageClass::Empty) {
            return 0;
        }
        (self.class, self.open) = (Some(class), true);
        self.patch = text.ends_with("error when applying patch:");
        self.conflict = text.contains("Apply failed with ");
        self.is_remark = text.starts_with(REMARK);
        self.namespace = namespace.map(str::to_owned);
        // A message is one line, which a terminal or a chat may have wrapped.
        let whole = Some(look)
            .filter(|it| class != MessageClass::Empty && it.len() > 1 && sentence_meaning(text).is_none())
            .and_then(join_wrapped_sentence);
        let (text, lines) = whole.as_ref().map_or((text, 1), |(text, _, lines)| (text.as_str(), *lines));
        sink.record(Record::Message(Message { class, text, namespace, span: look.span(0).to(look.span(lines - 1)) }));
        lines
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        let Some(class) = self.class else {
            return Part::new("server-error", 0, phrase!("a notice from kubectl", "kubectl 的提示"));
        };
        if self.is_remark {
            return Part::new("server-error", 0, phrase!("a note from Porthole", "Porthole 的备注"));
        }
        let command = &self.context.asked;
        let namespace = self
            .namespace
            .clone()
            .or_else(|| if command.has_all_namespaces() { Some("*".to_owned()) } else { self.context.namespace().map(str::to_owned) });
        let format = if class == MessageClass::Empty { "table" } else { "server-error" };
        Part {
            resource: self.context.resource().map(str::to_owned),
            namespace,
            ..Part::new(format, 0, describe_message(class, self.namespace.as_deref()))
        }
    }
}
