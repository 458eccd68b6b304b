//! Judges the values of kube-controller-manager's flags.

use porthole_base::text;

use crate::flags::command::Command;
use crate::flags::flag::Opinion;

pub(crate) fn controllers(value: &str, _: &Command<'_>) -> Option<Opinion> {
    (!value.split(',').any(|it| it.trim() == "*")).then_some(())?;
    Opinion::notable(text!("Without `*`, only the controllers listed here run.", "没有 `*`，只有这里列出的控制器会运行。"))
}
