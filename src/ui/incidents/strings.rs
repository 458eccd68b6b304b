//! User-facing text of the left column: incidents, notes and gaps.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};
use porthole_diagnose::result::finding::{Confidence, Severity};
use porthole_export::words;
pub(crate) use porthole_export::words::{
    ALTERNATIVES, AT_RISK as RISK, CHANGES, FIX, HIT, NEXT, NOT_JUDGED as GAPS, NOTES, POSTURE, POSTURE_WHY, STILL_WORKS as WORKS,
};

pub(crate) const DIFF: Text = text!("Suggested change", "建议的修改");
pub(crate) const COPY_LINES: Text = text!("Copy new text", "复制修改后的内容");

pub(crate) const COLUMN: Text = text!("Findings", "诊断结果");
pub(crate) const HISTORY: Text = text!("Past errors", "历史报错");
pub(crate) const HISTORY_WHY: Text = text!("These errors are not part of a current fault.", "这些报错不属于当前故障。");
pub(crate) const DETAILS: Text = text!("Explanation and all evidence", "解释与全部依据");
pub(crate) const FURTHER: Text = porthole_export::words::MORE_COMMANDS;
pub(crate) const EVIDENCE: Text = text!("Evidence", "依据");
pub(crate) const CAUSE: Text = text!("Cause", "根因");
pub(crate) const PASTE_IT: Text = text!("Paste the output", "粘贴输出");
pub(crate) const GAPS_WHY: Text = text!("Paste the output of these commands to find out.", "执行以下命令并粘贴输出，即可判断。");
pub(crate) const UNREAD_FILES: Text = text!("Unread files", "未读取的文件");
const SHOW_PART: Text = text!("Show in diagram", "在图中查看");
const TELL_PART: Text = text!("Details", "了解这个对象");

/// The label of the button that selects a finding's subject, depending on whether the diagram draws it.
pub(crate) const fn show_label(drawn: bool) -> Text {
    if drawn { SHOW_PART } else { TELL_PART }
}

/// Heading of kubectl commands that follow a command on a node.
pub(crate) const ON_KUBECTL: Text = text!("on your workstation", "在你的工作机上");
pub(crate) const CRITICAL: Text = words::severity(Severity::Critical);
pub(crate) const WARNING: Text = words::severity(Severity::Warning);
pub(crate) const INFO: Text = words::severity(Severity::Info);
pub(crate) const CERTAIN: Text = words::confidence(Confidence::Certain);
pub(crate) const LIKELY: Text = words::confidence(Confidence::Likely);
pub(crate) const POSSIBLE: Text = words::confidence(Confidence::Possible);

/// `2 incidents · 6 notes`.
pub(crate) fn incident_counts(incidents: usize, notes: usize) -> Phrase {
    let incident = if incidents == 1 { "incident" } else { "incidents" };
    let note = if notes == 1 { "note" } else { "notes" };
    Phrase { en: format!("{incidents} {incident} · {notes} {note}"), zh: format!("{incidents} 起故障 · {notes} 条其他提示") }
}

/// `6 incidents`, for two or more.
pub(crate) fn count(count: usize) -> Phrase {
    phrase!("{count} incidents", "{count} 起故障", count = count)
}

/// `3 more incidents`, for two or more.
pub(crate) fn more_incidents(count: usize) -> Phrase {
    phrase!("{count} more incidents", "另有 {count} 起故障", count = count)
}

/// `+21 similar`, after the first note of a rule.
pub(crate) fn more_notes(count: usize) -> Phrase {
    phrase!("+{count} similar", "另有 {count} 条同类", count = count)
}

/// `on node-1`.
pub(crate) fn on_node(node: &str) -> Phrase {
    phrase!("on {node}", "在 {node} 上", node = porthole_diagnose::result::finding::node_in_words(node))
}

/// `3 lines were not recognised`.
pub(crate) fn unread(lines: usize) -> Phrase {
    let line = if lines == 1 { "line was" } else { "lines were" };
    Phrase { en: format!("{lines} {line} not recognised"), zh: format!("有 {lines} 行未能识别") }
}

/// `3 more lines`.
pub(crate) fn more_lines(count: usize) -> Phrase {
    let line = if count == 1 { "line" } else { "lines" };
    Phrase { en: format!("{count} more {line}"), zh: format!("另有 {count} 行") }
}

/// `21 more like this`.
pub(crate) fn more_effects(count: usize) -> Phrase {
    phrase!("{count} more like this", "另有 {count} 个同类后果", count = count)
}
