//! Output about permissions, the kubectl configuration and API resources. It is recognised, but says nothing about the cluster's
//! state.
//!
//! ```text
//! Resources   Non-Resource URLs   Resource Names   Verbs
//! pods        []                  []               [get list]
//! ```

use porthole_base::i18n::Phrase;
use porthole_base::i18n::Text;
use porthole_base::phrase;
use porthole_base::text;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::formats::foreign::sign::matches_sign;
use crate::parse::formats::rollout::{awaited_success, deleted, history};
use crate::parse::formats::sentence::emit_sentence;
use crate::parse::objects::emit::configuration;
use crate::parse::record::{Level, LogLine, LogOf, Message, MessageClass, Record};
use crate::parse::table::header::header;

/// Output about kubectl itself rather than about the cluster.
pub(crate) const FORMAT: Shapes = Shapes(SHAPES);

/// Describes the output of `-o jsonpath` and templates, whose values have no known meaning.
pub const REQUESTED_VALUES: Text = text!("requested values", "所查询的值");

/// Outputs whose lines are only counted.
#[derive(Clone, Copy)]
pub(crate) struct Shapes(pub &'static [Shape]);

/// One kind of output.
#[derive(Clone, Copy)]
pub(crate) struct Shape {
    /// Whether it begins at the first line ahead.
    pub begins: fn(Lookahead<'_>, &Context) -> bool,
    /// Whether a line belongs to it. The first line always does.
    pub goes_on: fn(&str) -> bool,
    /// Whether a line is counted.
    pub counts: fn(&str) -> bool,
    /// The id of the format that it is reported as.
    pub format: &'static str,
    /// The description, given the number of lines.
    pub words: fn(u32) -> Phrase,
}

const SHAPES: &[Shape] = &[
    Shape {
        // Headers in capitals belong to ordinary tables.
        begins: |look, context| context.asked.prints_values() && header(look.text(0)).is_none(),
        goes_on: |line| !line.is_empty(),
        counts: |_| false,
        format: "table",
        words: |_| REQUESTED_VALUES.phrase(),
    },
    Shape {
        begins: |look, context| context.asked.verb == "api-resources" && is_word(look.text(0)),
        goes_on: is_word,
        counts: is_word,
        format: "table",
        words: |n| phrase!("{n} resource ‹kind|kinds› supported by the server", "服务器支持的资源类型：{n} 种", n = n),
    },
    Shape {
        begins: |look, _| matches_sign("Resources…Non-Resource URLs…Resource Names…Verbs", look.text(0)),
        goes_on: |line| line.contains('['),
        counts: |line| line.contains('['),
        format: "table",
        words: |n| phrase!("user permissions: {n} ‹rule|rules›", "该用户的权限：{n} 条规则", n = n),
    },
    Shape {
        begins: |look, context| context.asked.verb == "auth" && is_answer(look.text(0)),
        goes_on: is_answer,
        counts: |_| false,
        format: "table",
        words: |_| phrase!("the result of a permission check", "权限检查的结果"),
    },
    Shape {
        begins: |look, _| matches_sign("ATTRIBUTE…VALUE", look.text(0)) && matches_sign("Username", look.text(1)),
        goes_on: |line| ["Username", "UID", "Groups", "Extra"].iter().any(|key| matches_sign(key, line)),
        counts: |_| false,
        format: "table",
        words: |_| phrase!("the user as seen by the server", "服务器识别出的用户"),
    },
    Shape {
        begins: |look, _| matches_sign("CURRENT…NAME…CLUSTER", look.text(0)),
        goes_on: |line| (1..=6).contains(&line.split_whitespace().count()),
        counts: |line| !matches_sign("CURRENT", line),
        format: "table",
        words: configuration,
    },
    Shape {
        // `current-context`, `get-clusters`. `config view` prints YAML, whose keys end with a colon.
        begins: |look, context| context.asked.verb == "config" && is_word(look.text(0)),
        goes_on: is_word,
        counts: |line| line.trim() != "NAME",
        format: "table",
        words: |n| phrase!("{n} ‹name|names› from the kubeconfig", "kubectl 配置中的名称：{n} 个", n = n),
    },
    Shape {
        begins: |look, _| matches_sign("NAME…SHORTNAMES…NAMESPACED…KIND", look.text(0)),
        goes_on: is_resource,
        counts: is_resource,
        format: "table",
        words: |n| phrase!("{n} resource ‹kind|kinds› supported by the server", "服务器支持的资源类型：{n} 种", n = n),
    },
    Shape {
        begins: |look, context| {
            is_version(look.text(0)) && (context.asked.verb == "api-versions" || (1..3).all(|at| is_version(look.text(at))))
        },
        goes_on: is_version,
        counts: is_version,
        format: "table",
        words: |n| phrase!("{n} API ‹version|versions› supported by the server", "服务器支持的 API 版本：{n} 个", n = n),
    },
    Shape {
        begins: |look, _| {
            [["KIND:", "VERSION:"], ["GROUP:", "KIND:"]].iter().any(|keys| (0..2).zip(keys).all(|(at, key)| look.text(at).starts_with(key)))
        },
        goes_on: |line| line.is_empty() || line.starts_with(' ') || EXPLAIN.iter().any(|key| line.starts_with(key)),
        counts: |_| false,
        format: "describe",
        words: |_| phrase!("documentation for a kind or field", "资源类型或字段的文档"),
    },
    Shape {
        begins: |look, _| matches_sign("diff -…/LIVE-…/MERGED-", look.text(0)),
        goes_on: |line| line.is_empty() || line.starts_with([' ', '+', '-', '\\', '@']) || line.starts_with("diff -"),
        counts: |line| line.starts_with("diff -"),
        format: "objects",
        words: |n| phrase!("{n} ‹object|objects› that would change", "将会更改的对象：{n} 个", n = n),
    },
];

/// The keys of `kubectl explain`.
const EXPLAIN: &[&str] = &["GROUP:", "KIND:", "VERSION:", "RESOURCE:", "FIELD:", "FIELDS:", "DESCRIPTION:", "ENUM:", "DEPRECATED"];

fn is_answer(line: &str) -> bool {
    let line = line.trim();
    matches!(line, "yes" | "no") || line.starts_with("no - ")
}

fn is_word(line: &str) -> bool {
    let line = line.trim();
    !line.is_empty() && !line.ends_with(':') && !line.contains(char::is_whitespace)
}

/// A row of `kubectl api-resources`: NAMESPACED (true or false) comes before KIND.
fn is_resource(line: &str) -> bool {
    let mut words = line.split_whitespace().skip(1).skip_while(|word| !matches!(*word, "true" | "false")).skip(1);
    words.next().is_some_and(|kind| kind.starts_with(|c: char| c.is_ascii_uppercase()))
}

/// `apps/v1`, `v1`.
fn is_version(line: &str) -> bool {
    let line = line.trim();
    let (group, version) = line.rsplit_once('/').unwrap_or(("core", line));
    let number = version.strip_prefix('v').unwrap_or_default().replace("alpha", "").replace("beta", "");
    let plain = |text: &str| text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || matches!(byte, b'.' | b'-'));
    !group.is_empty() && plain(group) && !number.is_empty() && number.len() < 5 && number.bytes().all(|byte| byte.is_ascii_digit())
}

impl Shapes {
    fn find(&self, look: Lookahead<'_>, context: &Context) -> Option<&'static Shape> {
        self.0.iter().find(|shape| context.asked.may_show_kubectl() && (shape.begins)(look, context))
    }
}

impl Format for Shapes {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        self.find(look, context).is_some()
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        let shape = self.find(look, context);
        let is_quoted = history(look) || shape.is_some_and(|it| it.format != "table");
        Opened::Lines(Box::new(CountedLines { shape, context: context.clone(), rows: 0, begun: false, is_quoted }))
    }
}

struct CountedLines {
    shape: Option<&'static Shape>,
    context: Context,
    rows: u32,
    begun: bool,
    /// Whether its lines are documentation, manifests or change causes, whose words report no fault.
    is_quoted: bool,
}

impl Reading for CountedLines {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let text = look.text(0).trim_end();
        let Some(shape) = self.shape else { return 0 };
        // Neither trailing blank lines nor a table right below belong to it.
        let more = |at: usize| !look.text(at).trim().is_empty() && (at == 1 || (shape.goes_on)(look.text(at)));
        let ends = text.is_empty() && !more(1) && !more(2) || header(text).is_some() || !(shape.goes_on)(text);
        if std::mem::replace(&mut self.begun, true) && ends {
            return 0;
        }
        self.rows += u32::from((shape.counts)(text));
        if self.is_quoted {
            return 1;
        }
        emit_sentence(text, look.span(0), sink);
        // The drain keeps retrying, but what blocks it is an error all the same.
        if text.starts_with("error when evicting ") {
            sink.record(Record::Message(Message { class: MessageClass::Other, text, namespace: None, span: look.span(0) }));
        }
        let deletion = deleted(text).map(|(kind, name)| ("object-deleted", kind, name));
        if let Some((signature, kind, name)) = deletion.or_else(|| awaited_success(text)) {
            let of = LogOf { namespace: self.context.namespace(), name: Some(name).filter(|name| !name.is_empty()), program: Some(kind) };
            sink.record(Record::Log(LogLine { of, signature, level: Level::Info, at: None, message: text, span: look.span(0) }));
        }
        1
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        let Some(shape) = self.shape else { return Part::new("table", 0, Phrase::default()) };
        let part = Part::new(shape.format, self.rows, (shape.words)(self.rows));
        let command = &self.context.asked;
        if command.verb != "get" {
            return part;
        }
        let all = command.has_all_namespaces().then_some("*");
        Part { resource: command.resource().map(str::to_owned), namespace: all.or(self.context.namespace()).map(str::to_owned), ..part }
    }
}
