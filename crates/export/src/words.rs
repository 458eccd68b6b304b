//! Labels and headings shared by the page and the terminal report.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};
use porthole_diagnose::result::answer::Label;
use porthole_diagnose::result::finding::{Confidence, Severity};
pub use porthole_diagnose::result::headline::{NO_FAULT, NOT_SHOWN, NOTHING_JUDGED};

/// The word for a severity.
pub const fn severity(severity: Severity) -> Text {
    match severity {
        Severity::Critical => text!("Critical", "严重"),
        Severity::Warning => text!("Warning", "警告"),
        Severity::Info => text!("Note", "提示"),
    }
}

/// The word for a confidence.
pub const fn confidence(confidence: Confidence) -> Text {
    match confidence {
        Confidence::Certain => text!("certain", "确定"),
        Confidence::Likely => text!("likely", "很可能"),
        Confidence::Possible => text!("possible", "有可能"),
    }
}

/// The words beside the headline of an incident.
pub fn label(label: Label) -> Text {
    match label {
        Label::Confidence(own) => confidence(own),
        Label::PossibleCommonCause => text!("one cause is possible", "可能是同一原因"),
        Label::CauseNotRecognised => text!("cause not recognised", "未能识别原因"),
        Label::CauseNotShown => text!("cause not shown yet", "尚未看到原因"),
    }
}

/// The id of a severity in JSON.
pub(crate) const fn severity_id(severity: Severity) -> &'static str {
    match severity {
        Severity::Critical => "critical",
        Severity::Warning => "warning",
        Severity::Info => "info",
    }
}

/// The id of a confidence in JSON.
pub(crate) const fn confidence_id(confidence: Confidence) -> &'static str {
    match confidence {
        Confidence::Certain => "certain",
        Confidence::Likely => "likely",
        Confidence::Possible => "possible",
    }
}

/// Heading: findings that follow from the cause.
pub(crate) const EFFECTS: Text = text!("Effects", "由此引发");
/// Before the reason for which an effect follows.
pub(crate) const WHY: Text = text!("Because", "原因");
/// Heading: pods, workloads and Services that an incident affects.
pub const HIT: Text = text!("Impact", "影响范围");
/// Heading: what a user can still rely on.
pub const STILL_WORKS: Text = text!("Still working", "仍然正常");
/// Heading: what the next failure would do.
pub const AT_RISK: Text = text!("At risk", "风险");
/// Heading: other causes that fit.
pub const ALTERNATIVES: Text = text!("Other possible causes", "其他可能的原因");
/// Heading: commands to run.
pub const NEXT: Text = text!("Run next", "下一步执行");
pub const EARLIER: Text = text!("Earlier incidents", "先前的故障");
/// Heading: the commands of a check that need not be run again.
pub const ALREADY_CHECKED: Text = text!("Already checked", "已检查");
/// Heading: the commands that show whether a fix has worked.
pub const CHECK_REPAIR: Text = text!("Check the repair", "确认修复结果");
/// Heading: the commands beside the next step.
pub const MORE_COMMANDS: Text = text!("More commands", "更多命令");
/// Heading: the next step of a text that shows no fault.
pub const IS_FAILING: Text = text!("Is an application failing?", "有应用出现故障吗？");
/// Takes the place of the next step.
pub const EXHAUSTED: Text = text!(
    "No further command is likely to help. Porthole has checked the pods, logs, objects and nodes that could be read. kubectl cannot show \
     public DNS, external load balancers, firewalls, or errors that are not logged.",
    "再执行其他命令也难有帮助。Porthole 已检查能读取到的 Pod、日志、对象和节点。kubectl 看不到公网 DNS、外部负载均衡器、防火墙，以及没有写入日志的错误。"
);
pub const REPEAT_COMMAND: Text =
    text!("After the fix, run the failed command again, and add its output.", "修复后，请再次运行失败的命令，并添加其输出。");
/// Heading: the fix.
pub const FIX: Text = text!("What to do", "处理建议");
/// Heading: incidents that are only named.
pub(crate) const FURTHER: Text = text!("Other incidents", "其他故障");
/// Heading: findings that belong to no incident.
pub const NOTES: Text = text!("Notes", "其他提示");
/// Heading: findings about hardening.
pub const POSTURE: Text = text!("Security posture", "安全配置");
/// The text below that heading.
pub const POSTURE_WHY: Text = text!("These are not faults. Harden these settings when you have time.", "这些不是故障，有空时再加固。");
/// Heading: dismissed findings, with the reasons.
pub const DISMISSED: Text = text!("Dismissed findings", "已忽略的问题");
/// Heading: inputs and blocks.
pub(crate) const READ: Text = text!("What was read", "已读取的内容");
/// Heading: gaps.
pub const NOT_JUDGED: Text = text!("Not covered by this input", "仅凭这些文本无法判断");
/// Heading: errors that are over.
pub(crate) const HISTORY: Text = text!("History: errors that are no longer active", "历史记录：不属于当前故障的报错");
/// Heading: the decisions behind the order and the findings.
pub const REASONING: Text = text!("How this verdict was reached", "得出此结论的过程");
/// Heading: errors that nothing explains.
pub const UNEXPLAINED: Text = text!("Reported in the text, cause unknown", "文本中报告的问题，原因未知");
/// Shown when no input was recognised.
pub(crate) const NOT_KUBECTL: Text = text!(
    "No kubectl output found. Run these commands and paste their full output:",
    "没有找到 kubectl 的输出。请执行以下命令，并粘贴完整输出："
);
/// Shown below [`IS_FAILING`] for a complaint in plain words, above [`LIST_PODS`].
pub const BEGIN_WITH_PODS: Text = text!(
    "Run this command and paste its output. Porthole then asks for the logs and objects of the failing application.",
    "请执行以下命令并粘贴输出。随后 Porthole 会请你提供故障应用的日志和对象。"
);
pub const LIST_PODS: &str = "kubectl get pods -A -o wide";
/// Shown for an empty input.
pub(crate) const EMPTY: Text = text!("empty", "空");
/// Marks a command that modifies the cluster.
pub const CHANGES: Text = text!("makes changes", "会做出更改");

/// Heading: what differs between outputs of one object.
pub(crate) const CHANGED: Text = text!("Changes between the outputs", "两次输出之间的变化");
/// The older value.
pub(crate) const BEFORE: Text = text!("before", "之前");
/// The newer value.
pub(crate) const AFTER: Text = text!("after", "之后");

/// Heading: how the incidents of two texts compare.
pub(crate) const STORY: Text = text!("Incidents", "各故障的变化");
/// Heading: objects that differ.
pub(crate) const DIFFERENCES: Text = text!("What changed", "有哪些变化");
/// Heading: what cannot be compared.
pub(crate) const ONE_SIDED: Text = text!("Present in only one input", "仅其中一份文本显示的内容");
/// Shown when the inputs are from different clusters.
pub(crate) const NOT_COMPARED: Text = text!("These were not compared.", "因此没有比较它们。");

/// Before the first of several clusters.
pub(crate) fn clusters(count: usize) -> Phrase {
    phrase!("The input contains {count} clusters, each diagnosed separately.", "这些文本来自 {count} 个集群，已分别诊断。", count = count)
}

/// Before the results for the roots of Kustomizations.
pub(super) fn kustomizations(count: usize) -> Phrase {
    phrase!(
        "{count} ‹Kustomization was|Kustomizations were› checked separately. Those without an incident are left out.",
        "已分别检查 {count} 个 Kustomization，未发现故障的不再列出。",
        count = count
    )
}

/// What was checked; empty if there was nothing to check.
pub fn checked(what: &Phrase) -> Phrase {
    if *what == Phrase::default() {
        return Phrase::default();
    }
    phrase!("Checked: {what}", "已检查：{what}", what = what)
}

/// `None` if no finding was dismissed.
pub fn dismissed_count(n: usize) -> Option<Phrase> {
    (n > 0).then(|| phrase!("{n} ‹finding was|findings were› dismissed.", "已忽略 {n} 个问题。", n = n))
}

/// A one-line summary of the history.
pub(crate) fn history(n: usize) -> Phrase {
    match n {
        1 => phrase!("History: 1 error in the input is no longer active.", "历史记录：文本中有 1 种报错不属于当前故障。"),
        _ => phrase!("History: {n} errors in the input are no longer active.", "历史记录：文本中有 {n} 种报错不属于当前故障。", n = n),
    }
}
