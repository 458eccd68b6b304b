//! The step in the start of a pod that a message is about. Each involves only some components, which limits what can explain it.

use crate::Circumstances;
use crate::entry::Entry;
use crate::schema::{Role, Site};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Pull,
    /// A volume is provisioned, attached or mounted.
    Volume,
}

/// The words with which Kubernetes names a phase, in lower case.
const WORDS: [(Phase, &[&str]); 2] = [
    (Phase::Pull, &["failed to pull image", "failed to pull and unpack image", "pullimage from image service failed", "with errimagepull"]),
    (
        Phase::Volume,
        &["failed to provision volume", "attachvolume.attach failed", "mountvolume.setup failed", "mountvolume.mountdevice failed"],
    ),
];
const VOLUME_REASONS: [&str; 3] = ["ProvisioningFailed", "FailedAttachVolume", "FailedMount"];

impl Phase {
    pub(super) fn of(lower_case: &str, circumstances: Circumstances<'_>) -> Option<Self> {
        if circumstances.reason.is_some_and(|reason| VOLUME_REASONS.contains(&reason)) {
            return Some(Self::Volume);
        }
        WORDS.iter().find(|(_, words)| words.iter().any(|word| lower_case.contains(word))).map(|(phase, _)| *phase)
    }

    /// Whether an entry can explain a failure in this phase. One without a site is true for any program.
    pub(super) fn admits(self, entry: &Entry) -> bool {
        let takes_part = |site: &Site| match self {
            Self::Pull => matches!(site, Site::Registry | Site::Runtime | Site::Kubelet | Site::Node | Site::Network | Site::Dns),
            // A driver runs in a pod, and calls the API server and the cloud. But no container of the application runs yet.
            Self::Volume => *site != Site::Pod,
        };
        entry.role() != Role::Cause || entry.site().is_empty() || entry.site().iter().any(takes_part)
    }
}
