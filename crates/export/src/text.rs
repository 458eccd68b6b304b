//! [`Block`]s → wrapped text for a terminal. Each piece has a tone, which the terminal program maps to a colour.

use porthole_base::i18n::Lang;
use porthole_diagnose::render::quote::without_padding;
use porthole_diagnose::result::finding::Severity;

use crate::document::{Block, Command, Quotation};
use crate::words;
use crate::wrap::{columns, fold, wrap};

/// The role of a piece of text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Running text.
    Plain,
    /// A heading.
    Strong,
    /// Locations, tags and command purposes.
    Dim,
    /// A line of the user's own text.
    Quoted,
    /// A command to run.
    Command,
    /// The severity of an incident or finding.
    Rank(Severity),
}

/// Text of one tone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// Its role.
    pub tone: Tone,
    /// The text, with its line breaks.
    pub text: String,
}

/// Renders blocks in lines of at most `width` columns; quoted lines and commands are never broken.
pub fn text(blocks: &[Block], lang: Lang, width: usize) -> Vec<Piece> {
    render(blocks, Page { lang, width, breaks_quotes: false, pieces: Vec::new() })
}

/// Like [`text`], for a terminal of that width: quoted lines are broken too, so that they stay behind their bar.
pub fn screen_text(blocks: &[Block], lang: Lang, width: usize) -> Vec<Piece> {
    render(blocks, Page { lang, width, breaks_quotes: true, pieces: Vec::new() })
}

fn render(blocks: &[Block], mut page: Page) -> Vec<Piece> {
    let headed = matches!(blocks.first(), Some(Block::Heading { .. }));
    for (at, block) in blocks.iter().enumerate() {
        let gap = match block {
            Block::Title(_) | Block::Heading { .. } | Block::Label(_) => true,
            Block::Item { .. } => false,
            _ => at == 1 && !headed,
        };
        if gap && at > 0 {
            page.put(Tone::Plain, "\n");
        }
        page.block(block);
    }
    page.pieces
}

struct Page {
    lang: Lang,
    width: usize,
    breaks_quotes: bool,
    pieces: Vec<Piece>,
}

impl Page {
    fn put(&mut self, tone: Tone, text: impl Into<String>) {
        self.pieces.push(Piece { tone, text: text.into() });
    }

    /// A paragraph: its first line after what was already put on the line, the others at `indent`.
    fn fill(&mut self, tone: Tone, first: &str, indent: usize, text: &str) {
        let lines = wrap(text, self.width.saturating_sub(indent).max(20));
        for (at, line) in lines.iter().enumerate() {
            let lead = if at == 0 { first.to_owned() } else { " ".repeat(indent) };
            self.put(Tone::Plain, lead);
            self.put(tone, format!("{line}\n"));
        }
    }

    fn block(&mut self, block: &Block) {
        match block {
            Block::Heading { severity: Some(severity), text } => {
                let rank = format!("{}  ", words::severity(*severity).get(self.lang));
                let indent = columns(&rank);
                self.put(Tone::Rank(*severity), rank);
                self.fill(Tone::Strong, "", indent, text);
            }
            Block::Title(text) | Block::Heading { severity: None, text } => self.fill(Tone::Strong, "", 0, text),
            Block::Label(text) => self.fill(Tone::Strong, "  ", 2, text),
            Block::Statement { severity, text, tag } => {
                if !text.is_empty() {
                    self.put(Tone::Rank(*severity), "  ■ ");
                    self.fill(Tone::Plain, "", 4, text);
                }
                self.put(Tone::Dim, format!("    [{tag}]\n"));
            }
            Block::Paragraph(text) => self.fill(Tone::Plain, "    ", 4, text),
            Block::Item { depth, text } => {
                let indent = 4 + 2 * depth;
                self.fill(Tone::Plain, &format!("{}- ", " ".repeat(indent - 2)), indent, text);
            }
            Block::Quotes(quotations) => quotations.iter().for_each(|it| self.quotation(it)),
            Block::Commands(commands) => commands.iter().for_each(|it| self.command(it)),
        }
    }

    fn quotation(&mut self, it: &Quotation) {
        self.put(Tone::Dim, format!("      {}", it.place));
        if it.is_diff() {
            return self.diff(&it.text);
        }
        let room = if self.breaks_quotes { self.width.saturating_sub(8).max(20) } else { usize::MAX };
        if !it.note.is_empty() && columns(&it.place) + columns(&it.note) > room {
            self.put(Tone::Dim, format!("\n        {}", wrap(&it.note, room).join("\n        ")));
        } else if !it.note.is_empty() {
            self.put(Tone::Dim, format!("  {}", it.note));
        }
        if it.text.is_empty() {
            return self.put(Tone::Plain, "\n");
        }
        let line = if columns(&it.text) > room { without_padding(&it.text) } else { it.text.clone() };
        self.put(Tone::Quoted, format!("\n      │ {}\n", fold(&line, room).join("\n      │ ")));
    }

    /// Removed lines have the red of a critical finding, added lines the green of a command.
    fn diff(&mut self, rows: &str) {
        self.put(Tone::Plain, "\n");
        for row in rows.lines() {
            let tone = match row.chars().next() {
                Some('-') => Tone::Rank(Severity::Critical),
                Some('+') => Tone::Command,
                _ => Tone::Quoted,
            };
            self.put(tone, format!("      {row}\n"));
        }
    }

    fn command(&mut self, it: &Command) {
        let prompt = it.node.as_ref().map_or_else(|| "$ ".to_owned(), |node| format!("[{node}]# "));
        self.put(Tone::Dim, format!("      {prompt}"));
        self.put(Tone::Command, format!("{}\n", it.command));
        if !it.purpose.is_empty() {
            self.fill(Tone::Dim, "          ", 10, &it.purpose);
        }
    }
}
