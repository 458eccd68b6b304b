//! `porthole help`, `porthole version` and `porthole licenses`.

use porthole_base::i18n::Phrase;
use porthole_base::text;
use porthole_export::about;
use porthole_export::wrap::wrap;

use super::{COMMANDS, Command, Operands, named};
use crate::options::Options;
use crate::output::{print, width};

/// The notices of the linked crates, which `scripts/licences.mjs` writes.
const NOTICES: &str = include_str!("../licences.md");

pub(crate) const HELP: Command = Command {
    name: "help",
    operands: Operands::OneOf(text!("[COMMAND]", "[命令]"), command_names),
    summary: text!("show the help of a command", "显示某个命令的帮助"),
    paragraphs: &[text!("Shows the help of a command, or lists all commands.", "显示某个命令的帮助，或列出所有命令。")],
    flags: &[],
    tables: &[],
    examples: &[],
    run: show_help,
};

pub(crate) const VERSION: Command = Command {
    name: "version",
    operands: Operands::None,
    summary: text!("print the version", "显示版本"),
    paragraphs: &[text!("Prints the version of Porthole.", "显示 Porthole 的版本。")],
    flags: &[],
    tables: &[],
    examples: &[],
    run: |_| print(concat!("porthole ", env!("CARGO_PKG_VERSION"), "\n")).map(|()| 0),
};

pub(crate) const SCHEMA: Command = Command {
    name: "schema",
    operands: Operands::None,
    summary: text!("print the JSON Schema of the JSON report", "输出 JSON 报告的 JSON Schema"),
    paragraphs: &[text!("Prints the JSON Schema of the report that --format json gives.", "输出 --format json 所生成报告的 JSON Schema。")],
    flags: &[],
    tables: &[],
    examples: &["porthole schema > report.schema.json"],
    run: |_| print(porthole_export::json::REPORT_SCHEMA).map(|()| 0),
};

pub(crate) const LICENSES: Command = Command {
    name: "licenses",
    operands: Operands::None,
    summary: text!("print the licences", "显示许可证"),
    paragraphs: &[text!("Prints the licences of Porthole and its dependencies.", "显示 Porthole 及其所含软件的许可证。")],
    flags: &[],
    tables: &[],
    examples: &[],
    run: show_licences,
};

fn command_names() -> Vec<&'static str> {
    COMMANDS.iter().map(|it| it.name).collect()
}

fn show_help(options: &Options) -> Result<u8, Phrase> {
    let mut described = match options.words.first().and_then(|word| named(&word.to_string_lossy())) {
        Some(command) => options.definition().of_command(command),
        None => options.definition().general(),
    };
    print(&described.render_help().to_string()).map(|()| 0)
}

fn show_licences(options: &Options) -> Result<u8, Phrase> {
    let head = [about::HEADING.phrase(), about::WHAT.phrase(), about::version(), about::OTHERS.phrase(), about::OTHERS_WHY.phrase()];
    let (lines, width) = (head.iter().flat_map(|it| [it.get(options.lang), ""]).chain(NOTICES.lines()), width());
    print(&lines.map(|line| wrap(line, width).join("\n") + "\n").collect::<String>()).map(|()| 0)
}
