//! The fields that keep a claim from a volume.
//! Sources: k8s.io/component-helpers, `FindMatchingVolume`; kubernetes/kubernetes, `checkVolumeSatisfyClaim`.

use porthole_model::quantity::milli;
use porthole_model::spec::{Node, Selector, is_placeholder, may_be_same_namespace};

use crate::prelude::*;

#[derive(Clone, Copy)]
pub(super) enum Field {
    ClaimRef,
    Class,
    /// The claim names no class. `wanted` is the default class, or empty if the text shows none.
    DefaultClass,
    Size,
    AccessModes,
    VolumeMode,
    Selector,
}

pub(super) struct Difference<'a> {
    pub field: Field,
    pub wanted: String,
    pub offered: String,
    pub in_claim: Option<&'a Node>,
    pub in_volume: Option<&'a Node>,
    /// Whether it depends on a default class that the text does not show.
    pub is_doubt: bool,
}

impl<'a> Difference<'a> {
    fn new(field: Field, (wanted, in_claim): (&str, Option<&'a Node>), (offered, in_volume): (&str, Option<&'a Node>)) -> Self {
        Self { field, wanted: wanted.to_owned(), offered: offered.to_owned(), in_claim, in_volume, is_doubt: false }
    }
}

/// `defaults` are the names of the default classes in the text.
pub(super) fn differences<'a>(claim: &'a Spec, volume: &'a Spec, defaults: &[&str]) -> Vec<Difference<'a>> {
    let reserved = reserved_for_other(claim, volume);
    // A reservation for this claim waives the class and the selector, and `volumeName` waives the selector.
    let is_reserved = reserved.is_none() && volume.root.at("spec.claimRef.name").is_some();
    let by_class = class(claim, volume, defaults).filter(|_| !is_reserved);
    let by_labels = selector(claim, volume).filter(|_| !is_reserved && volume_name(claim).is_none());
    [reserved, by_class, size(claim, volume), access_modes(claim, volume), volume_mode(claim, volume), by_labels]
        .into_iter()
        .flatten()
        .collect()
}

pub(super) fn volume_name(claim: &Spec) -> Option<&str> {
    claim.root.text_at("spec.volumeName").filter(|it| !it.is_empty())
}

/// The class of a claim or volume. The old annotation takes precedence.
pub(super) fn class_field(spec: &Spec) -> Option<&Node> {
    spec.annotation("volume.beta.kubernetes.io/storage-class").or(spec.root.at("spec.storageClassName"))
}

fn reserved_for_other<'a>(claim: &'a Spec, volume: &'a Spec) -> Option<Difference<'a>> {
    let field = volume.root.at("spec.claimRef.name")?;
    let (name, namespace) = (field.literal()?, volume.root.text_at("spec.claimRef.namespace"));
    let is_own = (name == claim.name() || is_placeholder(claim.name())) && may_be_same_namespace(namespace, claim.namespace());
    let (wanted, offered) = (ObjectRef::path(claim.namespace(), claim.name()), ObjectRef::path(namespace, name));
    (!is_own).then(|| Difference::new(Field::ClaimRef, (&wanted, None), (&offered, Some(field))))
}

fn class<'a>(claim: &'a Spec, volume: &'a Spec, defaults: &[&str]) -> Option<Difference<'a>> {
    let (in_claim, in_volume) = (class_field(claim), class_field(volume));
    let (wanted, offered) = (in_claim.map_or(Some(""), Node::literal)?, in_volume.map_or(Some(""), Node::literal)?);
    // A live claim already has its default.
    if in_claim.is_some() || claim.form != Form::Manifest {
        return (wanted != offered).then(|| Difference::new(Field::Class, (wanted, in_claim), (offered, in_volume)));
    }
    let default = defaults.first().copied().unwrap_or_default();
    // The documentation's examples use `manual` for volumes whose class does not exist, so it is not the default.
    let is_doubt = defaults.is_empty() && offered != "manual";
    (!defaults.contains(&offered))
        .then(|| Difference { is_doubt, ..Difference::new(Field::DefaultClass, (default, None), (offered, in_volume)) })
}

fn size<'a>(claim: &'a Spec, volume: &'a Spec) -> Option<Difference<'a>> {
    let (in_claim, in_volume) = (claim.root.at("spec.resources.requests.storage")?, volume.root.at("spec.capacity.storage")?);
    let (wanted, offered) = (in_claim.text()?, in_volume.text()?);
    (milli(wanted)? > milli(offered)?).then(|| Difference::new(Field::Size, (wanted, Some(in_claim)), (offered, Some(in_volume))))
}

fn access_modes<'a>(claim: &'a Spec, volume: &'a Spec) -> Option<Difference<'a>> {
    let modes = |spec: &'a Spec| spec.root.select("spec.accessModes.*");
    let (wanted, offered) = (modes(claim), modes(volume));
    let names: Vec<&str> = offered.iter().map(|it| it.literal()).collect::<Option<_>>()?;
    let absent = wanted.into_iter().find(|it| it.literal().is_some_and(|mode| !names.contains(&mode)))?;
    Some(Difference::new(Field::AccessModes, (absent.text()?, Some(absent)), (&names.join(", "), Some(*offered.first()?))))
}

fn volume_mode<'a>(claim: &'a Spec, volume: &'a Spec) -> Option<Difference<'a>> {
    let mode = |spec: &'a Spec| {
        let field = spec.root.at("spec.volumeMode");
        Some((field.map_or(spec.is_complete().then_some("Filesystem"), Node::literal)?, field))
    };
    let (wanted, offered) = (mode(claim)?, mode(volume)?);
    (wanted.0 != offered.0).then(|| Difference::new(Field::VolumeMode, wanted, offered))
}

fn selector<'a>(claim: &'a Spec, volume: &'a Spec) -> Option<Difference<'a>> {
    let (field, labels) = (claim.root.at("spec.selector")?, volume.labels());
    let is_known = volume.is_complete() && !field.has_placeholder() && !labels.is_some_and(Node::has_placeholder);
    let selector = Selector::new(field);
    let offered = labels.map_or_default(Node::printed_labels);
    (is_known && !selector.matches_node(labels))
        .then(|| Difference::new(Field::Selector, (&selector.to_string(), Some(field)), (&offered, labels)))
}
