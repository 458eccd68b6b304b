//! The reference entry for a name, shared by the page and the terminal.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::{phrase, text};
use porthole_diagnose::definition::Rule;
use porthole_diagnose::render::entry::texts;
use porthole_diagnose::rules::RULES;
use porthole_model::records::{Record, custom_kinds, record_named, records};

use crate::article::Article;
use crate::articles::{article_about, named, plain};
use crate::components::facts;
use crate::flags::{NO_DEFAULT, knows, look_up};
use crate::glossary::{TermKind, meanings, term_meaning};
use crate::reference::{Group, topic};

/// Label of the consequences.
pub const WITHOUT: Text = text!("Why it matters", "为什么重要");
/// Label of the check.
pub const CHECK: Text = text!("How to check", "如何检查");
/// Label of the outputs that show what a rule finds.
pub const SHOWN_BY: Text = text!("Shown by", "可由以下输出显示");

/// Label of a sample output.
pub const SAMPLE: Text = text!("Sample output", "输出示例");

const OOM_KILLED: &str = "oomkilled";
const OOM_KILLED_SAMPLE: &str = "\
$ kubectl describe pod cart-0
    State:          Waiting
      Reason:       CrashLoopBackOff
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
    Restart Count:  6
    Limits:
      memory:  128Mi";

/// Everything that the reference has on one name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// The slug used in URLs; empty for a compound name such as `Init:2/3`.
    pub id: &'static str,
    pub name: Phrase,
    /// The article about it.
    pub article: Option<&'static Article>,
    /// The other meanings of the name.
    pub notes: Vec<Note>,
}

impl Entry {
    /// An excerpt of kubectl's output that shows it, if there is one.
    pub fn sample(&self) -> Option<&'static str> {
        (self.id == OOM_KILLED).then_some(OOM_KILLED_SAMPLE)
    }
}

/// One meaning of a name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Note {
    /// The name: `OOMKilled`, `kubelet --config`.
    pub name: String,
    /// Its category, such as state or term.
    pub sort: Option<Text>,
    /// What it means.
    pub text: Vec<Phrase>,
    /// The outputs that can show it.
    pub shown_by: Vec<Phrase>,
}

impl Note {
    /// The name with its category.
    pub fn heading(&self) -> Phrase {
        let Some(sort) = self.sort else { return Phrase::untranslated(&self.name) };
        Phrase { en: format!("{} ({})", self.name, sort.en()), zh: format!("{}（{}）", self.name, sort.zh()) }
    }
}

/// Everything about a component, kind, state, exit code, rule, message or flag; `None` if the name is unknown.
pub fn entry(name: &str) -> Option<Entry> {
    let name = name.trim().trim_matches('`');
    if plain(name).is_empty() {
        return None;
    }
    // `static Pod` is one name, `kubelet --config` a component and its flag.
    if let Some((component, flag)) = name.rsplit_once(' ').filter(|(component, _)| knows(component)) {
        let notes: Vec<Note> = flag_notes(flag, Some(component)).collect();
        return (!notes.is_empty()).then(|| Entry { name: Phrase::untranslated(name), notes, ..Entry::default() });
    }
    let topic = topic(name);
    let id = topic.map_or(name, |it| it.id.as_str());
    let article = topic.and_then(|it| it.article).or_else(|| named(name));
    let component = if article.is_none() { component_named(id, topic.is_some()) } else { None };
    let article = article.or_else(|| article_about(component?.id));
    // Loading the catalogue is slow, so skip it when the name is a topic's id.
    let message = if topic.is_some_and(|it| it.id == name) { None } else { message_note(name) };
    let title = topic.map(|it| it.name.clone()).or_else(|| message.as_ref()?.text.first().cloned());
    let called = title.unwrap_or_else(|| article.map_or_else(|| Phrase::untranslated(name), |it| it.name.phrase()));
    let is_flag = topic.is_some_and(|it| matches!(it.group, Group::Flags | Group::OtherFlags));
    let component = component.filter(|record| message.is_none() || record.id == id).map(component_note);
    let notes = component.into_iter().chain(message).chain(rule_note(id)).chain(glossary_notes(topic.map_or(name, |it| it.spelling(name))));
    // `maxPods` is a field with its own default, `Max Pods` the flag.
    let mut flags: Vec<Note> = flag_notes(name, None).collect();
    if flags.is_empty() && is_flag {
        flags = flag_notes(id, None).collect();
    }
    // The article on `OOMKilled` says all that its line in the glossary does.
    let notes: Vec<Note> = notes
        .chain(flags)
        .chain(kind_notes(name).filter(|_| topic.is_none_or(|it| it.group == Group::Products) && article.is_none()))
        .filter(|_| id != OOM_KILLED)
        .collect();
    (article.is_some() || !notes.is_empty()).then(|| Entry { id: topic.map_or("", |it| it.id.as_str()), name: called, article, notes })
}

/// By the name of a component, or else by that of a pod or workload, with or without its namespace.
fn component_named(name: &str, is_topic: bool) -> Option<&'static Record> {
    let wanted = plain(name);
    let mut all = records().iter().flat_map(|whole| std::iter::once(whole).chain(whole.parts));
    all.find(|record| plain(record.id) == wanted || plain(record.name) == wanted).or_else(|| {
        let (namespace, name) = name.split_once('/').map_or((None, name), |(namespace, name)| (Some(namespace), name));
        record_named(namespace, name, &[]).filter(|_| !is_topic)
    })
}

fn component_note(record: &Record) -> Note {
    let facts = facts(record)
        .into_iter()
        .map(|(heading, text)| phrase!("{heading}: {text}", "{heading}：{text}", heading = heading.phrase(), text = text));
    Note {
        name: record.name.to_owned(),
        sort: Some(record.label),
        text: std::iter::once(record.does.phrase()).chain(facts).collect(),
        ..Note::default()
    }
}

fn kind_notes(name: &str) -> impl Iterator<Item = Note> {
    custom_kinds(name).into_iter().map(|kind| Note {
        name: format!("{}.{}", kind.name, kind.group),
        text: vec![kind.purpose.phrase(), phrase!("{product} defines this kind.", "该资源类型由 {product} 定义。", product = kind.product)],
        ..Note::default()
    })
}

fn message_note(id: &str) -> Option<Note> {
    Some(Note { name: id.to_owned(), text: texts(id)?.into(), ..Note::default() })
}

fn rule_note(id: &str) -> Option<Note> {
    let rule = RULES.iter().find(|rule| rule.id.eq_ignore_ascii_case(id))?;
    let needs = needs(rule);
    let shown_by = needs.en.split("; ").zip(needs.zh.split("; ")).map(|(en, zh)| Phrase { en: en.to_owned(), zh: zh.to_owned() });
    Some(Note { name: rule.id.to_owned(), sort: None, text: vec![rule.summary.phrase()], shown_by: shown_by.collect() })
}

/// The few English words among the commands of [`Rule::needs`], in Chinese.
const NEEDS: [(&str, &str); 7] = [
    ("any kubectl command", "任意 kubectl 命令"),
    ("an error from kubectl logs or exec", "kubectl logs 或 exec 的报错"),
    ("a kubectl error", "kubectl 的报错"),
    ("the application's error output", "程序的报错"),
    ("the component's log", "其日志"),
    (", or any write", "，或任意写操作"),
    (", or ", "，或 "),
];

/// The outputs that show what a rule finds.
pub fn needs(rule: &Rule) -> Phrase {
    let zh = NEEDS.iter().fold(rule.needs.to_owned(), |needs, (en, zh)| needs.replace(en, zh));
    Phrase { en: rule.needs.to_owned(), zh }
}

/// What the glossary says of a word.
fn glossary_notes(name: &str) -> Vec<Note> {
    let kind = Kind::parse(name);
    let note = |(sort, means): (TermKind, Phrase)| {
        let name = if sort == TermKind::Kind { kind.name() } else { name };
        Note { name: name.to_owned(), sort: Some(sort.name()), text: vec![means], shown_by: Vec::new() }
    };
    // A bare number can be a signal as well.
    let code = name.find(|it: char| it.is_ascii_digit()).and_then(|at| name.split_at_checked(at));
    match code.filter(|(word, _)| matches!(plain(word).as_str(), "exit" | "exitcode" | "退出码")) {
        Some((_, code)) => term_meaning(TermKind::Exit, code).map(|it| note((TermKind::Exit, it))).into_iter().collect(),
        None => meanings(name).into_iter().map(note).collect(),
    }
}

/// The flags of that name, of one component or of all.
fn flag_notes(name: &str, component: Option<&str>) -> impl Iterator<Item = Note> {
    let name = name.trim_start_matches('-');
    let flags = look_up(name).into_iter().filter(move |(of, _)| component.is_none_or(|it| it == *of));
    flags.map(move |(of, flag)| {
        // A field of a configuration file keeps the name that was given.
        let dashes = if flag.name == name && !name.contains(|c: char| c.is_ascii_uppercase()) { "--" } else { "" };
        let default =
            flag.default.map_or_else(|| NO_DEFAULT.phrase(), |it| phrase!("The default is `{value}`.", "默认值为 `{value}`。", value = it));
        Note { name: [of, " ", dashes, name].concat(), text: vec![flag.explained(), default], ..Note::default() }
    })
}
