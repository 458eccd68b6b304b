//! Explains kubectl, the API endpoint and what the text does not cover.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::cluster::{Cluster, Endpoint};
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{pod_line, pods_of};
use porthole_model::scope::Reach;

use crate::panel::draft::Draft;
use crate::panel::sentences;

/// Explains kubectl. That it printed anything proves that an API server answered.
pub(crate) fn kubectl(draft: &mut Draft<'_>) {
    let cluster = draft.cluster();
    draft.article("kubectl");
    draft.title(Phrase::untranslated("kubectl"), phrase!("command-line client", "命令行客户端"));
    if let Some(listing) = cluster.scope.listings.first() {
        draft.add_sentence(phrase!(
            "kubectl returned data, so at least one API server was reachable at the time.",
            "它有返回，说明采集时它所用的地址至少通向一个正常的 API Server。"
        ));
        draft.add_evidence(listing.span, phrase!("data from an API server", "API Server 返回的数据"));
    }
    draft.add_sentence_if(why_it_works(cluster));
    if let Some(now) = &cluster.now {
        draft.add_sentence(phrase!(
            "The latest timestamp in the text is {at}, so the output was captured then or later.",
            "文本中最晚的时刻是 {at}，采集时间不早于此。",
            at = now.value.utc()
        ));
        draft.add_evidence(now.span, phrase!("the latest timestamp in the text", "文本中最晚的时刻"));
    }
    draft.suggest(command!("kubectl version").step(phrase!("client and server versions", "客户端与服务端版本")));
    draft.suggest(command!("kubectl cluster-info").step(phrase!("the server address in use", "它使用的地址")));
}

/// Why kubectl answers although an API server is down.
fn why_it_works(cluster: &Cluster) -> Option<Phrase> {
    let states: Vec<Option<bool>> = pods_of(cluster, Role::ApiServer).map(Pod::is_ready).collect();
    let (ready, all) = (states.iter().filter(|it| **it == Some(true)).count(), states.len());
    (ready > 0 && states.contains(&Some(false))).then_some(())?;
    Some(if let Some(endpoint) = cluster.endpoints.first() {
        phrase!(
            "An API server is down, but kubectl still works through {host}, with {ready} of {all} ready.",
            "{all} 个 API Server 中有 {ready} 个能应答，{host} 会通向它们，所以它依然可用。",
            ready = ready,
            all = all,
            host = endpoint.value.host
        )
    } else {
        phrase!(
            "An API server is down, but kubectl still works, with {ready} of {all} ready.",
            "{all} 个 API Server 中有 {ready} 个能应答，所以它依然可用。",
            ready = ready,
            all = all
        )
    })
}

/// Explains the address in `kubectl cluster-info`.
pub(crate) fn endpoint(draft: &mut Draft<'_>) {
    let cluster = draft.cluster();
    draft.article("load-balancer-endpoint");
    let title = phrase!("API endpoint", "API 入口地址");
    let Some(first) = cluster.endpoints.first() else {
        draft.title(title, phrase!("not in this text", "不在这段文本中"));
        draft.add_sentence(phrase!(
            "The address is unknown. Paste the output of `kubectl cluster-info`.",
            "地址未知。请粘贴 `kubectl cluster-info` 的输出。"
        ));
        return draft.suggest(command!("kubectl cluster-info").step(phrase!("the address that kubectl uses", "kubectl 使用的地址")));
    };
    let endpoint = &first.value;
    draft.title(title, Phrase::untranslated(&endpoint.url));
    draft.add_evidence(first.span, phrase!("the address", "地址"));
    what_it_is(draft, cluster, endpoint);
    draft.add_sentence_if(why_it_works(cluster));
    for pod in pods_of(cluster, Role::ApiServer) {
        let note = match pod.is_ready() {
            Some(true) => phrase!("an API server that is ready", "就绪的 API Server"),
            Some(false) => phrase!("an API server that is down", "失效的 API Server"),
            None => phrase!("an API server", "API Server"),
        };
        draft.add_evidence(pod_line(pod), note);
    }
    draft.add_findings_of_rules(&ObjectRef::cluster(), "controlplane-lb");
    draft.suggest(
        command!("kubectl get --raw='/readyz?verbose'")
            .step(phrase!("whether the API server behind this address is healthy", "该地址背后的 API Server 是否健康")),
    );
    draft.suggest(
        command!("kubectl get endpointslice kubernetes -n default")
            .step(phrase!("the API servers that are registered as available", "已登记为可用的 API Server")),
    );
}

fn what_it_is(draft: &mut Draft<'_>, cluster: &Cluster, endpoint: &Endpoint) {
    let host = endpoint.host.as_str();
    let owner = cluster.nodes.values().find(|node| node.internal_ip.as_ref().is_some_and(|it| it.value == host) || node.id.name == host);
    let (_, servers) = sentences::ready_of(cluster, Role::ApiServer);
    if let Some(node) = owner {
        return draft.add_sentence(phrase!(
            "This is the address of node {node}. If that node fails, kubectl cannot connect, even if other API servers are healthy.",
            "它就是节点 {node} 自己的地址：该节点一旦故障，即使其他 API Server 正常，kubectl 也连不上。",
            node = node.id.name
        ));
    }
    if host == "localhost" || host == "::1" || host.starts_with("127.") {
        return draft.add_sentence(phrase!(
            "This is a loopback address: the API server, a proxy or a tunnel runs on the same machine as kubectl.",
            "这是回环地址：API Server、代理或隧道与 kubectl 在同一台机器上。"
        ));
    }
    if cluster.nodes.values().any(|it| it.internal_ip.is_some()) {
        draft.add_sentence(if servers > 1 {
            phrase!(
                "{host} matches no node, and there are {servers} API servers, so it is probably a load balancer or virtual IP.",
                "{host} 不是任何节点的地址，而 API Server 有 {servers} 个：很可能是负载均衡器或虚拟 IP。",
                host = host,
                servers = servers
            )
        } else {
            phrase!(
                "{host} matches no listed node. It may be a DNS name, load balancer or virtual IP.",
                "{host} 不是列表中任何节点的地址：可能是域名、负载均衡器或虚拟 IP。",
                host = host
            )
        });
    }
    let listens = pods_of(cluster, Role::ApiServer).find_map(|pod| pod.flag("secure-port"));
    if let (Some(port), Some(listens)) = (endpoint.port, listens)
        && listens.value != port.to_string()
    {
        draft.add_sentence(phrase!(
            "The endpoint uses port {port}, but the API server listens on {listens}, so a proxy or load balancer is forwarding \
             requests.",
            "它的端口是 {port}，而 API Server 监听 {listens}：中间有代理或负载均衡器在转发。",
            port = port,
            listens = listens.value
        ));
        draft.add_evidence(listens.span, phrase!("the API server's own port", "API Server 自己的端口"));
    }
}

/// Lists what was pasted, what was not, and the commands that would show it.
pub(crate) fn not_shown(draft: &mut Draft<'_>) {
    let report = draft.report();
    draft.article("namespace-scope");
    draft.title(phrase!("Not in this text", "未粘贴的内容"), phrase!("may exist, but not listed", "可能存在，但未列出"));
    for listing in &report.cluster.scope.listings {
        let kind = listing.kind.plural();
        draft.add_sentence(match &listing.reach {
            Reach::All => {
                phrase!("Pasted: all {kind} ({n}).", "已粘贴：全部 {kind}（{n} 个）。", kind = kind, n = listing.objects)
            }
            Reach::Namespace(name) => phrase!(
                "Pasted: only {kind} in namespace `{name}` ({n}).",
                "已粘贴：仅命名空间 `{name}` 的 {kind}（{n} 个）。",
                kind = kind,
                name = name,
                n = listing.objects
            ),
            Reach::Unknown => phrase!(
                "Pasted: {kind} in a single, unknown namespace ({n}).",
                "已粘贴：某一个命名空间的 {kind}，具体未知（{n} 个）。",
                kind = kind,
                n = listing.objects
            ),
        });
        draft.add_evidence(listing.span, phrase!("a pasted list", "已粘贴的列表"));
    }
    for gap in &report.diagnosis.not_judged {
        draft.add_sentence(gap.what.clone());
        draft.suggest(gap.step.clone());
    }
}
