//! What the diagram and the column both name: the numbered steps of the open incident, and the letters of the others.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::views::alike::{other_roots, positions};
use porthole_diagnose::views::chain_steps::effect_groups;
use porthole_model::object_ref::ObjectRef;

/// The findings of one step that are looked for in a scene.
pub const MAX_TRIED: usize = 24;
/// The objects of a finding that are tried as the place of its number.
const MAX_OBJECTS: usize = 8;

/// Findings of one rule that share a cause.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// Index of the step that causes this one; `None` for the root.
    pub after: Option<usize>,
    /// For each finding, its objects. The marker goes on the first one that is drawn.
    pub about: Vec<Vec<ObjectRef>>,
}

/// The root, the effects, and then the impact, numbered as in the incident's card.
pub fn steps(diagnosis: &Diagnosis, at: usize) -> Vec<Step> {
    let Some(incident) = diagnosis.incidents.get(at) else { return Vec::new() };
    let about = |findings: &[usize]| -> Vec<Vec<ObjectRef>> {
        findings
            .iter()
            .take(MAX_TRIED)
            .filter_map(|at| diagnosis.findings.get(*at))
            .map(|it| it.objects().take(MAX_OBJECTS).cloned().collect())
            .collect()
    };
    let mut members = vec![vec![incident.root]];
    let mut steps = vec![Step { after: None, about: about(&[incident.root]) }];
    // The caller logs the error, but a full or read-only server is the cause.
    let call = diagnosis.findings.get(incident.root).and_then(|root| root.call());
    if let Some((call, objects)) =
        call.filter(|call| call.is_callee_at_fault).zip(steps.first_mut().and_then(|root| root.about.first_mut()))
    {
        objects.insert(0, call.to.clone());
    }
    // A part that is absent has no object, so its outline stands for the cluster.
    if let Some(first) =
        steps.first_mut().filter(|_| diagnosis.findings.get(incident.root).is_some_and(|root| root.absent_part().is_some()))
    {
        first.about = vec![[ObjectRef::cluster()].into_iter().chain(first.about.iter().flatten().cloned()).collect()];
    }
    // Equal victims share the number.
    let peers = diagnosis.findings.get(incident.root).into_iter().flat_map(|root| root.peers());
    let equals = peers.chain(other_roots(diagnosis, at).into_iter().map(|root| &root.subject));
    if let Some(first) = steps.first_mut() {
        first.about.extend(equals.take(MAX_TRIED).map(|id| vec![id.clone()]));
    }
    for effects in effect_groups(diagnosis, at) {
        let mut findings: Vec<usize> = effects.iter().map(|it| it.finding).collect();
        if findings.iter().all(|at| is_equal_node(diagnosis, incident.root, *at))
            && let Some((first, own)) = steps.first_mut().zip(members.first_mut())
        {
            // The pods of a node that is not drawn are no cause.
            first.about.extend(about(&findings).into_iter().map(|objects| objects.into_iter().take(1).collect()));
            own.append(&mut findings);
        }
        let after = effects.first().and_then(|it| members.iter().position(|of| of.contains(&it.cause)));
        steps.push(Step { after: after.or(Some(0)), about: about(&findings) });
        members.push(findings);
    }
    let affected = &incident.affected;
    // The entry is the last in that list, and must get one of the few markers.
    let ends = affected.iter().rev().take(1).chain(affected).take(MAX_TRIED);
    // The column shows this number beside its sentence about the impact, unless the headline says that.
    let is_news = |impact: &Phrase| diagnosis.findings.get(incident.root).is_some_and(|root| !root.says_impact(impact));
    let has_impact = !affected.is_empty() && incident.hit.first().is_some_and(is_news);
    steps.extend(has_impact.then(|| Step { after: Some(0), about: ends.map(|it| vec![it.clone()]).collect() }));
    steps
}

/// Whether a finding is about a further node with the fault of the root. It is no effect, so it shares the number of the root.
fn is_equal_node(diagnosis: &Diagnosis, root: usize, other: usize) -> bool {
    let Some((root, other)) = diagnosis.findings.get(root).zip(diagnosis.findings.get(other)) else { return false };
    root.rule == other.rule && root.subject != other.subject && [root, other].iter().all(|finding| finding.subject.kind == Kind::Node)
}

/// The letters with the indices of their incidents. Those that fail alike share one, and those after Z have none.
pub fn letters(diagnosis: &Diagnosis) -> Vec<(char, Vec<usize>)> {
    ('A'..='Z').zip(positions(diagnosis, &|_| true)).collect()
}
