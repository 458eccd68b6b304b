//! Blocks of lines whose values are masked whatever their keys are.

use crate::hit::{Finds, Secret};
use crate::keys::{Collection, entry, is_harmless_value, is_system_file, variable};
use crate::line::{Pair, is_block_header, is_yaml_reference, leading_pair, whole};
use crate::masker::Masker;
use crate::{config, endpoints, inline};

/// The fields of a variable that refer to a value elsewhere.
const SOURCES: [&str; 5] = ["valueFrom", "secretKeyRef", "configMapKeyRef", "fieldRef", "resourceFieldRef"];

/// The kind of block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Area {
    /// `data:`, `stringData:`, `binaryData:`.
    Data,
    /// `env:`, a list or a map.
    Env,
    /// A map called `secrets`.
    Secrets,
    /// `Environment:` of describe.
    Environment,
    /// Below `Data` and `====` in `describe` output; `true` if the current file stays readable.
    Described(bool),
    /// What `env` prints.
    Printed,
}

impl Masker {
    /// Scans a line inside such a block.
    pub(super) fn within(&mut self, area: Area, column: usize, content: &str, finds: &mut Finds<'_>) {
        if area == Area::Env && content.starts_with('-') {
            // A new item must not inherit the name of the previous one.
            self.name.clear();
            if is_flow_variable(content) {
                inline::find_in_variable(content, finds);
                return self.scan_unstructured(content, finds);
            }
        }
        let found = if area == Area::Printed {
            content.split_once('=').map(|(key, _)| Pair { key, at: 0, value: key.len() + 1 })
        } else {
            leading_pair(content)
        };
        let Some(Pair { key, at, value }) = found else {
            // A continuation line or a comment. A comment keeps its `#`, so that the YAML stays valid.
            let kind = if area == Area::Data { Secret::Data } else { Secret::Env };
            if !is_harmless_value(content) && !is_yaml_reference(content) {
                finds.push(usize::from(content.starts_with('#')), content.len(), kind);
            }
            return;
        };
        let (from, to) = whole(content, value);
        let text = content.get(from..to).unwrap_or_default();
        let is_plain = area == Area::Env && from == value;
        let (text, comment) = text.split_once(" #").filter(|_| is_plain).map_or((text, ""), |(text, comment)| (text.trim_end(), comment));
        let kind = match (area, key) {
            (Area::Data, "spec") if text.is_empty() => {
                // The data of a ControllerRevision is the template of a pod.
                self.area = None;
                return;
            }
            (Area::Data, _) if is_system_file(key) && (text.starts_with(['|', '>']) || text.contains("\\n")) => None,
            (Area::Data, _) => (!is_harmless_value(text)).then_some(Secret::Data),
            (Area::Secrets, _) => entry(Collection::Secrets, key, text),
            (Area::Env, "name" | "Name") => {
                text.clone_into(&mut self.name);
                return;
            }
            (Area::Env, "value" | "Value") => variable(&self.name, text),
            (Area::Env, "key" | "Key" | "apiVersion" | "fieldPath" | "optional" | "resource" | "divisor" | "containerName") => return,
            (Area::Env, _) if SOURCES.contains(&key) && text.starts_with('{') => None,
            _ => variable(key, text),
        };
        if is_block_header(text) {
            self.block = Some((column + at, kind.or_else(|| (!is_system_file(key)).then_some(Secret::Data))));
        } else if area == Area::Data && self.is_config && kind.is_some() {
            config::push(key, text, from, finds);
        } else if let Some(kind) = kind {
            let name = match (area, key) {
                (Area::Env, "value" | "Value") => self.name.as_str(),
                (Area::Env | Area::Environment, _) => key,
                _ => "",
            };
            endpoints::push(name, text, from, kind, finds);
        } else if !text.is_empty() {
            self.scan_unstructured(content, finds);
        }
        // A comment may quote an earlier value.
        finds.push(to - comment.len(), to, kind.unwrap_or(Secret::Env));
    }

    /// Scans a line below `Data` in `describe` output: a name, its underline or the value.
    pub(super) fn described(&mut self, content: &str, shown: bool, finds: &mut Finds<'_>) {
        let name = content.strip_suffix(':').filter(|it| !it.contains([' ', '"', '\'']));
        let ends =
            content == "Events:" || content.starts_with("Events:  ") || content.contains("$ kubectl ") || content.contains("]# kubectl ");
        if ends || matches!(content, "Data" | "BinaryData") {
            self.area = None;
            self.heading = !ends;
        } else if let Some(name) = name {
            self.area = Some((0, Area::Described(is_system_file(name))));
        } else if shown {
            self.scan_unstructured(content, finds);
        } else if !content.bytes().all(|it| matches!(it, b'-' | b'=')) {
            let from = leading_pair(content)
                .filter(|it| content.get(it.key.len() + 1..it.value).is_some_and(|gap| gap.len() > 1))
                .map_or(0, |it| it.value);
            if content.get(from..).is_some_and(|it| !is_harmless_value(it)) {
                finds.push(from, content.len(), Secret::Data);
            }
        }
    }
}

/// Whether a line is one whole variable in flow style.
fn is_flow_variable(content: &str) -> bool {
    let fields = content.strip_prefix("- {").map(str::trim_start);
    fields.is_some_and(|it| it.starts_with("name: ") && it.ends_with('}') && it.matches('{').count() == it.matches('}').count() - 1)
}
