//! Fields that exclude each other, and names that must be unique.

use std::collections::BTreeMap;

use porthole_model::spec::{Node, Spec};

use super::fault::{Fault, given, shown};
use super::scope::Scope::{self, Container, Of, Peer, PodSpec, Probe};
use crate::prelude::*;
use crate::texts::rules_manifest_refused_clashes as texts;

/// Where a map is, and the keys of which it may have only one, separated by spaces.
const EXCLUSIVE: &[(Scope, &str, &str)] = &[
    (Container, "env.*", "value valueFrom"),
    (Container, "env.*.valueFrom", "configMapKeyRef secretKeyRef fieldRef resourceFieldRef"),
    (Container, "envFrom.*", "configMapRef secretRef"),
    (Container, "volumeMounts.*", "subPath subPathExpr"),
    (Probe, "", "exec httpGet tcpSocket grpc"),
    (PodSpec, "volumes.*", "configMap secret emptyDir hostPath persistentVolumeClaim projected downwardAPI nfs csi"),
    (Of("Ingress"), "spec.rules.*.http.paths.*.backend", "service resource"),
    (Of("Ingress"), "spec.rules.*.http.paths.*.backend.service.port", "name number"),
    (Of("Ingress"), "spec.defaultBackend.service.port", "name number"),
    (Of("PodDisruptionBudget"), "spec", "minAvailable maxUnavailable"),
    (Peer, "", "ipBlock podSelector"),
    (Peer, "", "ipBlock namespaceSelector"),
];

/// A part of an object, the values that must be unique in it, and what sentences call them.
const UNIQUE: &[(Scope, &str, &str)] = &[
    (PodSpec, "initContainers|containers.*.name", "containers.name"),
    (PodSpec, "volumes.*.name", "volumes.name"),
    (Container, "ports.*.name", "ports.name"),
    (Container, "volumeMounts.*.mountPath", "mountPath"),
    (Of("Service"), "spec.ports.*.name", "ports.name"),
];

pub(super) fn faults(spec: &Spec) -> Vec<Fault> {
    let mut faults = Vec::new();
    for &(scope, path, keys) in EXCLUSIVE {
        faults.extend(scope.select(spec, path).into_iter().filter_map(|it| both(it, keys)));
    }
    for &(scope, path, name) in UNIQUE {
        for part in scope.select(spec, "") {
            let values = part.select(path).into_iter().filter_map(|it| Some((it.literal().filter(|text| !text.is_empty())?, it)));
            faults.extend(duplicate(values, name));
        }
    }
    for service in Of("Service").select(spec, "spec.ports") {
        let ports = service.children().iter().filter_map(|item| {
            let port = item.get("port")?;
            Some(((port.int()?, item.get("protocol").map_or(Some("TCP"), Node::literal)?), port))
        });
        faults.extend(duplicate(ports, "port"));
    }
    faults
}

fn both(map: &Node, keys: &str) -> Option<Fault> {
    let mut fields = keys.split(' ').filter_map(|key| given(map, key)).filter(|it| it.key != "number" || it.int() != Some(0));
    let (first, second) = (fields.next()?, fields.next()?);
    let (one, other) = (first.key.as_str(), second.key.as_str());
    let title = match map.get("name").filter(|_| one != "name") {
        Some(name) => {
            say!(title_both, name = shown(name), one, other)
        }
        None => say!(title_both_set, one, other),
    };
    let reason = say!(why_mutually_exclusive, one, other);
    // An item of a list has no key, and a forgotten dash joins two items.
    let fix = if map.key.is_empty() { say!(fix_remove_give, one, other) } else { say!(fix_remove, one, other) };
    Some(Fault::new(second, title, reason, fix).against(Some(first)))
}

/// The first field whose value an earlier one has.
fn duplicate<'a, T: Ord>(mut values: impl Iterator<Item = (T, &'a Node)>, name: &str) -> Option<Fault> {
    let mut seen: BTreeMap<T, &'a Node> = BTreeMap::new();
    let (first, second) = values.find_map(|(value, field)| Some((seen.insert(value, field)?, field)))?;
    let fault = Fault::new(second, say!(used_twice, name, value = shown(second)), say!(why_must_unique, name), say!(fix_change_remove));
    Some(fault.against(Some(first)))
}
