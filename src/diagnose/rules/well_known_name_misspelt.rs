//! A class, a driver or a key is one or two letters away from a well-known name, so the controller that it is meant for ignores it.

mod names;

use std::collections::BTreeMap;

use self::names::{ANNOTATIONS, DRIVERS, INGRESS_CLASSES, LABELS, NODE_LABELS};
use crate::diagnose::families::wiring::{describe, described, is_unchosen, is_working};
use crate::diagnose::rule::prelude::*;
use crate::model::graph::edit_distance;
use crate::model::spec::{Node, is_placeholder};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "An ingress class, storage driver, annotation or label looks like a misspelling of a well-known name.",
        "Ingress 类、存储驱动、注解或标签疑似某个常见名称的拼写错误。"
    ),
    needs: "kubectl get ingress,storageclass -o yaml",
    check,
    ..Rule::DEFAULT
};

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
    fn wording(self) -> (Phrase, Phrase) {
        let ignored = || {
            phrase!(
                "Controllers match keys exactly, so this one is silently ignored.",
                "控制器只读取完全一致的键，因此该键会被忽略且不报错。"
            )
        };
        match self {
            Self::IngressClass => (
                phrase!("ingress class", "Ingress 类"),
                phrase!(
                    "No controller serves the Ingress unless a class with this name exists.",
                    "除非存在同名的类，否则没有控制器会处理该 Ingress。"
                ),
            ),
            Self::Driver => (
                phrase!("storage driver", "存储驱动"),
                phrase!(
                    "No volume is created or mounted unless a driver with this name is installed.",
                    "除非安装了同名的驱动，否则卷不会被创建或挂载。"
                ),
            ),
            Self::Annotation => (phrase!("annotation", "注解"), ignored()),
            Self::Label => (phrase!("label", "标签"), ignored()),
            Self::NodeLabel => (
                phrase!("node label", "节点标签"),
                phrase!("The pods stay Pending unless a node has this label.", "除非有节点带有该标签，否则 Pod 会一直处于 Pending。"),
            ),
        }
    }
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    // Most names repeat in many objects.
    let mut verdicts: BTreeMap<(Usage, &str), Option<&'static str>> = BTreeMap::new();
    let mut found = Vec::new();
    for spec in cluster.graph.specs().iter().filter(|it| it.form > Form::Row && !is_unchosen(cluster, it)) {
        // A pod or ReplicaSet repeats the typo of its controller.
        if spec.pod_spec().is_some() && cluster.graph.workload_of(cluster, &spec.id).is_none_or(|it| it.id != spec.id) {
            continue;
        }
        let fields = fields(spec);
        for &(usage, field, name) in &fields {
            let verdict = verdicts.entry((usage, name)).or_insert_with(|| meant(usage, name).filter(|_| !usage.is_defined(cluster, name)));
            let Some(right) = *verdict else { continue };
            let has_both = usage.is_key() && fields.iter().any(|it| it.2 == right);
            if !has_both && !is_working(cluster, spec) {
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

fn finding(spec: &Spec, usage: Usage, field: &Node, name: &str, right: &str) -> Finding {
    let (what, why) = usage.wording();
    let edit = if usage.is_key() { Edit::rename(spec, field, right) } else { Edit::set(spec, field, right) };
    let step = match usage {
        Usage::IngressClass => command!("kubectl get ingressclasses").step(phrase!("which classes exist", "存在哪些类")),
        Usage::Driver => command!("kubectl get csidrivers").step(phrase!("which drivers are installed", "安装了哪些驱动")),
        Usage::NodeLabel => command!("kubectl get nodes --show-labels").step(phrase!("which labels the nodes have", "节点有哪些标签")),
        Usage::Annotation | Usage::Label => describe(&spec.id, phrase!("its labels and annotations", "它的标签和注解")),
    };
    Finding::warning(phrase!(
        "The {what} {name} of {object} is probably a typo for {right}",
        "{object} 的{what} {name} 很可能是 {right} 的拼写错误",
        what = what,
        name = name,
        object = described(&spec.id),
        right = right
    ))
    .likely()
    .about(&spec.id)
    .why(why)
    .fix(phrase!("Change it to `{right}`.", "把它改为 `{right}`。", right = right))
    .run(step)
    .proof(Proof::new(field.span, phrase!("the misspelt name", "拼错的名称")).with_edit(edit))
}
