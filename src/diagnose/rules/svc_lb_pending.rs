//! A Service of type `LoadBalancer` still has no address.

use crate::base::span::Span;
use crate::diagnose::families::service_lb::{link_own_pods, port_holder};
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::services::on_cloud;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A load balancer has no address yet.", "负载均衡器还没有地址。"),
    needs: "kubectl get svc",
    check: |cluster| cluster.others_of(&Kind::Service).filter_map(|service| finding(cluster, service)).collect(),
    explains: &[Link { effect: "hostport-conflict", because: own_pods }, Link { effect: "sched-no-event", because: own_pods }],
    ..Rule::DEFAULT
};

/// A cloud creates a load balancer within a minute or two.
const GRACE_SECS: i64 = 180;

fn finding(cluster: &Cluster, service: &Other) -> Option<Finding> {
    let kind = service.load_balancer_sign()?;
    let pending = service.has_load_balancer_address() == Some(false);
    let is_warning = |it: &&crate::model::event::Event| it.kind == "Warning";
    let event = cluster
        .events_about(&service.id)
        .filter(is_warning)
        .find(|it| matches!(it.reason.as_str(), "SyncLoadBalancerFailed" | "AllocationFailed" | "FailedBuildModel" | "FailedDeployModel"));
    let old = cluster.has_had_time(service, GRACE_SECS);
    if !pending {
        return None;
    }
    if !old && event.is_none() {
        // A manifest has no age, and waits for nothing.
        let is_chosen = !cluster.provenance.is_collected(kind.span);
        return cluster.age_of(service).filter(|_| is_chosen).map(|_| still_waits(service, kind.span));
    }
    let name = service.id.name.as_str();
    let gives = |role: Role| matches!(role, Role::LoadBalancer | Role::CloudControllerManager);
    let giver = cluster.has_role(gives);
    let nobody = !giver && !on_cloud(cluster) && cluster.scope.covers_all(&Kind::Pod);
    let mut evidence = Proof::new(service.fields.get("EXTERNAL-IP").unwrap_or(kind).span, phrase!("no address assigned", "没有分配地址"));
    if let Some(event) = event {
        evidence = evidence.and(event.span, phrase!("the reason", "原因"));
    }
    if let Some((holder, port)) = port_holder(cluster, service).filter(|_| event.is_none()) {
        return Some(port_in_use(service, holder, port, evidence));
    }
    let (confidence, why, fix) = if let Some(event) = event {
        (
            Confidence::Certain,
            phrase!("The load balancer could not be set up: {message}", "负载均衡器创建失败：{message}", message = event.message),
            phrase!("Fix the error in the event. The controller retries automatically.", "修复事件中的错误，控制器会自动重试。"),
        )
    } else if !giver && cluster.distribution.as_ref().is_some_and(|it| it.value == "minikube") {
        let of = service.id.namespace.as_ref().map(|it| format!(" -n {it}")).unwrap_or_default();
        (
            Confidence::Likely,
            phrase!(
                "On minikube, a LoadBalancer Service has an address only while `minikube tunnel` is running.",
                "在 minikube 上，只有 `minikube tunnel` 运行期间，这类 Service 才有地址。"
            ),
            // Source: kubernetes/minikube site/content/en/docs/handbook/accessing.md.
            phrase!(
                "Run `minikube tunnel` in a separate terminal and leave it open, or use the node port: `minikube service \
                {name}{of}`.",
                "在单独的终端中运行 `minikube tunnel` 并保持打开，或使用节点端口：`minikube service {name}{of}`。",
                name = name,
                of = of
            ),
        )
    } else if nobody {
        (
            Confidence::Likely,
            phrase!(
                "Kubernetes does not create load balancers itself, and this cluster runs no cloud controller, MetalLB, kube-vip or \
                equivalent. The Service will not get an address, but its node port still works.",
                "Kubernetes 本身不创建负载均衡器，而集群中既没有云控制器，也没有 MetalLB、kube-vip 之类的组件，因此该 \
                Service 不会得到地址。它的节点端口仍然可用。"
            ),
            phrase!(
                "Install MetalLB or kube-vip with a pool of free addresses, or use type NodePort.",
                "安装 MetalLB 或 kube-vip 并配置空闲地址池，或改用 NodePort。"
            ),
        )
    } else if !giver && !on_cloud(cluster) {
        (
            Confidence::Possible,
            phrase!(
                "Outside a cloud (for example on minikube, kind or kubeadm), you must install a load balancer controller yourself.",
                "在云平台之外（例如 minikube、kind 或 kubeadm 集群），需要自行安装负载均衡器控制器。"
            ),
            phrase!(
                "On minikube, run `minikube tunnel`. On other local or bare-metal clusters, install MetalLB or kube-vip, or use the \
                node port. In a cloud, check the Service's events.",
                "在 minikube 上运行 `minikube tunnel`。在其他非云环境中安装 MetalLB 或 kube-vip，或使用节点端口。在云平\
                台上查看该 Service 的事件。"
            ),
        )
    } else {
        (
            Confidence::Possible,
            phrase!(
                "Cloud providers usually assign an address within a minute or two. The load balancer controller may be down, lack \
                permissions or quota, or have no free address.",
                "云平台通常在一两分钟内分配地址。负载均衡器控制器可能没有运行、权限或配额不足，或已没有空闲地址。"
            ),
            phrase!(
                "Check the Service's events, then the logs of the cloud controller or MetalLB.",
                "查看该 Service 的事件，再看云控制器或 MetalLB 的日志。"
            ),
        )
    };
    Some(
        Finding::warning(phrase!("Service {name} has no load balancer address yet", "Service {name} 还没有负载均衡器地址", name = name))
            .confidence(confidence)
            .about(&service.id)
            .why(why)
            .fix(fix)
            .run(
                command!("kubectl describe svc{of} {name}", of = namespace_flag(&service.id), name).step(phrase!("its events", "它的事件")),
            )
            .proof(evidence),
    )
}

/// A wait that is still normal explains nothing.
fn own_pods(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    link_own_pods(cluster, cause, effect).filter(|_| cause.severity > Severity::Info)
}

fn still_waits(service: &Other, line: Span) -> Finding {
    let name = service.id.name.as_str();
    let title = phrase!("Service {name} is waiting for its load balancer address", "Service {name} 正在等待负载均衡器地址", name = name);
    Finding::with_severity(Severity::Info, title)
        .likely()
        .about(&service.id)
        .why(phrase!(
            "The Service is new, and cloud providers usually take a minute or two. Outside a cloud, it stays pending unless MetalLB, \
            kube-vip or an equivalent is installed.",
            "它刚刚创建，云平台通常需要一两分钟。在云平台之外，如果没有 MetalLB、kube-vip 之类的组件，它会一直等待。"
        ))
        .fix(phrase!(
            "Check again in a few minutes. If the Service is still pending, check its events.",
            "几分钟后再次查看。如果仍在等待，请查看它的事件。"
        ))
        .run(command!("kubectl describe svc{of} {name}", of = namespace_flag(&service.id), name).step(phrase!("its events", "它的事件")))
        .proof(Proof::new(line, phrase!("no address assigned", "没有分配地址")))
}

/// On k3s, two Services of type `LoadBalancer` cannot use the same port on one node.
fn port_in_use(service: &Other, holder: &Other, port: &str, evidence: Proof) -> Finding {
    let (name, other) = (service.id.name.as_str(), holder.id.name.as_str());
    let line = holder.sightings.first().copied().unwrap_or_default();
    Finding::warning(phrase!(
        "Service {name} cannot get a load balancer address: Service {other} already uses port {port}",
        "Service {name} 得不到负载均衡器地址：Service {other} 已占用端口 {port}",
        name = name,
        other = other,
        port = port
    ))
    .likely()
    .about(&service.id)
    .why(phrase!(
        "The k3s load balancer (ServiceLB) binds each LoadBalancer Service's ports on the nodes, so only one Service can use a given \
        port.",
        "k3s 的负载均衡器（ServiceLB）在节点上打开每个 LoadBalancer Service 的端口，因此一个端口只能供一个 Service 使用。"
    ))
    .fix(phrase!(
        "Give {name} a different port. If {other} is an ingress controller, you can instead change {name} to type ClusterIP and add \
        an Ingress for it.",
        "给 {name} 换一个端口。如果 {other} 是 Ingress 控制器，也可以把 {name} 改为 ClusterIP 类型，并为它添加 Ingress。",
        name = name,
        other = other
    ))
    .run(command!("kubectl get pods -n kube-system -o wide").step(phrase!("which svclb pods are Pending", "哪些 svclb Pod 处于 Pending")))
    .proof(evidence.and(line, phrase!("the Service that uses the port", "占用该端口的 Service")))
}
