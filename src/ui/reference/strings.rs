//! Words of the reference.

use crate::base::i18n::{Phrase, Text};
use crate::{phrase, text};

/// Its name.
pub const REFERENCE: Text = text!("Reference", "参考手册");
/// Below it.
pub const INTRO: Text = text!(
    "Look up anything Porthole can explain, with no output needed. Type a name, a code or a full message, or pick a topic below.",
    "不需要任何输出，这里就有 Porthole 的全部说明：输入名称、退出码或整句报错，或从下面选择。"
);
/// Heading of its place on the start page.
pub const DOOR: Text = text!("Just looking something up?", "只想查一个词？");
/// Leads from there to the list.
pub const ALL: Text = text!("all entries", "全部条目");
/// Heading of entries that lead on.
pub const RELATED: Text = text!("Related", "相关条目");
/// Heading of what a pasted cluster has of it.
pub const HERE: Text = text!("In this cluster", "在这个集群中");
/// Leads to all of it in the picture.
pub const SHOW: Text = text!("Show in diagram", "在图中显示");

/// Before the entries with a similar name.
pub const NEAR: Text = text!("Did you mean:", "你要找的可能是：");

/// Heading where nothing has the name that was asked for.
pub fn unknown(name: &str) -> Phrase {
    phrase!("No entry for “{name}”", "没有“{name}”的条目", name = name)
}
