//! The namespace filter of a report.

use std::collections::BTreeSet;

use porthole_session::Session;
use porthole_session::report::Report;

/// Limits a report to the incidents that concern a namespace, or ends that limit.
pub(crate) fn choose_namespace(session: &Session, report: &mut Report, namespace: Option<&str>) {
    for cluster in report.others.iter_mut().map(|(cluster, _)| cluster).chain([&mut report.cluster]) {
        cluster.provenance.chosen_namespace = namespace.map(str::to_owned);
    }
    session.judge(report);
}

/// The namespaces of a report's objects, outputs and findings.
pub(crate) fn namespaces(report: &Report) -> BTreeSet<&str> {
    let blocks = report.sources.iter().flat_map(|source| &source.blocks);
    let mut all: BTreeSet<&str> = blocks.filter_map(|block| block.namespace.as_deref()).collect();
    for (cluster, diagnosis) in report.clusters() {
        all.extend(cluster.namespaces());
        all.extend(diagnosis.findings.iter().filter_map(|finding| finding.subject.home()));
    }
    all
}
