//! Renders the text of a finding that the catalogue explains.

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::base::time::age;
use crate::catalogue::Meaning;
use crate::catalogue::chain::Chain;
use crate::catalogue::entries::entry;
use crate::catalogue::entry::{EntryText, fill_slots};
use crate::catalogue::schema::{Speaker, Tag};
use crate::diagnose::candidate::{Candidate, Reading, workload_key};
use crate::diagnose::entry_fix::{fix, hazards};
use crate::diagnose::entry_title;
use crate::diagnose::finding::Finding;
use crate::diagnose::hazard::Hazard;
use crate::diagnose::read::innermost_error::outermost;
use crate::diagnose::read::{Message, Messages};
use crate::diagnose::render::advice::Advice;
use crate::diagnose::render::words::{join_sentences, with_reason};
use crate::diagnose::render::{mentioned, title};
use crate::diagnose::wording::Wording;
use crate::model::query::pods::list_names;
use crate::model::statement::Carrier;
use crate::phrase;

/// The candidate's finding, with the text from its catalogue match, and the marks on its dangerous advice.
pub(super) fn finding(messages: &Messages<'_>, candidate: &Candidate, reading: &Reading, message: &Message<'_>) -> (Finding, Vec<Hazard>) {
    let (cluster, chain) = (messages.cluster, &reading.chain);
    let mut finding = candidate.finding();
    let subject = &candidate.subject;
    // The wrapper's own advice is better than a generic one if it was written for this cause.
    let advisor = if chain.outer.entry.covers(chain.cause().entry) { &chain.outer } else { chain.cause() };
    let wording = |name: &str| {
        let of_subject = || match name {
            "name" => Some(Wording::name(&subject.name)).filter(|_| subject.kind != Kind::Cluster),
            "namespace" => subject.namespace.clone().map(Wording::Value),
            _ => None,
        };
        entry_title::slot(messages, message, chain, advisor, name)
            .or_else(|| chain.outer.slot(name))
            .map(Wording::Value)
            .or_else(of_subject)
    };
    let value = |name: &str| match wording(name)? {
        Wording::Value(value) => Some(value),
        _ => None,
    };
    let why = Wording::of_entry(advisor.entry, |text| text.why, &wording);
    let core = entry_title::without_subject(messages, message, chain).phrase();
    if reading.is_only_reason {
        finding.title = with_reason(finding.title, &core);
        // A rule that supersedes an entry has read more than the line.
        if !chain.cause().entry.rule.split_whitespace().any(|id| id == finding.rule) {
            (finding.why, finding.fix) = (why.phrase(), fix(advisor, &wording).phrase());
            return (finding, hazards(advisor, &wording));
        }
        return (finding, candidate.hazards.clone());
    }
    finding.title = title::with_subject(core, &who(messages, candidate, message, chain), chain);
    finding.why = why.phrase();
    finding.fix = fix(advisor, &wording).phrase();
    let mut hazards = hazards(advisor, &wording);
    finding.next = Advice { cluster, message, subject, value: &value }.steps(chain);
    if let Some(action) = outermost(message.statement.text).filter(|_| chain.inner.is_none() && chain.outer.entry.is_generic())
        && !has_matched(&chain.outer, action)
    {
        finding.why =
            join_sentences(&finding.why, &phrase!("The error starts with “{action}”.", "报错的开头是：“{action}”。", action = action));
    }
    if let Some(secs) = reading.overdue_secs {
        hazards.clear();
        finding.title = phrase!("{title} (for {n} ‹minute|minutes›)", "{title}，已持续 {n} 分钟", title = finding.title, n = secs / 60);
        finding.why = phrase!(
            "This message is normal for a short time, but it has been repeating for {age}, so a dependency is stuck.",
            "该消息短时间内出现属于正常，但它已重复了 {age}，说明某个依赖项卡住了。",
            age = age(secs)
        );
        finding.fix = phrase!(
            "Check the dependency that the message refers to, starting with its first error.",
            "检查消息所指的依赖项，从它的第一条错误查起。"
        );
    }
    if let Some((sentence, span)) = value("address").and_then(|it| mentioned::holder(cluster, &it)) {
        finding.why = join_sentences(&finding.why, &sentence);
        finding.evidence = finding.evidence.and(span, phrase!("has this address", "该地址属于它"));
    } else if advisor.entry.is_generic()
        && advisor.entry.has_tag(Tag::Unreachable)
        && let Some(sentence) = value("address").and_then(|it| mentioned::usual_server(&it))
    {
        finding.why = join_sentences(&finding.why, &sentence);
    }
    if let Some((sentence, span)) = mentioned::namesake(cluster, chain.cause(), subject) {
        finding.why = join_sentences(&finding.why, &sentence);
        finding.evidence = finding.evidence.and(span, phrase!("has this name", "该名称属于它"));
    }
    (finding, hazards)
}

/// Whether these words are part of one of the entry's own patterns.
fn has_matched(meaning: &Meaning, words: &str) -> bool {
    let words = words.to_lowercase();
    meaning.entry.says.iter().any(|pattern| fill_slots(pattern, &|name| meaning.slot(name)).to_lowercase().contains(&words))
}

/// The name for the beginning of a title; empty if unknown. For a generic entry, it includes the program that wrote the message.
fn who(messages: &Messages<'_>, candidate: &Candidate, message: &Message<'_>, chain: &Chain) -> Phrase {
    let finding = candidate;
    let is_for_any_program = chain.outer.entry.is_generic() && message.statement.carrier != Carrier::Event;
    let program = match message.speaker {
        Some(Speaker::Tool | Speaker::Installer) => message.origin.map(|it| it.program.as_str()).filter(|it| !it.is_empty()),
        Some(Speaker::Person) => None,
        _ => message.statement.program.filter(|_| message.statement.carrier == Carrier::Log),
    };
    let program = program.filter(|_| is_for_any_program);
    if finding.subject.kind == Kind::Cluster || finding.subject.is_stand_in() {
        return Phrase::untranslated(program.unwrap_or_default());
    }
    // Objects that a rule added are affected, but did not report the message.
    let spoke =
        candidate.messages.iter().filter_map(|at| messages.get(*at)?.statement.object.as_ref()).filter(|id| finding.also.contains(id));
    let mut objects = vec![&finding.subject];
    for id in spoke.filter(|id| !id.is_stand_in()) {
        objects.extend(Some(id).filter(|id| !objects.contains(id)));
    }
    let (_, workload, _) = workload_key(messages.cluster, &finding.subject);
    let names = match objects.as_slice() {
        [one] => one.name.clone(),
        all if all.iter().all(|id| workload_key(messages.cluster, id).1 == workload) => workload,
        all => list_names(all.iter().map(|id| id.name.as_str())),
    };
    match program.filter(|_| finding.subject.kind == Kind::Node) {
        Some(program) => phrase!("{program} on {node}", "{node} 上的 {program}", program = program, node = names),
        None => Phrase::untranslated(names),
    }
}

/// Title, reason and fix of a catalogue entry.
pub fn texts(id: &str) -> Option<[Phrase; 3]> {
    let entry = entry(id).filter(|it| !it.en.title.is_empty())?;
    let text = |part: fn(&EntryText) -> &'static str| entry.phrase(part, &|_| Some("…".to_owned()));
    Some([text(|it| it.title), text(|it| it.why), text(|it| it.fix)])
}
