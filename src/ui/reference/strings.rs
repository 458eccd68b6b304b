//! User-facing text of the reference.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const REFERENCE: Text = text!("Reference", "参考手册");
pub(crate) const INTRO: Text = text!(
    "Look up anything Porthole can explain, with no output needed. Type a name, a code or a full message, or pick a topic below.",
    "不需要任何输出，这里就有 Porthole 的全部说明：输入名称、退出码或整句报错，或从下面选择。"
);
/// Heading of its section on the start page.
pub(crate) const DOOR: Text = text!("Just looking something up?", "只想查一个词？");
pub(crate) const ALL: Text = text!("all entries", "全部条目");
pub(crate) const RELATED: Text = text!("Related", "相关条目");
pub(crate) const HERE: Text = text!("In this cluster", "在这个集群中");
pub(crate) const SHOW: Text = text!("Show in diagram", "在图中显示");

pub(crate) const NEAR: Text = text!("Did you mean:", "你要找的可能是：");

pub(crate) fn unknown(name: &str) -> Phrase {
    phrase!("No entry for “{name}”", "没有“{name}”的条目", name = name)
}
