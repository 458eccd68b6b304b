//! The searchable reference, built from the articles, the glossary, the flag catalogues and the rules.

pub mod entry;
pub mod terms;

use std::collections::BTreeSet;
use std::sync::OnceLock;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::strings::contains_word;
use porthole_base::{phrase, text};
use porthole_catalogue::{Circumstances, find};
use porthole_diagnose::render::entry::texts;
use porthole_diagnose::rules::RULES;
use porthole_model::graph::edit_distance;
use porthole_model::records::records;

use crate::article::Article;
use crate::articles::{ARTICLES, article, other_names, plain};
use crate::flags::every_flag;
use crate::glossary::{TermKind, entries};

/// Number of words of a query that are looked up one by one.
const MAX_QUERY_WORDS: usize = 12;

/// The sections of the reference, in display order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Group {
    /// Components, add-ons and terms.
    Parts,
    /// Kinds of objects.
    Objects,
    /// Values of the STATUS column.
    States,
    /// Exit codes and signals.
    Exits,
    /// Conditions of objects.
    Conditions,
    /// Reasons of events.
    Reasons,
    /// Flags of the API server.
    Flags,
    /// Flags of the other components.
    OtherFlags,
    /// What the rules find.
    Checks,
    /// Log and error messages, which are searchable but not listed.
    Messages,
    /// Add-ons, databases and other programs, which are searchable but not listed.
    Products,
}

impl Group {
    /// The groups that are listed.
    pub const LISTED: [Self; 9] = [
        Self::Parts,
        Self::Objects,
        Self::States,
        Self::Exits,
        Self::Conditions,
        Self::Reasons,
        Self::Flags,
        Self::OtherFlags,
        Self::Checks,
    ];

    /// Its heading.
    pub const fn name(self) -> Text {
        match self {
            Self::Parts => text!("Components and terms", "组件与术语"),
            Self::Objects => text!("Objects", "资源对象"),
            Self::States => text!("States", "状态"),
            Self::Exits => text!("Exit codes and signals", "退出码与信号"),
            Self::Conditions => text!("Conditions", "状况"),
            Self::Reasons => text!("Event reasons", "事件原因"),
            Self::Flags => text!("API server flags", "API Server 的参数"),
            Self::OtherFlags => text!("Other component flags", "其他组件的参数"),
            Self::Checks => text!("What Porthole checks", "Porthole 检查的问题"),
            Self::Products => text!("Products", "产品"),
            Self::Messages => text!("Messages", "报错信息"),
        }
    }

    fn of_category(category: TermKind) -> Self {
        match category {
            TermKind::Kind => Self::Objects,
            TermKind::Status => Self::States,
            TermKind::Condition => Self::Conditions,
            TermKind::Reason => Self::Reasons,
            TermKind::Exit | TermKind::Signal => Self::Exits,
            TermKind::Term => Self::Parts,
        }
    }
}

/// A subject that has an entry in the reference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    /// The slug used in URLs: `etcd`, `oomkilled`, `exit-137`.
    pub id: String,
    /// Where it is listed.
    pub group: Group,
    pub name: Phrase,
    /// Its article, if there is one.
    pub(crate) article: Option<&'static Article>,
    /// The names by which prose refers to it, in either language.
    names: Vec<String>,
    /// The search keys, normalised by [`plain`].
    keys: Vec<String>,
    /// Its summary, which is searched too.
    text: Phrase,
}

impl Topic {
    /// The canonical spelling of one of the topic's names.
    fn spelling<'a>(&'a self, name: &'a str) -> &'a str {
        let same = |it: &&String| plain(it) == plain(name);
        self.names.iter().find(|it| *it == name).or_else(|| self.names.iter().find(same)).map_or(name, String::as_str)
    }
}

/// Additional names that link to an entry when they appear in prose.
const VARIANTS: [(&str, &str); 9] = [
    ("kube-apiserver", "API server, API Server"),
    ("kube-scheduler", "scheduler, 调度器"),
    ("kube-controller-manager", "controller manager, 控制器管理器"),
    ("cni", "network plugin, 网络插件"),
    ("control-plane-node", "control plane, 控制平面"),
    ("load-balancer", "负载均衡器"),
    ("persistentvolumeclaim", "PVC"),
    ("persistentvolume", "PV"),
    ("horizontalpodautoscaler", "HPA"),
];

/// Converts a name to a URL slug.
fn slug(name: &str) -> String {
    let words: Vec<&str> = name.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    words.join("-").to_lowercase()
}

/// Every topic, by group.
pub fn topics() -> &'static [Topic] {
    static TOPICS: OnceLock<Vec<Topic>> = OnceLock::new();
    TOPICS.get_or_init(gather)
}

fn gather() -> Vec<Topic> {
    let mut all = Vec::new();
    let mut seen = BTreeSet::new();
    let mut add = |group: Group, id: &str, name: Phrase, names: &[&str], text: Phrase| {
        let word = slug(id);
        if seen.insert(word.clone()) {
            let names = names.iter().map(|it| (*it).to_owned()).collect();
            all.push(Topic { id: word, group, name, article: None, names, keys: vec![plain(id)], text });
        }
    };
    for (category, words, text) in entries() {
        let group = Group::of_category(category);
        let words: Vec<&str> = words.split(", ").collect();
        let (Some(&first), Some(&last)) = (words.first(), words.last()) else { continue };
        match category {
            TermKind::Kind => add(group, first, Phrase::untranslated(first), &[first], text),
            TermKind::Signal => add(group, last, Phrase::untranslated(last), &[last], text),
            TermKind::Term => add(group, first, Phrase { en: first.to_owned(), zh: last.to_owned() }, &words, text),
            TermKind::Exit => {
                let name = phrase!("exit code {code}", "退出码 {code}", code = first);
                add(group, &["exit ", first].concat(), name.clone(), &[name.en.as_str(), name.zh.as_str()], text);
            }
            TermKind::Status | TermKind::Condition | TermKind::Reason => {
                for &it in &words {
                    add(group, it, Phrase::untranslated(it), &[it], text.clone());
                }
            }
        }
    }
    // Skip flags that share an article's id: the `container-runtime` entry also covers the flag.
    for (component, flag) in every_flag().filter(|(_, it)| article(it.name).is_none()) {
        let group = if component == "kube-apiserver" { Group::Flags } else { Group::OtherFlags };
        add(group, flag.name, Phrase::untranslated(["--", flag.name].concat()), &[], flag.explained());
    }
    for rule in RULES {
        add(Group::Checks, rule.id, rule.summary.phrase(), &[], rule.summary.phrase());
    }
    for it in ARTICLES {
        add_article(&mut all, it);
    }
    for record in records() {
        // Without `names`, prose does not link to it. Many products are named with ordinary words.
        let keys = vec![plain(record.id), plain(record.name)];
        if article(record.id).is_none() && !seen.contains(record.id) {
            let (id, name) = (record.id.to_owned(), Phrase::untranslated(record.name));
            all.push(Topic { id, group: Group::Products, name, article: None, names: Vec::new(), keys, text: record.does.phrase() });
        }
    }
    for topic in &mut all {
        let more = VARIANTS.iter().filter(|(id, _)| *id == topic.id).flat_map(|(_, names)| names.split(", "));
        topic.names.extend(more.map(str::to_owned));
        topic.keys.extend(topic.names.iter().map(|it| plain(it)));
        topic.keys.extend(topic.article.into_iter().flat_map(|it| other_names(it.id)).map(|it| plain(it)));
    }
    // Sort the parts by name. The other groups are already in a meaningful order.
    all.order_by_key(|it| (it.group, if it.group == Group::Parts { it.name.en.to_lowercase() } else { String::new() }));
    all
}

/// Adds an article to the topic of its name, or as a topic of its own.
fn add_article(all: &mut Vec<Topic>, article: &'static Article) {
    let name = article.name.phrase();
    // `pod network (CNI)`, `Pod 网络（CNI）`.
    let short = |name: &str| name.split(" (").next().and_then(|it| it.split('（').next()).unwrap_or_default().to_owned();
    let names = [short(&name.en), short(&name.zh)];
    let called = [plain(article.id), plain(&names[0])];
    // `--cluster-dns` is not the cluster's DNS.
    let other = |it: &Topic| matches!(it.group, Group::Flags | Group::OtherFlags | Group::Checks);
    let at = all.iter().position(|it| !other(it) && called.contains(&plain(&it.id))).unwrap_or(all.len());
    if at == all.len() {
        let (id, text) = (article.id.to_owned(), article.what.phrase());
        all.push(Topic { id, group: Group::Parts, name, article: None, names: Vec::new(), keys: Vec::new(), text });
    }
    if let Some(topic) = all.get_mut(at) {
        topic.article = Some(article);
        topic.names.extend(names);
        topic.keys.push(plain(article.id));
    }
}

/// Looks up a topic by name, ignoring case and punctuation.
pub fn topic(name: &str) -> Option<&'static Topic> {
    let called = |name: String| topics().iter().find(|it| it.keys.contains(&name));
    let own = topics().iter().find(|it| it.id == name);
    own.or_else(|| called(plain(name))).or_else(|| called(plain(Kind::parse(name).name())))
}

/// A search result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hit {
    /// The slug used in URLs.
    pub id: String,
    pub name: Phrase,
    pub group: Group,
}

/// The entries that match a query, best first. A complete error message finds its catalogue entry.
pub fn search(query: &str, limit: usize) -> Vec<Hit> {
    // Loading the catalogue is slow, so skip it for a single word, which cannot be a message.
    let message = query.trim().contains(' ').then(|| find(query, Circumstances::default())).flatten();
    let message = message.and_then(|it| {
        let [title, ..] = texts(it.entry.id)?;
        Some(Hit { id: it.entry.id.to_owned(), name: title, group: Group::Messages })
    });
    let found = matching(query).into_iter().map(|it| Hit { id: it.id.clone(), name: it.name.clone(), group: it.group });
    message.into_iter().chain(found).take(limit).collect()
}

/// The matching topics, best first: by name, then by summary.
pub fn matching(query: &str) -> Vec<&'static Topic> {
    let wanted = plain(query);
    if wanted.is_empty() {
        return Vec::new();
    }
    let words: Vec<String> = query.split_whitespace().map(str::to_lowercase).collect();
    let rank = |topic: &Topic| {
        let named = |fits: &dyn Fn(&str) -> bool| topic.keys.iter().any(|it| fits(it));
        let is_mentioned =
            |word: &String| named(&|it| it.contains(word)) || [&topic.text.en, &topic.text.zh].iter().any(|it| contains_word(it, word));
        // Users do not search for rule ids: `crashloop` should find the state first.
        if topic.group == Group::Checks {
            words.iter().all(is_mentioned).then_some(3)
        } else if named(&|it| it == wanted) {
            Some(0)
        } else if named(&|it| it.starts_with(&wanted)) {
            Some(1)
        } else if named(&|it| it.contains(&wanted)) {
            Some(2)
        } else {
            words.iter().all(is_mentioned).then_some(3)
        }
    };
    let mut found: Vec<(u8, &Topic)> = topics().iter().filter_map(|it| Some((rank(it)?, it))).collect();
    found.order_by_key(|(rank, _)| *rank);
    found.into_iter().map(|(_, it)| it).collect()
}

/// The topics that a query without a match may mean, the closest first: names with a typo, then the query's single words.
pub fn near(query: &str) -> Vec<&'static Topic> {
    let wanted = plain(query);
    let length = wanted.chars().count();
    // In a short word or a number, one changed character gives a different name, not a typo.
    let allowed = (length / 4).min(2);
    let distance = |key: &String| {
        let beginning = |count: usize| key.chars().take(count).collect::<String>();
        let to_beginning = (length..=length + 1).map(|count| edit_distance(&wanted, &beginning(count))).min().unwrap_or(usize::MAX);
        (to_beginning, edit_distance(&wanted, key))
    };
    let named = topics().iter().filter(|it| allowed > 0 && it.group != Group::Checks);
    let mut close: Vec<((usize, usize), &'static Topic)> =
        named.filter_map(|it| Some((it.keys.iter().map(distance).min()?, it))).filter(|((typos, _), _)| *typos <= allowed).collect();
    close.order_by_key(|(distance, _)| *distance);
    let of_words = query.split_whitespace().filter(|word| word.len() > 2).take(MAX_QUERY_WORDS).filter_map(topic);
    let mut seen = BTreeSet::new();
    close.into_iter().map(|(_, it)| it).chain(of_words).filter(|it| seen.insert(it.id.clone())).collect()
}

#[cfg(test)]
mod tests;
