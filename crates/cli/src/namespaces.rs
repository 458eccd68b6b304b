//! The namespaces that `-n` can name.

use std::collections::BTreeSet;

use porthole_session::report::Report;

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
