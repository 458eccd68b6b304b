//! The tools of the MCP server. Their descriptions and errors are for a model, and are in English only.

use porthole_base::i18n::Lang;
use porthole_base::kind::Kind;
use porthole_diagnose::reach::reach;
use porthole_explain::find::find;
use porthole_export::clean::printable;
use porthole_export::compose::assistant::{ASSISTANT_SIZE, Source, assistant_text, incident_blocks};
use porthole_export::compose::object::{object_blocks, object_of_line};
use porthole_export::document::{Block, Quotation};
use porthole_export::markdown::markdown;
use porthole_model::object_ref::ObjectRef;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::outgoing::Outgoing;
use porthole_share::outgoing::contents::{Contents, Scope};
use rmcp::model::{ToolAnnotations, object};
use serde_json::{Map, Value, json};

use crate::commands::reach::blocks as reach_blocks;
use crate::options::Options;

/// Objects and lines in the reply to a search.
const MAX_MATCHES: usize = 40;
const MAX_LINE_CHARS: usize = 300;
const CUT: &str = "[Cut at the size limit. Ask for less, or start the server with a larger --size.]\n";

/// The text of a reply, or of an error.
type Outcome = Result<String, String>;

struct Tool {
    name: &'static str,
    description: &'static str,
    /// The name, JSON type and description of each argument. The first `required` of them must be given.
    arguments: &'static [(&'static str, &'static str, &'static str)],
    required: usize,
    run: fn(&Tools, &Value) -> Outcome,
}

const TOOLS: [Tool; 5] = [
    Tool {
        name: "diagnosis",
        description: "The cluster in a few lines, its incidents with their proof, unexplained errors, and what the input does not show.",
        arguments: &[],
        required: 0,
        run: |tools, _| Ok(tools.diagnosis()),
    },
    Tool {
        name: "incident",
        description: "One incident in full: cause, proof, fix, effects and impact.",
        arguments: &[("number", "integer", "Its place in the diagnosis, from 1.")],
        required: 1,
        run: |tools, arguments| tools.incident(arguments),
    },
    Tool {
        name: "object",
        description: "One Kubernetes object with its state, findings, last change, events, log and spec.",
        arguments: &[
            ("name", "string", "NAME or NAMESPACE/NAME."),
            ("kind", "string", "Such as Pod or deploy."),
            ("namespace", "string", "Its namespace."),
        ],
        required: 1,
        run: |tools, arguments| tools.object(arguments),
    },
    Tool {
        name: "search",
        description: "Finds objects by name, kind, namespace, label, node, image or status, and lines that contain all the words.",
        arguments: &[
            ("query", "string", "Words, in any case. ns:, kind:, node:, image:, status: or label: restricts a word to that property."),
            ("page", "integer", "For more matches: 2, 3 and so on."),
        ],
        required: 1,
        run: |tools, arguments| tools.search(arguments),
    },
    Tool {
        name: "reach",
        description: "Whether one workload can connect to another, judged from DNS, Services and NetworkPolicies. No connection is made.",
        arguments: &[
            ("from", "string", "A workload or pod: NAME or NAMESPACE/NAME."),
            ("to", "string", "A workload, Service, DNS name or URL, optionally with :PORT."),
        ],
        required: 2,
        run: |tools, arguments| tools.reach(arguments),
    },
];

/// The tools, as `tools/list` describes them.
pub(crate) fn list() -> Vec<rmcp::model::Tool> {
    let mut described = Vec::new();
    for tool in &TOOLS {
        let mut properties = Map::new();
        for (name, kind, about) in tool.arguments {
            properties.insert((*name).to_owned(), json!({ "type": kind, "description": about }));
        }
        let required: Vec<&str> = tool.arguments.iter().take(tool.required).map(|(name, ..)| *name).collect();
        let schema = object(json!({ "type": "object", "properties": properties, "required": required }));
        let annotations = ToolAnnotations::new().read_only(true).open_world(false);
        described.push(rmcp::model::Tool::new(tool.name, tool.description, schema).with_annotations(annotations));
    }
    described
}

pub(crate) struct Tools {
    session: Session,
    report: Report,
    lang: Lang,
    /// The most characters of a reply.
    size: usize,
    /// All that is served without `--full`.
    outgoing: Option<Outgoing>,
}

impl Tools {
    pub(crate) fn new(session: Session, report: Report, options: &Options) -> Self {
        let outgoing = (options.scope != Scope::Everything).then(|| Outgoing::new(&session, &report, &Contents::default()));
        Self { session, report, lang: options.lang, size: options.size.unwrap_or(ASSISTANT_SIZE), outgoing }
    }

    /// `None` if no tool has this name.
    pub(crate) fn call(&self, name: &str, arguments: &Value) -> Option<Outcome> {
        let tool = TOOLS.iter().find(|it| it.name == name)?;
        Some((tool.run)(self, arguments).map(|text| bounded(text, self.size)).map_err(|problem| bounded(problem, self.size)))
    }

    fn serves_everything(&self) -> bool {
        self.outgoing.is_none()
    }

    /// The text that every tool answers from.
    fn served(&self) -> (&Session, &Report) {
        self.outgoing.as_ref().map_or((&self.session, &self.report), |outgoing| (outgoing.session(), outgoing.report()))
    }

    /// Calls `write` with the served report and its lines. Only `--full` adds the lines around an error.
    fn with_source<T>(&self, write: impl FnOnce(&Report, &Source<'_>) -> T) -> T {
        let quote = |span| self.outgoing.as_ref().map_or_else(|| self.session.line_text(span), |outgoing| outgoing.line_text(span)).into();
        let lines = |source, from, to| self.session.lines(source, from, to);
        write(self.served().1, &Source { quote: &quote, lines: self.serves_everything().then_some(&lines) })
    }

    fn diagnosis(&self) -> String {
        let differs = self.outgoing.as_ref().is_some_and(|outgoing| outgoing.differs);
        let notice = if differs {
            "Part of the diagnosis depends on withheld text. The user sees all of it with `porthole diagnose`.\n\n"
        } else {
            ""
        };
        let size = self.size.saturating_sub(notice.len());
        notice.to_owned() + &self.with_source(|report, source| assistant_text(report, self.lang, source, &[], size))
    }

    fn incident(&self, arguments: &Value) -> Outcome {
        let index = arguments.get("number").and_then(Value::as_u64).and_then(|it| usize::try_from(it).ok()?.checked_sub(1));
        let blocks = index.and_then(|at| self.with_source(|report, source| incident_blocks(report, at, self.lang, source)));
        let problem =
            || format!("`number` must be the number of an incident. The diagnosis has {}.", self.report.diagnosis.incidents.len());
        Ok(markdown(&blocks.ok_or_else(problem)?, self.lang))
    }

    fn object(&self, arguments: &Value) -> Outcome {
        let (name, (session, report)) = (required(arguments, "name")?, self.served());
        let (kind, namespace) = (optional(arguments, "kind")?.map(Kind::parse), optional(arguments, "namespace")?);
        let (namespace, name) = name.split_once('/').map_or((namespace, name), |(namespace, name)| (Some(namespace), name));
        let cluster = &report.cluster;
        let all = cluster.pods.keys().chain(cluster.others.keys()).chain(cluster.nodes.values().map(|it| &it.id));
        let fits = |id: &&ObjectRef| {
            id.name == name
                && kind.as_ref().is_none_or(|it| *it == id.kind)
                && namespace.is_none_or(|it| id.namespace.as_deref() == Some(it))
        };
        match all.filter(fits).take(MAX_MATCHES).collect::<Vec<_>>().as_slice() {
            [] => Err("The input has no such object. Use `search` to find its name.".to_owned()),
            [id] => {
                let source = Source {
                    quote: &|span| session.line_text(span).into(),
                    lines: Some(&|source, from, to| session.lines(source, from, to)),
                };
                Ok(markdown(&object_blocks(report, id, self.lang, &source, self.serves_everything()), self.lang) + self.omissions())
            }
            several => Err(format!(
                "Several objects have this name. Give `kind` and `namespace`: {}",
                several.iter().map(|it| full_name(it)).collect::<Vec<_>>().join(", ")
            )),
        }
    }

    fn search(&self, arguments: &Value) -> Outcome {
        let (query, (session, report)) = (required(arguments, "query")?, self.served());
        let page = arguments.get("page").filter(|page| !page.is_null()).map_or(Some(1), Value::as_u64);
        let pages_before = page.and_then(|page| usize::try_from(page).ok()?.checked_sub(1)).ok_or("`page` must be a number from 1.")?;
        let skipped = pages_before.saturating_mul(MAX_MATCHES);
        let objects = find(report, query);
        let (wanted, mut lines, mut count) = (query.to_lowercase(), Vec::new(), 0);
        session.walk(&mut |source, number, text| {
            let lower = text.to_lowercase();
            if wanted.split_whitespace().all(|word| lower.contains(word)) {
                count += 1;
                let file = report.sources.get(source as usize).filter(|_| count > skipped && lines.len() < MAX_MATCHES);
                lines.extend(file.map(|it| Quotation {
                    place: printable(&format!("{}:{number}", it.name), MAX_LINE_CHARS),
                    text: printable(text.trim(), MAX_LINE_CHARS),
                    note: object_of_line(&report.cluster, source, number).map_or_default(full_name),
                }));
            }
        });
        let label =
            |what: &str, all: usize| Block::Label(format!("{what}: {} of {all} shown", all.saturating_sub(skipped).min(MAX_MATCHES)));
        let mut blocks = vec![label("Objects", objects.len())];
        blocks.extend(objects.iter().skip(skipped).take(MAX_MATCHES).map(|it| Block::Item { depth: 0, text: full_name(it) }));
        blocks.push(label("Lines", count));
        if !self.serves_everything() {
            let withheld = lines_with_words(&self.session, &wanted).saturating_sub(lines_with_words(session, &wanted));
            blocks.push(Block::Paragraph(format!("Further lines with these words that are withheld: {withheld}.")));
        }
        blocks.extend((!lines.is_empty()).then_some(Block::Quotes(lines)));
        Ok(markdown(&blocks, self.lang) + self.omissions())
    }

    fn reach(&self, arguments: &Value) -> Outcome {
        let (lang, (session, report)) = (self.lang, self.served());
        let answer = reach(&report.cluster, required(arguments, "from")?, required(arguments, "to")?);
        Ok(markdown(&reach_blocks(&answer.map_err(|it| printable(it.get(lang), usize::MAX))?, &|span| session.line_text(span), lang), lang))
    }

    /// Keeps the assistant from concluding that a line does not exist.
    fn omissions(&self) -> &'static str {
        if self.serves_everything() {
            return "";
        }
        "\nLog lines, annotations and scripts that the diagnosis does not need are withheld. The user can serve them with --full.\n"
    }
}

/// Counts whole words only. Otherwise, repeated searches would spell out a withheld secret letter by letter.
fn lines_with_words(session: &Session, query: &str) -> usize {
    let is_separator = |c: char| c.is_whitespace() || "\"'=:,.()[]".contains(c);
    let mut count = 0;
    session.walk(&mut |_, _, text| {
        let text = text.to_lowercase();
        count += usize::from(query.split(is_separator).all(|word| word.is_empty() || text.split(is_separator).any(|own| own == word)));
    });
    count
}

fn optional<'a>(arguments: &'a Value, name: &str) -> Result<Option<&'a str>, String> {
    let value = arguments.get(name).filter(|it| !it.is_null() && *it != "");
    value.map(|it| it.as_str().map(str::trim).ok_or_else(|| format!("`{name}` must be a string."))).transpose()
}

fn required<'a>(arguments: &'a Value, name: &str) -> Result<&'a str, String> {
    optional(arguments, name)?.filter(|it| !it.is_empty()).ok_or_else(|| format!("`{name}` is required."))
}

fn full_name(id: &ObjectRef) -> String {
    printable(&format!("{} {}", id.kind.name(), ObjectRef::path(id.namespace.as_deref(), &id.name)), MAX_LINE_CHARS)
}

/// The first whole lines that fit, and a line that says so. That line comes first, because the cut can leave a code block open.
fn bounded(text: String, size: usize) -> String {
    if text.chars().count() <= size {
        return text;
    }
    let head: String = text.chars().take(size.saturating_sub(CUT.len())).collect();
    [CUT, head.rsplit_once('\n').map_or(head.as_str(), |(lines, _)| lines)].concat()
}
