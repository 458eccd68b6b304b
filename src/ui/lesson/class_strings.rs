//! User-facing text of the class screen.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

use crate::ui::lesson::class_state::Switch;

pub(crate) const BEGIN: Text = text!("Teach with this cluster", "用这个集群上课");
pub(crate) const BEGIN_WHY: Text = text!(
    "Step through the class with the space bar or a clicker. Answers stay hidden until you reveal them.",
    "用空格键或翻页笔逐步讲解。答案先遮住，需要时再揭示。"
);
pub(crate) const CLASS: Text = text!("Class", "课堂");
pub(crate) const ASK: Text = text!("Ask the class", "提问");
pub(crate) const HINT: Text = text!("Think first", "先想一想");
pub(crate) const REVEAL: Text = text!("Show the answer", "揭示答案");
pub(crate) const NEXT: Text = text!("Next", "下一步");
pub(crate) const BACK: Text = text!("Back", "上一步");
pub(crate) const END: Text = text!("End", "结束");
/// Above a command whose output is missing from the input.
pub(crate) const RUN: Text = text!("To see this, run", "要看到这一步，请执行");
pub(crate) const MORE: Text = text!("To see more:", "想看更多：");
pub(crate) const RETURN: Text = text!("Back to the lesson", "回到课程");
pub(crate) const QUESTIONS: Text = text!("Open the questions", "打开练习题");
pub(crate) const READ_ON: Text = text!("Learn more", "延伸阅读");
pub(crate) const MISTAKE: Text = text!("Common mistake", "常见误答");
pub(crate) const POINT_AT: Text = text!("Point at", "指给学员看");

pub(super) const OUTLINE: Text = text!("Outline", "大纲");
pub(super) const OUTLINE_HOW: Text =
    text!("Click a step to open it. Uncheck a step to leave it out.", "点击某一步即可打开；取消勾选即可跳过。");
pub(super) const SHORT: Text = text!("Short class", "精简课程");
pub(crate) const FULL: Text = text!("Full class", "完整课程");
pub(super) const LEFT_OUT: Text = text!("This step is left out", "这一步已跳过");
pub(super) const RESUME: Text = text!("Resume the class", "继续上课");
pub(super) const RESTART: Text = text!("Start again", "从头开始");

pub(crate) const BACK_TO_CLASS: Text = text!("Back to the class", "返回课堂");
pub(super) const STATE_HIDDEN: Text = text!("The class has not revealed its state yet.", "课程还没有揭示它的状态。");

pub(crate) const SECOND_SCREEN: Text = text!("Second screen", "第二块屏幕");
pub(crate) const ANSWERS: Text = text!("Answers", "答案");
pub(crate) const SHOWN: Text = text!("(shown)", "（已揭示）");
pub(crate) const KEYS_HERE: Text = text!(
    "The space bar and other class shortcuts also work in this window. Press F11 to return the class to full screen.",
    "空格键等课堂快捷键在此窗口同样有效。若课堂退出了全屏，可按 F11 恢复。"
);

pub(crate) const fn switch(switch: Switch) -> Text {
    match switch {
        Switch::Whole => text!("Whole diagram", "全图"),
        Switch::States => text!("All states", "全部状态"),
        Switch::Pointer => text!("Pointer", "激光笔"),
        Switch::Notes => text!("Notes", "讲师备注"),
        Switch::Both => text!("Both languages", "双语"),
        Switch::Outline => OUTLINE,
    }
}

pub(crate) fn more_rows(n: u32) -> Phrase {
    phrase!("… and {n} more in the text", "…文本中还有 {n} 行", n = n)
}

/// The name of a step's checkbox in the outline.
pub(super) fn include(title: &Phrase) -> Phrase {
    phrase!("Include: {title}", "讲这一步：{title}", title = title)
}

pub(super) fn stopped_at(title: &Phrase) -> Phrase {
    phrase!("Current step: {title}", "当前步骤：{title}", title = title)
}

pub(super) fn duration(minutes: u32) -> Phrase {
    phrase!("{minutes} min", "{minutes} 分钟", minutes = minutes)
}

/// `Step 3 of 17 · ends at minute 5 of 45`.
pub(crate) fn place(at: usize, all: usize, until: u32, whole: u32) -> Phrase {
    phrase!(
        "Step {at} of {all} · ends at minute {until} of {whole}",
        "第 {at}/{all} 步 · 讲到第 {until} 分钟，共 {whole} 分钟",
        at = at,
        all = all,
        until = until,
        whole = whole
    )
}

/// The elapsed time, and when the current step should end.
pub(crate) fn passed(minutes: u32, planned: u32) -> Phrase {
    phrase!(
        "Minute {minutes} · this step should end at minute {planned}",
        "已上课 {minutes} 分钟 · 这一步计划讲到第 {planned} 分钟",
        minutes = minutes,
        planned = planned
    )
}
