//! Reads JSON documents object by object, so that a list of any length needs the memory of one object.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_base::tree::json::documents::{Documents, Step};
use porthole_base::tree::json::{Filter, read};
use porthole_base::tree::{Place, Tree};

use crate::ingest::window::Window;
use crate::parse::format::{Context, Part, Sink, TextReading};
use crate::parse::formats::sentence::emit_sentence;
use crate::parse::issue::Issue;
use crate::parse::objects::emit::Objects;
use crate::parse::record::Places;

/// Fields that no rule reads: schemas, and metadata of the API server, which is half of `-o json`.
pub const FILTER: Filter = Filter { skip: &["managedFields", "kubectl.kubernetes.io/last-applied-configuration", "openAPIV3Schema"] };
/// The text is released in steps of this size.
const RELEASE_STEP: usize = 128 * 1024;
/// etcd rejects objects above 1.5 MB, so anything larger is not an API object.
const MAX_OBJECT_LEN: usize = 64 * 1024 * 1024;

/// Longer invalid JSON is not searched for known messages.
const MAX_ANSWER_LEN: usize = 4_000;

/// JSON that begins at the first line ahead.
pub(crate) struct JsonText {
    context: Context,
    objects: Objects,
    documents: Documents,
    tree: Tree,
    span: Span,
    list_kind: Option<String>,
    /// Items whose kind is not known yet, each with its span.
    waiting: Vec<(String, Span)>,
}

impl JsonText {
    pub(crate) fn new(context: &Context) -> Self {
        Self {
            context: context.clone(),
            objects: Objects::default(),
            documents: Documents::new(0, 0),
            tree: Tree::default(),
            span: Span::default(),
            list_kind: None,
            waiting: Vec::new(),
        }
    }

    /// Reads the buffered text. Returns `true` when the part has ended.
    fn step(&mut self, window: &mut Window<'_>, sink: &mut dyn Sink) -> bool {
        let (text, base) = window.raw();
        if self.span == Span::default() {
            self.span = base;
        }
        let places = Straight(base);
        loop {
            let step = self.documents.next(text, FILTER, &mut self.tree);
            match step {
                Step::Object { start, end, line, item, broken } => {
                    if item {
                        self.objects.list = true;
                    }
                    if let Some(at) = broken {
                        let inside = text.get(start..at).unwrap_or_default().matches('\n').count();
                        self.objects
                            .issues
                            .push(Issue { span: places.span(Place { start: at, end, line: line + inside }), message: self::broken() });
                        // Invalid JSON may still have a meaning, such as the answer of a database shell.
                        let raw = text.get(start..end).unwrap_or_default();
                        if !item && raw.len() < MAX_ANSWER_LEN {
                            emit_sentence(raw, places.span(Place { start, end, line }), sink);
                        }
                    }
                    let waits = item && self.documents.head().kind.is_none();
                    if waits && self.tree.root(text).is_some_and(|it| Objects::awaits(it, &self.context)) {
                        self.waiting.push((text.get(start..end).unwrap_or_default().to_owned(), places.span(Place { start, end, line })));
                    } else {
                        self.take(text, &places, sink);
                    }
                    self.span = self.span.to(places.span(Place { start: end, end, line }));
                    if self.documents.needed().0 >= RELEASE_STEP {
                        self.release(window);
                        return false;
                    }
                }
                Step::ListEnd => {
                    // An empty list has no item that would have set this flag.
                    self.objects.list |= self.objects.is_empty();
                    // Whatever follows is a separate list.
                    self.list_kind = self.documents.head().kind.clone();
                    self.end(sink);
                    self.objects.incomplete |= self.documents.head().goes_on;
                    let rest = text.get(self.documents.at()..).unwrap_or_default().split('\n').next().unwrap_or_default();
                    let same_line = rest.trim_start().starts_with(['{', '[']);
                    self.release(window);
                    return !same_line;
                }
                Step::More => {
                    let waiting = text.len() - self.documents.needed().0;
                    self.release(window);
                    if waiting > MAX_OBJECT_LEN || !window.read_more() {
                        self.cut(window, sink);
                        return true;
                    }
                    return false;
                }
                Step::Done => {
                    self.release(window);
                    return true;
                }
                Step::Bad => {
                    let at = self.documents.at();
                    let place = Place { start: at, end: at, line: self.documents.line() };
                    self.objects.issues.push(Issue { span: places.span(place), message: broken() });
                    self.objects.incomplete = true;
                    self.release(window);
                    self.end(sink);
                    return true;
                }
            }
        }
    }

    /// Emits the value in the tree.
    fn take(&mut self, text: &str, places: &dyn Places, sink: &mut dyn Sink) {
        if let Some(value) = self.tree.root(text) {
            let kind = self.documents.head().kind.clone().filter(|_| self.objects.list);
            self.objects.take(value, kind.as_deref(), places, &self.context, sink);
        }
    }

    /// Emits the items that were waiting for the kind of their list.
    fn end(&mut self, sink: &mut dyn Sink) {
        for (text, span) in std::mem::take(&mut self.waiting) {
            let _ = read(&text, 0, 0, FILTER, &mut self.tree);
            self.take(&text, &Straight(span), sink);
        }
    }

    /// Handles a text that ends inside an object: keeps the complete objects, and the complete fields of the last one.
    fn cut(&mut self, window: &mut Window<'_>, sink: &mut dyn Sink) {
        let (text, base) = window.raw();
        let places = Straight(base);
        let inside = self.documents.unfinished(text);
        if self.documents.in_list() || inside.is_some() {
            self.objects.incomplete = true;
            let end = Place { start: text.trim_end().len(), end: text.len(), line: text.trim_end().matches('\n').count() };
            self.objects.issues.push(Issue { span: places.span(end), message: cut_off() });
        }
        if let Some((start, line)) = inside {
            // The read fails at the cut, but leaves the fields before it in the tree.
            let _ = read(text, start, line, FILTER, &mut self.tree);
            self.tree.drop_unfinished();
            self.take(text, &places, sink);
        }
        self.list_kind = self.documents.head().kind.clone().filter(|_| self.objects.list);
        let rest = text.len();
        let lines = text.matches('\n').count();
        window.skip(rest, lines);
        self.end(sink);
    }

    fn release(&mut self, window: &mut Window<'_>) {
        let (at, line) = self.documents.needed();
        window.skip(at, line);
        self.documents.shift(at, line);
    }
}

impl TextReading for JsonText {
    fn read(mut self: Box<Self>, window: &mut Window<'_>, sink: &mut dyn Sink) -> Part {
        // A step that neither consumes text nor reads more input ends the part.
        let progress = |window: &Window<'_>| (window.position(), window.bytes_read());
        loop {
            let before = progress(window);
            if self.step(window, sink) || progress(window) == before {
                break;
            }
        }
        self.objects.close(self.list_kind.as_deref(), self.span, &self.context, sink)
    }
}

/// Maps places to spans in raw text that begins at the given span.
pub struct Straight(pub Span);

impl Places for Straight {
    fn span(&self, place: Place) -> Span {
        let short = crate::ingest::sources::offset;
        let line = self.0.line.saturating_add(short(place.line));
        Span {
            source: self.0.source,
            line,
            last: line,
            start: self.0.start.saturating_add(short(place.start)),
            end: self.0.start.saturating_add(short(place.end)),
        }
    }

    fn begin(&self) -> Option<Span> {
        Some(self.0)
    }
}

/// The message for invalid JSON.
pub(crate) fn broken() -> Phrase {
    phrase!(
        "The JSON is invalid here, so the rest of the document was skipped. It may have been edited by hand.",
        "这里不是合法的 JSON，因此没有读取该文档后面的内容。它可能被手工修改过。",
    )
}

/// The message for truncated JSON.
pub(crate) fn cut_off() -> Phrase {
    phrase!(
        "The output is truncated here; the complete objects above were read. Save the output with `kubectl … > out.json` \
            and open that file.",
        "输出在这里被截断：在此之前完整的内容已经读取。请用 `kubectl … > out.json` 保存，再打开该文件。",
    )
}
