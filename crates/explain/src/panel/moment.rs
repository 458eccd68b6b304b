//! Explains what happened to an object at one time.

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::time::Stamp;
use porthole_diagnose::command::{command, namespace_flag};
use porthole_model::moment::{Moment, MomentKind, moments_of, newest_time};
use porthole_model::object_ref::ObjectRef;

use crate::glossary::{TermKind, term_meaning};
use crate::panel::draft::Draft;
use crate::panel::{sentences, unknown};
use crate::words::{ago, happened};

/// Simultaneous moments beyond this number are only counted.
const MAX_MOMENTS: usize = 8;

/// Explains what happened to an object between two times, worst first. With `lasting`, includes only moments that have a duration.
pub(crate) fn moment(draft: &mut Draft<'_>, id: &ObjectRef, (from, to): (Stamp, Stamp), lasting: bool) {
    let cluster = draft.cluster();
    let within = |it: &Moment| from <= it.from && it.to <= to && (!lasting || it.from < it.to);
    let mut moments: Vec<Moment> = moments_of(cluster, id).into_iter().filter(within).collect();
    moments.order_by_key(|moment| std::cmp::Reverse(moment.grade));
    let Some(first) = moments.first() else { return unknown(draft, &id.name) };
    let what = happened(&first.what);
    let name = id.name.as_str();
    draft.title(
        sentences::phrase_of(format!("{name}: {}", what.en), format!("{name}：{}", what.zh)),
        sentences::join_with_dots(when(draft, from, to)),
    );
    for it in moments.iter().take(MAX_MOMENTS) {
        draft.add_sentence(sentence(draft, it));
        draft.add_evidence(it.span, happened(&it.what));
    }
    if moments.len() > MAX_MOMENTS {
        draft.add_sentence(phrase!("Plus {n} more at the same time.", "同一时间还有 {n} 条记录。", n = moments.len() - MAX_MOMENTS));
    }
    draft.add_findings(id);
    let kind = if id.kind == Kind::Node { "node" } else { id.kind.plural() };
    draft.suggest(
        command!("kubectl describe {kind}{of} {name}", kind, of = namespace_flag(id), name)
            .step(phrase!("current state and events", "它现在的状态和事件")),
    );
    // Events about objects without a namespace are in `default`.
    let at = if id.kind.namespaced() == Some(false) { command!(" -n default") } else { namespace_flag(id) };
    draft.suggest(
        command!("kubectl get events{at} --field-selector involvedObject.name={name} --sort-by=.metadata.creationTimestamp", at, name)
            .step(phrase!("all events for this object, newest last", "它的所有事件，最新的在最后")),
    );
}

/// How long ago, and the times if the text has any.
fn when(draft: &Draft<'_>, from: Stamp, to: Stamp) -> Vec<Phrase> {
    let cluster = draft.cluster();
    let secs = newest_time(cluster).0 - to.0;
    let mut parts = vec![if secs == 0 { phrase!("at the end of the text", "文本末尾") } else { ago(secs) }];
    if cluster.now.is_some() {
        parts.push(Phrase::untranslated(to.utc()));
        if from < to {
            parts.push(phrase!("first at {at}", "首次于 {at}", at = from.utc()));
        }
    }
    parts
}

fn sentence(draft: &Draft<'_>, it: &Moment) -> Phrase {
    let end = newest_time(draft.cluster()).0;
    let what = happened(&it.what);
    let count = if it.count > 1 { format!(" ×{}", thousands(it.count)) } else { String::new() };
    let (last, first) = (ago(end - it.to.0), ago(end - it.from.0));
    let message = it.message.trim_end_matches(['.', '。']);
    let message = if message.is_empty() { Default::default() } else { (format!(" {message}."), format!("{message}。")) };
    let means = means(&it.what).unwrap_or_default();
    let (en_from, zh_from) =
        if it.from < it.to { (format!(", first {}", first.en), format!("，最早{}", first.zh)) } else { Default::default() };
    let en = format!("`{}`{count}, {}{en_from}:{} {}", what.en, last.en, message.0, means.en);
    let zh = format!("`{}`{count}，{}{zh_from}：{}{}", what.zh, last.zh, message.1, means.zh);
    sentences::phrase_of(ended(&en, "."), ended(&zh, "。"))
}

/// Replaces a colon at the end by a full stop.
fn ended(text: &str, stop: &str) -> String {
    let text = text.trim_end();
    text.strip_suffix([':', '：']).map_or_else(|| text.to_owned(), |text| format!("{text}{stop}"))
}

fn means(what: &MomentKind) -> Option<Phrase> {
    match what {
        MomentKind::Event(reason) => term_meaning(TermKind::Reason, reason),
        MomentKind::Condition(kind, _) => term_meaning(TermKind::Condition, kind),
        MomentKind::Ended(_, why) => match why.strip_prefix("exit ") {
            Some(code) => term_meaning(TermKind::Exit, code),
            None => term_meaning(TermKind::Status, why),
        },
        MomentKind::Changed(_) => Some(phrase!(
            "Two outputs in the text differ, so the change happened between the two captures.",
            "文本中的两份输出不一致；变化发生在两次采集之间。"
        )),
        MomentKind::Restarted => Some(phrase!("Only the most recent restart has a timestamp.", "只有最近一次重启有时间记录，之前的没有。")),
        _ => None,
    }
}
