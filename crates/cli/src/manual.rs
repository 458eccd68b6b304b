//! The help of all commands as one manual page, in the `man` macros of roff.

use porthole_base::i18n::Lang;
use porthole_base::text;

use crate::commands::COMMANDS;
use crate::help::{self, SUMMARY, Section};

pub(crate) fn manual(lang: Lang) -> String {
    let mut page = format!(".TH PORTHOLE 1 \"\" \"porthole {}\"\n.nh\n.ad l\n", env!("CARGO_PKG_VERSION"));
    page += &format!(".SH {}\nporthole \\- {}\n", text!("NAME", "名称").get(lang), escape(SUMMARY.get(lang)));
    page += &format!(".SH {}\n", text!("DESCRIPTION", "描述").get(lang));
    page += &sections(&help::general("porthole", lang), ".SH");
    for command in COMMANDS {
        page += &format!(".SH \"porthole {}\"\n{}", command.name, sections(&help::of_command(command, "porthole", lang), ".SS"));
    }
    page
}

fn sections(all: &[Section], heading: &str) -> String {
    let title = |text: &str| format!("{heading} \"{}\"\n", if heading == ".SH" { text.to_uppercase() } else { text.to_owned() });
    let section = |(at, it): (usize, &Section)| match it {
        Section::Paragraph(text) => format!("{}{}\n", if at == 0 { "" } else { ".PP\n" }, escape(text)),
        Section::Lines(name, lines) => format!("{}.nf\n{}.fi\n", title(name), lines.iter().map(|it| escape(it) + "\n").collect::<String>()),
        Section::Table(name, rows) => {
            title(name)
                + &rows
                    .iter()
                    .flat_map(|(term, about)| [".TP\n\\fB".to_owned(), escape(term), "\\fR\n".to_owned(), escape(about) + "\n"])
                    .collect::<String>()
        }
    };
    all.iter().enumerate().map(section).collect()
}

/// One line of text. The leading `\&` keeps a dot from starting a request, and the other escapes keep options and quotes copyable.
fn escape(text: &str) -> String {
    let escaped = text.replace('\\', "\\e").replace('-', "\\-").replace('\'', "\\(aq").replace('`', "\\(ga");
    // roff breaks lines only at spaces and at `\:`, and Chinese has no spaces.
    let breakable = escaped.split_inclusive(['，', '。', '、', '；', '：']).collect::<Vec<_>>().join("\\:");
    if breakable.starts_with('.') { format!("\\&{breakable}") } else { breakable }
}
