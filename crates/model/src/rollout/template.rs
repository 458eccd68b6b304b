//! The differences between two pod templates, in any forms.

use std::collections::BTreeSet;

use porthole_base::span::{Seen, Span};
use porthole_base::strings::LEFT_OUT;
use porthole_redact as redact;
use porthole_redact::MASK;

use crate::quantity::milli;
use crate::rollout::settings::{Setting, is_words, settings};
use crate::spec::{Fingerprint, Form, Node, Spec, is_placeholder};

/// A longer value does not fit into a sentence.
const MAX_VALUE_LEN: usize = 160;
/// Fields whose keys a driver chooses.
const FREE_MAPS: [&str; 2] = ["volumeAttributes", "options"];
/// Fields that hold neither a name, nor a quantity, nor a word of the API.
const CHOSEN_VALUES: [&str; 6] = ["args", "command", "httpHeaders", "labels", "path", "subPath"];

/// What a pod, a workload or a revision declares for its pods.
#[derive(Clone, Copy)]
pub struct Template<'a> {
    pub(crate) holder: &'a Spec,
    pub(super) root: &'a Node,
}

impl<'a> Template<'a> {
    pub fn of(holder: &'a Spec) -> Option<Self> {
        let root = holder.stored_template.as_ref().or_else(|| holder.pod_template())?;
        root.at("spec.containers").map(|_| Self { holder, root })
    }

    pub fn values(self) -> impl Iterator<Item = &'a str> {
        settings(self).into_values().flatten().map(|setting| setting.text.value)
    }

    pub(crate) fn has_container(self, name: &str) -> bool {
        self.root.select("spec.initContainers|containers.*.name").iter().any(|own| own.text() == Some(name))
    }

    pub(crate) fn has_limit(self, resource: &str) -> bool {
        self.root.select("spec.initContainers|containers.*.resources.limits.*").iter().any(|limit| limit.key == resource)
    }

    fn is_partial(self) -> bool {
        if self.holder.stored_template.is_some() { self.holder.is_cut } else { self.holder.is_partial }
    }
}

pub struct Difference<'a> {
    /// Such as `image`, `env.DB_HOST`, `args.--port` or `resources.limits.memory`.
    pub field: String,
    /// Empty for a field of the pod.
    pub container: &'a str,
    pub before: Vec<Seen<&'a str>>,
    pub after: Vec<Seen<&'a str>>,
    /// Whether the values are scripts, annotations or arguments without a name. Masking cannot recognise a secret in those.
    pub is_free_text: bool,
    /// The masked values among those before and after.
    pub masked: Vec<(Span, Fingerprint)>,
}

impl<'a> Difference<'a> {
    /// The values before and after, if they can be shown. One of them is `None` if the field was added or removed.
    pub fn values(&self) -> Option<[Option<&'a str>; 2]> {
        let sides = [&self.before, &self.after];
        let [before, after] = sides.map(|values| values.first().map(|seen| seen.value));
        let is_single = sides.iter().map(|values| values.len()).max() == Some(1);
        (!self.is_free_text && self.private_values().next().is_none() && is_single && before != after).then_some([before, after])
    }

    /// The values that the user chooses freely, and that a variable would not keep readable.
    pub fn private_values(&self) -> impl Iterator<Item = &'a str> {
        let is_chosen = self.field.split('.').any(|key| CHOSEN_VALUES.contains(&key));
        let variable = format!("env.{}", self.field.rsplit('.').next().unwrap_or_default().trim_start_matches('-'));
        let is_private = move |value: &&str| {
            value.contains(MASK) && *value != MASK || !is_plain_path(value) && redact::changed(&variable, value).is_some()
        };
        self.before.iter().chain(&self.after).filter(move |_| is_chosen).map(|seen| seen.value).filter(is_private)
    }

    /// Whether it is the annotation that `kubectl rollout restart` sets.
    pub fn is_restart(&self) -> bool {
        self.field == "annotations.kubectl.kubernetes.io/restartedAt"
    }

    /// Whether it is an annotation that restarts the pods when their configuration changes.
    pub fn is_checksum(&self) -> bool {
        self.field.strip_prefix("annotations.").is_some_and(|key| key.contains("checksum") || key.contains("hash"))
    }

    /// The first key of the field, or the name of the variable.
    pub fn setting(&self) -> String {
        self.field.split('.').take(if self.field.starts_with("env.") { 2 } else { 1 }).collect::<Vec<_>>().join(".")
    }
}

/// Leaves out what one of the two forms cannot show.
pub fn differences<'a>(old: Template<'a>, new: Template<'a>) -> Vec<Difference<'a>> {
    let is_mixed = (old.holder.form == Form::Described) != (new.holder.form == Form::Described);
    let (old_settings, new_settings) = (settings(old), settings(new));
    let keys: BTreeSet<_> = old_settings.keys().chain(new_settings.keys()).collect();
    let mut found = Vec::new();
    for key @ (container, field) in keys {
        let [before, after] = [&old_settings, &new_settings].map(|settings| settings.get(key).map_or(&[][..], Vec::as_slice));
        let texts = || before.iter().chain(after).map(|setting| setting.text.value);
        let is_unknown = before.is_empty() && old.is_partial()
            || after.is_empty() && new.is_partial()
            || is_mixed && (!is_described_verbatim(field) || texts().any(|text| text.contains('\n')))
            || texts().any(|text| text == LEFT_OUT)
            || old.holder.form == Form::Manifest && texts().any(|text| is_placeholder(text) && !text.contains(MASK));
        if is_unknown || before.len() == after.len() && before.iter().zip(after).all(|(one, other)| are_equal(field, one, other)) {
            continue;
        }
        let is_long = texts().any(|text| text.len() > MAX_VALUE_LEN || text.contains(['\n', '`']));
        let is_free_text =
            is_long || is_words(field) || field.starts_with("annotations.") || field.split('.').any(|key| FREE_MAPS.contains(&key));
        let (before, after) = (without(field, before, after), without(field, after, before));
        let masked = before.iter().chain(&after).filter_map(|setting| Some((setting.text.span, setting.fingerprint?))).collect();
        let [before, after] = [before, after].map(|side| side.into_iter().map(|setting| setting.text.clone()).collect());
        found.push(Difference { field: field.clone(), container, before, after, is_free_text, masked });
    }
    found
}

/// Whether `describe` prints a field as it is declared.
fn is_described_verbatim(field: &str) -> bool {
    match field.split('.').next() {
        Some("env") => !field.contains(".valueFrom."),
        Some("image" | "command" | "args" | "resources") => true,
        _ => false,
    }
}

/// Two masks are equal unless both values are known. The API server rewrites quantities: `0.5` becomes `500m`.
fn are_equal(field: &str, one: &Setting<'_>, other: &Setting<'_>) -> bool {
    if one.text.value == other.text.value {
        return one.fingerprint.zip(other.fingerprint).is_none_or(|(one, other)| one == other);
    }
    field.starts_with("resources.") && milli(one.text.value).is_some_and(|amount| milli(other.text.value) == Some(amount))
}

fn without<'s, 'a>(field: &str, values: &'s [Setting<'a>], others: &[Setting<'a>]) -> Vec<&'s Setting<'a>> {
    values.iter().filter(|value| !others.iter().any(|other| are_equal(field, value, other))).collect()
}

pub(super) fn is_plain_path(value: &str) -> bool {
    value.starts_with('/') && value.chars().all(|c| c.is_ascii_lowercase() || "/-_.".contains(c))
}
