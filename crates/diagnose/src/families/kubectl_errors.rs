//! Errors of kubectl about the connection to the API server.

use porthole_catalogue::server_answer::is_answer;
use porthole_catalogue::{Circumstances, look_up};
use porthole_model::cluster::{KubectlMessage, MessageClass};

use crate::prelude::*;
use crate::result::finding::Place;
use crate::texts::families_kubectl_errors as texts;

/// Whether the message matches an entry of the catalogue with this signal.
pub(crate) fn has_signal(message: &KubectlMessage, signal: &str) -> bool {
    look_up(&message.text, Circumstances::default()).signal == signal
}

/// Whether the message is about the connection to the API server itself. `Error from server` does not count: it is that server's response
/// about a kubelet or a webhook that it could not reach.
pub fn is_connection_error(message: &KubectlMessage) -> bool {
    let text = message.text.as_str();
    let to_server = ["onnect to the server", "connection to the server", "API group list", "luster unreachable"];
    let is_api_request = text.contains("Get \"https://") && (text.contains("/api") || text.contains(":6443"));
    // `kubectl apply -f https://…` prints the same error about the server that hosts the file.
    let manifest = ["github", "185.199.1", "unable to read URL"].iter().any(|it| text.contains(it));
    !manifest && !is_answer(text) && (is_api_request || to_server.iter().any(|it| text.contains(it)))
}

/// The API groups that do not answer, as `metrics.k8s.io/v1beta1`. The API server itself is up, since it reports them. Source: client-go's
/// discovery, `ErrGroupDiscoveryFailed` and the log of its cache.
pub(crate) fn unavailable_api_groups(text: &str) -> impl Iterator<Item = &str> {
    let listed = ["list of server APIs: ", "resource list for "].iter().find_map(|begin| Some(text.split_once(begin)?.1));
    let group = |it: &&str| it.split_once('/').is_some_and(|(name, version)| name.contains('.') && version.starts_with('v'));
    listed.unwrap_or_default().split([' ', ',']).map(|it| it.trim_end_matches(':')).filter(group)
}

/// The address that kubectl used, as `host:port` or `host`; else that of `cluster-info`.
pub fn server_address(cluster: &Cluster, messages: &[&KubectlMessage]) -> Option<String> {
    let from_cluster_info = cluster.endpoints.first().map(|it| it.value.url.as_str()).and_then(address_in);
    messages.iter().find_map(|it| address_in(&it.text)).or(from_cluster_info).map(str::to_owned)
}

fn address_in(text: &str) -> Option<&str> {
    let from = ["https://", "http://", "to the server ", "dial tcp ", "lookup "].iter().find_map(|mark| {
        let (_, rest) = text.split_once(mark)?;
        rest.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '[').then_some(rest)
    })?;
    let end = from.find(['/', '"', '\\', '?', ' ', ',']).unwrap_or(from.len());
    let host = from.get(..end)?.trim_end_matches(':');
    host.contains(['.', ':']).then_some(host)
}

/// The address for a title, or `kube-apiserver`.
pub fn server_name(address: Option<&str>) -> &str {
    address.unwrap_or("kube-apiserver")
}

/// The host of an address.
pub(crate) fn host_of(address: &str) -> &str {
    address.rsplit_once(':').map_or(address, |(host, _)| host)
}

/// Where to run a command for the control plane: on its first known node, else on the host of the address.
pub fn control_plane(cluster: &Cluster, address: Option<&str>) -> Place {
    let known = cluster.topology.control_plane.first().map(|it| it.node.as_str());
    Place::Node(known.or(address.map(host_of)).unwrap_or("control-plane").to_owned())
}

/// The address with its port, for a command line; if unknown, a command that looks it up.
pub(crate) fn server_argument(address: Option<&str>) -> Command {
    match address {
        Some(address) => command!("{address}", address = with_port(address)),
        None => command!("$(kubectl config view --minify -o jsonpath='{{.clusters[0].cluster.server}}' | cut -d/ -f3)"),
    }
}

/// An https address without a port means 443; openssl would take 4433.
pub(crate) fn with_port(address: &str) -> String {
    let has_port = address.rsplit(']').next().unwrap_or_default().contains(':');
    [address, if has_port { "" } else { ":443" }].concat()
}

/// The address and certificates that kubectl uses.
pub(crate) fn show_kubeconfig() -> Suggestion {
    command!("kubectl config view --minify").suggest(say!(shows))
}

/// Whether a later command in the same text got an answer.
pub(crate) fn answered_later(cluster: &Cluster, messages: &[&KubectlMessage]) -> bool {
    messages.last().is_some_and(|last| {
        let lists = cluster.scope.listings.iter().map(|it| it.span);
        lists.chain(cluster.endpoints.iter().map(|it| it.span)).any(|it| cluster.provenance.timing.follows(it, last.span))
    })
}

/// One finding about the connection to the API server, with the messages as proof.
pub(crate) fn candidates(cluster: &Cluster, messages: &[&KubectlMessage], draft: Draft) -> Vec<Candidate> {
    let Some((first, rest)) = messages.split_first() else { return Vec::new() };
    let note = || say!(note);
    let mut evidence = Proof::new(first.span, note());
    if let Some(last) = rest.last() {
        evidence = evidence.and(last.span, note());
    }
    let mut found = draft.proof(evidence);
    if answered_later(cluster, messages) {
        (found.severity, found.confidence) = (Severity::Warning, Confidence::Possible);
        let over = say!(why);
        found.why = over.then(&found.why);
    }
    vec![found]
}

/// Whether the message has the given class and is about the connection to the API server.
pub(crate) fn is_connection_error_of(message: &KubectlMessage, class: MessageClass) -> bool {
    message.class == class && is_connection_error(message)
}
