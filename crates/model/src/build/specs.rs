//! Collects what objects declare while the text is read, and gives each object of a cluster its current [`Spec`].

mod agreement;
mod described;
mod expanded;
mod hosts;
mod mask;
mod object;
mod row;

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_read::parse::format::Context;
use porthole_read::parse::outline::find;
use porthole_read::parse::record::{Described, Object};
use porthole_redact::is_named_secret;

pub(super) use self::described::selector as printed_selector;
pub(super) use self::object::status;
use crate::build::observed::{Observation, Observed};
use crate::build::{footprint, roots};
use crate::cluster::Cluster;
use crate::cluster::Other;
use crate::object_ref::ObjectRef;
use crate::pod::{Pod, PodRevision};
use crate::spec::{Content, Form, ManifestNotes, Node, Spec};

/// The specs of all clusters in the text.
#[derive(Clone, Default)]
pub(super) struct Specs {
    /// By the line with the object's name, which stays among its sightings when observations are merged and named.
    by_sighting: BTreeMap<Span, Spec>,
    /// The alphabetically first pod of each controller and revision so far. Its siblings declare the same, and may number in the thousands.
    first_pods: BTreeMap<PodRevision, String>,
    pub notes: ManifestNotes,
    /// What `rollout history --revision` has printed, with the numbers.
    pub revisions: Vec<(i64, Spec)>,
    /// The manifests of objects whose live declaration differs or is known, and their fields.
    pub intended: Vec<Spec>,
    pub intended_objects: Vec<Other>,
    /// The values of the variables with a secret's name. They never enter a cluster.
    pub secret_values: BTreeSet<String>,
    /// The namespace that a Kustomization gives to all objects.
    pub namespace: Option<String>,
    /// The lines of the last YAML document that was not read completely.
    pub incomplete: Option<Span>,
    /// The size of the last spec, until it is charged to the budget together with its object.
    pub uncharged_bytes: usize,
    /// The same for the number of manifests.
    pub uncharged_manifests: usize,
}

impl Specs {
    /// The API group of a custom resource that was printed whole.
    pub(super) fn custom_group_of(&self, sighting: &Observation) -> Option<&str> {
        let Observation::Other(object) = sighting else { return None };
        let line = object.sightings.first().filter(|_| object.id.kind.is_custom())?;
        Some(self.by_sighting.get(line)?.group()).filter(|group| !group.is_empty())
    }

    /// Whether to keep the spec of this pod.
    pub(super) fn wants(&mut self, pod: &Pod) -> bool {
        let Some(revision) = pod.revision() else { return true };
        if self.first_pods.get(&revision).is_some_and(|first| *first < pod.id.name) {
            return false;
        }
        self.first_pods.insert(revision, pod.id.name.clone());
        true
    }

    /// Adds the specs of a later text, which shows these pods. Keeps those that [`Self::wants`] would have kept.
    pub(super) fn append<'a>(&mut self, mut next: Self, pods: impl Iterator<Item = &'a Pod>) {
        let is_sibling =
            |pod: &&Pod| pod.revision().and_then(|revision| self.first_pods.get(&revision)).is_some_and(|it| *it < pod.id.name);
        for sighting in pods.filter(is_sibling).flat_map(|pod| &pod.sightings) {
            next.by_sighting.remove(sighting);
        }
        self.secret_values.extend(next.secret_values);
        self.revisions.extend(next.revisions);
        self.by_sighting.extend(next.by_sighting);
        for (owner, name) in next.first_pods {
            if self.first_pods.get(&owner).is_none_or(|first| name < *first) {
                self.first_pods.insert(owner, name);
            }
        }
        let ManifestNotes { syntax_errors, kustomization, template } = next.notes;
        self.notes.syntax_errors.extend(syntax_errors);
        self.notes.kustomization = self.notes.kustomization.or(kustomization);
        self.notes.template = self.notes.template.or(template);
    }

    pub(super) fn add_object(&mut self, id: &ObjectRef, object: Object<'_>, context: &Context) {
        let mut spec = object::spec(id, object);
        // What `kubectl get` printed is live, even if its status and its timestamps were removed. Below a table, a manifest is not its output.
        if context.asked.verb == "get" && matches!(context.typed.command.option("output"), Some("yaml" | "kyaml" | "json")) {
            spec.form = Form::Live;
        }
        if context.typed.command.is_dry_run() {
            spec.form = Form::Manifest;
        }
        spec.is_partial |= self.incomplete.is_some_and(|it| it.source == spec.span.source && (it.start..it.end).contains(&spec.span.start));
        if let Some(namespace) = &self.namespace {
            roots::move_to_namespace(&mut spec, namespace);
        }
        self.add(spec);
    }

    pub(super) fn add_described(&mut self, id: &ObjectRef, it: &Described) {
        if let Some(root) = described::root(&id.kind, it) {
            // Labels come first in a description, so without them its beginning is lost. A policy that is cut seems to deny everything.
            let has = |key: &str| find(&it.fields, key).is_some();
            let is_cut = id.kind == Kind::NetworkPolicy && root.at("spec.policyTypes").is_none() || id.kind == Kind::Pod && !has("Labels");
            let is_revision = id.kind == Kind::ReplicaSet && root.get("spec").is_none();
            let stored_template = described::template(&it.fields).filter(|_| is_revision);
            self.add(Spec { is_partial: is_cut, stored_template, ..Spec::new(id.clone(), Form::Described, root, it.span) });
        }
    }

    /// `id` is the workload whose revision `rollout history` has printed.
    pub(super) fn add_revision(&mut self, id: ObjectRef, number: i64, it: &Described) {
        let root = Node::new("", it.span, Content::Null);
        let mut spec = Spec { stored_template: described::template(&it.fields), ..Spec::new(id, Form::Described, root, it.span) };
        self.mask(&mut spec);
        self.revisions.push((number, spec));
    }

    fn add(&mut self, mut spec: Spec) {
        spec.expanded = expanded::variables(&spec);
        spec.hosts = hosts::in_variables(&spec);
        self.mask(&mut spec);
        self.uncharged_bytes += footprint::of_spec(&spec);
        self.uncharged_manifests += usize::from(spec.form == Form::Manifest);
        self.by_sighting.insert(spec.span, spec);
    }

    fn mask(&mut self, spec: &mut Spec) {
        let of_revision = spec.stored_template.iter().flat_map(|template| template.select("spec.initContainers|containers.*"));
        for container in spec.containers().into_iter().chain(of_revision) {
            let variables =
                container.select("env.*").into_iter().filter_map(|variable| variable.text_at("name").zip(variable.text_at("value")));
            let words = ["command.*", "args.*"].into_iter().flat_map(|path| container.select(path));
            let options = words.filter_map(|word| word.text()?.strip_prefix("--")?.split_once('='));
            let secrets = variables.chain(options).filter(|(name, value)| is_named_secret(name, value));
            self.secret_values.extend(secrets.map(|(_, value)| value.to_owned()));
        }
        mask::mask(spec);
    }

    /// The specs of a cluster's objects. Objects other than pods that only a table shows get one from their row.
    pub(super) fn take(&mut self, cluster: &Cluster) -> Vec<Spec> {
        let has_pods = self.by_sighting.values().any(|it| it.id.kind == Kind::Pod);
        let pods: Vec<Spec> = cluster.pods.values().filter(|_| has_pods).filter_map(|pod| self.current(&pod.id, &pod.sightings)).collect();
        let others = cluster.others.values().filter(|it| it.id.kind != Kind::Cluster);
        let others: Vec<Spec> = others.map(|it| self.current(&it.id, &it.sightings).unwrap_or_else(|| row::spec(it))).collect();
        pods.into_iter().chain(others).collect()
    }

    fn current(&mut self, id: &ObjectRef, sightings: &[Span]) -> Option<Spec> {
        let spec = sightings.iter().filter_map(|line| self.by_sighting.remove(line)).max_by_key(|spec| spec.form)?;
        Some(self.named(id, spec))
    }

    fn named(&self, id: &ObjectRef, spec: Spec) -> Spec {
        let needs_rendering = spec.form == Form::Manifest && (self.notes.kustomization.is_some() || self.notes.template.is_some());
        Spec { id: id.clone(), is_partial: spec.is_partial || needs_rendering, ..spec }
    }

    pub(super) fn form_of(&self, sighting: &Observation) -> Form {
        sighting.line().and_then(|line| self.by_sighting.get(&line)).map_or(Form::Row, |spec| spec.form)
    }

    /// Keeps one spec of an object: the newest, or an earlier one with more detail that it does not contradict. The manifests come first
    /// among the sightings. Returns their lines if what runs has overruled them.
    pub(super) fn settle(&mut self, sightings: &[Observed]) -> Vec<Span> {
        let (mut kept, mut manifests): (Option<Spec>, _) = (None, Vec::new());
        for Observed { what, .. } in sightings {
            let own = what.line().and_then(|line| self.by_sighting.remove(&line));
            let of_row = || if let Observation::Other(other) = what { Some(row::spec(other)) } else { None };
            let Some(mut newer) = own.or_else(of_row) else { continue };
            if newer.form == Form::Manifest {
                // A second manifest of the same object may be a patch for the first, unless it repeats all of that.
                newer.is_partial |=
                    kept.as_ref().is_some_and(|older| older.is_partial || !agreement::is_repeated(&older.root, &newer.root));
                manifests.push(newer.span);
            }
            if kept.as_ref().is_some_and(|older| agreement::still_holds(older, &newer)) {
                continue;
            }
            let is_live = newer.form != Form::Manifest;
            if let Some((older, id)) = kept.replace(newer).zip(what.id())
                && is_live
                && older.form == Form::Manifest
            {
                self.intended.push(self.named(id, older));
            }
        }
        if kept.as_ref().is_some_and(|spec| spec.form == Form::Manifest) {
            manifests.clear();
        }
        self.by_sighting.extend(kept.filter(|spec| spec.form != Form::Row).map(|spec| (spec.span, spec)));
        manifests
    }
}
