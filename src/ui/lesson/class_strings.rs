//! Words of a class that is being given.

use crate::base::i18n::{Phrase, Text};
use crate::ui::lesson::class_state::Switch;
use crate::{phrase, text};

/// Begins it.
pub const BEGIN: Text = text!("Teach with this cluster", "用这个集群上课");
/// What that is.
pub const BEGIN_WHY: Text = text!(
    "A 45-minute class. Step through it with the space bar or a clicker. Answers stay hidden until you reveal them.",
    "一堂 45 分钟的课，用空格键或翻页笔逐步讲解。答案先遮住，需要时再揭示。"
);
/// Its name, for a screen reader.
pub const CLASS: Text = text!("Class", "课堂");
/// Above the question to the class.
pub const ASK: Text = text!("Ask the class", "提问");
/// Above what helps with the question.
pub const HINT: Text = text!("Think first", "先想一想");
/// Uncovers the next answer.
pub const REVEAL: Text = text!("Show the answer", "揭示答案");
/// Goes to the next step.
pub const NEXT: Text = text!("Next", "下一步");
/// Goes back.
pub const BACK: Text = text!("Back", "上一步");
/// Ends the class.
pub const END: Text = text!("End", "结束");
/// Above a command that the paste lacks.
pub const RUN: Text = text!("To see this, run", "要看到这一步，请执行");
/// Above a command that shows more than the answers.
pub const MORE: Text = text!("To see more:", "想看更多：");
/// Leaves an entry of the reference.
pub const RETURN: Text = text!("Back to the lesson", "回到课程");
/// Leads from the last step to the questions.
pub const QUESTIONS: Text = text!("Open the questions", "打开练习题");
/// Above the names of articles.
pub const READ_ON: Text = text!("Learn more", "延伸阅读");
/// Beside the common wrong answer.
pub const MISTAKE: Text = text!("Common mistake", "常见误答");
/// Beside what to point at.
pub const POINT_AT: Text = text!("Point at", "指给学员看");

/// Opens a window with the notes.
pub const SECOND_SCREEN: Text = text!("Second screen", "第二块屏幕");
/// Above the answers, in the trainer's notes.
pub const ANSWERS: Text = text!("Answers", "答案");
/// Beside an answer that the class has seen.
pub const SHOWN: Text = text!("(shown)", "（已揭示）");
/// Below the notes.
pub const KEYS_HERE: Text = text!(
    "The space bar and other class shortcuts also work in this window. Press F11 to return the class to full screen.",
    "空格键等课堂快捷键在此窗口同样有效。若课堂退出了全屏，可按 F11 恢复。"
);

/// The name of a switch.
pub const fn switch(switch: Switch) -> Text {
    match switch {
        Switch::Whole => text!("Whole diagram", "完整的图"),
        Switch::States => text!("All states", "全部状态"),
        Switch::Pointer => text!("Pointer", "指示圈"),
        Switch::Notes => text!("Notes", "讲师备注"),
        Switch::Both => text!("Both languages", "双语"),
    }
}

/// Rows of a list that are not shown.
pub fn more_rows(n: u32) -> Phrase {
    phrase!("… and {n} more in the text", "…文本中还有 {n} 行", n = n)
}

/// `Step 3 of 17 · until minute 5 of 45`.
pub fn place(at: usize, all: usize, until: u32, whole: u32) -> Phrase {
    phrase!(
        "Step {at} of {all} · ends at minute {until} of {whole}",
        "第 {at}/{all} 步 · 讲到第 {until} 分钟，共 {whole} 分钟",
        at = at,
        all = all,
        until = until,
        whole = whole
    )
}

/// How long the class has lasted, and until when this step may.
pub fn passed(minutes: u32, planned: u32) -> Phrase {
    phrase!(
        "Minute {minutes} · this step should end at minute {planned}",
        "已上课 {minutes} 分钟 · 这一步计划讲到第 {planned} 分钟",
        minutes = minutes,
        planned = planned
    )
}

/// The quorum, as long as its state is covered.
#[doc(hidden)]
pub const ETCD: Text = text!("All etcd members", "全部 etcd 成员");

/// So many pods of a node that the lesson does not name.
#[doc(hidden)]
pub fn others(n: usize) -> Phrase {
    phrase!("+{n} other ‹Pod|Pods›", "另有 {n} 个 Pod", n = n)
}
