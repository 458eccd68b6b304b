//! A [`Fix`] as text: one sentence after the other, or lines on which the commands stand alone.

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::{phrase, text};

use crate::command::complete::CHANGES_MARK;
use crate::result::fix::{Clause, Fix, FixCommand, FixLine, Piece, Prose};

/// A shorter command that only reads stays in its sentence.
const MIN_OWN_LINE_LEN: usize = 32;
/// The short answer lists this many possible causes.
const MAX_CAUSES: usize = 3;
const AND_THEN: Text = text!("and then", "然后执行");

impl Fix {
    /// The whole fix as one text.
    pub fn phrase(&self) -> Phrase {
        let mut whole = Phrase::default();
        for clause in &self.clauses {
            let Phrase { en, zh } = clause.phrase();
            append(&mut whole.en, &en, Lang::En);
            append(&mut whole.zh, &zh, Lang::Zh);
        }
        whole
    }

    /// Whether the short form leaves out a cause.
    pub fn is_cut(&self) -> bool {
        self.open_causes() > MAX_CAUSES
    }

    /// Each command to run gets a line of its own.
    pub fn lines(&self, lang: Lang) -> Vec<FixLine> {
        self.write_lines(lang, 0)
    }

    /// So does each of the first causes. The others are left out.
    pub fn short_lines(&self, lang: Lang) -> Vec<FixLine> {
        self.write_lines(lang, if self.open_causes() > 1 { self.open_causes() } else { 0 })
    }

    /// The first `listed` clauses are a list of causes.
    fn write_lines(&self, lang: Lang, listed: usize) -> Vec<FixLine> {
        let mut writer = LineWriter { lang, lines: Vec::new(), text: String::new(), is_cause: false };
        for (at, clause) in self.clauses.iter().enumerate() {
            match clause {
                Clause::Cause(_) if (MAX_CAUSES..listed).contains(&at) => {}
                Clause::Cause(prose) if at < listed => {
                    writer.is_cause = true;
                    writer.prose(prose);
                    writer.end_line();
                }
                Clause::Advice(prose) | Clause::Cause(prose) => writer.prose(prose),
                Clause::Change(commands) if commands.iter().all(FixCommand::is_runnable) => writer.change(commands),
                Clause::Change(_) => append(&mut writer.text, clause.phrase().get(lang), lang),
            }
        }
        writer.end_line();
        writer.lines
    }
}

impl Clause {
    fn phrase(&self) -> Phrase {
        let commands = match self {
            Self::Advice(prose) | Self::Cause(prose) => return prose.phrase(),
            Self::Change(commands) => commands,
        };
        let quoted = |command: &FixCommand| Phrase { en: command.quoted(Lang::En), zh: command.quoted(Lang::Zh) };
        match commands.as_slice() {
            [] => Phrase::default(),
            [only] => phrase!("To do that, run {command}.", "可执行 {command}。", command = quoted(only)),
            [first, then, ..] => {
                phrase!(
                    "To do that, run {first} and then {then}.",
                    "可先执行 {first}，再执行 {then}。",
                    first = quoted(first),
                    then = quoted(then)
                )
            }
        }
    }
}

impl Prose {
    pub fn phrase(&self) -> Phrase {
        let text = |lang| {
            let mut text = String::new();
            for piece in self.pieces(lang) {
                piece.write(&mut text, lang);
            }
            text
        };
        Phrase { en: text(Lang::En), zh: text(Lang::Zh) }
    }

    fn pieces(&self, lang: Lang) -> &[Piece] {
        if lang == Lang::Zh { &self.chinese } else { &self.english }
    }
}

impl Piece {
    fn write(&self, text: &mut String, lang: Lang) {
        match self {
            // In Chinese there is no space after a closing bracket.
            Self::Words(words) if text.ends_with('）') => *text += words.trim_start(),
            Self::Words(words) => *text += words,
            Self::Command(command) => *text += &command.quoted(lang),
        }
    }
}

impl FixCommand {
    fn line(&self) -> String {
        if self.is_withdrawn { self.command.outline() } else { self.command.render() }
    }

    fn quoted(&self, lang: Lang) -> String {
        ["`", &self.line(), "`", if self.makes_changes { CHANGES_MARK.get(lang) } else { "" }].concat()
    }
}

fn append(text: &mut String, sentences: &str, lang: Lang) {
    if lang == Lang::En && !text.is_empty() && !sentences.is_empty() {
        text.push(' ');
    }
    *text += sentences;
}

struct LineWriter {
    lang: Lang,
    lines: Vec<FixLine>,
    /// The line that is being written.
    text: String,
    is_cause: bool,
}

impl LineWriter {
    fn prose(&mut self, prose: &Prose) {
        if self.lang == Lang::En && !self.text.is_empty() {
            self.text.push(' ');
        }
        let mut pieces = prose.pieces(self.lang).iter().peekable();
        while let Some(piece) = pieces.next() {
            let after = if let Some(Piece::Words(words)) = pieces.peek() { words.as_str() } else { "" };
            match piece {
                Piece::Command(command) if self.needs_own_line(command, after) => self.command(command),
                _ => piece.write(&mut self.text, self.lang),
            }
        }
    }

    fn needs_own_line(&self, command: &FixCommand, after: &str) -> bool {
        let is_in_brackets = self.text.matches(['(', '（']).count() > self.text.matches([')', '）']).count();
        let ends_sentence = after.is_empty() || after.starts_with(['.', '。']);
        let is_worth_copying = command.makes_changes || (ends_sentence && command.line().len() >= MIN_OWN_LINE_LEN);
        command.is_runnable() && is_worth_copying && !is_in_brackets
    }

    fn change(&mut self, commands: &[FixCommand]) {
        for (at, command) in commands.iter().enumerate() {
            if at > 0 {
                self.text = AND_THEN.get(self.lang).to_owned();
            }
            self.command(command);
        }
    }

    fn command(&mut self, command: &FixCommand) {
        self.end_line();
        self.lines.push(FixLine::Command { line: command.line(), makes_changes: command.makes_changes });
    }

    fn end_line(&mut self) {
        let (mut text, is_cause) = (std::mem::take(&mut self.text), std::mem::take(&mut self.is_cause));
        // The punctuation after a command has nothing to end.
        if matches!(self.lines.last(), Some(FixLine::Command { .. })) {
            text = text.trim_start_matches([' ', '.', ',', ';', '。', '，', '；']).to_owned();
        }
        text.truncate(text.trim_end().len());
        if !text.is_empty() {
            self.lines.push(if is_cause { FixLine::Cause(text) } else { FixLine::Prose(text) });
        }
    }
}
