//! The command that shows the flags of a control-plane pod.

use crate::diagnose::command::Command;
use crate::diagnose::finding::Step;
use crate::model::pod::Pod;
use crate::phrase;

/// `kubectl describe` of a control-plane pod, for its flags.
pub fn describe(pod: &Pod) -> Step {
    Command::describe("pod", &pod.id).step(phrase!("the full command line and flags", "完整的命令及其所有参数"))
}
