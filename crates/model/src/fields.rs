//! Reads the fields of objects without a type of their own by API path, whichever form was pasted.

mod outdated;
mod printed;

use porthole_base::kind::Kind;
use porthole_base::span::{Seen, Span};
use porthole_base::time::{Stamp, parse_age};

pub use self::printed::is_name_of;
pub(crate) use self::printed::printed_names;
use crate::cluster::{Cluster, Other};

/// A condition of an object.
#[derive(Clone, Copy, Debug)]
pub struct ObjectCondition<'a> {
    /// `True`, `False` or `Unknown`.
    pub status: &'a str,
    /// The reason, a single word; empty if unknown.
    pub reason: &'a str,
    /// The message; empty if unknown.
    pub message: &'a str,
    pub span: Span,
}

/// The API server keeps events for an hour. Source: kube-apiserver, `--event-ttl`.
const EVENTS_KEPT_SECS: i64 = 3_600;

/// No object takes longer than this to start.
const LONG_SECS: i64 = 600;

impl Other {
    /// The value at an API path such as `spec.suspend`: as kubectl prints it, else from YAML or JSON. Outdated values are gone.
    /// For a list or a map, that is its printed text or its first value.
    pub fn at(&self, path: &str) -> Option<&Seen<String>> {
        self.all_at(path).next()
    }

    /// The values at an API path in all forms, in the order of [`Self::at`].
    pub fn all_at<'a>(&'a self, path: &str) -> impl Iterator<Item = &'a Seen<String>> {
        let (columns, labels) = printed_names(path);
        let printed = columns.iter().chain(labels).filter_map(|name| self.fields.get(*name));
        printed.chain(self.fields.get(path)).chain(self.below(path).map(|(_, seen)| seen))
    }

    /// Like [`Self::at`], but skips empty values and kubectl's words for them.
    pub fn known_at(&self, path: &str) -> Option<&Seen<String>> {
        self.all_at(path).find(|it| is_known(it))
    }

    /// The text at an API path; empty if unknown.
    pub fn text_at(&self, path: &str) -> &str {
        self.at(path).map_or("", |it| it.value.as_str())
    }

    /// The number at the start of the value at an API path.
    pub fn number_at(&self, path: &str) -> Option<u64> {
        leading_number(self.at(path)?)
    }

    /// The value at an API path, only if a table shows it.
    pub fn column(&self, path: &str) -> Option<&Seen<String>> {
        self.field(printed_names(path).0)
    }

    /// The value at an API path, only if a description shows it.
    pub fn label(&self, path: &str) -> Option<&Seen<String>> {
        self.field(printed_names(path).1)
    }

    /// The value at an API path, only if a table or a description shows it.
    pub fn printed(&self, path: &str) -> Option<&Seen<String>> {
        self.column(path).or_else(|| self.label(path))
    }

    /// The lines that a description shows below the label of an API path.
    pub fn below_label(&self, path: &str) -> impl Iterator<Item = (&str, &Seen<String>)> + use<'_> {
        printed_names(path).1.iter().flat_map(|label| self.below(label))
    }

    /// The values below an API path, each with the rest of its path.
    pub fn below(&self, path: &str) -> impl Iterator<Item = (&str, &Seen<String>)> + use<'_> {
        let place = |key: &String| match key.strip_prefix(path) {
            Some(rest) => rest.bytes().next().cmp(&Some(b'.')),
            None => key.as_str().cmp(path),
        };
        let start = path.len() + 1;
        self.fields.part(&place).filter_map(move |(key, seen)| Some((key.get(start..)?, seen)))
    }

    /// The values of all fields, in any form.
    pub fn values(&self) -> impl Iterator<Item = &Seen<String>> {
        self.fields.values()
    }

    /// Whether it was pasted as YAML or JSON, in which an absent field is really absent.
    pub fn is_structured(&self) -> bool {
        self.fields.contains_key("metadata.name")
    }

    /// Whether it was pasted as YAML or JSON from an API server, and not as a manifest.
    pub fn is_live(&self) -> bool {
        self.fields.contains_key("metadata.creationTimestamp")
    }

    /// The labels in a selector or a map of labels, and their line; `None` if no form shows any.
    pub(crate) fn labels_at(&self, path: &str) -> Option<(Vec<(&str, &str)>, Span)> {
        if let Some(seen) = self.printed(path) {
            return Some((seen.value.split([',', '\n']).filter_map(|pair| pair.trim().split_once('=')).collect(), seen.span));
        }
        let pairs = self.below(path).filter(|(key, _)| !key.starts_with("matchExpressions."));
        let pairs = pairs.map(|(key, seen)| (key.strip_prefix("matchLabels.").unwrap_or(key), seen.value.as_str()));
        Some((pairs.collect(), self.below(path).next()?.1.span))
    }

    /// The status of a condition and its line, from the column that is named after it or from the condition itself.
    pub fn condition_status(&self, kind: &str) -> Option<(&str, Span)> {
        let cell = self.fields.get(&kind.to_ascii_uppercase()).map(|it| (it.value.as_str(), it.span));
        cell.or_else(|| self.condition(kind).map(|it| (it.status, it.span)))
    }

    /// A field by the name that it has in any of the forms: a column, a `describe` key, an API path.
    pub fn field(&self, names: &[&str]) -> Option<&Seen<String>> {
        names.iter().find_map(|name| self.fields.get(*name))
    }

    /// The same as text; empty if unknown.
    pub fn field_text(&self, names: &[&str]) -> &str {
        self.field(names).map_or("", |it| it.value.as_str())
    }

    /// The number at the start of a field.
    pub fn field_number(&self, names: &[&str]) -> Option<u64> {
        leading_number(self.field(names)?)
    }

    /// A condition by its type, from a description or an API object.
    pub fn condition(&self, kind: &str) -> Option<ObjectCondition<'_>> {
        if let Some(row) = self.fields.get(format!("Conditions.{kind}").as_str()) {
            let (status, reason) = row.value.split_once(' ').unwrap_or((&row.value, ""));
            let message = self.text_at(&format!("Conditions.{kind}.message"));
            return Some(ObjectCondition { status, reason, message, span: row.span });
        }
        let is_own = |at: &&str| !at.contains('.');
        let mut types = self.below("status.conditions").filter(|(_, seen)| seen.value == kind);
        let at = types.find_map(|(path, _)| path.strip_suffix(".type").filter(is_own))?;
        let field = |key: &str| self.fields.get(format!("status.conditions.{at}.{key}").as_str());
        let word = |key: &str| field(key).map_or("", |it| it.value.as_str());
        let span = field("reason").or_else(|| field("status"))?.span;
        Some(ObjectCondition { status: word("status"), reason: word("reason"), message: word("message"), span })
    }

    /// Whether its description shows no events, although its controller writes one for every action.
    fn is_quiet(&self) -> bool {
        let writes_events = matches!(
            self.id.kind,
            Kind::Deployment
                | Kind::StatefulSet
                | Kind::DaemonSet
                | Kind::ReplicaSet
                | Kind::Job
                | Kind::CronJob
                | Kind::PersistentVolumeClaim
        );
        writes_events && self.text_at("summary.events") == "<none>"
    }
}

/// Whether a value is neither empty nor one of kubectl's words for that.
pub(crate) fn is_known(seen: &Seen<String>) -> bool {
    !matches!(seen.value.as_str(), "" | "<none>" | "<unset>" | "N/A")
}

fn leading_number(seen: &Seen<String>) -> Option<u64> {
    seen.value.trim().split([' ', '/']).next()?.parse().ok()
}

impl Cluster {
    /// The minimum age of an object in seconds; `None` if the text mentions no time after its creation.
    pub fn age_of(&self, it: &Other) -> Option<i64> {
        if let Some(cell) = it.at("summary.age") {
            return parse_age(&cell.value);
        }
        let created = it.at("metadata.creationTimestamp").or_else(|| it.label("status.startTime")).and_then(|it| Stamp::parse(&it.value));
        created.and_then(|created| self.since(it, created)).max(it.is_quiet().then_some(EVENTS_KEPT_SECS))
    }

    /// Whether an object has had this many seconds to settle. A description or an API object alone does not show its age: then only
    /// a recent event shows that it is still changing. A manifest was never created.
    pub fn has_had_time(&self, it: &Other, secs: i64) -> bool {
        let is_manifest = it.is_structured() && !it.is_live();
        match self.age_of(it) {
            Some(age) => age >= secs,
            None => !is_manifest && !self.events_about(&it.id).any(|event| event.age_secs.is_some_and(|age| age < secs)),
        }
    }

    /// How many seconds ago a time in an object was, at least; `None` if unknown. The latest time in the object itself
    /// can prove that this is long ago, but never that it is not.
    pub fn since(&self, it: &Other, at: Stamp) -> Option<i64> {
        let now = self.now.as_ref()?;
        let own = it.fields.values().any(|seen| seen.span == now.span);
        Some(now.value.0 - at.0).filter(|secs| *secs >= if own { LONG_SECS } else { 0 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::object_ref::ObjectRef;

    fn object(fields: &[(&str, &str)]) -> Other {
        let fields = fields.iter().map(|(key, value)| ((*key).to_owned(), Seen::new((*value).to_owned(), Span::default())));
        Other { id: ObjectRef::cluster(), fields: fields.collect(), sightings: Vec::new() }
    }

    #[test]
    fn every_form_is_read_by_its_api_path() {
        for key in ["EXTERNAL-IP", "LoadBalancer Ingress", "status.loadBalancer.ingress.0.ip"] {
            assert_eq!(object(&[(key, "10.0.0.1")]).text_at("status.loadBalancer.ingress"), "10.0.0.1", "{key}");
        }
    }

    #[test]
    fn a_longer_key_is_not_below_a_path() {
        let it = object(&[("spec.a", ""), ("spec.b", ""), ("spec.b-c", ""), ("spec.b.0", ""), ("spec.b.1", ""), ("spec.bs.0", "")]);
        assert_eq!(it.below("spec.b").map(|(rest, _)| rest).collect::<Vec<_>>(), ["0", "1"]);
    }
}
