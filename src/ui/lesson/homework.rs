//! The reader's homework: which set of questions, and what was answered. Pure.

use std::rc::Rc;

use crate::layout::scene::{Caption, Drawn, Health, Scene, Shape};
use crate::model::part::PartId;
use crate::phrase;
use crate::teach::lesson::Question;
use crate::ui::state::AppState;
use crate::ui::state::view::View;

/// So often a question may be answered.
const TRIES: usize = 2;

/// What a trainer prints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Paper {
    /// The questions.
    #[default]
    Sheet,
    /// The questions with their solutions.
    Solutions,
    /// The steps of the class with the notes on each.
    Notes,
}

/// The questions and their answers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Homework {
    /// Which set: the same number gives everybody the same questions.
    pub set: u32,
    /// Chosen answers by question, in the order in which they were chosen.
    pub answers: Vec<(String, usize)>,
    /// The question that the next click on the picture answers.
    pub pointing: Option<String>,
    /// Whether the picture shows states, which answer many questions.
    pub states: bool,
    /// What paper shows.
    pub paper: Paper,
}

/// What happens to the homework.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HomeworkMsg {
    /// Another set is wanted.
    Set(u32),
    /// A question was answered with that choice.
    Answer(String, usize),
    /// The next click on the picture is to answer a question; or not.
    Point(Option<String>),
    /// The picture is to show states, or to hide them.
    States(bool),
    /// Paper is to show that.
    Paper(Paper),
}

/// How a question stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Standing {
    /// The choices, in order.
    pub tries: Vec<usize>,
    /// Whether the last one is right.
    pub solved: bool,
    /// Whether there is nothing left to choose.
    pub over: bool,
}

impl Homework {
    /// How a question stands.
    pub fn standing(&self, question: &Question) -> Standing {
        let tries: Vec<usize> = self.answers.iter().filter(|(id, _)| *id == question.id).map(|(_, choice)| *choice).collect();
        let solved = tries.last().is_some_and(|it| question.is_right(*it));
        // Of two choices, the second try would be no question.
        let over = solved || tries.len() >= TRIES.min(question.choices.len() - 1);
        Standing { tries, solved, over }
    }
}

impl AppState {
    /// Takes a message about the homework.
    pub(crate) fn work(&mut self, msg: HomeworkMsg) {
        let homework = &mut self.homework;
        match msg {
            HomeworkMsg::Set(set) => {
                *homework = Homework { set, ..Homework::default() };
                self.told.questions = None;
            }
            HomeworkMsg::Answer(question, choice) => {
                homework.pointing = None;
                homework.answers.push((question, choice));
            }
            HomeworkMsg::Point(question) => homework.pointing = question,
            HomeworkMsg::States(shown) => homework.states = shown,
            HomeworkMsg::Paper(paper) => homework.paper = paper,
        }
    }

    /// The set that an address names, if it does.
    pub(crate) fn take_up_set(&mut self, set: Option<u32>) {
        if let Some(set) = set.filter(|it| *it != self.homework.set) {
            self.work(HomeworkMsg::Set(set));
        }
    }

    /// A click on the picture: it answers the question that waits for one, else it selects.
    pub(crate) fn point_at(&mut self, part: Option<PartId>) {
        let Some(id) = self.homework.pointing.clone().filter(|_| self.view == View::Lesson) else { return self.select(part) };
        // Whoever misses every choice tries again.
        if let Some(choice) = part.and_then(|part| self.clicked_choice(&part)) {
            self.work(HomeworkMsg::Answer(id, choice));
        }
    }

    /// The question that the next click on the picture answers.
    fn pointed_question(&self) -> Option<&Question> {
        let id = self.homework.pointing.as_ref().filter(|_| self.view == View::Lesson)?;
        self.told.questions.as_deref()?.iter().find(|it| it.id == *id)
    }

    /// The parts that can be clicked as an answer. The diagram unfolds them.
    pub(crate) fn choice_parts(&self) -> Vec<PartId> {
        self.pointed_question().into_iter().flat_map(|it| &it.choices).flat_map(|it| &it.parts).cloned().collect()
    }

    fn clicked_choice(&self, id: &PartId) -> Option<usize> {
        let question = self.pointed_question()?;
        question.choice_of(id).or_else(|| {
            let scene = self.scene()?;
            choice_drawn_as(question, &scene, id)
        })
    }

    /// Whether the picture beside the questions keeps their answers to itself. A class uncovers states step by step instead.
    pub fn hides_states(&self) -> bool {
        self.view == View::Lesson && !self.homework.states && self.class.is_none()
    }
}

/// The choice that a chip stands for without having its id: the only one among the pods of a workload, or the node around the chip.
fn choice_drawn_as(question: &Question, scene: &Scene, id: &PartId) -> Option<usize> {
    let part = scene.parts.iter().find(|it| it.id == *id && it.shape == Shape::Chip)?;
    let mut held = part.objects.iter().filter_map(|it| question.choice_of(&PartId::Pod(it.clone())));
    match held.next() {
        Some(first) => held.all(|it| it == first).then_some(first),
        None => question.choice_of(&scene.parts.get(part.parent?)?.id),
    }
}

/// A picture that names its parts and says nothing of how they do.
pub fn without_states(scene: &Scene) -> Rc<Scene> {
    let mut scene = scene.clone();
    for part in &mut scene.parts {
        part.health = Health::Unknown;
        // That a part is missing is an answer as well.
        if part.presence == Drawn::Absent {
            part.presence = Drawn::Seen;
        }
        // A gauge is drawn from its numbers.
        if let Shape::Gauge { .. } = part.shape {
            part.shape = Shape::Card;
            part.captions = vec![Caption::Words(phrase!("etcd quorum", "etcd 法定人数"))];
        }
        // The first caption is the name, but labels and callouts contain nothing except states.
        part.captions.truncate(usize::from(!matches!(part.shape, Shape::Label | Shape::Callout)));
        for (_, health) in part.cells.iter_mut().flat_map(|it| &mut it.of) {
            *health = Health::Unknown;
        }
    }
    for edge in &mut scene.edges {
        edge.health = Health::Unknown;
        edge.label = None;
    }
    Rc::new(scene)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::i18n::Phrase;
    use crate::teach::lesson::{Chapter, Choice, Level};

    fn question(choices: usize) -> Question {
        let choice = |at: usize| Choice {
            text: Phrase::untranslated(at.to_string()),
            why: Phrase::default(),
            parts: vec![PartId::Node(at.to_string())],
        };
        Question {
            id: "q".to_owned(),
            chapter: Chapter::Nodes,
            level: Level::Read,
            ask: Phrase::default(),
            choices: (0..choices).map(choice).collect(),
            correct: 1,
            because: Phrase::default(),
            evidence: Vec::new(),
            read_on: String::new(),
        }
    }

    #[test]
    fn there_is_a_second_try_unless_it_would_give_the_answer_away() {
        for (choices, tries, solved, over) in [
            (3, &[][..], false, false),
            (3, &[0], false, false),
            (3, &[0, 1], true, true),
            (3, &[0, 2], false, true),
            (3, &[1], true, true),
            (2, &[0], false, true),
        ] {
            let answers = tries.iter().map(|it| ("q".to_owned(), *it)).collect();
            let standing = Homework { answers, ..Homework::default() }.standing(&question(choices));
            assert_eq!((standing.solved, standing.over), (solved, over), "{choices} choices, {tries:?}");
        }
    }

    #[test]
    fn a_click_on_the_picture_answers_the_question_that_waits_for_it() {
        let mut state = AppState { view: View::Lesson, ..AppState::default() };
        state.told.questions = Some(vec![question(3)].into());
        state.work(HomeworkMsg::Point(Some("q".to_owned())));
        state.point_at(Some(PartId::Quorum));
        assert!(state.homework.answers.is_empty() && state.homework.pointing.is_some(), "the ring is no choice");
        state.point_at(Some(PartId::Node("1".to_owned())));
        assert_eq!((state.homework.answers, state.homework.pointing), (vec![("q".to_owned(), 1)], None));
    }
}
