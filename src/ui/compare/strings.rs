//! User-facing text of the comparison.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_explain::compare::comparison::{Chapter, KnownBy};

pub(crate) const COMPARE: Text = text!("Compare with earlier or later output…", "与更早或更晚的输出比较…");
pub(crate) const HOW: Text = text!(
    "Paste, drop or choose output of the same commands from a different time. Porthole detects which is older.",
    "粘贴、拖入或选择相同命令在另一时刻的输出。Porthole 会判断哪一份更旧。"
);
pub(crate) const HEADING: Text = text!("Before and after", "前后对比");
pub(crate) const BEFORE: Text = text!("Before", "之前");
pub(crate) const AFTER: Text = text!("After", "之后");
pub(crate) const SHOWN: Text = text!("Diagram shows", "图中显示");
pub(crate) const PROOF: Text = text!("Evidence from both outputs", "两份文本中的依据");
/// Replaces [`PROOF`] when the list of changes is truncated.
pub(crate) const ALL_CHANGES: Text = text!("All changes, with evidence", "全部变化及依据");
pub(crate) const TURN: Text = text!("Swap", "交换");
pub(crate) const END: Text = text!("End comparison", "结束比较");
pub(crate) const MORE: Text = text!("Add more", "补充输出");
pub(crate) const UNKNOWN: Text = text!("No kubectl output found in the other text.", "另一份文本中没有找到 kubectl 的输出。");

/// `2 fixed, 0 new, 1 unchanged`, counted in incidents. The rarer outcomes appear only if they occur.
pub(crate) fn tally(story: &[Chapter]) -> Phrase {
    let count = |fate: Outcome| story.iter().filter(|it| it.fate == fate).count();
    let mut tally = phrase!(
        "{fixed} fixed, {new} new, {same} unchanged",
        "{fixed} 起已修复，{new} 起新增，{same} 起未变",
        fixed = count(Outcome::Resolved),
        new = count(Outcome::New),
        same = count(Outcome::Unchanged),
    );
    let rare = [
        (count(Outcome::Worse), text!("worse", "起加重")),
        (count(Outcome::Gone), text!("gone", "起已消失")),
        (count(Outcome::Eased), text!("improved", "起好转")),
        (count(Outcome::FirstShown) + count(Outcome::NotShown), text!("not comparable", "起无法比较")),
    ];
    for (n, word) in rare.into_iter().filter(|(n, _)| *n > 0) {
        tally = phrase!("{before}, {n} {word}", "{before}，{n} {word}", before = tally, n = n, word = word.phrase());
    }
    tally
}

/// The name of one side: `nodes.txt and 3 more`.
pub(crate) fn files(first: &str, more: usize) -> Phrase {
    if more == 0 {
        return Phrase::untranslated(first);
    }
    phrase!("{first} and {more} more", "{first} 及另外 {more} 份", first = first, more = more)
}

/// Explains how the older side was determined.
pub(crate) const fn order(known_by: KnownBy) -> Text {
    match known_by {
        KnownBy::Ages => text!("The AGE columns show which is older.", "先后顺序依据 AGE 列判断。"),
        KnownBy::Stamps => text!("The timestamps show which is older.", "先后顺序依据时间戳判断。"),
        KnownBy::Given => text!("The outputs do not show which is older. Swap them if needed.", "无法从输出判断先后，如有需要请交换。"),
    }
}

/// `What changed (12)`.
pub(crate) fn changes(count: usize) -> Phrase {
    phrase!("What changed ({n})", "有哪些变化（{n}）", n = count)
}

#[cfg(test)]
mod tests {
    use porthole_base::i18n::Phrase;
    use porthole_diagnose::recovery::outcome::Outcome;
    use porthole_diagnose::result::finding::Severity;
    use porthole_explain::compare::comparison::{Chapter, Trend};

    use super::tally;

    fn chapter(fate: Outcome) -> Chapter {
        Chapter { fate, trend: Trend::Neutral, severity: Severity::Warning, headline: Phrase::default(), points: Vec::new() }
    }

    #[test]
    fn the_tally_counts_every_incident() {
        assert_eq!(tally(&[Outcome::Resolved, Outcome::Resolved, Outcome::Unchanged].map(chapter)).en, "2 fixed, 0 new, 1 unchanged");
        let mixed = tally(&[Outcome::New, Outcome::Worse, Outcome::NotShown].map(chapter));
        assert_eq!(mixed.en, "0 fixed, 1 new, 0 unchanged, 1 worse, 1 not comparable");
        assert_eq!(mixed.zh, "0 起已修复，1 起新增，0 起未变，1 起加重，1 起无法比较");
    }
}
