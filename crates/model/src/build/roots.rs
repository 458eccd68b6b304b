//! Builds each root of a Kustomization as a cluster of its own. Two roots can include the same manifest, each with its namespace.

use std::rc::Rc;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_read::parse::format::{Context, Sink};
use porthole_read::parse::record::Record;

use crate::build::budget::Budget;
use crate::build::{Builder, finish};
use crate::cluster::{Cluster, Extent};
use crate::spec::{Content, Node, Spec};

/// The kinds in which Kustomize also sets the namespace of a reference.
const WITH_NAMESPACED_REFERENCES: [&str; 5] =
    ["RoleBinding", "ClusterRoleBinding", "APIService", "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"];

/// Where a Kustomization puts the objects of a manifest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placement {
    /// The folder of the root.
    pub root: String,
    pub namespace: Option<String>,
}

/// The builders for one text: one for each root that includes it, or else a single one.
pub struct Builders(Builder);

impl Builders {
    pub fn new(budget: &Rc<Budget>, placements: &[Placement]) -> Self {
        let mut builder = Builder::with_budget(Rc::clone(budget));
        for placement in placements {
            let mut of_root = Builder::with_budget(Rc::clone(budget));
            of_root.specs.namespace = placement.namespace.clone();
            builder.roots.insert(placement.root.clone(), of_root);
        }
        Self(builder)
    }

    pub fn sink(&mut self) -> &mut dyn Sink {
        if self.0.roots.is_empty() { &mut self.0 } else { self }
    }

    pub fn join(self) -> Builder {
        self.0
    }

    fn each(&mut self, pass: impl FnMut(&mut Builder)) {
        self.0.roots.values_mut().for_each(pass);
    }
}

impl Sink for Builders {
    fn begin(&mut self, at: Span, context: &Context) {
        self.each(|builder| builder.begin(at, context));
    }

    fn record(&mut self, record: Record<'_>) {
        if let Record::Object(object) = record {
            self.each(|builder| builder.record(Record::Object(object)));
        }
    }

    fn end(&mut self, issues: usize) {
        self.0.end(issues);
    }

    fn yaml_error(&mut self, line: Span, reason: Phrase) {
        self.each(|builder| builder.yaml_error(line, reason.clone()));
    }

    fn incomplete_yaml(&mut self, lines: Span) {
        self.each(|builder| builder.incomplete_yaml(lines));
    }

    fn template(&mut self, line: Span) {
        self.each(|builder| builder.template(line));
    }
}

/// The clusters of the texts outside any root, then one for each root.
pub(super) fn clusters(mut builder: Builder, digests: &[u64]) -> Vec<Cluster> {
    let roots = std::mem::take(&mut builder.roots);
    let mut clusters = finish::finish(builder, digests);
    for cluster in clusters.iter_mut().filter(|_| !roots.is_empty()) {
        cluster.extent = Extent::BesideKustomizations;
    }
    for (root, builder) in roots {
        for mut cluster in finish::finish(builder, digests) {
            cluster.name = Some(root.clone());
            cluster.extent = Extent::Kustomization;
            clusters.push(cluster);
        }
    }
    clusters
}

/// Sets the namespace where Kustomize does: in the object, as the name of a Namespace, and in some references.
pub(super) fn move_to_namespace(spec: &mut Spec, namespace: &str) {
    if WITH_NAMESPACED_REFERENCES.contains(&spec.kind()) {
        set_namespaces(&mut spec.root, namespace);
        // Whether Kustomize moves a reference depends on the other objects.
        spec.is_partial = true;
    }
    let key = if spec.id.kind == Kind::Namespace { "name" } else { "namespace" };
    if let Some(field) = child(&mut spec.root, "metadata").and_then(|metadata| child(metadata, key)) {
        field.content = Content::Text(namespace.to_owned());
    }
}

fn child<'a>(node: &'a mut Node, key: &str) -> Option<&'a mut Node> {
    let Content::Map(children) = &mut node.content else { return None };
    children.iter_mut().find(|child| child.key == key)
}

fn set_namespaces(node: &mut Node, namespace: &str) {
    match &mut node.content {
        Content::Map(children) | Content::List(children) => children.iter_mut().for_each(|child| set_namespaces(child, namespace)),
        content if node.key == "namespace" => *content = Content::Text(namespace.to_owned()),
        _ => {}
    }
}
