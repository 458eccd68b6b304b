//! Everything that a rule declares, in one value.

use porthole_base::i18n::Text;
use porthole_catalogue::schema::{Site, Tag};

use crate::candidate::Candidate;
use crate::candidate::depth::Depth;
use crate::candidate::phase::Phase;
use crate::command::Suggestion;
use crate::read::Input;
use crate::result::diagnosis::Limit;
use crate::wording::Wording;

/// A rule as its file defines it.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties, each set by name")]
pub struct Rule {
    /// The file name in `rules/`, in kebab-case, and the fixture folder in `tests/rules/`. Filled in by the list of rules.
    pub id: &'static str,
    /// What it finds, in one line.
    pub summary: Text,
    /// The outputs that can show it.
    pub needs: &'static str,
    pub depth: Depth,
    /// Whether what it finds has a cause of its own that is still unknown, although it explains other findings: a node that is low on disk space.
    pub(crate) is_symptom: bool,
    /// The part that fails, then the part that it cannot reach or use, if any. If empty, the kind of the subject decides.
    pub(crate) site: &'static [Site],
    /// The phases that it stops, if they do not follow from its site, its messages or the state of its pod.
    pub(crate) phases: &'static [Phase],
    pub(crate) tags: &'static [Tag],
    /// The id of the article about the part of the cluster whose absence it reports. The diagram draws that part as an outline.
    pub(crate) absent_part: Option<&'static str>,
    /// Whether the catalogue's entry with the same id supplies its candidates, their site and their tags.
    pub(crate) is_entry: bool,
    /// All its candidates. [`Rule::candidates`] adds the id and the depth.
    pub(crate) check: fn(&Input<'_>) -> Vec<Candidate>,
    /// Candidates that are needed only as the cause of the others. It runs after all checks, and what explains nothing becomes a note.
    pub(crate) for_effects: Option<CauseSearch>,
    /// Set if its notes rule out the all-clear.
    pub(crate) limit: Option<Limit>,
    /// Whether it is about hardening, not about faults.
    pub(crate) posture: bool,
    /// Whether it only passes on what an object reports, so that an entry for those words explains them better.
    pub(crate) relays: bool,
    /// The entries that it may supersede although they are deeper, because it reads their messages and states their cause itself.
    #[cfg_attr(not(test), expect(dead_code, reason = "a declaration that the test below checks"))]
    pub(crate) restates: &'static [&'static str],
    /// Special knowledge, such as etcd's quorum. Effects within an object, on its owners and on its dependants need no declaration.
    pub(crate) explains: &'static [Consequence],
    /// The impact and the alternative causes for an incident whose root is this rule's candidate.
    pub(crate) story: fn(&Input<'_>, root: &Candidate) -> Story,
}

impl Rule {
    pub(crate) const DEFAULT: Self = Self {
        id: "",
        summary: Text::joined(""),
        needs: "",
        depth: Depth::Cause,
        is_symptom: false,
        site: &[],
        phases: &[],
        tags: &[],
        absent_part: None,
        is_entry: false,
        check: |_| Vec::new(),
        for_effects: None,
        limit: None,
        posture: false,
        relays: false,
        restates: &[],
        explains: &[],
        story: |_, _| Story::default(),
    };

    pub(crate) const ENTRY: Self = Self { is_entry: true, ..Self::DEFAULT };

    pub(crate) fn candidates(&'static self, input: &Input<'_>) -> impl Iterator<Item = Candidate> {
        self.sign((self.check)(input))
    }

    pub(crate) fn candidates_for(&'static self, input: &Input<'_>, others: &[Candidate]) -> Vec<Candidate> {
        self.for_effects.map_or_default(|search| self.sign(search(input, others)).collect())
    }

    fn sign(&'static self, candidates: Vec<Candidate>) -> impl Iterator<Item = Candidate> {
        candidates.into_iter().map(|it| Candidate { id: self.id, depth: self.depth, rule: Some(self), ..it })
    }
}

type CauseSearch = fn(&Input<'_>, others: &[Candidate]) -> Vec<Candidate>;

/// Why an effect follows from a cause; `None` if it does not.
pub(crate) type Because = fn(&Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording>;

/// An effect of the rule that declares it.
#[derive(Clone, Copy)]
pub(crate) struct Consequence {
    /// The id of the effect.
    pub effect: &'static str,
    pub because: Because,
}

impl Consequence {
    pub(crate) const fn new(effect: &'static str, because: Because) -> Self {
        Self { effect, because }
    }
}

/// What an incident says beyond its root.
#[derive(Default)]
pub(crate) struct Story {
    /// The impact, worst first.
    pub hit: Vec<Wording>,
    /// What still works, and why.
    pub still_works: Vec<Wording>,
    /// What one more failure would do.
    pub at_risk: Vec<Wording>,
    /// The ids of the causes in `causes/` that the input rules out.
    pub ruled_out: Vec<&'static str>,
    /// Commands that confirm the cause; the root's own if empty.
    pub settle: Vec<Suggestion>,
}

#[cfg(test)]
mod tests {
    use porthole_catalogue::entries::{entries, entry};
    use porthole_catalogue::schema::Tag;

    use crate::RULES;
    use crate::candidate::depth::Depth;

    #[test]
    fn declared_consequences_are_few_and_name_a_rule_or_an_entry() {
        let effects: Vec<&str> = RULES.iter().flat_map(|rule| rule.explains).map(|consequence| consequence.effect).collect();
        assert!(effects.len() <= 104, "{} consequences; can a phase or a need replace some?", effects.len());
        for effect in effects {
            assert!(entry(effect).is_some() || RULES.iter().any(|rule| rule.id == effect), "nothing is called {effect}");
        }
    }

    #[test]
    fn a_finding_replaces_an_entry_only_if_it_is_at_least_as_deep() {
        let mut breaches = Vec::new();
        for replaced in entries().iter().filter(|it| !it.has_tag(Tag::Symptom)) {
            // Either kind of cause can be the more exact one.
            let needed = Depth::from(replaced.role()).min(Depth::GenericCause);
            for id in replaced.rule.split_whitespace() {
                let is_deep = match RULES.iter().find(|it| it.id == id && !it.is_entry) {
                    // A rule about a failed operation takes the words of the entry.
                    Some(rule) => rule.depth >= needed.min(Depth::Failure) || rule.restates.contains(&replaced.id),
                    None => Depth::from(entry(id).unwrap().role()) >= needed,
                };
                breaches.extend((!is_deep).then(|| format!("{id} supersedes {}", replaced.id)));
            }
        }
        assert_eq!(breaches, [""; 0]);
    }
}
