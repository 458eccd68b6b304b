//! A pod template → its values, by container and field. Places in lists are left out, so that an inserted item does not change the rest.

use std::collections::BTreeMap;

use porthole_base::span::Seen;

use crate::rollout::template::{Template, is_plain_path};
use crate::spec::{Content, Fingerprint, Node};

/// The lists whose items are identified by their names.
const NAMED_LISTS: [&str; 2] = ["env", "volumes"];
/// The beginnings of the volume that admission adds for the service account's token.
const TOKEN_VOLUMES: [&str; 2] = ["kube-api-access-", "default-token-"];

pub(super) struct Setting<'a> {
    pub text: Seen<&'a str>,
    pub fingerprint: Option<Fingerprint>,
}

/// The container is empty for a field of the pod.
pub(super) type Settings<'a> = BTreeMap<(&'a str, String), Vec<Setting<'a>>>;

pub(super) fn settings(template: Template<'_>) -> Settings<'_> {
    let mut reader = Reader { template, container: "", settings: Settings::new() };
    for field in template.root.select("metadata.labels|annotations").into_iter().chain(template.root.select("spec.*")) {
        if !matches!(field.key.as_str(), "containers" | "initContainers") {
            reader.read(field, &field.key);
            continue;
        }
        for container in field.children() {
            let Some(name) = container.get("name") else { continue };
            reader.read(name, &format!("{}.name", field.key));
            reader.container = name.text().unwrap_or_default();
            for own in container.children().iter().filter(|own| own.key != "name") {
                reader.read(own, &own.key);
            }
            reader.container = "";
        }
    }
    reader.settings.remove(&("", "labels.pod-template-hash".to_owned()));
    reader.settings
}

pub(super) fn is_words(field: &str) -> bool {
    matches!(field.rsplit('.').next(), Some("command" | "args"))
}

struct Reader<'a> {
    template: Template<'a>,
    container: &'a str,
    settings: Settings<'a>,
}

impl<'a> Reader<'a> {
    fn read(&mut self, node: &'a Node, field: &str) {
        match &node.content {
            Content::Null => {}
            Content::Text(text) | Content::Plain(text) => self.add(field.to_owned(), text, node),
            Content::Map(entries) => entries.iter().for_each(|entry| self.read_entry(entry, field)),
            Content::List(words) if is_words(field) => self.read_words(words, field),
            Content::List(items) if NAMED_LISTS.contains(&field) => {
                // Of two variables with one name, the last counts.
                let by_name: BTreeMap<&str, &Node> = items.iter().filter_map(|item| Some((item.text_at("name")?, item))).collect();
                for (name, item) in by_name.into_iter().filter(|(_, item)| !is_token(item)) {
                    for entry in item.children().iter().filter(|entry| entry.key != "name") {
                        self.read_entry(entry, &format!("{field}.{name}"));
                    }
                }
            }
            Content::List(items) => items.iter().filter(|item| !is_token(item)).for_each(|item| self.read(item, field)),
        }
    }

    fn read_entry(&mut self, entry: &'a Node, parent: &str) {
        if entry.key == "value" { self.read(entry, parent) } else { self.read(entry, &format!("{parent}.{}", entry.key)) }
    }

    fn read_words(&mut self, words: &'a [Node], field: &str) {
        let word = |at: Option<usize>| at.and_then(|at| words.get(at)?.text()).unwrap_or_default();
        for (at, node) in words.iter().enumerate() {
            let Some(text) = node.text() else { continue };
            if let Some((flag, value)) = named_argument(word(at.checked_sub(1)), text) {
                self.add(format!("{field}.{flag}"), value, node);
            } else if !is_flag(text) || named_argument(text, word(Some(at + 1))).is_none_or(|(flag, _)| flag != text) {
                self.add(field.to_owned(), text, node);
            }
        }
    }

    fn add(&mut self, field: String, value: &'a str, node: &Node) {
        let setting = Setting { text: Seen::new(value, node.span), fingerprint: self.template.holder.fingerprint(node) };
        self.settings.entry((self.container, field)).or_default().push(setting);
    }
}

fn is_token(item: &Node) -> bool {
    item.text_at("name").is_some_and(|name| TOKEN_VOLUMES.iter().any(|start| name.starts_with(start)))
}

/// The flag and the value of `--port=80`, or of `80` after `--port`.
fn named_argument<'a>(previous: &'a str, word: &'a str) -> Option<(&'a str, &'a str)> {
    let (flag, value) = if word.starts_with('-') { word.split_once('=')? } else { (previous, word) };
    // One letter does not tell masking what the value is: `-p` can be a port or a password.
    let is_safe = flag.starts_with("--") || value.parse::<u16>().is_ok() || is_plain_path(value);
    (is_flag(flag) && is_safe && !value.is_empty() && !value.contains(char::is_whitespace)).then_some((flag, value))
}

fn is_flag(word: &str) -> bool {
    word.strip_prefix("--")
        .or_else(|| word.strip_prefix('-').filter(|letter| letter.len() == 1))
        .is_some_and(|name| !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)))
}
