//! Steps on the API endpoint, the API server's flags, and conclusions from all outputs.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_diagnose::families::flags_step::describe;
use porthole_diagnose::result::finding::{Evidence, Finding};
use porthole_explain::articles::article;
use porthole_explain::explanation::{FlagNote, Verdict};
use porthole_explain::flags::look_up;
use porthole_explain::panel::explain;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_session::report::Report;

use crate::lesson::case::Case;
use crate::lesson::parts::parts;
use crate::lesson::spoilers::spoil_each_other;
use crate::lesson::steps::rows::rows;
use crate::lesson::steps::{MAX_LINES, article_step, described_api_server, joined, needs, outage, placed, sentence, step};
use crate::lesson::{Chapter, Covered, Question, Step, every_question};

/// Maximum number of flags or findings in one step.
const MAX_ITEMS: usize = 5;

/// The questions that the class answers together, in this order.
pub(in crate::lesson) const TOGETHER: [&str; 6] =
    ["what-is-broken", "api-server-ha", "why-kubectl-answers", "what-ready-proves", "not-in-the-list", "quorum-spare"];

/// Each vote whose answer a component's step would state, with that step. The votes on one step are in this order.
const AFTER_COMPONENT: [(&str, &str); 4] =
    [("api-server-ha", "kube-apiserver"), ("why-kubectl-answers", "kube-apiserver"), ("quorum-spare", "etcd"), ("not-in-the-list", "cni")];

/// Adds the steps after the components, and puts each vote before anything that reveals its answer.
pub(crate) fn add_steps(report: &Report, steps: &mut Vec<Step>) {
    steps.extend([way(report), flags(report)].into_iter().flatten());
    let questions = every_question(report, 0);
    for vote in TOGETHER.iter().filter_map(|id| vote_step(report, questions.iter().find(|it| it.id == *id)?)) {
        insert_vote(steps, vote);
    }
    steps.extend(incident(report));
    steps.extend(outage::steps(report));
    steps.extend(overlooked(report));
    steps.extend(homework(&questions, steps));
}

fn insert_vote(steps: &mut Vec<Step>, mut vote: Step) {
    let position = |id: &str| steps.iter().position(|step| step.id == id);
    // The step on the pod list marks the failing pods.
    if let Some(at) = position("pod-list").filter(|_| vote.id == "what-is-broken") {
        vote.chapter = Chapter::Components;
        return steps.insert(at, vote);
    }
    let component = AFTER_COMPONENT.iter().find(|(id, _)| *id == vote.id).and_then(|(_, component)| position(component));
    let Some(at) = component else { return steps.push(vote) };
    if let Some(step) = steps.get_mut(at) {
        // The answers with evidence describe this cluster, which is now the vote's job.
        step.covered.retain(|answer| answer.evidence.is_empty());
        vote.chapter = step.chapter;
    }
    let earlier_votes = steps.iter().skip(at + 1).take_while(|step| step.is_vote()).count();
    steps.insert(at + 1 + earlier_votes, vote);
}

/// The preferred homework questions, best first. The lesson prepares for them without answering them.
const HOMEWORK: [&str; 7] = ["delete-static", "two-lost", "crash-loop", "node-cordoned", "completed", "previous-log", "show-nodes"];

/// The final step: questions that each learner answers alone. Other than the preferred ones, none is about a line that the `earlier` steps quote.
fn homework(questions: &[Question], earlier: &[Step]) -> Option<Step> {
    let mut step = step("homework", Case::new(), Vec::new())?;
    let answers = earlier.iter().flat_map(|step| &step.covered);
    let quoted: Vec<_> = answers.flat_map(|answer| &answer.evidence).map(|it| (it.span.source, it.span.line)).collect();
    let is_new = |question: &Question| question.evidence.iter().all(|it| !quoted.contains(&(it.span.source, it.span.line)));
    let preferred = HOMEWORK.iter().filter_map(|kind| questions.iter().find(|it| it.kind() == *kind));
    let others = questions.iter().filter(|it| !TOGETHER.contains(&it.kind()) && !HOMEWORK.contains(&it.kind()) && is_new(it));
    let mut own: Vec<&Question> = Vec::new();
    for question in preferred.chain(others) {
        if own.len() < 2 && own.iter().all(|other| !spoil_each_other(other, question)) {
            own.push(question);
        }
    }
    for (at, question) in own.into_iter().enumerate() {
        let right = question.choices.get(question.correct)?;
        step.screen.push(numbered(at + 1, &question.ask));
        step.covered.push(Covered::new(numbered(at + 1, &right.text), question.evidence.iter().take(MAX_LINES).cloned().collect()));
        if !step.read_on.contains(&question.read_on) {
            step.read_on.push(question.read_on.clone());
        }
    }
    (!step.covered.is_empty()).then_some(step)
}

/// `1. Which plugin …`, `A. Calico`.
fn numbered(mark: impl std::fmt::Display, text: &Phrase) -> Phrase {
    Phrase { en: format!("{mark}. {}", text.en), zh: format!("{mark}. {}", text.zh) }
}

/// The step on `kubectl cluster-info`.
fn way(report: &Report) -> Option<Step> {
    let about = explain(report, &PartId::Endpoint);
    let mut way = article_step("cluster-info", article("load-balancer-endpoint")?, &about, vec![PartId::Kubectl, PartId::Endpoint])?;
    // Keep the first lines, which show the address; the rest show the API servers.
    for it in &mut way.covered {
        it.evidence.truncate(2);
    }
    let command = || command!("kubectl cluster-info").step(phrase!("the address that kubectl uses", "kubectl 使用的地址"));
    Some(if report.cluster.endpoints.is_empty() { needs(way, command()) } else { way })
}

/// The flags of the API server that the text shows, notable ones first.
fn flags(report: &Report) -> Option<Step> {
    let pod = described_api_server(&report.cluster)?;
    let part = PartId::Pod(pod.id.clone());
    let notes = explain(report, &part).flags;
    let mut step = step("flags", Case::new(), vec![part])?;
    if notes.is_empty() {
        return Some(needs(step, describe(pod).step()));
    }
    let good = |it: &&FlagNote| it.verdict != Verdict::Plain;
    let plain = notes.iter().filter(|it| !good(it));
    step.covered = notes.iter().filter(good).chain(plain).take(MAX_ITEMS).map(flag).collect();
    // The class needs to see the settings before it can judge them.
    let settings: Vec<&str> = step.covered.iter().map(|it| it.short_text.en.as_str()).collect();
    step.screen.push(Phrase::untranslated(settings.join(" ")));
    let known = notes.iter().filter(|it| !look_up(&it.flag).is_empty());
    step.read_on.extend(known.take(2).map(|it| format!("kube-apiserver --{}", it.flag)));
    Some(step)
}

fn flag(note: &FlagNote) -> Covered {
    let set = if note.value.is_empty() { format!("`--{}`", note.flag) } else { format!("`--{}={}`", note.flag, note.value) };
    let named = Phrase { en: format!("{set}: {}", note.meaning.en), zh: format!("{set}：{}", note.meaning.zh) };
    let text = joined(std::iter::once(&named).chain(&note.remark));
    Covered { text, short_text: Phrase::untranslated(set), evidence: note.evidence.iter().cloned().collect() }
}

/// Turns a homework question into a step for the whole class.
fn vote_step(report: &Report, question: &Question) -> Option<Step> {
    let right = question.choices.get(question.correct)?;
    let lit = match question.kind() {
        "api-server-ha" | "why-kubectl-answers" => parts(&report.cluster, "kube-apiserver"),
        "quorum-spare" => vec![PartId::Quorum],
        "not-in-the-list" => report.cluster.cni.iter().flat_map(|it| placed(&report.cluster, &it.value)).collect(),
        _ if right.parts.is_empty() => named(&report.cluster, &question.ask),
        _ => right.parts.clone(),
    };
    let mut step = step(&question.id, Case::new(), lit)?;
    // Show the choices, so that the class can vote.
    let choices = ('A'..='Z').zip(&question.choices);
    step.screen = std::iter::once(question.ask.clone()).chain(choices.clone().map(|(letter, it)| numbered(letter, &it.text))).collect();
    let letter = choices.map(|(letter, _)| letter).nth(question.correct)?;
    // For these two questions, the last wrong choice is the common mistake.
    let last = matches!(question.kind(), "api-server-ha" | "why-kubectl-answers");
    let mut wrong = question.choices.iter().filter(|it| !it.why.en.is_empty());
    let wrong = if last { wrong.next_back() } else { wrong.next() };
    step.notes.mistake = wrong.map_or_else(Phrase::default, |it| Phrase {
        en: format!("\"{}.\" {}", it.text.en, it.why.en),
        zh: format!("“{}。”{}", it.text.zh, it.why.zh),
    });
    // An explanation that begins with the chosen name makes it redundant.
    let text = if question.because.en.starts_with(&format!("`{}`", right.text.en)) {
        numbered(letter, &question.because)
    } else {
        joined([&numbered(letter, &sentence(&right.text)), &question.because].into_iter())
    };
    step.covered = vec![Covered::new(text, question.evidence.clone())];
    step.read_on = vec![question.read_on.clone()];
    if question.kind() == "what-is-broken" {
        // The diagram would give the answer away, so the class reads the list first.
        let chosen = |it: &&Pod| question.choices.iter().any(|choice| choice.text.en == it.id.name);
        step.rows = rows(&report.cluster, &Kind::Pod, report.cluster.pods.values().filter(chosen).map(|it| &it.sightings));
    } else if matches!(question.kind(), "api-server-ha" | "why-kubectl-answers") {
        step.rows = rows(&report.cluster, &Kind::Pod, report.cluster.pods_of(Role::ApiServer).map(|it| &it.sightings));
    }
    Some(step)
}

/// The nodes that a question is about.
fn named(cluster: &Cluster, ask: &Phrase) -> Vec<PartId> {
    cluster.nodes.keys().filter(|it| ask.en.split([' ', '`']).any(|word| word == it.as_str())).map(|it| PartId::Node(it.clone())).collect()
}

/// The diagram parts for the first few objects.
fn lit<'a>(objects: impl Iterator<Item = &'a ObjectRef>) -> Vec<PartId> {
    let part = |id: &ObjectRef| if id.kind == Kind::Node { PartId::Node(id.name.clone()) } else { PartId::Pod(id.clone()) };
    objects.take(MAX_LINES).map(part).collect()
}

fn lines(finding: &Finding) -> Vec<Evidence> {
    finding.evidence.iter().take(MAX_LINES).cloned().collect()
}

/// The first incident with an effect, as cause and effect.
fn incident(report: &Report) -> Option<Step> {
    let findings = &report.diagnosis.findings;
    let incident = report.diagnosis.incidents.iter().find(|it| !it.effects.is_empty())?;
    let root = findings.get(incident.root)?;
    let mut step = step("incident", Case::new(), lit(root.objects()))?;
    let title = sentence(&root.title);
    step.covered.push(Covered { text: joined([&title, &root.why].into_iter()), short_text: title, evidence: lines(root) });
    for effect in incident.effects.iter().take(MAX_ITEMS) {
        let Some(finding) = findings.get(effect.finding) else { continue };
        step.covered.push(Covered::new(sentence(&finding.title), lines(finding)));
    }
    step.run = incident.settle.first().cloned();
    Some(step)
}

/// The step on findings that belong to no incident.
fn overlooked(report: &Report) -> Option<Step> {
    let (posture, notes) = report.diagnosis.of_no_incident();
    let findings: Vec<&Finding> =
        notes.iter().chain(&posture).filter_map(|at| report.diagnosis.findings.get(*at)).take(MAX_ITEMS - 1).collect();
    let first = findings.first()?;
    let mut step = step("overlooked", Case::new(), lit(first.objects()))?;
    step.covered = findings.iter().map(|it| Covered::new(sentence(&it.title), lines(it))).collect();
    Some(step)
}
