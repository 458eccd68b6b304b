//! The fields that an opened card shows: those of its workload, its revisions and its Services.

use crate::base::i18n::{Phrase, Text};
use crate::base::kind::Kind;
use crate::base::strings::truncate;
use crate::layout::diagram::chips::SMALL;
use crate::layout::diagram::map::inventory::Item;
use crate::layout::health::{Ranked, Readiness};
use crate::layout::measure::ems;
use crate::layout::objects::{pod_image, template_image};
use crate::layout::scene::Caption;
use crate::layout::workloads::gather::Draft;
use crate::model::cluster::Cluster;
use crate::model::spec::{ContainerPort, Form, Node, Selector, ServicePort, Spec};
use crate::text;

const MAX_CONTAINERS: usize = 3;
const MAX_SERVICES: usize = 3;
const MAX_REVISIONS: usize = 4;
/// A longer value is shortened in its last line.
const MAX_LINES_PER_FIELD: usize = 4;
const MAX_VALUE_CHARS: usize = 240;
/// The part of a card's width that its fields cannot use.
const FIELD_MARGINS: f32 = 28.0;

/// A label and its value.
pub(super) type Field = (Text, String);

/// The fields of a card's workload and Services.
pub(super) fn of_card(cluster: &Cluster, item: &Item) -> Vec<Field> {
    let graph = &cluster.graph;
    let workload = item.holder.as_ref().and_then(|id| graph.spec(id)).filter(|it| it.form != Form::Row);
    let services = item.card.objects.iter().filter(|it| it.kind == Kind::Service).filter_map(|id| graph.spec(id)).take(MAX_SERVICES);
    workload.map(of_workload).into_iter().chain(services.map(of_service)).flatten().collect()
}

/// The `ReplicaSets` of a rollout, or the runs of a `CronJob`, each with its ready pods and its image.
pub(super) fn revisions(report: &Ranked<'_>, draft: &Draft<'_>) -> Vec<Field> {
    let sets = draft.sets.iter().filter(|_| draft.sets.len() > 1).take(MAX_REVISIONS);
    sets.map(|((kind, name), set)| {
        let count = Readiness::of(report, set.pods.iter().copied());
        let image = set.pods.first().and_then(|it| pod_image(it)).or_else(|| set.listed.and_then(template_image));
        let suffix = name.rsplit('-').next().unwrap_or(name);
        let label = if *kind == Kind::Job { text!("Job", "Job") } else { text!("Revision", "版本") };
        (label, format!("{suffix}, {}/{}{}", count.ready, count.all, image.map(|it| format!(", {it}")).unwrap_or_default()))
    })
    .collect()
}

fn of_workload(spec: &Spec) -> Vec<Field> {
    let mut fields = vec![
        (text!("Replicas", "副本数"), value(&spec.root, "spec.replicas")),
        (text!("Schedule", "执行计划"), value(&spec.root, "spec.schedule")),
        (text!("Pod labels", "Pod 标签"), spec.pod_labels().map(Node::printed_labels).unwrap_or_default()),
    ];
    let containers = spec.running_containers();
    for container in containers.iter().copied().take(MAX_CONTAINERS) {
        let ports: Vec<String> = ContainerPort::of(container).into_iter().filter_map(container_port).collect();
        fields.extend([
            (text!("Container", "容器"), value(container, "name")),
            (text!("Image", "镜像"), value(container, "image")),
            (text!("Ports", "端口"), ports.join(", ")),
        ]);
    }
    let others: Vec<&str> = containers.iter().skip(MAX_CONTAINERS).filter_map(|it| it.text_at("name")).collect();
    fields.push((text!("Other containers", "其他容器"), others.join(", ")));
    fields.retain(|(_, it)| !it.is_empty());
    fields
}

fn of_service(spec: &Spec) -> Vec<Field> {
    let ports: Vec<String> = spec.service_ports().into_iter().filter_map(service_port).collect();
    let selector = spec.root.at("spec.selector").map(|it| Selector::new(it).to_string());
    let mut fields = vec![
        (text!("Service", "Service"), spec.name().to_owned()),
        (text!("Type", "类型"), value(&spec.root, "spec.type")),
        (text!("External name", "外部名称"), value(&spec.root, "spec.externalName")),
        (text!("Selector", "选择器"), selector.unwrap_or_default()),
        (text!("Ports", "端口"), ports.join(", ")),
    ];
    fields.retain(|(_, it)| !it.is_empty());
    fields
}

/// The text at a path; empty if there is none.
fn value(node: &Node, path: &str) -> String {
    node.text_at(path).unwrap_or_default().to_owned()
}

/// `8080 (http)`.
fn container_port(port: ContainerPort<'_>) -> Option<String> {
    let name = port.name.and_then(Node::text).map(|it| format!(" ({it})")).unwrap_or_default();
    Some(with_protocol(port.number.text()?, port.protocol) + &name)
}

/// `80 → 8080`.
fn service_port(port: ServicePort<'_>) -> Option<String> {
    let to = port.target.and_then(Node::text).map(|it| format!(" → {it}")).unwrap_or_default();
    Some(with_protocol(port.number.text()?, port.protocol) + &to)
}

/// TCP is left out, because it is the default.
fn with_protocol(number: &str, protocol: &str) -> String {
    if protocol == "TCP" { number.to_owned() } else { format!("{number}/{protocol}") }
}

/// The fields as lines that fit into a card of this width, in both languages.
pub(super) fn lines(fields: &[Field], width: f32) -> Vec<Caption> {
    let room = (width - FIELD_MARGINS) / SMALL;
    let mut all = Vec::new();
    for (label, value) in fields {
        let (en, zh) = (format!("{}: ", label.en()), format!("{}：", label.zh()));
        let mut wrapped = wrap(&truncate(value, MAX_VALUE_CHARS), ems(&en).max(ems(&zh)), room).into_iter();
        let first = wrapped.next().unwrap_or_default();
        all.push(Caption::Field(Phrase { en: en + &first, zh: zh + &first }));
        all.extend(wrapped.map(|it| Caption::Field(Phrase::untranslated(it))));
    }
    all
}

/// Breaks a value after separators, and inside a word only if that is longer than a line. The first line begins at `indent`.
fn wrap(value: &str, indent: f32, room: f32) -> Vec<String> {
    let mut done = Vec::new();
    let (mut line, mut used) = (String::new(), indent);
    for word in value.split_inclusive([',', '/', '@', ' ', '=']) {
        let pieces: Vec<String> = if ems(word) > room { word.chars().map(String::from).collect() } else { vec![word.to_owned()] };
        for piece in pieces {
            if used + ems(&piece) > room && done.len() + 1 < MAX_LINES_PER_FIELD {
                done.push(std::mem::take(&mut line));
                used = 0.0;
            }
            used += ems(&piece);
            line.push_str(&piece);
        }
    }
    done.push(line);
    done
}
