//! A command line that a tool rejects. The same words in a container's log mean that its `args` are wrong; at a prompt they are a typo.
//!
//! ```text
//! error: unknown flag: --namespaces
//! See 'kubectl get --help' for usage.
//! ```

use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::formats::sentence::sentence_meaning;
use crate::parse::log::of_path::of_path;
use crate::parse::record::{Level, LogLine, LogOf, Record};
use crate::parse::stated::Stated;

pub(crate) const FORMAT: Usage = Usage;

pub(crate) struct Usage;

/// What tools print before the error.
const PREFIXES: &[&str] =
    &["error: ", "Error: ", "ERROR: ", "✗ ", "Incorrect Usage: ", "Incorrect Usage. ", "FATA[0000] ", "An error occurred: "];
const UNKNOWN_FLAG: &str = "cli-unknown-flag";
const UNKNOWN_COMMAND: &str = "cli-unknown-command";
const BAD_VALUE: &str = "cli-flag-value";
/// This entry matches kubectl's own words, and also explains plugins.
const UNKNOWN_TO_KUBECTL: &str = "kubectl-unknown-command";
/// The words before what was rejected, and the entry for them.
/// Sources: spf13/pflag, spf13/cobra, Go's `flag`, argparse, getopt.
const ERRORS: &[(&str, &str)] = &[
    ("unknown flag: ", UNKNOWN_FLAG),
    ("unknown shorthand flag: ", UNKNOWN_FLAG),
    ("flag provided but not defined: ", UNKNOWN_FLAG),
    ("bad flag syntax: ", UNKNOWN_FLAG),
    ("unrecognized arguments: ", UNKNOWN_FLAG),
    ("unrecognized option ", UNKNOWN_FLAG),
    ("Unknown options: ", UNKNOWN_FLAG),
    ("unknown command ", UNKNOWN_COMMAND),
    ("No help topic for ", UNKNOWN_COMMAND),
    ("flag needs an argument: ", BAD_VALUE),
    ("invalid argument \"", BAD_VALUE),
];
/// Beginnings of the names of servers, for which the catalogue knows more, and of programs that print what another program wrote.
const NOT_TOOLS: &[&str] =
    &["kubelet", "kube-", "etcd", "dockerd", "containerd", "crio", "k3s", "rke2", "journalctl", "systemctl", "grep", "ssh"];
/// Subcommands that print what another program wrote.
const RELAYING: &[&str] = &["logs", "exec", "run", "debug", "attach"];
/// Beginnings of the lines that tools print below the error.
const ADVICE: &[&str] = &["See '", "Run '", "Use \"", "Did you mean", "Usage:", "Flags:", "Global Flags:", "To see the stack trace of"];

/// The entry for the error, and the word that was rejected.
fn rejected(line: &str) -> Option<(&'static str, &str)> {
    let line = PREFIXES.iter().find_map(|it| line.strip_prefix(it)).unwrap_or(line);
    let (what, rest) = ERRORS.iter().find_map(|(words, what)| Some((*what, line.strip_prefix(words)?)))?;
    let rest = if line.starts_with("invalid argument") { rest.rsplit_once("\" for \"")?.1 } else { rest };
    // `'z' in -zx`
    let rest = rest.split_once("' in ").map_or(rest, |(_, flag)| flag);
    let word = rest.split([' ', '"', '\'', ',', '=']).find(|it| !it.is_empty())?;
    Some((what, word))
}

/// The tool in `See 'kubectl get --help' for usage.`
fn tool_in_advice(line: &str) -> Option<&str> {
    let rest = line.strip_prefix("See '").or_else(|| line.strip_prefix("Run '"))?;
    rest.split(' ').next().filter(|_| rest.contains(" --help'") || rest.contains(" -h'"))
}

/// The tool that rejects its command line at the first line ahead, unless that may be a program in a container.
fn tool<'a>(look: Lookahead<'a>, context: &'a Context) -> Option<&'a str> {
    let (_, word) = rejected(look.text(0))?;
    if of_path(&context.path).is_some_and(|it| it.is_certain) {
        return None;
    }
    let (typed, program) = (context.typed.text.as_str(), context.typed.command.program.as_str());
    let own_words = || typed.split(' ').take_while(|it| !matches!(*it, "--" | "|"));
    let was_typed = own_words().any(|it| it.trim_start_matches('-').split('=').next() == Some(word.trim_start_matches('-')));
    let relays = own_words().any(|it| RELAYING.contains(&it));
    let advised = (1..4).find_map(|at| tool_in_advice(look.text(at)));
    if let Some(tool) = advised.filter(|it| was_typed || !relays && matches!(*it, "kubectl" | "oc" | "helm" | "docker")) {
        return Some(tool);
    }
    // Of the usual tools, only kubectl writes `error:` in lower case.
    if typed.is_empty() {
        return (look.text(0).starts_with("error: ") && of_path(&context.path).is_none()).then_some("kubectl");
    }
    let is_etcdctl = program == "etcdctl" && !look.text(0).contains("not defined");
    let is_tool = is_etcdctl || !NOT_TOOLS.iter().any(|it| program.starts_with(it));
    // kubectl passes on only what follows `--`.
    (was_typed && is_tool && (!relays || context.command_seen && context.asked.may_show_kubectl())).then_some(program)
}

fn is_advice(line: &str) -> bool {
    ADVICE.iter().any(|it| line.starts_with(it)) || rejected(line).is_some()
}

impl Format for Usage {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        tool(look, context).is_some()
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        let tool = tool(look, context).unwrap_or_default();
        let (entry, word) = rejected(look.text(0)).unwrap_or_default();
        let slot = if entry == UNKNOWN_COMMAND { "command" } else { "flag" };
        Opened::Lines(Box::new(Rejection { error: Some(Stated::new(entry, &[("tool", tool), (slot, word)])) }))
    }
}

struct Rejection {
    /// `None` once it is emitted.
    error: Option<Stated>,
}

impl Reading for Rejection {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        if let Some(error) = self.error.take() {
            let (of, level, message, span) = (LogOf::default(), Level::Error, look.text(0), look.span(0));
            if sentence_meaning(message) == Some(UNKNOWN_TO_KUBECTL) {
                sink.record(Record::Log(LogLine { of, signature: UNKNOWN_TO_KUBECTL, level, at: None, message, span }));
            } else {
                error.emit(of, level, message, span, sink);
            }
            return 1;
        }
        let blank = usize::from(look.text(0).trim().is_empty());
        let next = look.text(blank);
        if is_advice(next) || blank == 0 && next.starts_with([' ', '\t']) { blank + 1 } else { 0 }
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        Part::new("server-error", 0, phrase!("an error in a command line", "命令行中的错误"))
    }
}
