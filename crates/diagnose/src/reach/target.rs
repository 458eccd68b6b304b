//! Resolves the names that the user gave for both ends to objects.

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::strings::truncate;
use porthole_model::cluster::Cluster;
use porthole_model::graph::{Address, edit_distance};
use porthole_model::object_ref::ObjectRef;

/// Number of candidates that a message lists.
const MAX_LISTED: usize = 8;

/// Where a connection goes.
pub(super) struct Target<'a> {
    /// The name or the host, as written.
    pub host: &'a str,
    /// The Service, workload or pod; `None` if the host matches no pasted object.
    pub object: Option<&'a ObjectRef>,
    pub is_ip: bool,
    /// A number or a name.
    pub port: Option<String>,
    pub protocol: Option<&'static str>,
}

impl Target<'_> {
    /// The host and port, without the credentials and path of a URL.
    pub(super) fn printed(&self) -> String {
        self.port.as_ref().map_or_else(|| self.host.to_owned(), |port| format!("{}:{port}", self.host))
    }
}

pub(super) fn caller<'a>(cluster: &'a Cluster, word: &str) -> Result<&'a ObjectRef, Phrase> {
    find(cluster, word, None)?.ok_or_else(|| unknown(cluster, word, false))
}

pub(super) fn callee<'a>(cluster: &'a Cluster, caller: &ObjectRef, word: &'a str) -> Result<Target<'a>, Phrase> {
    let by_address = |address: Address<'a>, port: Option<String>, protocol: Option<&'static str>| {
        let object = cluster.graph.resolve(cluster, caller.namespace.as_deref(), &address).filter(|it| it.kind != Kind::Node);
        Target { host: address.host, object, is_ip: address.is_ip(), port, protocol }
    };
    if word.contains("://") {
        let address = Address::parse(word).ok_or_else(|| {
            phrase!("the URL has no host and port that could belong to another pod", "该 URL 中没有可能属于其他 Pod 的主机名和端口")
        })?;
        let protocol = if address.scheme == "udp" { "UDP" } else { "TCP" };
        return Ok(by_address(address, address.port_or_default().map(|it| it.to_string()), Some(protocol)));
    }
    let (host, port, protocol) = match word.split_once(':') {
        Some((host, rest)) => {
            let (port, protocol) = read_port(rest)?;
            (host, Some(port.to_owned()), protocol)
        }
        None => (word, None, None),
    };
    if let Some(object) = find(cluster, host, Some(caller))? {
        return Ok(Target { host, object: Some(object), is_ip: false, port, protocol });
    }
    let address = Address::host(host.trim_end_matches('.')).filter(|_| host.contains('.'));
    address.map(|it| by_address(it, port, protocol)).ok_or_else(|| unknown(cluster, host, true))
}

/// `8080`, `http` or `53/udp`.
fn read_port(text: &str) -> Result<(&str, Option<&'static str>), Phrase> {
    let (port, suffix) = text.split_once('/').unwrap_or((text, ""));
    let protocol = ["TCP", "UDP", "SCTP"].into_iter().find(|it| it.eq_ignore_ascii_case(suffix));
    let is_name = port.bytes().any(|it| it.is_ascii_lowercase()) && port.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
    if (is_name || port.parse::<u16>().is_ok_and(|it| it > 0)) && (suffix.is_empty() || protocol.is_some()) {
        return Ok((port, protocol));
    }
    Err(phrase!(
        "invalid port \"{given}\"; use a form like 8080, http or 53/udp",
        "\"{given}\" 不是端口；请写成 8080、http 或 53/udp 的形式",
        given = truncate(text, 80)
    ))
}

fn services(cluster: &Cluster) -> Vec<&ObjectRef> {
    cluster.graph.of_kind("Service").iter().map(|it| &it.id).collect()
}

fn controllers(cluster: &Cluster) -> Vec<&ObjectRef> {
    let is_known = |kind: &Kind| matches!(kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::Job | Kind::CronJob);
    let all = cluster.graph.specs().iter().filter(|it| it.id.kind != Kind::Pod && (is_known(&it.id.kind) || it.pod_spec().is_some()));
    all.map(|it| &it.id).collect()
}

/// One pod per workload name.
fn pod_groups(cluster: &Cluster) -> Vec<&ObjectRef> {
    let mut groups = BTreeMap::new();
    for pod in cluster.pods.values().filter(|it| !it.has_finished()) {
        groups.entry(pod.id.workload()).or_insert(&pod.id);
    }
    groups.into_values().collect()
}

/// The object of a name. For a callee, a Service comes before a workload, and the namespace of the caller before others.
fn find<'a>(cluster: &'a Cluster, word: &str, caller: Option<&ObjectRef>) -> Result<Option<&'a ObjectRef>, Phrase> {
    let parts: Vec<&str> = word.split('/').collect();
    let is_kind = |id: &ObjectRef, kind: &str| id.kind == Kind::parse(kind) || id.kind.name().eq_ignore_ascii_case(kind);
    let fits = |id: &ObjectRef, own: &str| match *parts.as_slice() {
        [name] => own == name,
        [first, name] => own == name && (id.namespace.as_deref() == Some(first) || is_kind(id, first)),
        [kind, namespace, name] => own == name && id.namespace.as_deref() == Some(namespace) && is_kind(id, kind),
        _ => false,
    };
    let named = |all: Vec<&'a ObjectRef>| -> Vec<&'a ObjectRef> { all.into_iter().filter(|id| fits(id, &id.name)).collect() };
    let choices = [
        named(if caller.is_some() { services(cluster) } else { Vec::new() }),
        named(controllers(cluster)),
        named(cluster.pods.values().map(|it| &it.id).collect()),
        pod_groups(cluster).into_iter().filter(|id| fits(id, id.workload().1)).collect(),
    ];
    let Some(found) = choices.into_iter().find(|it| !it.is_empty()) else { return Ok(None) };
    let beside: Vec<&ObjectRef> = found.iter().copied().filter(|id| caller.is_some_and(|it| it.namespace == id.namespace)).collect();
    match (found.as_slice(), beside.as_slice()) {
        ([only], _) | (_, [only]) => Ok(Some(*only)),
        _ => Err(phrase!(
            "\"{word}\" is ambiguous; use one of: {names}",
            "\"{word}\" 对应多个对象；请写明其中之一：{names}",
            word = truncate(word, 80),
            names = listed(&found)
        )),
    }
}

fn unknown(cluster: &Cluster, word: &str, is_callee: bool) -> Phrase {
    let mut all = controllers(cluster);
    all.extend(
        pod_groups(cluster).into_iter().filter(|id| cluster.graph.workload_of(cluster, id).is_none_or(|it| it.id.kind == Kind::Pod)),
    );
    if is_callee {
        all.extend(services(cluster));
    }
    let name = word.rsplit('/').next().unwrap_or(word);
    all.sort_by_cached_key(|id| edit_distance(name, id.workload().1));
    let what = if is_callee {
        phrase!("Service, workload or pod", "Service、工作负载或 Pod")
    } else {
        phrase!("workload or pod", "工作负载或 Pod")
    };
    let word = truncate(word, 80);
    if all.is_empty() {
        return phrase!(
            "\"{word}\" not found: the input contains no {what}",
            "文本中没有任何{what}，因此找不到 \"{word}\"",
            what = what,
            word = word
        );
    }
    phrase!(
        "no {what} named \"{word}\" in the input; closest matches: {names}",
        "文本中没有名为 \"{word}\" 的{what}；最接近的有：{names}",
        what = what,
        word = word,
        names = listed(&all)
    )
}

/// Lists objects in the form that the user can type: `deployment/shop/web, pod/shop/debug`.
fn listed(ids: &[&ObjectRef]) -> String {
    let typed = |id: &&ObjectRef| format!("{}/{}", id.kind.name().to_ascii_lowercase(), ObjectRef::path(id.namespace.as_deref(), &id.name));
    let names: Vec<String> = ids.iter().take(MAX_LISTED).map(typed).collect();
    names.join(", ") + if ids.len() > MAX_LISTED { " …" } else { "" }
}
