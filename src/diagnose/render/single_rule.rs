//! One rule on its own, for `RULES`: its candidates become findings without the other stages.

use crate::base::i18n::Phrase;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::collect::from_messages;
use crate::diagnose::finding::Finding;
use crate::diagnose::read::Input;
use crate::diagnose::recovery::NOTE_ID;
use crate::diagnose::rule::{Link, Story};
use crate::diagnose::{diagnose, link, rule_with_id};
use crate::model::cluster::Cluster;

/// The released form of a rule's definition.
macro_rules! publish {
    ($id:expr, $definition:expr) => {{
        use $crate::diagnose::render::single_rule::{because, findings, links, story};
        use $crate::diagnose::rule::effects_of;
        const ID: &str = $id;
        const LINKS: [$crate::diagnose::rule::Link; effects_of(ID).len()] =
            links(effects_of(ID), |cluster, cause, effect| because(ID, cluster, cause, effect));
        $crate::diagnose::rule::Rule {
            id: ID,
            summary: $definition.summary,
            needs: $definition.needs,
            check: |cluster| findings(ID, cluster),
            posture: $definition.posture,
            explains: &LINKS,
            story: |cluster, root| story(ID, cluster, root),
        }
    }};
}
pub(crate) use publish;

#[expect(clippy::indexing_slicing, reason = "evaluated at compile time")]
pub(crate) const fn links<const COUNT: usize>(effects: &[&'static str], because: crate::diagnose::rule::Because) -> [Link; COUNT] {
    let mut links = [Link { effect: "", because }; COUNT];
    let mut at = 0;
    while at < COUNT {
        links[at].effect = effects[at];
        at += 1;
    }
    links
}

pub(crate) fn findings(id: &str, cluster: &Cluster) -> Vec<Finding> {
    match rule_with_id(id) {
        Some(rule) if !rule.is_entry && id != NOTE_ID => rule.candidates(&Input::read(cluster)).map(|it| it.finding()).collect(),
        _ => diagnose(cluster, &[]).findings.into_iter().filter(|it| it.rule == id).collect(),
    }
}

/// Why a finding of the rule with this id explains another finding.
pub(crate) fn because(id: &str, cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let input = Input::read(cluster);
    link::because(&input, candidate(&input, id, cause), candidate(&input, &effect.rule, effect)).map(|because| because.phrase())
}

/// Restores what a finding has lost of its candidate.
fn candidate(input: &Input<'_>, id: &str, finding: &Finding) -> Candidate {
    let mut candidate = Candidate::from(finding);
    candidate.messages = input.quoted_by(&candidate);
    if let Some(rule) = rule_with_id(id) {
        let call = rule.candidates(input).find(|own| own.subject == finding.subject).and_then(|own| own.call);
        return Candidate { id: rule.id, rule: Some(rule), depth: rule.depth, call, ..candidate };
    }
    from_messages::candidates(input).find(|own| own.id == id && own.subject == finding.subject).unwrap_or(candidate)
}

pub(crate) fn story(id: &str, cluster: &Cluster, root: &Finding) -> Story {
    rule_with_id(id)
        .map(|rule| super::released::story(&Input::read(cluster), &Candidate { id: rule.id, rule: Some(rule), ..root.into() }))
        .unwrap_or_default()
}
