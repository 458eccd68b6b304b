//! Why an image was not pulled, by the words of the runtime and the registry.

use crate::diagnose::families::fixed_words::fixed_words;
use crate::diagnose::families::termination::newest_event;
use crate::diagnose::render::shell_quote::quote_word;
use crate::model::pod::Pod;
use crate::span::Seen;

/// The class of a pull error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Refusal {
    /// The repository does not exist or requires a login. Registries do not say which.
    Denied,
    /// The tag or repository does not exist.
    NotFound,
    /// The registry requires credentials.
    Unauthorized,
    /// Too many pulls.
    RateLimit,
    /// The node cannot resolve the name of the registry.
    Name,
    /// Certificate errors, or no TLS.
    Tls,
    /// No route to the registry, or no answer.
    Unreachable,
    /// No image for this CPU or operating system.
    Platform,
    /// The node's disk is full.
    Disk,
}

/// The words of each class, the clearest first. Sources: containerd, Docker, CRI-O and the distribution registry.
const WORDS: &[(Refusal, &[&str])] = &[
    (Refusal::RateLimit, &["toomanyrequests", "429 too many", "pull rate limit", "qps exceeded"]),
    (Refusal::Platform, &["no match for platform", "no matching manifest for", "does not match the specified platform"]),
    (Refusal::Disk, &["no space left on device"]),
    (Refusal::Tls, &["x509", "server gave http response to https client", "tls: "]),
    (Refusal::Name, &["no such host", "server misbehaving", "temporary failure in name resolution"]),
    (
        Refusal::Unreachable,
        &[
            "i/o timeout",
            "no route to host",
            "connection refused",
            "network is unreachable",
            "tls handshake timeout",
            "request canceled",
            "deadline exceeded",
            "connection reset",
            "proxyconnect",
        ],
    ),
    (Refusal::Denied, &["pull access denied", "insufficient_scope", "may require"]),
    (
        Refusal::Unauthorized,
        &[
            " 401 ",
            "unauthorized",
            "authentication required",
            "no basic auth",
            "403 forbidden",
            "denied:",
            "requested access to the resource is denied",
        ],
    ),
    (Refusal::NotFound, &["not found", "manifest unknown", " 404 ", "name unknown", "name_unknown"]),
];

/// The newest pull error of a pod, from its events or its waiting container.
pub fn pull_error(pod: &Pod) -> Option<Seen<String>> {
    let event = newest_event(pod.events.iter().filter(|it| it.message.starts_with("Failed to pull image")));
    let waits = pod
        .containers
        .iter()
        .filter(|it| it.reason.as_ref().is_some_and(|it| matches!(it.value.as_str(), "ErrImagePull" | "ImagePullBackOff")));
    let message = waits.filter_map(|it| it.message.clone()).find(|it| classify_pull_error(&it.value).is_some());
    event.map(|it| Seen::new(it.message.clone(), it.span)).or(message)
}

/// The class of an error, by its words outside the image's name and the registry's address.
pub fn classify_pull_error(message: &str) -> Option<Refusal> {
    // The spaces make a status code match only as a whole word.
    let lower = format!(" {} ", fixed_words(message).to_ascii_lowercase());
    WORDS.iter().find(|(_, words)| words.iter().any(|word| lower.contains(word))).map(|(class, _)| *class)
}

/// The image that a pod waits for, from its error, its waiting container or an event such as `Back-off pulling image "…"`.
pub fn image_to_pull(pod: &Pod) -> Option<String> {
    let quoted = |it: &str| Some(it.split_once("image \"")?.1.split_once('"')?.0.to_owned());
    let waited_for = || pod.events.iter().filter(|it| it.message.starts_with("Back-off pulling")).find_map(|it| quoted(&it.message));
    let named = pull_error(pod).and_then(|it| quoted(&it.value)).or_else(waited_for);
    let waits = |it: &&crate::model::pod::Container| it.reason.as_ref().is_some_and(|it| it.value.contains("Image"));
    named.or_else(|| pod.containers.iter().find(waits)?.image.as_ref().map(|it| it.value.clone()))
}

/// The registry of an image reference. Source: the distribution reference grammar: a first part with a dot, a colon or
/// `localhost` is a host, else it is Docker Hub.
pub fn registry(image: &str) -> &str {
    match image.split_once('/') {
        Some((host, _)) if host.contains(['.', ':']) || host == "localhost" => host,
        _ => "docker.io",
    }
}

/// The command that checks a registry. Docker Hub has another host name than its images.
pub fn registry_check(registry: &str) -> String {
    let host = if registry == "docker.io" { "registry-1.docker.io" } else { registry };
    format!("curl -sSI {}", quote_word(&format!("https://{host}/v2/")))
}
