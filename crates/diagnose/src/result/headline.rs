//! The first line of the answer. The page, the terminal, the summary and the JSON report all take it from here.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::text;

use crate::result::answer::{Answer, State};
use crate::result::diagnosis::{Diagnosis, Limit};
use crate::result::finding::{Finding, Severity};
use crate::result::incident::Incident;
use crate::result::verdict::Verdict;

/// The headline when checks ran and found no fault.
pub const NO_FAULT: Text = text!("No fault found in this text", "这些文本中没有发现故障");
/// Like [`NO_FAULT`], when some findings were dismissed.
pub const NO_OTHER_FAULT: Text = text!("No other fault found in this text", "除已忽略的之外，没有发现其他故障");
/// The headline when the text is not enough for a diagnosis.
pub const NOTHING_JUDGED: Text = text!("This text is not enough for a diagnosis", "这些文本不足以作出诊断");
/// The headline when the user describes a problem that the output does not show.
pub const NOT_SHOWN: Text = text!("The pasted output does not show the problem", "粘贴的输出没有显示出这个问题");
/// Below [`NO_FAULT`].
pub const NO_FAULT_WHY: Text = text!("This covers only what the input shows.", "此结论仅限于输入中显示的内容。");
/// Below a message that nothing explains.
pub const UNEXPLAINED_WHY: Text = text!(
    "No rule explains these messages. Add the command that printed them, the lines before them, or the output of a command below.",
    "没有规则能解释这些消息。请添加输出这些消息的命令、它们之前的几行，或下方命令的输出。"
);
/// Below [`NOTHING_JUDGED`].
pub const NOTHING_JUDGED_WHY: Text = text!(
    "Add the output of `kubectl get pods -A -o wide`, or the error message itself.",
    "请添加 `kubectl get pods -A -o wide` 的输出，或错误消息本身。"
);
/// Below [`NOT_SHOWN`].
pub const NOT_SHOWN_WHY: Text =
    text!("You describe a problem. Run the commands below and paste their output.", "你提到有问题。请执行下面的命令，并添加其输出。");

const NO_STATE: Text = text!("This text does not show whether the cluster is healthy", "从这些文本看不出运行是否正常");
const NO_STATE_WHY: Text = text!(
    "The input has no status that shows a working pod, node or workload. Add the output of the commands below.",
    "其中没有任何状态表明 Pod、节点或工作负载工作正常。请添加下面命令的输出。"
);
const ONLY_MANIFESTS: Text =
    text!("No broken references or invalid fields found in these manifests", "这些清单中没有发现失效的引用或无效的字段");
const ONLY_MANIFESTS_WHY: Text = text!(
    "Manifests do not show what is actually running. Add the output of the commands below.",
    "清单不包含实时状态，因此看不出运行是否正常。请添加下面命令的输出。"
);
const PARTLY_READ: Text = text!("Part of this text could not be read, so a fault cannot be ruled out", "部分文本无法读取，无法排除故障");
const PARTLY_READ_WHY: Text = text!(
    "The unread lines may hide a fault. Save the output to a file and open the file, so that no lines are wrapped or \
            truncated.",
    "故障可能就在未能读取的行中。请把输出保存为文件后再打开，避免折行或截断。"
);
const STOPPED: Text = text!("Reading stopped early; the part that was read shows no fault", "读取提前停止；已读取的部分没有显示故障");
const STOPPED_WHY: Text = text!("The unread part may contain a fault.", "故障可能就在未读取的部分中。");
const UNSETTLED_WHY: Text = text!(
    "No rule found a fault, but the input does not show that all is well. Run the same commands again in a few minutes.",
    "没有规则发现故障，但从输入中也看不出一切正常。请过几分钟再执行同样的命令。"
);
const IN_DOUBT_WHY: Text =
    text!("No rule found a fault, but the input does not rule one out.", "没有规则发现故障，但从输入中也无法排除故障。");
const ERRORS_CONTINUE_WHY: Text = text!(
    "The errors continue to the end of the log. The input does not show whether users are affected.",
    "这些错误一直持续到日志末尾。从输入中看不出用户是否受到影响。"
);
const NOT_COLLECTED: Text = text!("The input is incomplete, so a fault cannot be ruled out", "输入不完整，无法排除故障");
const NOT_COLLECTED_WHY: Text = text!(
    "Collect again. If a command timed out, check the connection to the API server, or raise `--timeout`.",
    "请重新收集。如果命令超时，请检查与 API Server 的连接，或调大 `--timeout`。"
);

/// The answer in one line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Headline {
    /// The overall result.
    pub verdict: Verdict,
    /// The severity of the fault or note that it names.
    pub severity: Option<Severity>,
    pub title: Phrase,
    /// An explanation, for a title that needs one.
    pub why: Option<Text>,
}

/// What the headline is about.
#[derive(Clone, Copy)]
pub enum Subject<'a> {
    Incident(&'a Incident),
    /// An incident that is resolved, gone or not confirmed, with its note.
    Past(&'a Finding, &'a Answer),
    /// A finding that is no incident, but answers the question, such as an alert.
    Note(&'a Finding),
    /// The input as a whole, or an error that nothing explains.
    Input,
}

impl Diagnosis {
    /// Chooses the headline: the first incident, the first unexplained error, a note that answers the question, or a statement of what was
    /// checked.
    pub fn headline(&self) -> Headline {
        self.headline_and_note().0
    }

    #[doc(hidden)]
    pub fn subject(&self) -> Subject<'_> {
        if let Some(incident) = self.incidents.first() {
            return Subject::Incident(incident);
        }
        let Some(note) = self.headline_and_note().1 else { return Subject::Input };
        self.answer_of_past(note).map_or(Subject::Note(note), |answer| Subject::Past(note, answer))
    }

    fn answer_of_past(&self, note: &Finding) -> Option<&Answer> {
        self.past_incidents().find(|(own, _)| std::ptr::eq(*own, note)).map(|(_, answer)| answer)
    }

    /// The headline, and the finding that it names if that is in no incident.
    fn headline_and_note(&self) -> (Headline, Option<&Finding>) {
        let verdict = Verdict::from_diagnosis(self);
        let quote = |severity, title, why| (Headline { verdict, severity: Some(severity), title, why }, None);
        let worded = |title: Phrase, why| Headline { verdict, severity: None, title, why: Some(why) };
        let state = |title: Text, why| (worded(title.into(), why), None);
        let doubted = self.doubted_note.and_then(|at| self.findings.get(at));
        if let Some(incident) = self.incidents.first() {
            return quote(incident.severity, self.with_skipped(&incident.headline), None);
        }
        if let Some(title) = self.doubt.clone().filter(|_| self.limit == Some(Limit::OneNamespace)) {
            return (worded(title, NO_FAULT_WHY), None);
        }
        if let Some((note, past)) = doubted.and_then(|note| Some((note, self.answer_of_past(note)?))) {
            let is_over = past.state == State::Resolved && note.next.is_empty();
            let why = (verdict == Verdict::Healthy).then_some(NO_FAULT_WHY);
            return (Headline { verdict, severity: (!is_over).then_some(note.severity), title: note.title.clone(), why }, Some(note));
        }
        if let Some(doubt) = self.doubt.clone().filter(|_| self.limit == Some(Limit::ErrorsContinue)) {
            return quote(Severity::Warning, doubt, Some(ERRORS_CONTINUE_WHY));
        }
        if let Some(error) = self.unexplained.first() {
            return quote(Severity::Warning, error.title(), Some(UNEXPLAINED_WHY));
        }
        if let Some(doubt) = self.doubt.clone().filter(|_| self.limit == Some(Limit::TooLarge) || self.is_in_doubt()) {
            let why = match self.limit {
                Some(Limit::TooLarge) => STOPPED_WHY,
                Some(Limit::Unjudged) => IN_DOUBT_WHY,
                _ => UNSETTLED_WHY,
            };
            return match doubted {
                Some(note) => (quote(note.severity, doubt, None).0, Some(note)),
                None => (worded(doubt, why), None),
            };
        }
        // Custom resources have no schema to check against, which says nothing against the rest of the manifests.
        let is_aside = |note: &&Finding| note.rule == "manifest-not-checked" && matches!(note.subject.kind, Kind::Other(_));
        let note = self.of_no_incident().1.into_iter().filter_map(|at| self.findings.get(at)).find(|it| !is_aside(it));
        match (verdict, note, self.limit) {
            (Verdict::Healthy, ..) if let Some(title) = self.doubt.clone() => (worded(title, NO_FAULT_WHY), None),
            (Verdict::Healthy, ..) => state(if self.dismissed.is_empty() { NO_FAULT } else { NO_OTHER_FAULT }, NO_FAULT_WHY),
            (_, _, Some(Limit::Stopped)) => state(STOPPED, STOPPED_WHY),
            (_, _, Some(Limit::NotCollected)) => state(NOT_COLLECTED, NOT_COLLECTED_WHY),
            (_, _, Some(Limit::PartlyRead)) => state(PARTLY_READ, PARTLY_READ_WHY),
            (_, Some(note), _) => (quote(note.severity, note.title.clone(), None).0, Some(note)),
            _ if self.looked_at == Phrase::default() => state(NOTHING_JUDGED, NOTHING_JUDGED_WHY),
            _ if self.troubled => state(NOT_SHOWN, NOT_SHOWN_WHY),
            (_, _, Some(Limit::OnlyManifests)) => state(ONLY_MANIFESTS, ONLY_MANIFESTS_WHY),
            _ => state(NO_STATE, NO_STATE_WHY),
        }
    }

    /// The highest severity in the answer. An error that nothing explains is a warning, also below "Resolved".
    pub fn severity(&self) -> Option<Severity> {
        let has_error = Verdict::from_diagnosis(self) == Verdict::Unexplained && self.limit != Some(Limit::OneNamespace);
        self.findings.iter().map(|finding| finding.severity).chain(has_error.then_some(Severity::Warning)).max()
    }

    /// Whether the answer leaves open if there is a fault. A note, a young wait, checked manifests and hidden incidents do not.
    pub fn is_inconclusive(&self) -> bool {
        let (headline, note) = self.headline_and_note();
        headline.verdict == Verdict::NothingJudged
            && match self.limit {
                Some(Limit::Unsettled | Limit::OnlyManifests | Limit::OneNamespace) => false,
                Some(Limit::NoState) | None => note.is_none(),
                Some(_) => true,
            }
    }

    /// Beside an incident, the only doubt is about manifests that were skipped or incidents that are hidden.
    #[doc(hidden)]
    pub fn with_skipped(&self, fault: &Phrase) -> Phrase {
        match self.doubt.as_ref().filter(|_| matches!(self.limit, Some(Limit::Unsettled | Limit::OneNamespace))) {
            Some(skipped) => Phrase { en: format!("{}; {}", fault.en, skipped.en), zh: format!("{}；{}", fault.zh, skipped.zh) },
            None => fault.clone(),
        }
    }
}
