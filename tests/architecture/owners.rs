//! Some concepts have one owner, which the introduction of its crate names. A second copy usually shows in its string literals.

use super::report;
use crate::support::source::product;

/// The owners, as path prefixes; literals of the concept; and how many of them make a copy.
const CONCEPTS: [(&[&str], &[&str], usize); 6] = [
    (&["crates/base/src/command_line"], &["k", "kubecolor", "microk8s.kubectl", "kubectx", "kubens", "use-context"], 2),
    // The plugin has options of its own, and writes commands. A drill offers the commonest options for completion.
    (
        &["crates/base/src/command_line", "crates/cli/", "crates/session/src/collect/", "crates/teach/src/drill/kubectl/complete.rs"],
        &["--namespace", "--selector", "--all-namespaces", "--previous"],
        3,
    ),
    (&["crates/base/src/failure.rs"], &["failed to ", "unable to ", "could not ", "cannot ", "timed out", "denied"], 4),
    (
        &["crates/base/src/pod_status.rs"],
        &["ImagePullBackOff", "CreateContainerConfigError", "RunContainerError", "StartError", "OOMKilled"],
        4,
    ),
    (&["crates/base/src/time/duration.rs"], &["µs", "us", "msec"], 2),
    (&["crates/base/src/time.rs"], &["Jan", "Feb"], 2),
];

#[test]
fn no_concept_has_a_second_copy() {
    let mut violations = Vec::new();
    for source in product().iter().filter(|file| !file.path.ends_with("/tests.rs")) {
        let end = source.product_code().len();
        for (owners, literals, limit) in CONCEPTS {
            let found = literals.iter().filter(|wanted| source.literals.iter().any(|(at, text)| *at < end && text == **wanted));
            if found.count() >= limit && !owners.iter().any(|owner| source.path.starts_with(owner)) {
                violations.push(format!("{}: ask {} instead", source.path, owners[0]));
            }
        }
    }
    report("each concept has one owner", violations);
}
