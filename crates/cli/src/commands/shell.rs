//! `porthole completions` and `porthole man`, both generated from the definitions of the commands.

use std::io::{self, Write};

use clap::ValueEnum;
use clap_complete::Shell;
use clap_mangen::Man;
use porthole_base::i18n::Phrase;
use porthole_base::{phrase, text};

use super::{COMMANDS, Command, Operands, diagnose};
use crate::definition::{Definition, WORDS};
use crate::options::Options;
use crate::output::print;

const SHELLS: [&str; 5] = ["bash", "zsh", "fish", "powershell", "elvish"];
/// The width of the tables in the manual page, which `man` indents.
const MANUAL_WIDTH: usize = 70;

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
    run: man,
};

fn completions(options: &Options) -> Result<u8, Phrase> {
    let shell = options.words.first().and_then(|word| Shell::from_str(word.to_str()?, true).ok()).ok_or_else(|| {
        options.usage_error(&phrase!(
            "completions requires one of: {shells}",
            "completions 需要以下之一：{shells}",
            shells = SHELLS.join(", ")
        ))
    })?;
    // A shell shows each description on one line. Without a command, the options are those of `diagnose`.
    let definition = Definition { width: usize::MAX, ..options.definition() };
    let mut described = definition.general().args(diagnose::DIAGNOSE.flags.iter().map(|flag| definition.option(flag)));
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut described, "porthole", &mut script);
    print(&String::from_utf8_lossy(&script)).map(|()| 0)
}

fn man(options: &Options) -> Result<u8, Phrase> {
    let definition = Definition { program: "porthole", lang: options.lang, width: MANUAL_WIDTH };
    print(&manual(definition).map_err(|error| Phrase::untranslated(error.to_string()))?).map(|()| 0)
}

/// One page for the program, with a section for each command.
fn manual(definition: Definition) -> io::Result<String> {
    let general = Man::new(definition.general()).title("PORTHOLE").source(concat!("porthole ", env!("CARGO_PKG_VERSION")));
    let mut page = Vec::new();
    general.render_title(&mut page)?;
    general.render_name_section(&mut page)?;
    write!(page, ".nh\n.ad l\n{}", sections(&general)?)?;
    for command in COMMANDS {
        let sections = sections(&Man::new(definition.of_command(command).bin_name("porthole").mut_arg(WORDS, |words| words.hide(true))))?;
        write!(page, ".SH \"porthole {}\"\n{}", command.name, sections.replace("\n.SH ", "\n.SS "))?;
    }
    Ok(String::from_utf8_lossy(&page).into_owned())
}

fn sections(man: &Man) -> io::Result<String> {
    let mut roff = Vec::new();
    man.render_synopsis_section(&mut roff)?;
    man.render_description_section(&mut roff)?;
    man.render_options_section(&mut roff)?;
    man.render_extra_section(&mut roff)?;
    // The tables and the examples have their own headings.
    Ok(String::from_utf8_lossy(&roff).replace(".SH EXTRA", ".PP"))
}
