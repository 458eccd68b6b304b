//! The correct choice of a drill whose diagnosis ends at a symptom, such as a crash loop.

use porthole_base::failure::may_be_error;
use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_catalogue::entries::entry;
use porthole_diagnose::candidate::depth::Depth;
use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::rule_with_id;

/// What the outputs show about the cause behind `root`; `None` if `root` is a cause itself. `log_lines` are those among its evidence.
pub(super) fn behind_symptom(root: &Finding, log_lines: &[&str]) -> Option<Phrase> {
    let depth = rule_with_id(&root.rule).map(|rule| rule.depth).or_else(|| Some(Depth::from(entry(&root.rule)?.role())))?;
    // kubectl cannot look inside a machine, so a failed node is as far as a drill can go.
    let is_symptom = depth <= Depth::State || root.names_no_cause();
    if !is_symptom || root.subject.kind == Kind::Node {
        return None;
    }
    if root.rule.ends_with("crashloop") && log_lines.iter().any(|line| may_be_error(line)) {
        return Some(phrase!(
            "The program hits an error in its own configuration or code, and logs it.",
            "程序自身的配置或代码有错，日志中记录了这个错误。"
        ));
    }
    Some(phrase!("The output shows a symptom, but does not prove its cause.", "输出中只有症状，不足以确定原因。"))
}
