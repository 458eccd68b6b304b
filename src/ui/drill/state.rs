//! The state of a drill: commands, replies, hints and answers.

use std::rc::Rc;

use porthole_base::i18n::Phrase;
use porthole_teach::drill::exercise::{Judgement, Reply};
use porthole_teach::drill::sheet::{Opened, Sheet};

use crate::ui::state::AppState;

/// Maximum number of pasted lines that are treated as commands.
pub(crate) const PASTED: usize = 10;

/// A command in the terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub command: Rc<str>,
    /// `None` until the worker has replied.
    pub reply: Option<Rc<Reply>>,
}

/// The question of a drill that is being created.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// The text in the field; `None` until it is edited.
    pub typed: Option<String>,
    /// The text at the last pause in typing. The drill is packed with this.
    pub settled: String,
}

/// A drill in progress.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drilling {
    /// The drill, encoded as in a link.
    pub payload: Rc<str>,
    /// The briefing, hints and solution; `None` while loading.
    pub sheet: Option<Rc<Sheet>>,
    /// Why the drill cannot be opened.
    pub flaw: Option<Phrase>,
    /// The commands, oldest first.
    pub entries: Vec<Entry>,
    /// Number of entries hidden by `clear`.
    pub cleared: usize,
    /// The text at the prompt.
    pub line: String,
    /// Index of the entry recalled with the arrow keys.
    recalled: Option<usize>,
    /// The completions, if there is more than one.
    pub offers: Vec<String>,
    /// Number of hints shown.
    pub hints: usize,
    /// Whether the answer choices are shown.
    pub answering: bool,
    /// Indices of the answers chosen so far.
    pub tries: Vec<usize>,
    /// The text in the field for the object at fault.
    pub place: String,
    /// Whether the trainee asked for the solution.
    pub given_up: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum DrillMsg {
    /// The author edited the question.
    Question(String),
    /// The author paused after typing this question.
    Settled(String),
    /// Opens the drill with this payload.
    Play(Rc<str>),
    /// The worker has loaded the drill with this payload.
    Read(Rc<str>, Box<Opened>),
    /// The text at the prompt changed.
    Type(String),
    /// Appends pasted text to the prompt. Each line break runs a command, as in a terminal.
    Paste(String),
    /// Recalls the previous (`true`) or next command.
    Recall(bool),
    /// The completions for a line have arrived.
    Completed(String, Vec<String>),
    /// Runs a command.
    Run(String),
    /// The reply to the oldest pending command has arrived.
    Answered(Rc<str>, Reply),
    /// Shows the next hint.
    Hint,
    /// Shows the answer choices.
    Answering,
    /// The name of the object at fault was edited.
    Place(String),
    /// An answer was chosen.
    Choose(usize),
    /// Shows the solution.
    GiveUp,
    /// Restarts the drill.
    Again,
    /// Returns to the user's own cluster.
    End,
}

impl Drilling {
    /// The oldest command without a reply.
    pub fn waiting(&self) -> Option<Rc<str>> {
        self.entries.iter().find(|it| it.reply.is_none()).map(|it| it.command.clone())
    }

    /// The judgement of the last choice.
    pub fn judgement(&self) -> Option<Judgement> {
        self.sheet.as_ref()?.judgements.get(*self.tries.last()?).copied()
    }

    /// Whether the object at fault has been named, or the drill has none.
    pub fn is_placed(&self) -> bool {
        self.sheet.as_ref().is_some_and(|it| it.places.is_empty() || it.is_place(&self.place))
    }

    /// Whether the right cause was chosen.
    pub fn is_explained(&self) -> bool {
        self.judgement() == Some(Judgement::Right)
    }

    /// Whether the solution is shown.
    pub fn is_over(&self) -> bool {
        self.given_up || self.is_explained() && self.is_placed()
    }

    /// The 1-based number of the first command whose output showed the key evidence.
    pub fn found_by(&self) -> Option<usize> {
        self.entries.iter().position(|entry| entry.reply.as_ref().is_some_and(|reply| reply.found)).map(|it| it + 1)
    }

    fn recall(&mut self, back: bool) {
        let last = self.entries.len();
        let at = self.recalled.unwrap_or(last);
        let to = if back { at.saturating_sub(1) } else { at + 1 };
        match self.entries.get(to) {
            Some(entry) => {
                self.line = entry.command.to_string();
                self.recalled = Some(to);
            }
            None if !back => {
                self.line.clear();
                self.recalled = None;
            }
            None => {}
        }
        self.offers.clear();
    }

    /// Completes the common prefix of `words`, and lists them if there are several.
    fn complete(&mut self, words: Vec<String>) {
        let from = self.line.rfind(' ').map_or(0, |it| it + 1);
        let Some(first) = words.first() else { return self.offers.clear() };
        let common = words.iter().fold(first.as_str(), |common, word| {
            let same = common.char_indices().zip(word.chars()).take_while(|((_, a), b)| a == b).last();
            common.get(..same.map_or(0, |((at, c), _)| at + c.len_utf8())).unwrap_or_default()
        });
        self.line.truncate(from);
        self.line.push_str(common);
        if words.len() == 1 {
            self.line.push(' ');
            self.offers.clear();
        } else {
            self.offers = words;
        }
    }

    fn run(&mut self, line: &str) {
        // The command may have been copied with its prompt.
        let command = line.trim().trim_start_matches("$ ").trim();
        match command {
            "" => {}
            "clear" => self.cleared = self.entries.len(),
            _ => self.entries.push(Entry { command: command.into(), reply: None }),
        }
        self.line.clear();
        self.recalled = None;
        self.offers.clear();
    }

    fn apply(&mut self, msg: DrillMsg) {
        match msg {
            DrillMsg::Read(payload, opened) if payload == self.payload => {
                self.flaw = opened.flaw;
                self.sheet = opened.sheet.map(Rc::new);
            }
            DrillMsg::Type(line) => {
                self.line = line;
                self.offers.clear();
            }
            DrillMsg::Paste(text) => {
                let mut lines = text.split('\n').take(PASTED);
                self.line.push_str(lines.next().unwrap_or_default());
                for next in lines {
                    self.run(&self.line.clone());
                    next.clone_into(&mut self.line);
                }
            }
            DrillMsg::Recall(back) => self.recall(back),
            DrillMsg::Completed(line, words) if line == self.line => self.complete(words),
            DrillMsg::Run(line) => self.run(&line),
            DrillMsg::Answered(payload, reply) if payload == self.payload => {
                if let Some(entry) = self.entries.iter_mut().find(|it| it.reply.is_none()) {
                    entry.reply = Some(Rc::new(reply));
                }
            }
            DrillMsg::Hint => self.hints += 1,
            DrillMsg::Answering => self.answering = true,
            DrillMsg::Place(name) => self.place = name,
            DrillMsg::Choose(choice) if !self.is_explained() && !self.tries.contains(&choice) => self.tries.push(choice),
            DrillMsg::GiveUp => self.given_up = true,
            DrillMsg::Again => *self = Self { payload: self.payload.clone(), sheet: self.sheet.take(), ..Self::default() },
            _ => {}
        }
    }
}

impl AppState {
    /// Applies a drill message.
    pub(crate) fn update_drill(&mut self, msg: DrillMsg) {
        match msg {
            DrillMsg::Question(typed) => self.drill_question.typed = Some(typed),
            DrillMsg::Settled(question) if self.drill_question.typed.as_ref() == Some(&question) => self.drill_question.settled = question,
            // Back and Forward can revisit the URL of the current drill.
            DrillMsg::Play(payload) if self.drill.as_ref().is_some_and(|it| it.payload == payload) => {}
            DrillMsg::Play(payload) => {
                self.drill = Some(Drilling { payload, ..Drilling::default() });
                (self.overlay, self.reference) = (None, None);
            }
            DrillMsg::End => self.drill = None,
            msg => {
                if let Some(it) = &mut self.drill {
                    it.apply(msg);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(msgs: impl IntoIterator<Item = DrillMsg>) -> Drilling {
        let mut it = Drilling::default();
        msgs.into_iter().for_each(|msg| it.apply(msg));
        it
    }

    fn run(line: &str) -> DrillMsg {
        DrillMsg::Run(line.to_owned())
    }

    #[test]
    fn arrow_keys_lead_through_what_was_typed() {
        let mut it = after([run("$ kubectl get pods"), run("  "), run("kubectl get nodes")]);
        let seen = [true, true, true, false, false, false].map(|back| {
            it.recall(back);
            it.line.clone()
        });
        assert_eq!(seen, ["kubectl get nodes", "kubectl get pods", "kubectl get pods", "kubectl get nodes", "", ""]);
    }

    #[test]
    fn a_word_is_completed_as_far_as_all_agree() {
        for (line, words, then, offered) in [
            ("kubectl de", &["describe"][..], "kubectl describe ", 0),
            ("get pods w", &["web-1", "web-2"], "get pods web-", 2),
            ("节", &["节点一", "节点二"], "节点", 2),
            ("get x", &[], "get x", 0),
        ] {
            let words = words.iter().map(|it| (*it).to_owned()).collect();
            let it = after([DrillMsg::Type(line.to_owned()), DrillMsg::Completed(line.to_owned(), words)]);
            assert_eq!((it.line.as_str(), it.offers.len()), (then, offered), "{line}");
        }
    }

    #[test]
    fn pasted_lines_run_and_the_last_one_waits() {
        let it = after([DrillMsg::Type("kubectl ".to_owned()), DrillMsg::Paste("get pods\r\n$ kubectl get nodes\nkubectl".to_owned())]);
        let commands: Vec<&str> = it.entries.iter().map(|it| &*it.command).collect();
        assert_eq!((commands, it.line.as_str()), (vec!["kubectl get pods", "kubectl get nodes"], "kubectl"));
    }

    #[test]
    fn answers_come_in_the_order_of_the_commands() {
        let reply = |found| DrillMsg::Answered(Rc::default(), Reply { found, ..Reply::default() });
        let it = after([run("a"), run("b"), run("c"), reply(false), reply(true)]);
        assert_eq!((it.waiting().as_deref(), it.found_by()), (Some("c"), Some(2)));
    }
}
