//! The command that shows the flags of a control-plane pod.

use crate::prelude::*;
use crate::texts::families_flags_step as texts;

/// `kubectl describe` of a control-plane pod, for its flags.
pub fn describe(pod: &Pod) -> Suggestion {
    Command::describe("pod", &pod.id).suggest(say!(shows))
}
