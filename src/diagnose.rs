//! [`Cluster`](crate::model::cluster::Cluster) → findings → incidents. Knows operations; does not know text or layout.
//!
//! A rule is a constant: a summary, the outputs it needs, a function, and the findings of other rules that one of its own explains. [`correlate`]
//! follows these links to a root: each finding gets at most one cause, the surest and most severe, cycles are never closed, and rival causes stay
//! as alternatives. [`impact`] counts who is affected and what still works. Rules do not walk through all pods: the cluster hands out those by
//! node, role and namespace, and those with anything noteworthy. A rule imports no rule; what two need stands beside `rules/` or in the model.
//! What the user has dismissed is taken out before incidents are made.

use std::cmp::Reverse;

use crate::diagnose::catalogue_findings::MatchedStatement;
use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::dismissal::{Dismissal, Dismissed};
use crate::diagnose::finding::Finding;
use crate::diagnose::render::{coverage, missing_input, placeholders};
use crate::diagnose::rules::RULES;
use crate::model::cluster::Cluster;
use crate::model::statement::statements;
use crate::order;

pub mod catalogue_findings;
mod catalogue_links;
mod catalogue_titles;
mod cluster_wide;
pub mod commands;
mod correlate;
mod dedupe;
pub mod diagnosis;
pub mod dismissal;
pub mod effect;
pub mod facts;
mod families;
pub mod fields;
pub mod finding;
pub mod follow_up;
pub mod glance;
pub mod hanging;
pub mod incident;
pub mod kubectl_errors;
mod lone_statements;
pub mod node_fit;
pub mod pdb;
pub mod pod_placement;
pub mod queries;
mod read;
pub mod read_back;
mod render;
pub mod replicas;
pub mod rule;
pub mod rules;
mod self_reported;
pub mod services;
pub mod storage;
pub mod unexplained;
pub mod verdict;
pub mod workload;

/// Runs every rule over a cluster and joins what they find, leaving aside what the user has dismissed.
pub fn diagnose(cluster: &Cluster, dismissals: &[Dismissal]) -> Diagnosis {
    let mut findings: Vec<Finding> = RULES.iter().flat_map(|rule| rule.findings(cluster)).collect();
    let mut said: Vec<MatchedStatement<'_>> = statements(cluster).into_iter().map(MatchedStatement::new).collect();
    findings.retain(|it| !catalogue_links::is_harmless(cluster, &said, it));
    let mut of_catalogue = catalogue_findings::findings(cluster, &said, &findings);
    findings = catalogue_links::drop_vaguer(cluster, findings, &mut of_catalogue);
    catalogue_links::give_reasons(&mut findings, &said);
    findings.extend(of_catalogue);
    let plain = self_reported::findings(cluster, &mut said, &findings);
    findings.extend(plain);
    let unexplained = unexplained::unexplained(cluster, &said, &findings);
    catalogue_links::explain_exits(&mut findings, &unexplained);
    lone_statements::weigh_statements(cluster, &mut findings, !unexplained.is_empty());
    order::sort_by(&mut findings, |a, b| {
        let key = |it: &Finding| (Reverse(it.severity), Reverse(it.confidence));
        key(a).cmp(&key(b)).then_with(|| a.rule.cmp(&b.rule)).then_with(|| a.subject.cmp(&b.subject))
    });
    let (mut findings, dismissed) = set_aside(dedupe::merge_duplicates(findings), dismissals);
    cluster_wide::retitle_cluster_wide(cluster, &mut findings);
    lone_statements::raise_to_warnings(cluster, &said, &mut findings);
    let incidents = correlate::group_incidents(cluster, RULES, &findings);
    catalogue_links::soften(&mut findings, &incidents);
    let is_posture = |it: &Finding| RULES.iter().any(|rule| rule.posture && rule.id == it.rule);
    let mut diagnosis = Diagnosis {
        troubled: lone_statements::is_troubled(cluster, &said, &findings),
        posture: findings.iter().enumerate().filter(|(_, it)| is_posture(it)).map(|(at, _)| at).collect(),
        findings,
        incidents,
        dismissed,
        rules_run: u32::try_from(RULES.len()).unwrap_or(u32::MAX),
        looked_at: coverage::coverage(cluster),
        not_judged: missing_input::gaps(cluster),
        unexplained,
    };
    commands::complete_all(cluster, &mut diagnosis);
    placeholders::spell_out(&mut diagnosis);
    diagnosis
}

fn set_aside(findings: Vec<Finding>, dismissals: &[Dismissal]) -> (Vec<Finding>, Vec<Dismissed>) {
    let (mut kept, mut dismissed) = (Vec::new(), Vec::new());
    for finding in findings {
        match dismissals.iter().find(|it| it.covers(&finding)) {
            Some(by) => dismissed.push(Dismissed { finding, by: by.clone() }),
            None => kept.push(finding),
        }
    }
    (kept, dismissed)
}
