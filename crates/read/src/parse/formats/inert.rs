//! Output whose words report no fault, however alarming they are: metrics, help texts, the API server's debug pages. It is named, and
//! not searched for messages.
//!
//! ```text
//! # TYPE kubernetes_feature_enabled gauge
//! kubernetes_feature_enabled{name="UnauthenticatedHTTP2DOSMitigation",stage="BETA"} 1
//! ```

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::span::Span;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::formats::foreign::helm::is_dry_run;
use crate::parse::formats::sentence::sentence_meaning;
use crate::parse::issue::Issue;
use crate::parse::log::of_path::of_path;
use crate::parse::message::classify;

pub(crate) const FORMAT: Inert = Inert;

pub(crate) struct Inert;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Output {
    Metrics,
    Help,
    DebugPage,
    DryRunStatus,
    EventPage,
    GitHistory,
}

/// Paths of the API server that answer with plain text about its own workings.
const DEBUG_PAGES: &[&str] = &["/debug/", "/flagz", "/statusz"];

/// Whether the command is `kubectl get --raw`.
pub(crate) fn is_raw(context: &Context) -> bool {
    context.asked.verb == "get" && context.typed.command.has("raw")
}

/// For a sample in the text format of Prometheus: whether it has labels.
fn sample(line: &str) -> Option<bool> {
    let rest = line.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | ':'));
    let name = line.strip_suffix(rest).filter(|it| it.starts_with(|c: char| c.is_ascii_alphabetic()) && !it.ends_with(':'))?;
    let has_labels = rest.starts_with('{');
    let values = if has_labels { rest.rsplit_once("\"}").or_else(|| rest.rsplit_once("\",}"))?.1 } else { rest };
    // A timestamp may follow the value.
    let mut numbers = values.strip_prefix(' ')?.trim_end().split(' ');
    let is_sample = numbers.clone().nth(2).is_none() && numbers.all(|it| it.parse::<f64>().is_ok());
    (is_sample && (has_labels || name.contains('_'))).then_some(has_labels)
}

fn is_metric_comment(line: &str) -> bool {
    ["# HELP ", "# TYPE ", "# UNIT ", "# EOF"].iter().any(|it| line.starts_with(it))
}

fn output(look: Lookahead<'_>, context: &Context) -> Option<Output> {
    let (text, typed) = (look.text(0), context.typed.text.as_str());
    // `oc adm must-gather` writes this page from the events that it also saves as YAML.
    if context.path.ends_with("/event-filter.html") {
        return Some(Output::EventPage);
    }
    let is_metric = is_metric_comment(text)
        || sample(text).is_some_and(|has_labels| has_labels || typed.contains("/metrics") || sample(look.text(1)) == Some(true));
    if is_metric {
        // A log that quotes metrics is still a log.
        return (context.asked.verb != "logs" && !of_path(&context.path).is_some_and(|it| it.is_certain)).then_some(Output::Metrics);
    }
    if typed.is_empty() {
        return None;
    }
    let found = if context.command_seen && !context.asked.verb.is_empty() && asks_for_help(context) {
        Output::Help
    } else if is_raw(context) && DEBUG_PAGES.iter().any(|it| typed.contains(it)) {
        Output::DebugPage
    } else if context.typed.command.program == "git" && context.typed.command.has_operand("log") && !text.starts_with("fatal: ") {
        Output::GitHistory
    } else if is_lone_status(text, typed) && is_dry_run(look, context) {
        Output::DryRunStatus
    } else {
        return None;
    };
    let is_error = classify(text).is_some() || found == Output::DebugPage && sentence_meaning(text).is_some();
    (!is_error).then_some(found)
}

/// Whether a line is a pending status outside Helm's usual report: cut out by a pipe, or in YAML.
fn is_lone_status(line: &str, typed: &str) -> bool {
    line.starts_with("STATUS: pending-") && typed.contains('|') || line.starts_with("  status: pending-")
}

fn asks_for_help(context: &Context) -> bool {
    matches!(context.asked.verb.as_str(), "help" | "options") || context.typed.command.has("help")
}

impl Format for Inert {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        output(look, context).is_some()
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(Skipped { output: output(look, context).unwrap_or(Output::Metrics), first: look.span(0), has_ended: false }))
    }
}

struct Skipped {
    output: Output,
    first: Span,
    has_ended: bool,
}

impl Reading for Skipped {
    fn read_lines(&mut self, look: Lookahead<'_>, _sink: &mut dyn Sink) -> usize {
        let text = look.text(0);
        let continues = match self.output {
            Output::Metrics => is_metric_comment(text) || sample(text).is_some(),
            Output::Help => !self.has_ended,
            Output::DebugPage => !text.trim().is_empty(),
            Output::DryRunStatus => false,
            Output::EventPage | Output::GitHistory => true,
        };
        self.has_ended |= text.starts_with("Use \"kubectl options\"");
        usize::from(continues)
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        let named = |words: Phrase| Part::new("table", 0, words);
        match self.output {
            Output::Metrics => {
                let message = phrase!(
                    "These are Prometheus metrics. Their values were not evaluated.",
                    "这些是 Prometheus 指标，没有对其数值进行评估。"
                );
                Part { issues: vec![Issue { span: self.first, message }], ..named(phrase!("Prometheus metrics", "Prometheus 指标")) }
            }
            Output::Help => named(phrase!("the help text of a command", "命令的帮助文本")),
            Output::DebugPage => named(phrase!("a debug page of the API server", "API Server 的调试页面")),
            Output::EventPage => named(phrase!("a web page that repeats the events", "重复列出事件的网页")),
            Output::GitHistory => named(phrase!("commit messages", "提交说明")),
            Output::DryRunStatus => named(phrase!("a dry run of Helm", "Helm 的试运行")),
        }
    }
}
