//! Objects in YAML with braces: `kubectl get -o kyaml`.
//!
//! ```text
//! ---
//! {
//!   apiVersion: "v1",
//!   items: [{
//!     kind: "Pod",
//!   }, {
//!     kind: "Pod",
//!   }],
//! }
//! ```

use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_base::tree::{Place, Tree, yaml};

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::issue::Issue;
use crate::parse::objects::emit::Objects;
use crate::parse::objects::lines::Lines;
use crate::parse::objects::yaml_comments::is_filler;
use crate::parse::record::Places;

pub(crate) const FORMAT: Kyaml = Kyaml;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Kyaml;

/// Keys with which an object begins.
const FIRST_KEYS: [&str; 4] = ["apiVersion: ", "kind: ", "metadata: ", "items: "];
/// Maximum blank lines, comments and markers above an object.
const MAX_FILLER: usize = 8;
/// The brackets around an item of a list: those of the list object and of its `items`.
const LIST_DEPTH: usize = 2;

impl Format for Kyaml {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        context.asked.may_show_manifests() && begins_object(look)
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(KyamlLines { context: context.clone(), span: look.span(0), ..KyamlLines::default() }))
    }
}

fn begins_object(look: Lookahead<'_>) -> bool {
    let Some(at) = (0..MAX_FILLER).find(|at| !is_filler(look.text(*at))) else { return false };
    let Some(rest) = look.text(at).trim_start().strip_prefix('{') else { return false };
    let first = [rest, look.text(at + 1), look.text(at + 2)].into_iter().map(str::trim).find(|it| !it.is_empty());
    first.is_some_and(|first| FIRST_KEYS.iter().any(|key| first.starts_with(key)))
}

/// Documents that are being read. Each item of a list is read by itself, so a list needs the memory of one object.
#[derive(Default)]
struct KyamlLines {
    context: Context,
    objects: Objects,
    tree: Tree,
    lines: Lines,
    /// Number of open brackets.
    depth: usize,
    in_string: bool,
    /// Whether the last line ended with a backslash, which continues a string.
    is_continued: bool,
    list_kind: Option<String>,
    span: Span,
    last_line: Span,
}

impl KyamlLines {
    /// Follows the brackets and quotes of a line.
    fn scan(&mut self, text: &str) {
        let (mut escaped, mut before) = (false, b' ');
        for byte in text.bytes() {
            match byte {
                _ if escaped => escaped = false,
                b'\\' => escaped = self.in_string,
                b'"' => self.in_string = !self.in_string,
                _ if self.in_string => {}
                b'#' if before == b' ' => break,
                b'{' | b'[' => self.depth += 1,
                b'}' | b']' => self.depth = self.depth.saturating_sub(1),
                _ => {}
            }
            before = byte;
        }
        self.is_continued = escaped;
    }

    /// Whether a line can be part of the open object.
    fn belongs(&self, text: &str) -> bool {
        let is_field = text.starts_with(char::is_lowercase) && text.contains(": ");
        self.in_string || text.is_empty() || text.ends_with([',', '{', '[', '\\']) || text.starts_with(['}', ']', '"', '#']) || is_field
    }

    /// Adds the first line ahead with another text.
    fn push_as(&mut self, look: Lookahead<'_>, text: &str) {
        let end = self.lines.text.len();
        self.lines.push(look);
        self.lines.text.truncate(end);
        self.lines.text.extend([text, "\n"]);
    }

    fn flush(&mut self, sink: &mut dyn Sink) {
        if self.lines.is_empty() {
            return;
        }
        let outcome = yaml::read(&self.lines.text, 0, &mut self.tree);
        let first = self.lines.span(Place::default());
        if outcome.unread_lines > 0 {
            sink.incomplete_yaml(first.to(self.lines.last()));
            if !self.objects.incomplete {
                let message =
                    phrase!("Part of this object is not valid YAML and was skipped.", "这个对象有一部分不是合法的 YAML，已略过。");
                self.objects.issues.push(Issue { span: first, message });
            }
        }
        if let Some(root) = self.tree.root(&self.lines.text) {
            self.objects.take(root, self.list_kind.as_deref(), &self.lines, &self.context, sink);
        }
        self.lines.clear();
    }
}

impl Reading for KyamlLines {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let text = look.text(0).trim();
        let before = self.depth;
        // Each list is a separate part.
        let continues = if before == 0 { !self.objects.list && begins_object(look) } else { self.belongs(text) };
        if !continues {
            return 0;
        }
        self.last_line = look.span(0);
        if before == 0 && is_filler(text) {
            return 1;
        }
        self.scan(text);
        if before == 1 && text == "items: [{" {
            self.objects.list = true;
            self.lines.clear();
            self.push_as(look, "{");
        } else if self.objects.list && before == LIST_DEPTH + 1 && matches!(text, "}, {" | "}]," | "}]") {
            self.push_as(look, "}");
            self.flush(sink);
            if self.depth > LIST_DEPTH {
                self.push_as(look, "{");
            }
        } else if !self.objects.list || before > LIST_DEPTH {
            self.lines.push(look);
        }
        if let Some(kind) = text.strip_prefix("kind: ").filter(|_| before == 1) {
            self.list_kind = Some(kind.trim_matches(['"', ',']).to_owned()).filter(|kind| kind.ends_with("List"));
        }
        if self.depth == 0 {
            self.flush(sink);
        }
        1
    }

    fn is_inside_object(&self, look: Lookahead<'_>) -> bool {
        let text = look.text(0);
        // Lines further ahead are checked too, so the state of the scan alone does not decide.
        self.depth > 0 && (self.is_continued || text.starts_with(' ') && text.trim_end().ends_with([',', '\\']))
    }

    fn close(mut self: Box<Self>, sink: &mut dyn Sink) -> Part {
        if self.depth > 0 {
            self.objects.incomplete = true;
            let message = phrase!(
                "The output is truncated here. Save it with `kubectl … > out.yaml` and open that file.",
                "输出在这里被截断。请用 `kubectl … > out.yaml` 保存，再打开该文件。",
            );
            self.objects.issues.push(Issue { span: self.last_line, message });
        }
        self.flush(sink);
        self.objects.close(self.list_kind.as_deref(), self.span.to(self.last_line), &self.context, sink)
    }
}
