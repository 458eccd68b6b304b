//! What a reader learns from a report, as sentences without line numbers. Two reports with equal sentences give the same answer.

use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::result::verdict::Verdict;
use porthole_diagnose::views::glance::{first_sign, next_steps};
use porthole_diagnose::views::moments;
use porthole_model::cluster::Cluster;
use porthole_model::graph::State;
use porthole_model::spec::Node;
use porthole_session::report::Report;
use porthole_session::report::outputs::Outputs;

/// Further sentences that a report must give.
pub(crate) type Sentences<'a> = dyn Fn(&Report) -> Vec<String> + 'a;

/// Whether an excerpt reports the same faults as its input, and no all-clear that the input lacks.
pub(super) fn has_same_faults(excerpt: &Diagnosis, input: &Diagnosis) -> bool {
    let is_clear = |diagnosis: &Diagnosis| Verdict::from_diagnosis(diagnosis) == Verdict::Healthy;
    let faults = |diagnosis: &Diagnosis| {
        let serious = diagnosis.findings.iter().filter(|finding| finding.severity > Severity::Info || finding.is_past());
        serious.map(|finding| (finding.rule.clone(), finding.subject.clone(), finding.severity, finding.title.clone())).collect::<Vec<_>>()
    };
    faults(excerpt) == faults(input) && excerpt.incidents.len() == input.incidents.len() && (is_clear(input) || !is_clear(excerpt))
}

/// The headline, steps, routes, counts and times of an incident. Its commands are left out, because a recipient's need a context.
pub(super) fn of_incident(cluster: &Cluster, diagnosis: &Diagnosis, incident: &Incident) -> Vec<String> {
    let members: Vec<&Finding> = incident.findings().filter_map(|at| diagnosis.findings.get(at)).collect();
    let mut all = vec![incident.headline.en.clone(), format!("{:?} {:?}", incident.severity, incident.confidence)];
    all.extend(members.first().map(|root| root.why.en.clone()));
    all.extend(first_sign(cluster, diagnosis, incident).map(|since| since.en));
    all.extend(incident.hit.iter().map(|sentence| sentence.en.clone()));
    all.extend(moments::of_open(cluster, diagnosis, incident).iter().map(|moment| format!("{:?} {}", moment.when, moment.label.en)));
    all
}

/// The same for every incident of the shown cluster, and for those that are over.
pub(super) fn of_incidents(report: &Report) -> Vec<String> {
    let diagnosis = &report.diagnosis;
    let mut all = vec![diagnosis.headline().title.en];
    all.extend(diagnosis.incidents.iter().flat_map(|incident| of_incident(&report.cluster, diagnosis, incident)));
    for (_, past) in diagnosis.past_incidents() {
        all.extend(past.happened().chain(&past.recovery.proofs).chain(&past.recovery.missing).map(|sentence| sentence.en.clone()));
    }
    all
}

/// Everything that the answer and the diagram show.
pub(super) fn whole(report: &Report) -> Vec<String> {
    let outputs = Outputs::new(&report.sources);
    let mut all = of_incidents(report);
    for (cluster, diagnosis) in report.clusters() {
        all.push(diagnosis.headline().title.en);
        all.extend(diagnosis.last_change.iter().map(|change| change.en.clone()));
        all.push(format!("{} {} {}", cluster.pods.len(), cluster.nodes.len(), cluster.others.len()));
        let inferred = [&cluster.distribution, &cluster.cni, &cluster.runtime];
        all.extend(inferred.into_iter().flatten().map(|it| it.value.clone()).chain(cluster.version.iter().map(|it| it.value.clone())));
        for finding in &diagnosis.findings {
            all.extend([&finding.title, &finding.why, &finding.fix].map(|sentence| sentence.en.clone()));
            all.push(format!("{:?} {:?} {}", finding.severity, finding.confidence, finding.evidence.iter().count()));
        }
        for incident in &diagnosis.incidents {
            all.extend([&incident.hit, &incident.still_works, &incident.at_risk].into_iter().flatten().map(|sentence| sentence.en.clone()));
            let next = next_steps(diagnosis, incident, &|step| outputs.is_redundant(step));
            all.extend(next.into_iter().map(|step| step.command.clone()));
        }
        all.extend(diagnosis.unexplained.iter().map(|error| format!("{} {}", error.count, error.message)));
    }
    all.extend(arrows(report));
    all
}

/// The calls and references that the diagram draws.
pub(super) fn arrows(report: &Report) -> Vec<String> {
    let mut all = Vec::new();
    for link in report.clusters().into_iter().flat_map(|(cluster, _)| cluster.graph.references()) {
        let (port, is_resolved) = (link.port.as_ref().and_then(Node::text).unwrap_or_default(), link.state == State::Resolved);
        all.push(format!("{} {} {port} {} {is_resolved}", link.from.name, link.wanted.name, link.targets.len()));
    }
    all
}

/// How many lines and files were not understood. An edit that breaks the syntax raises it.
pub(super) fn unread_lines(report: &Report) -> usize {
    let issues = report.sources.iter().flat_map(|source| &source.blocks).map(|block| block.issues.len());
    report.sources.iter().filter(|source| source.problem.is_some()).count() + issues.sum::<usize>()
}
