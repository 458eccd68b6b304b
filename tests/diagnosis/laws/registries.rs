//! A failed pull stays a failed pull, whichever registry refuses it.

use super::*;

const HOSTS: [&str; 7] = [
    "quay.azurecr.io",
    "123456789012.dkr.ecr.eu-west-1.amazonaws.com",
    "europe-docker.pkg.dev",
    "gcr.io",
    "ghcr.io",
    "quay.io",
    "registry-1.docker.io",
];

#[test]
fn the_host_of_a_registry_changes_no_class_of_failure() {
    let mut inputs = Vec::new();
    for entry in definitions().filter(|entry| entry.pull_failure.is_some()) {
        let samples = entry.samples.iter().filter(|sample| sample.starts_with("Failed to pull image \"registry.example.com/"));
        inputs.extend(samples.flat_map(|sample| HOSTS.map(|host| (entry.id.clone(), sample.replace("registry.example.com", host)))));
    }
    let of_pulls: Vec<String> = definitions().filter(|entry| entry.pull_failure.is_some()).map(|entry| entry.id).collect();
    check(&inputs, Just(()), |sample, ()| {
        let entry = porthole_catalogue::find(sample, porthole_catalogue::Circumstances::default()).map(|meaning| meaning.entry.id);
        (!entry.is_some_and(|id| of_pulls.iter().any(|own| own == id))).then(|| format!("{entry:?}: {sample}"))
    });
}
