//! Guesses what the author meant by an unknown field.

use porthole_model::graph::edit_distance;
use porthole_model::spec::{Content, Node};

use super::mismatch::{Mismatch, fits, joined};
use crate::facts::api_fields::{Shape, Type};

/// Type, fields that earlier API versions or similar types have, and what this type has instead.
const REPLACED: [(&str, &str, &str); 10] = [
    ("IngressBackend", "serviceName servicePort", "service.name + service.port.number"),
    ("IngressSpec", "backend", "defaultBackend"),
    ("ResourceMetricSource", "targetAverageUtilization", "target.averageUtilization"),
    ("ResourceMetricSource", "targetAverageValue", "target.averageValue"),
    ("CustomResourceDefinitionSpec", "version validation subresources additionalPrinterColumns", "spec.versions"),
    ("EnvFromSource", "configMapKeyRef", "configMapRef"),
    ("EnvFromSource", "secretKeyRef", "secretRef"),
    ("EnvVarSource", "configMapRef", "configMapKeyRef"),
    ("EnvVarSource", "secretRef", "secretKeyRef"),
    ("Container", "environment", "env"),
];
/// A place at this distance explains a field better than a near spelling does.
const NEAR: usize = 2;
/// Places that are further away have a field of the same name by chance.
const MAX_DISTANCE: usize = 5;

/// Of the three lists of containers, the first is the usual one. Among more places, such as the types of volumes, any choice is a guess.
const MAX_TIES: usize = 3;

pub(crate) enum Explanation {
    Spelling(&'static str),
    Replaced(&'static str),
    /// The path of the map that has such a field; empty for the root.
    Misplaced(String),
}

pub(crate) fn explain(mismatch: &Mismatch<'_>) -> Option<Explanation> {
    let (parent, of) = *mismatch.parents.last()?;
    let field = mismatch.node;
    let key = letters(&field.key);
    if let Some((right, _)) = of.fields().iter().find(|(name, _)| letters(name) == key) {
        return Some(Explanation::Spelling(right));
    }
    let is_autoscaler = of.name().ends_with("HorizontalPodAutoscalerSpec");
    if is_autoscaler && field.key == "targetCPUUtilizationPercentage" {
        return Some(Explanation::Replaced("metrics"));
    }
    if is_autoscaler && matches!(field.key.as_str(), "metrics" | "behavior") {
        return Some(Explanation::Replaced("targetCPUUtilizationPercentage"));
    }
    if let Some((.., right)) = REPLACED.iter().find(|(name, old, _)| *name == of.name() && old.split(' ').any(|it| it == field.key)) {
        return Some(Explanation::Replaced(right));
    }
    let place = nearest_place(mismatch);
    let spelling = near_spelling(&key, of).filter(|_| place.as_ref().is_none_or(|(distance, _)| *distance > NEAR));
    let free_map = || {
        let inner = free_map(field, parent, of)?;
        Some(joined(mismatch.parents.iter().map(|(node, _)| node.key.as_str()).chain([inner])))
    };
    let near = place.as_ref().filter(|(distance, _)| *distance <= NEAR).map(|(_, path)| path.clone());
    spelling.map(Explanation::Spelling).or_else(|| near.or_else(free_map).or(place.map(|(_, path)| path)).map(Explanation::Misplaced))
}

/// A key in lower case and without punctuation.
fn letters(key: &str) -> String {
    key.chars().filter(|c| c.is_alphanumeric()).map(|c| c.to_ascii_lowercase()).collect()
}

/// The field that differs from a key by a typo, or the only one that starts or ends with it: `imagePullPolicy` for `pullPolicy`.
fn near_spelling(key: &str, of: Type) -> Option<&'static str> {
    let names = || of.fields().iter().map(|(name, _)| (*name, letters(name)));
    let allowed = if key.len() < 7 { 1 } else { 2 };
    let typo = names().map(|(name, letters)| (edit_distance(key, &letters), name)).min().filter(|(distance, _)| *distance <= allowed);
    let mut longer = names().filter(|(_, letters)| key.len() >= 4 && (letters.starts_with(key) || letters.ends_with(key)));
    let only = longer.next().filter(|_| longer.next().is_none());
    typo.map(|(_, name)| name).or(only.map(|(name, _)| name))
}

/// The map with free keys, such as `labels`, in which a scalar evidently belongs.
fn free_map(field: &Node, parent: &Node, of: Type) -> Option<&'static str> {
    field.text()?;
    let above = parent.children().iter().take_while(|it| !std::ptr::eq(*it, field)).filter(|it| of.field(&it.key).is_some()).last();
    let empty = above.filter(|it| it.content == Content::Null);
    let is_empty_map = |(name, inner): &&(&str, Type)| empty.is_some_and(|it| it.key == *name) && matches!(inner.shape(), Shape::Map(_));
    let usual = match (of.name(), field.key.as_str()) {
        ("LabelSelector", _) => Some("matchLabels"),
        ("ResourceRequirements" | "VolumeResourceRequirements", "cpu" | "memory" | "storage") => Some("requests"),
        ("ObjectMeta", "app" | "tier") => Some("labels"),
        ("ObjectMeta", key) if key.starts_with("app.kubernetes.io/") => Some("labels"),
        ("ObjectMeta", key) if key.contains('/') => Some("annotations"),
        _ => None,
    };
    of.fields().iter().find(is_empty_map).map(|(name, _)| *name).or(usual)
}

/// The distance and path of the nearest map that has such a field. Each level up or down counts one, a level that is not written two.
fn nearest_place(mismatch: &Mismatch<'_>) -> Option<(usize, String)> {
    let maps: Vec<(usize, &Node, Type)> = mismatch
        .parents
        .iter()
        .enumerate()
        .filter(|(_, (_, of))| of.shape() == Shape::Object)
        .map(|(at, (node, of))| (at, *node, *of))
        .collect();
    let mut search = Search { field: mismatch.node, best: None, ties: 0 };
    for (distance, (at, node, of)) in maps.into_iter().rev().enumerate() {
        let path = joined(mismatch.parents.iter().take(at + 1).map(|(node, _)| node.key.as_str()));
        search.below(Some(node), of, &path, distance);
    }
    search.best.filter(|_| search.ties <= MAX_TIES)
}

struct Search<'a> {
    field: &'a Node,
    best: Option<(usize, String)>,
    /// How many places are as near as the best.
    ties: usize,
}

impl Search<'_> {
    /// `node` is the map of this type in the manifest, if it is written.
    fn below(&mut self, node: Option<&Node>, of: Type, path: &str, distance: usize) {
        if of.field(&self.field.key).is_some_and(|it| fits(self.field, it)) {
            // A map that already has the field is less likely to be meant.
            let distance = distance + if node.is_some_and(|it| it.get(&self.field.key).is_some()) { NEAR } else { 0 };
            if distance <= MAX_DISTANCE && self.best.as_ref().is_none_or(|(best, _)| distance < *best) {
                (self.best, self.ties) = (Some((distance, path.to_owned())), 0);
            }
            self.ties += usize::from(self.best.as_ref().is_some_and(|(best, _)| distance == *best));
        }
        for (name, inner) in of.fields() {
            let child = node.and_then(|it| it.children().iter().find(|child| child.key == *name));
            let distance = distance + if child.is_some() { 1 } else { 2 };
            let (child, inner) = match inner.shape() {
                Shape::List(item) => (child.and_then(|it| it.children().last()), item),
                _ => (child, *inner),
            };
            if distance <= MAX_DISTANCE && inner.shape() == Shape::Object {
                self.below(child, inner, &joined([path, *name]), distance);
            }
        }
    }
}
