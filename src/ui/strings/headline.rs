//! Words of the verdict at the top of a result, and of the trail below it.

use crate::i18n::{Phrase, Text};
use crate::{phrase, text};

/// Copies a few lines for the incident channel.
pub const COPY_SUMMARY: Text = text!("Copy summary", "复制摘要");
/// Last line of the summary where the text is too much for a link.
pub const LONG: Text = text!("(too much for a link: ask for the file)", "（内容太多，无法放进链接：请索取文件）");
/// Before what a page without an address has instead of a link.
pub const INTO_PAGE: Text = text!("Paste into any Porthole page: ", "粘贴到任意 Porthole 页面：");
/// After the command was copied.
pub const WAITING: Text = text!("Now paste its output here", "现在把它的输出粘贴到这里");
/// Heading of what leads to the verdict.
pub const WHY: Text = text!("Why", "原因与依据");
/// Before a root that only tells what became of something.
pub const SEEN: Text = text!("What is seen", "现象");
/// To the next incident.
pub const ANOTHER: Text = text!("Show the next", "查看下一起");
/// Leads from the diagnosis to the picture below it.
pub const PICTURE: Text = text!("To the picture", "查看图");
/// Name of the trail.
pub const TRAIL: Text = text!("What your outputs settled", "各次输出的结论");
/// A hypothesis that a line now proves.
pub const CONFIRMED: Text = text!("confirmed", "已证实");
/// A statement that now has a deeper cause.
pub const EXPLAINED: Text = text!("explained by", "原因是");
/// The same, said of the output that shows that cause.
pub const EXPLAINS: Text = text!("shows the reason", "查明原因");
/// A hypothesis that the newer output contradicts.
pub const REFUTED: Text = text!("refuted", "已排除");
/// A fact that is past.
pub const RECOVERED: Text = text!("recovered", "已恢复");
/// A fault that nobody had spoken of.
pub const FOUND: Text = text!("found", "新发现");
/// The output changes nothing of what is said.
pub const NOTHING: Text = text!("read, settles nothing", "已读取，没有新的结论");

/// `1 of 4 incidents`.
pub fn one_of(at: usize, count: usize) -> Phrase {
    phrase!("Incident {at} of {count}", "第 {at} 起故障，共 {count} 起", at = at + 1, count = count)
}

/// The title of the tab.
pub fn title(headline: &Phrase) -> Phrase {
    let of = |said: &str| [said, " · Porthole"].concat().replace('`', "");
    Phrase { en: of(&headline.en), zh: of(&headline.zh) }
}
