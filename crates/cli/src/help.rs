//! The help, as a document that is laid out here for a terminal and in `manual.rs` for `man`.

use porthole_base::i18n::{Lang, Text};
use porthole_base::text;
use porthole_export::wrap::{columns, wrap};

use crate::commands::{COMMANDS, Command, Operands};
use crate::flags::{COMMON, Flag, VERSION, Value};

pub(crate) const SUMMARY: Text = text!("diagnose a Kubernetes cluster from its kubectl output", "根据 kubectl 的输出诊断 Kubernetes 集群");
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
/// A longer term gets a line of its own above its description.
const MAX_TERM_COLUMNS: usize = 32;

pub(crate) enum Section {
    Paragraph(&'static str),
    /// A title, and lines that are never wrapped.
    Lines(&'static str, Vec<String>),
    /// A title, and terms with their descriptions.
    Table(&'static str, Vec<(String, &'static str)>),
}

/// The help of the whole program.
pub(crate) fn general(program: &str, lang: Lang) -> Vec<Section> {
    let usage = [text!("COMMAND [OPTIONS] ...", "命令 [选项] ..."), text!("[OPTIONS] PATH...", "[选项] 路径...")];
    let examples = ["porthole collect --open", "kubectl get pods -A -o wide | porthole", "porthole dump.tar.gz", "porthole help diagnose"];
    vec![
        Section::Paragraph(ABOUT.get(lang)),
        Section::Lines(USAGE.get(lang), usage.iter().map(|it| format!("{program} {}", it.get(lang))).collect()),
        Section::Table(COMMAND_LIST.get(lang), COMMANDS.iter().map(|it| (it.name.to_owned(), it.summary.get(lang))).collect()),
        options(COMMON.iter().chain([&VERSION]), lang),
        Section::Table(ENVIRONMENT.get(lang), VARIABLES.iter().map(|(name, about)| ((*name).to_owned(), about.get(lang))).collect()),
        Section::Lines(EXAMPLES.get(lang), examples.map(str::to_owned).to_vec()),
    ]
}

/// The help of one command.
pub(crate) fn of_command(command: &Command, program: &str, lang: Lang) -> Vec<Section> {
    let operands = match command.operands {
        Operands::None => "",
        Operands::Paths(name) | Operands::Named(name) | Operands::OneOf(name, _) => name.get(lang),
    };
    let usage = format!("{program} {} {} {operands}", command.name, text!("[OPTIONS]", "[选项]").get(lang));
    let mut sections: Vec<Section> = command.paragraphs.iter().map(|it| Section::Paragraph(it.get(lang))).collect();
    sections.insert(sections.len().min(1), Section::Lines(USAGE.get(lang), vec![usage.trim_end().to_owned()]));
    sections.push(options(command.flags.iter().chain(COMMON), lang));
    for table in command.tables {
        let rows = table.rows.iter().map(|(term, about)| ((*term).to_owned(), about.get(lang)));
        sections.push(Section::Table(table.title.get(lang), rows.collect()));
    }
    if !command.examples.is_empty() {
        sections.push(Section::Lines(EXAMPLES.get(lang), command.examples.iter().map(|it| (*it).to_owned()).collect()));
    }
    sections
}

fn options<'a>(flags: impl Iterator<Item = &'a Flag>, lang: Lang) -> Section {
    let row = |flag: &Flag| {
        let value = match flag.value {
            Value::None => String::new(),
            Value::Named(name) => name.get(lang).to_owned(),
            Value::File => text!("FILE", "文件").get(lang).to_owned(),
            Value::OneOf(names) => names().join("|"),
        };
        let short = flag.short.map_or_default(|letter| format!("-{letter}, "));
        (format!("{short}--{} {value}", flag.long).trim_end().to_owned(), flag.help.get(lang))
    };
    Section::Table(OPTIONS.get(lang), flags.map(row).collect())
}

/// Lays out the help for a terminal.
pub(crate) fn render(sections: &[Section], lang: Lang, width: usize) -> String {
    let heading = |title: &str| format!("{title}{}", if lang == Lang::Zh { "：" } else { ":" });
    let lines = |section: &Section| match section {
        Section::Paragraph(text) => wrap(text, width),
        Section::Lines(title, lines) => std::iter::once(heading(title)).chain(lines.iter().map(|it| format!("  {it}"))).collect(),
        Section::Table(title, rows) => std::iter::once(heading(title)).chain(table(rows, width)).collect(),
    };
    sections.iter().map(|it| lines(it).join("\n") + "\n").collect::<Vec<_>>().join("\n")
}

fn table(rows: &[(String, &str)], width: usize) -> Vec<String> {
    let widest = rows.iter().map(|(term, _)| columns(term)).filter(|it| *it <= MAX_TERM_COLUMNS.min(width / 3)).max().unwrap_or_default();
    let indent = widest + 5;
    let mut lines = Vec::new();
    for (term, about) in rows {
        let mut lead = format!("  {term}");
        if columns(term) > widest {
            lines.push(std::mem::take(&mut lead));
        }
        for line in wrap(about, width - indent) {
            lines.push(format!("{lead}{}{line}", " ".repeat(indent - columns(&lead))));
            lead.clear();
        }
    }
    lines
}
