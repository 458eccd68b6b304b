//! The texts of a comparison.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::{phrase, text};
use porthole_diagnose::result::finding::Finding;
use porthole_model::change::Change;
use porthole_model::object_ref::ObjectRef;

use crate::compare::comparison::{ObjectChange, OnlyInOne};
use crate::compare::side::AnyObject;

/// How many fields are named in a line.
const MAX_FIELDS: usize = 4;

/// Whether it is a pod that has finished.
pub(super) fn is_finished_pod(object: AnyObject<'_>) -> bool {
    matches!(object, AnyObject::Pod(pod) if pod.is_over())
}

/// The headline for two different clusters.
pub(super) fn different_clusters(older: &Phrase, newer: &Phrase) -> Phrase {
    let message = phrase!("These outputs come from two different clusters", "这是两个不同集群的输出");
    Phrase { en: format!("{}: {} and {}", message.en, older.en, newer.en), zh: format!("{}：{}、{}", message.zh, older.zh, newer.zh) }
}

/// The name of an object; with its kind, unless it is a node or pod.
pub(super) fn name(kind: &Kind, namespace: Option<&str>, name: &str) -> String {
    let path = ObjectRef::path(namespace, name);
    if matches!(kind, Kind::Pod | Kind::Node) { path } else { format!("{kind} {path}") }
}

/// The note for a list that lacks an object.
pub(super) fn not_in_list() -> Phrase {
    phrase!("not in this list", "不在此列表中")
}

/// `STATUS CrashLoopBackOff → Running · RESTARTS 31 → 33 (+2)`.
pub(super) fn fields(changes: &[Change]) -> Phrase {
    let mut parts: Vec<String> = changes.iter().take(MAX_FIELDS).map(field).collect();
    if changes.len() > MAX_FIELDS {
        parts.push(format!("+{}", changes.len() - MAX_FIELDS));
    }
    Phrase::untranslated(parts.join(" · "))
}

fn field(it: &Change) -> String {
    let more = match (it.from.value.parse::<u64>(), it.to.value.parse::<u64>()) {
        (Ok(from), Ok(to)) if it.field == "RESTARTS" && to > from => format!(" (+{})", to - from),
        _ => String::new(),
    };
    format!("{} {} → {}{more}", it.field, it.from.value, it.to.value)
}

/// What changed in a family of objects, from the numbers only in the older text, only in the newer, and in both.
pub(super) fn added_or_removed(kind: &Kind, fate: ObjectChange, (old, new, kept): (usize, usize, usize), changes: &[Change]) -> Phrase {
    let pods = *kind == Kind::Pod;
    let name = kind.name();
    let mut message = match (fate, old, new) {
        (ObjectChange::Appeared, _, 1) if pods && kept > 0 => phrase!("one more pod", "多了 1 个 Pod"),
        (ObjectChange::Appeared, _, n) if pods && kept > 0 => phrase!("{n} more pods", "多了 {n} 个 Pod", n = n),
        (ObjectChange::Vanished, 1, _) if pods && kept > 0 => phrase!("one fewer pod", "少了 1 个 Pod"),
        (ObjectChange::Vanished, n, _) if pods && kept > 0 => phrase!("{n} fewer pods", "少了 {n} 个 Pod", n = n),
        (ObjectChange::Appeared, _, 1) => phrase!("{kind} appeared", "{kind} 出现了", kind = name),
        (ObjectChange::Vanished, 1, _) => phrase!("{kind} is gone", "{kind} 不见了", kind = name),
        (ObjectChange::Appeared, _, n) => phrase!("{n} {kind} ‹object|objects› appeared", "出现了 {n} 个 {kind}", n = n, kind = name),
        (ObjectChange::Vanished, n, _) => phrase!("{n} {kind} objects are gone", "{n} 个 {kind} 不见了", n = n, kind = name),
        (_, old, new) => {
            let (replaced, all) = (old.min(new), old + kept);
            let mut message = if all == 1 {
                phrase!("replaced", "已被替换")
            } else if pods {
                phrase!("{n} of {all} pods replaced", "{all} 个 Pod 中替换了 {n} 个", n = replaced, all = all)
            } else {
                phrase!("{n} of {all} replaced", "{all} 个中替换了 {n} 个", n = replaced, all = all)
            };
            let more = match (new.saturating_sub(old), old.saturating_sub(new)) {
                (0, 0) => None,
                (0, fewer) => Some(phrase!(", {n} removed", "，另少了 {n} 个", n = fewer)),
                (more, _) => Some(phrase!(", {n} added", "，另多了 {n} 个", n = more)),
            };
            if let Some(more) = &more {
                append(&mut message, more);
            }
            message
        }
    };
    if !changes.is_empty() {
        append(&mut message, &Phrase::untranslated(" · "));
        append(&mut message, &fields(changes));
    }
    message
}

fn append(to: &mut Phrase, more: &Phrase) {
    to.en.push_str(&more.en);
    to.zh.push_str(&more.zh);
}

/// Objects that only one text lists, and the command for the other.
pub(super) fn only_in_one(in_newer: bool, kind: &Kind, count: usize, namespace: Option<&str>) -> OnlyInOne {
    let name = kind.plural();
    let what = if in_newer {
        phrase!(
            "Only the newer output lists {kind} ({n}), so they may not be new",
            "只有较新的文本列出了 {kind}（{n} 个），所以它们未必是新增的",
            n = count,
            kind = name,
        )
    } else {
        phrase!(
            "Only the older output lists {kind} ({n}), so they may still exist",
            "只有较旧的文本列出了 {kind}（{n} 个），所以它们可能仍然存在",
            n = count,
            kind = name,
        )
    };
    let place = match (kind.namespaced(), namespace) {
        (Some(false), _) => String::new(),
        (_, Some(namespace)) => format!(" -n {namespace}"),
        (_, None) => " -A".to_owned(),
    };
    let wide = if matches!(kind, Kind::Pod | Kind::Node) { " -o wide" } else { "" };
    OnlyInOne { in_newer, kind: kind.clone(), count, what, command: format!("kubectl get {name}{place}{wide}") }
}

/// What happened to the subject of a finding that is over; `None` if unknown.
pub(super) fn why_resolved(finding: &Finding, was: Option<AnyObject<'_>>, is: Option<AnyObject<'_>>) -> Option<Phrase> {
    let name = ObjectRef::path(None, &finding.subject.name);
    Some(match (was, is) {
        (None, Some(_)) => phrase!("{name} is back", "{name} 回来了", name = name),
        (Some(_), None) => phrase!("{name} is gone", "{name} 不见了", name = name),
        (Some(was), Some(is)) if was.is_well() == Some(false) && is.is_well() == Some(true) => {
            phrase!("{name} has recovered", "{name} 恢复了", name = is.id().name)
        }
        _ => return None,
    })
}

/// A finding that is over.
pub(super) fn resolved(finding: &Finding) -> Phrase {
    labelled(text!("no longer found", "已不再出现"), &finding.title)
}

/// A finding that the newer text cannot show, with the command that would.
pub(super) fn not_shown(finding: &Finding, command: Option<&str>) -> Phrase {
    let Some(command) = command else { return finding.title.clone() };
    let again = phrase!("run `{command}` again to check", "请再次运行 `{command}` 查看", command = command);
    Phrase { en: format!("{}; {}", finding.title.en, again.en), zh: format!("{}；{}", finding.title.zh, again.zh) }
}

/// An incident whose cause is gone, but not all effects.
pub(super) fn still_after(gone: &Phrase, now: &Phrase) -> Phrase {
    Phrase { en: format!("{}, but: {}", gone.en, now.en), zh: format!("{}，但是：{}", gone.zh, now.zh) }
}

/// A statement after a word and a colon.
pub(super) fn labelled(word: Text, message: &Phrase) -> Phrase {
    Phrase { en: format!("{}: {}", word.en(), message.en), zh: format!("{}：{}", word.zh(), message.zh) }
}
