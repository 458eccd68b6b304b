//! The steps of the guided lesson. Most of the content comes from articles, explanations, questions and findings; this module arranges it
//! for a class.

mod add_ons;
mod commands;
mod components;
mod nodes;
pub(super) mod outage;
mod reading;
mod rows;
mod service;
mod taint;

use std::collections::BTreeSet;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::result::finding;
use porthole_explain::article::Article;
use porthole_explain::articles::article_for;
use porthole_explain::explanation::Explanation;
use porthole_explain::journey::{Hop, Journey, Subject};
use porthole_explain::panel::explain;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::hosting::hosting;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_model::products;
use porthole_model::records::record;
use porthole_session::report::Report;

use crate::lesson::case::Case;
use crate::lesson::journeys::journey;
use crate::lesson::parts::parts;
use crate::lesson::texts::filled;
use crate::lesson::{Chapter, Covered, Notes, Rows, Step};
pub(super) use reading::TOGETHER;

/// An entry of `steps.yaml`. `crates/codegen/src/lesson.rs` describes the fields.
struct StepTexts {
    id: &'static str,
    chapter: Chapter,
    minutes: u32,
    read_on: &'static [&'static str],
    title: Option<Text>,
    screen: &'static [Text],
    ask: Text,
    mistake: Option<Text>,
    point_at: Option<Text>,
    answer: Option<Text>,
}

static TEXTS: &[StepTexts] = include!(concat!(env!("OUT_DIR"), "/steps.rs"));

/// Maximum number of evidence lines for one answer.
const MAX_LINES: usize = 5;

/// The components of the course, by product.
const COMPONENTS: [&str; 6] = ["kube-apiserver", "etcd", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"];

/// The guided lesson about the pasted cluster, step by step.
pub fn steps(report: &Report) -> Vec<Step> {
    let cni = report.cluster.cni.as_ref().map_or("cni", |it| it.value.as_str());
    let mut steps = nodes::steps(report);
    steps.extend(COMPONENTS.into_iter().chain([cni, "coredns"]).filter_map(|it| component(report, it)));
    let [command, request] = Subject::ALL.map(|subject| journey(report, subject, &[]));
    if let Some(step) = steps.iter_mut().find(|step| step.id == "kube-apiserver") {
        step.journey = Some(command.clone());
    }
    steps.extend(add_ons::steps(report));
    steps.extend(following("follow-command", Subject::Command, command));
    steps.extend(service::steps(report));
    steps.extend(following("follow-request", Subject::Request, request));
    reading::add_steps(report, &mut steps);
    // A part appears with the first step that is about it. Nodes and their sections are there from the start.
    let mut drawn: BTreeSet<PartId> = BTreeSet::new();
    for step in &mut steps {
        for part in step.lit.iter().filter(|it| !matches!(it, PartId::Node(_) | PartId::Section { .. })) {
            if drawn.insert(part.clone()) {
                step.drawn.push(part.clone());
            }
        }
    }
    steps
}

/// Builds a step from its entry in `steps.yaml`. The entry's answer, if any, is the first to be revealed.
fn step(id: &str, case: Case, lit: Vec<PartId>) -> Option<Step> {
    let texts = TEXTS.iter().find(|it| it.id == id)?;
    let optional = |text: Option<Text>| text.map_or_default(|text| filled(text, &case));
    let answer = optional(texts.answer);
    let notes = Notes {
        ask: filled(texts.ask, &case),
        mistake: optional(texts.mistake),
        point_at: optional(texts.point_at),
        minutes: texts.minutes,
    };
    Some(Step {
        id: id.to_owned(),
        chapter: texts.chapter,
        title: optional(texts.title),
        screen: texts.screen.iter().map(|text| filled(*text, &case)).collect(),
        rows: Rows::default(),
        notes,
        lit,
        lost: Vec::new(),
        drawn: Vec::new(),
        covered: if answer.en.is_empty() { Vec::new() } else { vec![Covered::new(answer, case.evidence)] },
        read_on: texts.read_on.iter().copied().map(str::to_owned).collect(),
        run: None,
        journey: None,
        course: None,
    })
}

/// A step whose answers are the steps of a path.
fn following(id: &str, subject: Subject, journey: Journey) -> Option<Step> {
    let answer = |(hop, number): (&Hop, usize)| {
        let text = match &hop.obstacle {
            Some(why) => phrase!("{number}. The path stops here. {why}", "{number}. 流程在这里中断。{why}", number = number, why = why),
            None => phrase!("{number}. {words}", "{number}. {words}", number = number, words = hop.words),
        };
        Covered::new(text, Vec::new())
    };
    let covered = journey.reached().iter().zip(1..).map(answer).collect();
    Some(Step { title: subject.title().phrase(), covered, journey: Some(journey), ..step(id, Case::new(), Vec::new())? })
}

/// The step for a component: its article, what fails without it, and its state in this cluster.
fn component(report: &Report, product: &str) -> Option<Step> {
    let cluster = &report.cluster;
    let mut lit = parts(cluster, product);
    let about = match lit.first() {
        Some(_) if product == "etcd" && cluster.topology.quorum.is_some_and(|it| it.members > 1) => {
            lit.push(PartId::Quorum);
            PartId::Quorum
        }
        Some(PartId::Pod(_)) => PartId::Product(product.to_owned()),
        _ => PartId::Component { product: product.to_owned(), node: cluster.nodes.keys().next().cloned().unwrap_or_default() },
    };
    let whole = cluster.scope.covers_all(&Kind::Pod);
    // k3s runs even the kubelet inside its own process.
    let inside = product == "kubelet" && cluster.distribution.as_ref().is_some_and(|it| it.value == "k3s");
    let is_talos = nodes::is_distribution(cluster, &["talos"]);
    let is_service = is_talos && product == "etcd" && lit.is_empty();
    let unseen = inside || is_service || lit.is_empty() && product != "kubelet" && whole;
    let id = if cluster.cni.as_ref().is_some_and(|it| it.value == product) { "cni" } else { product };
    let elsewhere = lit.is_empty() && cluster.cni.is_some() && id == "cni" && !whole;
    if elsewhere {
        lit = placed(cluster, product);
    }
    let mut explained = explain(report, &about);
    if elsewhere && !explained.state.is_empty() {
        explained.state.insert(0, phrase!("None of its Pods are in this list.", "这份列表里没有它的 Pod。"));
    }
    let mut step = article_step(id, article_for(product)?, &explained, lit)?;
    if unseen {
        step.covered.truncate(1);
        if products::product(product).is_some_and(|known| known.role.is_control_plane()) {
            step.lit = placed(cluster, product);
            step.lit.push(PartId::Product(product.to_owned()));
        }
        step.covered.push(Covered::new(nodes::unseen(cluster, product).phrase(), Vec::new()));
        step.run = None;
        // The pointer refers to the component's pods, and there are none.
        step.notes.point_at = Phrase::default();
    }
    // The pointer names pods that a hosted control plane lacks, or a shell that Talos lacks.
    let is_hosted = hosting(cluster).is_some() && products::product(product).is_some_and(|known| known.role.is_control_plane());
    if is_hosted || is_talos && product == "kubelet" {
        step.notes.point_at = Phrase::default();
    }
    if product == "cni" && !whole {
        step = needs(step, nodes::list_of_pods());
    }
    if id != product {
        step.title = Phrase::untranslated(products::name(product));
        // All pod networks share one article.
        step.covered.extend(record(product).map(|record| Covered::new(record.does.phrase(), Vec::new())));
    }
    Some(step)
}

/// The API server pod whose command line the text shows, or else any.
fn described_api_server(cluster: &Cluster) -> Option<&Pod> {
    let servers = || cluster.pods_of(Role::ApiServer);
    servers().find(|pod| pod.containers.iter().any(|container| container.command.len() > 1)).or_else(|| servers().next())
}

/// The parts for a product on the first few nodes, for when its pods were not pasted.
pub(crate) fn placed(cluster: &Cluster, product: &str) -> Vec<PartId> {
    cluster.nodes.keys().take(MAX_LINES).map(|node| PartId::Component { product: product.to_owned(), node: node.clone() }).collect()
}

/// A step from an article and the explanation of a part.
fn article_step(id: &str, article: &Article, about: &Explanation, lit: Vec<PartId>) -> Option<Step> {
    let mut step = step(id, Case::new(), lit)?;
    step.title = article.name.phrase();
    step.screen.insert(0, article.picture.phrase());
    step.notes.point_at = article.check.phrase();
    // Unless the step has its own answer, use the article's.
    if step.covered.is_empty() {
        step.covered.push(Covered::new(article.without.phrase(), Vec::new()));
    }
    if !about.state.is_empty() {
        let evidence = about.evidence.iter().take(MAX_LINES).cloned().collect();
        step.covered.push(Covered::new(joined(about.state.iter().take(2)), evidence));
    }
    step.read_on.insert(0, article.id.to_owned());
    // Suggest a command only if the text has no evidence.
    step.run = about.next.first().filter(|_| about.evidence.is_empty()).cloned();
    Some(step)
}

/// The title of a finding as a sentence.
pub(super) fn sentence(title: &Phrase) -> Phrase {
    Phrase { en: format!("{}.", title.en), zh: format!("{}。", title.zh) }
}

/// Joins sentences into a paragraph.
fn joined<'a>(sentences: impl Iterator<Item = &'a Phrase>) -> Phrase {
    let mut out = Phrase::default();
    for it in sentences {
        if !out.en.is_empty() {
            out.en.push(' ');
        }
        out.en.push_str(&it.en);
        out.zh.push_str(&it.zh);
    }
    out
}

/// Replaces a step's answers with the command whose output is missing.
fn needs(mut step: Step, command: finding::Step) -> Step {
    step.covered.clear();
    step.run = Some(command);
    step
}
