//! Who last wrote an object or a field, and when, according to its `managedFields`.

use porthole_base::order::Map;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Stamp;

use crate::cluster::Other;

pub(super) const MANAGED_FIELDS: &str = "metadata.managedFields";
/// Controllers and webhooks complete a new object within this time.
const CREATION_SECS: i64 = 5;

/// The last write of one manager.
#[derive(Clone, Copy)]
pub struct Write<'a> {
    pub manager: &'a Seen<String>,
    /// It belongs to the manager, not to each of its fields. `kubectl scale` records none.
    pub time: Option<Stamp>,
    fields: &'a Seen<String>,
}

impl Write<'_> {
    /// The line on which `managedFields` begins.
    pub fn list_line(&self) -> Span {
        self.fields.span
    }
}

pub fn writes(fields: &Map<String, Seen<String>>) -> impl Iterator<Item = Write<'_>> {
    let place = |key: &String| if key.starts_with(MANAGED_FIELDS) { std::cmp::Ordering::Equal } else { key.as_str().cmp(MANAGED_FIELDS) };
    fields.part(&place).filter_map(move |(path, manager)| {
        let entry = path.strip_suffix(".manager")?;
        let time = fields.get(format!("{entry}.time").as_str()).and_then(|time| Stamp::parse(&time.value));
        Some(Write { manager, time, fields: fields.get(format!("{entry}.fields").as_str())? })
    })
}

/// The newest write of those that own a field such as `spec.replicas`.
pub fn writer_of<'a>(fields: &'a Map<String, Seen<String>>, field: &str) -> Option<Write<'a>> {
    writes(fields).filter(|write| write.fields.value.split(' ').any(|owned| owned == field)).max_by_key(|write| write.time)
}

impl Other {
    /// The newest write after its creation, with its time.
    pub fn last_edit(&self) -> Option<(Write<'_>, Stamp)> {
        let created = Stamp::parse(self.text_at("metadata.creationTimestamp"))?;
        let dated = writes(&self.fields).filter_map(|write| Some((write, write.time?)));
        dated.filter(|(_, time)| time.0 - created.0 > CREATION_SECS).max_by_key(|(_, time)| *time)
    }
}
