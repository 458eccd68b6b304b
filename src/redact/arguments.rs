//! Secrets among the arguments of a command, one after the other: a flag tells what the next one is.

use crate::redact::labels::is_label;
use crate::redact::program::{Argument, Program};
use crate::redact::random::is_random;
use crate::redact::{MASK, changed, is_flag};

/// Goes through the arguments of one command.
#[derive(Clone, Copy, Debug, Default)]
pub struct Arguments {
    /// The one before was a flag whose value is a secret.
    flag: bool,
    /// The one before was a flag whose value is a secret if it looks generated.
    label: bool,
    program: Option<Program>,
}

impl Arguments {
    /// The next argument masked, where it holds a secret. Its `key` may be a path.
    pub fn changed(&mut self, key: &str, argument: &str) -> Option<String> {
        let is_labelled = std::mem::take(&mut self.label) && is_random(argument);
        if std::mem::take(&mut self.flag) && !argument.starts_with('-') || is_labelled {
            return Some(MASK.to_owned());
        }
        match self.program.map(|it| it.argument(argument)) {
            Some(Argument::Flag) => {
                self.flag = true;
                return None;
            }
            Some(Argument::Attached(at)) => return Some(format!("{}{MASK}", argument.get(..at).unwrap_or_default())),
            _ => self.program = self.program.or(Program::from_argument(argument)),
        }
        self.flag = is_flag(argument);
        self.label = argument.starts_with("--") && !argument.contains('=') && is_label(argument);
        changed(key, argument)
    }
}
