//! `porthole completions` and `porthole man`, both generated from the definitions of the commands.

use clap::{Arg, ArgAction, ValueEnum, ValueHint};
use clap_complete::Shell;
use porthole_base::i18n::{Lang, Phrase};
use porthole_base::{phrase, text};

use super::{COMMANDS, Command, Operands, diagnose};
use crate::flags::{COMMON, Flag, VERSION, Value};
use crate::manual::manual;
use crate::options::Options;
use crate::output::print;

const SHELLS: [&str; 5] = ["bash", "zsh", "fish", "powershell", "elvish"];

pub(crate) const COMPLETIONS: Command = Command {
    name: "completions",
    operands: Operands::OneOf(text!("SHELL", "Shell"), || SHELLS.to_vec()),
    summary: text!("print the completion script for a shell", "输出某个 Shell 的补全脚本"),
    paragraphs: &[text!(
        "Prints the completion script for bash, zsh, fish, powershell or elvish.",
        "输出 bash、zsh、fish、powershell 或 elvish 的补全脚本。"
    )],
    flags: &[],
    tables: &[],
    examples: &["source <(porthole completions bash)", "porthole completions fish > ~/.config/fish/completions/porthole.fish"],
    run: completions,
};

pub(crate) const MAN: Command = Command {
    name: "man",
    operands: Operands::None,
    summary: text!("print the manual page", "输出手册页"),
    paragraphs: &[text!("Prints the manual page in the format that man reads.", "以 man 可读取的格式输出手册页。")],
    flags: &[],
    tables: &[],
    examples: &["porthole man > ~/.local/share/man/man1/porthole.1"],
    run: |options| print(&manual(options.lang)).map(|()| 0),
};

fn completions(options: &Options) -> Result<u8, Phrase> {
    let shell = options.words.first().and_then(|word| Shell::from_str(word.to_str()?, true).ok()).ok_or_else(|| {
        options.usage_error(&phrase!(
            "completions requires one of: {shells}",
            "completions 需要以下之一：{shells}",
            shells = SHELLS.join(", ")
        ))
    })?;
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut described(options.lang), "porthole", &mut script);
    print(&String::from_utf8_lossy(&script)).map(|()| 0)
}

/// The commands in the form that `clap_complete` reads.
fn described(lang: Lang) -> clap::Command {
    let bare = |name| clap::Command::new(name).disable_help_flag(true).disable_help_subcommand(true);
    let subcommand = |it: &&Command| {
        let operands = match it.operands {
            Operands::None => None,
            Operands::Paths(_) => Some(Arg::new("path").num_args(0..).value_hint(ValueHint::AnyPath)),
            Operands::Named(_) => Some(Arg::new("name").num_args(0..).value_hint(ValueHint::Other)),
            Operands::OneOf(_, names) => Some(Arg::new("name").value_parser(names())),
        };
        bare(it.name).about(it.summary.get(lang)).args(it.flags.iter().chain(COMMON).map(|flag| option(flag, lang))).args(operands)
    };
    let implied = diagnose::DIAGNOSE.flags.iter().chain(COMMON).chain([&VERSION]);
    bare("porthole").args(implied.map(|flag| option(flag, lang))).subcommands(COMMANDS.iter().map(subcommand))
}

fn option(flag: &Flag, lang: Lang) -> Arg {
    let option = Arg::new(flag.long).long(flag.long).short(flag.short).help(flag.help.get(lang));
    match flag.value {
        Value::None => option.action(ArgAction::SetTrue),
        Value::Named(_) => option.action(ArgAction::Append).value_hint(ValueHint::Other),
        Value::File => option.action(ArgAction::Append).value_hint(ValueHint::FilePath),
        Value::OneOf(names) => option.value_parser(names()),
    }
}
