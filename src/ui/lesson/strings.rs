//! Words of the questions.

use crate::base::i18n::{Phrase, Text};
use crate::{phrase, text};

/// Heading.
pub const HEADING: Text = text!("Read this cluster yourself", "自己读懂这个集群");
/// Below it.
pub const INTRO: Text = text!(
    "Use the diagram and your text to answer. Each answer is checked against this cluster and shown with its evidence.",
    "请根据架构图和原文作答。每道题都按这个集群的实际情况判定，并给出原文依据。"
);
/// No question fits.
pub const NONE: Text = text!(
    "There is not enough cluster data to generate questions. Paste the node list and the kube-system pods.",
    "这段文本展示的集群信息太少，无法出题。请粘贴节点列表和 kube-system 的 Pod 列表。"
);
/// A right answer.
pub const RIGHT: Text = text!("Correct.", "回答正确。");
/// A wrong answer.
pub const WRONG: Text = text!("Not quite.", "不对。");
/// Mark of the right choice.
pub const RIGHT_CHOICE: Text = text!("correct answer", "正确答案");
/// Mark of the chosen one.
pub const YOUR_CHOICE: Text = text!("your answer", "你的选择");

/// After the first wrong answer.
pub const AGAIN: Text = text!("Not quite. Try again.", "不对，再试一次。");
/// Leads to the entry of the reference.
pub const READ_ON: Text = text!("Learn more", "延伸阅读");
/// Answers in the picture.
pub const POINT: Text = text!("Answer in the diagram", "在图中作答");
/// While it waits for that.
pub const POINTING: Text = text!("Click the part in the diagram", "请在图中点击对应的部分");
/// Shows states in the picture.
pub const STATES: Text = text!("Show states in the diagram", "在图中显示状态");
/// Another set.
pub const OTHER_SET: Text = text!("New questions", "换一组题");
/// The same set for everybody.
pub const FOR_ALL: Text = text!("Link for the class", "给全班的链接");
/// What that link does.
pub const FOR_ALL_WHY: Text = text!(
    "Anyone with the link gets this cluster and the same questions, graded in their own browser. All data is in the link: \
    nothing is uploaded, and browsers do not send the part after the #.",
    "打开链接的人会看到这个集群和同一组题目，答案在各自的浏览器中判定。所有内容都在链接本身里：不会上传任何数据，浏览器也不会把 # \
    之后的部分发送给服务器。"
);
/// Folds away what a pupil does not need.
pub const FOR_TRAINER: Text = text!("For the trainer", "讲师工具");
/// Prints the questions.
pub const SHEET: Text = text!("Print worksheet", "打印练习题");
/// Prints the answers.
pub const SOLUTIONS: Text = text!("Print answer key", "打印答案");
/// Prints the trainer's notes.
pub const NOTES: Text = text!("Print teaching notes", "打印讲课备注");
/// On top of the work sheet.
pub const NAME_AND_DATE: Text = text!("Name: ____________________   Date: ____________", "姓名：____________________   日期：____________");

/// On top of the solutions.
pub const KEY: Text = text!("Answer key", "答案（讲师用）");
/// On top of the notes.
pub const NOTES_FOR: Text = text!("Teaching notes", "讲课备注");
/// Above the text on the work sheet.
pub const OUTPUTS: Text = text!("Output for these questions", "作答所需的输出");

/// Which set of questions it is, so that sheet and solutions match.
pub fn set(n: u32) -> Phrase {
    phrase!("Set {n}", "第 {n} 组", n = n)
}

/// When a step begins and ends: `minute 5 to 7`.
pub fn minutes(from: u32, to: u32) -> Phrase {
    phrase!("minutes {from}–{to}", "第 {from}–{to} 分钟", from = from, to = to)
}

/// `7 right, 2 more at the second try · 10 of 15 answered`.
pub fn score(first: usize, second: usize, answered: usize, all: usize) -> Phrase {
    phrase!(
        "{first} right, {second} on the second try · {answered} of {all} answered",
        "一次答对 {first} 题，第二次答对 {second} 题 · 已答 {answered}/{all}",
        first = first,
        second = second,
        answered = answered,
        all = all
    )
}
