//! Sentences about what `NetworkPolicies` decide, for the hops of a connection and for the rules.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_model::graph::{Block, Direction, Doubt, Miss};
use porthole_model::query::pods::list_names;
use porthole_model::spec::{Node, Selector};

/// The line of the field that comes nearest to allowing the connection.
pub(crate) fn nearest_line(block: &Block<'_>) -> Span {
    match block.miss {
        Miss::Port(item) => item.get("port").unwrap_or(item).span,
        Miss::Peer(item) | Miss::Rule(item) => first_value(item).span,
        Miss::NoRules => block.direction.declared_in(block.policy).filter(|it| it.text().is_some()).map_or(block.policy.span, |it| it.span),
    }
}

fn first_value(node: &Node) -> &Node {
    node.children().first().map_or(node, first_value)
}

/// What the nearest policy allows instead, as a sentence.
pub(crate) fn allows_instead(block: &Block<'_>) -> Phrase {
    let name = block.policy.name();
    let way = if block.direction == Direction::Ingress { phrase!("ingress", "入站") } else { phrase!("egress", "出站") };
    let nearest = match block.miss {
        Miss::NoRules => {
            phrase!("NetworkPolicy {name} denies all {way}.", "NetworkPolicy {name} 拒绝所有{way}流量。", name = name, way = way)
        }
        Miss::Port(item) => phrase!(
            "The closest {way} rule in NetworkPolicy {name} allows port {port} instead.",
            "NetworkPolicy {name} 中最接近的{way}规则放行的是端口 {port}。",
            way = way,
            name = name,
            port = printed_port(item)
        ),
        Miss::Peer(item) => phrase!(
            "The closest {way} rule in NetworkPolicy {name} allows {peer} instead.",
            "NetworkPolicy {name} 中最接近的{way}规则放行的是：{peer}。",
            way = way,
            name = name,
            peer = printed_peer(item)
        ),
        Miss::Rule(_) => phrase!(
            "The {way} rules in NetworkPolicy {name} only match other peers and ports.",
            "NetworkPolicy {name} 的{way}规则针对的是其他对端和端口。",
            way = way,
            name = name
        ),
    };
    let others = list_names(block.policies.iter().filter(|it| it.id != block.policy.id).map(|it| it.name()));
    if others.is_empty() {
        return nearest;
    }
    phrase!(
        "{nearest} The other policies for these pods ({others}) do not allow the connection either.",
        "{nearest}选中这些 Pod 的其他策略（{others}）也没有放行该连接。",
        nearest = nearest,
        others = others
    )
}

/// `8000-8100/TCP`.
fn printed_port(item: &Node) -> String {
    let last = item.text_at("endPort").map_or_default(|it| format!("-{it}"));
    truncate(&format!("{}{last}/{}", item.text_at("port").unwrap_or("*"), item.text_at("protocol").unwrap_or("TCP")), 80)
}

fn printed_peer(item: &Node) -> Phrase {
    if let Some(block) = item.get("ipBlock") {
        let cidr = truncate(block.text_at("cidr").unwrap_or_default(), 80);
        let except = list_names(block.select("except.*").into_iter().filter_map(Node::text));
        return if except.is_empty() {
            Phrase::untranslated(cidr)
        } else {
            phrase!("{cidr} except {except}", "{cidr}（{except} 除外）", cidr = cidr, except = truncate(&except, 80))
        };
    }
    let printed = |key: &str| item.get(key).map(|it| truncate(&Selector::new(it).to_string(), 80));
    let pods = match printed("podSelector").filter(|it| !it.is_empty()) {
        Some(labels) => phrase!("pods with {labels}", "带有 {labels} 的 Pod", labels = labels),
        None => phrase!("all pods", "所有 Pod"),
    };
    match printed("namespaceSelector") {
        None => phrase!("{pods} in the policy's namespace", "策略所在命名空间中{pods}", pods = pods),
        Some(labels) if labels.is_empty() => phrase!("{pods} in any namespace", "任意命名空间中{pods}", pods = pods),
        Some(labels) => phrase!("{pods} in namespaces with {labels}", "带有 {labels} 的命名空间中{pods}", pods = pods, labels = labels),
    }
}

/// Why a policy cannot be evaluated, as a clause.
pub(super) fn doubt(doubt: Doubt) -> Phrase {
    match doubt {
        Doubt::PodLabels => phrase!("the input does not show all of the pods' labels", "文本没有显示这些 Pod 的全部标签"),
        Doubt::Namespace => phrase!("only some of the objects specify a namespace", "只有部分对象写明了命名空间"),
        Doubt::NamespaceLabels => phrase!("the input does not show the namespace's labels", "文本没有显示命名空间的标签"),
        Doubt::Port => phrase!("the pods' port is unknown", "不知道 Pod 的端口"),
        Doubt::Address => phrase!("its ipBlock may or may not contain the address", "无法确定其 ipBlock 是否包含该地址"),
        Doubt::HostNetwork => {
            phrase!("network plugins handle hostNetwork pods differently", "各网络插件对 hostNetwork Pod 的处理不同")
        }
        Doubt::Rules => phrase!("the input shows only part of its rules", "文本没有完整显示它的规则"),
        Doubt::OtherKinds => {
            phrase!("a policy specific to the network plugin may allow the connection", "文本中网络插件自有的策略可能放行该连接")
        }
    }
}
