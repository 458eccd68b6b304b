//! The extra detail shown in spare space when only a few objects were pasted: the fields of workloads and Services, and the objects that
//! they refer to.

use std::collections::BTreeSet;

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::base::strings::truncate;
use crate::layout::card::Card;
use crate::layout::diagram::apps::cards::{is_given, target};
use crate::layout::diagram::apps::row::{Field, NEEDS, Row, SERVICE, WORKLOAD};
use crate::layout::diagram::chips::{SMALL, words};
use crate::layout::health::Ranked;
use crate::layout::measure::ems;
use crate::layout::scene::{Caption, Drawn, Health};
use crate::model::graph::{Link, Relation, State};
use crate::model::part::PartId;
use crate::model::spec::{ContainerPort, Form, Node, Selector, ServicePort, Spec};
use crate::{phrase, text};

const MAX_CONTAINERS: usize = 3;
/// Maximum number of cards added to a row.
const MAX_SPARE_CARDS: usize = 4;
/// A longer value is shortened in its last line.
const MAX_LINES_PER_FIELD: usize = 4;
const MAX_VALUE_CHARS: usize = 240;
/// The part of a card's width that its fields cannot use.
const FIELD_MARGINS: f32 = 28.0;

/// The placeholder for the pods of a Service that was pasted alone.
pub(super) fn unseen_pods() -> PartId {
    PartId::Component { product: "pod".to_owned(), node: String::new() }
}

/// Whether it is the selector of a Service whose pods were not pasted.
pub(super) fn selects_unseen_pods(link: &Link) -> bool {
    let has_selector = link.from.kind == Kind::Service && link.relation == Relation::Selects && !link.field.children().is_empty();
    has_selector && link.state == State::NotPasted && link.targets.is_empty()
}

/// Collects the fields and the spare cards of a row. `drawn` has the parts so far, and `is_alone` says that there is no other row.
pub(super) fn add(report: &Ranked<'_>, row: &mut Row, is_alone: bool, drawn: &mut BTreeSet<PartId>) {
    let cluster = &report.cluster;
    let graph = &cluster.graph;
    let is_whole = |it: &&Spec| it.form != Form::Row;
    for card in row.lanes.get(SERVICE).into_iter().flatten() {
        let Some(spec) = card.objects.first().and_then(|id| graph.spec(id)).filter(is_whole) else { continue };
        row.fields.insert(card.id.clone(), of_service(spec));
        let lacks_pods = row.lanes.get(WORKLOAD).is_some_and(Vec::is_empty) && graph.selection(&spec.id).is_some_and(selects_unseen_pods);
        if is_alone && lacks_pods && card.health < Health::Look && drawn.insert(unseen_pods()) {
            let captions = vec![words(phrase!("Selected pods", "选中的 Pod")), words(phrase!("not shown", "未展示"))];
            row.spare.push((WORKLOAD, Card { health: Health::Unknown, presence: Drawn::NotShown, ..Card::new(unseen_pods(), captions) }));
        }
    }
    for card in row.lanes.get(WORKLOAD).into_iter().flatten() {
        let Some(spec) = card.objects.iter().take(3).find_map(|id| graph.workload_of(cluster, id)).filter(is_whole) else { continue };
        row.fields.insert(card.id.clone(), of_workload(spec));
        for link in graph.links_from(&spec.id).iter().filter(|it| it.relation != Relation::Selects && !is_given(&it.wanted)) {
            // A pasted Service has a row of its own.
            let Some(needed) = target(report, link).filter(|it| link.wanted.kind != Kind::Service || it.presence != Drawn::Seen) else {
                continue;
            };
            if row.spare.len() < MAX_SPARE_CARDS && drawn.insert(needed.id.clone()) {
                row.spare.push((NEEDS, needed));
            }
        }
    }
    row.fields.retain(|_, it| !it.is_empty());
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
        all.push(words(Phrase { en: en + &first, zh: zh + &first }));
        all.extend(wrapped.map(|it| words(Phrase::untranslated(it))));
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
