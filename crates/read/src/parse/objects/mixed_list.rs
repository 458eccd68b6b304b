//! A List with objects of several kinds, as `kubectl get pvc,sc -o yaml` prints it. It counts as a complete list of each kind.

use std::collections::BTreeMap;

use porthole_base::kind::plural;
use porthole_base::span::Span;

use crate::parse::common::Common;
use crate::parse::format::{Context, Sink};
use crate::parse::record::{Listed, Record};

/// The kinds in a list, each with the number and the namespace of its objects.
#[derive(Debug, Default)]
pub(super) struct Kinds {
    by_name: BTreeMap<String, (u32, Common)>,
    /// Whether some object came from an API server.
    pub is_live: bool,
}

impl Kinds {
    pub(super) fn note(&mut self, kind: &str, namespace: Option<&str>) {
        // Looking up first saves an allocation for each object.
        if !self.by_name.contains_key(kind) {
            self.by_name.insert(kind.to_owned(), (0, Common::Nothing));
        }
        if let Some((count, namespaces)) = self.by_name.get_mut(kind) {
            *count += 1;
            namespaces.note(namespace);
        }
    }

    /// Emits a list for each kind. A kind that was asked for and is absent gets none, because its request may have been forbidden.
    pub(super) fn emit(&self, whole: bool, span: Span, context: &Context, sink: &mut dyn Sink) {
        for (kind, (rows, namespaces)) in &self.by_name {
            let resource = &plural(kind);
            let was_asked = context.asked.verb == "get" && context.asked.resources.iter().any(|it| it == resource || it == "all");
            // Without its command, a List of manifests is a selection. People who list classes list all of them.
            let is_whole = !context.command_seen && (self.is_live || matches!(resource.as_str(), "storageclasses" | "ingressclasses"));
            if was_asked || is_whole {
                let has_namespaces = *namespaces == Common::Several;
                sink.record(Record::Listed(Listed { resource, has_namespaces, namespace: namespaces.one(), whole, rows: *rows, span }));
            }
        }
    }
}
