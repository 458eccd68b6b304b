//! Documentation URLs for the simulated rules.

/// Heartbeats and the node controller.
pub const NODES: &str = "https://kubernetes.io/docs/concepts/architecture/nodes/";
/// Rate limits on node eviction.
pub const RATES: &str = "https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction";
/// How long a pod stays on an unreachable node.
pub const TAINTS: &str = "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/";
/// What belongs to a node.
pub const DAEMON_SETS: &str = "https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/#taints-and-tolerations";
/// Why a StatefulSet waits.
pub const FORCE: &str = "https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/";
/// Lost pods of a Job.
pub const JOBS: &str = "https://kubernetes.io/docs/concepts/workloads/controllers/job/";
/// Pods without a controller.
pub const PODS: &str = "https://kubernetes.io/docs/concepts/workloads/pods/";
/// The container restart policy.
pub const RESTARTS: &str = "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy";
/// Where a pod may run.
pub const SCHEDULING: &str = "https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/";
/// Local volumes.
pub const VOLUMES: &str = "https://kubernetes.io/docs/concepts/storage/volumes/#local";
/// Access modes of volumes.
pub const ACCESS_MODES: &str = "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes";
/// Budgets.
pub const BUDGETS: &str = "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/";
/// Draining a node.
pub const DRAIN: &str = "https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/";
/// etcd without some of its members.
pub const ETCD: &str = "https://etcd.io/docs/latest/op-guide/failures/";
/// Leader election.
pub const LEASES: &str = "https://kubernetes.io/docs/concepts/architecture/leases/";
/// The load balancer in front of the API servers.
pub const ADDRESS: &str = "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/";
/// Cluster DNS.
pub const DNS: &str = "https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/";
/// The pod network.
pub const NETWORK: &str = "https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/";
/// The control-plane components.
pub const COMPONENTS: &str = "https://kubernetes.io/docs/concepts/overview/components/";
