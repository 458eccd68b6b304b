//! A drill that is played: what was typed, what was answered, and how far the trainee is. Pure.

use std::rc::Rc;

use crate::base::i18n::Phrase;
use crate::teach::drill::exercise::{Judgement, Reply};
use crate::teach::drill::sheet::{Opened, Sheet};
use crate::ui::state::AppState;

/// So many pasted lines are taken for commands: a longer text is none.
pub const PASTED: usize = 10;

/// A typed command and, once it has come, its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// As typed.
    pub command: Rc<str>,
    /// What was printed.
    pub reply: Option<Rc<Reply>>,
}

/// What the maker of a drill asks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// As it stands in the field; `None` if nobody has changed it.
    pub typed: Option<String>,
    /// As it was when the maker last paused. The drill is packed with that.
    pub settled: String,
}

/// See the module.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drilling {
    /// The drill, as in a link.
    pub payload: Rc<str>,
    /// What there is to say about it, once it was read.
    pub sheet: Option<Rc<Sheet>>,
    /// Why it cannot be played.
    pub flaw: Option<Phrase>,
    /// What was typed, the oldest first.
    pub entries: Vec<Entry>,
    /// So many of them are cleared from the screen.
    pub cleared: usize,
    /// What stands behind the prompt.
    pub line: String,
    /// The entry that the arrow keys have brought back.
    recalled: Option<usize>,
    /// The words that may follow, when there are several.
    pub offers: Vec<String>,
    /// So many hints were asked for.
    pub hints: usize,
    /// Whether the trainee chooses an answer.
    pub answering: bool,
    /// The choices so far.
    pub tries: Vec<usize>,
    /// What stands in the field for the object at fault.
    pub place: String,
    /// Whether the solution was asked for.
    pub given_up: bool,
}

/// What happens in a drill.
#[derive(Clone, Debug, PartialEq)]
pub enum DrillMsg {
    /// The maker changes the question.
    Question(String),
    /// The maker has paused after that question.
    Settled(String),
    /// A drill is to be played.
    Play(Rc<str>),
    /// An input of that number turned out to be a drill.
    Taken(u32, Rc<str>),
    /// The drill of that payload was read.
    Read(Rc<str>, Box<Opened>),
    /// Something stands behind the prompt.
    Type(String),
    /// Text is pasted behind what stands there; each end of a line in it runs a command, as in a terminal.
    Paste(String),
    /// The command before the one in sight, or the one after it.
    Recall(bool),
    /// These words may end a line.
    Completed(String, Vec<String>),
    /// A command is to be answered.
    Run(String),
    /// The oldest command without an answer has one.
    Answered(Rc<str>, Reply),
    /// The next hint.
    Hint,
    /// The choices come.
    Answering,
    /// The object at fault is named.
    Place(String),
    /// An answer was chosen.
    Choose(usize),
    /// The trainee wants to see the solution.
    GiveUp,
    /// From the beginning.
    Again,
    /// Back to the reader's own cluster.
    End,
}

impl Drilling {
    /// The first command without an answer.
    pub fn waiting(&self) -> Option<Rc<str>> {
        self.entries.iter().find(|it| it.reply.is_none()).map(|it| it.command.clone())
    }

    /// What is said to the last choice.
    pub fn judgement(&self) -> Option<Judgement> {
        self.sheet.as_ref()?.judgements.get(*self.tries.last()?).copied()
    }

    /// Whether the object at fault was named; also if it is no object's.
    pub fn is_placed(&self) -> bool {
        self.sheet.as_ref().is_some_and(|it| it.places.is_empty() || it.is_place(&self.place))
    }

    /// Whether the right cause was chosen.
    pub fn is_explained(&self) -> bool {
        self.judgement() == Some(Judgement::Right)
    }

    /// Whether the solution is in sight.
    pub fn is_over(&self) -> bool {
        self.given_up || self.is_explained() && self.is_placed()
    }

    /// The number of the first command that showed the line which proves the cause, from 1.
    pub fn found_by(&self) -> Option<usize> {
        self.entries.iter().position(|it| it.reply.as_ref().is_some_and(|it| it.found)).map(|it| it + 1)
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

    /// Goes on as far as all words agree; where they do not, they are shown.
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
        // Copied with the prompt before it.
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
    /// What happens in a drill, or to one that is being made.
    pub(crate) fn investigate(&mut self, msg: DrillMsg) {
        match msg {
            DrillMsg::Question(typed) => self.drill_question.typed = Some(typed),
            DrillMsg::Settled(question) if self.drill_question.typed.as_ref() == Some(&question) => self.drill_question.settled = question,
            DrillMsg::Taken(input, payload) => {
                self.inputs.retain(|it| it.id != input);
                self.start();
                self.investigate(DrillMsg::Play(payload));
            }
            // Back and Forward lead past the same address again.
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
