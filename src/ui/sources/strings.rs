//! User-facing text of the drawer.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const DRAWER: Text = text!("Your text", "原文");
pub(crate) const UNKNOWN: Text = text!("not recognised", "未能识别");
pub(crate) const NO_COMMAND: Text = text!("command not in the text", "文本中没有命令");
pub(crate) const ALL_NAMESPACES: Text = text!("all namespaces", "所有命名空间");
pub(crate) const LOADING: Text = text!("loading…", "加载中……");
pub(crate) const EARLIER: Text = text!("Earlier lines", "前面的行");
pub(crate) const LATER: Text = text!("Later lines", "后面的行");
pub(crate) const LINE: Text = text!("line", "行");
pub(crate) const LINES: Text = text!("Lines of the text", "文本内容");
pub(crate) const ISSUES: Text = text!("Uncertain lines", "有疑问的行");

/// `4 KB · 120 lines`.
pub(crate) fn size(size: &str, lines: u32) -> Phrase {
    let word = if lines == 1 { "line" } else { "lines" };
    Phrase { en: format!("{size} · {lines} {word}"), zh: format!("{size} · {lines} 行") }
}

pub(crate) fn more_blocks(more: usize) -> Phrase {
    phrase!("and {more} more ‹part|parts› in the text", "另有 {more} 个部分，见原文", more = more)
}

/// `lines 2–28`.
pub(crate) fn lines(first: &u32, last: &u32) -> Phrase {
    if first == last {
        return phrase!("line {first}", "第 {first} 行", first = first);
    }
    phrase!("lines {first}–{last}", "第 {first}–{last} 行", first = first, last = last)
}

/// `4 outputs`.
pub(crate) fn outputs(count: &usize) -> Phrase {
    if *count == 1 {
        return phrase!("1 output", "1 段输出");
    }
    phrase!("{count} outputs", "{count} 段输出", count = count)
}

/// `318 files`.
pub(crate) fn files(count: &usize) -> Phrase {
    phrase!("{count} ‹file|files›", "{count} 个文件", count = count)
}

pub(crate) fn more_files(more: usize) -> Phrase {
    phrase!("and {more} more ‹file|files›", "另有 {more} 个文件", more = more)
}
