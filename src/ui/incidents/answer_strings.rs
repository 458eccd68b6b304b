//! User-facing text about how new output changes earlier findings.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const BEFORE: Text = text!("Earlier evidence", "此前的依据");
pub(crate) const AFTER: Text = text!("New evidence", "新的依据");

pub(crate) const YES: Text = text!("Yes", "是");
pub(crate) const NO: Text = text!("No", "否");

pub(crate) const NARROWED: Text = text!("changes the advice", "建议已更新");
pub(crate) const CHECKED: Text = text!("checked; the answer stands", "已检查，结论不变");
pub(crate) const CHANGED: Text = text!("changes the answer", "结论已改变");

/// Shown in the trail after a question that the user answered.
pub(crate) const SAID_YES: Text = text!("You said yes.", "你回答了“是”。");
pub(crate) const SAID_NO: Text = text!("You said no.", "你回答了“否”。");

const REQUEST_FAILS: Text = text!("Does the request fail or time out?", "请求是否失败或超时？");

/// Questions keyed by a substring of the command. Each is worded so that yes points to the fault.
const QUESTIONS: &[(&str, Text)] = &[
    ("auth can-i --list", text!("Is the refused action missing from the list?", "列表中是否缺少被拒绝的操作？")),
    ("auth can-i", text!("Is the answer no?", "输出是否为 no？")),
    ("crictl images", text!("Is the image missing from the list?", "列表中是否缺少该镜像？")),
    ("get lease", text!("Was a lease last renewed more than a minute ago?", "是否有租约超过一分钟未续约？")),
    (".metadata.finalizers", text!("Does the output list a finalizer?", "输出中是否列出了 finalizer？")),
    ("readyz?verbose", text!("Does a line start with [-]?", "是否有以 [-] 开头的行？")),
    ("curl -k --max-time", REQUEST_FAILS),
    ("curl -sv --max-time", REQUEST_FAILS),
];

/// A question that anyone can answer from the output of a command; `None` if that output needs judgement.
pub(crate) fn question(command: &str) -> Option<Text> {
    QUESTIONS.iter().find(|(part, _)| command.contains(*part)).map(|(_, question)| *question)
}

/// `3 more`.
pub(crate) fn more_answers(count: &usize) -> Phrase {
    phrase!("{count} more", "另有 {count} 条", count = count)
}
