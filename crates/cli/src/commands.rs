//! The commands. One definition gives a command's options, its help, its completions and its section of the manual page.

pub(crate) mod about;
pub(crate) mod collect;
pub(crate) mod diagnose;
mod diff;
mod draw;
mod drill;
pub(crate) mod explain;
mod lesson;
mod link;
mod mcp;
pub(crate) mod open;
pub(crate) mod reach;
mod shell;
mod whatif;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::text;

use crate::flags::Flag;
use crate::options::Options;

/// In the order of the help.
pub(crate) const COMMANDS: &[&Command] = &[
    &collect::COLLECT,
    &diagnose::DIAGNOSE,
    &diff::DIFF,
    &reach::REACH,
    &whatif::WHATIF,
    &draw::DRAW,
    &link::LINK,
    &open::OPEN,
    &mcp::MCP,
    &lesson::LESSON,
    &drill::DRILL,
    &explain::EXPLAIN,
    &explain::RULES,
    &about::SCHEMA,
    &shell::COMPLETIONS,
    &shell::MAN,
    &about::LICENSES,
    &about::VERSION,
    &about::HELP,
];

pub(crate) struct Command {
    pub name: &'static str,
    pub operands: Operands,
    /// One line for the list of commands.
    pub summary: Text,
    pub paragraphs: &'static [Text],
    /// Without those of every command.
    pub flags: &'static [Flag],
    /// Lists such as the exit codes.
    pub tables: &'static [Table],
    pub examples: &'static [&'static str],
    /// Returns the exit code, or an error to print before exiting with 1.
    pub run: fn(&Options) -> Result<u8, Phrase>,
}

/// The arguments of a command that are not options.
#[derive(Clone, Copy)]
pub(crate) enum Operands {
    None,
    /// Arguments that end in paths, with their placeholders.
    Paths(Text),
    Named(Text),
    /// A placeholder, and the values that it can have.
    OneOf(Text, fn() -> Vec<&'static str>),
}

pub(crate) struct Table {
    pub title: Text,
    pub rows: &'static [(&'static str, Text)],
}

const PATHS: Operands = Operands::Paths(text!("PATH...", "路径..."));
const PATH_AS_FOR_DIAGNOSE: Text = text!("PATH is the same as for diagnose.", "路径的写法与 diagnose 相同。");
const LARGEST_CLUSTER: Text = text!(
    "PATH is the same as for diagnose. If there are several clusters, the one with the most objects is used.",
    "路径的写法与 diagnose 相同。文本来自多个集群时，使用对象最多的那一个。"
);
const EXIT_CODES: Text = text!("Exit codes", "退出码");
const EXIT_NOT_KUBECTL: (&str, Text) = ("2", text!("the input contains no kubectl output", "输入中没有任何 kubectl 输出"));
const EXIT_FOUND: (&str, Text) = ("3", text!("the answer meets the --fail-on threshold", "结论达到 --fail-on 的严重程度"));

pub(crate) fn named(name: &str) -> Option<&'static Command> {
    let name = match name {
        "licences" => about::LICENSES.name,
        // kubectl's spelling.
        "completion" => shell::COMPLETIONS.name,
        other => other,
    };
    COMMANDS.iter().copied().find(|it| it.name == name)
}
