//! Masks a list of command arguments, in which a flag can mark the next argument as a secret.

use crate::keys::is_label;
use crate::program::{Argument, Program};
use crate::random::is_random;
use crate::{MASK, changed, is_flag};

/// The state carried from one argument of a command to the next.
#[derive(Clone, Copy, Debug, Default)]
pub struct Arguments {
    /// The previous argument was a flag whose value is a secret.
    flag: bool,
    /// The previous argument was a flag whose value is a secret if it looks generated.
    label: bool,
    program: Option<Program>,
}

impl Arguments {
    /// Masks the next argument; `None` if it contains no secret. `key` may be a path.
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
