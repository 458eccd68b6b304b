//! Follows a connection and records each hop.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_model::cluster::Cluster;
use porthole_model::graph::{Direction, End, Policies, Port, State, Verdict};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{list_names, pod_line};
use porthole_model::spec::{Form, Selector, Spec};

use crate::families::wiring::described;
use crate::reach::target::Target;
use crate::reach::{Hop, Outcome, Stage, objections, wording};

struct Path<'a> {
    cluster: &'a Cluster,
    policies: Policies<'a>,
    from: End<'a>,
    target: &'a Target<'a>,
    hops: Vec<Hop>,
    assumptions: Vec<Phrase>,
}

/// The hops and the assumptions. The error asks for a port where there are several.
pub(super) fn follow<'a>(cluster: &'a Cluster, caller: &'a ObjectRef, target: &'a Target<'a>) -> Result<(Vec<Hop>, Vec<Phrase>), Phrase> {
    let from = End::new(cluster, caller);
    let mut path = Path { cluster, policies: Policies::new(cluster), from, target, hops: Vec::new(), assumptions: Vec::new() };
    let service = target.object.filter(|it| it.kind == Kind::Service).and_then(|it| cluster.graph.spec(it));
    match (service, target.object) {
        (Some(service), _) => path.through_service(service)?,
        (None, Some(id)) => path.directly(id)?,
        (None, None) => path.unknown_host(),
    }
    if path.hops.iter().all(|it| it.outcome == Outcome::Passes) {
        path.hops.extend(objections::other_policy(cluster, caller, target.object).or_else(|| objections::unread_policies(cluster)));
    }
    if cluster.scope.covering(&Kind::NetworkPolicy, caller.namespace.as_deref()).is_none() || path.crosses_namespaces() {
        path.assume(phrase!("The input contains all NetworkPolicies.", "除文本中的之外，没有其他 NetworkPolicy。"));
    }
    if Policies::all(cluster).next().is_some() {
        path.assume(phrase!("The network plugin enforces NetworkPolicies.", "网络插件会执行 NetworkPolicy。"));
    }
    if caller.namespace.is_none() {
        path.assume(phrase!("Objects without a namespace are all in the same one.", "未写明命名空间的对象都在同一个命名空间中。"));
    }
    path.assume(phrase!(
        "The pod network works, and no service mesh or firewall interferes.",
        "Pod 网络正常，且没有服务网格或防火墙干预。"
    ));
    Ok((path.hops, path.assumptions))
}

impl<'a> Path<'a> {
    fn hop(&mut self, stage: Stage, outcome: Outcome, what: Phrase, line: Option<Span>) {
        self.hops.push(Hop { stage, outcome, what, line });
    }

    fn assume(&mut self, assumption: Phrase) {
        if !self.assumptions.contains(&assumption) {
            self.assumptions.push(assumption);
        }
    }

    fn crosses_namespaces(&self) -> bool {
        self.target.object.is_some_and(|it| it.namespace.as_deref() != self.from.namespace)
    }

    fn written_port(&self, callee: &End<'a>) -> Port<'a> {
        let target: &'a Target<'a> = self.target;
        let protocol = target.protocol.unwrap_or("TCP");
        target.port.as_deref().map_or(Port { number: None, name: None, protocol }, |it| callee.port(it, protocol))
    }

    fn dns(&mut self) {
        if self.target.is_ip {
            return;
        }
        if self.from.uses_cluster_dns() {
            let verdict = self.policies.check_dns(&self.from);
            let who = name(&self.from);
            self.verdict(Stage::Dns, verdict, &phrase!("from {who} to DNS on port 53/UDP", "从 {who} 到 DNS 的 53/UDP 端口", who = who));
            self.assume(phrase!(
                "Cluster DNS is healthy and runs in kube-system with the label k8s-app=kube-dns.",
                "集群 DNS 正常，运行在 kube-system 中，标签为 k8s-app=kube-dns。"
            ));
        } else {
            let what = phrase!(
                "The client does not use cluster DNS because of its dnsPolicy or hostNetwork setting.",
                "由于 dnsPolicy 或 hostNetwork 的设置，调用方不使用集群 DNS。"
            );
            self.hop(Stage::Dns, Outcome::Unknown, what, self.from.spec.map(|it| it.span));
        }
    }

    /// Handles a host that matches no pasted Service or pod.
    fn unknown_host(&mut self) {
        self.dns();
        let (cluster, host) = (self.cluster, self.target.host);
        let wanted = cluster.graph.service_name(self.from.namespace, host).filter(|_| !self.target.is_ip);
        let namesake =
            cluster.graph.named("Service", wanted.as_ref().map_or(host.split('.').next().unwrap_or(host), |it| &it.name)).first();
        if wanted.is_none() && (namesake.is_none() || host.split('.').count() > 2) {
            self.assume(phrase!("{host} is outside the cluster and is responding.", "{host} 在集群之外，并且可以正常响应。", host = host));
            self.leave_cluster(host, self.target.is_ip.then_some(host));
            return;
        }
        let list = wanted.and_then(|it| cluster.scope.covering(&Kind::Service, it.namespace.as_deref()));
        if let Some(other) = namesake {
            let what = phrase!(
                "{host} does not resolve to Service {name}, which is in namespace {namespace}. Use {name}.{namespace}.",
                "{host} 指向的不是 Service {name}，后者在命名空间 {namespace} 中。请使用 {name}.{namespace}。",
                host = host,
                name = other.name(),
                namespace = other.namespace().unwrap_or("NAMESPACE")
            );
            let outcome = if other.namespace().is_some() { Outcome::Fails } else { Outcome::Unknown };
            self.hop(Stage::Name, outcome, what, Some(other.span));
        } else if let Some(list) = list {
            let what = phrase!("No listed Service matches {host}.", "Service 列表中没有与 {host} 对应的 Service。", host = host);
            self.hop(Stage::Name, Outcome::Fails, what, Some(list.span));
        } else {
            let what = phrase!("The Service for {host} is not in the input.", "文本中没有与 {host} 对应的 Service。", host = host);
            self.hop(Stage::Name, Outcome::Unknown, what, None);
        }
    }

    fn leave_cluster(&mut self, host: &str, address: Option<&'a str>) {
        let callee = End::outside(address);
        let port = self.written_port(&callee);
        let verdict = self.policies.check(Direction::Egress, &self.from, &callee, port);
        self.verdict(Stage::Egress, verdict, &connection(name(&self.from), host, port));
    }

    fn directly(&mut self, id: &'a ObjectRef) -> Result<(), Phrase> {
        let callee = End::new(self.cluster, id);
        let declared = callee.spec.map_or_default(Spec::container_ports);
        let port = match declared.as_slice() {
            [only] if self.target.port.is_none() => callee.port(only.number.text().unwrap_or_default(), only.protocol),
            [_, _, ..] if self.target.port.is_none() => return Err(choose_port(id, declared.iter().filter_map(|it| it.number.text()))),
            _ => self.written_port(&callee),
        };
        self.assume(phrase!(
            "The client connects directly to a pod IP, not through a Service.",
            "调用方直接连接 Pod 的 IP 地址，不经过 Service。"
        ));
        self.hops.extend(objections::no_replicas([&callee].into_iter()));
        self.arrive(&callee, port);
        Ok(())
    }

    fn through_service(&mut self, service: &'a Spec) -> Result<(), Phrase> {
        let (cluster, target, own) = (self.cluster, self.target, service.name());
        self.dns();
        let host = service.namespace().filter(|_| self.crosses_namespaces()).map_or_else(|| own.to_owned(), |it| format!("{own}.{it}"));
        let host = if target.is_ip { target.host } else { host.as_str() };
        let what = phrase!("{host} resolves to Service {own}.", "{host} 指向 Service {own}。", host = host, own = own);
        self.hop(Stage::Name, Outcome::Passes, what, Some(service.span));
        if target.host == own && host != own {
            self.assume(phrase!(
                "The client uses the name {host}: {own} alone does not resolve from another namespace.",
                "调用方使用域名 {host}：在其他命名空间中，单独的 {own} 无法解析。",
                host = host,
                own = own
            ));
        }
        if service.is_external_name() {
            let host = service.root.text_at("spec.externalName").unwrap_or(own);
            let what = phrase!(
                "The Service is an alias for {host}; check that name instead.",
                "该 Service 是 {host} 的别名；请改为查询这个域名。",
                host = host
            );
            self.hop(Stage::Selector, Outcome::Unknown, what, service.root.at("spec.externalName").map(|it| it.span));
            return Ok(());
        }
        let ports = service.service_ports();
        let mut fitting = ports.clone();
        fitting
            .retain(|it| target.port.as_deref().is_none_or(|port| it.is(port)) && target.protocol.is_none_or(|given| given == it.protocol));
        if target.port.is_none() && fitting.len() > 1 {
            return Err(choose_port(&service.id, fitting.iter().filter_map(|it| it.number.text())));
        }
        let chosen = fitting.iter().min_by_key(|it| it.protocol != "TCP");
        if let Some(port) = chosen {
            let number = port.number.text().unwrap_or_default();
            let what = phrase!(
                "The Service exposes port {number}/{protocol}.",
                "该 Service 有端口 {number}/{protocol}。",
                number = number,
                protocol = port.protocol
            );
            self.hop(Stage::Port, Outcome::Passes, what, Some(port.number.span));
        } else if !service.is_headless() {
            let all: Vec<String> = ports.iter().map(|it| format!("{}/{}", it.number.text().unwrap_or_default(), it.protocol)).collect();
            let is_name = target.port.as_deref().is_some_and(|it| it.parse::<u16>().is_err());
            let is_hidden = service.is_partial || is_name && service.form == Form::Row || ports.iter().any(|it| it.item.has_placeholder());
            let (outcome, what) = if is_hidden || all.is_empty() {
                (
                    Outcome::Unknown,
                    phrase!("The input does not show whether the Service exposes this port.", "文本没有显示该 Service 是否有这个端口。"),
                )
            } else {
                (
                    Outcome::Fails,
                    phrase!("The Service only exposes {all}.", "该 Service 只有端口 {all}。", all = truncate(&all.join(", "), 80)),
                )
            };
            self.hop(Stage::Port, outcome, what, Some(ports.first().map_or(service.span, |it| it.number.span)));
            return Ok(());
        }
        let backends = End::all_selected(cluster, &service.id);
        self.selector(service, &backends);
        let pods: Vec<&Pod> = cluster.graph.selected_pods(cluster, &service.id).collect();
        match objections::no_replicas(backends.iter()) {
            Some(hop) => self.hops.push(hop),
            None => self.endpoints(service, &pods),
        }
        self.hops
            .extend(objections::local_traffic(service, &self.from, &backends).into_iter().chain(objections::other_port(cluster, service)));
        let port_of = |it: &End<'a>| chosen.map_or_else(|| self.written_port(it), |port| it.port_behind(service, port));
        let mut backends: Vec<(Port<'a>, &End<'a>)> = backends.iter().map(|it| (port_of(it), it)).collect();
        // A pod that lacks a named port is not an endpoint for it, which is harmless if another pod has it.
        if backends.iter().any(|(port, _)| port.number.is_some()) {
            backends.retain(|(port, _)| port.number.is_some());
        }
        for (port, callee) in backends {
            self.arrive(callee, port);
        }
        Ok(())
    }

    fn selector(&mut self, service: &Spec, backends: &[End<'a>]) {
        let Some(reference) = self.cluster.graph.selection(&service.id) else {
            let what = phrase!(
                "The input shows no selector, so the pods behind the Service are unknown.",
                "文本中没有选择算符，因此不知道该 Service 背后是哪些 Pod。"
            );
            self.hop(Stage::Selector, Outcome::Unknown, what, Some(service.span));
            return;
        };
        let selector = truncate(&Selector::new(&reference.field).to_string(), 80);
        let (outcome, what) = if !backends.is_empty() {
            let names = list_names(backends.iter().map(name));
            (Outcome::Passes, phrase!("{selector} matches {names}.", "{selector} 选中了 {names}。", selector = selector, names = names))
        } else if matches!(reference.state, State::Broken(_)) {
            (Outcome::Fails, phrase!("{selector} matches no pods.", "{selector} 没有选中任何 Pod。", selector = selector))
        } else {
            (Outcome::Unknown, phrase!("No pod in the input matches {selector}.", "文本中没有带 {selector} 的 Pod。", selector = selector))
        };
        self.hop(Stage::Selector, outcome, what, Some(reference.field.children().first().unwrap_or(&reference.field).span));
    }

    fn endpoints(&mut self, service: &Spec, pods: &[&Pod]) {
        let cluster = self.cluster;
        let unready = pods.first().filter(|_| pods.iter().all(|it| it.is_ready() == Some(false)));
        if let Some(line) = cluster.others.get(&service.id).and_then(|it| cluster.no_endpoints(it)) {
            self.hop(
                Stage::Endpoints,
                Outcome::Fails,
                phrase!("The Service has no ready endpoints.", "该 Service 没有就绪的端点。"),
                Some(line),
            );
        } else if let Some(pod) = pods.iter().find(|it| it.is_ready() == Some(true)) {
            let what = phrase!("Pod {pod} is ready.", "Pod {pod} 已就绪。", pod = pod.id.name);
            self.hop(Stage::Endpoints, Outcome::Passes, what, Some(pod_line(pod)));
        } else if let Some(pod) = unready.filter(|_| !service.root.is_true("spec.publishNotReadyAddresses")) {
            let is_listed = cluster.scope.covering(&Kind::Pod, service.namespace()).is_some();
            let what = phrase!("None of the Service's listed pods are ready.", "文本中该 Service 的 Pod 都没有就绪。");
            self.hop(Stage::Endpoints, if is_listed { Outcome::Fails } else { Outcome::Unknown }, what, Some(pod_line(pod)));
        } else {
            self.assume(phrase!("At least one pod behind the Service is ready.", "该 Service 背后有就绪的 Pod。"));
        }
    }

    /// Adds the hops at the callee's pods.
    fn arrive(&mut self, callee: &End<'a>, port: Port<'_>) {
        self.pod_port(callee, port);
        let what = connection(name(&self.from), name(callee), port);
        for (stage, direction) in [(Stage::Egress, Direction::Egress), (Stage::Ingress, Direction::Ingress)] {
            let verdict = self.policies.check(direction, &self.from, callee, port);
            self.verdict(stage, verdict, &what);
        }
    }

    /// A container may listen on a port that it does not declare, but a name must be declared.
    fn pod_port(&mut self, callee: &End<'a>, port: Port<'_>) {
        let who = name(callee);
        let declared = callee.spec.map_or_default(Spec::container_ports);
        let same = declared.iter().find(|it| port.number.is_some() && it.number.int() == port.number && it.protocol == port.protocol);
        let line = same.or(declared.first()).map(|it| it.number.span).or(callee.spec.map(|it| it.span));
        let (outcome, what) = if same.is_some() {
            (Outcome::Passes, phrase!("{who} declares port {port}.", "{who} 声明了端口 {port}。", who = who, port = port))
        } else if port.number.is_none() && port.name.is_some() {
            let outcome = if callee.spec.is_some_and(Spec::is_complete) { Outcome::Fails } else { Outcome::Unknown };
            (outcome, phrase!("{who} lists no port named {port}.", "{who} 没有显示名为 {port} 的端口。", who = who, port = port))
        } else if port.number.is_some() && !declared.is_empty() {
            let what = phrase!(
                "{who} does not declare port {port}; the connection only works if it listens on that port anyway.",
                "{who} 声明的端口不包括 {port}；只有它同时监听该端口，连接才能成功。",
                who = who,
                port = port
            );
            (Outcome::Unknown, what)
        } else {
            self.assume(phrase!("{who} listens on the target port.", "{who} 在被访问的端口上监听。", who = who));
            return;
        };
        self.hop(Stage::TargetPort, outcome, what, line);
    }

    fn verdict(&mut self, stage: Stage, verdict: Verdict<'_>, traffic: &Phrase) {
        let (outcome, what, line) = match verdict {
            Verdict::Open => {
                let what =
                    phrase!("No NetworkPolicy restricts traffic {traffic}.", "没有 NetworkPolicy 限制{traffic}的流量。", traffic = traffic);
                (Outcome::Passes, what, None)
            }
            Verdict::Allowed(policy, rule) => {
                let is_by_address = stage != Stage::Dns && !rule.select("from|to.*.ipBlock").is_empty() && self.target.object.is_some();
                if is_by_address && self.cluster.cni.as_ref().is_some_and(|it| it.value == "cilium") {
                    let what = phrase!(
                        "NetworkPolicy {policy} may allow traffic {traffic} only by an ipBlock, which Cilium does not apply to pods.",
                        "NetworkPolicy {policy} 可能只通过 ipBlock 放行{traffic}的流量，而 Cilium 不会把它应用于 Pod。",
                        policy = policy.name(),
                        traffic = traffic
                    );
                    return self.hop(stage, Outcome::Unknown, what, Some(rule.span));
                }
                if is_by_address {
                    self.assume(phrase!(
                        "The network plugin applies ipBlock to pod addresses; Cilium does not.",
                        "网络插件会把 ipBlock 应用于 Pod 地址；Cilium 不会。"
                    ));
                }
                let what = phrase!(
                    "NetworkPolicy {policy} allows traffic {traffic}.",
                    "NetworkPolicy {policy} 放行{traffic}的流量。",
                    policy = policy.name(),
                    traffic = traffic
                );
                (Outcome::Passes, what, Some(rule.span))
            }
            Verdict::Blocked(block) => {
                let instead = wording::allows_instead(&block);
                let what = phrase!(
                    "Traffic {traffic} is blocked. {instead}",
                    "{traffic}的流量被阻断。{instead}",
                    traffic = traffic,
                    instead = instead
                );
                (Outcome::Fails, what, Some(wording::nearest_line(&block)))
            }
            Verdict::Undecided(policy, doubt) => {
                let what = phrase!(
                    "NetworkPolicy {policy} may block traffic {traffic}: {doubt}.",
                    "NetworkPolicy {policy} 可能阻断{traffic}的流量：{doubt}。",
                    policy = policy.name(),
                    traffic = traffic,
                    doubt = wording::doubt(doubt)
                );
                (Outcome::Unknown, what, Some(policy.span))
            }
        };
        self.hop(stage, outcome, what, line);
    }
}

fn name<'e>(end: &End<'e>) -> &'e str {
    end.id.map_or("", |it| it.name.as_str())
}

fn connection(from: &str, to: &str, port: Port<'_>) -> Phrase {
    phrase!("from {from} to {to} on {port}", "从 {from} 到 {to}（{port}）", from = from, to = to, port = port)
}

fn choose_port<'p>(id: &ObjectRef, ports: impl Iterator<Item = &'p str>) -> Phrase {
    phrase!(
        "{object} has several ports; specify one after a colon: {ports}",
        "{object} 有多个端口；请在冒号后写明其中之一：{ports}",
        object = described(id),
        ports = truncate(&ports.collect::<Vec<_>>().join(", "), 80)
    )
}
