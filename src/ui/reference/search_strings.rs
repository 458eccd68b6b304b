//! User-facing text of the search and of the node grouping.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};
use porthole_layout::request::Grouping;

pub(crate) const FIND: Text = text!("Find (/)", "查找 (/)");
pub(crate) const HOW: Text = text!(
    "Name, kind, namespace, label, node, image, status or rule; ns:shop status:crash app=web",
    "名称、类型、命名空间、标签、节点、镜像、状态或规则；例如 ns:shop status:crash app=web"
);
pub(crate) const GROUP: Text = text!("Group by", "分组");

/// `12 found`.
pub(crate) fn found(count: &usize) -> Phrase {
    phrase!("{count} found", "找到 {count} 个", count = count)
}

pub(crate) const fn grouping(by: Grouping) -> Text {
    match by {
        Grouping::Role => text!("role", "角色"),
        Grouping::Zone => text!("zone", "可用区"),
        Grouping::Pool => text!("pool", "节点池"),
        Grouping::Version => text!("version", "版本"),
        Grouping::Runtime => text!("runtime", "运行时"),
    }
}
