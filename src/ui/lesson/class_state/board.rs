//! The diagram for one step of a class: which parts are drawn, highlighted or powered off, and whose states are revealed.

use porthole_base::phrase;
use porthole_explain::whatif::Course;
use porthole_export::picture::fates::Fates;
use porthole_export::picture::simulated::simulated;
use porthole_layout::diagram::chips::{NODE_HEADING, PAD};
use porthole_layout::scene::{Caption, Content, Health, Part, Scene};
use porthole_model::part::{PartId, Section};
use porthole_teach::lesson::Step;

use crate::ui::lesson::class_state::{Class, HALVES};
use crate::ui::lesson::homework::without_states;

const HIDDEN: &str = "is-hidden";
const LIFTED: &str = "is-lifted";
const OFF: &str = "is-off";

/// A scene for the projector, with a CSS class for each of its parts.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Board {
    /// The scene, without the states that are still covered.
    pub scene: Scene,
    classes: Vec<&'static str>,
}

impl Board {
    /// The board for the current step of a class.
    pub(crate) fn new(full: &Scene, class: &Class, steps: &[Step]) -> Self {
        let Some(step) = steps.get(class.at) else { return Self::default() };
        let mut scene = (*without_states(full)).clone();
        // The effects of a power failure are the answer to the step's question.
        let all_states = class.states || !step.lost.is_empty() && class.uncovered > 0;
        let done = class.at + usize::from(class.uncovered >= step.covered.len());
        // The states that earlier steps revealed would answer a question on the screen, and so would the arrows.
        let is_asking = step.has_questions() && done == class.at && !all_states;
        if is_asking {
            scene.edges.clear();
        }
        // The states of a component would also answer the vote that follows its step.
        let next = class.next_step(steps).and_then(|at| steps.get(at));
        let precedes_vote = !step.is_vote() && next.is_some_and(|next| next.is_vote() && next.lit.iter().any(|id| step.lit.contains(id)));
        let earlier = if is_asking || precedes_vote || !step.lost.is_empty() { 0 } else { done };
        let is_revealed = |part: &Part| all_states || steps.iter().take(earlier).any(|it| is_among(part, &it.lit));
        for (shown, part) in scene.parts.iter_mut().zip(&full.parts).filter(|(_, part)| is_revealed(part)) {
            shown.clone_from(part);
        }
        let is_end_revealed = |id: &PartId| full.parts.iter().any(|part| part.id == *id && is_revealed(part));
        for (shown, edge) in
            scene.edges.iter_mut().zip(&full.edges).filter(|(_, edge)| is_end_revealed(&edge.from) && is_end_revealed(&edge.to))
        {
            shown.clone_from(edge);
        }
        let mut classes: Vec<&'static str> = Vec::new();
        for part in &scene.parts {
            let inherited = part.parent.and_then(|at| classes.get(at)).copied().filter(|it| [HIDDEN, OFF].contains(it));
            classes.push(inherited.unwrap_or_else(|| css_class(part, class, steps, step)));
        }
        let mut board = Self { scene, classes };
        board.shrink_nodes();
        board.hide_empty_shelves();
        let is_worker = |part: &Part| matches!(&part.id, PartId::Node(name) if step.lit.iter().all(|half| node_of(half) != Some(name)));
        if step.id == HALVES && !full.parts.iter().any(is_worker) {
            board.name_worker_half();
        }
        if let Some(course) = &step.course {
            board.cut_power(course, all_states);
        }
        board
    }

    /// The CSS class of a part of [`Self::scene`]; empty for most.
    pub(crate) fn class_of(&self, part: &Part) -> &'static str {
        let mut all = self.scene.parts.iter().zip(&self.classes);
        all.find(|(it, _)| it.id == part.id && it.rect == part.rect).map_or("", |(_, class)| *class)
    }

    /// Ends each node below its last visible part, so that the parts of later steps leave no empty space.
    fn shrink_nodes(&mut self) {
        let parts = &self.scene.parts;
        let bottom_of = |node: usize| {
            let inside = || parts.iter().zip(&self.classes).filter(move |(it, _)| it.parent == Some(node));
            let shown = inside().filter(|(_, class)| **class != HIDDEN).map(|(it, _)| it.rect.bottom());
            inside().any(|(_, class)| *class == HIDDEN).then(|| shown.fold(0.0, f32::max))
        };
        let bottoms: Vec<Option<f32>> = (0..parts.len()).map(bottom_of).collect();
        for (part, bottom) in self.scene.parts.iter_mut().zip(bottoms) {
            if let Some(bottom) = bottom.filter(|_| matches!(part.id, PartId::Node(_)) && part.cells.is_none()) {
                part.rect.h = (bottom - part.rect.y).max(NODE_HEADING) + PAD;
            }
        }
    }

    fn hide_empty_shelves(&mut self) {
        for (at, _) in self
            .scene
            .parts
            .iter()
            .enumerate()
            .filter(|(_, part)| matches!(part.id, PartId::Section { section: Section::ClusterServices, .. }))
        {
            let is_empty = self.scene.parts.iter().zip(&self.classes).all(|(part, class)| part.parent != Some(at) || *class == HIDDEN);
            if let Some(class) = self.classes.get_mut(at).filter(|_| is_empty) {
                *class = HIDDEN;
            }
        }
    }

    /// Where the same nodes do both jobs, the second half has no band of its own.
    fn name_worker_half(&mut self) {
        for part in &mut self.scene.parts {
            if let Content::Section { title: title @ Caption::Section(Section::EveryNode), .. } = &mut part.content {
                *title = Caption::Words(phrase!("As a worker node", "作为工作节点"));
            }
        }
    }

    /// Switches the lost node off. With `effects`, the board is the picture of what-if at the moment of the failure.
    fn cut_power(&mut self, course: &Course, effects: bool) {
        let at_once = course.moments.iter().take_while(|moment| moment.from == 0).count();
        let fates = if effects { Fates::after(course, at_once) } else { Fates::default() };
        self.scene = simulated(&self.scene, &fates);
        for (part, class) in self.scene.parts.iter_mut().zip(&mut self.classes) {
            if matches!(part.content, Content::Callout(_) | Content::Label(_)) {
                // A callout or label describes the cluster as it is, not the supposed failure.
                *class = HIDDEN;
            } else if *class == OFF || fates.is_off(part) && part.id != PartId::Quorum {
                part.content.keep_only_name();
                if *class == OFF {
                    let is_node = matches!(part.id, PartId::Node(_));
                    (part.health, part.cells) = (if is_node { Health::Broken } else { Health::Unknown }, None);
                    part.add_details(is_node.then(|| Caption::Words(phrase!("no power", "已断电"))));
                }
            }
        }
    }
}

fn css_class(part: &Part, class: &Class, steps: &[Step], step: &Step) -> &'static str {
    if part.content == Content::Hidden {
        return HIDDEN;
    }
    if step.lit.contains(&PartId::pods_on_nodes()) {
        return "";
    }
    // This step is an overview, so it hides nothing.
    if step.id == HALVES {
        return if is_half(&part.id) { LIFTED } else { "" };
    }
    if node_of(&part.id).is_some_and(|name| step.lost.iter().any(|it| matches!(it, PartId::Node(lost) if lost == name))) {
        return OFF;
    }
    // A part that no step introduces is there from the start, and so are the bands and folded areas.
    let introduced = steps.iter().position(|it| is_among(part, &it.drawn));
    if !class.whole && !matches!(part.id, PartId::Group { .. }) && introduced.is_some_and(|at| at > class.at) {
        return HIDDEN;
    }
    // Pointing at a part before a vote would answer it.
    let points = class.uncovered > 0 || !(step.has_questions() || step.asks_for_parts());
    if points && is_among(part, &step.lit) { LIFTED } else { "" }
}

/// Whether a part is the control plane, or the side that runs applications.
fn is_half(id: &PartId) -> bool {
    match id {
        PartId::Node(_) => true,
        PartId::Group { by, .. } => by == "control-plane" || by == "nodes",
        PartId::Section { section, .. } => *section != Section::ClusterServices,
        _ => false,
    }
}

/// The node that an id names.
fn node_of(id: &PartId) -> Option<&String> {
    match id {
        PartId::Node(node) | PartId::Component { node, .. } | PartId::Section { of: node, .. } => Some(node),
        _ => None,
    }
}

/// Whether a part is one of `ids`. The lesson names pods, while the diagram may draw their workload or a folded chip.
fn is_among(part: &Part, ids: &[PartId]) -> bool {
    let is_area = matches!(part.content, Content::Band(_) | Content::Section { .. });
    let holds_pods = !is_area && matches!(part.id, PartId::Pod(_) | PartId::Product(_) | PartId::Group { .. });
    ids.iter().any(|id| match (id, &part.id) {
        (PartId::Product(named), PartId::Component { product, node }) => node.is_empty() && named == product,
        (PartId::Pod(object), _) if holds_pods && part.objects.contains(object) => true,
        _ => *id == part.id,
    })
}

#[cfg(test)]
mod tests {
    use porthole_layout::diagram::{DiagramRequest, draw};
    use porthole_layout::scene::Gauge;
    use porthole_model::topology::Quorum;
    use porthole_session::Session;
    use porthole_teach::examples::EXAMPLES;
    use porthole_teach::lesson::steps;

    use super::*;
    use crate::ui::lesson::class_state::tests::course;

    /// The board of a step of the lesson's cluster, before or after its answers.
    fn board(id: &str, answered: bool) -> Board {
        let mut session = Session::default();
        let lesson = EXAMPLES.iter().find(|it| it.id == "lesson").expect("the lesson's cluster is an example");
        for (name, text) in lesson.files {
            session.add(name, text.as_bytes().to_vec());
        }
        let report = session.analyze();
        let steps = steps(&report);
        let at = steps.iter().position(|it| it.id == id).expect("a step");
        let class = Class { at, uncovered: if answered { steps[at].covered.len() } else { 0 }, ..Class::default() };
        Board::new(&draw(&report, &DiagramRequest { width: 1200, ..DiagramRequest::default() }), &class, &steps)
    }

    fn part<'a>(board: &'a Board, id: &PartId) -> &'a Part {
        board.scene.parts.iter().find(|it| it.id == *id).expect("a part")
    }

    #[test]
    fn the_first_step_shows_the_cluster_without_states() {
        let board = board(HALVES, false);
        assert!(board.classes.contains(&LIFTED));
        assert_eq!(board.class_of(part(&board, &PartId::Kubectl)), "");
        assert!(board.scene.parts.iter().all(|it| it.health == Health::Unknown));
    }

    #[test]
    fn the_quorum_is_covered_until_the_class_has_answered() {
        for answered in [false, true] {
            let before = board("etcd", answered);
            assert!(!matches!(part(&before, &PartId::Quorum).content, Content::Gauge(_)), "the vote follows this step");
            let board = board("quorum-spare", answered);
            assert_eq!(
                matches!(part(&board, &PartId::Quorum).content, Content::Gauge(Gauge { quorum: Quorum { alive: 2, .. }, .. })),
                answered
            );
            assert_eq!(board.class_of(part(&board, &PartId::Kubectl)), HIDDEN);
        }
    }

    #[test]
    fn nothing_is_red_before_the_class_has_found_the_broken_part() {
        for step in course().iter().take_while(|step| step.id != "what-is-broken") {
            assert!(board(&step.id, true).scene.parts.iter().all(|it| it.health != Health::Broken), "{}", step.id);
        }
    }

    #[test]
    fn no_picture_answers_a_question_before_the_class_has() {
        for id in ["what-is-broken", "api-server-ha", "why-kubectl-answers", "what-ready-proves", "quorum-spare", "homework"] {
            let asking = board(id, false);
            assert!(asking.scene.edges.is_empty() && !asking.classes.contains(&LIFTED), "{id}");
            assert!(asking.scene.parts.iter().all(|it| it.health == Health::Unknown && !matches!(it.content, Content::Gauge(_))), "{id}");
            assert!(board(id, true).scene.parts.iter().any(|it| it.health == Health::Broken), "{id}");
        }
        for id in ["incident", "overlooked"] {
            assert!(!board(id, false).classes.contains(&LIFTED), "{id}");
        }
    }

    #[test]
    fn nothing_is_green_on_a_node_without_power_and_kubectl_fails_with_the_quorum() {
        let board = board("failure", true);
        let off: Vec<&Part> = board.scene.parts.iter().filter(|it| board.class_of(it) == OFF).collect();
        assert!(off.len() > 1 && off.iter().all(|it| it.health != Health::Ok));
        assert!(matches!(part(&board, &PartId::Quorum).content, Content::Gauge(Gauge { quorum: Quorum { alive: 1, .. }, .. })));
        assert_eq!(part(&board, &PartId::Kubectl).health, Health::Broken);
    }
}
