//! `kubectl describe` for an object that was pasted as JSON or YAML. The common kinds have kubectl's labels, and the others their own keys.

mod pod;
mod writer;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::time::duration::human_duration;
use porthole_model::object_ref::ObjectRef;
use porthole_model::spec::Node;

use crate::drill::answer::Line;
use crate::drill::kubectl::description::writer::{Writer, capitalised};
use crate::drill::kubectl::{Kubectl, Namespaces};
use crate::drill::pasted::Sighting;

const POD_PLACE: &str =
    "Service Account:\t{spec.serviceAccountName}\nNode:\t{spec.nodeName}/{status.hostIP?}\nStart Time:\t{status.startTime}";
const POD_STATE: &str = "Status:\t{status.phase}\nReason:\t{status.reason}\nMessage:\t{status.message}\nIP:\t{status.podIP?}";
const DEPLOYMENT: &str = "Replicas:\t{spec.replicas?1} desired | {status.updatedReplicas?0} updated | {status.replicas?0} total | \
    {status.availableReplicas?0} available | {status.unavailableReplicas?0} unavailable\nStrategyType:\t{spec.strategy.type}\n\
    RollingUpdateStrategy:\t{spec.strategy.rollingUpdate.maxUnavailable} max unavailable, {spec.strategy.rollingUpdate.maxSurge} max surge";
const REPLICA_SET: &str = "Replicas:\t{status.replicas?0} current / {spec.replicas?1} desired";
const STATEFUL_SET: &str = "Replicas:\t{spec.replicas?1} desired | {status.replicas?0} total\nUpdate Strategy:\t{spec.updateStrategy.type}";
const SERVICE: &str = "Selector:\t{spec.selector?<none>}\nType:\t{spec.type}\nIP:\t{spec.clusterIP}\nExternal Name:\t{spec.externalName}\n\
    LoadBalancer Ingress:\t{status.loadBalancer.ingress.*.ip|hostname}";
const PORT: &str = "Port:\t{name?<unset>}\t{port}/{protocol?TCP}\nTargetPort:\t{targetPort}/{protocol?TCP}\nNodePort:\t{name?<unset>}\t{nodePort}/{protocol?TCP}";
const SYSTEM: &str = "Kernel Version:\t{kernelVersion}\nOS Image:\t{osImage}\nArchitecture:\t{architecture}\n\
    Container Runtime Version:\t{containerRuntimeVersion}\nKubelet Version:\t{kubeletVersion}";

impl Kubectl {
    pub(super) fn rebuilt_description(&self, object: &Sighting) -> Option<Vec<Line>> {
        let (root, id) = (&self.tree(object)?, self.id(object));
        let mut writer = Writer::default();
        let out = &mut writer;
        out.template(root, "Name:\t{metadata.name}\nNamespace:\t{metadata.namespace}");
        if id.kind == Kind::Pod {
            out.template(root, POD_PLACE);
        }
        out.pairs("Labels", root, "metadata.labels", "=");
        out.pairs("Annotations", root, "metadata.annotations", ": ");
        for owner in root.select("metadata.ownerReferences.*").into_iter().filter(|owner| owner.is_true("controller")) {
            out.template(owner, "Controlled By:\t{kind}/{name}");
        }
        match id.kind {
            Kind::Pod => {
                out.template(root, POD_STATE);
                pod::write(out, root);
            }
            Kind::Deployment => workload(out, root, DEPLOYMENT),
            Kind::ReplicaSet => workload(out, root, REPLICA_SET),
            Kind::StatefulSet => workload(out, root, STATEFUL_SET),
            Kind::Service => self.service(out, root, &id),
            Kind::Node => node(out, root),
            Kind::ConfigMap | Kind::Secret => {
                out.line("\nData\n====", None);
                for entry in root.select("data.*") {
                    out.line(&format!("{}:\n----\n{}\n", entry.key, entry.text().unwrap_or_default()), Some(entry));
                }
            }
            _ => {
                for field in root.children().iter().filter(|field| !matches!(field.key.as_str(), "apiVersion" | "kind" | "metadata")) {
                    out.tree(field, &capitalised);
                }
            }
        }
        self.own_events(out, &id);
        Some(writer.finish())
    }

    fn service(&self, out: &mut Writer, root: &Node, id: &ObjectRef) {
        out.template(root, SERVICE);
        for port in root.select("spec.ports.*") {
            out.template(port, PORT);
        }
        let endpoints = ObjectRef { kind: Kind::Endpoints, ..id.clone() };
        if let Some(addresses) = self.sightings(&endpoints).find_map(|seen| self.cell(seen, "ENDPOINTS")) {
            out.line(&format!("Endpoints:\t{addresses}"), None);
        }
    }

    /// Without a list of events, the description does not claim that there are none.
    fn own_events(&self, out: &mut Writer, id: &ObjectRef) {
        let now = self.cluster().now.as_ref().map(|now| now.value);
        let of_pod = self.cluster().pods.get(id).into_iter().flat_map(|pod| &pod.events);
        let mut events: Vec<_> = self.cluster().events.iter().filter(|event| event.object.as_ref() == Some(id)).chain(of_pod).collect();
        events.order_by_key(|event| (event.last, event.span));
        events.dedup_by_key(|event| event.span);
        if events.is_empty() {
            if self.listing(&Kind::Event, Namespaces::One(id.namespace.as_deref().unwrap_or("default"))).is_some() {
                out.line("Events:\t<none>", None);
            }
            return;
        }
        out.below("Events:", |out| {
            out.line("Type\tReason\tAge\tFrom\tMessage\n----\t------\t----\t----\t-------", None);
            for event in events {
                let age = event.age_secs.or_else(|| Some(now?.0 - event.last?.0)).map_or_else(|| "<unknown>".to_owned(), human_duration);
                let count = event.count.filter(|count| *count > 1).map_or_default(|count| format!(" (x{count})"));
                let cells = [&event.kind, &event.reason, &(age + &count), event.source.as_deref().unwrap_or_default(), &event.message];
                out.line(&cells.join("\t"), Some(&Node { span: event.span, ..Node::default() }));
            }
        });
    }
}

fn workload(out: &mut Writer, root: &Node, counts: &str) {
    out.template(root, "Selector:\t{spec.selector}");
    out.template(root, counts);
    out.list("Pod Template", &root.select("spec.template"), |out, template| {
        out.pairs("Labels", template, "metadata.labels", "=");
        out.template(template, POD_PLACE);
        pod::write(out, template);
    });
    conditions(out, root, "Type\tStatus\tReason\n----\t------\t------", "{type}\t{status}\t{reason?}");
}

fn node(out: &mut Writer, root: &Node) {
    out.values("Taints", root.select("spec.taints.*"), pod::taint);
    out.template(root, "Unschedulable:\t{spec.unschedulable?false}");
    conditions(
        out,
        root,
        "Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage",
        "{type}\t{status}\t{lastHeartbeatTime?}\t{lastTransitionTime?}\t{reason?}\t{message?}",
    );
    out.list("Addresses", &root.select("status.addresses.*"), |out, address| out.template(address, "{type}:\t{address}"));
    amounts(out, root, "status.capacity|allocatable");
    out.list("System Info", &root.select("status.nodeInfo"), |out, system| out.template(system, SYSTEM));
    out.template(root, "PodCIDR:\t{spec.podCIDR}");
}

fn conditions(out: &mut Writer, root: &Node, header: &str, row: &str) {
    if let Some(conditions) = root.at("status.conditions") {
        out.below("Conditions:", |out| {
            out.line(header, None);
            conditions.children().iter().for_each(|condition| out.template(condition, row));
        });
    }
}

/// Maps of resources, such as limits.
fn amounts(out: &mut Writer, object: &Node, path: &str) {
    for map in object.select(path) {
        out.list(&capitalised(&map.key), &map.select("*"), |out, amount| out.tree(amount, &str::to_owned));
    }
}
