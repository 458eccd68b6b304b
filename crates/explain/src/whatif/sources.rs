//! Documentation URLs for the simulated rules.

/// Heartbeats and the node controller.
pub(crate) const NODES: &str = "https://kubernetes.io/docs/concepts/architecture/nodes/";
/// Rate limits on node eviction.
pub(crate) const RATES: &str = "https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction";
/// How long a pod stays on an unreachable node.
pub(crate) const TAINTS: &str = "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/";
/// What belongs to a node.
pub(crate) const DAEMON_SETS: &str = "https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/#taints-and-tolerations";
/// Why a StatefulSet waits.
pub(crate) const FORCE: &str = "https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/";
/// Lost pods of a Job.
pub(crate) const JOBS: &str = "https://kubernetes.io/docs/concepts/workloads/controllers/job/";
/// Pods without a controller.
pub(crate) const PODS: &str = "https://kubernetes.io/docs/concepts/workloads/pods/";
/// The container restart policy.
pub(crate) const RESTARTS: &str = "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy";
/// Where a pod may run.
pub(crate) const SCHEDULING: &str = "https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/";
/// Local volumes.
pub(crate) const VOLUMES: &str = "https://kubernetes.io/docs/concepts/storage/volumes/#local";
/// Access modes of volumes.
pub(crate) const ACCESS_MODES: &str = "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes";
/// Budgets.
pub(crate) const BUDGETS: &str = "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/";
/// Draining a node.
pub(crate) const DRAIN: &str = "https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/";
/// etcd without some of its members.
pub(crate) const ETCD: &str = "https://etcd.io/docs/latest/op-guide/failures/";
/// Leader election.
pub(crate) const LEASES: &str = "https://kubernetes.io/docs/concepts/architecture/leases/";
/// The load balancer in front of the API servers.
pub(crate) const ADDRESS: &str = "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/";
/// Cluster DNS.
pub(crate) const DNS: &str = "https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/";
/// The pod network.
pub(crate) const NETWORK: &str = "https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/";
/// The control-plane components.
pub(crate) const COMPONENTS: &str = "https://kubernetes.io/docs/concepts/overview/components/";
