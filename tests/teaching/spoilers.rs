//! Nothing gives an answer away: no earlier step, no other question, and no drill accepts a symptom as the cause.

use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_model::part::PartId;
use porthole_teach::drill::Drill;
use porthole_teach::drill::exercise::{Exercise, Judgement};
use porthole_teach::lesson::{Question, questions, steps};

use super::lesson::right;
use crate::support::read;
use crate::support::seed::{SEED, report};

/// No question names the answer to another, and no explanation names the answer to a later one.
pub fn check_no_answer_is_named(what: &str, set: &[Question]) {
    for (at, question) in set.iter().enumerate() {
        let answer = &question.choices[question.correct].text;
        if answer.en != answer.zh || answer.en.parse::<u32>().is_ok() {
            continue;
        }
        let names = |text: &str| text.split([' ', '`', ',', '?']).any(|word| word.trim_end_matches('.').eq_ignore_ascii_case(&answer.en));
        for (other_at, other) in set.iter().enumerate().filter(|(other_at, _)| *other_at != at) {
            let spoils = names(&other.ask.en) || other_at < at && names(&other.because.en);
            assert!(!spoils, "{what}: {} names the answer to {}", other.id, question.id);
        }
    }
}

#[test]
fn no_question_names_the_answer_to_another() {
    let report = report(&SEED);
    for seed in 0..20 {
        check_no_answer_is_named(&format!("set {seed}"), &questions(&report, seed));
    }
}

#[test]
fn no_step_states_the_answer_to_a_later_vote() {
    let steps = steps(&report(&SEED));
    for (vote, answer) in [
        ("what-is-broken", "kube-apiserver-xos-hnbk692u"),
        ("api-server-ha", "2 of 3"),
        ("quorum-spare", "One more failure"),
        ("not-in-the-list", "namespace that was not pasted"),
    ] {
        assert!(steps.iter().any(|step| step.id == vote), "{vote}");
        for step in steps.iter().take_while(|step| step.id != vote) {
            let shown = format!("{:?} {:?}", step.screen, step.covered);
            assert!(!shown.contains(answer), "{} gives away {vote}", step.id);
        }
    }
}

fn k3s(servers: &[&str]) -> String {
    let mut text = "$ kubectl get nodes\nNAME   STATUS     ROLES                  AGE   VERSION\n".to_owned();
    for (at, status) in servers.iter().enumerate() {
        text += &format!("srv{at}   {status:11}control-plane,master   88d   v1.31.4+k3s1\n");
    }
    text + "agent  Ready      <none>                 88d   v1.31.4+k3s1\n$ kubectl get pods -n kube-system\n\
        NAME                      READY   STATUS    RESTARTS   AGE\ncoredns-ccb96694c-7xk2p   1/1     Running   0          88d\n"
}

#[test]
fn k3s_is_asked_about_its_network_and_high_availability() {
    for (servers, expected) in [
        (&["Ready"][..], Some("No")),
        (&["Ready", "Ready"], None),
        (&["Ready", "Ready", "Ready"], Some("Yes")),
        (&["Ready", "NotReady", "Ready"], Some("By design, but degraded")),
    ] {
        let set = questions(&read(k3s(servers)), 0);
        assert_eq!(right(&set, "k3s-cni"), Some("Flannel"));
        assert_eq!(right(&set, "k3s-ha").and_then(|answer| answer.split(':').next()), expected, "{servers:?}");
    }
}

#[test]
fn the_first_step_draws_pods_inside_nodes() {
    for report in [report(&SEED), read(k3s(&["Ready"]))] {
        let request = DiagramRequest { width: 612, parts: steps(&report).remove(0).lit, only_focus: true, ..DiagramRequest::default() };
        let scene = draw(&report, &request);
        let is_in_node = |parent: Option<usize>| parent.is_some_and(|at| matches!(scene.parts[at].id, PartId::Node(_)));
        let pods = scene.parts.iter().filter(|part| is_in_node(part.parent) && format!("{:?}", part.captions()).contains("Pod "));
        assert!(pods.count() >= 4, "{scene:?}");
    }
}

#[test]
fn a_crash_loop_is_a_symptom_in_a_drill() {
    let bakery = std::fs::read_to_string("gallery/bakery/outputs.txt").unwrap();
    let list = "$ kubectl get pods -n shop\nNAME                   READY   STATUS             RESTARTS      AGE\n\
        cart-7d9c6b5f4-x2k8q   0/1     CrashLoopBackOff   9 (30s ago)   26m\n";
    for (outputs, cause) in [(bakery.as_str(), "its own configuration"), (list, "does not prove its cause")] {
        let exercise = Exercise::new(Drill::new(&[("outputs.txt", outputs)], None, None));
        let choices = exercise.briefing().choices;
        let judge = |words: &str| choices.iter().position(|choice| choice.en.contains(words)).map(|at| exercise.judge(at));
        assert_eq!((judge("crash-looping"), judge(cause)), (Some(Judgement::Effect), Some(Judgement::Right)), "{choices:?}");
        assert!(exercise.solution().cause.en.contains(cause));
    }
}
