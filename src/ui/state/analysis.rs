//! One result from the worker, and the page's queries on it.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::result::incident::{Effect, Incident};
use porthole_diagnose::views::chain_steps::effect_groups;
use porthole_export::picture::chain::closest;
use porthole_export::picture::changes::Marks;
use porthole_export::picture::locate::locate;
use porthole_layout::scene::{Part, Scene};
use porthole_layout::steps;
use porthole_layout::steps::Step;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::ui::lesson::homework::without_states;
use crate::ui::worker::report_summary::ReportSummary;

/// A report summary with its architecture scene.
#[derive(Clone, Debug)]
pub struct Analysis {
    /// Number of the run that produced it.
    pub run: u32,
    pub summary: ReportSummary<'static>,
    /// The node level without a height limit, or for a text without nodes the level on which it opens.
    pub scene: Rc<Scene>,
    /// The scene without states, computed when the homework first needs it.
    pub(super) quiet: OnceCell<Rc<Scene>>,
    /// The marks of a comparison, or else those of repairs.
    pub marks: Rc<Marks>,
    /// The letters with the indices of their incidents.
    pub(super) letters: Vec<(char, Vec<usize>)>,
}

impl PartialEq for Analysis {
    /// A run has only one result, so comparing run numbers is enough.
    fn eq(&self, other: &Self) -> bool {
        self.run == other.run
    }
}

impl Analysis {
    /// In a comparison, `older` means that this is the result for the older output.
    pub fn new(run: u32, (summary, scene): (ReportSummary<'static>, Scene), older: bool) -> Self {
        let marks = summary.compared.first().map_or_else(|| Marks::of_repairs(&summary.diagnosis), |it| Marks::new(&it.differences, older));
        let letters = steps::letters(&summary.diagnosis);
        Self { run, summary, scene: Rc::new(scene), quiet: OnceCell::new(), marks: Rc::new(marks), letters }
    }

    pub(crate) fn letter_of(&self, incident: usize) -> Option<char> {
        self.letters.iter().find(|(_, incidents)| incidents.binary_search(&incident).is_ok()).map(|(letter, _)| *letter)
    }

    /// The scene without states.
    pub fn quiet_scene(&self) -> Rc<Scene> {
        self.quiet.get_or_init(|| without_states(&self.scene)).clone()
    }

    /// Whether a part can be selected in this result.
    pub fn knows(&self, part: &PartId) -> bool {
        // Groups and objects may appear in another view's scene.
        matches!(part, PartId::Group { .. } | PartId::Pod(_) | PartId::Product(_))
            || matches!(part, PartId::Component { node, .. } if node.is_empty())
            || self.scene.parts.iter().any(|it| it.id == *part)
            || matches!(part, PartId::Node(_) | PartId::Component { .. }) && locate(&self.scene, part, &[]).is_some()
            || self.summary.diagnosis.findings.iter().any(|finding| Self::undrawn(finding).as_ref() == Some(part))
    }

    /// The id for a finding's subject if that is neither a pod, a node nor the cluster, and so may not be drawn.
    fn undrawn(finding: &Finding) -> Option<PartId> {
        (!matches!(finding.subject.kind, Kind::Pod | Kind::Node | Kind::Cluster)).then(|| PartId::Pod(finding.subject.clone()))
    }

    /// The part to select for a finding's subject, and whether the scene draws it.
    pub fn explainable_part(&self, finding: &Finding) -> Option<(PartId, bool)> {
        let drawn = self.part_of_finding(finding).map(|part| (part, true));
        let pod = || finding.objects().find(|id| id.kind == Kind::Pod && !id.is_stand_in()).map(|id| (PartId::Pod(id.clone()), true));
        drawn.or_else(|| Some((Self::undrawn(finding)?, false))).or_else(pod)
    }

    /// The part that represents an object: its own, or else the one with the fewest objects.
    pub fn part_of(&self, object: &ObjectRef) -> Option<PartId> {
        self.parts_of(&[object]).pop()
    }

    /// The parts of those objects that are drawn.
    fn parts_of(&self, objects: &[&ObjectRef]) -> Vec<PartId> {
        let found = closest(&self.scene, objects);
        // A folded chip says nothing about the object itself.
        let id_of = |object: &ObjectRef, part: &Part| match (&part.id, &object.kind) {
            (PartId::Group { .. }, Kind::Node) => PartId::Node(object.name.clone()),
            (PartId::Group { .. }, _) => PartId::Pod(object.clone()),
            (id, _) => id.clone(),
        };
        objects.iter().filter_map(|object| Some(id_of(object, self.scene.parts.get((*found.get(object)?)?.1.part)?))).collect()
    }

    /// The part that a finding is about.
    pub fn part_of_finding(&self, finding: &Finding) -> Option<PartId> {
        self.parts_of(&finding.objects().collect::<Vec<_>>()).into_iter().next()
    }

    /// The objects of all findings of an incident.
    pub fn objects_of_incident(&self, incident: usize) -> BTreeSet<ObjectRef> {
        let incident = self.summary.diagnosis.incidents.get(incident);
        incident.into_iter().flat_map(Incident::findings).filter_map(|at| self.finding(at)).flat_map(|it| it.objects()).cloned().collect()
    }

    /// The effects of an incident, grouped into steps by cause and rule. Restatements are left out.
    pub fn effects(&self, incident: usize) -> impl Iterator<Item = &[Effect]> {
        effect_groups(&self.summary.diagnosis, incident)
    }

    /// The steps of an incident for the diagram: the root, the effects, and then the impact, numbered as in the incident's card.
    pub fn chain(&self, incident: usize) -> Vec<Step> {
        steps::steps(&self.summary.diagnosis, incident)
    }

    /// Every part that an incident touches, each once.
    pub fn parts_of_incident(&self, incident: usize) -> Vec<PartId> {
        let Some(incident) = self.summary.diagnosis.incidents.get(incident) else { return Vec::new() };
        let objects: Vec<&ObjectRef> = incident.findings().filter_map(|index| self.finding(index)).flat_map(Finding::objects).collect();
        let (mut parts, mut seen) = (self.parts_of(&objects), BTreeSet::new());
        parts.retain(|part| seen.insert(part.clone()));
        parts
    }

    /// The index in this result of a finding from another result.
    pub fn find_same(&self, other: &Finding) -> Option<usize> {
        self.summary.diagnosis.findings.iter().position(|it| it.rule == other.rule && it.subject == other.subject)
    }

    pub fn finding(&self, index: usize) -> Option<&Finding> {
        self.summary.diagnosis.findings.get(index)
    }

    /// First and last line of a span, 1-based.
    pub fn lines_of(&self, span: Span) -> Option<(u32, u32)> {
        let source = self.summary.sources.get(usize::try_from(span.source.0).ok()?)?;
        (1..=source.lines).contains(&span.line).then_some((span.line, span.last.max(span.line)))
    }
}
