//! [`Cluster`](porthole_model::cluster::Cluster) → findings → incidents. This module neither parses text nor draws.
//!
//! ```text
//! read ─▶ collect ─▶ merge ─▶ join ─▶ gate ─▶ rank ─▶ judge ─▶ advise ─▶ render
//! ```
//! Each stage is a module, and each question is answered in one of them: who wrote a message, what it means and whether it is still true
//! (`read`); what may be a fault (`collect`); which candidates are the same (`merge`); what causes what (`join`); what harms nothing (`gate`);
//! what comes first (`rank`); whether all is well otherwise (`judge`); what to do (`advise`). Sentences come last (`render`).
//! A stage imports only earlier stages and the shared modules beside them. `recovery` tests the incidents of earlier states.
//!
//! A rule is a constant with a check function that returns candidates. Its texts are in the YAML file beside it.
//! Rules do not scan all pods: the cluster indexes them by node, role and namespace, and lists the noteworthy ones. A rule never imports
//! another rule; shared code belongs in `families/` or in the model.

use std::rc::Rc;

use porthole_model::cluster::Cluster;
use porthole_model::query::replicas::Replicas;

use crate::diagnose::candidate::Candidate;
use crate::diagnose::judge::all_clear::Doubted;
use crate::diagnose::read::Input;
use crate::diagnose::recovery::EarlierIncident;
use crate::diagnose::recovery::outdated::review;
use crate::diagnose::recovery::review::Reviewed;
use crate::diagnose::result::diagnosis::Diagnosis;
use crate::diagnose::result::dismissal::Dismissal;
use crate::diagnose::trace::Trace;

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

/// Diagnoses a cluster. Dismissed findings are reported separately and are never the cause of another finding.
pub fn diagnose(cluster: &Cluster, dismissals: &[Dismissal]) -> Diagnosis {
    let mut earlier = Vec::new();
    for state in &cluster.provenance.earlier {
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
    if let Some(namespace) = &cluster.provenance.chosen_namespace {
        diagnosis.limit_to(namespace);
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
