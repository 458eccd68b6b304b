//! Substitution: every reason why a provider is down explains the same dependants.

use porthole_diagnose::result::finding::Confidence;

use super::outages::{OUTAGES, event, pod, table};
use super::{diagnose, incidents};

fn service(name: &str, kind: &str, address: &str) -> String {
    let cells =
        [("NAME", name), ("TYPE", kind), ("CLUSTER-IP", "10.96.4.7"), ("EXTERNAL-IP", address), ("PORT(S)", "443/TCP"), ("AGE", "9d")];
    table(&format!("svc -n mill {name}"), &cells)
}

fn caller(error: &str) -> String {
    const POD: &str = "front-7d9c5b6f48-w7q2z";
    format!("{}$ kubectl logs -n mill {POD}\nERROR {error}\n", pod("mill", POD, "CrashLoopBackOff"))
}

/// The namespace and name of a provider, and the output of what fails without it.
fn dependants() -> [(&'static str, &'static str, String); 6] {
    let webhook = "Error creating: Internal error occurred: failed calling webhook \"pods.example.com\": failed to call webhook: \
        Post \"https://guard.tools.svc:443/validate?timeout=10s\": no endpoints available for service \"guard\"";
    let api = [("NAME", "v1.example.com"), ("SERVICE", "tools/ledger"), ("AVAILABLE", "False (MissingEndpoints)"), ("AGE", "9d")];
    let claim = [("NAME", "data"), ("STATUS", "Pending"), ("VOLUME", ""), ("CAPACITY", ""), ("STORAGECLASS", "nfs"), ("AGE", "40m")];
    let class = [("NAME", "nfs"), ("PROVISIONER", "nfs.csi.k8s.io"), ("VOLUMEBINDINGMODE", "Immediate"), ("AGE", "9d")];
    [
        ("tools", "guard", event("mill", "replicaset/front-7d9c5b6f48", "FailedCreate", webhook)),
        ("tools", "ledger", table("apiservice v1.example.com", &api)),
        ("mill", "orders", service("orders", "ClusterIP", "<none>") + &caller("dial tcp 10.96.4.7:443: connect: connection refused")),
        ("storage", "csi-nfs-controller", table("pvc -n mill data", &claim) + &table("storageclass", &class)),
        ("metallb-system", "controller", service("front", "LoadBalancer", "<pending>")),
        ("kube-system", "coredns", caller("dial tcp: lookup db on 10.96.0.10:53: read udp 10.42.1.5:40112->10.96.0.10:53: i/o timeout")),
    ]
}

#[test]
fn every_outage_of_a_provider_explains_its_dependants() {
    let mut breaches = Vec::new();
    for (namespace, name, dependant) in dependants() {
        assert_eq!(diagnose(&[&dependant]).incidents.len(), 1, "{dependant}");
        for outage in &OUTAGES {
            let found = incidents(&diagnose(&[&outage.of(namespace, name), &dependant]));
            if !matches!(found.as_slice(), [only] if only.starts_with(outage.id) && only.contains(name)) {
                breaches.push(format!("{} of {name}: {found:?}", outage.id));
            }
        }
    }
    assert!(breaches.is_empty(), "{}", breaches.join("\n"));
}

#[test]
fn a_provider_that_is_only_guessed_from_its_name_gives_no_certain_incident() {
    let [(namespace, name, dependant), ..] = dependants();
    let provider = OUTAGES[0].of(namespace, name);
    assert_eq!(diagnose(&[&provider]).incidents[0].confidence, Confidence::Certain);
    assert_eq!(diagnose(&[&provider, &dependant]).incidents[0].confidence, Confidence::Likely);
}
