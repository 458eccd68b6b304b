//! What an object declares, as a tree in the shape of the API, whether it was pasted as a manifest, a live object, a description or a row.
//! The dependency graph and the checks of manifests read only this, so they work alike on every form.

mod node;
mod pod;
pub(crate) mod selector;
mod service;

use porthole_base::span::Span;
use porthole_base::strings::{MASK, hash_of};
pub use porthole_redact::NOT_BASE64;

pub use self::node::{Content, Node};
pub use self::pod::ContainerPort;
pub use self::selector::Selector;
pub use self::service::ServicePort;
use crate::object_ref::ObjectRef;

/// The declared fields of one object, with secrets masked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spec {
    pub id: ObjectRef,
    pub form: Form,
    /// The object without its `status`.
    pub root: Node,
    /// The line with its name.
    pub span: Span,
    /// Whether fields may be absent that the applied object has: it is a patch, a template, or was not read completely.
    pub is_partial: bool,
    /// Whether it is larger than the limit, so that some of its fields were never checked.
    pub is_cut: bool,
    /// The variables that refer to others, resolved. The key is the name.
    pub expanded: Vec<Node>,
    /// The variables whose value may name a Service, each with the fingerprint of that name. The value itself is masked.
    pub(crate) hosts: Vec<(Span, Fingerprint)>,
    /// The pod template of a revision. It is not in `root`, because it repeats that of the workload.
    pub stored_template: Option<Node>,
    /// The values in its pod template that were masked, sorted by place.
    pub masked: Vec<(Span, Fingerprint)>,
}

/// Tells masked values apart. It must never be printed or stored, because a short value can be guessed from its hash.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Fingerprint(u64);

impl Fingerprint {
    /// `None` if the text was pasted with a mask that has no number, so that its value is unknown.
    pub(crate) fn of(text: &str) -> Option<Self> {
        let is_known = text.split(MASK).skip(1).all(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
        is_known.then(|| Self(hash_of([text].into_iter())))
    }
}

impl std::fmt::Debug for Fingerprint {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(MASK)
    }
}

/// How an object was pasted, the least informative first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Form {
    /// A row of a table. An absent field proves nothing.
    Row,
    /// `kubectl describe`, which leaves out some fields, such as the names of container ports in older releases.
    Described,
    /// YAML or JSON that the API server has accepted, with its defaults filled in.
    Live,
    /// YAML or JSON as its author wrote it.
    Manifest,
}

/// A line at which a manifest is not valid YAML.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SyntaxError {
    pub span: Span,
    pub reason: porthole_base::i18n::Phrase,
}

/// What the reader noticed about the manifests as a whole.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ManifestNotes {
    pub syntax_errors: Vec<SyntaxError>,
    /// The first line of a Kustomization, beside which manifests may be patches.
    pub kustomization: Option<Span>,
    /// The first line with a Helm template action (`{{ … }}`) outside a quoted or block scalar.
    pub template: Option<Span>,
}

impl Spec {
    pub(crate) fn new(id: ObjectRef, form: Form, root: Node, span: Span) -> Self {
        Self {
            id,
            form,
            root,
            span,
            is_partial: false,
            is_cut: false,
            expanded: Vec::new(),
            hosts: Vec::new(),
            stored_template: None,
            masked: Vec::new(),
        }
    }

    pub fn fingerprint(&self, value: &Node) -> Option<Fingerprint> {
        Some(self.masked.get(self.masked.binary_search_by_key(&value.span, |(span, _)| *span).ok()?)?.1)
    }

    /// `Deployment`, `HTTPRoute`.
    pub fn kind(&self) -> &str {
        self.id.kind.name()
    }

    pub fn name(&self) -> &str {
        &self.id.name
    }

    /// `None` if it is omitted, which does not mean `default`.
    pub fn namespace(&self) -> Option<&str> {
        self.id.namespace.as_deref()
    }

    /// The API group, such as `networking.istio.io`; empty for the core group and if unknown.
    pub fn group(&self) -> &str {
        self.root.text_at("apiVersion").and_then(|it| it.split_once('/')).map_or("", |(group, _)| group)
    }

    /// Its own labels.
    pub fn labels(&self) -> Option<&Node> {
        self.root.at("metadata.labels")
    }

    /// An annotation by its full key.
    pub fn annotation(&self, key: &str) -> Option<&Node> {
        self.root.at("metadata.annotations")?.get(key)
    }

    /// Whether it is YAML or JSON, so that a fix can be shown as a change to its lines.
    pub fn is_editable(&self) -> bool {
        self.form >= Form::Live
    }

    /// Whether a field that is absent here is absent from the object.
    pub fn is_complete(&self) -> bool {
        self.is_editable() && !self.is_partial
    }

    /// Whether both may be in one namespace. They differ only if both namespaces are written.
    pub fn may_share_namespace(&self, other: &Self) -> bool {
        may_be_same_namespace(self.namespace(), other.namespace())
    }
}

/// Whether two namespaces may be the same. An omitted one or a placeholder may be any.
pub fn may_be_same_namespace(one: Option<&str>, other: Option<&str>) -> bool {
    one.zip(other).is_none_or(|(one, other)| one == other || is_placeholder(one) || is_placeholder(other))
}

/// Whether a text stands for a value that is filled in later, or was masked: `{{ .Values.x }}`, `${NAME}`, `((name))`, `<your domain>`, `__HOST__`.
pub fn is_placeholder(text: &str) -> bool {
    let is_wrapped = |mark: &str| text.len() > 2 * mark.len() && text.starts_with(mark) && text.ends_with(mark);
    text.contains("{{")
        || text.contains("((") && text.contains("))")
        || text.contains('$')
        || text.contains('<') && text.contains('>')
        || is_wrapped("__")
        || is_wrapped("%")
}
