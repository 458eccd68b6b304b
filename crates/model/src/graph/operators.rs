//! Custom resources in the graph: what they need, and what they create.

mod rows;

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::{Kind, stem_of};
use porthole_base::span::{Seen, Span};

pub(crate) use self::rows::Mark;
pub(super) use self::rows::PARTS;
use self::rows::{ANY_KIND, MARKS, NEEDS, PRODUCTS, Product, SHARED, STEPS, TARGETS};
use crate::cluster::{Cluster, Other};
use crate::graph::reference::{Reference, Relation, State};
use crate::object_ref::ObjectRef;
use crate::spec::{Content, Node, Spec};

/// Objects by the stem of a kind, a name and a namespace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Directory(BTreeMap<(String, String), BTreeMap<Option<String>, ObjectRef>>);

impl Directory {
    fn insert(&mut self, key: &ObjectRef, value: &ObjectRef) {
        self.0.entry((stem_of(key.kind.name()), key.name.clone())).or_default().insert(key.namespace.clone(), value.clone());
    }

    /// An omitted namespace on either side may be any.
    fn get(&self, key: &ObjectRef) -> Option<&ObjectRef> {
        if self.0.is_empty() {
            return None;
        }
        let named = self.0.get(&(stem_of(key.kind.name()), key.name.clone()))?;
        let is_anywhere = key.namespace.is_none() || SHARED.split(' ').any(|kind| kind == key.kind.name());
        named.get(&key.namespace).or(named.get(&None)).or(named.values().next().filter(|_| is_anywhere && named.len() == 1))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Operators {
    resources: Directory,
    producers: Directory,
    /// The Application of Argo CD that lists an object, with that line. With tracking by label, the object has no mark of its own.
    applications: BTreeMap<ObjectRef, Seen<ObjectRef>>,
    /// The resources that stand for a workload, such as a database.
    pub servers: BTreeSet<ObjectRef>,
}

impl Operators {
    /// Also returns the references to what the resources need, and those from their products.
    pub(super) fn new(cluster: &Cluster) -> (Self, Vec<Reference>) {
        let custom: Vec<&Other> = cluster.others.values().filter(|object| object.id.kind.is_custom()).collect();
        let (mut all, mut references) = (Self::default(), Vec::new());
        for object in &custom {
            all.resources.insert(&object.id, &object.id);
            if object.id.kind.name() == "Application" {
                all.add_members(object);
            }
        }
        for same_kind in custom.chunk_by(|one, next| one.id.kind == next.id.kind) {
            let applies = |from: &str| same_kind.first().is_some_and(|object| from == ANY_KIND || is_among(from, &object.id.kind));
            for row in PRODUCTS.iter().filter(|row| applies(row.from)) {
                references.extend(same_kind.iter().flat_map(|object| all.add_products(object, row)));
            }
            let needs: Vec<_> = NEEDS.iter().filter(|row| applies(row.from)).collect();
            for object in same_kind {
                for (path, name) in object.fields.iter() {
                    let kinds = needs.iter().find(|row| is_field(row.fields, path)).map(|row| row.kinds);
                    references
                        .extend(kinds.or(is_typed_reference(path).then_some("")).and_then(|kinds| all.need(object, path, name, kinds)));
                }
            }
        }
        (all, references)
    }

    /// The pasted custom resource that a reference means, however its kind is spelled.
    pub(crate) fn resource(&self, wanted: &ObjectRef) -> Option<&ObjectRef> {
        self.resources.get(wanted)
    }

    /// The pasted custom resource that creates an object with this name.
    pub fn producer(&self, product: &ObjectRef) -> Option<&ObjectRef> {
        self.producers.get(product)
    }

    /// The pasted Application of Argo CD that has an object among its resources.
    pub fn application(&self, member: &ObjectRef) -> Option<&Seen<ObjectRef>> {
        self.applications.get(member)
    }

    fn add_members(&mut self, application: &Other) {
        for (path, name) in application.below("status.resources") {
            let Some(item) = path.strip_suffix(".name") else { continue };
            let field = |key: &str| Some(application.at(&format!("status.resources.{item}.{key}"))?.value.clone());
            let Some(kind) = field("kind") else { continue };
            let member = ObjectRef { kind: Kind::parse(&kind), namespace: field("namespace"), name: name.value.clone() };
            self.applications.insert(member, Seen::new(application.id.clone(), name.span));
        }
    }

    fn add_products(&mut self, object: &Other, row: &Product) -> Vec<Reference> {
        let values: Vec<&Seen<String>> =
            object.fields.iter().filter(|(path, _)| is_field(row.fields, path)).map(|(_, seen)| seen).collect();
        if !row.switch.is_empty() && object.text_at(row.switch) != "true" {
            return Vec::new();
        }
        let own = Seen::new(String::new(), object.sightings.first().copied().unwrap_or_default());
        let mut references = Vec::new();
        for pattern in row.names.split(' ').filter(|pattern| pattern.contains('*') != values.is_empty()) {
            for value in values.iter().copied().chain(values.is_empty().then_some(&own)) {
                let name = pattern.replace('*', &value.value).replace("{}", &object.id.name);
                let product = ObjectRef { kind: Kind::parse(row.kind), namespace: object.id.namespace.clone(), name };
                self.producers.insert(&product, &object.id);
                if matches!(product.kind, Kind::Deployment | Kind::StatefulSet) {
                    self.servers.insert(object.id.clone());
                } else if product.kind != Kind::Service {
                    references.push(resolved(self.resource(&product).unwrap_or(&product), Relation::CreatedBy, value.span, &object.id));
                }
            }
        }
        references
    }

    fn need(&self, object: &Other, path: &str, field: &Seen<String>, kinds: &str) -> Option<Reference> {
        let beside = |key: &str| Some(object.fields.get(&[path.strip_suffix("name")?, key].concat())?.value.as_str());
        let (namespace, name) =
            field.value.split_once('/').map_or((beside("namespace"), field.value.as_str()), |(namespace, name)| (Some(namespace), name));
        let namespace = namespace.map(str::to_owned).or_else(|| object.id.namespace.clone());
        let written = beside("kind");
        if name.is_empty() || written.is_some_and(|kind| !is_operated(&Kind::parse(kind))) {
            return None;
        }
        let id = |kind: &str| ObjectRef { kind: Kind::Other(kind.to_owned()), namespace: namespace.clone(), name: name.to_owned() };
        // Only a table leaves out a kind other than the default.
        let possible: Vec<ObjectRef> =
            written.unwrap_or(kinds).split_whitespace().take(if path.contains('.') { 1 } else { usize::MAX }).map(id).collect();
        if let Some(target) = possible.iter().find_map(|wanted| self.resource(wanted)) {
            return Some(resolved(&object.id, Relation::DependsOn, field.span, target));
        }
        let [only] = possible.as_slice() else { return None };
        Some(Reference { targets: [].into(), state: State::NotPasted, ..resolved(&object.id, Relation::DependsOn, field.span, only) })
    }
}

/// `Cluster` is also the kind of Porthole's own object for the whole cluster.
pub(super) fn is_operated(kind: &Kind) -> bool {
    kind.is_custom() || *kind == Kind::Cluster
}

pub(super) fn resolved(from: &ObjectRef, relation: Relation, line: Span, to: &ObjectRef) -> Reference {
    let field = Node::new("name", line, Content::Text(to.name.clone()));
    Reference { targets: [to.clone()].into(), state: State::Resolved, ..Reference::new(from, relation, &field, to.clone()) }
}

/// The API groups must be equal if both are known.
fn is_among(kinds: &str, kind: &Kind) -> bool {
    let is_same_group = |listed: &str| listed.split_once('.').zip(kind.name().split_once('.')).is_none_or(|(one, other)| one.1 == other.1);
    kinds.split(' ').any(|listed| stem_of(listed) == stem_of(kind.name()) && is_same_group(listed))
}

fn is_field(fields: &str, path: &str) -> bool {
    let steps = || path.split(['.', ' ']).filter(|step| step.parse::<usize>().is_err());
    fields.split_whitespace().any(|field| field.split(['.', '_']).eq(steps()))
}

fn is_typed_reference(path: &str) -> bool {
    let holder = path.strip_prefix("spec.").and_then(|path| path.strip_suffix(".name")?.rsplit('.').next());
    holder.is_some_and(|key| key.ends_with("Ref") && TARGETS.split(' ').all(|target| target != key))
}

/// Whether the graph reads this field of a custom resource.
pub fn is_reference(path: &str) -> bool {
    let of_name = path.strip_suffix(".kind").or(path.strip_suffix(".namespace")).map_or(path.to_owned(), |holder| format!("{holder}.name"));
    let mut fields = NEEDS.iter().map(|row| row.fields).chain(PRODUCTS.iter().flat_map(|row| [row.fields, row.switch]));
    is_typed_reference(&of_name) || fields.any(|fields| is_field(fields, &of_name))
}

/// The kinds that can create an object of this kind.
pub fn producer_kinds(kind: &Kind) -> impl Iterator<Item = &'static str> {
    PRODUCTS.iter().filter(move |row| row.kind == kind.name() && row.from != ANY_KIND).flat_map(|row| row.from.split(' '))
}

/// The kinds in which a resource of this kind does its work.
pub fn step_kinds(kind: &Kind) -> impl Iterator<Item = &'static str> {
    STEPS.iter().filter(move |(from, _)| is_among(from, kind)).flat_map(|(_, steps)| steps.split(' '))
}

impl Spec {
    /// The mark of the tool that delivers it, with the release or application that the mark names.
    pub fn delivered_by(&self) -> Option<(&'static Mark, Seen<ObjectRef>)> {
        let field = |key: &str| self.annotation(key).or_else(|| self.labels()?.get(key));
        let (mark, value) = MARKS.iter().find_map(|mark| Some((mark, field(mark.name)?)))?;
        // Argo CD writes `NAMESPACE_NAME:GROUP/KIND:…`, without the namespace for its own.
        let written = value.text()?.split(':').next()?;
        let (namespace, name) = written
            .split_once('_')
            .map_or((field(mark.namespace).and_then(Node::text), written), |(namespace, name)| (Some(namespace), name));
        let id = ObjectRef { kind: Kind::Other(mark.kind.to_owned()), namespace: namespace.map(str::to_owned), name: name.to_owned() };
        Some((mark, Seen::new(id, value.span)))
    }
}
