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
//! | `render` | How is it worded in each language? |
//!
//! `recovery` runs the stages for each earlier state, and decides whether those incidents are over.
//!
//! Before `render`, a text is a template with values and a command is structured data. Whether a text offers a guess is declared, not read
//! from its words. `render` changes no verdict, severity or order, but it leaves out an entry's sentence about a product that the cluster
//! does not use. `join` and the diagrams never test for a rule's id; they use what the rule declares.
//!
//! A rule is a constant with a check function that returns candidates. Its texts are in the YAML file beside it. It imports no other rule;
//! shared code belongs in `families` or in the model. It never scans all pods, nodes or events for each finding, but uses the model's
//! `lookups` and `query`.

use std::rc::Rc;

use porthole_model::cluster::Cluster;
use porthole_model::query::replicas::Replicas;

use crate::candidate::Candidate;
use crate::judge::all_clear::Doubted;
use crate::read::Input;
use crate::recovery::EarlierIncident;
use crate::recovery::outdated::review;
use crate::recovery::review::Reviewed;
use crate::result::diagnosis::{Diagnosis, Limit};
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
    let dismissals = options.dismissals;
    let mut earlier = Vec::new();
    for state in &cluster.history.earlier {
        let (diagnosis, reviewed, _) = diagnose_state(&state.cluster, dismissals, &earlier);
        let diagnosis = Rc::new(diagnosis);
        earlier = reviewed.into_iter().map(|incident| incident.earlier).collect();
        earlier.extend(diagnosis.incidents.iter().map(|incident| EarlierIncident {
            state,
            diagnosis: Rc::clone(&diagnosis),
            incident: incident.clone(),
        }));
    }
    let (mut diagnosis, reviewed, doubted) = diagnose_state(cluster, dismissals, &earlier);
    recovery::story::add_earlier(cluster, &mut diagnosis, &reviewed, dismissals, doubted.as_ref());
    recovery::changed::withdraw_outdated_changes(cluster, &mut diagnosis);
    if let Some(namespace) = options.namespace {
        diagnosis.limit_to(namespace);
    }
    if options.is_stopped && !matches!(diagnosis.limit, Some(Limit::NotCollected | Limit::OneNamespace)) {
        diagnosis.limit = Some(Limit::Stopped);
    }
    for incident in diagnosis.incidents.iter_mut().filter(|_| options.is_excerpt) {
        incident.still_works.clear();
        incident.at_risk.clear();
    }
    diagnosis
}

/// Runs the stages for one state. Also returns the earlier incidents that its own findings do not report, and whom the
/// doubt about its all-clear concerns.
fn diagnose_state<'a>(
    cluster: &Cluster,
    dismissals: &[Dismissal],
    earlier: &[EarlierIncident<'a>],
) -> (Diagnosis, Vec<Reviewed<'a>>, Option<Doubted>) {
    let mut trace = Trace::default();
    let mut input = Input::read(cluster);
    let candidates = collect::collect(&input, &mut trace);
    let mut candidates = merge::merge(&input, candidates, &mut trace);
    merge::failed_reads::set_aside(&mut input, &mut candidates, earlier.iter().filter_map(EarlierIncident::first_line));
    let (mut candidates, mut dismissed) = set_aside(candidates, dismissals);
    let mut causes = join::join(&input, &candidates);
    let cascades = causes.cascades(&candidates);
    let has_demoted = gate::demote_harmless(&input, &mut candidates, &cascades);
    let (reviewed, outdated) = review(&input, &candidates, earlier);
    let mut candidates = outdated.set_aside(&mut input, candidates);
    if has_demoted || !earlier.is_empty() {
        causes = join::join(&input, &candidates);
    }
    for at in &causes.probable {
        if let Some(effect) = candidates.get_mut(*at) {
            effect.confidence = result::finding::Confidence::Possible;
        }
    }
    // A manifest that was not applied explains nothing that runs, and comes after it.
    let live = candidates.len();
    let (if_applied, unwanted) = set_aside(collect::intentions::candidates(&input, &candidates), dismissals);
    candidates.extend(if_applied);
    dismissed.extend(unwanted);
    let replicas = Replicas::new(cluster);
    let cascades = causes.cascades(&candidates);
    rank::raise_outages(cluster, &input.outages, &mut candidates, &cascades);
    let incidents = rank::rank(&input, &replicas, &candidates, cascades, live);
    let ranked = judge::Ranked {
        input: &input,
        candidates: &candidates,
        dismissed: &dismissed,
        has_incidents: !incidents.is_empty(),
        outdated: &outdated,
    };
    let judgement = judge::judge(&ranked);
    let doubted = judgement.doubt.as_ref().and_then(|doubt| doubt.subject(&candidates));
    advise::advise(&input, &mut candidates, &causes, &judgement);
    for (candidate, _) in &mut dismissed {
        advise::complete(&input, candidate);
    }
    let mut diagnosis =
        render::render(&render::Reasoned { input: &input, replicas, candidates, dismissed, causes, incidents, judgement, trace });
    recovery::check::add_checks(cluster, &mut diagnosis);
    (diagnosis, reviewed, doubted)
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
