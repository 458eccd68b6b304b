//! A table that is cut at its right side is never a fault of its objects.

use crate::support::read;

const PODS: &str = "\
NAMESPACE     NAME                             READY   STATUS      RESTARTS      AGE   IP             NODE       NOMINATED NODE   READINESS GATES
kube-system   coredns-7db6d8ff4d-4xk2p         1/1     Running     0             41d   10.244.0.3     ash-main   <none>           <none>
kube-system   etcd-ash-main                    1/1     Running     1 (9d ago)    41d   192.168.1.10   ash-main   <none>           <none>
kube-system   kube-apiserver-ash-main          1/1     Running     0             41d   192.168.1.10   ash-main   <none>           <none>
kube-system   kube-controller-manager-ash-main 1/1     Running     0             41d   192.168.1.10   ash-main   <none>           <none>
kube-system   kube-proxy-7hq2n                 1/1     Running     0             41d   192.168.1.10   ash-main   <none>           <none>
kube-system   kube-scheduler-ash-main          1/1     Running     0             41d   192.168.1.10   ash-main   <none>           <none>
quay          dock-6c9d7b5f44-2lq8w            12/12   Running     12 (6d ago)   16d   10.244.0.12    ash-main   <none>           <none>
quay          tally-29473920-x2x4z             0/1     Completed   0             20h   10.244.0.8     ash-main   <none>           <none>
";
const NODES: &str = "\
NAME       STATUS   ROLES           AGE   VERSION
ash-main   Ready    control-plane   41d   v1.36.2
birch      Ready    <none>          41d   v1.36.2
";
const DEPLOYMENTS: &str = "\
NAME   READY   UP-TO-DATE   AVAILABLE   AGE
dock   12/12   12           12          41d
";

#[test]
fn no_width_turns_a_healthy_table_into_an_incident() {
    let mut wrong = Vec::new();
    for (command, table) in [("get pods -A -o wide", PODS), ("get nodes", NODES), ("get deployments", DEPLOYMENTS)] {
        for width in 1..table.find('\n').unwrap() {
            let cut: String = table.lines().flat_map(|line| [&line[..width.min(line.len())], "\n"]).collect();
            for text in [format!("$ kubectl {command}\n{cut}"), cut] {
                wrong.extend(
                    read(&text).diagnosis.incidents.first().map(|incident| format!("{command}, {width}: {}", incident.headline.en)),
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
