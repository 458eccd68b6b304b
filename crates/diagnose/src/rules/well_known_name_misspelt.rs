//! A class, a driver or a key is one or two letters away from a well-known name, so the controller that it is meant for ignores it.

mod names;

use std::collections::BTreeMap;

use porthole_model::graph::edit_distance;
use porthole_model::spec::{Node, is_placeholder};

use self::names::{ANNOTATIONS, DRIVERS, INGRESS_CLASSES, LABELS, NODE_LABELS};
use crate::families::wiring::{describe, described, is_unchosen, is_working};
use crate::prelude::*;
use crate::texts::rules_well_known_name_misspelt as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get ingress,storageclass -o yaml", depth: Depth::Cause, check, ..Rule::DEFAULT };

/// What a name is for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Usage {
    IngressClass,
    Driver,
    Annotation,
    Label,
    NodeLabel,
}

impl Usage {
    fn known(self) -> &'static [&'static str] {
        match self {
            Self::IngressClass => INGRESS_CLASSES,
            Self::Driver => DRIVERS,
            Self::Annotation => ANNOTATIONS,
            Self::Label => LABELS,
            Self::NodeLabel => NODE_LABELS,
        }
    }

    /// Whether the name is the key of its field, not the value.
    fn is_key(self) -> bool {
        !matches!(self, Self::IngressClass | Self::Driver)
    }

    /// Whether the text defines this name.
    fn is_defined(self, cluster: &Cluster, name: &str) -> bool {
        let graph = &cluster.graph;
        match self {
            Self::IngressClass => !graph.named("IngressClass", name).is_empty(),
            Self::Driver => !graph.named("CSIDriver", name).is_empty(),
            Self::NodeLabel => {
                graph.of_kind("Node").iter().filter_map(Spec::labels).any(|it| it.children().iter().any(|own| own.key == name))
            }
            Self::Annotation | Self::Label => false,
        }
    }

    /// What it is called, and what a typo in it does.
    fn wording(self) -> (Wording, Wording) {
        let ignored = || say!(why_controllers_match);
        match self {
            Self::IngressClass => (say!(ingress_class), say!(why_no_controller)),
            Self::Driver => (say!(storage_driver), say!(why_no_volume)),
            Self::Annotation => (say!(annotation), ignored()),
            Self::Label => (say!(label), ignored()),
            Self::NodeLabel => (say!(node_label), say!(why_pods_stay)),
        }
    }
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // Most names repeat in many objects.
    let mut verdicts: BTreeMap<(Usage, &str), Option<&'static str>> = BTreeMap::new();
    let mut found = Vec::new();
    for spec in input.graph.specs().iter().filter(|it| it.form > Form::Row && !is_unchosen(input, it)) {
        // A pod or ReplicaSet repeats the typo of its controller.
        if spec.pod_spec().is_some() && input.graph.workload_of(input, &spec.id).is_none_or(|it| it.id != spec.id) {
            continue;
        }
        let fields = fields(spec);
        for &(usage, field, name) in &fields {
            let verdict = verdicts.entry((usage, name)).or_insert_with(|| meant(usage, name).filter(|_| !usage.is_defined(input, name)));
            let Some(right) = *verdict else { continue };
            let has_both = usage.is_key() && fields.iter().any(|it| it.2 == right);
            if !has_both && !is_working(input, spec) {
                found.push(finding(spec, usage, field, name, right));
            }
        }
    }
    found
}

/// The fields of an object that may have a well-known name, each with its name.
fn fields(spec: &Spec) -> Vec<(Usage, &Node, &str)> {
    let mut places =
        vec![(Usage::Annotation, spec.root.select("metadata.annotations.*")), (Usage::Label, spec.root.select("metadata.labels.*"))];
    match spec.id.kind {
        Kind::Ingress => {
            let class = spec.root.at("spec.ingressClassName").or(spec.annotation("kubernetes.io/ingress.class"));
            places.push((Usage::IngressClass, class.into_iter().collect()));
        }
        Kind::StorageClass => places.push((Usage::Driver, spec.root.select("provisioner"))),
        Kind::PersistentVolume => places.push((Usage::Driver, spec.root.select("spec.csi.driver"))),
        _ => {}
    }
    if let Some(template) = spec.pod_template() {
        places.push((Usage::NodeLabel, template.select("spec.nodeSelector.*")));
        places.push((Usage::Driver, template.select("spec.volumes.*.csi.driver")));
        if spec.id.kind != Kind::Pod {
            places.push((Usage::Annotation, template.select("metadata.annotations.*")));
            places.push((Usage::Label, template.select("metadata.labels.*")));
        }
    }
    let all = places.into_iter().flat_map(|(usage, nodes)| nodes.into_iter().map(move |field| (usage, field)));
    all.filter_map(|(usage, field)| Some((usage, field, if usage.is_key() { field.key.as_str() } else { field.text()? }))).collect()
}

/// The well-known name of which `name` is a misspelling.
fn meant(usage: Usage, name: &str) -> Option<&'static str> {
    if usage.known().contains(&name) || is_placeholder(name) {
        return None;
    }
    usage.known().iter().copied().filter(|known| is_typo(name, known)).min_by_key(|known| edit_distance(name, known))
}

/// Compares word by word, because real names often differ in a short word or a number: `ebs` and `efs`, `nginx` and `nginx2`.
fn is_typo(name: &str, known: &str) -> bool {
    if name.len().abs_diff(known.len()) > 2 || name.contains(|c: char| c.is_ascii_digit()) != known.contains(|c: char| c.is_ascii_digit()) {
        return false;
    }
    let words = |text: &str| text.split(|c: char| !c.is_ascii_alphanumeric()).map(str::to_ascii_lowercase).collect::<Vec<_>>();
    let (written, right) = (words(name), words(known));
    // Prometheus turns all punctuation in an annotation's name into underscores.
    if written == right && known.starts_with("prometheus.io/") {
        return false;
    }
    let is_near = written.len() == right.len() && written.iter().zip(&right).all(|(one, other)| is_same_word(one, other));
    (is_near || written.concat() == right.concat()) && edit_distance(name, known) <= 2
}

fn is_same_word(written: &str, right: &str) -> bool {
    match right.len() {
        // Only a swap of two letters.
        0..=3 => written.len() == right.len() && right.chars().all(|it| written.contains(it)) && edit_distance(written, right) <= 1,
        length => written.chars().next() == right.chars().next() && edit_distance(written, right) <= if length < 7 { 1 } else { 2 },
    }
}

fn finding(spec: &Spec, usage: Usage, field: &Node, name: &str, right: &str) -> Candidate {
    let (what, why) = usage.wording();
    let edit = if usage.is_key() { Edit::rename(spec, field, right) } else { Edit::set(spec, field, right) };
    let step = match usage {
        Usage::IngressClass => command!("kubectl get ingressclasses").suggest(say!(shows_classes_exist)),
        Usage::Driver => command!("kubectl get csidrivers").suggest(say!(shows_drivers_installed)),
        Usage::NodeLabel => command!("kubectl get nodes --show-labels").suggest(say!(shows_labels_nodes)),
        Usage::Annotation | Usage::Label => describe(&spec.id, say!(shows_labels_annotations)),
    };
    Candidate::warning(say!(title, what, name, object = described(&spec.id), right))
        .likely()
        .about(&spec.id)
        .why(why)
        .fix(say!(fix, right))
        .run(step)
        .proof(Proof::new(field.span, say!(note)).with_edit(edit))
}
