//! User-facing text of the homework.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const HEADING: Text = text!("Read this cluster yourself", "自己读懂这个集群");
pub(crate) const INTRO: Text = text!(
    "Use the diagram and your text to answer. Each answer is checked against this cluster and shown with its evidence.",
    "请根据架构图和原文作答。每道题都按这个集群的实际情况判定，并给出原文依据。"
);
pub(crate) const NONE: Text = text!(
    "There is not enough cluster data to generate questions. Paste the node list and the kube-system pods.",
    "这段文本展示的集群信息太少，无法出题。请粘贴节点列表和 kube-system 的 Pod 列表。"
);
pub(crate) const RIGHT: Text = text!("Correct.", "回答正确。");
pub(crate) const WRONG: Text = text!("Not quite.", "不对。");
pub(crate) const RIGHT_CHOICE: Text = text!("correct answer", "正确答案");
pub(crate) const YOUR_CHOICE: Text = text!("your answer", "你的选择");

pub(crate) const AGAIN: Text = text!("Not quite. Try again.", "不对，再试一次。");
pub(crate) const READ_ON: Text = text!("Learn more", "延伸阅读");
pub(crate) const POINT: Text = text!("Answer in the diagram", "在图中作答");
pub(crate) const POINTING: Text = text!("Click the part in the diagram", "请在图中点击对应的部分");
pub(crate) const STATES: Text = text!("Show states in the diagram", "在图中显示状态");
pub(crate) const OTHER_SET: Text = text!("New questions", "换一组题");
pub(crate) const FOR_ALL: Text = text!("Link for the class", "给全班的链接");
pub(crate) const FOR_ALL_WHY: Text = text!(
    "Anyone with the link gets this cluster and the same questions, graded in their own browser. All data is in the link: \
    nothing is uploaded, and browsers do not send the part after the #.",
    "打开链接的人会看到这个集群和同一组题目，答案在各自的浏览器中判定。所有内容都在链接本身里：不会上传任何数据，浏览器也不会把 # \
    之后的部分发送给服务器。"
);
pub(crate) const FOR_TRAINER: Text = text!("For the trainer", "讲师工具");
pub(crate) const SHEET: Text = text!("Print worksheet", "打印练习题");
pub(crate) const SOLUTIONS: Text = text!("Print answer key", "打印答案");
pub(crate) const NOTES: Text = text!("Print teaching notes", "打印讲师备注");
pub(crate) const NAME_AND_DATE: Text =
    text!("Name: ____________________   Date: ____________", "姓名：____________________   日期：____________");

pub(crate) const KEY: Text = text!("Answer key", "答案（讲师用）");
pub(crate) const NOTES_FOR: Text = text!("Teaching notes", "讲师备注");
pub(crate) const OUTPUTS: Text = text!("Output for these questions", "作答所需的输出");

pub(super) const PICK_HOW: Text =
    text!("Check the questions to ask. The link and the printouts then have only those.", "勾选要布置的题目，链接和打印件就只包含这些题。");

pub(super) fn pick(asked: usize, all: usize) -> Phrase {
    phrase!("Pick questions ({asked} of {all})", "挑选题目（{asked}/{all}）", asked = asked, all = all)
}

/// The number of the question set, which pairs a worksheet with its answer key.
pub(crate) fn set(n: u32) -> Phrase {
    phrase!("Set {n}", "第 {n} 组", n = n)
}

/// `minutes 5–7`.
pub(crate) fn minutes(from: u32, to: u32) -> Phrase {
    phrase!("minutes {from}–{to}", "第 {from}–{to} 分钟", from = from, to = to)
}

/// `7 right, 2 on the second try · 10 of 15 answered`.
pub(crate) fn score(first: usize, second: usize, answered: usize, all: usize) -> Phrase {
    phrase!(
        "{first} right, {second} on the second try · {answered} of {all} answered",
        "一次答对 {first} 题，第二次答对 {second} 题 · 已答 {answered}/{all}",
        first = first,
        second = second,
        answered = answered,
        all = all
    )
}
