//! Reads YAML line by line. Each document, and each item of a list, is parsed separately.

use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_base::tree::{Place, Tree, yaml};

use crate::ingest::clean::indent;
use crate::ingest::repair::GUESSED;
use crate::ingest::window::Lookahead;
use crate::parse::fence::is_fence;
use crate::parse::format::{Context, MatchCertainty, Part, Reading, Sink};
use crate::parse::issue::Issue;
use crate::parse::issue::damage::{lost_indentation, stray_line};
use crate::parse::objects::emit::Objects;
use crate::parse::objects::lines::Lines;
use crate::parse::objects::yaml_comments::count_filler;
use crate::parse::objects::yaml_key::split_yaml_key;
use crate::parse::objects::yaml_manifest::{inspect, is_mistyped_key, is_omission};

/// How many invalid lines are reported one by one.
const MAX_ISSUES: usize = 5;
/// How many bytes of a list are parsed again for the anchors that its items share.
const MAX_REREAD_BYTES: usize = 8 << 20;
/// The keys that every object has exactly once.
const OPENING_KEYS: [&str; 3] = ["apiVersion", "kind", "metadata"];

pub(crate) struct YamlLines {
    context: Context,
    objects: Objects,
    tree: Tree,
    /// The lines of the current document or item.
    lines: Lines,
    /// The indentation of the document.
    base: usize,
    /// The indentation of the items of the current list; `usize::MAX` between `items:` and the first item.
    items: Option<usize>,
    list_kind: Option<String>,
    /// Items whose kind is not known yet.
    waiting: Vec<Lines>,
    /// Inside a block scalar, the indentation of its key.
    block: Option<usize>,
    span: Span,
    fragment: bool,
    /// Whether the current document ends at an omission, or continues below a line that is not YAML.
    is_interrupted: bool,
    /// Whether a document began with `---`.
    has_marks: bool,
    /// The earlier items of the list that define anchors.
    anchored: Lines,
    reread_bytes: usize,
    /// Which of `OPENING_KEYS` the current document has, in its order.
    opening: Vec<&'static str>,
}

impl YamlLines {
    /// Begins at the first line ahead.
    pub(crate) fn new(look: Lookahead<'_>, context: &Context) -> Self {
        let text = look.text(0);
        let fragment = !text.trim_start().starts_with(['a', 'k', 'i', '-']);
        Self {
            context: context.clone(),
            objects: Objects::default(),
            tree: Tree::default(),
            lines: Lines::default(),
            base: indent(text),
            items: None,
            list_kind: None,
            waiting: Vec::new(),
            block: None,
            span: look.span(0),
            fragment,
            is_interrupted: false,
            has_marks: false,
            anchored: Lines::default(),
            reread_bytes: 0,
            opening: Vec::new(),
        }
    }

    /// Whether a line belongs to the document.
    fn belongs(&self, text: &str) -> bool {
        let depth = indent(text);
        let inner = text.trim_start();
        if self.is_in_block(text) || depth > self.base {
            return true;
        }
        let dash = inner.starts_with("- ") || inner == "-";
        (depth == self.base && (split_yaml_key(inner).is_some_and(is_object_key) || dash || inner.starts_with('#'))) || is_mark(text)
    }

    /// Like `belongs`, but also accepts a mistyped key.
    fn continues(&self, look: Lookahead<'_>) -> bool {
        let text = look.text(0);
        self.belongs(text) || self.items.is_none() && indent(text) == self.base && is_mistyped_key(text, look.text(1))
    }

    /// Notes why the document ends before the first line ahead.
    fn stop_at(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) {
        let (text, next) = (look.text(0), look.text(1));
        if text.trim_start().starts_with("{{") {
            sink.template(look.span(0));
        }
        let is_field = |(key, _): (&str, &str)| key.starts_with(char::is_lowercase) && !matches!(key, "apiVersion" | "kind");
        let has_more_fields = indent(next) > self.base && split_yaml_key(next.trim_start().trim_start_matches("- ")).is_some_and(is_field);
        self.is_interrupted = has_more_fields || is_omission(text);
        let is_live = || ["status:\n", " resourceVersion: "].iter().any(|it| self.lines.text.contains(it));
        if indent(next) > self.base + 1 && !is_omission(text) && !is_fence(text) && is_live() {
            self.objects.issues.push(Issue { span: look.span(0), message: stray_line() });
        }
    }

    /// Notes a line whose indentation was guessed, or a field of a status at the left edge.
    fn check_indentation(&mut self, look: Lookahead<'_>) {
        let text = look.text(0);
        let is_misplaced = !self.fragment && matches!(text.get(self.base..), Some("containerStatuses:" | "lastState:" | "waiting:"));
        if is_misplaced || text.ends_with(GUESSED) {
            self.is_interrupted = true;
            let message = lost_indentation();
            if self.objects.issues.last().is_none_or(|issue| issue.message != message) {
                self.objects.issues.push(Issue { span: look.span(0), message });
            }
        }
    }

    /// Whether a line lies inside the current object and changes nothing about how later lines are read. Most lines do.
    fn is_inner_line(&self, text: &str) -> bool {
        let depth = indent(text);
        let is_inside = depth > self.base && self.items.map_or(!self.objects.list, |items| depth > items);
        is_inside
            && text.as_bytes().last().is_some_and(u8::is_ascii_graphic)
            && self.block.map_or_else(|| !begins_block(text), |key| depth > key)
    }

    /// Whether a line is part of the open block scalar.
    fn is_in_block(&self, text: &str) -> bool {
        self.block.is_some_and(|key| indent(text) > key)
    }

    /// Whether the lines ahead are comments with more YAML below them.
    fn is_comment(&self, look: Lookahead<'_>) -> bool {
        let Some(count) = count_filler(look).filter(|count| *count > 0) else { return false };
        let below = look.text(count);
        let inner = below.trim_start();
        // At the left edge, `panic: boom` is more likely the output of the command than a field.
        let is_field = |(key, value): (&str, &str)| {
            is_object_key((key, value)) && (indent(below) > self.base || value.trim().is_empty() || matches!(key, "apiVersion" | "kind"))
        };
        split_yaml_key(inner.strip_prefix("- ").unwrap_or(inner)).is_some_and(is_field)
    }

    fn flush(&mut self, ended: bool, sink: &mut dyn Sink) {
        if self.lines.is_empty() {
            return;
        }
        let outcome = yaml::read(&self.lines.text, 0, &mut self.tree);
        for at in outcome.unread.iter().take(MAX_ISSUES) {
            let line = self.lines.text.get(..*at).unwrap_or_default().matches('\n').count();
            let span = crate::parse::record::Places::span(&self.lines, Place { line, ..Place::default() });
            self.objects.issues.push(Issue { span, message: not_yaml() });
        }
        let joined = self.with_earlier_anchors();
        let lines = joined.as_ref().unwrap_or(&self.lines);
        let root = self.tree.root(&lines.text);
        let may_lack_fields = self.items.is_none() && inspect(&self.lines, root, sink) || self.tree.has_unknown_alias;
        if std::mem::take(&mut self.is_interrupted) || may_lack_fields || outcome.unread_lines > 0 {
            sink.incomplete_yaml(self.lines.line(0).to(self.lines.last()));
        }
        if let Some(root) = root {
            let value = if self.items.is_some() { root.children().last().unwrap_or(root) } else { root };
            let kind = self.list_kind.clone();
            if kind.is_none() && self.items.is_some() && !ended && Objects::awaits(value, &self.context) {
                return self.waiting.push(std::mem::take(&mut self.lines));
            }
            self.objects.take(value, kind.as_deref(), lines, &self.context, sink);
        }
        self.lines.clear();
    }

    /// Parses an item again, after the earlier items whose anchors it needs, and returns the lines of them all.
    fn with_earlier_anchors(&mut self) -> Option<Lines> {
        let (has_anchors, is_item) = (self.tree.has_anchors, self.items.is_some());
        let needs_earlier = is_item && self.tree.has_unknown_alias && !self.anchored.is_empty() && self.reread_bytes < MAX_REREAD_BYTES;
        let joined = needs_earlier.then(|| self.anchored.clone().followed_by(&self.lines));
        if let Some(joined) = &joined {
            self.reread_bytes += joined.text.len();
            yaml::read(&joined.text, 0, &mut self.tree);
        }
        if has_anchors && is_item {
            self.anchored = std::mem::take(&mut self.anchored).followed_by(&self.lines);
        }
        joined
    }

    /// Whether the `...` ahead ends a document. People also write it to mark an omission, but seldom beside `---`.
    fn is_document_end(&self, look: Lookahead<'_>) -> bool {
        let next = (1..look.len()).map(|at| look.text(at)).find(|line| !line.trim().is_empty() && !line.starts_with('#'));
        let is_last = next.is_none_or(|line| !self.belongs(line));
        (next.is_some_and(|line| line.starts_with("---")) || self.has_marks && is_last) && !self.lines.text.trim_end().ends_with(':')
    }

    /// The opening key on the first line ahead. Where indentation is lost, inner keys are at the left edge too, so `metadata` needs its block.
    fn opening_key(&self, look: Lookahead<'_>) -> Option<&'static str> {
        let text = Some(look.text(0)).filter(|text| indent(text) == self.base)?;
        let (key, _) = split_yaml_key(text.trim_start())?;
        OPENING_KEYS.into_iter().find(|known| *known == key && (key != "metadata" || indent(look.text(1)) > self.base))
    }

    /// Ends a document, and emits the items that were waiting for the kind of their list.
    fn end(&mut self, sink: &mut dyn Sink) {
        self.flush(false, sink);
        for lines in std::mem::take(&mut self.waiting) {
            (self.lines, self.items) = (lines, Some(0));
            self.flush(true, sink);
        }
        self.opening.clear();
    }

    /// Updates the state of the list from a line, and flushes the previous item if the line ends it.
    fn list(&mut self, text: &str, sink: &mut dyn Sink) {
        let depth = indent(text);
        let inner = text.trim_start();
        let dash = inner.starts_with("- ") || inner == "-";
        if let Some(items) = self.items {
            if dash && depth == items {
                self.flush(false, sink);
            } else if depth <= self.base && !dash {
                // After the items come keys of the list itself.
                self.flush(false, sink);
                self.items = None;
            }
        }
        // An array without a List around it: `yq '.items'`.
        let object = || inner.get(2..).and_then(|it| split_yaml_key(it.trim_start())).is_some_and(|(name, _)| OPENING_KEYS.contains(&name));
        if self.items.is_none() && self.lines.is_empty() && dash && depth == self.base && object() {
            self.items = Some(depth);
        }
        if self.items.is_none() && depth == self.base && inner.trim_end() == "items:" {
            self.objects.list = true;
            // Keys before the items describe the list, not an object.
            self.lines.clear();
            self.items = Some(usize::MAX);
        } else if self.items == Some(usize::MAX) && dash {
            self.items = Some(depth);
        }
        if self.items.is_none()
            && depth == self.base
            && let Some(("kind", kind)) = split_yaml_key(inner)
        {
            self.list_kind = Some(kind.trim().to_owned()).filter(|kind| kind.ends_with("List"));
        }
    }
}

impl Reading for YamlLines {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let text = look.text(0);
        if self.is_inner_line(text) {
            self.span = self.span.to(look.span(0));
            self.lines.push(look);
            return 1;
        }
        if text.trim().is_empty() {
            let Some(next) = (1..look.len()).find(|at| !look.text(*at).trim().is_empty()) else { return 1 };
            if !self.continues(look.from(next)) || self.lines.is_empty() && self.items.is_none() && !self.objects.list {
                self.stop_at(look.from(next), sink);
                return 0;
            }
            self.lines.push(look);
            return 1;
        }
        if !self.continues(look) && !(self.lines.is_empty() && self.objects.count == 0) {
            self.stop_at(look, sink);
            return 0;
        }
        if !self.is_in_block(text) {
            self.block = None;
        }
        // Outputs and files are often joined without `---`.
        let key = self.opening_key(look);
        let begins_another = self.opening.len() == OPENING_KEYS.len() && self.opening.first() == key.as_ref() && !is_only_repeated(look);
        // Each list is a separate part, because it has its own kind, which follows its items.
        if (is_mark(text) || begins_another) && self.objects.list {
            return 0;
        }
        if begins_another {
            self.end(sink);
        }
        self.opening.extend(key.filter(|key| !self.opening.contains(key)));
        self.span = self.span.to(look.span(0));
        if is_mark(text) {
            self.is_interrupted = text.starts_with('.') && !self.lines.is_empty() && !self.is_document_end(look);
            self.has_marks |= text.starts_with('-');
            self.end(sink);
            (self.items, self.list_kind) = (None, None);
            return 1;
        }
        // The indentation of a comment says nothing about the list.
        if self.block.is_none() && !text.trim_start().starts_with('#') {
            self.list(text, sink);
            if begins_block(text) {
                self.block = Some(indent(text));
            }
        }
        self.check_indentation(look);
        if self.objects.list && self.items.is_none() {
            // Keys of the list after its items.
            return 1;
        }
        if self.items != Some(usize::MAX) {
            self.lines.push(look);
        }
        1
    }

    fn is_inside_object(&self, look: Lookahead<'_>) -> bool {
        let text = look.text(0);
        if is_fence(text) {
            return self.is_in_block(text);
        }
        !self.lines.is_empty() && (indent(text) > self.base || text.trim_start().starts_with("- ") && !text.contains('`'))
            || self.is_comment(look)
    }

    fn close(mut self: Box<Self>, sink: &mut dyn Sink) -> Part {
        self.end(sink);
        let list_kind = self.list_kind.take();
        let mut part = self.objects.close(list_kind.as_deref(), self.span, &self.context, sink);
        if self.fragment && part.format == "unknown" {
            part = Part {
                certainty: MatchCertainty::Likely,
                issues: Vec::new(),
                ..Part::new("objects", 0, phrase!("part of a YAML object", "YAML 对象的一部分"))
            };
            let message = phrase!(
                "The start of this object is missing, including its kind and name. Copy the whole output again.",
                "这个对象缺少开头，因此不知道它的类型和名称。请重新复制完整的输出。",
            );
            part.issues.push(Issue { span: self.span, message });
        }
        part
    }
}

/// Whether an unindented key belongs to an object. Such keys start in lower case, and only a few have a sentence as their value. `Error: …`
/// and `curl: (6) …` are the output of another program.
fn is_object_key((key, value): (&str, &str)) -> bool {
    let value = value.trim();
    let sentence = value.contains(' ') && !value.starts_with(['"', '\'', '[', '{', '|', '>', '#', '&', '*', '!']);
    let holds_text = matches!(key, "message" | "note" | "description" | "reason" | "value");
    !key.starts_with(|it: char| it.is_ascii_uppercase())
        && (!sentence || holds_text || value.split_once(" #").is_some_and(|(it, _)| !it.trim_end().contains(' ')))
}

/// Whether the opening key ahead is written twice in one object. A new object would not go on with its `spec`, or end.
fn is_only_repeated(look: Lookahead<'_>) -> bool {
    let next = (1..look.len()).map(|at| look.text(at).trim()).find(|line| !line.is_empty());
    next.is_none_or(|line| is_mark(line) || matches!(line, "spec:" | "status:"))
}

fn is_mark(text: &str) -> bool {
    matches!(text.trim_end(), "---" | "...") || text.starts_with("--- ")
}

/// Whether a line ends in the header of a block scalar: `key: |`, `- >-`, `key: |2 # comment`.
fn begins_block(text: &str) -> bool {
    if memchr::memchr2(b'|', b'>', text.as_bytes()).is_none() {
        return false;
    }
    let mut words = text.split_whitespace().take_while(|word| !word.starts_with('#'));
    let mut last = words.next().unwrap_or_default();
    let before = words.fold("", |_, word| std::mem::replace(&mut last, word));
    let header = last.strip_prefix(['|', '>']).is_some_and(|rest| rest.bytes().all(|it| matches!(it, b'+' | b'-' | b'1'..=b'9')));
    header && (before == "-" || before.ends_with(':'))
}

/// The message for a line that is not valid YAML.
fn not_yaml() -> porthole_base::i18n::Phrase {
    phrase!("Skipped: this line is not valid YAML.", "这一行在此处不是合法的 YAML，已略过。")
}
