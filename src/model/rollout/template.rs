//! The differences between two pod templates.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::span::Seen;
use crate::model::cluster::Other;
use crate::redact::{self, MASK};

/// A longer value does not fit into a sentence.
const MAX_VALUE_LEN: usize = 160;
/// The lists whose items have unique names.
const NAMED_LISTS: [&str; 2] = ["env", "volumes"];
/// Fields whose keys a driver chooses.
const FREE_MAPS: [&str; 2] = ["volumeAttributes", "options"];
/// Fields that hold neither a name, nor a quantity, nor a word of the API.
const CHOSEN_VALUES: [&str; 6] = ["args", "command", "httpHeaders", "labels", "path", "subPath"];

pub(crate) struct Difference<'a> {
    /// Such as `image`, `env.DB_HOST`, `args.--port` or `resources.limits.memory`.
    pub field: String,
    /// Empty for a field of the pod.
    pub container: &'a str,
    pub before: Vec<Seen<&'a str>>,
    pub after: Vec<Seen<&'a str>>,
    /// Whether the values are scripts, annotations or arguments without a name. Masking cannot recognise a secret in those.
    pub is_free_text: bool,
}

impl<'a> Difference<'a> {
    /// The values before and after, if they can be shown. One of them is `None` if the field was added or removed.
    pub(crate) fn values(&self) -> Option<[Option<&'a str>; 2]> {
        let sides = [&self.before, &self.after];
        (!self.is_free_text && self.private_values().next().is_none() && sides.iter().map(|values| values.len()).max() == Some(1))
            .then(|| sides.map(|values| values.first().map(|seen| seen.value)))
    }

    /// The values that the user chooses freely, and that a variable would not keep readable.
    pub(crate) fn private_values(&self) -> impl Iterator<Item = &'a str> {
        let is_chosen = self.field.split('.').any(|key| CHOSEN_VALUES.contains(&key));
        let variable = format!("env.{}", self.field.rsplit('.').next().unwrap_or_default().trim_start_matches('-'));
        let is_private = move |value: &&str| {
            value.contains(MASK) && *value != MASK || !is_plain_path(value) && redact::changed(&variable, value).is_some()
        };
        self.before.iter().chain(&self.after).filter(move |_| is_chosen).map(|seen| seen.value).filter(is_private)
    }

    /// Whether it is the annotation that `kubectl rollout restart` sets.
    pub(crate) fn is_restart(&self) -> bool {
        self.field == "annotations.kubectl.kubernetes.io/restartedAt"
    }

    /// Whether it is an annotation that restarts the pods when their configuration changes.
    pub(crate) fn is_checksum(&self) -> bool {
        self.field.strip_prefix("annotations.").is_some_and(|key| key.contains("checksum") || key.contains("hash"))
    }

    /// The first key of the field, or the name of the variable.
    pub(crate) fn setting(&self) -> String {
        self.field.split('.').take(if self.field.starts_with("env.") { 2 } else { 1 }).collect::<Vec<_>>().join(".")
    }
}

/// The values of a template, by container and field.
type Settings<'a> = BTreeMap<(&'a str, String), Vec<Seen<&'a str>>>;

/// Empty if either object has no template.
pub(crate) fn differences<'a>(old: &'a Other, new: &'a Other) -> Vec<Difference<'a>> {
    let (old, new) = (settings(old), settings(new));
    if old.is_empty() || new.is_empty() {
        return Vec::new();
    }
    let keys: BTreeSet<_> = old.keys().chain(new.keys()).collect();
    let mut found = Vec::new();
    for key @ (container, field) in keys {
        let [before, after] = [&old, &new].map(|settings| settings.get(key).map_or(&[][..], Vec::as_slice));
        if before.iter().map(|seen| seen.value).eq(after.iter().map(|seen| seen.value)) {
            continue;
        }
        let is_long = before.iter().chain(after).any(|seen| seen.value.len() > MAX_VALUE_LEN || seen.value.contains(['\n', '`']));
        let is_free_text =
            is_long || is_words(field) || field.starts_with("annotations.") || field.split('.').any(|key| FREE_MAPS.contains(&key));
        found.push(Difference {
            field: field.clone(),
            container,
            before: without(before, after),
            after: without(after, before),
            is_free_text,
        });
    }
    found
}

fn without<'a>(values: &[Seen<&'a str>], others: &[Seen<&'a str>]) -> Vec<Seen<&'a str>> {
    values.iter().filter(|seen| others.iter().all(|other| other.value != seen.value)).cloned().collect()
}

fn is_words(field: &str) -> bool {
    matches!(field.rsplit('.').next(), Some("command" | "args"))
}

fn settings(object: &Other) -> Settings<'_> {
    let root = if object.at("revision").is_some() { "data.spec.template" } else { "spec.template" };
    let mut settings = Settings::new();
    for (path, seen) in object.below(root) {
        let steps: Vec<&str> = path.split('.').collect();
        let sibling =
            |depth: usize, key: &str| object.text_at(&format!("{root}.{}.{key}", steps.get(..depth).unwrap_or_default().join(".")));
        let (container, from) = match steps.as_slice() {
            ["metadata", "labels", "pod-template-hash"] | [_] => continue,
            ["spec", "containers" | "initContainers", _, key, ..] if *key != "name" => (sibling(3, "name"), 3),
            _ => ("", 1),
        };
        let mut field = match steps.get(from..).unwrap_or_default() {
            [list, _, "name"] if NAMED_LISTS.contains(list) => continue,
            [list, _, rest @ ..] if NAMED_LISTS.contains(list) => joined(&[&[*list, sibling(from + 2, "name")], rest].concat()),
            keys => joined(keys),
        };
        let mut value = seen.value.as_str();
        if is_words(&field)
            && let Some(place) = steps.last().and_then(|step| step.parse::<i64>().ok())
        {
            let word = |offset: i64| sibling(steps.len() - 1, &(place + offset).to_string());
            if let Some((flag, own)) = named_argument(word(-1), value) {
                (field, value) = (format!("{field}.{flag}"), own);
            } else if is_flag(value) && named_argument(value, word(1)).is_some_and(|(flag, _)| flag == value) {
                continue;
            }
        }
        settings.entry((container, field)).or_default().push(Seen::new(value, seen.span));
    }
    settings
}

/// Without the places in lists, so that an inserted item does not change those after it.
fn joined(keys: &[&str]) -> String {
    keys.iter().copied().filter(|key| *key != "value" && key.parse::<usize>().is_err()).collect::<Vec<_>>().join(".")
}

/// The flag and the value of `--port=80`, or of `80` after `--port`.
fn named_argument<'a>(previous: &'a str, word: &'a str) -> Option<(&'a str, &'a str)> {
    let (flag, value) = if word.starts_with('-') { word.split_once('=')? } else { (previous, word) };
    // One letter does not tell masking what the value is: `-p` can be a port or a password.
    let is_safe = flag.starts_with("--") || value.parse::<u16>().is_ok() || is_plain_path(value);
    (is_flag(flag) && is_safe && !value.is_empty() && !value.contains(char::is_whitespace)).then_some((flag, value))
}

fn is_plain_path(value: &str) -> bool {
    value.starts_with('/') && value.chars().all(|c| c.is_ascii_lowercase() || "/-_.".contains(c))
}

fn is_flag(word: &str) -> bool {
    word.strip_prefix("--")
        .or_else(|| word.strip_prefix('-').filter(|letter| letter.len() == 1))
        .is_some_and(|name| !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)))
}
