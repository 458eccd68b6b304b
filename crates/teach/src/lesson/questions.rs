//! Homework questions that the pasted text can answer. Each seed gives a different set.
//!
//! Each kind of question consists of an entry in `questions.yaml` and a function that finds a `Case` in the cluster. The function returns a
//! case only if the text supports exactly one answer.

mod access;
mod components;
mod failure;
mod flags;
mod k3s;
mod network;
mod nodes;
mod outage;
mod pods;
pub(crate) mod services;
mod store;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::order::SharedSort;
use porthole_session::report::Report;

use crate::lesson::case::{Case, Input, Values, seeded_hash};
use crate::lesson::parts::parts;
use crate::lesson::spoilers::spoil_each_other;
use crate::lesson::texts::{filled, filled_term, filled_with};
use crate::lesson::{Chapter, Choice, Level, Question};

/// An entry of `questions.yaml`. `crates/codegen/src/lesson.rs` describes the fields.
struct QuestionTexts {
    id: &'static str,
    chapter: Chapter,
    level: Level,
    read_on: &'static str,
    topic: &'static str,
    ask: Text,
    right: Text,
    wrong_from_cluster: &'static [(Text, Text)],
    wrong: &'static [(Text, Text)],
    because: Text,
}

static TEXTS: &[QuestionTexts] = include!(concat!(env!("OUT_DIR"), "/questions.rs"));

/// Maximum number of questions in a set.
const MAX_QUESTIONS: usize = 15;

/// Maximum number of wrong choices in a question.
const MAX_WRONG_CHOICES: usize = 4;

type FindCase = fn(&Input<'_>) -> Option<Case>;

/// Every kind of question. The course's own homework comes first; set 0 includes it whenever the text can answer it.
const KINDS: &[(&str, FindCase)] = &[
    ("node-roles", nodes::roles),
    ("which-cni", network::which),
    ("k3s-cni", k3s::default_network),
    ("api-server-ha", access::highly_available),
    ("k3s-ha", k3s::highly_available),
    ("what-is-broken", access::what_is_broken),
    ("why-kubectl-answers", access::why_kubectl_answers),
    ("what-ready-proves", nodes::what_ready_proves),
    ("quorum-spare", store::spare),
    ("not-in-the-list", network::not_in_the_list),
    ("kube-proxy-count", network::kube_proxy),
    ("node-not-ready", nodes::not_ready),
    ("node-version", nodes::version),
    ("node-runtime", nodes::runtime),
    ("node-cordoned", nodes::cordoned),
    ("node-taint", nodes::taint),
    ("node-room", nodes::room),
    ("store", components::store),
    ("scheduler", components::scheduler),
    ("proxy", components::proxy),
    ("dns", components::names),
    ("delete-static", components::delete_static),
    ("kubelet", components::kubelet),
    ("leader", components::leader),
    ("picture", components::picture),
    ("replaced", pods::replaced),
    ("address", flags::address),
    ("flag-meaning", flags::meaning),
    ("flag-name", flags::named),
    ("audit-log", flags::audit),
    ("secrets", flags::secrets),
    ("own-etcd", flags::own_etcd),
    ("events", flags::events),
    ("ready-column", pods::ready_column),
    ("deployment-ready", pods::deployment),
    ("running-not-ready", pods::not_ready),
    ("most-restarts", pods::most_restarts),
    ("many-restarts", pods::many_restarts),
    ("crash-loop", pods::crash_loop),
    ("status-meaning", pods::status_meaning),
    ("exit-code", pods::exit_code),
    ("out-of-memory", pods::out_of_memory),
    ("previous-log", pods::previous_log),
    ("why-not-started", pods::why_not_started),
    ("completed", pods::completed),
    ("youngest-pod", pods::youngest),
    ("show-nodes", pods::show_nodes),
    ("pod-node", pods::its_node),
    ("service-pods", services::leads_to),
    ("no-endpoints", services::nobody),
    ("node-port", services::node_port),
    ("headless", services::headless),
    ("stable-address", services::stable),
    ("host-network", services::host_network),
    ("first-evicted", pods::first_evicted),
    ("power-cut", failure::power_cut),
    ("waits-for-a-person", failure::waits_for_a_person),
    ("stays", failure::stays),
    ("cut-off", failure::cut_off),
    ("old-news", failure::old_news),
    ("all-lost", failure::all_lost),
    ("budget-power", failure::budget_and_power),
    ("budget-drain", failure::budget_and_drain),
    ("no-majority", failure::no_majority),
    ("majority", failure::majority),
    ("still-sent", outage::still_sent),
    ("two-lost", outage::two_lost),
    ("takeover", outage::takeover),
    ("drain-waits", outage::drain_waits),
    ("delete-node", outage::delete_node),
    ("most-lost", outage::most_lost),
    ("cause", components::cause),
];

/// Number of leading entries in `KINDS` that are the course's own homework.
const COURSE_KINDS: usize = 11;

/// At most fifteen questions about the pasted cluster, in course order. The same text and seed always give the same set. Set 0 contains the
/// course's own homework. No question names the answer to another.
pub fn questions(report: &Report, seed: u32) -> Vec<Question> {
    let input = Input { report, cluster: &report.cluster, seed };
    // Order by priority: the course's own homework, then the rest shuffled by the seed.
    let mut kinds: Vec<(bool, u32, usize)> = KINDS
        .iter()
        .enumerate()
        .map(
            |(at, (id, _))| if seed == 0 && at < COURSE_KINDS { (false, 0, at) } else { (true, seeded_hash(seed.wrapping_add(1), id), at) },
        )
        .collect();
    kinds.sort_unstable();
    let mut all: Vec<(bool, &str, Question)> = Vec::new();
    for (extra, _, at) in kinds {
        let Some((question, topic)) = KINDS.get(at).and_then(|kind| build_question(&input, kind)) else { continue };
        let is_new_topic = topic.is_empty() || all.iter().all(|(_, have, _)| *have != topic);
        if is_new_topic && all.iter().all(|(.., other)| !spoil_each_other(other, &question)) {
            all.push((extra, topic, question));
        }
    }
    // Take questions from the chapters round-robin, so that no chapter fills the set.
    let mut taken: Vec<Question> = Vec::new();
    let mut rounds: Vec<(bool, usize, usize)> = Vec::new();
    for (at, (extra, _, question)) in all.iter().enumerate() {
        let before = all.iter().take(at).filter(|(_, _, it)| it.chapter == question.chapter).count();
        rounds.push((*extra, before, at));
    }
    rounds.sort_unstable();
    for (_, _, at) in rounds.into_iter().take(MAX_QUESTIONS) {
        taken.extend(all.get(at).map(|(.., question)| question.clone()));
    }
    taken.order_by_key(|it| (it.chapter, it.level));
    taken
}

/// One question of every kind that the text can answer.
pub fn every_question(report: &Report, seed: u32) -> Vec<Question> {
    let input = Input { report, cluster: &report.cluster, seed };
    KINDS.iter().filter_map(|kind| Some(build_question(&input, kind)?.0)).collect()
}

/// Builds a question of one kind and returns it with its topic; `None` unless the text supports exactly one answer.
fn build_question(input: &Input<'_>, (kind, find): &(&'static str, FindCase)) -> Option<(Question, &'static str)> {
    let (case, texts) = (find(input)?, TEXTS.iter().find(|it| it.id == *kind)?);
    let choice = |(text, why): (Phrase, Phrase)| Choice { parts: parts(input.cluster, &text.en), text, why };
    let right = choice((filled(texts.right, &case), Phrase::default()));
    let wrong = |&(text, why): &(Text, Text), more: &Values| (filled_with(text, &case, more), filled_with(why, &case, more));
    let supplied = case.others.iter().flat_map(|other| texts.wrong_from_cluster.iter().map(move |it| wrong(it, other)));
    let mut choices = vec![right.clone()];
    for (text, why) in supplied.chain(texts.wrong.iter().map(|it| wrong(it, &Values::new()))) {
        if choices.len() <= MAX_WRONG_CHOICES && choices.iter().all(|it| it.text.en != text.en && it.text.zh != text.zh) {
            choices.push(choice((text, why)));
        }
    }
    choices.order_by(|a, b| a.text.cmp(&b.text));
    let question = Question {
        id: if case.of.is_empty() { (*kind).to_owned() } else { format!("{kind}/{}", case.of) },
        chapter: texts.chapter,
        level: texts.level,
        ask: filled(texts.ask, &case),
        because: filled(texts.because, &case),
        correct: choices.iter().position(|it| it.text == right.text)?,
        read_on: filled_term(texts.read_on, &case),
        evidence: case.evidence,
        choices,
    };
    (question.choices.len() > 1 && !question.evidence.is_empty()).then_some((question, texts.topic))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_has_texts_and_each_text_a_kind() {
        let mut kinds: Vec<&str> = KINDS.iter().map(|(id, _)| *id).collect();
        let mut texts: Vec<&str> = TEXTS.iter().map(|it| it.id).collect();
        kinds.sort_unstable();
        texts.sort_unstable();
        assert_eq!(kinds, texts);
        assert_eq!(KINDS.get(COURSE_KINDS - 1).map(|(id, _)| *id), Some("kube-proxy-count"));
    }
}
