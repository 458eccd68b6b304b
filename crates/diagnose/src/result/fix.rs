//! A fix as typed parts: advice, possible causes, and commands as values. Outputs print them, and no logic reads their words.

use porthole_base::i18n::Phrase;
use serde::{Deserialize, Serialize};

use crate::command::Command;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fix {
    pub(crate) clauses: Vec<Clause>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Clause {
    Advice(Prose),
    /// One of several possible causes, with its advice.
    Cause(Prose),
    /// The commands that were written for this input, such as a patch or a rollback.
    Change(Vec<FixCommand>),
}

/// Sentences in both languages, with the commands in them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Prose {
    pub(crate) english: Vec<Piece>,
    pub(crate) chinese: Vec<Piece>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Piece {
    Words(String),
    Command(FixCommand),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FixCommand {
    pub command: Command,
    pub makes_changes: bool,
    /// Whether it must not be run as it is, so that only its program and verb are shown.
    pub is_withdrawn: bool,
}

/// What an output prints on a line of its own.
#[derive(Debug, PartialEq, Eq)]
pub enum FixLine {
    Prose(String),
    Cause(String),
    Command { line: String, makes_changes: bool },
}

impl Fix {
    /// A text without commands.
    pub(crate) fn of_advice(text: &Phrase) -> Self {
        let prose = Prose { english: vec![Piece::Words(text.en.clone())], chinese: vec![Piece::Words(text.zh.clone())] };
        Self { clauses: vec![Clause::Advice(prose)] }
    }

    pub(crate) fn of_change(commands: &[Command]) -> Self {
        let as_it_is =
            |command: &Command| FixCommand { command: command.clone(), makes_changes: command.is_mutating(), is_withdrawn: false };
        Self { clauses: vec![Clause::Change(commands.iter().map(as_it_is).collect())] }
    }

    /// How many possible causes it begins with.
    pub fn open_causes(&self) -> usize {
        self.clauses.iter().take_while(|clause| matches!(clause, Clause::Cause(_))).count()
    }

    /// Whether it has a command that makes a change.
    pub fn has_change(&self) -> bool {
        self.commands().any(|command| command.makes_changes)
    }

    /// Whether such a command can be run as it is shown.
    pub fn has_runnable_change(&self) -> bool {
        self.commands().any(|command| command.makes_changes && command.is_runnable())
    }

    /// Whether it has a command that was written for this input.
    pub fn has_exact_change(&self) -> bool {
        self.clauses.iter().any(|clause| matches!(clause, Clause::Change(_)))
    }

    fn commands(&self) -> impl Iterator<Item = &FixCommand> {
        self.clauses.iter().flat_map(|clause| {
            let (pieces, own): (&[Piece], &[FixCommand]) = match clause {
                Clause::Advice(prose) | Clause::Cause(prose) => (&prose.english, &[]),
                Clause::Change(commands) => (&[], commands),
            };
            pieces.iter().filter_map(|piece| if let Piece::Command(command) = piece { Some(command) } else { None }).chain(own)
        })
    }

    pub(crate) fn has_command(&self, test: &dyn Fn(&Command) -> bool) -> bool {
        self.commands().any(|own| !own.is_withdrawn && test(&own.command))
    }

    /// Leaves only the program and verb of the commands that no longer fit the cluster.
    pub(crate) fn withdraw(&mut self, is_outdated: &dyn Fn(&Command) -> bool) {
        let withdraw = |own: &mut FixCommand| own.is_withdrawn |= is_outdated(&own.command);
        for clause in &mut self.clauses {
            match clause {
                Clause::Change(commands) => commands.iter_mut().for_each(withdraw),
                Clause::Advice(prose) | Clause::Cause(prose) => {
                    for piece in prose.english.iter_mut().chain(&mut prose.chinese) {
                        if let Piece::Command(command) = piece {
                            withdraw(command);
                        }
                    }
                }
            }
        }
    }
}

impl FixCommand {
    /// Two words often cannot be run as they stand, like `helm rollback`. If they can, they are quickly typed.
    pub(crate) fn is_runnable(&self) -> bool {
        !self.is_withdrawn && self.command.words().count() > 2 && !self.command.words().any(|word| word.contains('…'))
    }
}
