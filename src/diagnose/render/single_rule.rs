//! One rule on its own, for `RULES`: its candidates become findings without the other stages.

use crate::base::i18n::Phrase;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::finding::Finding;
use crate::diagnose::read::Input;
use crate::diagnose::rule::{Link, Story};
use crate::diagnose::{definition, diagnose, rule_with_id};
use crate::model::cluster::Cluster;

/// The released form of a rule's definition.
macro_rules! publish {
    ($id:expr, $definition:expr) => {{
        use $crate::diagnose::render::single_rule::{because, findings, links, story};
        const ID: &str = $id;
        const LINKS: [$crate::diagnose::rule::Link; $definition.explains.len()] =
            links($definition.explains, |cluster, cause, effect| because(ID, cluster, cause, effect));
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
pub(crate) const fn links<const COUNT: usize>(own: &[definition::Link], because: crate::diagnose::rule::Because) -> [Link; COUNT] {
    let mut links = [Link { effect: "", because }; COUNT];
    let mut at = 0;
    while at < COUNT {
        links[at].effect = own[at].effect;
        at += 1;
    }
    links
}

pub(crate) fn findings(id: &str, cluster: &Cluster) -> Vec<Finding> {
    match rule_with_id(id) {
        Some(rule) if !rule.is_entry => rule.candidates(&Input::read(cluster)).map(|it| it.finding()).collect(),
        _ => diagnose(cluster, &[]).findings.into_iter().filter(|it| it.rule == id).collect(),
    }
}

/// The id of the effect selects the link.
pub(crate) fn because(id: &str, cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let (cause, effect) = (Candidate::from(cause), Candidate::from(effect));
    let mut links = rule_with_id(id)?.explains.iter().filter(|link| effect.id.is_empty() || link.effect == effect.id);
    let input = Input::read(cluster);
    links.find_map(|link| (link.because)(&input, &cause, &effect)).map(|it| it.phrase())
}

pub(crate) fn story(id: &str, cluster: &Cluster, root: &Finding) -> Story {
    rule_with_id(id).map(|rule| (rule.story)(&Input::read(cluster), &root.into()).into()).unwrap_or_default()
}
