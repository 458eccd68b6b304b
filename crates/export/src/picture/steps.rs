//! The numbered steps of an incident, for the page and for exports.

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::text;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::views::alike::other_roots;
use porthole_diagnose::views::chain_steps::effect_groups;
use porthole_layout::diagram::{DiagramRequest, diagram_request, draw};
use porthole_layout::request::LayoutRequest;
use porthole_layout::scene::Scene;
use porthole_model::object_ref::ObjectRef;
use porthole_session::report::Report;

use crate::captions::caption_text;
use crate::mermaid::mermaid;
use crate::picture::chain::{MAX_TRIED, Step, number, places};

/// The objects of a finding that are tried as the place of its number.
const MAX_OBJECTS: usize = 8;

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
        let findings: Vec<usize> = effects.iter().map(|it| it.finding).collect();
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

/// Gives the parts the numbers of their steps, for formats without markers.
pub(crate) fn number_parts(scene: &mut Scene, steps: &[Step]) {
    let places = places(scene, steps);
    for (step, place) in &places {
        if let Some(part) = scene.parts.get_mut(place.part) {
            part.steps.push(number(&places, *step));
        }
    }
}

/// A number in a circle, or a dash for a step without one. Unicode has those up to 20.
pub(crate) fn circled(number: Option<usize>) -> String {
    let Some(number) = number else { return "–".to_owned() };
    ('①'..='⑳').nth(number.saturating_sub(1)).map_or_else(|| number.to_string(), String::from)
}

/// The end of a Markdown report: the parts that the first incident touches, as a Mermaid chart. Empty without an incident.
pub fn markdown_map(report: &Report, lang: Lang) -> String {
    if report.diagnosis.incidents.is_empty() {
        return String::new();
    }
    let mut scene = draw(report, &DiagramRequest { only_focus: true, ..diagram_request(&LayoutRequest::default()) });
    number_parts(&mut scene, &steps(&report.diagnosis, 0));
    let title = text!("Diagram of the first incident", "首个故障的架构图").get(lang);
    // The chart escapes every backtick, so it cannot end the code block.
    format!("\n## {title}\n\n```mermaid\n{}```\n", mermaid(&scene, &|it| caption_text(it, lang), lang))
}
