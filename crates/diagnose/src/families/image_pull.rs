//! Why an image was not pulled, by the catalogue entry that explains the error.

use porthole_base::span::Seen;
use porthole_catalogue::Circumstances;
use porthole_catalogue::chain::{self, Context};
use porthole_catalogue::container_start::{self, Setback, setback};
pub(crate) use porthole_catalogue::schema::PullFailure as Refusal;
use porthole_catalogue::schema::Speaker;
use porthole_model::pod::Pod;

use crate::command::{Command, command};
use crate::read::Input;
use crate::read::recency::newest_event;

/// The newest pull error of a pod, from its events or its waiting container.
pub(crate) fn pull_error(input: &Input<'_>, pod: &Pod) -> Option<Seen<String>> {
    let event = newest_event(input.events_of(pod).filter(|it| setback(&it.message) == Some(Setback::PullFailed)));
    let waits = pod
        .containers
        .iter()
        .filter(|it| it.reason.as_ref().is_some_and(|reason| matches!(reason.value.as_str(), "ErrImagePull" | "ImagePullBackOff")));
    let message = waits.filter_map(|it| it.message.clone()).find(|it| classify_pull_error(&it.value).is_some());
    event.map(|it| Seen::new(it.message.clone(), it.span)).or(message)
}

/// The class of a pull error: that of the innermost cause in its chain.
pub(crate) fn classify_pull_error(message: &str) -> Option<Refusal> {
    let circumstances = Circumstances { program: Some("kubelet"), ..Circumstances::default() };
    let chain = chain::read(
        message,
        Context { circumstances, speaker: Some(Speaker::Node), is_application: false, holds: &|_| false, shows: &|_| None },
    )?;
    chain.cause().entry.pull_failure()
}

/// The image that a pod waits for, from its error, its waiting container or an event such as `Back-off pulling image "…"`.
pub(crate) fn image_to_pull(input: &Input<'_>, pod: &Pod) -> Option<String> {
    let quoted = |it: &str| container_start::image(it).map(str::to_owned);
    let waited_for =
        || input.events_of(pod).filter(|it| setback(&it.message) == Some(Setback::PullBackOff)).find_map(|it| quoted(&it.message));
    let named = pull_error(input, pod).and_then(|it| quoted(&it.value)).or_else(waited_for);
    let waits = |it: &&porthole_model::pod::Container| it.reason.as_ref().is_some_and(|reason| reason.value.contains("Image"));
    named.or_else(|| pod.containers.iter().find(waits)?.image.as_ref().map(|it| it.value.clone()))
}

/// The registry of an image reference. Source: the distribution reference grammar: a first part with a dot, a colon or
/// `localhost` is a host, else it is Docker Hub.
pub(crate) fn registry(image: &str) -> &str {
    named_registry(image).unwrap_or("docker.io")
}

pub(crate) fn named_registry(image: &str) -> Option<&str> {
    let (host, _) = image.split_once('/')?;
    (host.contains(['.', ':']) || host == "localhost").then_some(host)
}

/// The command that checks a registry. Docker Hub's API host differs from the host in its image names.
pub(crate) fn registry_check(registry: &str) -> Command {
    let host = if registry == "docker.io" { "registry-1.docker.io" } else { registry };
    command!("curl -sSI {url}", url = format!("https://{host}/v2/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cause_gives_the_class() {
        for (error, class) in [
            ("reg.example.org/cups:1.401: not found", Some(Refusal::NotFound)),
            ("unauthorized: authentication required", Some(Refusal::Unauthorized)),
            ("dial tcp: lookup reg.example.org: no such host", Some(Refusal::Name)),
            ("net/http: TLS handshake timeout", Some(Refusal::Unreachable)),
            ("rpc error: code = Unavailable desc = i/o timeout", Some(Refusal::Unreachable)),
            ("write /var/lib/containerd/ingest/data: no space left on device", Some(Refusal::Disk)),
            ("the loom has no thread", None),
        ] {
            assert_eq!(classify_pull_error(&format!("Failed to pull image \"reg.example.org/cups:1.401\": {error}")), class, "{error}");
        }
    }
}
