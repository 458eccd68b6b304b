//! Converts parsed JSON or YAML to records, unwrapping lists, watch events and Ansible results.

use porthole_base::i18n::Phrase;
use porthole_base::kind::{Kind, plural};
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_base::tree::{Sort, Value};

use crate::parse::common::Common;
use crate::parse::format::{Context, MatchCertainty, Part, Sink};
use crate::parse::formats::inert::is_raw;
use crate::parse::issue::Issue;
use crate::parse::objects::mixed_list::Kinds;
use crate::parse::objects::shape::kind_by_shape;
use crate::parse::objects::{answer, etcdctl, of_path};
use crate::parse::record::{Listed, Object, Places, Record, Version, name_field};
use crate::parse::table::counted::count_phrase;

/// Maximum depth of nested lists.
const MAX_DEPTH: usize = 4;
/// How many objects without a kind or name are reported.
const MAX_ISSUES: usize = 5;

/// The state of a run of objects that is being read.
#[derive(Debug, Default)]
pub(crate) struct Objects {
    /// The number of objects read.
    pub count: u32,
    resources: Common,
    namespaces: Common,
    kinds: Kinds,
    other: u32,
    /// Objects that were left out because they have no kind or no name.
    left_out: Vec<Span>,
    /// Lines that were not recognised.
    pub issues: Vec<Issue>,
    /// Whether objects are missing, because the list was cut or continues elsewhere.
    pub incomplete: bool,
    /// Whether the input is a list rather than single objects.
    pub list: bool,
    versions: u32,
    /// The number of records from values that are not objects.
    other_records: u32,
    /// The number of contexts, if the input is a kubeconfig.
    contexts: Option<u32>,
    /// The kind of a list without items.
    empty: Option<String>,
}

impl Objects {
    /// Emits an object or a list of objects. `list_kind` is the kind of the enclosing list.
    pub(crate) fn take(&mut self, value: Value<'_>, list_kind: Option<&str>, places: &dyn Places, context: &Context, sink: &mut dyn Sink) {
        self.take_at(value, list_kind, places, context, sink, MAX_DEPTH);
    }

    fn take_at(
        &mut self,
        value: Value<'_>,
        list_kind: Option<&str>,
        places: &dyn Places,
        context: &Context,
        sink: &mut dyn Sink,
        depth_left: usize,
    ) {
        let kind = value.get("kind").and_then(Value::str);
        if let Some(items) = value.get("items").filter(|items| items.sort() == Sort::List && depth_left > 0) {
            self.list = true;
            self.goes_on_elsewhere(value);
            for item in items.children() {
                self.take_at(item, kind, places, context, sink, depth_left - 1);
            }
            return;
        }
        if let Some(inner) = wrapped(value).filter(|_| kind.is_none() && depth_left > 0) {
            let objects: Vec<Value<'_>> = if inner.sort() == Sort::List { inner.children().collect() } else { vec![inner] };
            for object in objects {
                self.take_at(object, None, places, context, sink, depth_left - 1);
            }
            return;
        }
        // Programs write an empty list as `"items": null`.
        if let Some(kind) = kind.filter(|kind| kind.ends_with("List"))
            && value.get("items").is_none_or(|items| items.sort() == Sort::Null)
            && value.at("metadata.name").is_none()
        {
            self.list = true;
            self.empty = Some(kind.to_owned());
            return;
        }
        // Other programs have a field `kind` too.
        let kind = kind
            .filter(|kind| kind.starts_with(char::is_uppercase) || ["apiVersion", "metadata"].iter().any(|key| value.get(key).is_some()));
        let of_list = list_kind.and_then(|kind| kind.strip_suffix("List")).filter(|kind| !kind.is_empty());
        let metadata = value.get("metadata").filter(|it| it.sort() == Sort::Map).unwrap_or(value);
        let text = |key: &str| metadata.get(key).and_then(Value::str);
        let corrected = context.correction.as_ref().and_then(|correction| correction.resource.as_deref());
        let kind = kind.or(of_list).or(corrected).or_else(|| kind_by_shape(value, &context.path));
        // The command identifies a fragment of an object.
        let command = &context.asked;
        let from_command = command
            .names
            .first()
            .filter(|_| !command.prints_values() && command.verb == "get" && command.names.len() == 1 && value.get("status").is_some());
        let from_command = from_command.and_then(|name| Some((command.resource()?, name.as_str())));
        match (kind.or(from_command.map(|it| it.0)), name_field(metadata).and_then(Value::str).or(from_command.map(|it| it.1))) {
            (Some(kind), Some(name)) => {
                let namespace = text("namespace").or_else(|| from_command.and_then(|_| context.namespace()));
                let own = Kind::from_api(kind, value.get("apiVersion").and_then(Value::str));
                let kind = if matches!(own, Kind::Other(_)) { own.name() } else { kind };
                self.note(kind, namespace);
                self.kinds.is_live = self.kinds.is_live || text("creationTimestamp").is_some();
                sink.record(Record::Object(Object { kind, namespace, name, value, metadata, places }));
            }
            _ => self.no_object(value, places, context, sink),
        }
    }

    /// Whether a list item has a name but no recognisable kind. It must then wait for the kind of the list, which may follow the items.
    pub(crate) fn awaits(value: Value<'_>, context: &Context) -> bool {
        let corrected = context.correction.as_ref().is_some_and(|correction| correction.resource.is_some());
        !corrected && value.get("kind").is_none() && value.at("metadata.name").is_some() && kind_by_shape(value, &context.path).is_none()
    }

    /// Whether no value has been read.
    pub(super) fn is_empty(&self) -> bool {
        self.count == 0 && self.other == 0
    }

    fn note(&mut self, kind: &str, namespace: Option<&str>) {
        self.count += 1;
        self.resources.note(Some(kind));
        self.namespaces.note(namespace);
        self.kinds.note(kind, namespace);
    }

    /// Handles `kubectl version -o json`, `kubectl config view`, and any other value that is not an API object.
    fn no_object(&mut self, value: Value<'_>, places: &dyn Places, context: &Context, sink: &mut dyn Sink) {
        if value.get("kind").and_then(Value::str) == Some("Config")
            && let Some(contexts) = value.get("contexts")
        {
            self.contexts = Some(u32::try_from(contexts.children().count()).unwrap_or(u32::MAX));
            return;
        }
        if etcdctl::emit(value, places, sink) {
            self.other_records = self.other_records.saturating_add(1);
            return;
        }
        let of_server = value.get("serverVersion").or_else(|| is_raw(context).then_some(value));
        for (versions, server) in [(value.get("clientVersion"), false), (of_server, true)] {
            if let Some(version) = versions.and_then(|it| it.get("gitVersion"))
                && let Some(text) = version.str()
            {
                self.versions += 1;
                sink.record(Record::Version(Version { server, version: text, span: places.span(version.place()) }));
            }
        }
        if self.versions == 0 && value.sort() != Sort::Null {
            self.other += 1;
            // The API's documentation describes errors without reporting any.
            let is_schema = value.get("openapi").or(value.get("swagger")).is_some();
            let records = if is_schema { 0 } else { answer::emit_answer(value, places, context, sink) };
            self.other_records = self.other_records.saturating_add(records);
            // Configuration files, such as a Kustomization, have a kind too, but neither of these keys.
            let is_manifest = value.get("apiVersion").is_some() && ["metadata", "spec"].iter().any(|key| value.get(key).is_some());
            if records == 0 && is_manifest && self.left_out.len() < MAX_ISSUES {
                self.left_out.push(places.span(value.place()));
            }
        }
    }

    /// Marks the list as incomplete if it has a `continue` token for the next page.
    pub(crate) fn goes_on_elsewhere(&mut self, list: Value<'_>) {
        let more = list.at("metadata.continue").and_then(Value::str);
        self.incomplete |= more.is_some_and(|it| !it.is_empty());
    }

    /// Completes the list and describes the part.
    pub(crate) fn close(mut self, list_kind: Option<&str>, span: Span, context: &Context, sink: &mut dyn Sink) -> Part {
        if self.versions > 0 {
            return Part::new("version", self.versions, phrase!("kubectl and cluster versions", "kubectl 与集群的版本"));
        }
        if let Some(contexts) = self.contexts.filter(|_| self.count == 0) {
            return Part { issues: self.issues, ..Part::new("objects", contexts, configuration(contexts)) };
        }
        let list_kind = list_kind.or(self.empty.as_deref());
        let of_list = list_kind.and_then(|kind| kind.strip_suffix("List")).filter(|kind| !kind.is_empty()).map(plural);
        // Old releases of kubectl dump an empty list without its kind.
        let of_dump = (self.list && self.other == 0 && context.path.ends_with("/pods.json")).then_some("pods");
        let resource = match &self.resources {
            Common::Several => None,
            resources => resources.one().map(plural).or(of_list).or_else(|| context.resource().or(of_dump).map(plural)),
        };
        let several = self.namespaces == Common::Several;
        if self.list
            && let Some(resource) = &resource
        {
            // Only `-A` lists objects of several namespaces.
            let namespace = self.namespaces.one().or_else(|| of_path::namespace(&context.path));
            let listed = Listed { resource, has_namespaces: several, namespace, whole: !self.incomplete, rows: self.count, span };
            sink.record(Record::Listed(listed));
        }
        if self.list && self.resources == Common::Several {
            self.kinds.emit(!self.incomplete, span, context, sink);
        }
        if self.other_records > 0 && self.count == 0 {
            return Part {
                certainty: MatchCertainty::Likely,
                ..Part::new("objects", self.other_records, phrase!("a response, or part of an object", "程序的响应，或对象的一部分"))
            };
        }
        if self.other > 0 && self.count == 0 && (context.asked.prints_values() || is_raw(context)) {
            return Part::new("objects", 0, phrase!("requested values", "所查询的值"));
        }
        if self.other > 0 && self.count == 0 && (!self.list || list_kind.is_none() && resource.is_none()) {
            let message = phrase!(
                "This is JSON or YAML, but not a Kubernetes object: it has no kind and no name.",
                "这是 JSON 或 YAML，但不是 Kubernetes 对象：没有 kind，也没有名称。",
            );
            self.issues.push(Issue { span, message });
            return Part { issues: self.issues, ..Part::new("unknown", 0, phrase!("non-Kubernetes data", "不是 Kubernetes 的数据")) };
        }
        // A text that was cut off has its own notice.
        for span in self.left_out.iter().filter(|_| !self.incomplete) {
            let message =
                phrase!("Skipped: this object is missing `kind` or `metadata.name`.", "这个对象缺少 `kind` 或 `metadata.name`，已略过。",);
            self.issues.push(Issue { span: *span, message });
        }
        let taken_for = count_phrase(self.count, resource.as_deref().unwrap_or_default());
        let namespace =
            if several { Some("*") } else { self.namespaces.one().or(context.namespace()).or_else(|| of_path::namespace(&context.path)) }
                .map(str::to_owned);
        Part { resource, namespace, issues: self.issues, ..Part::new("objects", self.count, taken_for) }
    }
}

/// The object in an event of a watch, or those in the result of an Ansible task.
fn wrapped(value: Value<'_>) -> Option<Value<'_>> {
    let is_object = |it: Value<'_>| it.get("kind").is_some() && it.at("metadata.name").is_some();
    let inner = ["object", "resources", "result"].iter().find_map(|key| value.get(key))?;
    let is_deleted = value.get("type").and_then(Value::str) == Some("DELETED");
    Some(inner).filter(|it| !is_deleted && (is_object(*it) || it.sort() == Sort::List && it.children().next().is_some_and(is_object)))
}

/// The label for a kubeconfig.
pub(crate) fn configuration(contexts: u32) -> Phrase {
    phrase!("{n} kubeconfig ‹context|contexts›", "kubectl 配置中的上下文：{n} 个", n = contexts)
}
