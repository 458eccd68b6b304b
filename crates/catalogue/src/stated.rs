//! Matches a message against specific entries of the catalogue, even if another entry would match it better.

use crate::{Circumstances, Meaning, finder};

/// Whether a message matches a pattern of the entry.
pub fn states(id: &str, message: &str) -> bool {
    matches_of(&[id], message).next().is_some()
}

/// The value of a slot in a match of one of these entries.
pub fn slot(ids: &[&str], name: &str, message: &str) -> Option<String> {
    matches_of(ids, message).find_map(|it| it.slot(name))
}

/// `unless` words are ignored: they only choose the entry that explains a message.
fn matches_of(ids: &[&str], message: &str) -> impl Iterator<Item = Meaning> {
    let (matches, _) = finder().find_all(message, Circumstances::default());
    matches.into_iter().map(|it| it.meaning).filter(move |it| ids.contains(&it.entry.id))
}

#[cfg(test)]
mod tests {
    use super::{slot, states};

    #[test]
    fn the_entries_that_rules_ask_for() {
        for (id, message) in [
            ("emptydir-limit-exceeded", "Usage of EmptyDir volume \"wool\" exceeds the limit \"1Gi\"."),
            ("ephemeral-limit-exceeded", "Pod ephemeral local storage usage exceeds the total limit of containers 1Gi."),
            ("file-not-permitted", "error loading config file \"/srv/kubeconfig\": open /srv/kubeconfig: permission denied"),
            ("kube-exec-plugin-missing", "getting credentials: exec: executable loom not found"),
            ("kubeadm-check-other", "[ERROR Swap]: swap is on"),
            ("kubeadm-upgrade-stuck", "couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state."),
            ("kubelet-no-serving-certificate", "remote error: tls: internal error"),
            ("x509-expired", "Unable to authenticate the request: x509: certificate has expired or is not yet valid"),
        ] {
            assert!(states(id, message), "{id}");
        }
    }

    #[test]
    fn the_slots_that_rules_ask_for() {
        for (id, name, message) in [
            ("kube-exec-plugin-failed", "plugin", "getting credentials: exec: executable loom failed with exit code 1"),
            ("kubeadm-warnings", "host", "[WARNING Hostname]: hostname \"loom\" could not be reached"),
        ] {
            assert_eq!(slot(&[id], name, message).as_deref(), Some("loom"), "{id}");
        }
    }
}
