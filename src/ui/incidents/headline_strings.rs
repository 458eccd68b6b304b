//! User-facing text of the verdict and of the trail below it.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};

pub(crate) const COPY_SUMMARY: Text = text!("Copy summary", "复制摘要");
pub(crate) const WAITING: Text = text!("Now paste the output here", "现在把它的输出粘贴到这里");
pub(crate) const WHY: Text = text!("Why", "原因与依据");
/// Replaces the label "Cause" if the root finding is only a symptom.
pub(crate) const SEEN: Text = text!("Symptom", "现象");
pub(crate) const TRAIL: Text = text!("Results so far", "各次输出的结论");
/// Newer output proves a hypothesis.
pub(crate) const CONFIRMED: Text = text!("confirmed", "已证实");
/// Newer output shows a deeper cause.
pub(crate) const EXPLAINED: Text = text!("explained by", "原因是");
/// Newer output contradicts a hypothesis.
pub(crate) const REFUTED: Text = text!("ruled out", "已排除");
pub(crate) const RECOVERED: Text = text!("recovered", "已恢复");
pub(crate) const FOUND: Text = text!("found", "新发现");

/// `12 min`, `3 h` or `5 days`, rounded down.
pub(crate) fn duration(secs: i64) -> Phrase {
    match secs {
        ..7_200 => phrase!("{n} min", "{n} 分钟", n = secs / 60),
        7_200..172_800 => phrase!("{n} h", "{n} 小时", n = secs / 3_600),
        _ => phrase!("{n} days", "{n} 天", n = secs / 86_400),
    }
}

/// `for at least 12 min`. The text shows only the first sign of an incident, which may have started earlier.
pub(crate) fn lasting(secs: i64) -> Phrase {
    phrase!("for at least {time}", "已持续至少 {time}", time = duration(secs))
}

/// Says that the page shows a shared snapshot. `time` is the newest time in its text.
pub(crate) fn snapshot(time: Option<&str>) -> Phrase {
    let Some(time) = time else {
        return phrase!(
            "This diagnosis comes from a link or a file. It is a snapshot, not a live view.",
            "这是来自链接或文件的诊断快照，并非实时状态。"
        );
    };
    phrase!(
        "This diagnosis comes from a link or a file. It is a snapshot from {time} or later.",
        "这是来自链接或文件的诊断快照，采集于 {time} 或之后。",
        time = time,
    )
}

/// The title of the browser tab.
pub(crate) fn title(headline: &Phrase) -> Phrase {
    let of = |summary: &str| [summary, " · Porthole"].concat().replace('`', "");
    Phrase { en: of(&headline.en), zh: of(&headline.zh) }
}
