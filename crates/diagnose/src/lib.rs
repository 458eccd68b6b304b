//! Runs the rules on a [`Cluster`], and joins their findings into ranked incidents.
//!
//! It must not know the parsers or the layout. Start reading at [`diagnose`], and then at one rule in `rules/`. Each stage is a module,
//! which documents its thresholds. It imports only earlier stages and the shared modules beside them.
//!
//! | Stage | Question |
//! |---|---|
//! | `read` | Who wrote each message, what does it mean, and is it still true? |
//! | `collect` | What may be a fault? Rules and catalogue entries give `Candidate`s |
//! | `merge` | Which candidates are the same? |
//! | `join` | What causes what: within an object, in its owners, in its dependants? |
//! | `gate` | In a dump or bundle, does the fault harm anything? If not, it becomes a note |
//! | `rank` | Which incident comes first, by its severity and by what users lose? |
//! | `judge` | What is unexplained, and is an all-clear justified? |
//! | `advise` | Which fix and commands fit, are they safe, and may the finding stay "certain"? |
//! | `render` | What is the answer for each incident, open or past, in each language? |
//!
//! The stages run for each earlier state too. After `gate`, `recovery` decides whether the incidents of those states are over.
//!
//! Before `render`, a text is a template with values and a command is structured data. Whether a text offers a guess is declared, not read
//! from its words. `render` words the findings, adds the earlier incidents, applies the [`Options`], and completes the answers
//! last. `join` and the diagrams never test for a rule's id; they use what the rule declares.
//!
//! A rule is a constant with a check function that returns candidates. Its texts are in the YAML file beside it. It imports no other rule;
//! shared code belongs in `families` or in the model. It never scans all pods, nodes or events for each finding, but uses the model's
//! `lookups` and `query`.

use std::rc::Rc;

use porthole_model::cluster::Cluster;
use porthole_model::query::replicas::Replicas;

use crate::candidate::Candidate;
use crate::read::Input;
use crate::recovery::EarlierIncident;
use crate::recovery::outdated::review;
use crate::recovery::review::Reviewed;
use crate::render::Reasoned;
use crate::result::diagnosis::Diagnosis;
use crate::result::dismissal::Dismissal;
use crate::trace::Trace;

pub mod advise;
pub mod candidate;
mod cause;
mod causes;
mod collect;
pub mod command;
pub mod definition;
pub mod facts;
pub mod families;
mod gate;
mod join;
mod judge;
mod merge;
mod prelude;
mod rank;
pub mod reach;
pub mod read;
pub mod recovery;
pub mod render;
pub mod result;
pub mod rules;
mod texts;
mod trace;
pub mod views;
pub(crate) mod wording;

// The stages see the list of rules, never a single rule.
use self::rules::RULES;

/// What a diagnosis depends on beside the cluster.
#[derive(Clone, Copy, Debug, Default)]
pub struct Options<'a> {
    /// Dismissed findings are reported separately, and are never the cause of another finding.
    pub dismissals: &'a [Dismissal],
    /// Hides the incidents that do not concern this namespace.
    pub namespace: Option<&'a str>,
    /// Whether reading stopped early. The cluster is then never called healthy.
    pub is_stopped: bool,
    /// Whether the text is the excerpt for one incident, which lacks the objects that work.
    pub is_excerpt: bool,
}

pub fn diagnose(cluster: &Cluster, options: &Options<'_>) -> Diagnosis {
    let mut earlier = Vec::new();
    for state in &cluster.history.earlier {
        let mut input = Input::read(&state.cluster);
        let (reasoned, reviewed) = reason(&mut input, options.dismissals, &earlier);
        let diagnosis = Rc::new(render::render_earlier(&reasoned));
        earlier = reviewed.into_iter().map(|incident| incident.earlier).collect();
        earlier.extend(diagnosis.incidents.iter().map(|incident| EarlierIncident {
            state,
            diagnosis: Rc::clone(&diagnosis),
            incident: incident.clone(),
        }));
    }
    let mut input = Input::read(cluster);
    let (reasoned, reviewed) = reason(&mut input, options.dismissals, &earlier);
    render::render(&reasoned, &reviewed, options)
}

/// Runs the stages before `render` for one state. Also returns the earlier incidents that its own findings do not report.
fn reason<'i, 'a>(
    input: &'i mut Input<'_>,
    dismissals: &[Dismissal],
    earlier: &[EarlierIncident<'a>],
) -> (Reasoned<'i>, Vec<Reviewed<'a>>) {
    let (cluster, mut trace) = (input.cluster, Trace::default());
    let candidates = collect::collect(input, &mut trace);
    let mut candidates = merge::merge(input, candidates, &mut trace);
    merge::failed_reads::set_aside(input, &mut candidates, earlier.iter().filter_map(EarlierIncident::first_line));
    let (mut candidates, mut dismissed) = set_aside(candidates, dismissals);
    let mut causes = join::join(input, &candidates);
    let cascades = causes.cascades(&candidates);
    let has_demoted = gate::demote_harmless(input, &mut candidates, &cascades);
    let (reviewed, outdated) = review(input, &candidates, earlier);
    let mut candidates = outdated.set_aside(input, candidates);
    if has_demoted || !earlier.is_empty() {
        causes = join::join(input, &candidates);
    }
    for at in &causes.probable {
        if let Some(effect) = candidates.get_mut(*at) {
            effect.confidence = result::finding::Confidence::Possible;
        }
    }
    // A manifest that was not applied explains nothing that runs, and comes after it.
    let live = candidates.len();
    let (if_applied, unwanted) = set_aside(collect::intentions::candidates(input, &candidates), dismissals);
    candidates.extend(if_applied);
    dismissed.extend(unwanted);
    let replicas = Replicas::new(cluster);
    let cascades = causes.cascades(&candidates);
    rank::raise_outages(cluster, &input.outages, &mut candidates, &cascades);
    let incidents = rank::rank(input, &replicas, &candidates, cascades, live);
    let ranked =
        judge::Ranked { input, candidates: &candidates, dismissed: &dismissed, has_incidents: !incidents.is_empty(), outdated: &outdated };
    let judgement = judge::judge(&ranked);
    advise::advise(input, &mut candidates, &causes, &judgement);
    for (candidate, _) in &mut dismissed {
        advise::complete(input, candidate);
    }
    (Reasoned { input, replicas, candidates, dismissed, causes, incidents, judgement, trace }, reviewed)
}

pub fn rule_with_id(id: &str) -> Option<&'static definition::Rule> {
    RULES.iter().find(|rule| rule.id == id)
}

fn set_aside(candidates: Vec<Candidate>, dismissals: &[Dismissal]) -> (Vec<Candidate>, Vec<(Candidate, Dismissal)>) {
    let (mut kept, mut dismissed) = (Vec::new(), Vec::new());
    for candidate in candidates {
        match dismissals.iter().find(|it| it.applies_to(candidate.id, &candidate.subject)) {
            Some(by) => dismissed.push((candidate, by.clone())),
            None => kept.push(candidate),
        }
    }
    (kept, dismissed)
}
