//! Splits a text into commands and parts of their output, and passes each part to its format.

use std::rc::Rc;

use porthole_base::command_line::CommandLine;
use porthole_base::phrase;
use porthole_base::shell_kind::Shell;
use porthole_base::span::Span;
use porthole_catalogue::complaint::speaks_of_trouble;

use crate::ingest::clean::indent;
use crate::ingest::prompt::{host_of_prompt, prompted};
use crate::ingest::window::{AHEAD, Lookahead, Window};
use crate::parse::boundary::Boundaries;
use crate::parse::correction::Correction;
use crate::parse::format::{Context, Format, MatchCertainty, Opened, Part, Reading, Sink, TextReading, Typed};
use crate::parse::formats::{FORMATS, log, sentence, unfinished, yaml};
use crate::parse::issue::Issue;
use crate::parse::issue::damage::left_out;
use crate::parse::kube_context::{KubeContext, command_of_k9s_screen};
use crate::parse::log::begin::is_log_preamble;
use crate::parse::objects::yaml_comments::count_filler;
use crate::parse::record::Record;
use crate::parse::skim::Skim;
use crate::parse::talk::is_talk;
use crate::parse::unrecognised::Unrecognised;

/// Longest command that someone would type.
const MAX_COMMAND_LEN: usize = 250;
/// A line that is indented this much further than the first line of a part is a value in it.
const VALUE_INDENT: usize = 4;
/// How many lines of a YAML object must be in the lookahead to recognise it.
const YAML_START: usize = 8;

/// A part of a text and its format.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Read {
    /// First and last line.
    pub lines: (u32, u32),
    /// The command above it, as typed.
    pub command: Option<String>,
    /// The command with the context and namespace from earlier commands added.
    pub whole: Option<String>,
    pub part: Part,
}

/// Reads a whole text. Every line ends up in a part, except prompts, fences, blank lines between parts and comments above YAML.
pub fn read(window: &mut Window<'_>, path: &str, corrections: &[Correction], sink: &mut dyn Sink) -> Vec<Read> {
    read_in(&mut KubeContext::default(), window, path, corrections, sink)
}

/// [`read`] for a text that continues another. It begins with the context and namespace that were selected, and leaves its own.
pub fn read_in(
    selected: &mut KubeContext,
    window: &mut Window<'_>,
    path: &str,
    corrections: &[Correction],
    sink: &mut dyn Sink,
) -> Vec<Read> {
    let mut reader = Reader {
        context: Context { path: path.into(), ..Context::default() },
        command: None,
        just_typed: false,
        after_blank: false,
        kube_context: std::mem::take(selected),
        host: None,
        shell: Shell::Unix,
        whole: None,
        corrections,
        boundaries: Boundaries::default(),
        open: None,
        left_over: None,
        skim: Skim::default(),
        read: Vec::new(),
        sink,
    };
    reader.run(window);
    *selected = reader.kube_context;
    reader.read
}

struct Reader<'a> {
    context: Context,
    command: Option<Rc<str>>,
    /// Whether nothing was read since the command.
    just_typed: bool,
    /// Whether the previous line was blank.
    after_blank: bool,
    kube_context: KubeContext,
    /// The host in the prompt that is being read.
    host: Option<String>,
    shell: Shell,
    whole: Option<Rc<str>>,
    corrections: &'a [Correction],
    boundaries: Boundaries,
    open: Option<OpenPart>,
    left_over: Option<Unrecognised>,
    skim: Skim,
    read: Vec<Read>,
    sink: &'a mut dyn Sink,
}

struct OpenPart {
    reading: Box<dyn Reading>,
    lines: (u32, u32),
}

/// How reading continues at a line.
enum Step {
    /// This many lines were read.
    Lines(usize),
    /// A format begins that does not read line by line.
    Text(Box<dyn TextReading>),
}

impl Reader<'_> {
    /// Every iteration consumes text, whatever a format does, so the loop always terminates.
    fn run(&mut self, window: &mut Window<'_>) {
        loop {
            let look = window.look();
            if look.is_empty() {
                break;
            }
            let before = look.span(0).start as usize;
            match self.lines(look) {
                Step::Lines(lines) => window.advance(lines),
                Step::Text(reading) => self.text(reading, window),
            }
            if window.position() <= before {
                self.close();
                self.unrecognised(window.look());
                window.advance(1);
            }
        }
        self.close();
        self.end_left_over();
        self.note_empty_log();
    }

    /// An empty log has no block, but must not be asked for again.
    fn note_empty_log(&mut self) {
        let typed = &self.context.typed;
        if self.just_typed && typed.command.verb == "logs" {
            self.sink.record(Record::EmptyLog(&typed.text));
        }
    }

    /// Handles the next lines.
    fn lines(&mut self, look: Lookahead<'_>) -> Step {
        self.boundaries.update(look);
        if let Some(taken) = self.continue_part(look) {
            return Step::Lines(taken);
        }
        self.close();
        if !look.text(0).trim().is_empty() && self.skim.skips(self.boundaries.limit(look, |_| false)) {
            self.unrecognised(look).note_skimmed();
            return Step::Lines(1);
        }
        if let Some(taken) = self.yaml_comments(look) {
            return Step::Lines(taken);
        }
        // A two-line prompt has the context on its first line.
        if look.text(0).contains(['⎈', '☸']) && prompted(look.text(0)).is_none() && prompted(look.text(1)).is_some() {
            self.kube_context.read_prompt(look.text(0));
            return Step::Lines(1);
        }
        // No part is open, so only indentation shows that a command further down is a value, such as an argument of a container.
        let depth = indent(look.text(0));
        let output = self.boundaries.limit(look, |line| indent(line.text(0)) >= depth + VALUE_INDENT);
        if output.is_empty() { Step::Lines(self.boundary(look)) } else { self.begin_part(output) }
    }

    /// Passes the lines before the next boundary to the open part, and returns how many it takes; `None` if it has ended.
    fn continue_part(&mut self, look: Lookahead<'_>) -> Option<usize> {
        let open = self.open.as_mut()?;
        let look = Some(self.boundaries.limit(look, |line| open.reading.is_inside_object(line))).filter(|it| !it.is_empty())?;
        let taken = open.reading.read_lines(look, self.sink).min(look.len());
        // Blank lines at the end do not belong to it.
        if let Some(last) = (0..taken).rev().find(|at| !look.text(*at).trim_end().is_empty()) {
            open.lines.1 = look.span(last).last;
        }
        (taken > 0).then_some(taken)
    }

    /// Skips the comments above a YAML object, and returns how many lines they have.
    fn yaml_comments(&mut self, look: Lookahead<'_>) -> Option<usize> {
        if look.text(0).trim().is_empty() || yaml::FORMAT.matches(look, &self.context) {
            return None;
        }
        let count = count_filler(look).filter(|count| *count > 0 && !log::FORMAT.matches(look, &self.context))?;
        if yaml::FORMAT.matches(look.from(count), &self.context) {
            self.left_over.take_if(|it| it.is_only_comments());
            return Some(count);
        }
        // A licence header can be longer than the lookahead. Its lines count as not recognised until the object comes into view.
        (count + YAML_START > AHEAD && look.len() >= AHEAD).then(|| {
            self.unrecognised(look);
            1
        })
    }

    /// Handles a command, a fence or the title of a k9s screen, and returns how many lines it has.
    fn boundary(&mut self, look: Lookahead<'_>) -> usize {
        let text = look.text(0);
        self.end_left_over();
        if let Some(prompt) = prompted(text) {
            self.note_empty_log();
            // A shell in a container prints only its prompt, which shows that it has started.
            if self.just_typed && self.context.typed.command.verb == "exec" && self.context.typed.command.has("tty") {
                self.sink.begin(look.span(0), &self.context);
            }
            self.skim = Skim::default();
            self.shell = Shell::of_prompt(text);
            self.kube_context.read_prompt(text);
            self.host = host_of_prompt(text, prompt.typed).map(str::to_owned);
            return self.prompt(prompt.typed, look);
        }
        if let Some(typed) = command_of_k9s_screen(text) {
            self.set_command(Some((&typed, look.span(0).line)));
            (self.command, self.whole) = (None, Some(typed.into()));
        } else if !self.just_typed {
            // A command can be inside a fence, right above it, or in its own fence.
            self.set_command(None);
        }
        1
    }

    /// Finds the format of the lines ahead and begins to read them.
    fn begin_part(&mut self, look: Lookahead<'_>) -> Step {
        let text = look.text(0);
        // Cleaning leaves a blank line in place of `^C`.
        if text.trim().is_empty() && !(self.just_typed && unfinished::FORMAT.matches(look, &self.context)) {
            self.after_blank = true;
            return Step::Lines(1);
        }
        // After the output of another program, the author may continue with text.
        if std::mem::take(&mut self.after_blank) && self.context.asked.is_foreign && is_talk(text) {
            self.end_left_over();
            self.set_command(None);
        }
        self.context.correction = self.correction_at(look.span(0));
        let leads =
            || (self.context.asked.may_show_kubectl() && is_log_preamble(look, &self.context)).then_some(&(&log::FORMAT as &dyn Format));
        let alone = || Some(&(&sentence::FORMAT as &dyn Format)).filter(|format| format.matches(look, &self.context));
        let Some(format) = FORMATS.iter().find(|format| format.matches(look, &self.context)).or_else(leads).or_else(alone) else {
            self.unrecognised(look);
            let command = &self.context.typed.command;
            if speaks_of_trouble(text) {
                self.sink.begin(look.span(0), &self.context);
                sentence::trouble(look, self.sink);
            } else if self.just_typed && (!command.is_kubectl() || command.verb == "exec") && !is_talk(text) {
                // The output of any program can show that its command no longer fails.
                self.sink.begin(look.span(0), &self.context);
            }
            // `Output:`
            self.just_typed &= text.trim_end().ends_with([':', '：']);
            return Step::Lines(1);
        };
        self.just_typed = false;
        self.end_left_over();
        self.sink.begin(look.span(0), &self.context);
        match format.open(look, &self.context) {
            Opened::Text(reading) => Step::Text(reading),
            Opened::Lines(mut reading) => {
                let taken = reading.read_lines(look, self.sink).min(look.len()).max(1);
                let lines = (look.span(0).line, look.span(taken - 1).last);
                self.open = Some(OpenPart { reading, lines });
                Step::Lines(taken)
            }
        }
    }

    /// Reads a part that is not split into lines.
    fn text(&mut self, reading: Box<dyn TextReading>, window: &mut Window<'_>) {
        let (first, start) = (window.number(0), window.position());
        let mut part = reading.read(window, self.sink);
        if window.position() == start {
            return;
        }
        let here = window.raw().1.line;
        let within = !window.at_line_start();
        if within {
            // Any text after the object on its last line is not part of it.
            let look = window.look();
            if !look.text(0).trim().is_empty() {
                part.issues.push(Issue { span: look.span(0), message: left_out() });
            }
            window.advance(1);
        }
        let last = if within { here } else { here.saturating_sub(1) };
        self.done((first, last.max(first)), part);
    }

    /// A prompt with what was typed after it, perhaps over several lines.
    fn prompt(&mut self, typed: &str, look: Lookahead<'_>) -> usize {
        let mut typed = typed.to_owned();
        let mut used = 1;
        while typed.ends_with(['\\', '`']) && used < look.len() {
            typed.pop();
            typed.push_str(look.text(used).trim());
            used += 1;
        }
        self.just_typed = !typed.is_empty();
        let span = look.span(0).to(look.span(used - 1));
        let host = self.host.clone();
        self.set_command((!typed.is_empty()).then_some((&typed, span.line)));
        let command = &self.context.typed.command;
        if self.kube_context.note_move(&typed, command, host.as_deref()) {
            self.sink.record(Record::ShellMove(span));
        }
        if self.kube_context.is_stale && command.is_read() && !command.has("context") {
            self.sink.record(Record::StaleContext);
        }
        self.kube_context.read_answer(&self.context.typed.command, [look.text(used), look.text(used + 1)]);
        if std::mem::take(&mut self.kube_context.has_switched) {
            self.sink.record(Record::ContextSwitch(span));
        }
        // Too long for a typed command: a web page removed the line breaks of the output. The kernel may also write after a prompt.
        if (typed.len() > MAX_COMMAND_LEN || typed.starts_with('[')) && sentence::sentence_meaning(&typed).is_some() {
            self.sink.begin(span, &self.context);
            sentence::emit_sentence(&typed, span, self.sink);
            let taken_for = phrase!("kubectl output without line breaks", "丢失换行的 kubectl 输出");
            self.done((span.line, span.last), Part { certainty: MatchCertainty::Guessed, ..Part::new("log", 1, taken_for) });
        }
        used
    }

    /// Takes the text of a command and the number of its line.
    fn set_command(&mut self, command: Option<(&str, u32)>) {
        let mut typed = Typed::default();
        if let Some((text, line)) = command {
            let remote = self.kube_context.remote.clone().filter(|_| self.host.is_none());
            let command = CommandLine::parse(text);
            typed = Typed { text: text.trim().to_owned(), command, line, host: self.host.take(), remote, shell: self.shell };
        }
        let mut asked = typed.command.clone();
        self.whole = command.and_then(|_| self.kube_context.add_selection(&mut asked, &typed.text)).map(Rc::from);
        self.context.command_seen = command.is_some() && !asked.is_foreign;
        self.command = command.map(|_| typed.text.as_str().into());
        (self.context.asked, self.context.typed) = (Rc::new(asked), Rc::new(typed));
    }

    fn correction_at(&self, at: Span) -> Option<Rc<crate::parse::correction::CorrectedFields>> {
        let found = self.corrections.iter().find(|it| it.line == at.line && *it.source == *self.context.path);
        found.map(|it| Rc::new(it.fields.clone()))
    }

    /// Reports the first line ahead as not recognised.
    fn unrecognised(&mut self, look: Lookahead<'_>) -> &mut Unrecognised {
        self.skim.count_unrecognised(1);
        let left_over = self.left_over.get_or_insert_with(|| Unrecognised::new(&self.context));
        // Text from a screenshot often has an empty line between two rows.
        left_over.follows_table = self.read.last().is_some_and(|above| {
            above.part.format == "table" && above.command.as_deref() == self.command.as_deref() && look.span(0).line <= above.lines.1 + 2
        });
        left_over.line(look);
        left_over
    }

    fn close(&mut self) {
        if let Some(open) = self.open.take() {
            let part = open.reading.close(self.sink);
            self.done(open.lines, part);
        }
    }

    fn end_left_over(&mut self) {
        if let Some(left_over) = self.left_over.take() {
            let (lines, part) = left_over.close(self.command.as_deref());
            self.push(lines, part);
        }
    }

    /// Records a part that a format has read.
    fn done(&mut self, lines: (u32, u32), part: Part) {
        match lines.1.saturating_sub(lines.0) + 1 {
            count if part.format == "unknown" => self.skim.count_unrecognised(count),
            count => self.skim.count_recognised(count),
        }
        self.push(lines, part);
    }

    fn push(&mut self, lines: (u32, u32), part: Part) {
        self.sink.end(part.issues.len());
        self.read.push(Read {
            lines,
            command: self.command.as_deref().map(str::to_owned),
            whole: self.whole.as_deref().map(str::to_owned),
            part,
        });
    }
}
