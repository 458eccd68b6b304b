//! The commands in the form that clap reads, for parsing, help, completions and the manual page.
//!
//! clap breaks lines only at spaces, which Chinese lacks. So it gets texts that are already wrapped.

use std::ffi::{OsStr, OsString};

use clap::builder::{PossibleValue, TypedValueParser};
use clap::{Arg, ArgAction, ValueHint};
use porthole_base::i18n::{Lang, Text};
use porthole_base::text;
use porthole_export::wrap::wrap;

use crate::commands::{COMMANDS, Command, Operands};
use crate::flags::{COMMON, Flag, VERSION, Value};

/// The id of the arguments that are not options.
pub(crate) const WORDS: &str = "words";
/// The columns before the description of an option, and before that of a command.
const OPTION_INDENT: usize = 10;
const COMMAND_INDENT: usize = 15;

const SUMMARY: Text = text!("diagnose a Kubernetes cluster from its kubectl output", "根据 kubectl 的输出诊断 Kubernetes 集群");
const ABOUT: Text = text!(
    "Porthole explains what is wrong with a Kubernetes cluster from its kubectl output alone. Only the collect command contacts a \
    cluster, through your own kubectl and read-only. No command sends data anywhere else.",
    "Porthole 只凭 kubectl 的输出，就能指出 Kubernetes 集群哪里出了问题。只有 collect 命令会连接集群：它使用你自己的 kubectl，\
    且只读。任何命令都不会向其他地方发送数据。"
);
const USAGE: Text = text!("Usage", "用法");
const COMMAND_LIST: Text = text!("Commands", "命令");
const OPTIONS: Text = text!("Options", "选项");
const EXAMPLES: Text = text!("Examples", "示例");
const ENVIRONMENT: Text = text!("Environment", "环境变量");
const VARIABLES: [(&str, Text); 4] = [
    ("COLUMNS", text!("the width of the text (default: that of the terminal)", "文本的宽度（默认为终端的宽度）")),
    ("NO_COLOR", text!("turns colours off", "关闭颜色")),
    ("BROWSER", text!("the program that --open starts", "--open 启动的程序")),
    ("PORTHOLE_PAGE", text!("the path of porthole.html (default: beside this program)", "porthole.html 的路径（默认在本程序所在目录）")),
];

/// How the commands are described.
#[derive(Clone, Copy)]
pub(crate) struct Definition {
    /// What the user types to start the program.
    pub program: &'static str,
    pub lang: Lang,
    /// The width of the texts, in columns.
    pub width: usize,
}

impl Definition {
    /// The whole program, with its commands.
    pub(crate) fn general(self) -> clap::Command {
        let usage = [text!("COMMAND [OPTIONS] ...", "命令 [选项] ..."), text!("[OPTIONS] PATH...", "[选项] 路径...")];
        let examples =
            ["porthole collect --open", "kubectl get pods -A -o wide | porthole", "porthole dump.tar.gz", "porthole help diagnose"];
        let commands = format!("{}{{subcommands}}\n\n", self.heading(COMMAND_LIST));
        self.with_options("porthole", COMMON.iter().chain([&VERSION]))
            .about(SUMMARY.get(self.lang))
            .long_about(self.wrapped(ABOUT, 0))
            .override_usage(usage.map(|form| format!("{} {}", self.program, form.get(self.lang))).join("\n  "))
            .subcommands(COMMANDS.iter().map(|command| self.of_command(command)))
            .after_help([self.table(ENVIRONMENT, &VARIABLES), self.examples(&examples)].join("\n\n"))
            .help_template(self.template(&self.wrapped(ABOUT, 0), &commands))
    }

    pub(crate) fn of_command(self, command: &Command) -> clap::Command {
        let (placeholder, words) = match command.operands {
            Operands::None => ("", words()),
            Operands::Paths(name) => (name.get(self.lang), words().value_hint(ValueHint::AnyPath)),
            Operands::Named(name) => (name.get(self.lang), words()),
            Operands::OneOf(name, values) => (name.get(self.lang), words().value_parser(Offered(values))),
        };
        let usage = format!("{} {} {} {placeholder}", self.program, command.name, text!("[OPTIONS]", "[选项]").get(self.lang));
        let about = command.paragraphs.iter().map(|paragraph| self.wrapped(*paragraph, 0)).collect::<Vec<_>>().join("\n\n");
        let mut after: Vec<String> = command.tables.iter().map(|table| self.table(table.title, table.rows)).collect();
        if !command.examples.is_empty() {
            after.push(self.examples(command.examples));
        }
        self.with_options(command.name, command.flags.iter().chain(COMMON))
            .arg(words)
            .about(self.wrapped(command.summary, COMMAND_INDENT))
            .help_template(self.template(&about, ""))
            .long_about(about)
            .override_usage(usage.trim_end().to_owned())
            .after_help(after.join("\n\n"))
    }

    fn with_options<'a>(self, name: &'static str, flags: impl Iterator<Item = &'a Flag>) -> clap::Command {
        bare_command(name).args(flags.map(|flag| self.option(flag)))
    }

    pub(crate) fn option(self, flag: &Flag) -> Arg {
        let option = bare_option(flag).help(self.wrapped(flag.help, OPTION_INDENT)).next_line_help(true);
        match flag.value {
            Value::None => option,
            Value::Named(name) => option.value_name(name.get(self.lang)).value_hint(ValueHint::Other),
            Value::File => option.value_name(text!("FILE", "文件").get(self.lang)).value_hint(ValueHint::FilePath),
            Value::OneOf(values) => option.value_name(values().join("|")).value_parser(Offered(values)).hide_possible_values(true),
        }
    }

    fn template(self, about: &str, commands: &str) -> String {
        format!("{about}\n\n{}  {{usage}}\n\n{commands}{}{{options}}{{after-help}}", self.heading(USAGE), self.heading(OPTIONS))
    }

    fn heading(self, title: Text) -> String {
        format!("{}{}\n", title.get(self.lang), text!(":", "：").get(self.lang))
    }

    fn wrapped(self, text: Text, indent: usize) -> String {
        wrap(text.get(self.lang), self.width - indent).join("\n")
    }

    /// Terms with their descriptions, laid out like options. A short term shares its line.
    fn table(self, title: Text, rows: &[(&str, Text)]) -> String {
        let below = format!("\n{:OPTION_INDENT$}", "");
        let mut lines = Vec::new();
        for (term, about) in rows {
            let lead = if term.len() + 4 <= OPTION_INDENT {
                format!("{:OPTION_INDENT$}", format!("  {term}"))
            } else {
                format!("  {term}{below}")
            };
            lines.push(lead + &self.wrapped(*about, OPTION_INDENT).replace('\n', &below));
        }
        self.heading(title) + &lines.join("\n")
    }

    fn examples(self, lines: &[&str]) -> String {
        format!("{}  {}", self.heading(EXAMPLES), lines.join("\n  "))
    }
}

/// A command without texts, which is enough for parsing. Porthole answers `--help` itself, in the chosen language.
pub(crate) fn bare_command(name: &'static str) -> clap::Command {
    clap::Command::new(name).disable_help_flag(true).disable_help_subcommand(true).args_override_self(true)
}

/// An option without texts.
pub(crate) fn bare_option(flag: &Flag) -> Arg {
    let option = Arg::new(flag.long).long(flag.long).short(flag.short);
    match flag.value {
        Value::None => option.action(ArgAction::SetTrue),
        _ => option.action(ArgAction::Append).allow_hyphen_values(true).value_parser(Offered(Vec::new)),
    }
}

/// The arguments that are not options. Each command checks them itself.
pub(crate) fn words() -> Arg {
    Arg::new(WORDS).action(ArgAction::Append).value_parser(Offered(Vec::new)).value_hint(ValueHint::Other)
}

/// Offers these values for completion, but takes any. The option checks its value, and says in both languages what it expects.
#[derive(Clone)]
struct Offered(fn() -> Vec<&'static str>);

impl TypedValueParser for Offered {
    type Value = OsString;

    fn parse_ref(&self, _: &clap::Command, _: Option<&Arg>, value: &OsStr) -> Result<OsString, clap::Error> {
        Ok(value.to_owned())
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        let values = Some(self.0()).filter(|values| !values.is_empty())?;
        Some(Box::new(values.into_iter().map(PossibleValue::new)))
    }
}
