//! The items of f09e732 that remain as deprecated wrappers, called with the signatures of that release.
#![allow(deprecated, reason = "these items are the subject of the tests")]

use porthole::diagnose::fields::{ready_of, replicas};
use porthole::diagnose::finding::{Place, Step};
use porthole::diagnose::look::cut;
use porthole::diagnose::quote::quote;
use porthole::explain::lesson::lesson;
use porthole::explain::lesson::question::Question;
use porthole::ingest::margin::Margin;
use porthole::kind::Kind;
use porthole::text::Phrase;
use porthole::ui::state::AppState;
use porthole::ui::strings::incidents::chain;

use crate::support::{read, seed, session};

#[test]
fn replica_counts_keep_their_order() {
    let report = read(
        "$ kubectl get deployments -n shop\nNAME   READY   UP-TO-DATE   AVAILABLE   AGE\nweb    1/3     3            1           5d\n",
    );
    let web = report.cluster.others_of(&Kind::Deployment).next().unwrap();
    assert_eq!(replicas(web).map(|(wanted, ready, _)| (wanted, ready)), Some((3, 1)));
    assert_eq!(ready_of(web), Some((1, 3)));
}

#[test]
fn texts_are_unchanged() {
    assert_eq!([cut("网络策略", 2), cut("web", 3)], ["网络…", "web"]);
    assert_eq!([0, 1, 2].map(|effects| chain(effects).en), ["1 cause", "1 cause, 1 effect", "1 cause, 2 effects"]);
}

#[test]
fn names_are_quoted_and_prefixes_are_detected() {
    let mut cluster = read("").cluster;
    cluster.odd_names = vec!["a;b".to_owned()];
    let mut steps = [Step { command: "kubectl logs a;b".to_owned(), place: Place::Kubectl, purpose: Phrase::default(), safe: true }];
    quote(&cluster, steps.iter_mut());
    assert_eq!(steps[0].command, "kubectl logs 'a;b'");
    assert!(Margin::of(&["[deploy] apiVersion: v1", "[deploy] kind: Pod"]).is_some());
    assert!(Margin::of(&["apiVersion: v1", "kind: Pod"]).is_none());
}

#[test]
fn a_question_can_be_built_and_answered() {
    let evidence = lesson(&session(&seed()).analyze()).remove(0).evidence;
    let build = |wrong: &str| {
        Question::new("id", Phrase::default(), &Phrase::same("b"), vec![Phrase::same(wrong)], Phrase::default(), evidence.clone())
    };
    assert!(build("a").unwrap().is_right(1) && build("b").is_none());
    let mut state = AppState::default();
    state.homework.answers.push(("id".to_owned(), 1));
    assert_eq!((state.answer("id"), state.answer("other")), (Some(1), None));
}
