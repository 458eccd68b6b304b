//! The grammar of the kubelet's `Failed` and `BackOff` events, whose reasons do not show which step of a container's start they are about.
//! Source: kubernetes/kubernetes, `pkg/kubelet/images` and `pkg/kubelet/kuberuntime`.

use porthole_base::pod_status::PodState;

/// Why a container does not start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setback<'a> {
    PullFailed,
    /// The kubelet waits before the next pull.
    PullBackOff,
    /// The kubelet waits before the next restart.
    RestartBackOff,
    /// Another step failed, with this error or the name of the container's state.
    Error(&'a str),
}

impl Setback<'_> {
    pub fn is_of_pull(self) -> bool {
        match self {
            Self::PullFailed | Self::PullBackOff => true,
            Self::RestartBackOff => false,
            Self::Error(state) => PodState::of(state) == PodState::CannotPull,
        }
    }
}

/// Reads the message of an event.
pub fn setback(message: &str) -> Option<Setback<'_>> {
    if let Some(error) = message.strip_prefix("Error: ") {
        return Some(Setback::Error(error));
    }
    let beginnings = [
        ("Failed to pull image", Setback::PullFailed),
        ("Back-off pulling", Setback::PullBackOff),
        ("Back-off restarting", Setback::RestartBackOff),
    ];
    beginnings.into_iter().find(|(words, _)| message.starts_with(*words)).map(|(_, setback)| setback)
}

/// The image that a message about a pull names.
pub fn image(message: &str) -> Option<&str> {
    Some(message.split_once("image \"")?.1.split_once('"')?.0)
}

/// The container that a message about a restart names.
pub fn container(message: &str) -> Option<&str> {
    if let Some((_, rest)) = message.split_once("restarting failed container") {
        // An event has `container web in pod`, and a container's state has `container=web pod=`.
        return rest.strip_prefix([' ', '='])?.split(' ').next().filter(|name| !name.is_empty());
    }
    let (name, rest) = message.strip_prefix("Container ")?.split_once(' ')?;
    (rest.starts_with("failed ") && rest.contains(" probe")).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::{Setback, container, setback};

    #[test]
    fn the_container_of_a_restart() {
        for (message, name) in [
            ("Back-off restarting failed container migrate in pod loom-0_mill(1f)", Some("migrate")),
            ("back-off 5m0s restarting failed container=web pod=loom-0_mill(1f)", Some("web")),
            ("Container proxy failed liveness probe, will be restarted", Some("proxy")),
            ("Back-off restarting failed container leaf", Some("leaf")),
            ("Back-off restarting failed container", None),
            ("Container image \"loom:1\" already present on machine", None),
        ] {
            assert_eq!(container(message), name, "{message}");
        }
    }

    #[test]
    fn names_do_not_change_the_step() {
        assert_eq!(setback("Back-off restarting failed container pulling in pod loom-0"), Some(Setback::RestartBackOff));
        assert_eq!(setback("Back-off pulling image \"restarting:1\""), Some(Setback::PullBackOff));
    }
}
