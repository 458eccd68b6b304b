//! Decides whether a word or a field is a fact, by the table in `facts.txt` and the names in a report.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use porthole_base::strings::{MASK, WITHHELD};
use porthole_diagnose::facts::api_fields::{Shape, every_field};
use porthole_model::cluster::Cluster;
use porthole_model::spec::Node;
use porthole_redact::personal::private_values;
use porthole_session::report::Report;

static TABLE: LazyLock<Table> = LazyLock::new(|| Table::parse(include_str!("facts.txt")));

/// A longer number may identify someone.
const MAX_DIGITS: usize = 5;
/// The longest name that Kubernetes accepts.
const MAX_NAME_LEN: usize = 253;
/// The letters that a number may have: `128Mi`, `5d3h`, `x12`, `v1beta1`, `22T09`.
const UNITS: &str = "ms us ns s m h d y Ki Mi Gi Ti k K M G T Z x xx v alpha beta a";
/// The options of kubectl whose value is a name.
const NAMING_OPTIONS: [&str; 6] = ["namespace", "context", "cluster", "container", "selector", "field-selector"];

/// What a field may hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FieldType {
    /// One word, or a list of words.
    Words,
    /// Numbers, times, words of the vocabulary, or further fields.
    Fixed,
    /// A map whose keys the user chooses.
    Free,
}

#[derive(Default)]
struct Table {
    fields: BTreeMap<String, FieldType>,
    labels: Vec<&'static str>,
    annotations: Vec<&'static str>,
    vocabulary: BTreeSet<&'static str>,
}

impl Table {
    fn parse(text: &'static str) -> Self {
        let mut table = Self::default();
        for (name, of) in every_field() {
            let is_free = matches!(of.shape(), Shape::Map(_) | Shape::Any);
            let known = table.fields.entry(name.to_ascii_lowercase()).or_insert(FieldType::Free);
            if !is_free {
                *known = FieldType::Fixed;
            }
        }
        let mut section = "";
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            let words = line.split_ascii_whitespace();
            match section {
                _ if line.starts_with('[') => section = line,
                "[words of fields]" => table.fields.extend(words.map(|name| (name.to_owned(), FieldType::Words))),
                "[fields]" => table.fields.extend(words.map(|name| (name.to_owned(), FieldType::Fixed))),
                "[labels]" => table.labels.extend(words),
                "[annotations]" => table.annotations.extend(words),
                _ => table.vocabulary.extend(words),
            }
        }
        table
    }
}

/// The type of a field or a column; `None` if the table lacks it.
pub(super) fn field_type(name: &str) -> Option<FieldType> {
    TABLE.fields.get(&plain_key(name)).copied()
}

/// `restartcount` for `Restart Count` and for `restartCount`.
pub(super) fn plain_key(name: &str) -> String {
    name.chars().filter(|c| !" -_()%".contains(*c)).map(|c| c.to_ascii_lowercase()).collect()
}

/// Whether a value has the shape of a name, an image or an address, or is a list of those.
pub(super) fn is_word(value: &str) -> bool {
    let is_one = |word: &str| word.len() <= MAX_NAME_LEN && word.bytes().all(|c| c.is_ascii_alphanumeric() || b"._-/:@=*+<>".contains(&c));
    value.trim_matches(['[', ']']).split(',').all(|word| is_one(word.trim().trim_matches(['"', '\''])))
}

pub(super) fn is_annotation(key: &str) -> bool {
    TABLE.annotations.contains(&key)
}

/// The facts of one report.
#[derive(Default)]
pub(super) struct Facts<'a> {
    names: BTreeSet<&'a str>,
    /// The parts of the names, in lower case.
    words: BTreeSet<String>,
    selector_keys: BTreeSet<&'a str>,
}

impl<'a> Facts<'a> {
    pub(super) fn of(report: &'a Report) -> Self {
        let mut facts = Self::default();
        for cluster in report.states() {
            facts.learn_objects(cluster);
            facts.learn_commands(cluster);
        }
        let parts: BTreeSet<&str> = facts.names.iter().flat_map(|name| runs(name)).collect();
        facts.words = parts.into_iter().map(str::to_ascii_lowercase).collect();
        facts
    }

    fn learn_objects(&mut self, cluster: &'a Cluster) {
        self.names.extend(cluster.names().chain(cluster.graph.external_hosts()).chain(cluster.name.as_deref()));
        self.names.extend(cluster.graph.references().iter().map(|link| link.wanted.name.as_str()));
        self.names.extend(cluster.endpoints.iter().map(|endpoint| endpoint.value.host.as_str()));
        for pod in cluster.pods.values() {
            self.names.extend(pod.status.iter().chain(&pod.node).chain(&pod.ip).map(|seen| seen.value.as_str()));
            for container in &pod.containers {
                self.names.insert(&container.name);
                self.names.extend(container.image.iter().map(|image| image.value.as_str()));
            }
        }
        for node in cluster.nodes.values() {
            let seen = [&node.status, &node.version, &node.os_image, &node.kernel, &node.runtime];
            self.names.extend(seen.into_iter().flatten().map(|seen| seen.value.as_str()));
        }
        for event in &cluster.events {
            self.names.extend(event.object.iter().map(|id| id.name.as_str()).chain([event.reason.as_str(), event.kind.as_str()]));
        }
        self.names.extend(cluster.observations.traffic.iter().flat_map(|log| log.flows.values()).map(|flow| flow.backend.as_str()));
        for spec in cluster.graph.specs() {
            self.learn_selectors(&spec.root, false);
        }
    }

    fn learn_selectors(&mut self, field: &'a Node, is_in_selector: bool) {
        match field.text() {
            Some(key) if is_in_selector && field.key == "key" => drop(self.selector_keys.insert(key)),
            Some(_) if is_in_selector => drop(self.selector_keys.insert(&field.key)),
            _ => {
                let is_selector = is_in_selector || is_selector_key(&field.key);
                field.children().iter().for_each(|inner| self.learn_selectors(inner, is_selector));
            }
        }
    }

    /// kubectl's operands are kinds and names, unless it changes something or runs a program.
    fn learn_commands(&mut self, cluster: &'a Cluster) {
        self.names.extend(cluster.access.iter().filter(|(flag, _)| flag != "--kubeconfig").map(|(_, name)| name.as_str()));
        for origin in &cluster.provenance.origins {
            self.names.extend(origin.host.as_deref());
            let typed = &origin.typed;
            if typed.is_kubectl() {
                self.names.extend(NAMING_OPTIONS.iter().filter_map(|option| typed.option(option)));
                self.names.extend(typed.operands.iter().filter(|word| typed.is_read() && is_word(word)).map(String::as_str));
            }
        }
    }

    pub(super) fn is_name(&self, word: &str) -> bool {
        self.names.contains(word)
    }

    pub(super) fn is_label(&self, key: &str) -> bool {
        let is_listed = |listed: &&str| *listed == key || (listed.ends_with('/') && key.starts_with(listed));
        self.selector_keys.contains(key) || TABLE.labels.iter().any(is_listed)
    }

    /// Whether a text has only words of the vocabulary, names, times and short numbers.
    pub(super) fn has_known_words(&self, text: &str) -> bool {
        let is_known = |word: &str| {
            let is_fraction = || text.get(..word.as_ptr().addr() - text.as_ptr().addr()).is_some_and(ends_with_seconds);
            if is_number(word, MAX_DIGITS) || (is_number(word, usize::MAX) && is_fraction()) {
                return true;
            }
            let word = word.to_ascii_lowercase();
            TABLE.vocabulary.contains(word.as_str()) || self.words.contains(&word) || TABLE.fields.contains_key(&word)
        };
        runs(text).all(is_known)
    }

    /// The same for a sentence, in which short numbers can add up to a long one.
    pub(super) fn is_known_sentence(&self, text: &str) -> bool {
        let is_of_name = |value: &str| runs(value).all(|word| self.words.contains(&word.to_ascii_lowercase()));
        self.has_known_words(text) && private_values(text).into_iter().all(|range| text.get(range).is_some_and(is_of_name))
    }

    /// Whether the value of a setting is empty, a mask, or no more than the address of a known host.
    pub(super) fn is_bare_setting(&self, value: &str) -> bool {
        if matches!(value, "" | "\"\"" | "''" | "{}" | "[]" | "<none>") || is_mask(value) {
            return true;
        }
        let (scheme, address) = value.split_once("://").unwrap_or(("", value));
        let address = address.trim_end_matches('/').trim_start_matches(MASK).trim_start_matches('@');
        let (host, port) = address.split_once(':').unwrap_or((address, "0"));
        let is_ip = host.parse::<core::net::Ipv4Addr>().is_ok();
        let is_service = host.split('.').next().is_some_and(|name| self.is_name(name)) && self.has_known_words(host);
        let is_scheme = scheme.len() <= "postgresql".len() && scheme.bytes().all(|c| c.is_ascii_lowercase());
        is_scheme && port.parse::<u16>().is_ok() && (is_ip || is_service || self.is_name(host) || matches!(host, "" | "localhost"))
    }
}

pub(super) fn is_selector_key(key: &str) -> bool {
    let key = key.as_bytes();
    let ends_with = |end: &str| {
        key.len().checked_sub(end.len()).and_then(|at| key.get(at..)).is_some_and(|own| own.eq_ignore_ascii_case(end.as_bytes()))
    };
    ["selector", "selectors", "matchlabels", "matchexpressions"].into_iter().any(ends_with)
}

pub(super) fn is_mask(value: &str) -> bool {
    value.trim_end_matches(|c: char| c.is_ascii_digit()) == MASK
        || value.strip_suffix(WITHHELD).is_some_and(|side| matches!(side, "old " | "new "))
}

/// Digits with units, of which no run is longer than `max_digits`.
pub(super) fn is_number(word: &str, max_digits: usize) -> bool {
    let is_digit = |c: char| c.is_ascii_digit();
    let is_unit = |letters: &str| letters.is_empty() || UNITS.split(' ').any(|unit| unit == letters);
    word.contains(is_digit) && word.split(is_digit).all(is_unit) && word.split(|c| !is_digit(c)).all(|digits| digits.len() <= max_digits)
}

/// `09:12:05.`
fn ends_with_seconds(text: &str) -> bool {
    matches!(text.as_bytes(), [.., b':', b'0'..=b'9', b'0'..=b'9', b'.' | b','])
}

fn runs(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}
