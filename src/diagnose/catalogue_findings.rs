//! Statements that the catalogue explains → findings, one for all that say the same.

use crate::diagnose::catalogue_links::{Workloads, is_bare};
use crate::diagnose::catalogue_titles::title;
use crate::diagnose::commands::quote_in;
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::finding::{Confidence, Finding, Place, Proof, Severity, Step};
use crate::diagnose::queries::{self, list_names};
use crate::diagnose::render::shell_quote::quote_word;
use crate::diagnose::unexplained::is_over;
use crate::diagnose::workload;
use crate::i18n::Phrase;
use crate::kind::Kind;
use crate::meanings::catalogue::entry;
use crate::meanings::entry::{Command, EntryText, Harm, fill_slots};
use crate::meanings::level::Level;
use crate::meanings::{Meaning, PEOPLE};
use crate::model::cluster::{Cluster, Other, is_plain};
use crate::model::object_ref::ObjectRef;
use crate::model::statement::{Carrier, Statement};
use crate::order::sort_by_key;
use crate::phrase;
use crate::span::Span;

/// How many lines of one meaning are quoted.
const MOST_LINES: usize = 6;

/// A statement with its meaning, if the catalogue knows it.
pub struct MatchedStatement<'a> {
    /// What was said.
    pub statement: Statement<'a>,
    /// What it means.
    pub meaning: Option<Meaning>,
}

impl<'a> MatchedStatement<'a> {
    /// Looks the statement up.
    pub fn new(statement: Statement<'a>) -> Self {
        Self { meaning: statement.meaning(), statement }
    }
}

/// A statement with a known meaning.
struct Meant<'a> {
    statement: &'a Statement<'a>,
    meaning: &'a Meaning,
}

/// The findings that the catalogue adds to those of the rules. If a rule says more about a sentence, its finding counts.
pub fn findings(cluster: &Cluster, said: &[MatchedStatement<'_>], found: &[Finding]) -> Vec<Finding> {
    let mut groups: Vec<(String, Vec<Meant<'_>>)> = Vec::new();
    let meant = said.iter().filter_map(|it| Some(Meant { statement: &it.statement, meaning: it.meaning.as_ref()? }));
    // Known noise needs no finding.
    let meant = meant.filter(|it| !it.meaning.entry.en.title.is_empty() && !(it.meaning.entry.fatal && is_up(cluster, it.statement)));
    let workloads = Workloads::new(cluster, found);
    // A finding about several pods quotes the log of one.
    let same = |found: &Finding, it: &Statement<'_>| {
        found.objects().any(|id| it.object.as_ref() == Some(id))
            && said.iter().any(|other| other.statement.text == it.text && quotes(found, &other.statement))
    };
    let better =
        |it: &Meant<'_>| it.meaning.entry.general && found.iter().any(|found| quotes(found, it.statement) || same(found, it.statement));
    for it in meant.filter(|it| !is_over(cluster, it.statement) && !better(it) && !says_it(&workloads, found, it)) {
        let title = title(it.statement, it.meaning, "").en;
        match groups.iter_mut().find(|(have, of)| *have == title && of.first().is_some_and(|of| of.meaning.entry.id == it.meaning.entry.id))
        {
            Some((_, of)) => of.push(it),
            None => groups.push((title, vec![it])),
        }
    }
    // A summary of a message lacks its names: drop it if the message itself is there.
    let told = |of: &[Meant<'_>]| of.iter().any(|it| !it.meaning.slots.is_empty());
    let named: Vec<&str> = groups.iter().filter(|(_, of)| told(of)).filter_map(|(_, of)| Some(of.first()?.meaning.entry.id)).collect();
    groups.retain(|(_, of)| told(of) || of.first().is_none_or(|it| !named.contains(&it.meaning.entry.id)));
    let all: Vec<Finding> = groups.into_iter().filter_map(|(_, of)| finding(cluster, found, of)).collect();
    let says_it = |it: &Finding| {
        let better = entry(&it.rule).map_or("", |it| it.rule);
        // The last word of a program names no object.
        let same = |other: &Finding| it.subject.kind == Kind::Cluster || other.objects().any(|id| it.objects().any(|own| own == id));
        all.iter().any(|other| better.split(' ').any(|id| id == other.rule) && same(other))
    };
    all.iter().filter(|it| !says_it(it)).cloned().collect()
}

/// Whether the node of a statement is Ready.
fn is_up(cluster: &Cluster, it: &Statement<'_>) -> bool {
    it.object.as_ref().filter(|it| it.kind == Kind::Node).and_then(|it| cluster.nodes.get(&it.name)?.is_ready()) == Some(true)
}

/// Findings of the rules that the entry names as its equals.
fn equals<'a>(found: &'a [Finding], it: &Meant<'_>) -> impl Iterator<Item = &'a Finding> {
    let rules = it.meaning.entry.rule;
    found.iter().filter(move |found| rules.split(' ').any(|rule| found.rule == rule))
}

/// Whether one of them is about the same line or object and says more.
fn says_it(workloads: &Workloads<'_>, found: &[Finding], it: &Meant<'_>) -> bool {
    let object = it.statement.object.as_ref();
    let rules = it.meaning.entry.rule.split(' ').filter(|rule| !rule.is_empty() && !is_bare(rule));
    let same = |object: &ObjectRef| rules.into_iter().any(|rule| workloads.has_finding(rule, object));
    object.is_some_and(same)
        || equals(found, it).filter(|found| !is_bare(&found.rule)).any(|found| {
            let named = found.objects().any(|id| it.meaning.slots.iter().any(|(_, value)| *value == id.name));
            named || quotes(found, it.statement) || object.is_none()
        })
}

/// Whether a finding quotes the line of a statement.
pub fn quotes(found: &Finding, statement: &Statement<'_>) -> bool {
    let span = statement.span;
    found
        .evidence
        .iter()
        .any(|it| it.span.source == span.source && it.span.line <= span.last.max(span.line) && it.span.last.max(it.span.line) >= span.line)
}

/// One finding for all statements that say the same, the clearest first.
fn finding(cluster: &Cluster, found: &[Finding], mut of: Vec<Meant<'_>>) -> Option<Finding> {
    sort_by_key(&mut of, |it| (std::cmp::Reverse(it.statement.level), it.statement.age_secs.unwrap_or_default(), it.statement.span));
    let (first, rest) = of.split_first()?;
    let entry = first.meaning.entry;
    let severity = match entry.harm {
        Harm::Critical => Severity::Critical,
        Harm::Warning => Severity::Warning,
        Harm::Info | Harm::None => Severity::Info,
    };
    let mut objects: Vec<ObjectRef> = Vec::new();
    for object in of.iter().filter_map(|it| object(found, it)) {
        if !objects.contains(&object) {
            objects.push(object);
        }
    }
    let who = who(cluster, &objects);
    let mut evidence = Proof::new(first.statement.span, note(first.statement));
    for it in rest.iter().take(MOST_LINES) {
        evidence = evidence.and(it.statement.span, note(it.statement));
    }
    let subject = if objects.is_empty() { ObjectRef::cluster() } else { objects.remove(0) };
    let value = |name: &str| value(first, &subject, name);
    let by_line = matches!(first.statement.carrier, Carrier::Log)
        && first.statement.program.is_none_or(|it| it == PEOPLE)
        && first.statement.level == Level::Unknown;
    let mut why = entry.phrase(|words| words.why, &value);
    if let Some((holder, span)) = value("address").and_then(|it| holder(cluster, &it)) {
        why = join_sentences(&why, &holder);
        evidence = evidence.and(span, phrase!("has this address", "该地址属于它"));
    }
    if let Some((other, span)) = namesake(cluster, first.meaning, &subject) {
        why = join_sentences(&why, &other);
        evidence = evidence.and(span, phrase!("has this name", "该名称属于它"));
    }
    let mut found = Finding::with_severity(severity, title(first.statement, first.meaning, &who))
        .confidence(if by_line { Confidence::Likely } else { Confidence::Certain })
        .about(&subject)
        .also(objects)
        .why(why)
        .fix(fix(first.meaning, &value))
        .steps(entry.next.iter().filter_map(|it| step(cluster, it, first, &subject)).collect())
        .proof(evidence);
    entry.id.clone_into(&mut found.rule);
    Some(found)
}

/// The fix, with unusual values quoted for a shell.
pub fn fix(meaning: &Meaning, value: &dyn Fn(&str) -> Option<String>) -> Phrase {
    let mut fix = meaning.entry.phrase(|words| words.fix, value);
    let odd: Vec<String> = meaning.slots.iter().map(|(_, value)| value.clone()).filter(|it| !is_plain(it)).collect();
    quote_in(&mut fix, &odd);
    fix
}

/// The pod or Service with an address, if the text shows one: `10.244.2.11:80`, `10.244.2.11 port 80`.
fn holder(cluster: &Cluster, address: &str) -> Option<(Phrase, Span)> {
    let host = address.split([':', ' ', ',']).next().filter(|it| it.contains('.'))?;
    let mut pods = cluster.pods.values().filter(|pod| pod.ip.as_ref().is_some_and(|it| it.value == host));
    // Pods on the network of their node share its address.
    if let Some(pod) = pods.next().filter(|_| pods.next().is_none()) {
        let node = pod.node.as_ref().map_or("?", |it| it.value.as_str());
        let said = phrase!(
            "{host} is pod {pod} on node {node}.",
            "{host} 是节点 {node} 上的 Pod {pod}。",
            host = host,
            pod = pod.id.name,
            node = node
        );
        return Some((said, queries::pod_line(pod)));
    }
    let own = |it: &&Other| it.field(&["CLUSTER-IP", "IP", "spec.clusterIP"]).is_some_and(|it| it.value == host);
    let service = cluster.others_of(&Kind::Service).find(own)?;
    let said = phrase!("{host} is Service {service}.", "{host} 是 Service {service}。", host = host, service = service.id.name);
    Some((said, *service.sightings.first()?))
}

/// An object with the name of a missing ConfigMap or Secret: of the other kind, or in another namespace.
fn namesake(cluster: &Cluster, meaning: &Meaning, subject: &ObjectRef) -> Option<(Phrase, Span)> {
    let kind = |slot: &str| Some(Kind::parse(slot)).filter(|it| matches!(it, Kind::ConfigMap | Kind::Secret));
    let (kind, name) = meaning.slots.iter().find_map(|(slot, value)| Some((kind(slot)?, value)))?;
    let namespace = subject.namespace.as_ref()?;
    let own = |it: &&Other| it.id.namespace.as_ref() == Some(namespace);
    let named = || [Kind::ConfigMap, Kind::Secret].into_iter().flat_map(|it| cluster.others_of(&it)).filter(|it| it.id.name == *name);
    if named().any(|it| own(&it) && it.id.kind == kind) {
        return None;
    }
    let other = named().find(own).or_else(|| named().find(|it| it.id.kind == kind))?;
    let said = phrase!(
        "There is a {kind} of that name in namespace {namespace}.",
        "命名空间 {namespace} 中有同名的 {kind}。",
        kind = other.id.kind,
        namespace = other.id.namespace.as_deref()?
    );
    Some((said, *other.sightings.first()?))
}

/// The object of a statement: named by its carrier, by a slot with the name of a kind, or by a rule's finding about the same line or
/// meaning.
fn object(found: &[Finding], it: &Meant<'_>) -> Option<ObjectRef> {
    let named = it.statement.object.clone().filter(|it| !it.is_stand_in());
    named
        .or_else(|| {
            let slot = |name: &str| it.meaning.slots.iter().find(|(slot, _)| *slot == name).map(|(_, value)| value.as_str());
            let (kind, name) = it.meaning.slots.iter().find_map(|(slot, value)| {
                let one = |kind: &Kind| !matches!(kind, Kind::Other(_) | Kind::Namespace) && !value.contains(", ");
                Some((Kind::parse(slot), value)).filter(|(kind, _)| one(kind))
            })?;
            let (namespace, name) =
                name.split_once('/').map_or((slot("namespace"), name.as_str()), |(namespace, name)| (Some(namespace), name));
            let namespace = namespace.or(it.statement.namespace).filter(|_| kind.namespaced() != Some(false)).map(str::to_owned);
            Some(ObjectRef { kind, namespace, name: name.to_owned() })
        })
        .or_else(|| {
            let same_line = found.iter().filter(|found| quotes(found, it.statement));
            same_line.chain(equals(found, it)).map(|found| &found.subject).find(|id| id.kind != Kind::Cluster).cloned()
        })
        .or_else(|| it.statement.object.clone())
}

/// The name for the beginning of a title; empty if unknown.
fn who(cluster: &Cluster, objects: &[ObjectRef]) -> String {
    let Some(first) = objects.first().filter(|it| it.kind != Kind::Cluster && !it.is_stand_in()) else {
        return String::new();
    };
    if objects.len() == 1 {
        return first.name.clone();
    }
    let workload = |id: &ObjectRef| {
        cluster.pods.get(id).map_or_else(|| workload::strip_generated_suffix(&id.name, id.kind == Kind::Pod), workload::workload_of)
    };
    let own = workload(first);
    if objects.iter().all(|it| workload(it) == own) { own } else { list_names(objects.iter().map(|it| it.name.as_str())) }
}

fn note(statement: &Statement<'_>) -> Phrase {
    match statement.carrier {
        Carrier::Event => phrase!("event", "事件原文"),
        Carrier::Status => phrase!("its status", "状态原文"),
        Carrier::Log => phrase!("log line", "日志原文"),
        Carrier::Answer => phrase!("kubectl error", "kubectl 的报错"),
    }
}

/// The value of a slot, from the sentence or the object.
fn value(it: &Meant<'_>, subject: &ObjectRef, name: &str) -> Option<String> {
    it.meaning.slot(name).or_else(|| {
        let known = subject.kind != Kind::Cluster;
        let namespace = subject.namespace.as_deref();
        match name {
            "name" => Some(subject.name.clone()).filter(|_| known),
            "namespace" => namespace.map(str::to_owned),
            _ => None,
        }
    })
}

/// A command with its values filled in, each quoted as one shell word; `None` if a value is unknown.
fn step(cluster: &Cluster, command: &Command, it: &Meant<'_>, subject: &ObjectRef) -> Option<Step> {
    let known = subject.kind != Kind::Cluster && !subject.kind.name().is_empty();
    // Lists of other programs have no API kind, and a description may be cut off above its name.
    let mut missing = command.run.contains("{object}") && (subject.kind.name().contains(' ') || subject.name.is_empty());
    for (slot, other) in crate::meanings::entry::slots(command.run) {
        missing |= !other && !matches!(slot, "object" | "pod" | "in" | "all") && value(it, subject, slot).is_none();
    }
    if missing {
        return None;
    }
    let of = |name: &str| match name {
        // `pod web-1 -n shop`
        "object" if known => Some(format!("{} {}{}", subject.kind.name().to_lowercase(), quote_word(&subject.name), space(subject))),
        "object" => Some("pod POD".to_owned()),
        // `web-1 -n shop`
        "pod" if subject.kind == Kind::Pod => Some(format!("{}{}", quote_word(&subject.name), space(subject))),
        "pod" => Some("POD".to_owned()),
        "in" => Some(space(subject)),
        "all" => Some(if subject.namespace.is_some() { space(subject) } else { " -A".to_owned() }),
        _ => value(it, subject, name).map(|it| quote_word(&it)),
    };
    let run = fill_slots(command.run, &of);
    let purpose = if command.en.is_empty() { purpose(&run) } else { Phrase { en: command.en.to_owned(), zh: command.zh.to_owned() } };
    let place =
        if command.on_node { Place::Node(value(it, subject, "node").unwrap_or_else(|| node_of(cluster, subject))) } else { Place::Kubectl };
    Some(Step { command: run, place, purpose, safe: true })
}

fn node_of(cluster: &Cluster, subject: &ObjectRef) -> String {
    let of_pod = || Some(cluster.pods.get(subject)?.node.as_ref()?.value.clone());
    if subject.kind == Kind::Node { subject.name.clone() } else { of_pod().unwrap_or_else(|| "NODE".to_owned()) }
}

fn space(subject: &ObjectRef) -> String {
    subject.namespace.as_ref().map_or_else(String::new, |it| format!(" -n {}", quote_word(it)))
}

/// The purpose of a command, if the entry does not give one.
fn purpose(command: &str) -> Phrase {
    let has = |part: &str| command.contains(part);
    let named = command.split_once(" get ").is_some_and(|(_, rest)| {
        rest.split(' ').nth(1).is_some_and(|word| !word.starts_with(['-', '|']))
            || rest.split(' ').next().is_some_and(|it| it.contains('/'))
    });
    if has(" logs ") && has("--previous") {
        phrase!("the last lines before it exited", "它退出前的最后几行日志")
    } else if has(" logs ") {
        phrase!("its log", "它的日志")
    } else if has(" describe ") {
        phrase!("its state and events", "它的状态和事件")
    } else if has(" get events") {
        phrase!("other events there", "那里的其他事件")
    } else if has(" -o yaml") || has(" -o json") {
        phrase!("its full definition and status", "它的完整定义和状态")
    } else if has(" get ") && named {
        phrase!("whether it exists and its state", "它是否存在，以及它的状态")
    } else if has(" get ") {
        phrase!("what is there, and its state", "现有对象及其状态")
    } else {
        phrase!("more details", "更多信息")
    }
}

/// Whether an id belongs to an entry of the catalogue.
pub fn is_meaning(rule: &str) -> bool {
    entry(rule).is_some()
}

/// Title, reason and fix of a catalogue entry.
pub fn texts(id: &str) -> Option<[Phrase; 3]> {
    let entry = entry(id).filter(|it| !it.en.title.is_empty())?;
    let text = |part: fn(&EntryText) -> &'static str| entry.phrase(part, &|_| Some("…".to_owned()));
    Some([text(|it| it.title), text(|it| it.why), text(|it| it.fix)])
}
