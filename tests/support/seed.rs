//! The lesson's cluster, whole or in part.

use porthole_session::Session;
use porthole_session::report::Report;

/// The four outputs of the lesson.
pub const SEED: [&str; 4] = ["get-pods-kube-system", "get-nodes-wide", "cluster-info", "describe-pod-kube-apiserver"];

/// Analyses the given outputs of the lesson.
pub fn report(inputs: &[&str]) -> Report {
    let mut session = Session::default();
    for name in inputs {
        let path = format!("{}/tests/corpus/seed/{name}.txt", env!("CARGO_MANIFEST_DIR"));
        session.add(name, std::fs::read(path).expect("the seed is part of the repository"));
    }
    session.analyze()
}
