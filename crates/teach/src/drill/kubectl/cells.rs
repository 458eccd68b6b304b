//! Table cells: as pasted if possible, otherwise computed from a description or an object as the API server would print them.
//! Source: pkg/printers/internalversion/printers.go of Kubernetes.

use std::cell::OnceCell;

use porthole_base::kind::Kind;
use porthole_base::time::Stamp;
use porthole_base::time::duration::human_duration;
use porthole_model::cluster::Other;
use porthole_model::node::Node;
use porthole_model::pod::Pod;
use porthole_model::spec::Node as Tree;
use porthole_read::parse::table::kinds::printed;

use crate::drill::kubectl::select::of_row;
use crate::drill::kubectl::{Kubectl, object_cells};
use crate::drill::pasted::{Form, Sighting};

const WIDE_EVENT_COLUMNS: &str = "LAST SEEN,TYPE,REASON,OBJECT,SUBOBJECT,SOURCE,MESSAGE,FIRST SEEN,COUNT,NAME";

impl Kubectl {
    /// The columns for a kind, preferably from a pasted table. `wide` includes those of `-o wide`.
    pub(super) fn columns(&self, kind: &Kind, all: &[&Sighting], wide: bool) -> Vec<String> {
        let rows = all.iter().flat_map(|it| self.sightings_of(it)).filter_map(|it| match &it.form {
            Form::Row(columns, _) => Some(columns),
            _ => None,
        });
        let seen = rows.max_by_key(|it| it.len());
        let of_kind = || printed().filter(|it| Kind::parse(it.resource) == *kind);
        let Some(seen) = seen else {
            // Only here are the further columns not at the end.
            if *kind == Kind::Event && wide {
                return WIDE_EVENT_COLUMNS.split(',').map(str::to_owned).collect();
            }
            let Some(known) = of_kind().next() else { return vec!["NAME".to_owned(), "AGE".to_owned()] };
            return known.always().chain(known.wide().filter(|_| wide)).map(str::to_owned).collect();
        };
        let has = |column: &str| seen.iter().any(|have| have == column);
        let known = of_kind().filter(|it| it.always().all(has));
        let known = known.max_by_key(|it| it.always().count() + it.wide().filter(|column| has(column)).count());
        let keeps = |column: &&String| match known {
            _ if matches!(column.as_str(), "NAMESPACE" | "LABELS") => false,
            Some(known) => known.always().any(|it| it == *column) || wide && known.wide().any(|it| it == *column),
            None => true,
        };
        seen.iter().filter(keeps).cloned().collect()
    }

    fn sightings_of(&self, it: &Sighting) -> impl Iterator<Item = &Sighting> {
        self.objects.get(&self.id(it)).into_iter().flatten().rev().filter_map(|at| self.pasted.sightings.get(*at))
    }

    /// The value of a cell; `None` if the texts do not show it.
    pub(super) fn cell(&self, object: &Sighting, column: &str) -> Option<String> {
        self.cells_of(object)(column)
    }

    /// [`Self::cell`] for several columns. The object is parsed at most once.
    pub(super) fn cells_of(&self, object: &Sighting) -> impl Fn(&str) -> Option<String> {
        let tree = OnceCell::new();
        move |column| self.read_cell(object, column, &tree)
    }

    fn read_cell(&self, it: &Sighting, column: &str, tree: &OnceCell<Option<Tree>>) -> Option<String> {
        if let Some(cell) = of_row(it, column) {
            // A list of several kinds prefixes the names: `service/cart`.
            let own = if column == "NAME" { cell.rsplit('/').next().unwrap_or_default() } else { cell };
            return Some(own.to_owned());
        }
        if column == "NAME" {
            return Some(it.name.clone());
        }
        let now = self.cluster().now.as_ref().map(|now| now.value);
        let of_object = || object_cells::cell(tree.get_or_init(|| self.tree(it)).as_ref()?, &it.kind, column, now);
        if it.kind == Kind::Event {
            return of_object();
        }
        let mut rows = self.sightings_of(it).filter(|it| matches!(it.form, Form::Row(..)));
        if let Some(cell) = rows.find_map(|it| of_row(it, column)) {
            return Some(cell.to_owned());
        }
        let id = self.id(it);
        let cluster = self.cluster();

        match id.kind {
            Kind::Pod => of_pod(cluster.pods.get(&id)?, column, now),
            Kind::Node => of_node(cluster.nodes.get(&id.name)?, column, now),
            _ => of_object().or_else(|| {
                let other = cluster.others.get(&id)?;
                if column == "AGE" { cluster.age_of(other).map(human_duration) } else { of_other(other, column) }
            }),
        }
    }
}

pub fn of_pod(pod: &Pod, column: &str, now: Option<Stamp>) -> Option<String> {
    let value_of = |it: &porthole_base::span::Seen<String>| it.value.clone();
    match column {
        "READY" => pod.ready.as_ref().map(|it| format!("{}/{}", it.value.ready, it.value.total)),
        "STATUS" => pod.status.as_ref().map(value_of),
        "RESTARTS" => pod.restarts.as_ref().map(|it| match it.value.last_ago_secs {
            Some(ago) => format!("{} ({} ago)", it.value.count, human_duration(ago)),
            None => it.value.count.to_string(),
        }),
        "AGE" => pod
            .age_secs
            .as_ref()
            .map(|it| human_duration(it.value))
            .or_else(|| Some(human_duration(now?.0 - pod.created.as_ref()?.value.0))),
        "IP" => Some(pod.ip.as_ref().map_or_else(none, value_of)),
        "NODE" => Some(pod.node.as_ref().map_or_else(none, value_of)),
        "NOMINATED NODE" | "READINESS GATES" => Some(none()),
        _ => None,
    }
}

pub fn of_node(node: &Node, column: &str, now: Option<Stamp>) -> Option<String> {
    let value_of = |field: &Option<porthole_base::span::Seen<String>>| field.as_ref().map(|it| it.value.clone());
    match column {
        "STATUS" => value_of(&node.status),
        "ROLES" => Some(if node.roles.is_empty() { none() } else { node.roles.iter().map(String::as_str).collect::<Vec<_>>().join(",") }),
        "AGE" => node
            .age_secs
            .as_ref()
            .map(|it| human_duration(it.value))
            .or_else(|| Some(human_duration(now?.0 - node.created.as_ref()?.value.0))),
        "VERSION" => value_of(&node.version),
        "INTERNAL-IP" => value_of(&node.internal_ip).or_else(|| Some(none())),
        "EXTERNAL-IP" => Some(none()),
        "OS-IMAGE" => value_of(&node.os_image),
        "KERNEL-VERSION" => value_of(&node.kernel),
        "CONTAINER-RUNTIME" => value_of(&node.runtime),
        _ => None,
    }
}

/// The first ready addresses with their ports.
fn endpoints(object: &Other) -> String {
    const MAX_SHOWN: usize = 3;
    let mut all = Vec::new();
    for subset in (0..object.fields.len()).map(|at| format!("subsets.{at}")).take_while(|subset| object.at(subset).is_some()) {
        let values = |list: &str, key: &str| -> Vec<&str> {
            (0..object.fields.len())
                .map_while(|at| object.at(&format!("{subset}.{list}.{at}.{key}")))
                .map(|seen| seen.value.as_str())
                .collect()
        };
        let (addresses, ports) = (values("addresses", "ip"), values("ports", "port"));
        all.extend(addresses.iter().filter(|_| ports.is_empty()).map(ToString::to_string));
        for port in ports {
            all.extend(addresses.iter().map(|ip| if ip.contains(':') { format!("[{ip}]:{port}") } else { format!("{ip}:{port}") }));
        }
    }
    match all.split_off(all.len().min(MAX_SHOWN)).len() {
        _ if object.at("subsets").is_none() => none(),
        0 => all.join(","),
        more => format!("{} + {more} more...", all.join(",")),
    }
}

/// Cells of other kinds, from the fields of an object or a description.
fn of_other(it: &Other, column: &str) -> Option<String> {
    let text = |names: &[&str]| it.field(names).map(|it| it.value.clone());
    let or = |value: &str, names: &[&str]| Some(text(names).filter(|it| !it.is_empty()).unwrap_or_else(|| value.to_owned()));
    let count = |path: &str| it.fields.keys().filter(|key| key.starts_with(path)).count().to_string();
    match (&it.id.kind, column) {
        (Kind::Deployment | Kind::StatefulSet, "READY") => {
            let replicas = it.replicas()?;
            Some(format!("{}/{}", replicas.ready, replicas.wanted))
        }
        (Kind::Endpoints, "ENDPOINTS") if it.is_structured() => Some(endpoints(it)),
        (Kind::Deployment, "UP-TO-DATE") => or("0", &["status.updatedReplicas"]),
        (Kind::Deployment, "AVAILABLE") => or("0", &["status.availableReplicas"]),
        (Kind::ReplicaSet | Kind::ReplicationController, "DESIRED") => or("0", &["spec.replicas"]),
        (Kind::ReplicaSet | Kind::ReplicationController, "CURRENT") => or("0", &["status.replicas"]),
        (Kind::ReplicaSet | Kind::ReplicationController, "READY") => or("0", &["status.readyReplicas"]),
        (Kind::DaemonSet, "DESIRED") => or("0", &["status.desiredNumberScheduled", "Desired Number of Nodes Scheduled"]),
        (Kind::DaemonSet, "CURRENT") => or("0", &["status.currentNumberScheduled", "Current Number of Nodes Scheduled"]),
        (Kind::DaemonSet, "READY") => or("0", &["status.numberReady"]),
        (Kind::DaemonSet, "UP-TO-DATE") => or("0", &["status.updatedNumberScheduled"]),
        (Kind::DaemonSet, "AVAILABLE") => or("0", &["status.numberAvailable"]),
        (Kind::DaemonSet, "NODE SELECTOR") => Some(selector(it, "spec.template.spec.nodeSelector.")),
        (Kind::Service, "TYPE") => text(&["spec.type", "Type"]),
        (Kind::Service, "CLUSTER-IP") => or("<none>", &["spec.clusterIP", "IP"]),
        (Kind::Service, "EXTERNAL-IP") => or("<none>", &["status.loadBalancer.ingress.0.ip", "status.loadBalancer.ingress.0.hostname"]),
        (Kind::Service, "PORT(S)") => ports(it),
        (Kind::Service, "SELECTOR") => Some(selector(it, "spec.selector.")),
        (Kind::PersistentVolumeClaim, "STATUS") => text(&["status.phase", "Status"]),
        (Kind::PersistentVolumeClaim, "VOLUME") => or("", &["spec.volumeName", "Volume"]),
        (Kind::PersistentVolumeClaim, "CAPACITY") => or("", &["status.capacity.storage", "Capacity"]),
        (Kind::PersistentVolumeClaim, "ACCESS MODES") => text(&["Access Modes"]).or_else(|| modes(it)),
        (Kind::PersistentVolumeClaim, "STORAGECLASS") => or("", &["spec.storageClassName", "StorageClass"]),
        (Kind::PersistentVolumeClaim, "VOLUMEATTRIBUTESCLASS") => or("<unset>", &["spec.volumeAttributesClassName"]),
        (Kind::Namespace, "STATUS") => text(&["status.phase", "Status"]),
        (Kind::ConfigMap, "DATA") => Some(count("data.")),
        (Kind::Secret, "TYPE") => text(&["type", "Type"]),
        (Kind::Secret, "DATA") => Some(count("data.")),
        _ => None,
    }
}

/// `80/TCP,8080:30080/TCP`.
fn ports(it: &Other) -> Option<String> {
    let mut all = Vec::new();
    for at in 0..100 {
        let field = |key: &str| it.field(&[&format!("spec.ports.{at}.{key}")]).map(|it| it.value.as_str());
        let Some(port) = field("port") else { break };
        let node = field("nodePort").map_or_default(|it| format!(":{it}"));
        all.push(format!("{port}{node}/{}", field("protocol").unwrap_or("TCP")));
    }
    it.field(&["spec.type"])?;
    Some(if all.is_empty() { none() } else { all.join(",") })
}

fn selector(it: &Other, path: &str) -> String {
    let pairs: Vec<String> =
        it.fields.iter().filter_map(|(key, seen)| Some(format!("{}={}", key.strip_prefix(path)?, seen.value))).collect();
    if pairs.is_empty() { none() } else { pairs.join(",") }
}

/// The abbreviated access modes of a bound claim.
fn modes(it: &Other) -> Option<String> {
    const SHORT: &[(&str, &str)] =
        &[("ReadWriteOnce", "RWO"), ("ReadOnlyMany", "ROX"), ("ReadWriteMany", "RWX"), ("ReadWriteOncePod", "RWOP")];
    it.field(&["status.phase"])?;
    let all = (0..4).filter_map(|at| it.field(&[&format!("status.accessModes.{at}")]));
    let short = all.filter_map(|mode| SHORT.iter().find(|(long, _)| *long == mode.value).map(|it| it.1));
    Some(short.collect::<Vec<_>>().join(","))
}

fn none() -> String {
    "<none>".to_owned()
}
